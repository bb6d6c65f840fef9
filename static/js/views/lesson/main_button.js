// The step's main button. It is part of the text, and is repeated at the bottom of the panel if the text has to scroll.

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";

/** The buttons that lead on, the most urgent kind first. */
const MAIN = [".vote-f .btn.primary", ".predict .btn.primary", "button.act.next"];

/**
 * Return the button in a step's text that the learner needs next, or null.
 * @param {Element} text
 */
function findMainButton(text) {
  for (const selector of MAIN) {
    const found = [...text.querySelectorAll(selector)].find(({ parentElement }) =>
      parentElement?.checkVisibility({ visibilityProperty: true })
    );
    if (found) return /** @type {HTMLButtonElement} */ (found);
  }
  return null;
}

/**
 * Mark and return the button to repeat at the bottom of the panel, or null.
 * @param {Element} text
 * @param {boolean} scrolls
 */
export function pinMainButton(text, scrolls) {
  const [before, now] = [text.querySelector("[data-pinned]"), scrolls ? findMainButton(text) : null];
  if (before !== now) before?.removeAttribute("data-pinned");
  now?.toggleAttribute("data-pinned", true);
  return now;
}

/**
 * Draw a copy of a button in the text. The keyboard and screen readers have the original.
 * @param {HTMLButtonElement} original
 */
export function drawPinned(original) {
  const label = original.cloneNode(true);
  for (const spoken of /** @type {Element} */ (label).querySelectorAll(".vh")) spoken.remove();
  const copy = button(label.textContent?.trim() ?? "", () => original.click(), {
    // If the step asks for a gesture, its button is only a hint.
    look: original.matches(".hinted") ? "pinned" : "pinned primary",
    tabindex: -1,
    "aria-hidden": "true",
    disabled: original.disabled || original.ariaDisabled === "true",
  });
  // An element that is hidden from screen readers must not take the focus.
  return html`<span class="pin" @mousedown="${(/** @type {Event} */ event) => event.preventDefault()}">${copy}</span>`;
}
