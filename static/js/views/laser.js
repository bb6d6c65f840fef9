// The laser pointer of projector mode: a ring that follows the mouse while a key is held.

/** @import { ViewModel } from "../types/view.js" */

import { scale } from "../page/projector.js";
import { isTyping, shortcutsEnabled } from "../page/shell.js";
import { html, mount } from "../page/html.js";

const KEY = ".";

/** @param {HTMLElement} root */
export function createLaser(root) {
  const ring = mount(html`<div class="laser" aria-hidden="true" hidden></div>`, root);
  const pointer = { x: innerWidth / 2, y: innerHeight / 2 };
  let allowed = false;
  /** The physical key being held. `event.key` is unreliable here, because Shift can change it before the release. */
  let held = "";

  function place() {
    const z = scale();
    ring.style.transform = `translate(${pointer.x / z}px, ${pointer.y / z}px)`;
  }
  const off = () => {
    ring.hidden = true;
    held = "";
  };
  addEventListener("pointermove", ({ clientX, clientY }) => {
    pointer.x = clientX;
    pointer.y = clientY;
    if (!ring.hidden) place();
  });
  addEventListener("keydown", (event) => {
    if (event.key !== KEY || event.ctrlKey || event.altKey || event.metaKey) return;
    if (!allowed || !shortcutsEnabled() || isTyping(event.target)) return;
    place();
    ring.hidden = false;
    held = event.code;
  });
  addEventListener("keyup", ({ code }) => {
    if (code === held) off();
  });
  // No keyup event arrives after the window loses focus.
  addEventListener("blur", off);

  return {
    /** @param {ViewModel} vm */
    update(vm) {
      allowed = vm.projector === true;
      if (!allowed && !ring.hidden) off();
    },
  };
}
