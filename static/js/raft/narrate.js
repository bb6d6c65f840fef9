// Chooses which events of a step to describe. Their sentences and reasons come from the server (`app/lab/live/event_texts.py`).

/** @import { Event, MessageRef, State, Step } from "../generated/state.js" */

import { capital, withoutFullStop } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { foregroundClients } from "./outcomes.js";
import { say } from "./phrases.js";

/**
 * Format the range of the log that an event refers to, if any.
 * @param {Event} event
 */
function indicesOf(event) {
  if (event.kind !== "CommitAdvanced" && !("first_index" in event)) return "";
  const [first, last] = "old" in event ? [event.old + 1, event.new] : [event.first_index, event.last_index];
  return first === last ? say("phrases.index", { index: first }) : say("phrases.indices", { first, last });
}

/**
 * Return an event's sentence, or "" if it has none.
 * @param {Event} event
 * @param {Record<string, string>} [values] replacements, such as the command of an entry in place of its index
 */
export function sentenceOf(event, values) {
  const { sentence } = event;
  return sentence
    ? say(sentence.key, { .../** @type {{}} */ (event), indices: indicesOf(event), ...sentence.values, ...values })
    : "";
}

/**
 * Return the value that names a state's only client, which has no name on screen unless it is on a side.
 * @param {unknown} client
 * @param {State|null} [state]
 * @returns {Record<string, string>}
 */
function soleClient(client, state) {
  const clients = state ? foregroundClients(state) : [];
  return clients.length === 1 && clients[0][0] === client && !clients[0][1].unreached
    ? { client: say("requests.sole_client", {}) }
    : {};
}

/**
 * Return an event's sentence with its detail, such as the reason for a refusal.
 * @param {Event} event
 * @param {State|null} [state]
 */
export function describeEvent(event, state) {
  const named = soleClient("client" in event && event.client, state);
  const says = named.client ? capital(sentenceOf(event, named)) : sentenceOf(event);
  return event.detail ? `${says} ${say(event.detail.key, event.detail.values)}` : says;
}

/**
 * Return the sentence of the action that a step belongs to, or "" if it is none.
 * @param {Step} step
 * @param {State|null} [state]
 */
export function describeAction({ action }, state) {
  if (!action) return "";
  const { key, values } = action.sentence;
  const named = soleClient(values.client, state);
  return named.client ? capital(say(key, { ...values, ...named })) : say(key, values);
}

/** The kinds of event about which their action says more. */
const FAULTS = new Set([
  "LinkCut",
  "LinkHealed",
  "LinkChanged",
  "ClientMoved",
  "SettingChanged",
  "DiskChanged",
  "DiskWiped",
  "ServerRestarted",
]);

/**
 * Return whether to describe an event with its action's sentence instead of its own.
 * @param {Event} event
 * @param {Step} step
 */
export const isToldAsAction = ({ kind }, { action }) => action !== undefined && FAULTS.has(kind);

/**
 * Return whether a step has ignored a reply to an election that its receiver has left behind.
 * @param {Step} step
 * @param {MessageRef} message
 * @param {number} term the receiver's
 */
export const isLateVote = (step, message, term) =>
  message.type === "RequestVoteReply" && message.term < term && !step.events.some(({ kind }) => kind === "VoteCounted");

/**
 * Describe a message in a step that has changed nothing but a timer.
 * @param {Event} event
 * @param {Step} step
 * @param {State|null} state
 * @param {State|null} previous
 */
export function describeTraffic(event, step, state, previous) {
  if (event.kind === "MessageSent" && step.cause.kind === "timer" && event.message.type === "AppendEntries") {
    return t("{id} sends its heartbeats.", { id: event.message.from });
  }
  if (event.kind !== "MessageDelivered") return "";
  const { id, type, from, to, term } = event.message;
  const whole = previous?.messages.find((message) => message.id === id);
  const values = { from, to, term, own: state?.servers[to]?.term ?? term };
  if (isLateVote(step, event.message, values.own)) {
    return whole?.vote_granted === false
      ? t("{from}'s refusal for term {term} comes too late: {to} is in term {own}.", values)
      : t("{from}'s vote for term {term} comes too late: {to} is in term {own}.", values);
  }
  if (whole?.entries?.length === 0) return t("{to} gets a heartbeat from {from}.", values);
  if (state?.servers[to]?.role !== "leader" || term !== values.own) return "";
  if (type === "RequestVoteReply") return t("{from}'s reply changes nothing: {to} has already won.", values);
  if (type !== "AppendEntriesReply") return "";
  return whole?.success === false
    ? say("events.refusal_arrived", { voter: from, server: to })
    : t("{to} hears that {from} is still there.", values);
}

/** Event kinds in order of importance. Kinds that are not listed come last. */
const WEIGHT = [
  "LinkCut",
  "LinkHealed",
  "ClientMoved",
  "BecameLeader",
  "SteppedDown",
  "ElectionStarted",
  "TransferStarted",
  "TransferEnded",
  "PreVoteStarted",
  "ConfigurationAppended",
  "ConfigurationRestored",
  "SnapshotInstalled",
  "SnapshotStarted",
  "SnapshotTaken",
  "CandidateIgnored",
  "VoteRefused",
  "VoteGranted",
  "VoteCounted",
  "CommitAdvanced",
  "EntriesTruncated",
  "EntriesRejected",
  "EntriesAppended",
  "PreVoteAnswered",
  "ReadServed",
  "ReadRegistered",
  "SnapshotChunkStored",
  "MessageDropped",
  "MessageDuplicated",
  "MessageDelayed",
  "MessageWaiting",
];
const MINOR = new Set(["EntriesApplied", "WriteCompleted", "EntriesAppended", "MatchAdvanced", "TermChanged"]);

/** @param {Event} event */
function weight(event) {
  const place = WEIGHT.indexOf(event.kind);
  return place < 0 ? WEIGHT.length : place;
}

/**
 * Describe a step, with one sentence per notable event. Minor events are only mentioned if there are no others.
 * @param {Step} step
 * @param {State|null} [state]
 * @param {State|null} [previous]
 * @returns {string[]}
 */
export function narrate(step, state = null, previous = null) {
  /** @param {Event} event */
  function describe(event) {
    if (event.kind === "ElectionStarted" && ["timer", "intervention"].includes(step.cause.kind)) {
      return `${t("{id}'s election timer expired.", { id: event.server })} ${describeEvent(event)}`;
    }
    return isToldAsAction(event, step) ? describeAction(step) : describeEvent(event, state);
  }
  const events = step.events.filter(({ sentence }) => sentence).sort((one, two) => weight(one) - weight(two));
  const notable = events.filter(({ kind }) => !MINOR.has(kind));
  const sentences = events.length > 0
    ? (notable.length > 0 ? notable : events).map(describe)
    : step.events.flatMap((event) => describeTraffic(event, step, state, previous) || []);
  return sentences.length > 0
    ? [...new Set(sentences)]
    : [describeAction(step, state) || t("{sentence}.", { sentence: withoutFullStop(step.cause.says) })];
}
