// Finds the place for a decision's label that is near its marks and hides least. Pure geometry.

import { crosses, overlaps } from "../stage/geometry.js";
import { boxesIn, gapBetween, lengthOf, shortLines } from "./placement.js";

/**
 * @import { Box, Point } from "../stage/geometry.js"
 * @import { Scene, Size, Targets } from "./placement.js"
 */

const [COARSE, FINE] = [12, 3];
/** The distance that a label keeps from marks and from other labels. */
const MARGIN = 7;
/** A longer line would cross too much of the picture. */
const MAX_LINE = 330;
/** The cost of a pane in which nothing is marked. */
const OTHER_PANE = 300;
/** The cost of covering anything solid, which is worse than any distance. */
const COVERING = 1000;
/** The costs, as pixels of distance, of each narrower shape, and of hiding a square pixel of something solid or faint. */
const [NARROWER, SOLID, FAINT] = [14, .6, .004];

/**
 * Return the area of some boxes that a label hides.
 * @param {Box} label
 * @param {Box[]} boxes
 */
function hiddenArea(label, boxes) {
  let area = 0;
  for (const { left, right, top, bottom } of boxes) {
    const width = Math.min(label.right, right) - Math.max(label.left, left);
    const height = Math.min(label.bottom, bottom) - Math.max(label.top, top);
    if (width > 0 && height > 0) area += width * height;
  }
  return area;
}

/**
 * Return the mean distance of a box from the nearest box of each target.
 * @param {Box} box
 * @param {Targets} targets
 */
function distanceOf(box, targets) {
  let sum = 0;
  for (const boxes of targets) {
    let least = Infinity;
    for (const target of boxes) least = Math.min(least, gapBetween(box, target));
    sum += least;
  }
  return sum / Math.max(1, targets.length);
}

/**
 * Search a coarse grid, and then a fine one around its best place.
 * @param {Size[]} sizes
 * @param {Targets} targets
 * @param {Omit<Scene, "texts">} scene
 * @param {Box[]} kept
 * @returns {Box|null}
 */
function findPlace(sizes, targets, { panes, solid, faint }, kept) {
  let best = /** @type {{box: Box, pane: Box, size: Size, base: number}|null} */ (null);
  let lowest = Infinity;
  /** @type {(area: Box, pane: Box, size: Size, base: number, grid: number) => void} */
  const search = (area, pane, size, base, grid) => {
    const [hard, soft] = [solid, faint].map((boxes) => boxes.filter((other) => overlaps(area, other)));
    for (const box of boxesIn(area, size, grid)) {
      const cost = base + distanceOf(box, targets);
      if (cost >= lowest || kept.some((other) => overlaps(box, other, MARGIN))) continue;
      const hidden = hiddenArea(box, hard);
      const total = cost + (hidden > 0 ? COVERING : 0) + SOLID * hidden + FAINT * hiddenArea(box, soft);
      if (total < lowest) [best, lowest] = [{ box, pane, size, base }, total];
    }
  };
  const isMarked = (/** @type {Box} */ pane) => targets.flat().some((target) => overlaps(pane, target));
  for (const outer of panes.toSorted((a, b) => Number(isMarked(b)) - Number(isMarked(a)))) {
    const pane = { ...outer, left: outer.left + 3, right: outer.right - 2, top: outer.top + 2 };
    const away = isMarked(outer) ? 0 : OTHER_PANE;
    if (away < lowest) sizes.forEach((size, rank) => search(pane, pane, size, away + NARROWER * rank, COARSE));
  }
  if (!best) return null;
  const { box, pane, size, base } = best;
  const around = {
    left: Math.max(pane.left, box.left - COARSE),
    right: Math.min(pane.right, box.right + COARSE),
    top: Math.max(pane.top, box.top - COARSE),
    bottom: Math.min(pane.bottom, box.bottom + COARSE),
  };
  search(around, pane, size, base, FINE);
  return best.box;
}

/**
 * Return the best place for a label, and its lines. Return null only if no pane has room beside the marks.
 * @param {Size[]} sizes the shapes that the label can have, the preferred one first
 * @param {Targets} all
 * @param {Scene} scene
 * @param {Box[]} kept what the label must not cover
 * @returns {{box: Box, lines: [Point, Point][]}|null}
 */
export function placeLabel(sizes, all, { panes, solid, faint }, kept) {
  // A target may have scrolled out of its pane.
  const isInPane = (/** @type {Box} */ target) => panes.some((pane) => overlaps(pane, target));
  const targets = all.map((boxes) => boxes.filter(isInPane)).filter((boxes) => boxes.length > 0);
  const box = findPlace(sizes, targets, { panes, solid, faint }, kept);
  if (!box) return null;
  const nearest = (/** @type {Box[]} */ boxes) =>
    boxes.map((target) => shortLines(box, target)[0]).reduce((a, b) => lengthOf(b) < lengthOf(a) ? b : a);
  // The marks are framed anyway, so a line that would strike something out is left out.
  const isClear = (/** @type {[Point, Point]} */ [from, to]) => {
    const end = { left: to.x, right: to.x, top: to.y, bottom: to.y };
    return ![...solid, ...kept].some((other) => !overlaps(other, end, MARGIN) && crosses(from, to, other));
  };
  return { box, lines: targets.map(nearest).filter((line) => lengthOf(line) <= MAX_LINE && isClear(line)) };
}
