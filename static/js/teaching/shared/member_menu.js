// The menu of actions for one student, in the tables of a class and of homework.

import { el, icon } from "../../page/elements.js";
import { createPopup } from "../../page/popup.js";

/** @typedef {[icon: string, label: string, action: () => unknown, confirmation?: string]} Item With a `confirmation`, it needs a second click. */

/** @param {HTMLElement} button @param {string} name @param {(Item|false|null|"")[]} items */
export function openMenu(button, name, items) {
  const popup = createPopup(button, "memberm", button.closest("main") ?? document.body);
  /** @param {Item} item */
  function drawItem([sign, label, action, confirmation]) {
    const text = el("span", {}, label);
    function click(/** @type {MouseEvent} */ { detail }) {
      if (confirmation && (text.textContent === label || detail > 1)) return void (text.textContent = confirmation);
      popup.close();
      action();
    }
    return el("li", { role: "menuitem", tabindex: -1, on: { click } }, icon(sign), text);
  }
  const list = el("ul", { role: "none" }, ...items.map((item) => item && drawItem(item)));
  popup.fill(name, el("p", { class: "menu-h" }, el("b", {}, name)), list);
  popup.open();
  // The menu is rebuilt each time, because the student's state may have changed.
  button.addEventListener("focus", () => popup.node.remove(), { once: true });
}
