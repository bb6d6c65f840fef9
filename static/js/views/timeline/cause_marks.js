// The numbers of an answer's moments on the timeline. The keyboard reaches the same moments in the Why tab.

/** @import { Send, ViewModel } from "../../types/view.js" */
/** @import { Axis } from "./axis.js" */

import { el } from "../../page/elements.js";
import { html, render } from "../../page/html.js";
import { figureOf, isShown } from "../../state/answers.js";

/** The distance between the centres of two marks that touch, in units of the smallest type. */
const SPACING = 1.6;

/**
 * Move some ordered places apart until they have a gap between them, within a width.
 * @param {number[]} places
 * @param {number} gap
 * @param {number} width
 */
export function spread(places, gap, width) {
  let last = -Infinity;
  const apart = places.map((x) => last = Math.max(x, last + gap));
  return apart.map((x, at) => Math.min(x, width - (places.length - 1 - at) * gap));
}

/** @param {Send} send */
export function createCauseMarks(send) {
  const node = el("div", { class: "cause-marks", "aria-hidden": "true" });
  // The slider would take the press for the start of a drag.
  node.addEventListener("pointerdown", (event) => event.stopPropagation());
  return {
    node,
    /**
     * @param {ViewModel} vm
     * @param {Axis} axis
     * @param {number} textPx
     */
    draw(vm, axis, textPx) {
      const isOpen = vm.answer && !vm.playing && (vm.cause || !vm.layout?.folded.includes("inspector"));
      const marks = (isOpen && vm.answer?.moments || [])
        .map((moment, at) => ({ moment, number: at + 1, x: axis.x(moment.time_us) }))
        .filter(({ x }) => x >= -1 && x <= axis.width + 1);
      if (marks.length === 0 && node.childElementCount === 0) return;
      const places = spread(marks.map(({ x }) => x), SPACING * textPx, axis.width);
      const items = marks.map(({ moment, number }, at) => {
        const show = () => send({ type: "show_cause", figure: figureOf(moment, vm.branch) });
        return html`
          <b .style="left: ${places[at].toFixed(1)}px" title="${moment.says}" ?data-selected="${isShown(moment, vm)}"
            @click="${show}">${number}</b>
        `;
      });
      render(items, node);
    },
  };
}
