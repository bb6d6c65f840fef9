// The words on a message. The paper's names and fields are on its card.

/** @import { Message, State } from "../../generated/state.js" */

import { spaced } from "../../raft/commands.js";
import { namedAuthor } from "../../raft/lamps.js";
import { MANUAL_FAILOVER } from "../../raft/members.js";
import { refusalReason } from "../../raft/refusals.js";
import { t, tc } from "../../words/translate.js";
import { captionOf } from "../logs/captions.js";
import { entryAt, shortText } from "../logs/model.js";
import { isHeartbeat, isRoutine } from "./motion.js";
import { answerOf, snapshotReplyWordings } from "./shapes.js";
import { dataWordings } from "./values.js";

/** The maximum number of characters of a command, in the long and in the short wording. */
const MAX_LONG = 16;
const MAX_SHORT = 8;
/** A flight that exceeds the link's maximum latency by this factor was delayed by the user. */
const LATE = 1.05;

/**
 * @param {Message} message
 * @param {State} state
 */
function isLate({ from, to, sent_at_us, deliver_at_us }, state) {
  const flight_us = (deliver_at_us ?? 0) - sent_at_us;
  const exceeds = (/** @type {number[]} */ [, longest]) => flight_us > longest * LATE + 1000;
  if (!exceeds(state.settings.latency) || state.servers[to]?.unknown) return false;
  return exceeds(state.links.find((one) => one.from === from && one.to === to)?.latency ?? state.settings.latency);
}

/**
 * Return whether a read waits for the round of heartbeats that a message belongs to.
 * @param {Message} message
 * @param {State} state
 */
function confirmsRead(message, { servers }) {
  const leader = servers[isHeartbeat(message) ? message.from : message.to];
  return leader?.reads.some(({ round }) => round !== null && round <= (message.round ?? 0));
}

/**
 * @param {Message} message
 * @param {State} state
 */
function entriesWordings({ entries = [], from }, state) {
  const [[entry], sender] = [entries, state.servers[from]];
  // The caption of a configuration, such as "+S6", depends on the log before it.
  const text = entryAt(sender, entry.index)?.term === entry.term
    ? captionOf(state, sender, entry).text
    : shortText(entry);
  const count = t("{n:entry|entries}", { n: entries.length });
  const command = (entries.length === 1 && text) || count;
  const within = (/** @type {number} */ most) =>
    [spaced(command), command].find(({ length }) => length <= most) ?? count;
  const id = entries.length === 1 && entry.kind === "noop" && namedAuthor(state, entry.term);
  return [t("Store {what}", { what: id ? t("{id}'s entry", { id }) : within(MAX_LONG) }), within(MAX_SHORT)];
}

/**
 * @param {Message} message
 * @param {State} state
 * @param {boolean} isAsked
 * @returns {string[]}
 */
function plainWordings(message, state, isAsked) {
  const [yes, no] = [tc("message", "Yes"), tc("message", "No")];
  if (message.type === "InstallSnapshotReply") return snapshotReplyWordings(message);
  if (isRoutine(message)) {
    return !confirmsRead(message, state) ? [] : isHeartbeat(message) ? [t("Am I still leader?"), t("Leader?")] : [yes];
  }
  if (answerOf(message) === false) {
    const reason = !isAsked && refusalReason(message);
    return reason ? [t("No: {reason}", { reason }), no] : [no];
  }
  const isNamed = state.settings.variant.includes(MANUAL_FAILOVER);
  switch (message.type) {
    case "PreVote":
      return [t("Would you vote for me?"), t("Pre-vote?")];
    case "RequestVote":
      return isNamed ? [t("I was named leader"), t("I lead")] : [t("Vote for me?"), t("Vote?")];
    case "PreVoteReply":
    case "RequestVoteReply":
      return [isNamed ? tc("message", "OK") : yes];
    case "AppendEntries":
      return entriesWordings(message, state);
    case "AppendEntriesReply":
      // Another implementation's reply may not tell whether it answers entries or a heartbeat.
      return [message.prev_log_index === undefined ? tc("message", "OK") : tc("message", "Stored")];
    case "InstallSnapshot":
      return [
        ...dataWordings(message.pairs ?? []).filter((data) => data.length <= MAX_LONG).slice(0, 1).map((data) =>
          message.done && !message.offset ? t("Snapshot: {data}", { data }) : t("Snapshot, part: {data}", { data })
        ),
        tc("message", "Snapshot"),
      ];
    case "TimeoutNow":
      return [t("Start an election now"), t("Your turn")];
    case "ReadIndex":
      return [t("What is committed?"), t("Index?")];
    case "ReadIndexReply":
      // A reply that waits for the disk has no fields yet.
      return [message.read_index === undefined ? yes : t("Up to {index}", { index: message.read_index })];
    default:
      return [message.type];
  }
}

/**
 * Return the wordings of a message, the longest one first. A heartbeat has none, unless it is late or from an old term.
 * @param {Message} message
 * @param {State} state
 * @param {{isAsked?: boolean, awaitsAnswer?: boolean, hidesTerms?: boolean, isNamed?: boolean}} [context] whether a
 *   question or a puzzle is open, whether a step's question is unanswered, whether the lesson has yet to introduce terms,
 *   and whether a figure names the message
 */
export function wordingsOf(message, state, context = {}) {
  const { isAsked = false, awaitsAnswer = false, hidesTerms = false, isNamed = false } = context;
  const { term, type, to } = message;
  // These name the way in which a server solves a problem, which is what the step asks.
  if (awaitsAnswer && (type === "InstallSnapshot" || type === "ReadIndex")) return [];
  const plain = plainWordings(message, state, isAsked);
  // A pre-vote is about a term that has not begun.
  const isOld = !hidesTerms && !type.startsWith("PreVote") && term < state.servers[to]?.term;
  if (!isOld && !isLate(message, state)) {
    return isNamed && plain.length === 0 && isHeartbeat(message) ? [t("Heartbeat")] : plain;
  }
  const [long, short] = isOld ? [t("term {term}", { term }), `T${term}`] : Array(2).fill(tc("message", "late"));
  if (plain.length === 0) return isHeartbeat(message) && message.id >= 0 ? [`${t("Heartbeat")} · ${long}`, long] : [];
  return [`${plain[0]} · ${long}`, `${plain.at(-1)} · ${short}`];
}
