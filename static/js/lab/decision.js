// Asks the room for the decision of the step on which the run rests. Nothing is asked while the run plays.

/** @import { Lab } from "../room/lab.js" */
/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { View } from "../types/view.js" */

import { mayDrawDecision } from "../state/decision.js";

/**
 * @param {Lab} lab
 * @returns {View & {take: (frame: ServerFrame) => boolean}} `take` returns whether a frame is an error to ignore
 */
export function createDecisionFinder(lab) {
  let asked = "";
  /** @type {number|null} the request that has no reply yet. A drag along the timeline asks once for each reply. */
  let request = null;
  return {
    update(vm) {
      if (vm.connection.state !== "open") return void ([asked, request] = ["", null]);
      const { branch, position } = vm;
      const key = mayDrawDecision(vm) && position <= vm.edge.position ? `${branch} ${position} ${vm.lessonStep}` : "";
      if (key === asked || request) return;
      asked = key;
      if (key) request = lab.source.send({ type: "find_decision", branch, position });
    },
    take(frame) {
      if (!request || !("request" in frame) || frame.request !== request) return false;
      request = null;
      lab.changed();
      return frame.type === "error";
    },
  };
}
