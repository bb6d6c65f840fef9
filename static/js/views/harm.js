// The harm that the headline, the stage and the logs point at. It stays until it is dismissed or its step ends.

/** @import { Outcome } from "../raft/outcomes.js" */
/** @import { ViewModel } from "../types/view.js" */

import { spaced } from "../raft/commands.js";
import { committedEntry, committedIn } from "../raft/committed.js";
import { harmsIn, harmTo, missedWrite } from "../raft/harm.js";
import { isLedByHand } from "../raft/move_sentences.js";
import { isHarmed, outcomesOf } from "../raft/outcomes.js";
import { isUnsafe } from "../raft/properties.js";
import { statusOf } from "../raft/status.js";
import { keepsHarm, verdictOf } from "../state/verdict.js";
import { isInventing } from "../state/view_model.js";
import { t } from "../words/translate.js";
import { earlierStepsEnd, isStepFigure, namedOutcomes, shownViolations, withoutEarlier } from "./figure/contents.js";
import { shortText } from "./logs/model.js";
import { stepStart } from "./stage/client_model.js";

/**
 * Return the state from which a lesson's learner last went on: by starting a step's actions, or by a move of their own.
 * @param {ViewModel} vm
 */
function acknowledgedState(vm) {
  // All steps of a round are about the same harm.
  if (isInventing(vm)) return null;
  if (vm.lesson || isStepFigure(vm)) return stepStart(vm);
  return vm.movedAt && vm.movedAt <= vm.position ? vm.stateAt?.(vm.movedAt - 1) : null;
}

/**
 * Return the harm to show, or null if there is none or it could answer the step's question.
 * @param {ViewModel} vm
 */
export function currentHarm(vm) {
  if (keepsHarm(vm)) {
    const verdict = verdictOf(vm);
    return vm.state && verdict?.client ? harmTo(vm.state, verdict) : null;
  }
  const harms = vm.state && !vm.awaitsAnswer ? harmsIn(vm.state) : [];
  if (harms.length === 0) return null;
  const earlier = acknowledgedState(vm);
  const known = earlier ? harmsIn(earlier).map(({ outcome }) => outcome.key) : [];
  const named = namedOutcomes(vm, vm.state ? outcomesOf(vm.state, Infinity) : []).map(({ key }) => key);
  return harms.find(({ outcome: { key } }) => !known.includes(key) || named.includes(key)) ?? null;
}

/**
 * Leave out the answers that were already wrong when a lesson's step began, unless its figure names them.
 * @param {ViewModel} vm
 * @param {Outcome[]} outcomes the newest first
 */
function withoutEarlierHarm(vm, outcomes) {
  const end = earlierStepsEnd(vm);
  const start = end < 0 || isStepFigure(vm) ? null : vm.stateAt?.(end);
  const known = start ? outcomesOf(start, Infinity).filter(isHarmed).map(({ key }) => key) : [];
  return outcomes.filter(({ key }) => !known.includes(key));
}

/**
 * Return the outcomes for the client's list. A figure has those of its step and of its harm. A write that a later
 * leader lacks is marked, even before another entry has replaced it.
 * @param {ViewModel} vm
 * @param {Outcome[]} outcomes the newest first
 * @returns {Outcome[]}
 */
export function shownOutcomes(vm, outcomes) {
  const harmed = outcomes.find(({ key }) => key === currentHarm(vm)?.outcome.key);
  const kept = [
    ...withoutEarlierHarm(vm, withoutEarlier(vm, outcomes)),
    harmed,
    harmed && missedWrite(harmed, outcomes),
  ];
  const doomed = vm.state && (keepsHarm(vm) || incompleteLeaders(vm).length > 0)
    ? statusOf(vm.state).doomed_writes
    : [];
  return outcomes.flatMap((outcome) => {
    const id = doomed.find(({ client, serial }) => client === outcome.client && serial === outcome.operation.serial)
      ?.servers[0];
    return id ? { ...outcome, lackingLeader: id } : kept.includes(outcome) ? outcome : [];
  });
}

/**
 * Return the leaders that were elected without a committed entry and still lead that term, with the first command that
 * each lacks.
 * @param {ViewModel} vm
 */
export function incompleteLeaders(vm) {
  const { state, awaitsAnswer } = vm;
  // After a harm, later leaders lack the lost entry through no fault of their own.
  if (!state || awaitsAnswer || harmsIn(state).length > 0) return [];
  if (keepsHarm(vm) && verdictOf(vm)?.property !== "leader_completeness") return [];
  const committed = committedIn(state);
  return shownViolations(vm).flatMap(({ property, said, servers: [id] }) => {
    const server = state.servers[id];
    const isLeading = server?.role === "leader" && server.term === Number(said?.values.term);
    if (property !== "leader_completeness" || !isLeading) return [];
    const entry = committed && committedEntry(committed, statusOf(state).lost_entries[id]?.lacking ?? 0);
    return { id, index: entry?.index ?? 0, write: entry ? shortText(entry) : "" };
  });
}

/**
 * Return the place in the logs of the harm, or else of a committed write whose loss no client has noticed.
 * @param {ViewModel} vm
 * @returns {import("../raft/harm.js").Trace|null}
 */
export function currentTrace(vm) {
  const leader = incompleteLeaders(vm).find(({ write }) => write);
  if (!leader) return currentHarm(vm)?.trace ?? null;
  const { id, index, write } = leader;
  return { indices: [index], text: write, label: t("Lost"), longLabel: t("Not on {id}", { id }), isLost: true };
}

/** @param {string} write */
const lackWordings = (write) =>
  write
    ? [spaced(write), write].flatMap((write) => [t("leads without {write}", { write }), t("lacks {write}", { write })])
    : [t("lacks a committed entry"), t("lacks an entry")];

/**
 * Return the two candidates that a server has voted for in one term, or null.
 * @param {ViewModel} vm
 * @param {string} id
 * @param {number} term
 */
export function doubleVote({ state }, id, term) {
  const found = state?.violations.find(({ said, servers }) =>
    said?.key === "found.voted_twice" && servers.includes(id) && Number(said.values.term) === term
  );
  return found?.said ? [found.said.values.first, found.said.values.second].map(String) : null;
}

/** @param {ViewModel} vm */
const doubleVoters = (vm) =>
  shownViolations(vm).flatMap(({ said, servers }) => said?.key === "found.voted_twice" ? servers : []);

/**
 * Return the servers at which the harm shows, each with the wordings of how.
 * @param {ViewModel} vm
 * @returns {Record<string, string[]>}
 */
export function harmedServers(vm) {
  const harm = currentHarm(vm);
  if (!harm) return Object.fromEntries(incompleteLeaders(vm).map(({ id, write }) => [id, lackWordings(write)]));
  // A figure marks only the leaders among them, if there are any, because the others merely follow.
  const leaders = Object.entries(harm.wrong).filter(([id]) => vm.state?.servers[id]?.role === "leader");
  const wrong = isStepFigure(vm) && leaders.length > 0 ? Object.fromEntries(leaders) : harm.wrong;
  return { ...wrong, ...Object.fromEntries(doubleVoters(vm).map((id) => [id, [t("voted twice")]])) };
}

/**
 * Return the servers whose decision Why names as the cause, if that is known. Once a lesson has restored Raft's rules,
 * its figures blame nobody, because the server now follows them.
 * @param {ViewModel} vm
 */
function culpritsOf(vm) {
  if (isStepFigure(vm) && !isInventing(vm) && vm.state?.settings.variant.length === 0) return [];
  const culprits = vm.culprits?.length ? vm.culprits : vm.blamed ?? [];
  // Why needs only one of two appointed leaders to explain a harm, but both have skipped the election.
  const rivalry = isStepFigure(vm) && isLedByHand(vm.state) &&
    vm.violations.findLast((each) => each.property === "election_safety" && isUnsafe(each));
  return rivalry && rivalry.servers.includes(culprits[0]) ? rivalry.servers : culprits;
}

/** A server's label under each rule that a lesson asks the learner to suppose, because it has broken no rule. */
const SUPPOSED_RULES = new Map([
  ["ack_before_fsync", t("answered too early")],
  ["changes_before_own_commit", t("changed too early")],
  ["compares_last_term_only", t("ignored the length")],
  ["forgets_vote", t("forgot its vote")],
  ["reads_before_own_commit", t("answered too early")],
  ["skips_consistency_check", t("didn't compare logs")],
  ["votes_for_any_log", t("didn't compare logs")],
  ["votes_twice", t("voted twice")],
]);

/**
 * Return what the culprits did, if a lesson's figure shows a rule that the learner has switched to.
 * @param {ViewModel} vm
 */
const supposedRuleWording = (vm) => isStepFigure(vm) ? SUPPOSED_RULES.get(String(vm.state?.settings.variant)) : null;

/**
 * Return a culprit's label. In the rounds of "Invent Raft" it has broken no rule, so the label says what it did.
 * @param {ViewModel} vm
 * @param {string} id
 */
function blameWording(vm, id) {
  if (!isInventing(vm)) return supposedRuleWording(vm) ?? t("broke the rule");
  return doubleVoters(vm).includes(id) ? t("voted twice") : t("caused this");
}

const MAX_BLAME_LABELS = 3;

/**
 * Return the servers that get a red label, each with its wordings.
 * @param {ViewModel} vm
 * @returns {Record<string, string[]>}
 */
export function wrongServers(vm) {
  const culprits = culpritsOf(vm);
  // In a crowded figure, one label stands for all the red rings.
  const did = blameWording(vm, culprits[0]);
  const labels = culprits.length > MAX_BLAME_LABELS && isStepFigure(vm) && !isInventing(vm)
    ? [[culprits[0], [t("all {n} {did}", { n: culprits.length, did }), did]]]
    : culprits.map((id) => [id, [blameWording(vm, id)]]);
  return { ...harmedServers(vm), ...Object.fromEntries(labels) };
}

/**
 * Return the servers that get the red ring: those that Why blames. If it blames no changed rule, or may not answer yet,
 * they are those at which the harm shows.
 * @param {ViewModel} vm
 */
export function ringedServers(vm) {
  const isExplained = Boolean(vm.culprits?.length || vm.blamed?.length) || vm.blamed === null;
  return isExplained ? culpritsOf(vm) : Object.keys(harmedServers(vm));
}
