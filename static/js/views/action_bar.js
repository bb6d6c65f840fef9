// The bar of the three main actions: cut a link, crash a server, and change the membership. Each opens a menu.

/** @import { Send, View } from "../view_types.js" */

import { el, icon, setHidden } from "../page/elements.js";
import { actions as words } from "../words/en_views.js";

const MENUS = /** @type {const} */ ([["links", "isolate"], ["servers", "power"], ["members", "users"]]);
const GAP = 4;

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createActionBar(root, send) {
  root.setAttribute("aria-label", words.label);
  root.append(...MENUS.map(([id, mark]) => {
    const button = el("button", { class: "btn sm", type: "button", "aria-haspopup": "menu" }, icon(mark), words[id]);
    button.addEventListener("click", () => {
      const { left, bottom } = button.getBoundingClientRect();
      send({ type: "menu", target: { kind: "cluster", id }, at: { x: left, y: bottom + GAP } });
    });
    return button;
  }));
  return { update: ({ role, shown }) => setHidden(root, role !== "control" || Boolean(shown && !shown.has("tools"))) };
}
