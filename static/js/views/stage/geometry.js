// Points, boxes and convex hulls. All lengths are in SVG pixels.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {{left: number, right: number, top: number, bottom: number}} Box */

/**
 * @param {number} value
 * @param {number} low
 * @param {number} high
 */
export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/**
 * @param {Point} a
 * @param {Point} b
 */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * @param {Point[]} points
 * @returns {Point}
 */
export const centroid = (points) => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
});

/**
 * @param {Point} centre
 * @param {number} x half the width
 * @param {number} [y] half the height
 * @returns {Box}
 */
export const boxAround = (centre, x, y = x) => ({
  left: centre.x - x,
  right: centre.x + x,
  top: centre.y - y,
  bottom: centre.y + y,
});

/**
 * @param {Box} box
 * @param {Point} by
 * @returns {Box}
 */
export const shifted = ({ left, right, top, bottom }, { x, y }) => ({
  left: left + x,
  right: right + x,
  top: top + y,
  bottom: bottom + y,
});

/**
 * @param {Box} box
 * @param {number} by
 * @returns {Box}
 */
export const grown = ({ left, right, top, bottom }, by) => ({
  left: left - by,
  right: right + by,
  top: top - by,
  bottom: bottom + by,
});

/**
 * @param {Box} box
 * @param {Box} outer
 */
export const isInside = (box, outer) =>
  box.left >= outer.left && box.right <= outer.right && box.top >= outer.top && box.bottom <= outer.bottom;

/**
 * @param {Box[]} boxes
 * @returns {Box}
 */
export const union = (boxes) => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  right: Math.max(...boxes.map(({ right }) => right)),
  top: Math.min(...boxes.map(({ top }) => top)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
});

/**
 * Return whether a box touches a disc.
 * @param {Box} box
 * @param {Point} centre
 * @param {number} radius
 */
export function touches(box, centre, radius) {
  const across = Math.max(box.left - centre.x, 0, centre.x - box.right);
  const along = Math.max(box.top - centre.y, 0, centre.y - box.bottom);
  return across * across + along * along < radius * radius;
}

/**
 * @param {Box} a
 * @param {Box} b
 * @param {number} [gap]
 */
export const overlaps = (a, b, gap = 0) =>
  a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom + gap && b.top < a.bottom + gap;

/**
 * Return whether the segment from `a` to `b` passes through a box.
 * @param {Point} a
 * @param {Point} b
 * @param {Box} box
 */
export function crosses(a, b, box) {
  const { left, right, top, bottom } = box;
  if (Math.max(a.x, b.x) <= left || Math.min(a.x, b.x) >= right) return false;
  if (Math.max(a.y, b.y) <= top || Math.min(a.y, b.y) >= bottom) return false;
  const isLeft = (/** @type {number} */ x, /** @type {number} */ y) => turn(a, b, { x, y }) > 0;
  const side = isLeft(left, top);
  return isLeft(right, bottom) !== side || isLeft(right, top) !== side || isLeft(left, bottom) !== side;
}

/**
 * Return the point of the segment from `a` to `b` that is nearest to `point`.
 * @param {Point} point
 * @param {Point} a
 * @param {Point} b
 */
export function nearestOnSegment(point, a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const part = clamp(((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return { x: a.x + dx * part, y: a.y + dy * part };
}

/**
 * @param {Point} o
 * @param {Point} a
 * @param {Point} b
 */
const turn = (o, a, b) => (a.x - o.x) * (b.y - o.y) - (a.y - o.y) * (b.x - o.x);

/**
 * Return the corners of the convex hull, by Andrew's monotone chain.
 * @param {Point[]} points
 */
export function hull(points) {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  /** @param {Point[]} side */
  const half = (side) => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of side) {
      while (chain.length >= 2 && turn(chain[chain.length - 2], chain[chain.length - 1], point) <= 0) chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };
  return points.length < 3 ? sorted : [...half(sorted), ...half(sorted.toReversed())];
}

/**
 * Return the distance to the convex hull of some points, which is 0 inside it.
 * @param {Point} point
 * @param {Point[]} points
 */
export function distanceToHull(point, points) {
  const edges = hull(points).map((corner, i, corners) => [corner, corners[(i + 1) % corners.length]]);
  if (edges.length > 2 && edges.every(([a, b]) => turn(a, b, point) >= 0)) return 0;
  return Math.min(...edges.map(([a, b]) => distance(point, nearestOnSegment(point, a, b))));
}
