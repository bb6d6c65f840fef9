// The exercise after a step in which the learner predicts, and then sees, how the time of a fault decides its outcome.

/** @import { Send } from "../../types/view.js" */
/** @import { StepStatus } from "./status.js" */

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { nameAction } from "../../raft/timing.js";
import { t } from "../../words/translate.js";

/**
 * @param {StepStatus} status
 * @param {Send} send
 */
export function timingExercise({ vm, step, at, ending, isReached }, send) {
  const isOver = step.figure ? ending?.isShown : isReached && !vm.playing;
  if (!step.timing || !isOver || vm.recorded || vm.played || vm.inAssignment?.follows) return null;
  const find = (/** @type {string} */ start) =>
    vm.steps.findLast(({ position, cause }) =>
      position > (vm.began?.[at] ?? 0) && position <= vm.position && cause.directive?.startsWith(start)
    );
  const [moved, subject] = [find(step.timing.action), step.timing.subject ? find(step.timing.subject)?.position : null];
  if (!moved) return null;
  const [{ position }, action] = [moved, nameAction(moved.action?.kind)];
  const open = () => send({ type: "open_timing", position, subject, isPredicting: true });
  return html`
    <div class="timing-exercise">
      <p>${t("What if the {action} came earlier or later? Predict where the outcome changes. This isn't graded.", {
        action,
      })}</p>
      ${button(t("Move the {action}", { action }), open)}
    </div>
  `;
}
