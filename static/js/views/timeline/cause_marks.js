// The numbers of an answer's moments on the timeline, or else those of the run's notes. The keyboard reaches the same
// moments in the Why tab, and the notes in their bar.

/** @import { Action, Send, ViewModel } from "../../types/view.js" */
/** @import { Axis } from "./axis.js" */

import { el } from "../../page/elements.js";
import { html, render } from "../../page/html.js";
import { figureOf, isShown } from "../../state/answers.js";
import { mayAnnotate } from "../../state/view_model.js";
import { countUpTo } from "../fold.js";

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

/**
 * @param {ViewModel} vm
 * @returns {{time_us: number, says: string|null, isSelected: boolean, action: Action, look?: string}[]}
 */
function listMarks(vm) {
  if (vm.answer && !vm.playing && (vm.cause || !vm.layout?.folded.includes("inspector"))) {
    return vm.answer.moments.map((moment) => ({
      ...moment,
      isSelected: isShown(moment, vm),
      action: { type: "show_cause", figure: figureOf(moment, vm.branch) },
    }));
  }
  return (vm.notes ?? []).map(({ id, position, says }) => {
    const isSelected = id === vm.note?.id;
    return {
      time_us: vm.steps[countUpTo(vm.steps, position, (step) => step.position) - 1]?.time_us ?? 0,
      says: vm.hidesLater && position > vm.position ? null : says,
      isSelected,
      action: { type: isSelected && mayAnnotate(vm) ? "edit_note" : "show_note", id },
      look: "note",
    };
  });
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
      const marks = listMarks(vm)
        .map((mark, at) => ({ ...mark, number: at + 1, x: axis.x(mark.time_us) }))
        .filter(({ x }) => x >= -1 && x <= axis.width + 1);
      if (marks.length === 0 && node.childElementCount === 0) return;
      const places = spread(marks.map(({ x }) => x), Math.min(SPACING * textPx, axis.width / marks.length), axis.width);
      const items = marks.map(({ look, says, isSelected, action, number }, at) =>
        html`
          <b class="${look}" .style="left: ${places[at].toFixed(1)}px" title="${says}" ?data-selected="${isSelected}"
            @click="${() => send(action)}">${number}</b>
        `
      );
      render(items, node);
    },
  };
}
