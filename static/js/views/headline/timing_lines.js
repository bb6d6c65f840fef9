// The headline while an action is being moved, and after a near miss.

/** @import { Timing } from "../../state/timing.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { describeNearMiss, nameAction } from "../../raft/timing.js";
import { bandAt, isSameMove, rowOf } from "../../state/timing.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

/**
 * Return the outcome of the subject at the handle's moment. Its band says that until the run itself has arrived.
 * @param {Timing} timing
 */
export function describeOutcome({ sweep, move, end, isPredicting }) {
  if (!sweep || !move) return "";
  const subject = sweep.subjects.find(({ position }) => position === sweep.subject)?.name ?? "";
  if (isPredicting) return t("Where does the outcome of {subject} change?", { subject });
  return (isSameMove(move, end?.move) ? end?.says : bandAt(rowOf(sweep, move), move.time_us)?.says) ??
    t("Playing the other run…");
}

/**
 * Return the wordings that say which run is on the screen, the longest first.
 * @param {Timing} timing
 */
function describeMove({ sweep, move, end, isPredicting }) {
  if (!sweep || !move) return [];
  const action = nameAction(sweep.kind);
  if (isPredicting) return [t("Drag the {action} to that moment and press Check.", { action })];
  const band = bandAt(rowOf(sweep, move), move.time_us);
  const run = move.time_us === null
    ? t("This is how the run ends without the {action}.", { action })
    : t("This is how the run ends with the {action} at {seconds} s.", { action, seconds: seconds(move.time_us) });
  const shortest = move.with_raft ? t("{run} It follows Raft's rules.", { run }) : run;
  const notes = isSameMove(move, end?.move) && end?.notes;
  if (notes) return [`${shortest} ${notes}`, notes, shortest];
  if (!band?.border) return [shortest];
  const values = { run: shortest, from: seconds(band.start_us), to: seconds(band.end_us), event: band.border };
  return [t("{run} Its band spans from {from} s to {to} s and starts with this event: {event}", values), shortest];
}

/**
 * Return the parts of the headline that the strip or a near miss replaces.
 * @param {ViewModel} vm
 * @param {boolean} hasVerdict whether the headline reports a harm
 */
export function timingLines({ timing, nearMiss }, hasVerdict) {
  const plain = { link: null, verdict: /** @type {const} */ ("unknown") };
  if (timing?.sweep && timing.move) {
    const band = bandAt(rowOf(timing.sweep, timing.move), timing.move.time_us);
    const isHarm = band?.kind === "harm" && band.says === describeOutcome(timing);
    return { ...plain, wordings: describeMove(timing), isHarm, alarming: isHarm };
  }
  return nearMiss && !hasVerdict ? { ...plain, wordings: [describeNearMiss(nearMiss)], nearMiss } : {};
}
