// The widget for one side of a partition, which is clicked in the picture. The last option, "no side", is below it.

import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { fieldOption, optionRow, radioFor } from "./option.js";

/**
 * @param {{label: string, options: {value: number, label: string}[]}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function drawSide(field, context) {
  /** @param {number} number */
  function side(number) {
    const { value, label } = field.options[number];
    return fieldOption({ ...radioFor(context, value), spoken: `${label}: ${field.label}` }, null, "server-pick");
  }
  const others = field.options.slice(context.picture.sides)
    .map(({ value, label }) => fieldOption(radioFor(context, value), label));
  const view = optionRow(html`<span class="muted">${t("Click a side in the table above, or:")}</span>${others}`);
  return { view, controls: { side }, focus: `[name="${context.id}"]` };
}
