// The second line above the cluster: whether writes can commit, and the cause of what keeps happening.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { describeAvailability, describeImported } from "../../raft/availability_sentences.js";
import { leadersOf, rivalConfigurations } from "../../raft/members.js";
import { statusOf } from "../../raft/status.js";
import { describeDisruption, describeTrouble } from "../../raft/trouble_sentences.js";
import { hidesCounts, isInventing, usesPlainWords } from "../../state/view_model.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { describeKnowledge } from "../viewpoint/knowledge.js";

/**
 * @typedef {object} Situation
 * @property {string[]} wordings the longest first
 * @property {"commits"|"elects"|"stuck"|"disrupted"|"at_risk"|"unknown"} verdict
 */

/** @param {Situation} situation */
export const isTrouble = ({ verdict }) => verdict === "stuck" || verdict === "disrupted";

/**
 * Say only who leads. Under a rule that a learner has built, a leader's reach does not tell whether it can commit.
 * @param {State} state
 */
function describeLeaders(state) {
  if (rivalConfigurations(state).length > 0) return t("The servers use different member lists.");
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
  const { says, brief, verdict } = describeAvailability(state);
  const { trouble, availability, cut_off_clients: clients } = statusOf(state);
  if (!trouble && availability && clients.length > 0) {
    const cutOff = t("{clients} can't reach {id}.", { clients: list(clients), id: availability.informed });
    return { wordings: [`${says} ${cutOff}`, `${brief} ${cutOff}`, brief], verdict };
  }
  if (!trouble) return { wordings: [says, brief], verdict };
  const [cause, disruption] = [describeTrouble(trouble), describeDisruption(trouble)];
  if (disruption) {
    const outlook = t("Writes will be interrupted.");
    return { wordings: [`${outlook} ${cause} ${disruption}`, `${outlook} ${cause}`, cause], verdict: "disrupted" };
  }
  return { wordings: [`${verdict === "elects" ? brief : says} ${cause}`, `${brief} ${cause}`, cause], verdict };
}
