// Finds a place for a client's chip: among the servers that it reaches, or else on the client's card. Pure geometry.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { boxAround, centroid, crosses, distance, isInside, overlaps, touches } from "./geometry.js";

/** The distance between the places that are tried. */
const STEP = 5;
/** The cost of each flaw of a place, as a distance in pixels. A crowded stage may have no place without any. */
const COSTS = { onServer: 4000, onControl: 4000, onOtherSide: 2000, onText: 600, offSide: 300, onEdge: 60, onLink: 90 };

/**
 * @typedef {object} Surroundings
 * @property {Ring} ring
 * @property {Map<string, Box>} outlines the outline around each server that has one
 * @property {Box[]} texts
 * @property {Box[]} controls the client's card, the other chips and whatever else can be pressed
 */

/**
 * Return the box of a size whose place costs least.
 * @param {{width: number, height: number}} size
 * @param {Surroundings} around
 * @param {(at: Point) => number} distanceOf
 * @param {(box: Box, at: Point) => number} costOf
 */
function findPlace({ width, height }, { ring, texts, controls }, distanceOf, costOf) {
  const spots = [...ring.spots.values()];
  let best = { box: boxAround({ x: width, y: height }, width / 2, height / 2), cost: Infinity };
  for (let y = ring.top + height / 2; y < ring.height - height / 2; y += STEP) {
    for (let x = width / 2 + 2; x < ring.width - width / 2; x += STEP) {
      let cost = distanceOf({ x, y });
      if (cost >= best.cost) continue;
      const box = boxAround({ x, y }, width / 2, height / 2);
      if (spots.some((spot) => touches(box, spot, ring.timer + 2))) cost += COSTS.onServer;
      if (controls.some((other) => overlaps(box, other, 3))) cost += COSTS.onControl;
      if (texts.some((other) => overlaps(box, other))) cost += COSTS.onText;
      if (cost < best.cost) cost += costOf(box, { x, y });
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best.box;
}

/**
 * Return a place on the side of some servers, which is inside its outline if that has room.
 * @param {{width: number, height: number}} size
 * @param {string[]} side
 * @param {Surroundings} around
 */
export function placeOnSide(size, side, around) {
  const { ring, outlines } = around;
  const [spots, own] = [[...ring.spots.values()], outlines.get(side[0])];
  const near = spots.filter(({ id }) => side.includes(id));
  const [middle, others] = [centroid(near), [...new Set(outlines.values())].filter((one) => one !== own)];
  return findPlace(size, around, (at) => distance(at, middle), (box, at) => {
    const nearest = spots.reduce((one, two) => distance(two, at) < distance(one, at) ? two : one);
    const isOffSide = own ? !touches(own, at, 1) : !near.includes(nearest);
    return (others.some((other) => overlaps(box, other, 4)) ? COSTS.onOtherSide : 0) +
      (isOffSide ? COSTS.offSide : 0) + (own && !isInside(box, own) ? COSTS.onEdge : 0) +
      (near.some((a, i) => near.slice(0, i).some((b) => crosses(a, b, box))) ? COSTS.onLink : 0);
  });
}

/**
 * Return a place on the upper edge of the client's card, outside all sides.
 * @param {{width: number, height: number}} size
 * @param {Box} card
 * @param {Surroundings} around
 */
export function placeOnCard(size, card, around) {
  const outlines = [...around.outlines.values()];
  const distanceOf = (/** @type {Point} */ { x, y }) =>
    Math.abs(x - card.left - size.width / 2) / 4 + 8 * Math.abs(y - card.top);
  return findPlace(size, around, distanceOf, (box) => {
    const isNear = [...around.ring.spots.values()].some((spot) => touches(box, spot, 2 * around.ring.timer));
    return isNear || outlines.some((outline) => overlaps(box, outline)) ? COSTS.offSide : 0;
  });
}
