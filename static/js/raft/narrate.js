// Describes steps in the paper's terms, for the live region and for labels.

/** @import { Event, MessageRef, State, Step } from "../types/state.js" */

import { groupsOf } from "./links.js";
import { mayBeLateWrite } from "./outcomes.js";
import { say } from "./phrases.js";
import { capital, list, withoutFullStop } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { lasting } from "../words/numbers.js";
import { describeSetting } from "./setting_sentences.js";

/** @param {State} state @param {string} id */
function lastEntry(state, id) {
  const { entries, snapshot } = state.servers[id].log;
  return entries[entries.length - 1] ?? snapshot;
}

/** @param {string} id @param {string} other @param {number} term */
const describeVote = (id, other, term) =>
  id === other
    ? t("{id} votes for itself in term {term}.", { id, term })
    : t("{id} has voted for {other} in term {term}.", { id, other, term });

/**
 * Explain a refused vote from the logs and votes before the step.
 * @param {string} voter
 * @param {string} candidate
 * @param {number} term
 * @param {Context} context
 */
function whyRefused(voter, candidate, term, { step, state, previous }) {
  const now = state?.servers[voter];
  const asked = previous?.messages.find(({ id }) => id === step.cause.message?.id);
  if (!now || !previous) return "";
  if (now.term > term) return t("{id} is in term {term} already.", { id: voter, term: now.term });
  if (now.voted_for && now.voted_for !== candidate) return describeVote(voter, now.voted_for, now.term);
  if (asked?.last_log_term === undefined || asked.last_log_index === undefined) return "";
  const own = lastEntry(previous, voter);
  if (asked.last_log_term < own.term) {
    return t("{candidate}'s last entry is term {theirs}, {id}'s is term {own}.", {
      candidate,
      theirs: asked.last_log_term,
      id: voter,
      own: own.term,
    });
  }
  return asked.last_log_index < own.index
    ? t("{candidate}'s log ends at index {theirs}, {id}'s at index {own}.", {
      candidate,
      theirs: asked.last_log_index,
      id: voter,
      own: own.index,
    })
    : "";
}

/**
 * Explain a refused AppendEntries: its term is outdated, or the entry before its entries does not match.
 * @param {{server: string, prev_log_index: number, prev_log_term: number}} event
 * @param {Context} context
 */
function whyRejected({ server, prev_log_index, prev_log_term }, { step, state }) {
  const term = state?.servers[server]?.term ?? 0;
  const asked = step.cause.message?.term ?? term;
  return term > asked
    ? t("Term {old} is old: {id} is in term {term} already.", { id: server, term, old: asked })
    : t("{id} has no entry {index} of term {term}.", { id: server, index: prev_log_index, term: prev_log_term });
}

/** Return a warning if a client's last operation was a stale read, or a write that timed out. @param {string} client @param {State|null} state */
function clientNote(client, state) {
  const operation = state?.clients[client]?.recent[0];
  if (state && operation?.stale && !mayBeLateWrite(operation, state)) {
    return t("The value is stale: {key} had a newer value before the read began.", { key: operation.key });
  }
  return operation?.outcome === "timeout" && operation.op !== "get"
    ? t("For all the client knows, the write may still take effect.")
    : "";
}

/**
 * Return the term of a range of a server's entries, or null if they have different terms.
 * @param {State|null} state
 * @param {string} id
 * @param {number} first
 * @param {number} last
 */
function termOf(state, id, first, last) {
  const entries = state?.servers[id]?.log.entries.filter(({ index }) => index >= first && index <= last) ?? [];
  const terms = new Set(entries.map(({ term }) => term));
  return terms.size === 1 ? entries[0].term : null;
}

/**
 * @typedef {{step: Step, state: State|null, previous: State|null}} Context
 * @typedef {{[Kind in Event["kind"]]?: (event: any, context: Context) => string|null}} Formatters
 */

/** Format a range of log indices. @param {number} first @param {number} last */
const span = (
  first,
  last,
) => (first === last ? say("phrases.index", { index: first }) : say("phrases.indices", { first, last }));

/** @param {{voters: string[], outgoing_voters: string[], learners: string[]}} configuration */
function members({ voters, outgoing_voters, learners }) {
  const deciding = outgoing_voters.length
    ? say("phrases.old_to_new", { old: list(outgoing_voters), new: list(voters) })
    : list(voters);
  return learners.length ? say("phrases.with_learners", { voters: deciding, learners: list(learners) }) : deciding;
}

/** Format a sentence about a message. @param {string} key @param {MessageRef} message */
const ofMessage = (key, { type, from, to }) => say(key, { message: type, source: from, target: to });

/**
 * Return a formatter that fills a template with the event's fields.
 * @param {string} key
 * @returns {Formatters[Event["kind"]]}
 */
const fromTemplate = (key) => (event) => say(key, event);

const LOST = {
  loss: "events.message_lost",
  cut: "events.message_cut_off",
  down: "events.message_to_stopped",
  dropped: "events.message_dropped",
};
const ENDED = { ok: "events.answered", refused: "events.refused", timeout: "events.gave_up" };
const READ = {
  index: "events.read_by_leader",
  follower: "events.read_by_follower",
  lease: "events.read_under_lease",
  local: "events.read_from_own_state",
};

/** Return whether a message is a reply to an election that its receiver has left behind. @param {MessageRef} message @param {number} term the receiver's */
export const isLateVote = (message, term) => message.type === "RequestVoteReply" && message.term < term;

/** Describe a message whose arrival has changed nothing but a timer or a matchIndex. @param {MessageRef} message @param {Context} context */
function describeArrival(message, { step, state, previous }) {
  const { type, from, to, term } = message;
  const whole = previous?.messages.find(({ id }) => id === message.id);
  const own = state?.servers[to]?.term ?? term;
  if (isLateVote(message, own)) {
    const values = { from, to, term, own };
    return whole?.vote_granted === false
      ? t("{from}'s refusal for term {term} comes too late: {to} is in term {own}.", values)
      : t("{from}'s vote for term {term} comes too late: {to} is in term {own}.", values);
  }
  const match = step.events.find((event) => event.kind === "MatchAdvanced");
  if (match) {
    return t("{to} learns that {from} has the log up to index {index}.", { from, to, index: match.match_index });
  }
  if (type === "AppendEntries" && whole?.entries?.length === 0) {
    return t("{to} gets a heartbeat from {from}.", { from, to });
  }
  if (type === "RequestVoteReply" && state?.servers[to]?.role === "leader") {
    return t("{from}'s reply changes nothing: {to} has won already.", { from, to });
  }
  if (type !== "AppendEntriesReply" || state?.servers[to]?.role !== "leader" || term !== own) return null;
  return whole?.success === false
    ? t("{to} learns that {from}'s log does not match, and goes back.", { from, to })
    : t("{to} hears that {from} is still there.", { from, to });
}

/** @param {string} one @param {string} other */
const joinSentences = (one, other) =>
  other ? t("{first} {second}.", { first: one, second: capital(withoutFullStop(other)) }) : one;

/** @param {string} id @param {number} first @param {number} last @param {number|null} term */
function describeTruncation(id, first, last, term) {
  const values = { id, first, last, term, n: last - first + 1 };
  if (first === last) {
    return term === null
      ? t("{id} removed 1 entry, {first}.", values)
      : t("{id} removed 1 entry, {first} of term {term}.", values);
  }
  return term === null
    ? t("{id} removed {n} entries, {first} to {last}.", values)
    : t("{id} removed {n} entries, {first} to {last} of term {term}.", values);
}

/** @param {number} first @param {number} last @param {number|null} term */
function describeCommit(first, last, term) {
  const indices = first === last ? t("Index {first}", { first }) : t("Indices {first} to {last}", { first, last });
  return term === null
    ? t("{indices} committed.", { indices })
    : t("{indices} committed in term {term}.", { indices, term });
}

/**
 * Formatters by event kind. The templates come from `raft_core/descriptions`. The browser uses its own text where it can add details from
 * the state.
 * @type {Formatters}
 */
const formatters = {
  ElectionStarted: (event, { step }) =>
    step.cause.kind === "timer" || step.cause.kind === "intervention"
      ? joinSentences(t("{id}'s election timer ran out.", { id: event.server }), say("events.stands", event))
      : say("events.stands", event),
  BecameLeader: (event) =>
    say(event.votes.length ? "events.leads" : "events.leads_term", { ...event, votes: list(event.votes) }),
  SteppedDown: ({ server, reason, said }) => say("events.stepped_down", { server, reason: { says: reason, said } }),
  VoteGranted: fromTemplate("events.voted"),
  VoteRefused: (event, context) =>
    joinSentences(
      say("events.refused_vote", event),
      event.says ?? whyRefused(event.server, event.candidate, event.term, context),
    ),
  VoteCounted: (event, { state }) => {
    if (!event.granted) return say("events.refusal_arrived", event);
    const counted = say(event.voter === event.server ? "events.has_own_vote" : "events.got_vote", event);
    // One count would misstate a joint configuration, which needs two majorities.
    const isJoint = (state?.servers[event.server]?.quorums.length ?? 1) > 1;
    return joinSentences(
      counted,
      isJoint || event.votes > event.needed
        ? ""
        : t("That is {votes} of the {needed} needed.", { votes: event.votes, needed: event.needed }),
    );
  },
  EntriesAppended: (event) => say("events.appended", { ...event, indices: span(event.first_index, event.last_index) }),
  EntriesRejected: (event, context) =>
    joinSentences(say("events.refused_entries", event), event.says ?? whyRejected(event, context)),
  EntriesTruncated: ({ server, first_index, last_index }, { previous }) =>
    describeTruncation(server, first_index, last_index, termOf(previous, server, first_index, last_index)),
  CommitAdvanced: ({ server, old, new: commit }, { state }) =>
    state?.servers[server]?.role === "leader"
      ? describeCommit(old + 1, commit, termOf(state, server, old + 1, commit))
      : say("events.knows_committed", { server, indices: span(old + 1, commit) }),
  EntriesApplied: (event) => say("events.applied", { ...event, indices: span(event.first_index, event.last_index) }),
  WriteCompleted: fromTemplate("events.log_on_disk"),
  MessageSent: ({ message }, { step }) =>
    step.cause.kind === "timer" && message.type === "AppendEntries"
      ? t("{id} sends its heartbeats.", { id: message.from })
      : null,
  MessageDelivered: ({ message }, context) => describeArrival(message, context),
  MessageDropped: ({ message, reason }) => ofMessage(LOST[/** @type {keyof LOST} */ (reason)], message),
  MessageDuplicated: ({ message }) => ofMessage("events.message_doubled", message),
  MessageDelayed: ({ message, by_us }) =>
    t("{type} from {from} to {to} was delayed by {duration}.", {
      type: message.type,
      from: message.from,
      to: message.to,
      duration: lasting(by_us),
    }),
  MessageWaiting: ({ message }) => ofMessage("events.message_waits", message),
  ClientInvoked: fromTemplate("events.asked"),
  ClientRedirected: (event) => say(event.leader ? "events.redirected" : "events.knows_no_leader", event),
  ClientRetried: fromTemplate("events.asked_again"),
  ClientCompleted: (event, { state }) =>
    joinSentences(say(ENDED[/** @type {keyof ENDED} */ (event.outcome)], event), clientNote(event.client, state)),
  ServerCrashed: (event) => say(event.lost_entries ? "events.crashed_and_lost" : "events.crashed", event),
  ServerRestarted: fromTemplate("events.restarted"),
  ServerPaused: fromTemplate("events.paused"),
  ServerResumed: fromTemplate("events.resumed"),
  DiskWiped: fromTemplate("events.lost_disk"),
  DiskChanged: fromTemplate("events.disk_changed"),
  DiskStopped: (event) => say(event.how === "full" ? "events.disk_full" : "events.disk_hangs", event),
  ClockChanged: fromTemplate("events.clock_changed"),
  PreVoteStarted: fromTemplate("events.asks_for_pre_votes"),
  PreVoteAnswered: (event) => say(event.granted ? "events.would_vote" : "events.would_not_vote", event),
  CandidateIgnored: fromTemplate("events.ignored_candidate"),
  ConfigurationAppended: (event) => say("events.configuration_appended", { ...event, members: members(event) }),
  ConfigurationRestored: (event) => say("events.configuration_restored", { ...event, members: members(event) }),
  SnapshotTaken: fromTemplate("events.snapshot_taken"),
  SnapshotStarted: fromTemplate("events.snapshot_sent"),
  SnapshotChunkStored: fromTemplate("events.chunk_stored"),
  SnapshotInstalled: fromTemplate("events.snapshot_installed"),
  TransferStarted: fromTemplate("events.hands_over"),
  TransferEnded: ({ server, reason, said }) => say("events.leads_on", { server, reason: { says: reason, said } }),
  ReadRegistered: fromTemplate("events.read_registered"),
  ReadServed: (event) => say(READ[/** @type {keyof READ} */ (event.how)], event),
  ServerAdded: fromTemplate("events.added"),
  SettingChanged: ({ key, value }) => describeSetting(key, value),
};

/** @param {string[][]} groups */
function partition(groups) {
  const alone = groups.find((group) => group.length === 1);
  return groups.length === 2 && alone
    ? say("links.isolated", { server: alone[0] })
    : t("The cluster was split: {groups}.", { groups: groups.map(list).join(" | ") });
}

const CHANGED = { LinkCut: "cut", LinkHealed: "healed", LinkChanged: "changed" };

/**
 * Describe link changes, with one sentence for both directions. Cuts that partition the cluster are described by the resulting groups.
 * @param {Event[]} events
 * @param {keyof CHANGED} kind
 * @param {State|null} state
 */
function ofLinks(events, kind, state) {
  const ends = events.flatMap((event) => (event.kind === kind ? [[event.from, event.to]] : []));
  if (ends.length === 0) return [];
  const servers = new Set(ends.flat());
  const both = new Set(ends.map(([a, b]) => [a, b].sort().join()));
  const change = CHANGED[kind];
  if (both.size > 1) {
    const [hub] = [...servers].filter((id) => ends.every((pair) => pair.includes(id)));
    const groups = kind === "LinkCut" && state ? groupsOf(state) : [];
    const isAlone = !state || groups.some((group) => group.length === 1 && group[0] === hub);
    if (kind === "LinkCut" && hub && isAlone) return [say("links.isolated", { server: hub })];
    return [groups.length > 1 ? partition(groups) : say(`links.many_${change}`, { number: both.size })];
  }
  const [from, to] = ends[0];
  if (ends.length === 1) return [say(`links.${change}`, { source: from, target: to })];
  const [one, other] = [from, to].sort();
  return [say(`links.${change}_both_ways`, { one, other })];
}

/** Event kinds in order of importance. Kinds that are not listed come last. */
const WEIGHT = [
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
const LINK_EVENTS = /** @type {const} */ (["LinkCut", "LinkHealed", "LinkChanged"]);
const LIGHT = new Set(["EntriesApplied", "WriteCompleted", "EntriesAppended"]);
/** Messages are mentioned only if nothing else has happened. */
const TRAFFIC = new Set(["MessageSent", "MessageDelivered"]);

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
  const context = { step, state, previous };
  const sentences = [...step.events]
    .sort((one, two) => weight(one) - weight(two))
    .flatMap((event) => {
      const sentence = formatters[event.kind]?.(event, context);
      return sentence ? [{ kind: event.kind, sentence }] : [];
    });
  const light = sentences.filter(({ kind }) => !TRAFFIC.has(kind));
  const heavy = light.filter(({ kind }) => !LIGHT.has(kind));
  const links = LINK_EVENTS.flatMap((kind) => ofLinks(step.events, kind, state));
  const chosen = [
    ...links,
    ...([heavy, light].find(({ length }) => length > 0) ?? sentences).map(({ sentence }) => sentence),
  ];
  return chosen.length ? [...new Set(chosen)] : [t("{sentence}.", { sentence: step.cause.says.replace(/[.。]$/, "") })];
}
