// The run's verdict: the one harm that the headline, the marks, the client, the Safety tab and a challenge are about.

/** @import { ViewModel } from "../types/view.js" */

import { isUnsafe } from "../raft/properties.js";
import { statusOf } from "../raft/status.js";

/**
 * Return whether harm stays until the user dismisses it. In a lesson, it ends with its step, and the test of a program
 * has its own message. A watcher and an offline page get the same verdict as the user who made the run.
 * @param {Partial<ViewModel>} vm
 */
export function keepsHarm({ role, lesson, lessonStep, verbs, standing, inAssignment, played, recorded }) {
  // A figure and a lecture show what somebody else has chosen.
  const isLed = role !== "control" && (lessonStep || inAssignment);
  return !(isLed || lesson || verbs || standing || played || recorded?.imported);
}

/**
 * Return the most important harm after a position, or the one with which a challenge was won.
 * @param {ViewModel} vm
 * @param {number} [after] by default, where the user has last dismissed a harm
 */
export function verdictOf({ state, challenge, goalVerdict, branch, dismissedAt = 0 }, after = dismissedAt) {
  const harms = state ? statusOf(state).harms.filter(({ position }) => position > after) : [];
  const success = challenge?.success ?? (goalVerdict?.branch === branch ? goalVerdict : null);
  const { harm: goal, cause_position } = success ?? {};
  return harms.find(({ kind, position }) => kind === goal && position === cause_position) ?? harms[0] ?? null;
}

/**
 * Return the finding that a verdict is about, unless it is about a client.
 * @param {ViewModel} vm
 * @param {import("../generated/state.js").RunHarm|null} verdict
 */
export const findingOf = ({ violations }, verdict) =>
  violations.find((each) =>
    each.property === verdict?.property && each.position === verdict.position && isUnsafe(each)
  );

/**
 * Return whether the run has done harm so far, dismissed or not. Only harm is drawn in red.
 * @param {Pick<ViewModel, "state">} vm
 */
export const hasHarm = ({ state }) => Boolean(state && statusOf(state).harms.length > 0);
