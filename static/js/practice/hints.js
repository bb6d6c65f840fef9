// The hints on one part of a problem, which are revealed one at a time.

import { html } from "../page/html.js";
import { button } from "../page/buttons.js";
import { t } from "../words/translate.js";
import { Task } from "./task.js";

const LABELS = [t("Where to look"), t("The rule"), t("The first step")];

/**
 * Draw the hint at `index` with its label.
 * @param {string} text
 * @param {number} index
 */
export const drawHint = (text, index) => html`<p><b>${LABELS[index]}</b> ${text}</p>`;

/**
 * Create the views of the hints so far, and of the button that adds the next one.
 * @param {() => Promise<string[]>} load fetch all hints. If it throws, the message goes into `task.error`.
 * @param {boolean} counts whether the problem counts, unless a hint is shown
 * @param {() => void} redraw
 */
export function createHints(load, counts, redraw) {
  const task = new Task(redraw);
  const firstLabel = counts ? t("Show a hint (the problem won't count)") : t("Show a hint");
  /** @type {string[]|undefined} */
  let hints;
  let shown = 0;

  /** @param {{currentTarget: HTMLElement}} event */
  const showNext = ({ currentTarget }) =>
    task.run(async () => {
      hints ??= await load();
      shown++;
      if (shown >= hints.length) /** @type {HTMLElement|null} */ (currentTarget.previousElementSibling)?.focus();
    });

  return {
    task,
    list: () => html`<div class="problem-hints" aria-live="polite">${hints?.slice(0, shown).map(drawHint)}</div>`,
    button() {
      if (hints && shown >= hints.length) return null;
      const label = html`<span>${hints ? t("Show the next hint") : firstLabel}</span>`;
      return button(label, showNext, { icon: "bulb", "data-does": "hint", ...task.buttonState });
    },
  };
}
