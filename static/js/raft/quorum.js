// Tallies for the decisions that need a majority: elections and commitment.

/** @import { Server, State } from "../state_types.js" */

import { pairId, pairsOf } from "./links.js";

/**
 * @typedef {"yes"|"no"|"wait"|"cut"} Stand
 * @typedef {{needed: number, yes: number, stands: Map<string, Stand>}} Circle
 */

/**
 * @typedef {object} Question
 * @property {"vote"|"prevote"|"index"} kind
 * @property {string} asker
 * @property {number} term the term that determines its colour
 * @property {number} index
 * @property {Circle[]} circles one, or two while the configuration is joint: old, new
 * @property {boolean} decided
 */

/** @param {number} voters */
export const majority = (voters) => Math.floor(voters / 2) + 1;

/**
 * Return whether server `b` is down, or the link between `a` and `b` is cut in either direction.
 * @param {State} state @param {string} a @param {string} b
 */
function isOutOfReach(state, a, b) {
  if (!state.servers[b]?.up) return true;
  const id = pairId(a, b, Object.keys(state.servers));
  const pair = pairsOf(state).find((one) => one.id === id);
  return pair?.look === "cut" || pair?.look === "oneway";
}

/**
 * @param {State} state
 * @param {string} asker
 * @param {(voter: string) => Stand} stand a voter's answer; "wait" becomes "cut" if the voter is unreachable
 */
function circles(state, asker, stand) {
  const { voters, outgoing_voters } = state.servers[asker].configuration;
  const sets = outgoing_voters.length ? [outgoing_voters, voters] : [voters];
  return sets.map((ids) => {
    /** @type {Map<string, Stand>} */
    const stands = new Map();
    for (const id of ids) {
      const answer = stand(id);
      stands.set(id, answer === "wait" && id !== asker && isOutOfReach(state, asker, id) ? "cut" : answer);
    }
    const yes = [...stands.values()].filter((answer) => answer === "yes").length;
    return { needed: majority(ids.length), yes, stands };
  });
}

/** @param {Circle[]} all */
const isDecided = (all) => all.every(({ yes, needed }) => yes >= needed);

/** @param {State} state @param {string} id @param {Server} server @returns {Question} */
function election(state, id, server) {
  const all = circles(state, id, (voter) =>
    server.votes.granted.includes(voter) ? "yes" : server.votes.refused.includes(voter) ? "no" : "wait");
  // Pre-votes are requested for the next term.
  const asks = server.role === "pre_candidate";
  return { kind: asks ? "prevote" : "vote", asker: id, term: server.term + Number(asks), index: 0, circles: all, decided: isDecided(all) };
}

/**
 * Return whether a server has an entry. Used for imported logs, which do not contain the leader's `match_index`.
 * @param {Server|undefined} server @param {number} index @param {number} term
 */
const has = (server, index, term) => server !== undefined && (server.log.snapshot.index >= index || server.log.entries.some((one) => one.index === index && one.term === term));

/**
 * Tally the servers that have an index, according to the leader.
 * @param {State} state @param {string} id @param {Server} leader @param {number} index @returns {Question}
 */
function holding(state, id, leader, index) {
  const entry = leader.log.entries.find((one) => one.index === index);
  const term = entry?.term ?? leader.term;
  const tells = Object.keys(leader.progress).length > 0;
  const all = circles(state, id, (voter) => {
    const match = voter === id ? leader.durable_index : leader.progress[voter]?.match_index ?? 0;
    return match >= index || (!tells && voter !== id && has(state.servers[voter], index, term)) ? "yes" : "wait";
  });
  return { kind: "index", asker: id, term, index, circles: all, decided: leader.commit_index >= index };
}

/** @param {Server} server */
const lastIndex = (server) => server.log.entries.at(-1)?.index ?? server.log.snapshot.index;

/** Count the leaders and candidates, each of which has its own tally. @param {State} state */
export const countingIn = (state) => Object.values(state.servers).filter(({ up, role }) => up && role !== "follower").length;

/**
 * Return the open tallies, newest first, or the last decided one if none is open. Those of defeated candidates and deposed leaders come
 * last, so that they are not shown next to the winner.
 * @param {State} state
 * @returns {Question[]}
 */
export function questionsOf(state) {
  const up = Object.entries(state.servers).filter(([, server]) => server.up);
  const candidates = up
    .filter(([, { role }]) => role === "candidate" || role === "pre_candidate")
    .sort(([, one], [, two]) => two.term - one.term)
    .map(([id, server]) => election(state, id, server));
  const leaders = up.filter(([, { role }]) => role === "leader").sort(([, one], [, two]) => two.term - one.term);
  const open = leaders
    .filter(([, leader]) => lastIndex(leader) > leader.commit_index)
    .map(([id, leader]) => holding(state, id, leader, lastIndex(leader)));
  const asked = [...candidates, ...open];
  if (leaders.length === 0) return asked;
  const [id, leader] = leaders[0];
  const isBeaten = (/** @type {Question} */ { kind, asker, term }) => kind === "index" ? state.servers[asker].term < leader.term : term <= leader.term;
  const current = asked.filter((question) => !isBeaten(question));
  if (current.length === 0) current.push(leader.commit_index > 0 ? holding(state, id, leader, leader.commit_index) : election(state, id, leader));
  return [...current, ...asked.filter(isBeaten)];
}
