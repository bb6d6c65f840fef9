// Finds the place for a decision's label that is near its marks and hides least. Pure geometry.

import { crosses, overlaps } from "../stage/geometry.js";
import { boxesIn, gapBetween, lengthOf, shortLines } from "./placement.js";

/**
 * @import { Box, Point } from "../stage/geometry.js"
 * @import { Scene, Size, Targets } from "./placement.js"
 */

const GRID = 8;
/** The distance that a label keeps from marks and from other labels. */
const MARGIN = 7;
/** A longer line would cross too much of the picture. */
const MAX_LINE = 330;
/** The cost of a pane in which nothing is marked. */
const OTHER_PANE = 300;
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
  const distanceOf = (/** @type {Box} */ box) =>
    targets.reduce((sum, boxes) => sum + Math.min(...boxes.map((target) => gapBetween(box, target))), 0) /
    Math.max(1, targets.length);
  const places = panes.flatMap((pane) => {
    const area = { ...pane, left: pane.left + 3, right: pane.right - 2, top: pane.top + 2 };
    const away = targets.flat().some((target) => overlaps(pane, target)) ? 0 : OTHER_PANE;
    return sizes.flatMap((size, rank) =>
      Array.from(boxesIn(area, size, GRID), (box) => ({ box, cost: away + distanceOf(box) + NARROWER * rank }))
    );
  }).sort((a, b) => a.cost - b.cost);
  /** @type {Box|null} */
  let best = null;
  let lowest = Infinity;
  for (const { box, cost } of places) {
    if (cost >= lowest) break;
    if (kept.some((other) => overlaps(box, other, MARGIN))) continue;
    const total = cost + SOLID * hiddenArea(box, solid) + FAINT * hiddenArea(box, faint);
    if (total < lowest) [best, lowest] = [box, total];
  }
  const box = best;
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
