// Shares the room of a tabbed layout between the views of the picture and the text. Pure functions.

/**
 * @typedef {object} WantedView a view that a step lists
 * @property {string} view "stage", "logs", "inspector" or "picture"
 * @property {number} min the height below which it is of no use
 * @property {number} good the height at which it is easy to read
 * @property {boolean} isNeeded whether the step is about it
 * @property {boolean} [isRigid] whether more height than `good` is of no use to it
 */

/**
 * @typedef {object} Area
 * @property {number} width
 * @property {number} height including that of the text, if it is below the picture
 * @property {{min: number, good: number, spare?: number}} text the heights of the text, or zeros if it is beside the
 *   picture. It gets `spare` more before the views grow beyond their good heights.
 */

/**
 * @typedef {object} Shares
 * @property {(WantedView & {height: number})[]} views
 * @property {number} text the height of the text
 * @property {boolean} isAcross whether the views are side by side
 * @property {string} [missing] the first needed view that has no room
 */

const MAX_VIEWS = 3;
/** The widths that two views need to fit side by side. */
const ACROSS = { min: 500, good: 820 };
/** The cluster comes first, and the logs last. */
const ORDER = ["stage", "picture", "inspector", "logs"];

/**
 * Return the height that views and the text need together.
 * @param {WantedView[]} views
 * @param {Area} area
 * @param {"min"|"good"} size
 * @param {boolean} isAcross
 */
function heightOf(views, { text }, size, isAcross) {
  const heights = views.map((view) => view[size]);
  return text[size] + (isAcross ? Math.max(...heights) : heights.reduce((sum, each) => sum + each, 0));
}

/**
 * Return how views fit at a size, or null if they do not.
 * @param {WantedView[]} views
 * @param {Area} area
 * @param {"min"|"good"} size
 */
function arrange(views, area, size) {
  // Two views that are short of height are larger side by side.
  const both = size === "min" ? [true, false] : [false, true];
  const ways = views.length === 2 && area.width >= ACROSS[size] ? both : [false];
  const isAcross = ways.find((way) => heightOf(views, area, size, way) <= area.height);
  return isAcross === undefined ? null : { isAcross };
}

/**
 * Choose the views and their heights. The first needed view is always shown, the other needed ones if they fit at all, and
 * the rest only if everything stays easy to read.
 * @param {WantedView[]} wanted the most important one first
 * @param {Area} area
 * @returns {Shares}
 */
export function shareArea(wanted, area) {
  /** @type {WantedView[]} */
  const chosen = [];
  for (const each of wanted.toSorted((a, b) => Number(b.isNeeded) - Number(a.isNeeded))) {
    const fits = arrange([...chosen, each], area, each.isNeeded ? "min" : "good") !== null;
    if (chosen.length < MAX_VIEWS && (fits || (each.isNeeded && chosen.length === 0))) chosen.push(each);
  }
  const { isAcross = false } = arrange(chosen, area, "good") ?? arrange(chosen, area, "min") ?? {};
  const [min, good] = [heightOf(chosen, area, "min", isAcross), heightOf(chosen, area, "good", isAcross)];
  // Everything gets the same part of the way from its minimum to its good height.
  const part = Math.max(0, Math.min(1, (area.height - min) / (good - min || 1)));
  const spare = Math.max(0, Math.min(area.text.spare ?? 0, area.height - good));
  const growth = Math.max(1, (area.height - spare) / good);
  const share = (/** @type {Area["text"]} */ each) => Math.round((each.min + part * (each.good - each.min)) * growth);
  const views = chosen.toSorted((a, b) => ORDER.indexOf(a.view) - ORDER.indexOf(b.view));
  const missing = wanted.find((each) => each.isNeeded && !chosen.includes(each))?.view;
  return {
    views: views.map((view) => ({ ...view, height: share(view) })),
    text: share(area.text) + spare,
    isAcross,
    missing,
  };
}
