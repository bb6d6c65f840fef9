// A button that needs a second click, for irreversible actions.

import { el, setText } from "../../page/elements.js";

/**
 * @param {string} says
 * @param {string} sure the label that asks for confirmation
 * @param {() => void} does
 */
export function createConfirmButton(says, sure, does) {
  const button = el("button", { class: "btn ghost", type: "button" }, says);
  const calm = () => setText(button, says);
  button.addEventListener("blur", calm);
  button.addEventListener("click", ({ detail }) => {
    // The second half of a double click is no confirmation.
    if (button.textContent === says || detail > 1) return setText(button, sure);
    calm();
    does();
  });
  return button;
}
