// Finds the place for a note that is nearest to what it describes, and covers nothing. Pure geometry.

import { clamp, crosses, overlaps } from "../stage/geometry.js";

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
 */

const GRID = 8;
/** The side of a square of grid points that the search can rule out together. */
const TILE = 6 * GRID;
const MARGIN = 6;
/** The shortest line that still reads as one. */
const MIN_LINE = 20;
/** What it costs to cover something faint, and to cross something solid or the edge of a pane, as the length of a line in pixels. */
const [COVERING, CROSSING] = [160, 90];

/**
 * Return the shortest line between two boxes. Where they face each other, it starts at the middle of the overlap.
 * @param {Box} from
 * @param {Box} to
 * @returns {[Point, Point]}
 */
function shortestLine(from, to) {
  const x = clamp((to.left + to.right) / 2, from.left + MARGIN, from.right - MARGIN);
  const y = clamp((to.top + to.bottom) / 2, from.top + MARGIN, from.bottom - MARGIN);
  return [{ x, y }, { x: clamp(x, to.left, to.right), y: clamp(y, to.top, to.bottom) }];
}

/** @param {[Point, Point]} line */
const lengthOf = ([a, b]) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * Return the lines from a note to its targets.
 * @param {Box} note
 * @param {Targets} targets
 */
export const linesTo = (note, targets) =>
  targets.filter((boxes) => boxes.length > 0).map((boxes) =>
    boxes.map((box) => shortestLine(note, box)).reduce((best, line) => lengthOf(line) < lengthOf(best) ? line : best)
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
function clutter(box, lines, { panes, solid, faint }) {
  const crossings = lines.flatMap(([a, b]) => {
    // What the line ends on is its target.
    const end = { left: b.x - 3, right: b.x + 3, top: b.y - 3, bottom: b.y + 3 };
    return solid.filter((other) => !overlaps(other, end) && crosses(a, b, other));
  });
  const straddled = panes.filter((pane) => overlaps(box, pane)).length - 1;
  const covered = faint.filter((other) => overlaps(box, other, MARGIN)).length;
  return CROSSING * (crossings.length + straddled) + COVERING * covered;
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
const gapBetween = (a, b) =>
  Math.hypot(Math.max(0, a.left - b.right, b.left - a.right), Math.max(0, a.top - b.bottom, b.top - a.bottom));

/**
 * Yield the boxes of a size whose corners are on a grid, and which lie in an area.
 * @param {Box} area
 * @param {{width: number, height: number}} size
 * @param {number} step
 */
function* boxesIn(area, { width, height }, step) {
  for (let x = area.left; x + width < area.right; x += step) {
    for (let y = area.top; y + height < area.bottom; y += step) {
      yield { left: x, right: x + width, top: y, bottom: y + height };
    }
  }
}

/**
 * Divide the places for a note into tiles, sorted by a lower bound of their cost.
 * @param {{width: number, height: number}[]} sizes
 * @param {Targets} targets
 * @param {Box[]} panes
 */
function tilesOf(sizes, targets, panes) {
  const [left, top] = [Math.min(...panes.map((p) => p.left)) + MARGIN, Math.min(...panes.map((p) => p.top)) + 2];
  const [right, bottom] = [Math.max(...panes.map((p) => p.right)), Math.max(...panes.map((p) => p.bottom))];
  const shown = targets.filter((boxes) => boxes.length > 0);
  const tiles = sizes.flatMap((size, rank) =>
    Array.from(boxesIn({ left, top, right, bottom }, size, TILE), (box) => {
      const area = { ...box, right: Math.min(right, box.right + TILE), bottom: Math.min(bottom, box.bottom + TILE) };
      const gaps = shown.map((boxes) => Math.min(...boxes.map((target) => gapBetween(area, target))));
      return { area, rank, minCost: costOf(rank, gaps) };
    })
  );
  return tiles.sort((a, b) => a.minCost - b.minCost);
}

/**
 * Return the best free box for a note, or null if there is none.
 * @param {{width: number, height: number}[]} sizes the shapes that the note can have, the preferred one first
 * @param {Targets} targets
 * @param {Scene} scene
 * @returns {Box|null}
 */
export function placeNote(sizes, targets, scene) {
  const near = targets.flat();
  const found = [];
  let lowest = Infinity;
  for (const { area, rank, minCost } of tilesOf(sizes, targets, scene.panes)) {
    if (minCost > lowest) break;
    for (const box of boxesIn(area, sizes[rank], GRID)) {
      if (near.some((target) => overlaps(box, target, MIN_LINE / 2)) || !isFree(box, scene)) continue;
      const lines = linesTo(box, targets);
      const cost = costOf(rank, lines.map(lengthOf));
      if (cost > lowest) continue;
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
