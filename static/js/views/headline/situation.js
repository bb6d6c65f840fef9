// The second line above the cluster: whether writes can commit, and the cause of what keeps happening.

/** @import { State } from "../../types/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { isRunning } from "../../raft/availability.js";
import { describeAvailability, describeImported } from "../../raft/availability_sentences.js";
import { isRemoved, leadersOf, rivalConfigurations } from "../../raft/members.js";
import { hearersOf } from "../../raft/partitions.js";
import { hidesCounts, isInventing, usesPlainWords } from "../../state/view_model.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { describeKnowledge } from "../viewpoint/knowledge.js";
import { describeCause } from "./causes.js";

/**
 * @typedef {object} Situation
 * @property {string[]} wordings the longest first
 * @property {"commits"|"elects"|"stuck"|"disrupted"|"unknown"} verdict
 * @property {{label: string, script: string}[]} [remedies]
 * @property {string} [question] the label of the button that opens the diagnosis
 */

/**
 * Return the removed servers that still count themselves as voters, and whose requests reach a member.
 * @param {State} state
 */
function findUnaware(state) {
  return Object.keys(state.servers).filter((id) => {
    const server = state.servers[id];
    const { voters, outgoing_voters } = server.configuration;
    const isMember = (/** @type {string} */ other) => isRunning(state.servers[other]) && !isRemoved(state, other);
    return isRunning(server) && server.role !== "leader" && [...voters, ...outgoing_voters].includes(id) &&
      isRemoved(state, id) && hearersOf(state, id).some(isMember);
  });
}

/** @param {string[]} ids */
const describeUnaware = (ids) =>
  ids.length > 1
    ? t("{ids} were removed but do not know it.", { ids: list(ids) })
    : t("{id} was removed but does not know it.", { id: ids[0] });

/**
 * Describe removed servers against which the cluster has no defence (dissertation 4.2.3).
 * @param {State} state
 * @param {string[]} ids
 * @returns {Situation}
 */
function describeDisruption(state, ids) {
  const says = describeUnaware(ids);
  const hasStood = ids.map((id) => state.servers[id]).some(({ term, log }) =>
    term > (log.entries.at(-1) ?? log.snapshot).term
  );
  const harm = ids.length > 1
    ? t("Their elections depose each leader.")
    : hasStood
    ? t("Its elections depose each leader.")
    : t("When it times out, it will force an election.");
  return {
    wordings: [`${says} ${harm}`, says],
    verdict: "disrupted",
    remedies: [
      { label: t("Shut down {ids}", { ids: list(ids) }), script: ids.map((id) => `crash ${id}`).join("; ") },
      { label: t("Turn on leader stickiness"), script: "set leader_stickiness=on" },
    ],
  };
}

/**
 * Say only who leads. Under a rule that a learner has built, a leader's reach does not tell whether it can commit.
 * @param {State} state
 */
function describeLeaders(state) {
  if (rivalConfigurations(state).length > 0) return t("The servers use different lists.");
  const leaders = leadersOf(state);
  if (leaders.length === 0) return t("Nobody leads.");
  const latest = Math.max(...Object.values(state.servers).map(({ term }) => term));
  return leaders.map(([id, { term }]) =>
    term < latest ? t("{id} still leads term {term}.", { id, term }) : t("{id} leads term {term}.", { id, term })
  ).join(" ");
}

/**
 * Return the second line. It is empty while it could answer a question or a puzzle, and until its words are introduced.
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {Situation}
 */
export function describeSituation(vm, state) {
  if (vm.viewpoint) return { wordings: [describeKnowledge(state, vm.viewpoint)], verdict: "unknown" };
  if (vm.recorded?.imported) return { wordings: [describeImported(state)], verdict: "unknown" };
  if (hidesCounts(vm) || usesPlainWords(vm)) return { wordings: [""], verdict: "unknown" };
  if (isInventing(vm)) return { wordings: [describeLeaders(state)], verdict: "unknown" };
  const { says, brief, verdict } = describeAvailability(state, vm.played);
  const usual = { wordings: [says, brief], verdict };
  // A stuck cluster's line names its cause already. A student's program may have causes of its own.
  if (verdict === "stuck" || vm.played) return usual;
  const { leader_stickiness, pre_vote, variant } = state.settings;
  const ids = findUnaware(state);
  if (ids.length > 0 && !leader_stickiness && !pre_vote && variant.length === 0) return describeDisruption(state, ids);
  const cause = ids.length > 0 ? describeUnaware(ids) : describeCause(state, vm.steps);
  return cause
    ? { wordings: [`${verdict === "elects" ? brief : says} ${cause}`, `${brief} ${cause}`, cause], verdict }
    : usual;
}
