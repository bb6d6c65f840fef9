// Selects the events of a run that matter enough for the headline. Heartbeats and other routine traffic never do.

/** @import { Event, State, Step } from "../../generated/state.js" */

import { leadersOf, MANUAL_FAILOVER } from "../../raft/members.js";
import { isLateVote } from "../../raft/narrate.js";
import { isUnsafe } from "../../raft/properties.js";

/**
 * @typedef {object} Item
 * @property {Step} step
 * @property {Event|null} event the step's most important event; null stands for a violation
 * @property {boolean} [followsFailure] whether an election follows one that nobody has won
 */

/**
 * @typedef {object} Index
 * @property {Item[]} items
 * @property {Set<string>} leaders
 * @property {Map<string, number>} attempts the number of each server's elections since the last leader or intervention
 * @property {string[]|null} members those of the latest configuration that any server has appended
 * @property {Map<string, number>} terms each server's term
 * @property {Map<string, number>} commits each server's commitIndex
 * @property {number} askedTerm the highest term with an election
 * @property {number} wonTerm the highest term with a leader
 * @property {boolean} isLoaded
 * @property {boolean} namesLeaders whether an operator names the leaders
 */

/**
 * The kinds of event that can matter, the most important first.
 * @type {Event["kind"][]}
 */
const KINDS = [
  "ServerCrashed",
  "ServerRestarted",
  "ServerPaused",
  "ServerResumed",
  "DiskWiped",
  "DiskStopped",
  "DiskChanged",
  "ClockChanged",
  "LinkCut",
  "LinkHealed",
  "LinkChanged",
  "ClientMoved",
  "SettingChanged",
  "BecameLeader",
  "EntriesTruncated",
  "SteppedDown",
  "ElectionStarted",
  "PreVoteStarted",
  "TransferStarted",
  "SnapshotInstalled",
  "ConfigurationAppended",
  "ServerAdded",
  "ClientMessageLost",
  "ClientRetried",
  "CommitAdvanced",
  "EntriesAppended",
  "ClientCompleted",
  "SnapshotTaken",
  "ReadRegistered",
  "VoteCounted",
  "MatchAdvanced",
  "VoteRefused",
  "EntriesRejected",
  "MessageDropped",
  "MessageDelivered",
];
const RANKS = new Map(KINDS.map((kind, rank) => [kind, rank]));
/** The number of a candidate's elections in a row that are news while there is a leader. */
const MAX_ATTEMPTS = 2;

/**
 * Return whether a step restarts a server, or heals several links that all belong to it.
 * @param {Step} step
 * @param {string} id
 */
function bringsBack({ events }, id) {
  if (events.some((event) => event.kind === "ServerRestarted" && event.server === id)) return true;
  const healed = events.filter((event) => event.kind === "LinkHealed");
  return healed.length > 2 && healed.every(({ from, to }) => from === id || to === id);
}

/**
 * Return whether an event can matter. Under a steady load, writes are as routine as heartbeats.
 * @param {Event} event
 * @param {Step} step
 * @param {Index} index
 */
function matters(event, step, { items, leaders, attempts, terms, commits, wonTerm, isLoaded }) {
  /**
   * A candidate that cannot win tries for ever, and would drown what the leader does.
   * @param {string} id
   */
  const isRepeating = (id) => leaders.size > 0 && (attempts.get(id) ?? 0) >= MAX_ATTEMPTS;
  switch (event.kind) {
    case "ElectionStarted":
    case "PreVoteStarted":
      return !isRepeating(event.server);
    case "VoteCounted":
      return event.voter !== event.server && event.term > wonTerm && !isRepeating(event.server);
    case "MatchAdvanced":
      return !isLoaded && event.match_index > (commits.get(event.server) ?? 0);
    case "LinkCut":
      // A membership change only cuts links to keep a new server on its side of a partition.
      return event.sentence !== undefined && step.action?.kind !== "change";
    case "VoteRefused":
      return event.term > wonTerm && !isRepeating(event.candidate);
    case "EntriesRejected":
      return leaders.has(event.leader);
    case "MessageDelivered": {
      const term = terms.get(event.message.to) ?? 0;
      return term > wonTerm && isLateVote(step, event.message, term);
    }
    case "CommitAdvanced": {
      // A follower's commit is routine, unless it shows that a server that has just come back has caught up.
      const last = items.findLast((item) => item.event?.kind !== "EntriesRejected");
      return !isLoaded && (leaders.has(event.server) || (last !== undefined && bringsBack(last.step, event.server)));
    }
    case "EntriesAppended":
      return !isLoaded && leaders.has(event.server);
    case "ClientCompleted":
    case "ClientRetried":
    case "ReadRegistered":
    case "SnapshotTaken":
      return !isLoaded;
    case "SteppedDown":
    case "ConfigurationAppended":
      return leaders.has(event.server);
    case "MessageDropped":
      return event.reason === "dropped";
    default:
      return RANKS.has(event.kind) && event.sentence !== undefined;
  }
}

/**
 * Return the index before the first step.
 * @param {State|null} origin
 * @returns {Index}
 */
export const beginIndex = (origin) => ({
  items: [],
  leaders: new Set(origin ? leadersOf(origin).map(([id]) => id) : []),
  askedTerm: 0,
  wonTerm: (origin && leadersOf(origin)[0]?.[1].term) ?? 0,
  attempts: new Map(),
  members: null,
  commits: new Map(),
  terms: new Map(Object.entries(origin?.servers ?? {}).map(([id, { term }]) => [id, term])),
  isLoaded: Boolean(origin?.settings.load),
  namesLeaders: Boolean(origin?.settings.variant?.includes(MANUAL_FAILOVER)),
});

/**
 * @param {Index} index
 * @param {Step} step
 * @param {Event} event
 * @returns {Item}
 */
const itemOf = ({ askedTerm, wonTerm }, step, event) =>
  event.kind === "ElectionStarted"
    ? { step, event, followsFailure: askedTerm === event.term - 1 && askedTerm > wonTerm }
    : { step, event };

/**
 * Report the members' next elections again. Those of a removed server stay unreported, because they never end.
 * @param {Index} index
 */
function forgetAttempts({ attempts, members }) {
  for (const id of attempts.keys()) if (!members || members.includes(id)) attempts.delete(id);
}

/**
 * Record what decides whether later events matter.
 * @param {Index} index
 * @param {Event} event
 */
function remember(index, event) {
  switch (event.kind) {
    case "ElectionStarted":
    case "PreVoteStarted":
      index.attempts.set(event.server, (index.attempts.get(event.server) ?? 0) + 1);
      if (event.kind === "ElectionStarted") index.askedTerm = Math.max(index.askedTerm, event.term);
      break;
    case "BecameLeader":
      index.leaders.add(event.server);
      index.wonTerm = Math.max(index.wonTerm, event.term);
      forgetAttempts(index);
      break;
    case "ConfigurationAppended":
      index.members = [...event.voters, ...event.outgoing_voters, ...event.learners];
      break;
    case "SteppedDown":
    case "ServerCrashed":
      index.leaders.delete(event.server);
      break;
    case "CommitAdvanced":
      index.commits.set(event.server, event.new);
      break;
    case "TermChanged":
      index.terms.set(event.server, event.new);
  }
}

/**
 * Add a step to the index.
 * @param {Index} index
 * @param {Step} step
 */
export function takeStep(index, step) {
  const rank = (/** @type {Event} */ { kind }) => RANKS.get(kind) ?? 0;
  if (step.cause.kind === "intervention" && step.action?.kind !== "request") forgetAttempts(index);
  const [event] = step.events.filter((one) => matters(one, step, index)).sort((one, two) => rank(one) - rank(two));
  if (event) index.items.push(itemOf(index, step, event));
  // That a named leader lacks votes is the rule that was changed, and not its consequence.
  const isExpected = index.namesLeaders && event?.kind === "BecameLeader" &&
    step.delta.violations?.every((each) =>
      ["configuration", "election_safety"].includes(each.property) && !isUnsafe(each)
    );
  if (step.delta.violations?.length && !isExpected) index.items.push({ step, event: null });
  for (const one of step.events) remember(index, one);
  const load = step.delta.settings?.load;
  if (load !== undefined) index.isLoaded = Boolean(load);
  const variant = step.delta.settings?.variant;
  if (Array.isArray(variant)) index.namesLeaders = variant.some((name) => name === MANUAL_FAILOVER);
}
