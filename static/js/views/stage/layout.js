// The positions of the servers. A connected cluster is one ring. In a partition, each side has a ring in its own part of the stage.
// The servers are as large as the stage allows. Pure functions.

/** @import { Box, Point } from "./geometry.js" */
/** @import { Seating, Spot } from "./seating.js" */
/** @import { Audience, Size } from "./sizes.js" */

import { centroid, grown, overlaps, union } from "./geometry.js";
import { arrangementsOf, extentOf, seat } from "./seating.js";
import { captionLines, captionWidth, LEADING, sizesFor } from "./sizes.js";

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
 * @property {ReadonlyMap<string, Point>} [dropped] where the user dropped servers, as fractions of the stage's size
 */

/**
 * @typedef {Size & {width: number, height: number, top: number, obstacles: Box[], spots: Map<string, Spot>}} Ring
 * `spots` is in the order of the servers' names.
 */

/**
 * @typedef {{ids: string[], anchor: Point, near?: Point, isMain: boolean}} Group `anchor` is its direction from the
 *   middle of the stage
 */

/** The minimum gap to the edge of the stage. */
const MARGIN = 8;
/** The share of the stage's width above which no server fits beside a control. */
const FLOOR_SHARE = 0.85;
/** The padding between a side's outline and its servers, relative to the body's radius. */
const PADDING = 0.36;
/** The gap between two sides, relative to the body's radius. */
const CHANNEL = 0.9;
/** The ratio of width to height above which a projector's ring becomes a flat oval, as it does in a figure. */
const WIDE_RATIO = 2.6;
/** The shares of the stage that are tried for the first of two parts, relative to its weight. */
const BIASES = [1, 0.7, 1.4];

/**
 * Return the directions of evenly spaced servers.
 * @param {string[]} ids
 * @param {number} [first] the first one's angle
 */
function evenly(ids, first = -Math.PI / 2) {
  return ids.map((id, i) => {
    const angle = first + 2 * Math.PI * i / ids.length;
    return ids.length === 1 ? { id, x: 0, y: 0 } : { id, x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/**
 * Return the directions to try for a group: an even ring with a corner or an edge at the top, turned so that its
 * servers move least.
 * @param {Group} group
 * @param {ReturnType<typeof evenly>} home the directions in the connected cluster
 */
function directionsFor({ ids }, home) {
  const own = home.filter(({ id }) => ids.includes(id));
  // A large ring may turn by half a seat, which puts an edge at the top and saves height.
  if (ids.length === home.length) {
    return ids.length > 5 ? [own, evenly(ids, -Math.PI / 2 - Math.PI / ids.length)] : [own];
  }
  const middle = centroid(own);
  /** @param {ReturnType<typeof evenly>} turned */
  const likeness = (turned) =>
    turned.reduce((sum, { x, y }, i) => sum + x * (own[i].x - middle.x) + y * (own[i].y - middle.y), 0);
  const step = 2 * Math.PI / ids.length;
  const turns = [-Math.PI / 2, step / 2 - Math.PI / 2].map((first) =>
    ids.map((_, i) => evenly(ids, first + i * step)).reduce((best, one) => likeness(one) > likeness(best) ? one : best)
  );
  return turns.slice(0, ids.length);
}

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
 * Return the space between a side's servers and its outline: at the top, which has the caption, and elsewhere.
 * @param {Size} size
 */
function insetsOf(size) {
  const padding = PADDING * size.body;
  return { padding, top: padding + captionLines(size) * LEADING * size.fonts.line + (size.lines < 0 ? 0 : 4) };
}

/**
 * Return the outline of a partition's side, and the place of its caption.
 * @param {Spot[]} spots
 * @param {Size} size
 * @returns {{outline: Box, caption: Box}}
 */
export function frameOf(spots, size) {
  const inside = union(spots.map((spot) => extentOf(spot, size.timer)));
  const { padding, top } = insetsOf(size);
  const middle = (inside.left + inside.right) / 2;
  return {
    outline: { ...grown(inside, padding), top: inside.top - top },
    caption: {
      left: middle - captionWidth(size) / 2,
      right: middle + captionWidth(size) / 2,
      top: inside.top - top + padding,
      bottom: inside.top,
    },
  };
}

/**
 * Return the best seating of a group in its part of the stage, or null if it does not fit.
 * @param {Group} group
 * @param {ReturnType<typeof arrangementsOf>} arrangements
 * @param {Box} part
 * @param {ReturnType<typeof evenly>} home
 * @param {Size} size
 * @param {Box[]} obstacles
 */
function seatGroup(group, arrangements, part, home, size, obstacles) {
  const isSide = group.ids.length < home.length;
  const { padding, top } = isSide ? insetsOf(size) : { padding: 0, top: 0 };
  const options = { size, obstacles, near: group.near };
  /** @type {Seating|null} */
  let best = null;
  for (const trimmed of trimmings(part, obstacles)) {
    // A connected cluster stays in the middle, under the lines that describe it.
    const inset = Math.max(trimmed.left - part.left, part.right - trimmed.right);
    const box = isSide || size.lines < 0 ? trimmed : { ...trimmed, left: part.left + inset, right: part.right - inset };
    for (const arrangement of arrangements) {
      const found = seat(arrangement, { ...grown(box, -padding), top: box.top + top }, options);
      if (!found || found.score <= (best?.score ?? 0)) continue;
      const covered = isSide && frameOf(found.spots, size)[group.isMain ? "caption" : "outline"];
      if (!covered || !obstacles.some((obstacle) => overlaps(covered, obstacle, -0.1))) {
        best = found;
      }
    }
    if (best && trimmed === part && (isSide || size.hasStrip || size.room > 0)) break;
  }
  return best;
}

/**
 * Return a group's claim on the stage's area.
 * @param {Group[]} groups
 */
const weightOf = (groups) => groups.reduce((sum, { ids }) => sum + 0.8 + 0.6 * ids.length, 0);

/**
 * Divide a box among groups, as in a treemap. The groups keep the order of their anchors.
 * @param {Group[]} groups
 * @param {Box} box
 * @param {number} channel
 * @param {"x"|"y"} [axis] the axis of the first division; the default is the longer one
 * @param {number} [bias]
 * @returns {[Group, Box][]}
 */
function divide(groups, box, channel, axis = box.right - box.left >= box.bottom - box.top ? "x" : "y", bias = 1) {
  if (groups.length === 1) return [[groups[0], box]];
  // Of two groups with the same anchor, the smaller one comes first.
  const sorted = groups.toSorted((a, b) =>
    Math.round(100 * (a.anchor[axis] - b.anchor[axis])) || a.ids.length - b.ids.length
  );
  const imbalance = (/** @type {number} */ count) => Math.abs(2 * weightOf(sorted.slice(0, count)) - weightOf(groups));
  const count = sorted.map((_, i) => i).slice(1).reduce((best, i) => imbalance(i) < imbalance(best) ? i : best);
  const [first, second] = [sorted.slice(0, count), sorted.slice(count)];
  const share = bias * weightOf(first) / (bias * weightOf(first) + weightOf(second));
  const [from, to] = axis === "x" ? /** @type {const} */ (["left", "right"]) : /** @type {const} */ (["top", "bottom"]);
  const at = box[from] + share * (box[to] - box[from]);
  return [
    ...divide(first, { ...box, [to]: at - channel / 2 }, channel),
    ...divide(second, { ...box, [from]: at + channel / 2 }, channel),
  ];
}

/**
 * Return the spots of all servers in one size, or null if they do not fit.
 * @param {Group[]} groups
 * @param {Box} area
 * @param {ReturnType<typeof evenly>} home
 * @param {Size} size
 * @param {Box[]} obstacles
 */
function seatAll(groups, area, home, size, obstacles) {
  const arrangements = groups.map((group) => directionsFor(group, home).flatMap((to) => arrangementsOf(to, size)));
  /**
   * @param {Group} group
   * @param {Box} part
   */
  const seatIn = (group, part) => seatGroup(group, arrangements[groups.indexOf(group)], part, home, size, obstacles);
  if (groups.length === 1) return seatIn(groups[0], area)?.spots ?? null;
  /** @type {{spots: Spot[]|null, score: number}} */
  let best = { spots: null, score: 0 };
  const dropped = groups.find(({ near }) => near)?.anchor;
  for (const axis of /** @type {const} */ (["x", "y"])) {
    // A server should stay on the side to which it was dragged.
    const preference = dropped ? 1 + Math.abs(dropped[axis]) / 3 : 1;
    for (const bias of BIASES) {
      const parts = divide(groups, area, CHANNEL * size.body, axis, bias);
      /** @type {Seating[]} */
      const seatings = [];
      for (const [group, part] of parts) {
        const seating = seatIn(group, part);
        if (!seating) break;
        seatings.push(seating);
      }
      const score = preference * seatings.reduce((sum, { score, spots }) => sum + score * spots.length, 0);
      if (seatings.length === parts.length && score > best.score) {
        best = { spots: seatings.flatMap(({ spots }) => spots), score };
      }
    }
  }
  return best.spots;
}

/**
 * Return whether a side is larger than all others. It then has no outline.
 * @param {string[]} side
 * @param {string[][]} sides
 */
export const isMainSide = (side, sides) => sides.every((other) => other === side || other.length < side.length);

/**
 * @param {string[]} ids all servers, in the order of the ring
 * @param {string[][]} sides the sides of the partition, or one list of all servers
 * @param {Space} space
 * @returns {Ring}
 */
export function ringLayout(ids, sides, space) {
  const { width, height, top = 0, obstacles = [], audience = "normal", dropped = new Map() } = space;
  const { lines = 2, hasStrip = true, room = 0 } = space;
  const home = evenly(ids);
  // The servers are centred above a control that spans the bottom of the stage.
  const floors = obstacles.filter((box) => box.right - box.left > FLOOR_SHARE * width && box.top > height / 2);
  const bottom = Math.min(height, ...floors.map((box) => box.top));
  const area = grown({ left: 0, right: width, top, bottom }, -MARGIN);
  const groups = sides.map((side) => {
    const isMain = isMainSide(side, sides);
    const drop = isMain ? undefined : side.map((id) => dropped.get(id)).find(Boolean);
    return {
      ids: ids.filter((id) => side.includes(id)),
      anchor: drop ? { x: 2 * drop.x - 1, y: 2 * drop.y - 1 } : centroid(home.filter(({ id }) => side.includes(id))),
      near: drop && { x: drop.x * width, y: drop.y * height },
      isMain,
    };
  });
  // The main side stays between the servers that were dragged away from it.
  if (groups.some(({ near }) => near)) { for (const group of groups) if (group.isMain) group.anchor = { x: 0, y: 0 }; }
  const isWide = audience === "projector" && width > WIDE_RATIO * height;
  const sizes = sizesFor(ids.length, { lines, hasStrip, room }, audience).map((size) => ({ ...size, isWide }));
  /**
   * @param {Size} size
   * @param {Spot[]} spots
   * @returns {Ring}
   */
  const ring = (size, spots) => {
    const ordered = spots.toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));
    return { ...size, width, height, top, obstacles, spots: new Map(ordered.map((spot) => [spot.id, spot])) };
  };
  const padded = obstacles.map((obstacle) => grown(obstacle, MARGIN));
  for (const size of sizes) {
    const spots = seatAll(groups, area, home, size, padded);
    if (spots) return ring(size, spots);
  }
  // The stage is too small for anything but one ring of the smallest servers.
  const smallest = sizes[sizes.length - 1];
  const [rx, ry] = [width, height].map((length) => Math.max(0, length / 2 - smallest.timer));
  const tag = { left: 0, right: 0, top: 0, bottom: 0 };
  return ring(
    smallest,
    home.map(({ id, x, y }) => ({ id, x: width / 2 + x * rx, y: height / 2 + y * ry, side: "below", tag })),
  );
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
