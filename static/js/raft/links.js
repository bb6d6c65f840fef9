// Combines the two directions of each link, and finds network partitions.

/** @import { Link, Settings, State } from "../generated/state.js" */

import { statusOf } from "./status.js";

/**
 * A pair of servers. `a` is the one that comes first on the ring.
 * @typedef {object} Pair
 * @property {string} id "S1-S2"
 * @property {string} a
 * @property {string} b
 * @property {Link} there from a to b
 * @property {Link} back from b to a
 * @property {"up"|"timed"|"slow"|"lossy"|"oneway"|"cut"} look "timed" has its own delay, which is no longer than usual
 * @property {{latency_us: number|null, loss: number|null, duplicate: number|null}} odd
 */

/** @param {[number, number]} range */
const middle = (range) => (range[0] + range[1]) / 2;

/**
 * Return the link settings that differ from the cluster's, using the worse of the two directions.
 * @param {Link[]} links
 * @param {Settings} settings
 * @returns {Pair["odd"]}
 */
function deviations(links, settings) {
  const latencies = links.flatMap((
    link,
  ) => (link.latency && `${link.latency}` !== `${settings.latency}` ? [middle(link.latency)] : []));
  /** @param {"loss"|"duplicate"} what */
  const worst = (what) => {
    const found = links.flatMap((link) => (link[what] !== null && link[what] !== settings[what] ? [link[what]] : []));
    return found.length ? Math.max(...found) : null;
  };
  return {
    latency_us: latencies.length ? Math.max(...latencies) : null,
    loss: worst("loss"),
    duplicate: worst("duplicate"),
  };
}

/**
 * @param {Link} there
 * @param {Link} back
 * @param {Pair["odd"]} odd
 * @param {Settings} settings
 * @returns {Pair["look"]}
 */
function lookOf(there, back, odd, settings) {
  if (!there.up && !back.up) return "cut";
  if (!there.up || !back.up) return "oneway";
  if (odd.loss || odd.duplicate) return "lossy";
  if (odd.latency_us === null) return "up";
  return odd.latency_us > middle(settings.latency) ? "slow" : "timed";
}

/** @type {WeakMap<Link[], {settings: Settings, pairs: Pair[]}>} */
const known = new WeakMap();

/**
 * @param {State} state
 * @returns {Pair[]}
 */
export function pairsOf(state) {
  const before = known.get(state.links);
  if (before?.settings === state.settings) return before.pairs;
  const byEnds = new Map(state.links.map((link) => [`${link.from}>${link.to}`, link]));
  const ids = Object.keys(state.servers);
  /** @type {Pair[]} */
  const pairs = [];
  ids.forEach((a, i) => {
    for (const b of ids.slice(i + 1)) {
      const there = byEnds.get(`${a}>${b}`);
      const back = byEnds.get(`${b}>${a}`);
      if (!there || !back) continue;
      const odd = deviations([there, back], state.settings);
      pairs.push({ id: `${a}-${b}`, a, b, there, back, look: lookOf(there, back, odd, state.settings), odd });
    }
  });
  known.set(state.links, { settings: state.settings, pairs });
  return pairs;
}

/**
 * @param {string} a
 * @param {string} b
 * @param {string[]} ids the servers in ring order
 */
export function pairId(a, b, ids) {
  return ids.indexOf(a) < ids.indexOf(b) ? `${a}-${b}` : `${b}-${a}`;
}

/**
 * Return the network partitions, largest first. A connected cluster has exactly one.
 * @param {State} state
 * @returns {string[][]}
 */
export function groupsOf(state) {
  const pairs = pairsOf(state);
  const before = grouped.get(pairs);
  if (before) return before;
  const groups = groupsBy(pairs, Object.keys(state.servers));
  grouped.set(pairs, groups);
  return groups;
}

/**
 * Return the partitions of the servers that work. One that doesn't can't join two sides.
 * @param {State} state
 */
export const workingGroupsOf = (state) => groupsBy(pairsOf(state), statusOf(state).working);

/** @type {WeakMap<Pair[], string[][]>} */
const grouped = new WeakMap();

/**
 * @param {Pair[]} pairs
 * @param {string[]} ids
 */
function groupsBy(pairs, ids) {
  /** @type {string[][]} */
  const groups = [];
  const left = new Set(ids);
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const id of group) {
      for (const { a, b, look } of pairs) {
        const other = a === id ? b : b === id ? a : null;
        if (other === null || look === "cut" || !left.has(other)) continue;
        left.delete(other);
        group.push(other);
      }
    }
    groups.push(group);
  }
  return groups.sort((one, two) => two.length - one.length);
}
