// Offers *Earlier or later?* above the mark of an action, once that has been pressed.

/** @import { Send, ViewModel } from "../../types/view.js" */

import { windowIs } from "../../page/window.js";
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
      // On a phone, the offer would cover the marks in the logs. The answer in Why has it too.
      const isOffered = isSelected && !vm.playing && !(vm.decision && windowIs("tabbed")) && !playhead.hidden &&
        mayMove(vm, vm.step);
      if (node.hidden !== !isOffered) node.hidden = !isOffered;
      if (!isOffered) return;
      const x = playhead.getBoundingClientRect().left - timeline.getBoundingClientRect().left;
      node.style.setProperty("--x", `${(x / scale()).toFixed(1)}px`);
      render(timingLink(send, vm.position, { look: "btn sm" }), node);
    },
  };
}
