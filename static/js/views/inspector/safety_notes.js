// The notes at the top of the Safety tab: the run's verdict, and the findings of the checkers.

/** @import { Violation } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { isUnsafe, propertyName, riskOf } from "../../raft/properties.js";
import { findingOf, hasHarm, keepsHarm, verdictOf } from "../../state/verdict.js";
import { t } from "../../words/translate.js";
import { violationsOfStep } from "../figure/contents.js";
import { describeVerdict } from "../headline/alarm.js";

/** @typedef {{title: string, says: string, isHarm: boolean, position: number, time_us: number}} SafetyNote */

/**
 * @param {Violation} violation
 * @param {ViewModel} vm
 * @returns {SafetyNote}
 */
function describeViolation(violation, vm) {
  const { property, position, time_us } = violation;
  const [name, isHarm] = [propertyName(property), isUnsafe(violation)];
  const warning = property === "liveness" ? t("No progress") : t("Unlike Raft: {says}", { says: name });
  const says = `${violation.says} ${hasHarm(vm) ? "" : riskOf(violation)}`.trim();
  return { title: isHarm ? t("{name} broken", { name }) : warning, says, isHarm, position, time_us };
}

/**
 * Return the verdict, even if it has been dismissed, and then other harm and lesser findings, each the newest first.
 * @param {ViewModel} vm
 * @returns {SafetyNote[]}
 */
export function listSafetyNotes(vm) {
  const verdict = keepsHarm(vm) ? verdictOf(vm) ?? verdictOf(vm, 0) : null;
  const finding = findingOf(vm, verdict);
  const rank = (/** @type {Violation} */ each) => Number(isUnsafe(each)) + Number(each === finding);
  const notes = violationsOfStep(vm).reverse().sort((one, two) => rank(two) - rank(one))
    .map((each) => describeViolation(each, vm));
  if (!verdict?.client) return notes;
  return [{ ...verdict, title: t("A client was harmed"), says: describeVerdict(vm, verdict), isHarm: true }, ...notes];
}
