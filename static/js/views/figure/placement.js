// Finds the place for a note that is nearest to what it describes, and covers nothing. Pure geometry.

import { clamp, crosses, overlaps, union } from "../stage/geometry.js";

/** @import { Box, Point } from "../stage/geometry.js" */

/**
 * The things that a note points at. It gets one line for each target, to the nearest of that target's boxes.
 * @typedef {Box[][]} Targets
 */

/**
 * @typedef {object} Scene
 * @property {Box[]} panes the areas that a note may lie in
 * @property {Box[]} solid what a note must not cover, and its lines should not cross
 * @property {Box[]} faint what a note should rather not cover
 * @property {Box[]} texts what a line must not cross
 */

/**
 * The place of a note with its lines, and the targets that get its number instead. Without a place, it is drawn under the
 * picture.
 * @typedef {{box: Box|null, lines: [Point, Point][], numbered: Box[]}} Arrangement
 */

/** @typedef {{width: number, height: number}} Size */

const GRID = 8;
/** The side of a square of grid points that the search can rule out together. */
const TILE = 6 * GRID;
const MARGIN = 6;
/** The shortest line that still reads as one. */
const MIN_LINE = 20;
/** The longest line that the eye follows without effort. */
const MAX_LINE = 240;
/** The cost of covering something faint, and of crossing something solid, as the length of a line in pixels. */
const [COVERING, CROSSING] = [400, 60];
/** The cost above which a note is better off under the picture. */
const MAX_COST = 900;

/**
 * Return the short lines between two boxes, the best one first. Where the boxes face each other, it ends at the middle of
 * a side. The others end at the corners, so that they can pass between the cells of a log.
 * @param {Box} from
 * @param {Box} to
 * @returns {[Point, Point][]}
 */
export function shortLines(from, { left, right, top, bottom }) {
  const aims = [[(left + right) / 2, (top + bottom) / 2], [right - 1, bottom - 1], [left + 1, top + 1]];
  return aims.map(([aimX, aimY]) => {
    const x = clamp(aimX, from.left + MARGIN, from.right - MARGIN);
    const y = clamp(aimY, from.top + MARGIN, from.bottom - MARGIN);
    return [{ x, y }, { x: clamp(x, left, right), y: clamp(y, top, bottom) }];
  });
}

/** @param {[Point, Point]} line */
export const lengthOf = ([a, b]) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * @param {[Point, Point]} line
 * @param {Box[]} texts
 */
const isClear = ([a, b], texts) => !texts.some((text) => crosses(a, b, text));

/**
 * Return a line from a note to each target that it can reach without crossing a text.
 * @param {Box} note
 * @param {Targets} targets
 * @param {Box[]} [texts]
 */
export const linesTo = (note, targets, texts = []) =>
  targets.flatMap((boxes) =>
    boxes.flatMap((box) =>
      shortLines(note, box).filter((line) => lengthOf(line) <= MAX_LINE && isClear(line, texts)).slice(0, 1)
    ).sort((a, b) => lengthOf(a) - lengthOf(b)).slice(0, 1)
  );

/**
 * Return whether a box lies in the panes, and covers nothing solid.
 * @param {Box} box
 * @param {Scene} scene
 */
export function isFree(box, { panes, solid }) {
  const isInside = (/** @type {number} */ x, /** @type {number} */ y) =>
    panes.some(({ left, right, top, bottom }) => left <= x && x <= right && top <= y && y <= bottom);
  const hasCornersInside = (/** @type {number} */ x) => isInside(x, box.top - 2) && isInside(x, box.bottom + 2);
  return hasCornersInside(box.left - MARGIN) && hasCornersInside(box.right + MARGIN) &&
    !solid.some((other) => overlaps(box, other, MARGIN));
}

/**
 * @param {Box} box
 * @param {[Point, Point][]} lines
 * @param {Scene} scene
 */
function clutter(box, lines, { solid, faint }) {
  const crossings = lines.flatMap(([a, b]) => {
    // The line may touch its own target.
    const end = { left: b.x - 3, right: b.x + 3, top: b.y - 3, bottom: b.y + 3 };
    return solid.filter((other) => !overlaps(other, end) && crosses(a, b, other));
  });
  const covered = faint.filter((other) => overlaps(box, other, MARGIN)).length;
  return CROSSING * crossings.length + COVERING * covered;
}

/**
 * Return the cost of a note's shape and of the lengths of its lines.
 * @param {number} rank
 * @param {number[]} lengths
 */
const costOf = (rank, lengths) =>
  lengths.reduce((sum, length) => sum + Math.max(1.5 * MIN_LINE, length), MIN_LINE * rank);

/**
 * @param {Box} a
 * @param {Box} b
 */
export const gapBetween = (a, b) =>
  Math.hypot(Math.max(0, a.left - b.right, b.left - a.right), Math.max(0, a.top - b.bottom, b.top - a.bottom));

/**
 * Return a lower bound of the cost of any note in an area.
 * @param {Box} area
 * @param {number} rank
 * @param {Targets} targets
 */
function minCostIn(area, rank, targets) {
  const gaps = targets.map((boxes) => Math.min(...boxes.map((target) => gapBetween(area, target))));
  return Math.max(...gaps) > MAX_LINE ? Infinity : costOf(rank, gaps);
}

/**
 * Yield the boxes of a size whose corners are on a grid, and which lie in an area.
 * @param {Box} area
 * @param {Size} size
 * @param {number} step
 */
export function* boxesIn(area, { width, height }, step) {
  for (let x = area.left; x + width < area.right; x += step) {
    for (let y = area.top; y + height < area.bottom; y += step) {
      yield { left: x, right: x + width, top: y, bottom: y + height };
    }
  }
}

/**
 * Divide the places for a note into tiles, sorted by a lower bound of their cost.
 * @param {Size[]} sizes
 * @param {Targets} targets
 * @param {Box[]} panes
 */
function tilesOf(sizes, targets, panes) {
  const [left, top] = [Math.min(...panes.map((p) => p.left)) + MARGIN, Math.min(...panes.map((p) => p.top)) + 2];
  const [right, bottom] = [Math.max(...panes.map((p) => p.right)), Math.max(...panes.map((p) => p.bottom))];
  const tiles = sizes.flatMap((size, rank) =>
    Array.from(boxesIn({ left, top, right, bottom }, size, TILE), (box) => {
      const area = { ...box, right: Math.min(right, box.right + TILE), bottom: Math.min(bottom, box.bottom + TILE) };
      return { area, rank, minCost: minCostIn(area, rank, targets) };
    })
  );
  return tiles.filter(({ minCost }) => minCost < Infinity).sort((a, b) => a.minCost - b.minCost);
}

/**
 * Return the best free box from which a note reaches all its targets, or null if there is none.
 * @param {Size[]} sizes the shapes that the note can have, the preferred one first
 * @param {Targets} targets
 * @param {Scene} scene
 * @returns {Box|null}
 */
export function placeNote(sizes, targets, scene) {
  const near = targets.flat();
  const found = [];
  let lowest = MAX_COST;
  for (const { area, rank, minCost } of tilesOf(sizes, targets, scene.panes)) {
    if (minCost > lowest) break;
    const nearby = { ...scene, solid: scene.solid.filter((other) => overlaps(area, other, MARGIN)) };
    // No line leaves the box around the tile and the targets.
    const reach = union([area, ...near]);
    const texts = scene.texts.filter((text) => overlaps(reach, text, MARGIN));
    for (const box of boxesIn(area, sizes[rank], GRID)) {
      if (near.some((target) => overlaps(box, target, MIN_LINE / 2)) || !isFree(box, nearby)) continue;
      if (minCostIn(box, rank, targets) > lowest) continue;
      const lines = linesTo(box, targets, texts);
      const cost = costOf(rank, lines.map(lengthOf));
      if (cost > lowest || lines.length < targets.length) continue;
      const total = cost + clutter(box, lines, scene);
      if (total <= lowest) found.push({ box, rank, cost, total });
      lowest = Math.min(lowest, total);
    }
  }
  found.sort((a, b) =>
    a.total - b.total || a.cost - b.cost || a.rank - b.rank || a.box.left - b.box.left || a.box.top - b.box.top
  );
  return found[0]?.box ?? null;
}

/**
 * @param {Box} pane
 * @param {Box} box
 */
const hasCentreOf = (pane, { left, right, top, bottom }) =>
  overlaps(pane, {
    left: (left + right) / 2,
    right: (left + right) / 2,
    top: (top + bottom) / 2,
    bottom: (top + bottom) / 2,
  });

/**
 * Place a note in the pane of one of its targets, with lines to as many of them as possible.
 * @param {(isNumbered: boolean) => Size[]} measure returns the note's shapes, with or without its number
 * @param {Targets} all
 * @param {Scene} scene
 * @returns {Arrangement}
 */
export function arrangeNote(measure, all, scene) {
  const targets = all.filter((boxes) => boxes.length > 0);
  const subsets = targets.length > 1 ? [targets, ...targets.map((boxes) => [boxes])] : targets.map((boxes) => [boxes]);
  for (const lined of subsets) {
    const pane = scene.panes.find((each) => lined.flat().every((box) => hasCentreOf(each, box)));
    const numbered = targets.filter((boxes) => !lined.includes(boxes)).map(([box]) => box);
    const box = pane && placeNote(measure(numbered.length > 0), lined, { ...scene, panes: [pane] });
    if (box) return { box, lines: linesTo(box, lined, scene.texts), numbered };
  }
  return { box: null, lines: [], numbered: targets.map(([box]) => box) };
}

/**
 * Return whether a note and its lines are still out of the way of everything.
 * @param {Arrangement} arrangement
 * @param {Scene} scene
 */
export const isUsable = ({ box, lines }, scene) =>
  !box || (isFree(box, scene) && lines.every((line) => isClear(line, scene.texts)));

/**
 * Return the box on the edge of a target where a note's number hides least, and add it to the scene's texts.
 * @param {Box} target
 * @param {number} size
 * @param {Scene} scene
 */
export function placeNumber({ left, right, top, bottom }, size, { texts, panes }) {
  // A number at the corner of a large target is mostly inside it, so that it does not seem to belong to a neighbour.
  const places = (right - left > 1.5 * size ? [-.2, 0, .25, .5] : [.25, .5, .7]).flatMap((outside) => {
    const [gap, middleX, middleY] = [outside * size, (left + right) / 2, (top + bottom) / 2];
    const centres = [top - gap, bottom + gap, middleY].flatMap((y) =>
      [right + gap, left - gap, middleX].map((x) => ({ x, y }))
    );
    return centres.slice(0, -1).map(({ x, y }) => ({
      left: x - size / 2,
      right: x + size / 2,
      top: y - size / 2,
      bottom: y + size / 2,
    }));
  });
  /** @param {Box} box */
  const hidden = (box) =>
    texts.reduce((sum, text) => {
      // A line of text has space above and below its letters.
      const space = (text.bottom - text.top) / 5;
      const width = Math.min(box.right, text.right) - Math.max(box.left, text.left);
      const height = Math.min(box.bottom, text.bottom - space) - Math.max(box.top, text.top + space);
      return sum + Math.max(0, width) * Math.max(0, height);
    }, panes.some((pane) => box.left >= pane.left && box.right <= pane.right) ? 0 : size * size);
  const best = places.reduce((one, other) => hidden(other) < hidden(one) ? other : one);
  texts.push(best);
  return best;
}
