// The meaning of dragging a server: away from its side cuts it off, and up to another side moves it there. A client
// moves to the side on which it is dropped. Pure functions.

/** @import { State } from "../../generated/state.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { placedClients } from "../../raft/client_sides.js";
import { groupsOf } from "../../raft/links.js";
import { clientMoveScript, moveScript } from "../../raft/partitions.js";
import { t } from "../../words/translate.js";
import { clamp, distance, distanceToHull, touches } from "./geometry.js";

/** The distance from its side at which a server is cut off, in timer radii. */
const BREAKS_AT = 1;
/**
 * A dragged server joins another side once it has covered half of the distance to it. These are the least and the
 * greatest remaining distance at which that happens, in timer radii.
 */
const JOINS_AT = { min: 1.6, max: 3.2 };
/** The distance from a side's servers within which a client joins it, in timer radii. */
const CLIENT_JOINS_AT = 2.2;

/**
 * @typedef {object} Drop
 * @property {string} script "" if nothing would change
 * @property {string} says
 * @property {boolean} isAlone whether the server would be on a side of its own
 */

/**
 * Return what releasing a server at a point would do.
 * @param {string} id
 * @param {Point} at
 * @param {State} state
 * @param {Ring} ring
 * @returns {Drop}
 */
export function dropAt(id, at, state, ring) {
  const start = ring.spots.get(id) ?? at;
  const sides = groupsOf(state);
  const isAlone = sides.some((side) => side.length === 1 && side[0] === id);
  const [nearest] = sides.flatMap((side) => {
    const isOwn = side.includes(id);
    if (isOwn && isAlone) return [];
    const spots = side.flatMap((one) => ring.spots.get(one) ?? []);
    const halfway = distanceToHull(start, spots) / 2 / ring.timer;
    const away = distanceToHull(at, spots) / ring.timer;
    const isAtNeighbour = spots.some((spot) => spot !== start && distance(spot, at) < 2.2 * ring.timer);
    return isAtNeighbour || away < (isOwn ? BREAKS_AT : clamp(halfway, JOINS_AT.min, JOINS_AT.max))
      ? [{ side, isOwn, away }]
      : [];
  }).sort((a, b) => a.away - b.away);
  if (!nearest && isAlone) return { script: "", says: t("Drag it to other servers to connect it"), isAlone };
  if (!nearest) {
    return { script: moveScript(state, id, null), says: t("Release to cut {id} off", { id }), isAlone: true };
  }
  if (nearest.isOwn) return { script: "", says: t("Drag it farther away to cut it off"), isAlone: false };
  const says = isAlone && sides.length === 2
    ? t("Release to reconnect {id}", { id })
    : t("Release to move {id} to {other}'s side", { id, other: nearest.side.toSorted()[0] });
  return { script: moveScript(state, id, nearest.side), says, isAlone: false };
}

/**
 * Return what releasing a client at a point would do. Away from all sides, it reaches every server.
 * @param {string} id
 * @param {Point} at
 * @param {State} state
 * @param {Ring} ring
 * @param {{outlines: Map<string, Box>, card: Box|null}} boxes each server's outline, and the client's card
 * @returns {Pick<Drop, "script"|"says">}
 */
export function dropClientAt(id, at, state, ring, { outlines, card }) {
  const [reached, isOnCard] = [placedClients(state).get(id), card !== null && touches(card, at, 1)];
  const [nearest] = groupsOf(state).map((side) => {
    const outline = outlines.get(side[0]);
    const spots = side.flatMap((one) => ring.spots.get(one) ?? []);
    return { side: side.toSorted(), away: outline && touches(outline, at, 1) ? 0 : distanceToHull(at, spots) };
  }).filter(({ away }) => !isOnCard && away < CLIENT_JOINS_AT * ring.timer).sort((one, two) => one.away - two.away);
  if (!nearest && reached) {
    return { script: clientMoveScript(state, id, null), says: t("Release to reconnect {id}", { id }) };
  }
  if (!nearest) return { script: "", says: t("Drag it to a side") };
  const { side } = nearest;
  if (`${side}` === `${reached}`) return { script: "", says: t("Drag it to another side, or away from all") };
  const says = t("Release to move {id} to {other}'s side", { id, other: side[0] });
  return { script: clientMoveScript(state, id, side), says };
}
