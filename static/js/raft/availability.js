// Decides from the state alone whether a write can commit if nobody intervenes. A verdict is given only where it is certain:
// `tests/trace/test_availability.py` tries each one in the simulator.

/** @import { Configuration, Quorum, Server, State } from "../types/state.js" */

import { informedOf, leadersOf, membersOf, mostUpToDate } from "./members.js";
import { hearersOf, isEnough, reachOf } from "./partitions.js";

/**
 * @typedef {object} Availability
 * @property {"commits"|"elects"|"stuck"|"unknown"} verdict a write commits now, commits after an election, or never
 *   commits
 * @property {string} informed the server whose configuration the verdict counts with: the leader, if there is one
 * @property {string[]} group the working servers that it can exchange messages with, including itself
 * @property {string[]} rivals the servers that do not follow it, and can reach others with an election
 */

/** @param {Server} server */
export const isRunning = ({ up, paused }) => up && !paused;

/**
 * Return whether a server can store and acknowledge an entry.
 * @param {Server} server
 */
export const isWorking = (server) => isRunning(server) && (server.disk ?? "works") === "works";

/**
 * @param {State} state
 * @param {string} id
 */
export const workingReach = (state, id) => reachOf(state, id).filter((other) => isWorking(state.servers[other]));

/**
 * Return the running servers that are connected to a server in any direction, directly or through each other.
 * @param {State} state
 * @param {string} id
 */
function componentOf(state, id) {
  const ids = new Set([id]);
  for (const member of ids) {
    for (const { from, to, up } of state.links) {
      const other = from === member ? to : to === member ? from : null;
      if (up && other && isRunning(state.servers[other])) ids.add(other);
    }
  }
  return [...ids];
}

/**
 * Return the extremes of some servers' times and of the links between them, as `raft_core/diagnosis/timing.py` does.
 * @param {State} state
 * @param {string[]} ids
 */
export function timingOf({ settings, servers, links }, ids) {
  const inWorld = (/** @type {string} */ id, /** @type {number} */ us) =>
    Math.floor(us * 100 / servers[id].clock_rate_percent);
  const timeouts = ids.flatMap((id) =>
    (servers[id].election_timeout_us ?? settings.election_timeout).map((us) => inWorld(id, us))
  );
  const inside = links.filter(({ from, to, up }) => up && ids.includes(from) && ids.includes(to));
  return {
    shortest: Math.min(...timeouts),
    longest: Math.max(...timeouts),
    heartbeat: Math.max(...ids.map((id) => inWorld(id, settings.heartbeat))),
    latency: Math.max(0, ...inside.map((link) => (link.latency ?? settings.latency)[1])),
    fsync: Math.max(...ids.map((id) => (servers[id].fsync_us ?? settings.fsync)[1])),
  };
}

/**
 * Return whether messages between some servers arrive, and early enough for the timers.
 * @param {State} state
 * @param {string[]} ids
 */
function isTimely(state, ids) {
  const { settings, links } = state;
  const { shortest, longest, heartbeat, latency, fsync } = timingOf(state, ids);
  const inside = links.filter(({ from, to, up }) => up && ids.includes(from) && ids.includes(to));
  // CheckQuorum uses the cluster's timeout, even on a server that has its own.
  const fastest = Math.max(...ids.map((id) => state.servers[id].clock_rate_percent));
  const limit = Math.min(shortest, settings.check_quorum ? settings.election_timeout[0] * 100 / fastest : Infinity);
  return settings.network === "auto" && settings.timers === "auto" &&
    inside.every((link) => (link.loss ?? settings.loss) === 0) &&
    Math.max(2 * (latency + fsync), heartbeat + latency) <= limit && longest - shortest >= latency;
}

/**
 * Return the servers that could depose a leader.
 * @param {State} state
 * @param {string} id
 */
function rivalsOf(state, id) {
  const { term, configuration } = state.servers[id];
  const component = componentOf(state, id);
  const followers = hearersOf(state, id).filter((other) => membersOf(configuration).includes(other));
  return component.filter((other) => {
    const server = state.servers[other];
    const isHeard = hearersOf(state, other).some((hearer) => hearer !== other && component.includes(hearer));
    // With PreVote, a server that hears no leader gets no further while the others do.
    const timesOut = !followers.includes(other) && server.configuration.voters.length > 0 && !state.settings.pre_vote;
    return other !== id && isHeard && (server.term > term || timesOut);
  });
}

/**
 * Return whether the servers around a server will elect a leader that can commit.
 * @param {State} state
 * @param {string} id
 */
function canElect(state, id) {
  const ids = componentOf(state, id);
  const best = mostUpToDate(state, ids);
  const { quorums, configuration } = state.servers[best];
  return ids.every((one) => workingReach(state, one).length === ids.length) && isTimely(state, ids) &&
    configuration.voters.includes(best) && isEnough(quorums, ids);
}

/**
 * @param {string[]} voters
 * @returns {Quorum[]}
 */
const majorityOf = (voters) => [{ voters, needed: Math.floor(voters.length / 2) + 1 }];

/**
 * Return every set of quorums that could come to decide: besides a server's own, those that its uncommitted entries or
 * the rest of a membership change would bring.
 * @param {Server} server
 * @returns {Quorum[][]}
 */
function possibleQuorums({ quorums, configuration, log, commit_index }) {
  const changes = log.entries.filter(({ kind, index }) => kind === "configuration" && index > commit_index);
  const configurations = [configuration, ...changes.map(({ data }) => /** @type {Configuration} */ (data))];
  return [
    quorums,
    ...configurations.flatMap(({ voters, learners }) => [voters, ...learners.map((id) => [...voters, id])]).map(
      majorityOf,
    ),
  ].filter((some) => some.every(({ voters }) => voters.length > 0));
}

/**
 * Return whether no server reaches enough others, in any configuration that it could come to have.
 * @param {State} state
 */
function isStuck(state) {
  return Object.entries(state.servers).filter(([, server]) => isRunning(server)).every(([id]) => {
    // A server that has stopped may still have a configuration on its way.
    const sources = [...componentOf(state, id), ...state.messages.map(({ from }) => from)];
    const reach = workingReach(state, id);
    return !sources.some((source) => possibleQuorums(state.servers[source]).some((some) => isEnough(some, reach)));
  });
}

/**
 * @param {State} state
 * @param {boolean} [isProgram] whether a student's program runs the servers
 * @returns {Availability}
 */
export function availabilityOf(state, isProgram = false) {
  const ids = Object.keys(state.servers);
  /**
   * @param {Availability["verdict"]} verdict
   * @param {string} informed
   * @param {string[]} [rivals]
   */
  const result = (verdict, informed, rivals = []) => ({
    verdict,
    informed,
    group: workingReach(state, informed),
    rivals,
  });
  const informed = informedOf(state, ids);
  const able = leadersOf(state).filter(([id, leader]) =>
    isWorking(leader) && !leader.transfer && isEnough(leader.quorums, workingReach(state, id))
  ).map(([id]) => id);
  // A changed rule can stop a cluster, or let it commit, in ways that its state does not show.
  if (isProgram || state.settings.variant.length > 0) {
    // Of two leaders in one term, the one with a majority matters.
    return result("unknown", able.find((id) => state.servers[id].term === state.servers[informed].term) ?? informed);
  }
  const steady = able.find((id) => rivalsOf(state, id).length === 0 && isTimely(state, componentOf(state, id)));
  if (steady) return result("commits", steady);
  if (isStuck(state)) return result("stuck", informed);
  if (able.length === 0 && state.servers[informed].transfer) return result("unknown", informed);
  const electing = ids.find((id) => isRunning(state.servers[id]) && canElect(state, id));
  // A leader sends nothing to a removed server, so it may never learn of that server's term.
  const deposed = able.every((id) =>
    componentOf(state, id).some((one) =>
      state.servers[one].term > state.servers[id].term && membersOf(state.servers[id].configuration).includes(one)
    )
  );
  if (electing && deposed) return result("elects", mostUpToDate(state, componentOf(state, electing)));
  return able.length > 0 ? result("unknown", able[0], rivalsOf(state, able[0])) : result("unknown", informed);
}
