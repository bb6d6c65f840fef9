// Offers *Earlier or later?* above the mark of an action, once that has been pressed.

/** @import { Send, ViewModel } from "../../types/view.js" */

import { html, mount, render } from "../../page/html.js";
import { scale } from "../../page/projector.js";
import { mayMove } from "../../state/timing.js";
import { timingLink } from "../timing/link.js";

/**
 * @param {HTMLElement} timeline
 * @param {Send} send
 */
export function createTimingOffer(timeline, send) {
  // A slider can't contain a button, so this one is its sibling.
  const node = mount(html`<span class="timing-offer" hidden></span>`, timeline);
  return {
    /**
     * @param {ViewModel} vm
     * @param {HTMLElement} playhead
     */
    draw(vm, playhead) {
      const isSelected = vm.selection?.kind === "event" && vm.selection.position === vm.position;
      const isOffered = isSelected && !vm.playing && !playhead.hidden && mayMove(vm, vm.step);
      if (node.hidden !== !isOffered) node.hidden = !isOffered;
      if (!isOffered) return;
      const x = playhead.getBoundingClientRect().left - timeline.getBoundingClientRect().left;
      node.style.setProperty("--x", `${(x / scale()).toFixed(1)}px`);
      render(timingLink(send, vm.position, { look: "btn sm" }), node);
    },
  };
}
