// Seats one group of servers in a ring inside a box, so that no server or tag covers another or a link. Pure geometry.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Size } from "./sizes.js" */

import {
  boxAround,
  clamp,
  crosses,
  distance,
  grown,
  nearestOnSegment,
  overlaps,
  shifted,
  touches,
  union,
} from "./geometry.js";
import { tagHeight } from "./sizes.js";

/** @typedef {"above"|"below"|"left"|"right"} Side */

/**
 * @typedef {object} Spot the position of a server
 * @property {string} id
 * @property {number} x
 * @property {number} y
 * @property {Side} side the side on which its tag is
 * @property {Box} tag the space reserved for its tag, relative to the server; empty if it has none
 */

/**
 * @typedef {object} Seating
 * @property {Spot[]} spots
 * @property {number} score how well it uses the box, for comparing seatings of the same group
 */

/** The gap between a timer and a tag above or below it, and one beside it. */
const TAG_GAP = { vertical: 5, horizontal: 10 };
/** The largest distance between neighbours, and between the servers of a pair, in timer radii. */
const MAX_SPACING = 6.5;
const MAX_PAIR_SPACING = 5;
/**
 * A ring stays round unless its neighbours would be closer than this many timer radii. Then it stretches into the free
 * space.
 */
const ROUND_SPACING = 6;
/** The ratio of a ring's two radii on a flat stage. */
const WIDE_STRETCH = 2.4;
/** The smallest body that links have to keep clear of. */
const MIN_TIDY_BODY = 10;
/** The fractions of the way by which a tag may slide along its server's side, to get clear of the links. */
const SLIDES = [0, 0.25, 0.5, 0.75, 1];

/**
 * The rules that choose a tag's side from its server's direction, each with the weight of its score.
 * @type {[(to: Point) => Side, number][]}
 */
const SIDE_RULES = [
  [({ y }) => y < -0.05 ? "above" : "below", 1],
  [({ x, y }) => Math.abs(x) < 0.5 ? (y < 0 ? "above" : "below") : x < 0 ? "left" : "right", 1],
  [({ x }) => x < -0.05 ? "left" : "right", 0.9],
  [({ x, y }) => y > 0.4 ? "below" : x < -0.05 ? "left" : "right", 0.9],
  [({ x, y }) => Math.abs(y) > 0.75 ? (x < -0.05 ? "left" : "right") : y < 0.05 ? "above" : "below", 0.8],
  [({ x, y }) => y < -0.75 ? "above" : y > 0.75 ? (x < -0.05 ? "left" : "right") : y < 0.05 ? "above" : "below", 0.85],
  [({ x, y }) => y < -0.75 ? (x < -0.05 ? "left" : "right") : "below", 0.8],
  [({ y }) => y < -0.75 ? "above" : "below", 0.8],
];

/**
 * Return the place of a tag. It slides away from the ring until no link crosses it.
 * @param {Side} side
 * @param {Point} to
 * @param {Point[]} all
 * @param {Size} size
 */
function tagBox(side, to, all, size) {
  const [width, height, origin] = [size.tagWidth, tagHeight(size), { x: 0, y: 0 }];
  if (height === 0) return boxAround(origin, 0);
  const x = size.timer + TAG_GAP.horizontal + width / 2;
  const y = size.timer + TAG_GAP.vertical + height / 2;
  const boxes = SLIDES.map((part) => {
    const across = part * Math.sign(to.x) * width / 2;
    const down = part * Math.sign(to.y) * height / 2;
    const centre = side === "above" || side === "below"
      ? { x: across, y: side === "above" ? -y : y }
      : { x: side === "left" ? -x : x, y: down };
    return boxAround(centre, width / 2, height / 2);
  });
  const stretch = size.isWide ? WIDE_STRETCH : 1;
  const far = all.map((other) => ({ x: 1000 * stretch * (other.x - to.x), y: 1000 * (other.y - to.y) }));
  /** @param {number} margin */
  const clearBy = (margin) => boxes.find((box) => !far.some((end) => crosses(origin, end, grown(box, margin))));
  // On a large stage, a message's words have room to pass too.
  return clearBy(size.body > 25 ? size.fonts.label : 4) ?? clearBy(4) ?? boxes[0];
}

/**
 * Return the box around a server and its tag.
 * @param {Spot} spot
 * @param {number} timer
 */
export const extentOf = (spot, timer) => union([boxAround(spot, timer), shifted(spot.tag, spot)]);

/**
 * Return the largest radius at which all servers fit into a length along one axis; it is negative if they do not.
 * @param {{at: number, from: number, to: number}[]} items each server's direction, and its extent around its centre
 * @param {number} length
 */
function maxRadius(items, length) {
  let radius = Infinity;
  for (const high of items) {
    for (const low of items) {
      const free = length - (high.to - low.from);
      if (high.at - low.at > 0.01) radius = Math.min(radius, free / (high.at - low.at));
      else if (free < 0 && high.at - low.at > -0.01) return -1;
    }
  }
  return radius;
}

/**
 * Return the smallest distance between two of the points.
 * @param {Point[]} points
 */
const minDistance = (points) =>
  Math.min(...points.flatMap((point, i) => points.slice(i + 1).map((other) => distance(point, other))));

/**
 * Return whether the link between two servers runs behind another one, or through a tag.
 * @param {Spot} a
 * @param {Spot} b
 * @param {Spot[]} spots
 * @param {Size} size
 */
export const isObstructed = (a, b, spots, { body, lines }) =>
  spots.some((spot) =>
    (spot !== a && spot !== b && distance(spot, nearestOnSegment(spot, a, b)) < body + 2) ||
    (lines >= 0 && crosses(a, b, shifted(spot.tag, spot)))
  );

/**
 * @param {Spot[]} spots
 * @param {Size} size
 * @param {Box[]} obstacles
 */
function isClear(spots, size, obstacles) {
  const tags = size.lines < 0 ? [] : spots.map((spot) => shifted(spot.tag, spot));
  const boxes = [...tags.map((tag) => grown(tag, 3)), ...obstacles];
  return spots.every((spot) => boxes.every((box) => !touches(box, spot, size.timer - 0.1))) &&
    tags.every((tag, i) => boxes.slice(i + 1).every((other) => !overlaps(tag, other, -0.1))) &&
    // In the smallest size, a link behind a server is better than servers on top of each other.
    (size.body < MIN_TIDY_BODY ||
      spots.every((a, i) => spots.slice(i + 1).every((b) => !isObstructed(a, b, spots, size))));
}

/**
 * Return the ways to put tags on servers with the given directions.
 * @param {(Point & {id: string})[]} directions a unit vector for each server, or a zero vector for a single one
 * @param {Size} size
 */
export function arrangementsOf(directions, size) {
  const all = SIDE_RULES.map(([sideOf, weight]) => ({ sides: directions.map(sideOf), weight }))
    .filter(({ sides }, i, rules) => rules.findIndex((rule) => String(rule.sides) === String(sides)) === i);
  return all.slice(0, size.lines < 0 ? 1 : undefined).map(({ sides, weight }) => {
    const tagged = directions.map((to, i) => {
      const spot = { id: to.id, x: 0, y: 0, side: sides[i], tag: tagBox(sides[i], to, directions, size) };
      return { to, spot, extent: extentOf(spot, size.timer) };
    });
    const across = tagged.map(({ to, extent }) => ({ at: to.x, from: extent.left, to: extent.right }));
    const down = tagged.map(({ to, extent }) => ({ at: to.y, from: extent.top, to: extent.bottom }));
    return { tagged, across, down, weight, spacing: minDistance(directions) };
  });
}

/**
 * Return the seating of one arrangement in a box, or null if it does not fit.
 * @param {ReturnType<typeof arrangementsOf>[number]} arrangement
 * @param {Box} box
 * @param {object} options
 * @param {Size} options.size
 * @param {Box[]} options.obstacles
 * @param {Point} [options.near] where the group should be if it does not fill the box; the default is the middle
 * @returns {Seating|null}
 */
export function seat({ tagged, across, down, weight, spacing }, box, { size, obstacles, near }) {
  const { timer } = size;
  const [wide, high] = [maxRadius(across, box.right - box.left), maxRadius(down, box.bottom - box.top)];
  if (wide < 0 || high < 0 || Math.max(wide, high) * spacing < 2 * timer + size.gap) return null;
  const round = Math.min(wide, high, (tagged.length > 2 ? MAX_SPACING : MAX_PAIR_SPACING) * timer / spacing);
  const oval = size.isWide ? WIDE_STRETCH * round : clamp(ROUND_SPACING * timer / spacing, round, size.stretch * round);
  const stretched = tagged.length > 2 ? oval : round;
  // In an oval, the links take other directions than the tags were placed for.
  for (const reach of new Set([stretched, (stretched + round) / 2, round])) {
    const [rx, ry] = [Math.min(wide, reach), Math.min(high, reach)];
    const ring = tagged.map(({ to, spot }) => ({ ...spot, x: to.x * rx, y: to.y * ry }));
    const gap = minDistance(ring) - 2 * timer;
    if (gap < size.gap) return null;
    const { left, right, top, bottom } = union(ring.map((spot) => extentOf(spot, timer)));
    const x = clamp(near?.x ?? (box.left + box.right - left - right) / 2, box.left - left, box.right - right);
    const y = clamp(near?.y ?? (box.top + box.bottom - top - bottom) / 2, box.top - top, box.bottom - bottom);
    const spots = ring.map((spot) => ({ ...spot, x: spot.x + x, y: spot.y + y }));
    const score = weight * (spots.length > 1 ? (gap + 2 * timer + round * spacing) / 2 : MAX_SPACING * timer);
    if (isClear(spots, size, obstacles)) return { spots, score };
  }
  return null;
}
