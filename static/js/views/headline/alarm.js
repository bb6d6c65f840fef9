// The lines above the cluster once a client is harmed, a property is broken, or a server has departed from Raft.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { News } from "./news.js" */

import { spaced } from "../../raft/commands.js";
import { harmsIn, harmTo } from "../../raft/harm.js";
import { leadersOf } from "../../raft/members.js";
import { stepOf } from "../../raft/outcomes.js";
import { describeFinding, harmOf, isUnsafe, propertyName, riskOf } from "../../raft/properties.js";
import { statusOf } from "../../raft/status.js";
import { isStalled } from "../../state/diagnosis.js";
import { findingOf, hasHarm, keepsHarm, verdictOf } from "../../state/verdict.js";
import { isFreePlay, isInventing, usesPlainWords } from "../../state/view_model.js";
import { runSeconds } from "../../raft/times.js";
import { t } from "../../words/translate.js";
import { earlierStepsEnd } from "../figure/contents.js";
import { currentHarm, incompleteLeaders } from "../harm.js";
import { isTrouble } from "./situation.js";

/**
 * Say what harm a run has done. A request that is no longer recent or no longer wrong is described as it was then.
 * @param {ViewModel} vm
 * @param {import("../../generated/state.js").RunHarm} verdict
 */
export function describeVerdict(vm, verdict) {
  const { client, property, position, time_us } = verdict;
  if (client) {
    const [now, then] = [vm.state, vm.stateAt?.(position)].map((state) => state && harmTo(state, verdict)?.says);
    return now ??
      t("At {seconds} s: {says}", { seconds: runSeconds(time_us), says: then ?? t("A client got a wrong answer.") });
  }
  // The finding names the first entry that the leader lacks, which is often a no-op.
  const { id, write } = incompleteLeaders(vm).find(({ write }) => write) ?? {};
  if (id && write) {
    return t("Safety broken: leader {id} is missing the committed write {write}.", { id, write: spaced(write) });
  }
  const finding = findingOf(vm, verdict);
  return finding ? describeFinding(finding) : t("{property} is broken.", { property: propertyName(property) });
}

/**
 * Return the verdict as the first line, or null if there is none that stays.
 * @param {ViewModel} vm
 * @returns {News|null}
 */
export function keptNews(vm) {
  const verdict = keepsHarm(vm) && verdictOf(vm);
  if (!verdict) return null;
  const { position, client } = verdict;
  return { says: describeVerdict(vm, verdict), position, alarming: true, isHarm: Boolean(client), isKept: true };
}

/**
 * Return the harm of a lesson's step as the first line, or null. While the user steps through later events, those are
 * described instead.
 * @param {ViewModel} vm
 * @returns {News|null}
 */
export function harmNews(vm) {
  if (keepsHarm(vm)) return null;
  const harm = currentHarm(vm);
  if (!harm || (vm.stepping && vm.previous && harmsIn(vm.previous)[0]?.says === harm.says)) return null;
  // An earlier harm must not hide that a term has two leaders.
  const rivalry = vm.state?.violations.findLast((each) => each.property === "election_safety" && isUnsafe(each));
  const before = rivalry && !isInventing(vm) && vm.stateAt?.(rivalry.position - 1);
  if (before && harmsIn(before).some(({ outcome }) => outcome.key === harm.outcome.key)) return null;
  const step = stepOf(harm.outcome, vm.steps);
  const { position } = vm.violations.findLast(isUnsafe) ?? step ?? vm;
  const request = step && { position: step.position, client: harm.outcome.client };
  return { says: harm.says, position, alarming: true, isHarm: true, request };
}

/**
 * Return the wordings of the property whose violation led to the harm.
 * @param {ViewModel} vm
 * @param {State} state
 */
function describeProperty(vm, { violations }) {
  const isPlain = isInventing(vm) || usesPlainWords(vm);
  const isLocal = currentHarm(vm)?.outcome.operation.read === "local";
  // Prefer the violations of the current step to those of earlier steps.
  const ofStep = violations.filter((each) => each.position > earlierStepsEnd(vm) && isUnsafe(each));
  const suspects = ofStep.length > 0 ? ofStep : violations;
  // A departure from Raft can explain a harm, but a local read needs none to be stale.
  const violation = suspects.find(harmOf) ?? suspects.find(isUnsafe) ?? (isLocal ? null : suspects[0]);
  if (!violation) {
    return isLocal && !isPlain
      ? [t("No Raft property is broken: Raft makes no promises about local reads."), t("Local reads can be stale.")]
      : [""];
  }
  const [plain, property] = [harmOf(violation), propertyName(violation.property)];
  if (usesPlainWords(vm)) return [""];
  if (isPlain) return [t("Safety broken: {says}", { says: plain ?? t("a committed entry was lost.") })];
  return [
    plain ? t("{property} is broken: {says}", { property, says: plain }) : [],
    t("{property} is broken.", { property }),
  ].flat();
}

/**
 * Return the wordings of what a departure from Raft puts at risk, or null if nothing is known.
 * @param {import("../../generated/state.js").Violation} departure
 * @param {State} state
 */
function describeRisk(departure, state) {
  const risk = riskOf(departure);
  if (!risk) return null;
  const isHarmed = state.violations.some(isUnsafe) || harmsIn(state).length > 0;
  return isHarmed ? [risk] : [`${t("No harm so far.")} ${risk}`, risk];
}

/**
 * Return the wordings of the second line, or null if it has nothing to say about safety.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {News} news the first line
 */
export function describeAlarm(vm, state, news) {
  if (news.isHarm) return describeProperty(vm, state);
  // After a harm, a warning of what could happen comes too late.
  if (news.departure) return keepsHarm(vm) && hasHarm(vm) ? null : describeRisk(news.departure, state);
  const isBroken = news.alarming || (isInventing(vm) && state.violations.some(harmOf));
  if (!isBroken || vm.awaitsAnswer || (vm.recorded?.imported && Object.keys(state.clients).length === 0)) return null;
  if (state.linearizable === "no" || harmsIn(state).length > 0) return null;
  if (keepsHarm(vm) && statusOf(state).harms.some(({ client }) => client)) return null;
  const says = news.alarming ? t("No client has noticed yet.") : t("Safety is broken, but no client has noticed yet.");
  // A challenge or a puzzle has its own goal, which this advice could contradict.
  if (vm.challenge || vm.puzzle) return [says];
  if (!isFreePlay(vm) && !(isInventing(vm) && vm.gestures?.includes("client"))) return [says];
  const broken = state.violations.map(({ property }) => property);
  if (leadersOf(state).length > 1) return [`${says} ${t("Write to one leader and read from the other.")}`, says];
  const isMissing = broken.includes("leader_completeness");
  return isMissing ? [`${says} ${t("Make a read miss an acknowledged write.")}`, says] : [says];
}

/**
 * Return the second line below a verdict that stays: its property, or what happens now if the run has moved on.
 * @param {ViewModel} vm
 * @param {News} kept the verdict
 * @param {News} latest the sentence that it hides
 * @param {import("./situation.js").Situation} situation
 * @returns {import("./situation.js").Situation}
 */
export function describeAftermath(vm, kept, latest, situation) {
  const { movedAt = 0, position, state, stepping } = vm;
  const isLater = !latest.alarming && latest.position > kept.position;
  if (stepping && isLater) return { wordings: [latest.says], verdict: "unknown" };
  const hasMovedOn = kept.position < movedAt && movedAt <= position;
  const alarm = state && !hasMovedOn && !isTrouble(situation) && !isStalled(state) && describeAlarm(vm, state, kept);
  if (alarm) return { wordings: alarm, verdict: "unknown" };
  const longer = isLater && hasMovedOn ? situation.wordings.map((says) => `${latest.says} ${says}`) : [];
  return { ...situation, wordings: [...longer, ...situation.wordings] };
}
