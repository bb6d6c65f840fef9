// Finds a curve from the client's figure to a server that avoids the other servers and the labels. Pure geometry.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { clamp, distance, touches } from "./geometry.js";

const SEGMENTS = 32;
/** The number of directions from which a wire may reach a server. */
const DIRECTIONS = 12;
/** The places on the figure's upper edge at which a wire may start. Further right, it would point at one of the answers. */
const STARTS = [0.3, 0.5, 0.18, 0.06];
/** The cost of a stretch behind a label, and behind a server or outside the stage, relative to a free one. */
const [BEHIND_LABEL, HIDDEN] = [8, 30];

/**
 * Return points along a cubic Bézier curve.
 * @param {Point[]} controls
 */
const curve = ([a, b, c, d]) =>
  Array.from({ length: SEGMENTS + 1 }, (_, i) => {
    const [v, u] = [i / SEGMENTS, 1 - i / SEGMENTS];
    const along = (/** @type {"x"|"y"} */ axis) =>
      u * u * u * a[axis] + 3 * u * u * v * b[axis] + 3 * u * v * v * c[axis] + v * v * v * d[axis];
    return { x: along("x"), y: along("y") };
  });

/**
 * Return the points on the straight line from a client's chip to a server.
 * @param {Box} chip
 * @param {Point} server
 * @param {Ring} ring
 */
export function straightWire(chip, server, ring) {
  const start = { x: clamp(server.x, chip.left, chip.right), y: clamp(server.y, chip.top, chip.bottom) };
  const share = Math.max(0.01, 1 - (ring.timer + 4) / distance(start, server)) / SEGMENTS;
  return Array.from({ length: SEGMENTS + 1 }, (_, i) => ({
    x: start.x + i * share * (server.x - start.x),
    y: start.y + i * share * (server.y - start.y),
  }));
}

/**
 * @param {Box} figure
 * @param {Point} server
 * @param {Box[]} labels
 * @param {Ring} ring
 * @returns {Point[]} the points from the figure to the server
 */
export function routeWire(figure, server, labels, ring) {
  const spots = [...ring.spots.values()];
  /** @param {Point} point */
  function costAt(point) {
    const isBehind = spots.some((spot) => distance(spot, point) < ring.timer + (spot === server ? 0 : 10));
    if (isBehind || point.x < 0 || point.x > ring.width) return HIDDEN;
    return labels.some((label) => touches(label, point, 2)) ? BEHIND_LABEL : 1;
  }
  let best = { points: /** @type {Point[]} */ ([]), cost: Infinity };
  for (const share of STARTS) {
    const start = { x: figure.left + share * (figure.right - figure.left), y: figure.top - 3 };
    const bend = 0.4 * distance(start, server);
    for (let i = 0; i < DIRECTIONS; i++) {
      const angle = 2 * Math.PI * i / DIRECTIONS;
      const at = (/** @type {number} */ r) => ({
        x: server.x + r * Math.cos(angle),
        y: server.y + r * Math.sin(angle),
      });
      const points = curve([start, { x: start.x, y: start.y - bend }, at(ring.timer + 0.7 * bend), at(ring.timer + 4)]);
      let cost = 0;
      for (let j = 1; j <= SEGMENTS && cost < best.cost; j++) {
        cost += distance(points[j - 1], points[j]) * costAt(points[j]);
      }
      if (cost < best.cost) best = { points, cost };
    }
  }
  return best.points;
}
