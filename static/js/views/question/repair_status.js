// The state of a repair's test, for the lesson panel, the projector and the clicker. Pure functions.

import { t } from "../../words/translate.js";

/**
 * @import { Difference, Question, RepairTest } from "../../generated/frames.js"
 * @import { ViewModel } from "../../types/view.js"
 */

const RUNNING = {
  replay: t("Your attack against this repair"),
  search: t("Your turn to break it"),
  attack: t("The lab attacks"),
};
const OWN = t("Your attack against your rule");
const BROKEN = { replay: t("Your attack still works"), search: t("You broke it"), attack: t("The lab broke it") };

/**
 * Return whether the lab has made all its moves, and the cluster is idle.
 * @param {RepairTest} test
 * @param {ViewModel} vm
 */
export const isOver = ({ ends_us }, vm) => vm.edge.time_us >= ends_us && !vm.playing && !vm.rests;

/**
 * Return the step that the repair has changed while the picture shows it, and else null. It can be the verdict's step.
 * @param {Question} question
 * @param {RepairTest} test
 * @param {ViewModel} vm
 */
export const reachedDifference = ({ state }, { difference }, vm) =>
  ["locked", "right"].includes(state) && difference?.position === vm.position && !vm.playing ? difference : null;

/**
 * Return the harmful decision once the picture has reached it, and else null.
 * @param {Question} question
 * @param {ViewModel} vm
 */
function reachedDecision({ state, repair }, vm) {
  const decision = repair?.test?.decision;
  return decision && (state === "wrong" || vm.position >= decision.position) ? decision : null;
}

/**
 * Return the ID of the blank whose choice did the harm, if that is known yet.
 * @param {Question} question
 * @param {ViewModel} vm
 */
export const markedBlank = (question, vm) => question.repair?.verdict?.blank ?? reachedDecision(question, vm)?.blank;

/**
 * Return a difference as pairs of a label and a sentence.
 * @param {Difference} difference
 * @returns {[string, string][]}
 */
export function describeDifference({ before, now, why }) {
  /** @type {[string, string][]} */
  const reason = why ? [[t("Why"), why]] : [];
  return [[t("With the old rule"), before], [t("With yours"), now], ...reason];
}

/**
 * Return the heading for the state of a test, and the text below it.
 * @param {Question} question
 * @param {RepairTest} test
 * @param {ViewModel} vm
 * @returns {{heading: string, says: string|null}}
 */
export function describeTest(question, test, vm) {
  const { state, feedback, disturbed, repair } = question;
  const decision = disturbed ? null : reachedDecision(question, vm);
  if (decision?.position === vm.position && decision.position !== question.position) {
    return { heading: t("The marked choice matters here"), says: decision.says };
  }
  if (repair?.verdict?.accepted && test.is_own) return { heading: t("Your rule stops your attack."), says: feedback };
  if (repair?.verdict) {
    // The run had no pause of its own for a decision that does the harm at once.
    const unread = decision?.position === question.position && decision?.says;
    return { heading: repair.verdict.heading, says: [unread, feedback].filter(Boolean).join(" ") };
  }
  if (state === "right") return { heading: t("It holds"), says: feedback };
  if (state === "wrong") return { heading: BROKEN[test.phase], says: feedback };
  if (disturbed) {
    return { heading: RUNNING[test.phase], says: t("This isn't the run the question asks about.") };
  }
  if (test.phase === "search") {
    return { heading: RUNNING.search, says: t("Cause the same harm another way, or let the lab try.") };
  }
  if (test.phase === "replay" && isOver(test, vm)) {
    return { heading: t("It survived your attack"), says: t("That was one attack. Will it survive the next?") };
  }
  const running = test.is_own ? OWN : RUNNING[test.phase];
  const heading = reachedDifference(question, test, vm) ? t("The repair makes a difference here") : running;
  return { heading, says: decision?.says ?? null };
}
