// The widget for a whole number with a unit, which is typed.

import { html } from "../../page/html.js";
import { numberInput } from "../../views/answers/number.js";
import { optionRow } from "./option.js";
import { outcomeOf, outcomeTag } from "./outcome.js";

/**
 * @param {{label: string, highest: number, unit: string}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawNumber({ label, highest, unit }, context) {
  const { value, solution, disabled } = context;
  const initial = value ?? solution;
  const change = (/** @type {string|null} */ typed) => context.change(typed === null ? undefined : Number(typed));
  const input = numberInput({ label: unit ? `${label} (${unit})` : label, initial, highest, disabled, change });
  const outcome = outcomeOf(context, (number) => number === initial);
  const correction = outcome === "wrong" &&
    html`<span class="problem-option" data-outcome="solution">${`${solution} ${unit}`}${outcomeTag("solution")}</span>`;
  const options = html`
    <label class="problem-option problem-number" data-outcome="${outcome}">${input}${unit}${outcomeTag(outcome)}</label>
    ${correction}
  `;
  return { view: optionRow(options) };
}
