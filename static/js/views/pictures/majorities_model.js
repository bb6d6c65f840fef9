// The tallies of two groups of servers. Who counts and how many are needed comes from the engine (`raft_core/trace/quorums.py`).

/** @import { Quorum, State } from "../../generated/state.js" */

import { workingGroupsOf } from "../../raft/links.js";
import { quorumsOfSide } from "../../raft/partitions.js";
import { quorumsOf } from "../../raft/quorum.js";

/** The places of a server, from top to bottom: only in the first group, in both, or only in the second. */
export const PLACES = /** @type {const} */ (["first", "both", "second"]);

/** @typedef {typeof PLACES[number]|"out"} Place a server that is down, or on a third side, is in neither group */

/**
 * Return the quorums of two servers that could compete: a voter that disagrees with the leader, if there is one, and
 * the leader. A removed server does not count, although it may never learn of its removal.
 * @param {State} state
 * @returns {Quorum[][]}
 */
export function competingQuorums(state) {
  const leading = quorumsOf(state);
  const other = Object.entries(state.servers).find(([id, { quorums }]) =>
    [quorums, leading].every((each) => each.some(({ voters }) => voters.includes(id))) &&
    JSON.stringify(quorums) !== JSON.stringify(leading)
  );
  return [other?.[1].quorums ?? leading, leading];
}

/**
 * Return the groups as they are in a run: the two largest sides of a partition, or else all running voters in both.
 * @param {State} state
 * @returns {{quorums: Quorum[][], places: [string, Place][], sides: string[][]}} `sides` is empty without a partition
 */
export function realGroups(state) {
  const running = workingGroupsOf(state).map((side) => side.sort());
  const sides = running.length < 2 ? [] : running.sort((one, two) => two.length - one.length).slice(0, 2).sort();
  const quorums = sides.length > 0 ? sides.map((side) => quorumsOfSide(state, side)) : competingQuorums(state);
  /**
   * @param {string} id
   * @returns {Place}
   */
  function placeOf(id) {
    if (sides.length === 0) return running[0]?.includes(id) ? "both" : "out";
    return sides[0].includes(id) ? "first" : sides[1].includes(id) ? "second" : "out";
  }
  return { quorums, places: [...arrange(quorums).keys()].map((id) => [id, placeOf(id)]), sides };
}

/**
 * Return the initial places of an example's voters. Each group has one server to itself, which shows that servers can
 * be moved.
 * @param {Quorum[][]} quorums
 * @returns {Map<string, Place>}
 */
export function arrange(quorums) {
  const ids = [...new Set(quorums.flat().flatMap(({ voters }) => voters))].sort();
  return new Map(
    ids.map((id, i) => [id, ids.length < 3 ? "both" : i === 0 ? "first" : i === ids.length - 1 ? "second" : "both"]),
  );
}

/**
 * Return the places at which both groups have just their majority, and share as few servers as they can.
 * @param {Quorum[][]} quorums
 * @returns {Map<string, Place>}
 */
export function pullApart(quorums) {
  const first = quorums[0].flatMap(({ voters, needed }) => voters.slice(0, needed));
  const second = quorums[1].flatMap(({ voters, needed }) => voters.slice(-needed));
  const placeOf = (/** @type {string} */ id) => !second.includes(id) ? "first" : first.includes(id) ? "both" : "second";
  return new Map([...arrange(quorums).keys()].map((id) => [id, placeOf(id)]));
}

/**
 * Count the members of both groups against their quorums.
 * @param {Quorum[][]} quorums
 * @param {Map<string, Place>} places
 */
export function judge(quorums, places) {
  const groups = quorums.map((own, i) => {
    const inside = [i === 0 ? "first" : "second", "both"];
    const counts = own.map((quorum) => ({
      ...quorum,
      count: quorum.voters.filter((id) => inside.includes(places.get(id) ?? "out")).length,
    }));
    return { counts, decides: counts.every(({ count, needed }) => count >= needed) };
  });
  const shared = [...places.keys()].filter((id) => places.get(id) === "both");
  /** @type {"short"|"overlap"|"apart"} */
  const outcome = groups.some(({ decides }) => !decides) ? "short" : shared.length ? "overlap" : "apart";
  return { groups, shared, outcome };
}
