// Requests the steps that an outline has left out, once something on the screen needs them.

/** @import { Lab } from "./lab.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { ask } from "./lab.js";

/** The number of steps that a replay requests at once. It asks again when half of them are left. */
const AHEAD = 1200;

/**
 * Return whether a view is open that draws every step of the run.
 * @param {ViewModel} vm
 */
function drawsHistory({ layout, view, tab, listsEvents }) {
  if (listsEvents) return true;
  const isOpen = (/** @type {string} */ panel) => !layout?.folded.includes(panel);
  return isOpen("timeline") || (view === "spacetime" && isOpen("stage")) || (tab === "compare" && isOpen("inspector"));
}

/**
 * @param {Lab} lab
 * @returns {View}
 */
export function createOutlineFiller(lab) {
  const { store, playhead } = lab;
  let requestedState = "";

  /**
   * @param {number} from
   * @param {number} to
   */
  function fill(from, to) {
    const { branch } = playhead;
    for (const [first, until] of store.takeOutlined(branch, from, to)) {
      if (first === from && !store.stateAt(branch, first - 1)) ask(lab, { type: "seek", branch, position: first - 1 });
      ask(lab, { type: "resume", branch, position: first - 1, until });
    }
  }

  return {
    update(vm) {
      const { branch, position } = playhead;
      if (vm.pending || vm.connection.state !== "open") return;
      if (drawsHistory(vm)) fill(1, vm.edge.position);
      else if (playhead.replaying && store.isOutlined(branch, position + 1, position + AHEAD / 2)) {
        fill(position + 1, position + AHEAD);
      }
      const isMissing = !vm.state && store.stepAt(branch, position) !== null;
      if (isMissing && requestedState !== `${branch} ${position}`) ask(lab, { type: "seek", branch, position });
      requestedState = isMissing ? `${branch} ${position}` : "";
    },
  };
}
