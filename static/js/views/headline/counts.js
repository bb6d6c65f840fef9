// Sentences about a majority that is still being gathered: of votes, of copies of an entry, or of confirmations for a read.

/** @import { Circle } from "../../raft/quorum.js" */
/** @import { Event, State } from "../../generated/state.js" */

import { committedIndex } from "../../raft/committed.js";
import { describeChange } from "../../raft/membership_sentences.js";
import { confirming, election, holding, votersWho } from "../../raft/quorum.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { spellWrite } from "../../raft/commands.js";
import { fullText } from "../logs/model.js";

/**
 * A sentence, and the server whose count it gives. `index` is that of the entry whose copies are counted.
 * @typedef {{says: string, server: string, index?: number}} Count
 */

/**
 * Name an entry in a sentence.
 * @param {import("../../generated/state.js").Entry} entry
 */
export const nameEntry = (entry) => spellWrite(fullText(entry));

/** @param {Circle[]} circles */
const isShort = (circles) => circles.some(({ yes, needed }) => yes < needed);

/**
 * Describe a tally in a joint configuration.
 * @param {string} id
 * @param {string} goal
 * @param {Circle[]} circles
 */
const describeJoint = (id, goal, [old, next]) =>
  t("For {goal}, {id} needs {oldNeeded} old and {nextNeeded} new voters. It has {old} old and {next} new.", {
    id,
    goal,
    old: old.yes,
    next: next.yes,
    oldNeeded: old.needed,
    nextNeeded: next.needed,
  });

/**
 * Describe a candidate's election, by the candidates that are ahead. Return null until a reply has arrived.
 * @param {State} state
 * @param {string} asker
 */
function countVotes(state, asker) {
  const { role, term } = state.servers[asker];
  const servers = Object.entries(state.servers).filter(([, server]) => server.up && server.term === term);
  const isLost = role === "candidate" && servers.some(([, server]) => server.role === "leader");
  const { circles } = election(state, asker);
  if (isLost || !isShort(circles) || votersWho(circles, "yes", "no").every((id) => id === asker)) return null;
  if (circles.length > 1) {
    const goal = role === "candidate" ? t("its election") : t("its pre-vote");
    return { says: describeJoint(asker, goal, circles), server: asker };
  }
  const [{ needed }] = circles;
  if (role === "pre_candidate") {
    const says = t("{id} has {yes} of the {needed} pre-votes it needs.", { id: asker, yes: circles[0].yes, needed });
    return { says, server: asker };
  }
  const rivals = servers.filter(([, server]) => server.role === role).map(([id]) => election(state, id))
    .filter((one) => one.circles.length === 1 && one.circles[0].needed === needed);
  const yes = Math.max(...rivals.map((one) => one.circles[0].yes));
  const ids = rivals.filter((one) => one.circles[0].yes === yes).map((one) => one.asker);
  const says = ids.length > 1
    ? t("{ids} each have {yes} of the {needed} votes they need.", { ids: list(ids), yes, needed })
    : t("{id} has {yes} of the {needed} votes it needs.", { id: ids[0], yes, needed });
  return { says, server: ids[0] };
}

/**
 * Describe the copies of a leader's newest request, as its meter does. Return null while the first reply can still come.
 * @param {State} state
 * @param {string} id
 */
function countCopies(state, id) {
  const { log, commit_index, blocked_entries, progress } = state.servers[id];
  const open = log.entries.filter(({ index, kind }) => index > commit_index && kind !== "noop");
  const entry = open.findLast(({ index }) => index > commit_index + blocked_entries) ??
    open.find(({ index }) => index > committedIndex(state)) ?? open[0];
  // An imported log does not say what its leader knows.
  if (!entry || Object.keys(progress).length === 0) return null;
  const { circles, blocked } = holding(state, id, entry.index);
  const isWaiting = votersWho(circles, "yes").every((one) => one === id) && votersWho(circles, "wait").length > 0;
  if (circles.length === 0 || isWaiting) return null;
  const what = entry.kind === "configuration" ? describeChange(state, id, entry.index) : nameEntry(entry);
  const count = (/** @type {string} */ says) => ({ says, server: id, index: entry.index });
  if (blocked) {
    return isShort(circles) || entry.index <= committedIndex(state)
      ? null
      : count(t("A majority has stored {what}, but {id} can't commit it by counting copies.", { id, what }));
  }
  if (circles.length > 1) return count(describeJoint(id, what, circles));
  const [{ yes, needed, stands }] = circles;
  const values = { id, what, yes, needed, voters: stands.size };
  return yes === 1
    ? count(t("As far as {id} knows, 1 of {voters} has stored {what}. It needs {needed}.", values))
    : count(t("As far as {id} knows, {yes} of {voters} have stored {what}. It needs {needed}.", values));
}

/**
 * @param {State} state
 * @param {string} id
 */
function countConfirmations(state, id) {
  const circles = confirming(state, id)?.circles ?? [];
  if (!isShort(circles)) return null;
  if (circles.length > 1) return { says: describeJoint(id, t("the read"), circles), server: id };
  const [{ yes, needed }] = circles;
  const says = t("{id} has {yes} of the {needed} confirmations it needs for the read.", { id, yes, needed });
  return { says, server: id };
}

/**
 * Describe how far the majority that an event contributes to has come in a later state. Return null if there is nothing
 * to count.
 * @param {Event} event
 * @param {State} state
 * @returns {Count|null}
 */
export function describeCount(event, state) {
  const id = event.kind === "EntriesRejected" ? event.leader : "server" in event ? event.server ?? "" : "";
  if (!state.servers[id]?.up) return null;
  const { role, term } = state.servers[id];
  switch (event.kind) {
    case "ElectionStarted":
    case "VoteCounted":
      return role === "candidate" && term === event.term ? countVotes(state, id) : null;
    case "PreVoteStarted":
      return role === "pre_candidate" ? countVotes(state, id) : null;
    case "EntriesAppended":
    case "ConfigurationAppended":
    case "EntriesRejected":
    case "MatchAdvanced":
      return role === "leader" ? countCopies(state, id) : null;
    case "ReadRegistered":
      return countConfirmations(state, id);
    default:
      return null;
  }
}
