// Fits the places of the servers into a box, and gives each a tag, so that nothing covers anything else. Pure geometry.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Place } from "./places.js" */
/** @import { Size } from "./sizes.js" */

import { extentOf, frameOf, placeMainCaption } from "./frames.js";
import {
  boxAround,
  centroid,
  clamp,
  crosses,
  distance,
  grown,
  nearestOnSegment,
  overlaps,
  shifted,
  touches,
} from "./geometry.js";
import { isMainSide, seatSpacing } from "./places.js";
import { tagHeight } from "./sizes.js";

/** @typedef {"above"|"below"|"left"|"right"} Side */

/**
 * @typedef {object} Spot the position of a server
 * @property {string} id
 * @property {number} x
 * @property {number} y
 * @property {Side} side the side on which its tag is
 * @property {"above"|"left"|"right"} caption where its side of a partition has its caption
 * @property {Box} tag the space reserved for its tag, relative to the server; empty if it has none
 * @property {Box} [spare] free space for one more line above or below the tag, relative to the server
 */

/**
 * @typedef {object} Seating
 * @property {Spot[]} spots
 * @property {Ellipse} ellipse
 * @property {number} score how well it uses the box, for comparing seatings of the same size
 */

/** @typedef {Point & {rx: number, ry: number}} Ellipse the unit circle of the places, as it lies on the stage */
/** @typedef {{at: number, from: number, to: number}} Extent a place along one axis, and the pixels needed around it */

/** The gap between a timer and a tag above or below it, and one beside it. */
const TAG_GAP = { vertical: 5, horizontal: 10 };
/** The margin that stays free around a tag. */
export const TAG_MARGIN = 3;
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
/** The factor by which a seating scores higher if it keeps the scale of the connected cluster. */
const STAYING_BONUS = 1.3;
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
  [({ x }) => x < -0.05 ? "left" : "right", 1],
  [({ x }) => x < 0.05 ? "left" : "right", 0.95],
  [({ x, y }) => y > 0.4 ? "below" : x < -0.05 ? "left" : "right", 0.9],
  [({ x, y }) => Math.abs(y) > 0.75 ? (x < -0.05 ? "left" : "right") : y < 0.05 ? "above" : "below", 0.8],
  [({ x, y }) => y < -0.75 ? "above" : y > 0.75 ? (x < -0.05 ? "left" : "right") : y < 0.05 ? "above" : "below", 0.85],
  [({ x, y }) => y < -0.75 ? (x < -0.05 ? "left" : "right") : "below", 0.8],
  [({ y }) => y < -0.75 ? "above" : "below", 0.8],
];

/**
 * Return the place of a tag. It slides away from the ring until no link crosses it.
 * @param {Side} side
 * @param {Place} to
 * @param {Place[]} all the servers to which it has links
 * @param {Size} size
 */
function tagBox(side, to, all, size) {
  const [width, height, origin] = [size.tagWidth, tagHeight(size), { x: 0, y: 0 }];
  if (height === 0) return boxAround(origin, 0);
  const x = size.timer + TAG_GAP.horizontal + width / 2;
  const y = size.timer + TAG_GAP.vertical + height / 2;
  const boxes = SLIDES.map((part) => {
    const across = part * Math.sign(to.outwards.x) * width / 2;
    const down = part * Math.sign(to.outwards.y) * height / 2;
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
 * Return the largest radius at which all servers fit into a length along one axis; it is negative if they do not.
 * @param {Extent[]} items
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

/** @param {Spot[]} spots */
const pairs = (spots) => spots.flatMap((a, i) => spots.slice(0, i).map((b) => [a, b]));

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
 * Return whether no server, tag, link or outline covers another, and the main side's caption has a place.
 * @param {Spot[][]} sides
 * @param {number} main the index of the side without an outline, or -1
 * @param {Box} area
 * @param {Size} size
 * @param {Box[]} obstacles
 * @param {{needsCaption?: boolean}} [options]
 */
export function isClear(sides, main, area, size, obstacles, { needsCaption = true } = {}) {
  const spots = sides.flat();
  const tags = size.lines < 0 ? [] : spots.map((spot) => shifted(spot.tag, spot));
  const boxes = [...tags.map((tag) => grown(tag, TAG_MARGIN)), ...obstacles];
  if (spots.some((spot) => boxes.some((box) => touches(box, spot, size.timer - 0.1)))) return false;
  if (tags.some((tag, i) => boxes.slice(i + 1).some((other) => overlaps(tag, other, -0.1)))) return false;
  // In the smallest size, a link behind a server or an outline is better than servers on top of each other.
  const isTidy = size.body >= MIN_TIDY_BODY;
  if (isTidy && sides.flatMap(pairs).some(([a, b]) => isObstructed(a, b, spots, size))) return false;
  const outlines = sides.filter((_, i) => i !== main).map((side) => frameOf(side, size).outline);
  const unframed = sides[main] ?? [];
  const isCovering = (/** @type {Box} */ outline, /** @type {number} */ i) =>
    outlines.slice(0, i).some((other) => overlaps(outline, other, 6)) ||
    obstacles.some((obstacle) => overlaps(outline, obstacle)) ||
    unframed.some((spot) => touches(outline, spot, size.timer + 2) || overlaps(outline, shifted(spot.tag, spot))) ||
    (isTidy && pairs(unframed).some(([a, b]) => crosses(a, b, outline)));
  if (outlines.some(isCovering)) return false;
  const hasCaption = needsCaption && main >= 0 && outlines.length > 0 && size.lines >= 0;
  return !hasCaption || placeMainCaption(unframed, [...outlines, ...obstacles], area, size) !== null;
}

/**
 * Return the ways to put tags on the servers.
 * @param {Place[][]} sides
 * @param {Size} size
 */
export function arrangementsOf(sides, size) {
  const places = sides.flat();
  const main = sides.findIndex((side) => isMainSide(side, sides));
  const all = SIDE_RULES.map(([sideOf, weight]) => ({ tags: places.map(({ outwards }) => sideOf(outwards)), weight }))
    .filter(({ tags }, i, rules) => rules.findIndex((rule) => String(rule.tags) === String(tags)) === i);
  const above = all.slice(0, size.lines < 0 ? 1 : undefined).map((rule) => ({ ...rule, isBeside: false }));
  // A flat stage has room for the captions only beside the servers.
  const beside = sides.length > 1 && size.lines >= 0
    ? above.map(({ tags, weight }) => ({ tags, weight: 0.9 * weight, isBeside: true }))
    : [];
  return [...above, ...beside].map(({ tags, weight, isBeside }) => {
    const tagged = sides.map((linked, i) =>
      linked.map((place) => {
        const side = tags[places.indexOf(place)];
        const caption = !isBeside ? "above" : centroid(linked).x < 0.05 ? "left" : "right";
        /** @type {Spot} */
        const spot = { id: place.id, x: 0, y: 0, side, caption, tag: tagBox(side, place, linked, size) };
        return { place, spot, extent: i === main ? extentOf(spot, size.timer) : frameOf([spot], size).outline };
      })
    );
    const across = tagged.flat().map(({ place, extent }) => ({ at: place.x, from: extent.left, to: extent.right }));
    const down = tagged.flat().map(({ place, extent }) => ({ at: place.y, from: extent.top, to: extent.bottom }));
    return { tagged, main, across, down, weight };
  });
}

/**
 * Return the position of the picture's origin along one axis.
 * @param {Extent[]} items
 * @param {number} radius
 * @param {[start: number, end: number]} range
 * @param {number} [wanted] the default puts the picture in the middle
 */
function originOf(items, radius, [start, end], wanted) {
  const first = start - Math.min(...items.map(({ at, from }) => at * radius + from));
  const last = end - Math.max(...items.map(({ at, to }) => at * radius + to));
  return clamp(wanted ?? (first + last) / 2, first, last);
}

/**
 * Return the seating of one arrangement in a box, or null if it does not fit or scores too low.
 * @param {ReturnType<typeof arrangementsOf>[number]} arrangement
 * @param {Box} box
 * @param {object} options
 * @param {Size} options.size
 * @param {Box[]} options.obstacles
 * @param {Ellipse} [options.connected] the scale and position to keep, as far as they fit
 * @param {number} [toBeat]
 * @returns {Seating|null}
 */
export function seat({ tagged, main, across, down, weight }, box, { size, obstacles, connected }, toBeat = 0) {
  const { timer } = size;
  const [wide, high] = [maxRadius(across, box.right - box.left), maxRadius(down, box.bottom - box.top)];
  if (wide < 0 || high < 0) return null;
  const [count, spacing] = [across.length, seatSpacing(across.length)];
  const round = Math.min(wide, high, (count > 2 ? MAX_SPACING : MAX_PAIR_SPACING) * timer / spacing);
  const oval = size.isWide ? WIDE_STRETCH * round : clamp(ROUND_SPACING * timer / spacing, round, size.stretch * round);
  const stretched = count > 2 ? oval : round;
  // In an oval, the links take other directions than the tags were placed for.
  const tries = [stretched, (stretched + round) / 2, round].map((radius) => ({ rx: radius, ry: radius, bonus: 1 }));
  if (connected) {
    const limit = Math.max(size.stretch * round, stretched);
    tries.unshift({ rx: Math.min(connected.rx, limit), ry: Math.min(connected.ry, limit), bonus: STAYING_BONUS });
    tries.push({ rx: 1.5 * limit, ry: limit, bonus: 0.5 });
  }
  for (const { bonus, ...radii } of tries) {
    const [rx, ry] = [Math.min(wide, radii.rx), Math.min(high, radii.ry)];
    const x = originOf(across, rx, [box.left, box.right], connected?.x);
    const y = originOf(down, ry, [box.top, box.bottom], connected?.y);
    const sides = tagged.map((side) =>
      side.map(({ place, spot }) => ({ ...spot, x: x + place.x * rx, y: y + place.y * ry }))
    );
    const nearest = Math.min(...sides.flatMap(pairs).map(([a, b]) => distance(a, b)));
    const score = bonus * weight * (Math.min(nearest, Math.max(rx, ry) * spacing) + round * spacing);
    if (nearest < 2 * timer + size.gap || score <= toBeat) continue;
    if (isClear(sides, main, box, size, obstacles)) return { spots: sides.flat(), ellipse: { x, y, rx, ry }, score };
  }
  return null;
}

/**
 * Return the point of the picture without a size that a point of the stage shows.
 * @param {Point} point
 * @param {{ellipse: Ellipse}} ring
 * @returns {Point}
 */
export const placeAt = ({ x, y }, { ellipse }) => ({
  x: (x - ellipse.x) / ellipse.rx,
  y: (y - ellipse.y) / ellipse.ry,
});
