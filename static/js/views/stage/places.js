// The places of the servers in a picture without a size, in which the connected cluster is the unit circle. They depend only on
// the members, the sides of the partition, and where the user has put a side. layout.js scales this picture to the stage.

/** @import { Box, Point } from "./geometry.js" */

import { boxAround, centroid, crosses, distance, grown, overlaps, union } from "./geometry.js";

/**
 * @typedef {object} Place
 * @property {string} id
 * @property {number} x
 * @property {number} y
 * @property {Point} outwards the direction in which it has no links, and so has room for a tag
 */

/**
 * The middle of each side that the user has put somewhere, by `sideKey`. A side is looked up by its servers, so it has
 * the same place after a rewind and in another run.
 * @typedef {ReadonlyMap<string, Point>} Dropped
 */

/** The distances of an outlined side from the others' servers and links, relative to that between two seats. */
const CLEARANCE = { servers: 0.72, links: 0.5, outlines: 0.8 };
/** The further room above it, for its caption. */
const CAPTION = 0.2;
/** The step by which a side moves away from others until it is clear, and the most steps that it takes. */
const [STEP, MAX_STEPS] = [0.05, 100];
/** The weight of the vertical part of that move. Most stages have more room at their sides. */
const UPWARDS = 0.15;

/** @param {string[]} side */
export const sideKey = (side) => side.toSorted().join();

/**
 * Return whether a side is larger than all others. It then has no outline.
 * @param {unknown[]} side
 * @param {unknown[][]} sides
 */
export const isMainSide = (side, sides) => sides.every((other) => other === side || other.length < side.length);

/**
 * Return the distance between neighbours on the unit circle.
 * @param {number} count
 */
export const seatSpacing = (count) => 2 * Math.sin(Math.PI / Math.max(2, count));

/**
 * Return evenly spaced points on the unit circle, clockwise from the top. Two points are side by side.
 * @param {number} count
 * @returns {Point[]}
 */
function circle(count) {
  if (count === 1) return [{ x: 0, y: 0 }];
  const first = count === 2 ? Math.PI : -Math.PI / 2;
  const angles = Array.from({ length: count }, (_, i) => first + 2 * Math.PI * i / count);
  return angles.map((angle) => ({ x: Math.cos(angle), y: Math.sin(angle) }));
}

/**
 * Return the unit vector from one point to another.
 * @param {Point} from
 * @param {Point} to
 */
export function direction(from, to) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  return { x: Math.cos(angle), y: Math.sin(angle) };
}

/**
 * Return the rotation of a list that has the lowest cost. Rounding errors do not decide between equal costs.
 * @template T
 * @param {T[]} items
 * @param {(rotated: T[]) => number} costOf
 */
const bestRotation = (items, costOf) =>
  items.map((_, i) => [...items.slice(i), ...items.slice(0, i)])
    .reduce((best, one) => costOf(one) < costOf(best) - 1e-6 ? one : best, items);

/**
 * Return places on the circle at which the servers of each side are neighbours. Those that already are keep their seats.
 * @param {string[][]} sides each in the order of the circle
 * @param {Map<string, Point>} seats
 * @returns {Place[]}
 */
function seatTogether(sides, seats) {
  const seatOf = (/** @type {string} */ id) => seats.get(id) ?? { x: 0, y: 0 };
  const angleOf = (/** @type {string} */ id) => Math.atan2(seatOf(id).y, seatOf(id).x);
  const span = (/** @type {string[]} */ ids) =>
    (angleOf(ids[ids.length - 1]) - angleOf(ids[0]) + 2 * Math.PI) % (2 * Math.PI);
  const ids = [...seats.keys()].filter((id) => sides.some((side) => side.includes(id)));
  const arcs = sides.map((side) => bestRotation(side, span)).sort((a, b) => ids.indexOf(a[0]) - ids.indexOf(b[0]));
  const travel = (/** @type {string[]} */ order) =>
    order.reduce((sum, id, i) => sum + Math.sqrt(distance(seatOf(id), seatOf(ids[i]))), 0);
  return bestRotation(arcs.flat(), travel).map((id, i) => ({ id, ...seatOf(ids[i]), outwards: seatOf(ids[i]) }));
}

/**
 * Return the places of a side that the user has put somewhere: a small ring around that point.
 * @param {string[]} side
 * @param {Point} middle
 * @param {number} spacing
 * @returns {Place[]}
 */
function seatAround(side, middle, spacing) {
  const outwards = direction({ x: 0, y: 0 }, middle);
  const radius = spacing / seatSpacing(side.length);
  // Two servers go along the edge of the picture, where they take the least room.
  const isUpright = side.length === 2 && Math.abs(middle.x) > Math.abs(middle.y);
  return circle(side.length).map(({ x, y }) => isUpright ? { x: y, y: x } : { x, y }).map((to, i) => ({
    id: side[i],
    x: middle.x + radius * to.x,
    y: middle.y + radius * to.y,
    outwards: side.length > 2 ? to : outwards,
  }));
}

/**
 * Return the box around a side and its caption.
 * @param {Place[]} places
 * @param {number} spacing
 * @returns {Box}
 */
function boundsOf(places, spacing) {
  const box = union(places.map((place) => boxAround(place, 0)));
  return { ...box, top: box.top - CAPTION * spacing };
}

/**
 * Return whether an outline around a side would be too near to another side.
 * @param {Place[]} side
 * @param {Place[]} other
 * @param {boolean} isOtherMain
 * @param {number} spacing
 */
function isTooNear(side, other, isOtherMain, spacing) {
  const around = (/** @type {number} */ clearance) => grown(boundsOf(side, spacing), clearance * spacing);
  if (!isOtherMain) return overlaps(around(CLEARANCE.outlines), boundsOf(other, spacing));
  const [servers, links] = [around(CLEARANCE.servers), around(CLEARANCE.links)];
  return other.some((a, i) =>
    overlaps(servers, boxAround(a, 0)) || other.slice(0, i).some((b) => crosses(a, b, links))
  );
}

/**
 * Return the places of each side's servers. An outlined side moves away from the others as far as its outline needs.
 * @param {string[]} ids all servers, in the order of the circle
 * @param {string[][]} sides the sides of the partition, or one list of all servers
 * @param {Dropped} dropped
 * @returns {Place[][]} in the order of `sides`
 */
export function placesOf(ids, sides, dropped) {
  const spacing = seatSpacing(ids.length);
  const seats = new Map(circle(ids.length).map((seat, i) => [ids[i], seat]));
  const ordered = sides.map((side) => ids.filter((id) => side.includes(id)));
  const middles = sides.map((side) => sides.length > 1 ? dropped.get(sideKey(side)) : undefined);
  const seated = seatTogether(ordered.filter((_, i) => !middles[i]), seats);
  const groups = ordered.map((side, i) => {
    const middle = middles[i];
    return middle ? seatAround(side, middle, spacing) : seated.filter(({ id }) => side.includes(id));
  });
  const main = sides.findIndex((side) => isMainSide(side, sides));
  for (let steps = 0; steps < MAX_STEPS; steps++) {
    const moves = groups.map((side, i) => {
      const near = groups.filter((other, j) => i !== main && j !== i && isTooNear(side, other, j === main, spacing));
      if (near.length === 0) return null;
      const [from, to] = [centroid(near.flat()), centroid(side)];
      return direction(from, { x: to.x, y: from.y + UPWARDS * (to.y - from.y) });
    });
    if (moves.every((move) => !move)) break;
    moves.forEach((move, i) => {
      if (move) groups[i] = groups[i].map((at) => ({ ...at, x: at.x + STEP * move.x, y: at.y + STEP * move.y }));
    });
  }
  return groups;
}

/**
 * Return the places of the dropped sides after the user has moved a server. A side that it has joined or left stays
 * where it is.
 * @param {Dropped} dropped
 * @param {string} id
 * @param {Point} at
 * @param {string[][]} before the sides before the move
 * @param {string[][]} after
 * @returns {Dropped}
 */
export function afterDrop(dropped, id, at, before, after) {
  const next = new Map(dropped);
  for (const side of after) {
    const other = side.find((one) => one !== id);
    const earlier = before.find((each) => other && each.includes(other));
    const middle = earlier ? dropped.get(sideKey(earlier)) : at;
    // The same servers may have been a side before, at a place that would now be a surprise.
    if (middle) next.set(sideKey(side), middle);
    else next.delete(sideKey(side));
  }
  return next;
}
