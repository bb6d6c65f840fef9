// The menu of actions for one student, in the tables of a lecture and of homework.

import { html, icon } from "../../page/html.js";
import { createPopup } from "../../page/popup.js";
import { onSecondClick } from "./confirm_button.js";

/**
 * @typedef {[icon: string, label: string, action: () => unknown, confirmation?: string]} Item With a `confirmation`, it
 *   needs a second click.
 */

/**
 * @param {HTMLElement} button
 * @param {string} name
 * @param {(Item|false|null|"")[]} items
 */
export function openMenu(button, name, items) {
  const popup = createPopup(button, "memberm", button.closest("main") ?? document.body);
  /** @param {Item} item */
  function drawItem([sign, label, action, confirmation]) {
    function choose() {
      popup.close();
      action();
    }
    const click = confirmation ? onSecondClick(label, confirmation, choose) : choose;
    return html`<li role="menuitem" tabindex="-1" @click="${click}">${
      icon(sign)
    }<span .textContent="${label}"></span></li>`;
  }
  const rows = items.map((item) => item ? drawItem(item) : null);
  popup.fill(
    name,
    html`
      <p class="menu-h"><b>${name}</b></p>
      <ul role="none">${rows}</ul>
    `,
  );
  popup.open();
  // The menu is rebuilt each time, because the student's state may have changed.
  button.addEventListener("focus", () => popup.node.remove(), { once: true });
}
