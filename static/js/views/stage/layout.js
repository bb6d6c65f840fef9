// Scales the picture of places.js to the stage, with servers as large as the stage allows. It never turns or rearranges
// the picture: to make room, tags change sides and lose detail. Pure functions.

/** @import { Arranged } from "./arranged.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Dropped, Place } from "./places.js" */
/** @import { Ellipse, Seating, Spot } from "./seating.js" */
/** @import { Audience, Size } from "./sizes.js" */

import { partitionKey, seatArranged } from "./arranged.js";
import { boxAround, clamp, distance, grown, overlaps, union } from "./geometry.js";
import { placesOf } from "./places.js";
import { arrangementsOf, seat } from "./seating.js";
import { sizesFor } from "./sizes.js";
import { withSpareLines } from "./spare_room.js";

/**
 * @typedef {object} Space the stage and what has to fit on it
 * @property {number} width
 * @property {number} height
 * @property {number} [top] the height of the band at the top that stays free
 * @property {Box[]} [obstacles] the controls that lie over the stage
 * @property {Audience} [audience]
 * @property {number} [lines] the number of lines that a tag has for its meter and notes
 * @property {boolean} [hasStrip]
 * @property {number} [room] the height that the subjects need in a tag, which then replaces its lines and strip
 * @property {Dropped} [dropped]
 * @property {Arranged} [arranged]
 */

/**
 * @typedef {Size & {width: number, height: number, top: number, obstacles: Box[], ellipse: Ellipse,
 *   connected: Ellipse, spots: Map<string, Spot>}} Ring
 * `connected` is the ellipse that the cluster has without a partition. `spots` is in the order of the servers' names.
 */

/** The minimum gap to the edge of the stage. */
const MARGIN = 8;
/** The share of the stage's width above which no server fits beside a control. */
const FLOOR_SHARE = 0.55;
/** The ratio of width to height above which a projector's ring becomes a flat oval, as it does in a figure. */
const WIDE_RATIO = 2.6;

/**
 * Return the box, and all ways to cut it so that it avoids some of the obstacles.
 * @param {Box} box
 * @param {Box[]} obstacles
 */
function trimmings(box, obstacles) {
  return obstacles.reduce((boxes, obstacle) =>
    boxes.flatMap((one) => {
      if (!overlaps(one, obstacle)) return [one];
      const isLeft = obstacle.left + obstacle.right < one.left + one.right;
      const isAbove = obstacle.top + obstacle.bottom < one.top + one.bottom;
      return [
        one,
        isAbove ? { ...one, top: obstacle.bottom } : { ...one, bottom: obstacle.top },
        isLeft ? { ...one, left: obstacle.right } : { ...one, right: obstacle.left },
      ].filter(({ left, right, top, bottom }) => right > left && bottom > top);
    }), [box]);
}

/**
 * Return the best seating in one size, or null if the picture does not fit.
 * @param {Place[][]} sides
 * @param {Box} area
 * @param {{size: Size, obstacles: Box[], connected?: Ellipse}} options
 */
function bestSeating(sides, area, options) {
  const arrangements = arrangementsOf(sides, options.size);
  let best = /** @type {Seating|null} */ (null);
  for (const trimmed of trimmings(area, options.obstacles)) {
    // A connected cluster stays in the middle, under the lines that describe it.
    const inset = Math.max(trimmed.left - area.left, area.right - trimmed.right);
    const isCentred = sides.length === 1 && options.size.lines >= 0;
    const box = isCentred ? { ...trimmed, left: area.left + inset, right: area.right - inset } : trimmed;
    for (const arrangement of arrangements) best = seat(arrangement, box, options, best?.score) ?? best;
    if (best && trimmed === area) break;
  }
  return best;
}

/**
 * Return a seating without tags that fills the area, for a stage on which nothing else fits.
 * @param {Place[]} places
 * @param {Box} area
 * @param {Size} size
 */
function squeeze(places, area, size) {
  const [from, to] = [union(places.map((place) => boxAround(place, 0.01))), grown(area, -size.timer)];
  const rx = Math.max(1, to.right - to.left) / (from.right - from.left);
  const ry = Math.max(1, to.bottom - to.top) / (from.bottom - from.top);
  const ellipse = { x: to.left - rx * from.left, y: to.top - ry * from.top, rx, ry };
  /** @type {Spot[]} */
  const spots = places.map(({ id, x, y }) => ({
    id,
    x: ellipse.x + x * rx,
    y: ellipse.y + y * ry,
    side: "below",
    caption: "above",
    tag: boxAround({ x: 0, y: 0 }, 0),
  }));
  return { ellipse, spots };
}

/**
 * @param {string[]} ids all servers, in the order of the ring
 * @param {string[][]} sides the sides of the partition, or one list of all servers
 * @param {Space} space
 * @returns {Ring}
 */
export function ringLayout(ids, sides, space) {
  const { width, height, top = 0, obstacles = [], audience = "normal", dropped = new Map() } = space;
  const { lines = 2, hasStrip = true, room = 0 } = space;
  // The servers are centred above a control that spans the bottom of the stage.
  const floors = obstacles.filter((box) => box.right - box.left > FLOOR_SHARE * width && box.top > height / 2);
  const bottom = Math.min(height, ...floors.map((box) => box.top));
  const area = grown({ left: 0, right: width, top, bottom }, -MARGIN);
  const places = placesOf(ids, sides, dropped);
  // A partition changes as little as it can of the connected cluster's picture.
  const connected = sides.length > 1 ? ringLayout(ids, [ids], space) : undefined;
  const isWide = audience === "projector" && width > WIDE_RATIO * height;
  const sizes = sizesFor(ids.length, { lines, hasStrip, room }, audience).map((size) => ({ ...size, isWide }));
  /**
   * @param {Size} size
   * @param {{ellipse: Ellipse, spots: Spot[]}} seating
   * @returns {Ring}
   */
  const ring = (size, { ellipse, spots }) => {
    const grouped = sides.map((side) => spots.filter(({ id }) => side.includes(id)));
    const ordered = withSpareLines(grouped, { left: 0, right: width, top, bottom: height }, size, obstacles)
      .toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));
    const byId = new Map(ordered.map((spot) => [spot.id, spot]));
    return { ...size, width, height, top, obstacles, ellipse, connected: connected?.ellipse ?? ellipse, spots: byId };
  };
  const padded = obstacles.map((obstacle) => grown(obstacle, MARGIN));
  const allowed = sizes.filter(({ body }) => body <= (connected?.body ?? Infinity));
  const arrangement = space.arranged?.get(partitionKey(sides));
  if (connected && arrangement) {
    for (const size of allowed) {
      const spots = seatArranged(sides, arrangement, area, { size, obstacles: padded, connected });
      if (spots) return ring(size, { ellipse: connected.ellipse, spots });
    }
  }
  for (const size of allowed) {
    const seating = bestSeating(places, area, { size, obstacles: padded, connected: connected?.ellipse });
    if (seating) return ring(size, seating);
  }
  const smallest = sizes[sizes.length - 1];
  const sizeOf = (/** @type {Box} */ box) => (box.right - box.left) * (box.bottom - box.top) ** 2;
  const [free = area] = trimmings(area, obstacles).filter((box) => !obstacles.some((other) => overlaps(box, other)))
    .sort((one, two) => sizeOf(two) - sizeOf(one));
  const seating = squeeze(places.flat(), free, smallest);
  // The timer arcs move closer to the bodies rather than run into each other.
  const gaps = seating.spots.flatMap((one, i) => seating.spots.slice(0, i).map((two) => distance(one, two)));
  const timer = clamp(Math.floor(Math.min(...gaps) / 2), smallest.body + 2, smallest.timer);
  return ring({ ...smallest, timer }, seating);
}

/**
 * Return a ring in which some servers are elsewhere.
 * @param {Ring} ring
 * @param {(spot: Spot) => Point|undefined} place
 * @returns {Ring}
 */
export function withPlaces(ring, place) {
  const spots = [...ring.spots.values()].map((spot) => {
    const at = place(spot);
    return at ? { ...spot, x: at.x, y: at.y } : spot;
  });
  return { ...ring, spots: new Map(spots.map((spot) => [spot.id, spot])) };
}
