// The cluster as one server sees it. Everything here is computed from that server's own state and from the messages that it has
// received, so a crashed neighbour and a cut link look the same.

/** @import { Log, Server, State } from "../../generated/state.js" */

import { MANUAL_FAILOVER } from "../../raft/members.js";
import { election, nextCommit } from "../../raft/quorum.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";

/**
 * The time at which a server last received a message from each of the others.
 * @typedef {Record<string, number>} Heard
 */

/** @type {Log} */
const EMPTY_LOG = { snapshot: { index: 0, term: 0 }, entries: [] };

/**
 * Return the part of a leader's log that a follower has acknowledged.
 * @param {Log} log
 * @param {number} matchIndex
 * @returns {Log}
 */
function acknowledged({ snapshot, entries }, matchIndex) {
  if (matchIndex < snapshot.index) return EMPTY_LOG;
  return { snapshot, entries: entries.filter(({ index }) => index <= matchIndex) };
}

/**
 * Return what a server knows of another.
 * @param {Server} self
 * @param {string} id the other server
 * @returns {Server}
 */
export function imagine(self, id) {
  const isLeader = self.up && self.leader_id === id;
  const matchIndex = self.progress[id]?.match_index ?? 0;
  return {
    ...self,
    up: true,
    paused: false,
    wiped: false,
    role: isLeader ? "leader" : "follower",
    term: isLeader ? self.term : 0,
    voted_for: null,
    leader_id: null,
    log: acknowledged(self.log, matchIndex),
    durable_index: matchIndex,
    commit_index: 0,
    last_applied: 0,
    kv: {},
    progress: {},
    votes: { granted: [], refused: [] },
    timer: null,
    election_timeout_us: undefined,
    writes: [],
    waiting: [],
    receiving: null,
    lease_until_us: null,
    transfer: null,
    reads: [],
    unknown: isLeader ? ["vote", "log", "commit", "quorum"] : ["term", "role", "vote", "log", "commit", "quorum"],
  };
}

/** @param {string[]} ids */
export const healthyLinks = (ids) =>
  ids.flatMap((from) =>
    ids.filter((to) => to !== from).map((to) => ({ from, to, up: true, latency: null, loss: null, duplicate: null }))
  );

/**
 * Return a state with only what one server can know. It has the servers of its configuration and those that it has
 * heard from.
 * @param {State} state
 * @param {string} id
 * @param {Heard} heard
 * @returns {State}
 */
export function stateSeenBy(state, id, heard) {
  /**
   * A server notices neither that its clock is off nor why its disk is slow.
   * @type {Server}
   */
  const self = { ...state.servers[id], clock_rate_percent: 100, fsync_us: null, disk: "works" };
  const { voters, outgoing_voters, learners } = self.configuration;
  const known = [id, ...voters, ...outgoing_voters, ...learners, ...Object.keys(self.progress), ...Object.keys(heard)];
  const ids = [...new Set(known)].sort();
  return {
    ...state,
    servers: Object.fromEntries(ids.map((other) => [other, other === id ? self : imagine(self, other)])),
    links: healthyLinks(ids),
    messages: [],
    clients: {},
    violations: [],
    status: undefined,
    linearizable: "unknown",
  };
}

/**
 * Return the whole seconds since a time.
 * @param {number} then_us
 * @param {number} now_us
 */
const secondsSince = (then_us, now_us) => Math.floor(Math.max(0, now_us - then_us) / 1e6);

/**
 * Say when a server was last heard from.
 * @param {number|undefined} heard_us
 * @param {number} now_us
 */
export function describeHeard(heard_us, now_us) {
  if (heard_us === undefined) return t("not heard from");
  // Healthy servers are heard once in each heartbeat interval, and their labels should not flicker.
  const seconds = secondsSince(heard_us, now_us);
  return seconds < 2 ? t("heard just now") : t("heard {seconds} s ago", { seconds });
}

/**
 * Describe what a leader is waiting for.
 * @param {State} seen
 * @param {string} id
 */
function describeLeading(seen, id) {
  const { first, committable } = nextCommit(seen, id);
  if (!first) return t("Everything in its log is committed.");
  const { index, circles } = committable ?? first;
  const [{ yes, needed }, joint] = circles;
  return joint || !committable || yes >= needed
    ? t("It can't commit entry {index} yet.", { index })
    : t("It knows of {yes:copy|copies} of entry {index} and needs {needed} to commit it.", { yes, index, needed });
}

/**
 * Describe what a server believes.
 * @param {State} seen the state that it sees
 * @param {string} id
 */
export function describeKnowledge(seen, id) {
  const { up, role, term, leader_id, voted_for, configuration: { voters, outgoing_voters } } = seen.servers[id];
  if (!up) return t("{id} is down. It knows only what is on its disk.", { id });
  if (voters.length === 0) return t("{id} doesn't know of any voters yet.", { id });
  const values = { id, term, n: new Set([...voters, ...outgoing_voters]).size };
  // Where a person names the leader, nobody is a voter.
  if (leader_id && leader_id !== id && seen.settings.variant.includes(MANUAL_FAILOVER)) {
    return t("{id} follows {leader} in term {term}.", { id, term, leader: leader_id });
  }
  if (role === "leader") {
    return `${t("{id} leads term {term}, with {n:voter|voters}.", values)} ${describeLeading(seen, id)}`;
  }
  if (role === "pre_candidate") {
    return t("{id} hasn't heard from a leader and is asking if it could win.", values);
  }
  if (role === "candidate") {
    const granted = [...election(seen, id).circles.flatMap(({ stands }) => [...stands])].filter(([, stand]) =>
      stand === "yes"
    );
    const who = list([...new Set(granted.map(([voter]) => voter))]);
    return t("{id} is asking {n:voter|voters} for their votes in term {term}. So far it has votes from {who}.", {
      ...values,
      who,
    });
  }
  if (leader_id) {
    return t("{id} follows {leader} in term {term}, with {n:voter|voters}.", { ...values, leader: leader_id });
  }
  return voted_for
    ? t("{id} voted for {who} in term {term} and doesn't know of a leader.", { ...values, who: voted_for })
    : t("{id} doesn't know of a leader in term {term}.", values);
}
