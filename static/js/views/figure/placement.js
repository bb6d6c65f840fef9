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
  const corners = [box.left - MARGIN, box.right + MARGIN].flatMap((x) => [[x, box.top - 2], [x, box.bottom + 2]]);
  return corners.every(([x, y]) => isInside(x, y)) && !solid.some((other) => overlaps(box, other, MARGIN));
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
 * Return the best free box for a note, or null if there is none.
 * @param {{width: number, height: number}[]} sizes the shapes that the note can have, the preferred one first
 * @param {Targets} targets
 * @param {Scene} scene
 * @returns {Box|null}
 */
export function placeNote(sizes, targets, scene) {
  const [left, top] = [Math.min(...scene.panes.map((p) => p.left)), Math.min(...scene.panes.map((p) => p.top))];
  const [right, bottom] = [Math.max(...scene.panes.map((p) => p.right)), Math.max(...scene.panes.map((p) => p.bottom))];
  const near = targets.flat();
  const candidates = [];
  for (const [rank, { width, height }] of sizes.entries()) {
    for (let x = left + MARGIN; x + width < right; x += GRID) {
      for (let y = top + 2; y + height < bottom; y += GRID) {
        const box = { left: x, right: x + width, top: y, bottom: y + height };
        if (near.some((target) => overlaps(box, target, MIN_LINE / 2))) continue;
        const lines = linesTo(box, targets);
        const cost = lines.reduce((sum, line) => sum + Math.max(1.5 * MIN_LINE, lengthOf(line)), MIN_LINE * rank);
        candidates.push({ box, lines, cost });
      }
    }
  }
  let best = { box: /** @type {Box|null} */ (null), cost: Infinity };
  for (const { box, lines, cost } of candidates.sort((a, b) => a.cost - b.cost)) {
    if (cost >= best.cost) break;
    const total = isFree(box, scene) ? cost + clutter(box, lines, scene) : Infinity;
    if (total < best.cost) best = { box, cost: total };
  }
  return best.box;
}
