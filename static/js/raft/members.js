// Cluster membership according to the leader's configuration, or to each server's own if there is no leader.

/** @import { Configuration, Entry, Server, State } from "../generated/state.js" */

import { committedEntry, committedIn } from "./committed.js";
import { groupsOf } from "./links.js";
import { isRemoved, isWorking } from "./status.js";

/** @typedef {"voter"|"joining"|"leaving"|"learner"|"outside"} Membership */

/** @param {Server} server */
export const isRunning = ({ up, paused }) => up && !paused;

/**
 * Return the leaders that are up, highest term first.
 * @param {State} state
 * @returns {[string, Server][]}
 */
export function leadersOf(state) {
  const leaders = Object.entries(state.servers).filter(([, { up, role }]) => up && role === "leader");
  return leaders.sort(([, one], [, two]) => two.term - one.term);
}

/**
 * Return the leader with the highest term among those that are up.
 * @param {State} state
 * @returns {[string, Server]|null}
 */
export const leaderOf = (state) => leadersOf(state)[0] ?? null;

/**
 * Return the leader that can handle a request, skipping paused ones.
 * @param {State} state
 * @returns {[string, Server]|null}
 */
export const leaderToAsk = (state) => leadersOf(state).find(([, { paused }]) => !paused) ?? null;

/**
 * Order two servers so that the more up-to-date log comes first (5.4.1).
 * @param {Server} one
 * @param {Server} two
 */
function byLog(one, two) {
  const [first, second] = [one, two].map(({ log }) => log.entries.at(-1) ?? log.snapshot);
  return second.term - first.term || second.index - first.index;
}

/**
 * Return the server with the most up-to-date log among some. Servers that are down or have no configuration count only
 * if all do.
 * @param {State} state
 * @param {string[]} ids
 */
function mostUpToDate({ servers }, ids) {
  const rank = (/** @type {string} */ id) =>
    2 * Number(servers[id].configuration.voters.length > 0) + Number(servers[id].up);
  return ids.toSorted((one, two) => rank(two) - rank(one) || byLog(servers[one], servers[two]))[0];
}

/** The variant in which an operator names the leader, and nobody votes. */
export const MANUAL_FAILOVER = "operator_failover";

/**
 * Return the server whose configuration counts among some: their leader, or else the most up-to-date one.
 * @param {State} state
 * @param {string[]} ids
 */
export const informedOf = (state, ids) =>
  leadersOf(state).find(([id]) => ids.includes(id))?.[0] ?? mostUpToDate(state, ids);

/**
 * Return the configurations of the servers that are up, each with the servers that have it, or none if they agree. A
 * removed server is left out, because it is never told.
 * @param {State} state
 * @returns {{holders: string[], informed: string}[]}
 */
export function rivalConfigurations(state) {
  /** @type {Map<string, string[]>} */
  const holders = new Map();
  for (const [id, { up, configuration: { voters, outgoing_voters } }] of Object.entries(state.servers)) {
    const key = `${voters.toSorted()} ${outgoing_voters.toSorted()}`;
    if (up && voters.length > 0) holders.set(key, [...holders.get(key) ?? [], id]);
  }
  if (holders.size < 2) return [];
  const rivals = [...holders.values()].filter((ids) =>
    ids.some((id) => state.servers[id].role === "leader" || !isRemoved(state, id))
  );
  return rivals.length < 2 ? [] : rivals.map((ids) => ({ holders: ids, informed: informedOf(state, ids) }));
}

/**
 * Return whether one count says all about a server's majority: its configuration is not joint, and has no rival.
 * @param {State} state
 * @param {string} id
 */
export const hasOneMajority = (state, id) =>
  state.servers[id].configuration.outgoing_voters.length === 0 && rivalConfigurations(state).length === 0;

/**
 * Return the leader whose configuration applies to a server: itself, or one on its side of a partition.
 * @param {State} state
 * @param {string} id
 */
function leaderFor(state, id) {
  const leaders = leadersOf(state);
  const side = groupsOf(state).find((ids) => ids.includes(id)) ?? [];
  const near = leaders.filter(([one]) => side.includes(one));
  const own = near.find(([one]) => one === id) ?? near.find(([one]) => one === state.servers[id].leader_id);
  const leader = (own ?? near[0] ?? leaders[0])?.[1];
  if (!leader || near.length > 0) return leader;
  // A leader on the other side has removed a server only once that is committed.
  const { voters, outgoing_voters, learners } = leader.configuration;
  return [...voters, ...outgoing_voters, ...learners].includes(id) || isRemoved(state, id) ? leader : undefined;
}

/**
 * @param {State} state
 * @param {string} id
 * @returns {Configuration}
 */
export function configurationFor(state, id) {
  const { configuration } = leaderFor(state, id) ?? state.servers[id];
  if (configuration.voters.length > 0) return configuration;
  // A new server has an empty configuration until a leader contacts it, so use another server's.
  const others = Object.values(state.servers).map((server) => server.configuration);
  return others.find(({ voters, learners }) => voters.includes(id) || learners.includes(id)) ?? configuration;
}

/**
 * @param {State} state
 * @param {string} id
 * @returns {Membership}
 */
export function membershipStatus(state, id) {
  const { voters, outgoing_voters, learners } = configurationFor(state, id);
  if (voters.includes(id)) return outgoing_voters.length > 0 && !outgoing_voters.includes(id) ? "joining" : "voter";
  if (outgoing_voters.includes(id)) return "leaving";
  return learners.includes(id) ? "learner" : "outside";
}

/**
 * Return whether a server would force elections after its removal, of which nobody tells it (dissertation 4.2.3). A
 * leader knows of its own removal. As in the engine's verdict, nothing is certain under a changed rule.
 * @param {State} state
 * @param {string} id
 */
export function disruptsIfRemoved(state, id) {
  const { pre_vote, leader_stickiness, variant, timers } = state.settings;
  const [server, leader] = [state.servers[id], leaderToAsk(state)?.[0]];
  return !pre_vote && !leader_stickiness && variant.length === 0 && timers === "auto" && isWorking(state, id) &&
    server.role !== "leader" && server.configuration.voters.includes(id) &&
    groupsOf(state).some((side) => side.includes(id) && side.includes(leader ?? ""));
}

/**
 * Return the unused server names in ascending order.
 * @param {State} state
 */
export function freeNames(state) {
  const names = Array.from({ length: 9 }, (_, i) => `S${i + 1}`);
  return names.filter((name) => !state.servers[name]);
}

/** @param {Configuration} configuration */
export const membersOf = ({ voters, outgoing_voters, learners }) => [...voters, ...outgoing_voters, ...learners];

/**
 * @param {string[]} these
 * @param {string[]} those
 */
const without = (these, those) => these.filter((one) => !those.includes(one));

/**
 * Return the servers that a configuration adds or promotes, and those that it removes.
 * @param {Configuration} before
 * @param {Configuration} now
 */
export const differenceOf = (before, now) => ({
  added: [...without(now.voters, before.voters), ...without(now.learners, before.learners)],
  removed: without(membersOf(before), membersOf(now)),
});

/**
 * Return the unfinished membership change in the leader's log, or else in the most up-to-date one, or null. `added` and
 * `removed` are empty if the previous configuration is not known.
 * @param {State} state
 * @param {State|null} [origin] the first known state, whose configuration precedes the first one in a log
 * @returns {{added: string[], removed: string[]}|null}
 */
export function changeInProgress(state, origin = null) {
  const ids = Object.keys(state.servers);
  const members = ids.filter((one) => !isRemoved(state, one));
  const id = informedOf(state, members.length > 0 ? members : ids);
  const { configuration: now, log, commit_index } = state.servers[id];
  if (now.outgoing_voters.length > 0) {
    return { added: without(now.voters, now.outgoing_voters), removed: without(now.outgoing_voters, now.voters) };
  }
  const changes = log.entries.filter(({ kind }) => kind === "configuration");
  const [last, committed] = [changes.at(-1), committedIn(state)];
  // A server learns of a commit late, and forgets it in a crash.
  if (!last || last.index <= commit_index || (committed && committedEntry(committed, last.index)?.term === last.term)) {
    return null;
  }
  const first = origin?.position === 0 && log.snapshot.index === 0 ? origin.servers[id]?.configuration : undefined;
  const before = /** @type {Configuration|undefined} */ (changes.at(-2)?.data) ?? first ?? now;
  return differenceOf(before, now);
}
