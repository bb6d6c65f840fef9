// The picture after a drag: every other server stays where it was, and the dragged one takes the nearest free place.
// Places are relative to the connected cluster's ring, so they scale with the stage. Pure functions.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Spot } from "./seating.js" */
/** @import { Size } from "./sizes.js" */

import { extentOf, frameOf } from "./frames.js";
import { clamp, distance, grown, isInside } from "./geometry.js";
import { direction, placesOf, seatSpacing, sideKey } from "./places.js";
import { arrangementsOf, isClear, placeAt } from "./seating.js";

/**
 * The places that a drag has left the servers in. The `moved` ones include the `dragged` one, and any that is off its
 * seat.
 * @typedef {{dragged: string, moved: string[], places: Map<string, Point>}} Arrangement
 * @typedef {ReadonlyMap<string, Arrangement>} Arranged by `partitionKey`
 */

/** How far a dropped server may be from the pointer before all servers become smaller instead, in timer radii. */
const REACH = { alone: 4, joined: 8 };
const DIRECTIONS = 12;

/** @param {string[][]} sides */
export const partitionKey = (sides) => sides.map(sideKey).sort().join("|");

/**
 * Return the arrangements after the user has dropped a server. It returns to its seat if its new side is still seated.
 * @param {Arranged} arranged
 * @param {string} id
 * @param {Point} at on the stage
 * @param {Ring} ring before the drop
 * @param {string[][]} sides after the drop
 * @returns {Arranged}
 */
export function arrange(arranged, id, at, { spots, connected }, sides) {
  const ids = [...spots.keys()];
  const places = new Map([...spots.values()].map((spot) => [spot.id, placeAt(spot, { ellipse: connected })]));
  const seats = new Map(placesOf(ids, [ids], new Map())[0].map((seat) => [seat.id, seat]));
  const isSeated = (/** @type {string} */ one) =>
    distance(places.get(one) ?? at, seats.get(one) ?? at) < seatSpacing(ids.length) / 4;
  const others = sides.find((side) => side.includes(id))?.filter((one) => one !== id) ?? [];
  const seat = others.length > 0 && others.every(isSeated) && seats.get(id);
  places.set(id, seat || placeAt(at, { ellipse: connected }));
  const moved = ids.filter((one) => one === id || !isSeated(one));
  return new Map(arranged).set(partitionKey(sides), { dragged: id, moved, places });
}

/**
 * Return the points around a centre, the nearest first.
 * @param {Point} centre
 * @param {number} step
 * @param {number} steps
 */
const around = (centre, step, steps) => [
  centre,
  ...Array.from({ length: DIRECTIONS * steps }, (_, i) => {
    const [radius, angle] = [step * (1 + Math.floor(i / DIRECTIONS)), 2 * Math.PI * i / DIRECTIONS];
    return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
  }),
];

/**
 * Return whether all servers are inside an area, with their tags and outlines.
 * @param {Box} area
 * @param {Spot[][]} sides
 * @param {number} main the index of the side without an outline, or -1
 * @param {Size} size
 */
const fitsInto = (area, sides, main, size) =>
  sides.flatMap((side, i) => i === main ? side.map((one) => extentOf(one, size.timer)) : frameOf(side, size).outline)
    .every((box) => isInside(box, grown(area, 0.01)));

/**
 * Return the spots of an arrangement in one size, or null if the dragged server has no room without moving another.
 * @param {string[][]} sides
 * @param {Arrangement} arrangement
 * @param {Box} area
 * @param {{size: Size, obstacles: Box[], connected: Ring}} options
 * @returns {Spot[]|null}
 */
export function seatArranged(sides, { dragged, moved, places }, area, { size, obstacles, connected }) {
  const [origin, { ellipse, timer }] = [{ x: 0, y: 0 }, connected];
  const placeOf = (/** @type {string} */ id) => places.get(id) ?? origin;
  const onStage = (/** @type {Point} */ { x, y }) => ({
    x: ellipse.x + x * ellipse.rx,
    y: ellipse.y + y * ellipse.ry,
  });
  const own = sides.findIndex((side) => side.includes(dragged));
  // The tags of servers that were dragged, now or earlier, may face inwards, so that they can stay at the stage's edge.
  const earlier = moved.filter((id) => id !== dragged);
  const turnings = [[], [dragged], ...earlier.length > 0 ? [earlier, moved] : []];
  const facing = (/** @type {string} */ id, /** @type {string[]} */ turned) =>
    turned.includes(id) ? direction(placeOf(id), origin) : direction(origin, placeOf(id));
  const taggings = turnings.flatMap((turned) =>
    arrangementsOf(
      sides.map((side) => side.map((id) => ({ id, ...placeOf(id), outwards: facing(id, turned) }))),
      size,
    )
  ).map(({ tagged, main }) => ({
    main,
    spots: tagged.map((side) => side.map(({ place, spot }) => ({ ...spot, ...onStage(place) }))),
  })).filter(({ spots, main }) => {
    // A tagging that does not suit the other servers needs no search.
    const others = spots.map((side) => side.filter(({ id }) => id !== dragged));
    const left = others.filter(({ length }) => length > 0);
    const rest = left.indexOf(others[main]);
    return fitsInto(area, left, rest, size) && isClear(left, rest, area, size, obstacles, { needsCaption: false });
  });
  // The smaller the servers have become, the further the dropped one goes to save them.
  const reach = (sides[own].length > 1 ? REACH.joined : REACH.alone) * timer / size.timer;
  const dropped = onStage(placeOf(dragged));
  const points = around(dropped, timer / 2, Math.round(2 * reach));
  const tries = taggings.flatMap(({ spots, main }) => {
    const spot = /** @type {Spot} */ (spots[own].find(({ id }) => id === dragged));
    const [alone, others] = [{ ...spot, ...origin }, spots.flat().filter((one) => one !== spot)];
    const extent = own === main ? extentOf(alone, size.timer) : frameOf([alone], size).outline;
    return points.map(({ x, y }) => ({
      x: clamp(x, area.left - extent.left, area.right - extent.right),
      y: clamp(y, area.top - extent.top, area.bottom - extent.bottom),
    })).filter((at) => others.every((one) => distance(one, at) >= 2 * size.timer + size.gap / 2))
      .map((at) => ({ spots, main, spot, at, away: distance(at, dropped) }));
  });
  for (const { spots, main, spot, at } of tries.sort((one, two) => one.away - two.away)) {
    const tried = spots.map((side) => side.map((one) => one === spot ? { ...spot, ...at } : one));
    if (fitsInto(area, tried, main, size) && isClear(tried, main, area, size, obstacles)) return tried.flat();
  }
  return null;
}
