// Measures what a picture's panes have drawn, so that notes can keep out of its way.

/**
 * @import { Box } from "../stage/geometry.js"
 * @import { Scene } from "./placement.js"
 */

const SOLID = `.node > :is(.body, .badge, .timer), .tag rect, .tag circle, .msg .shape, .xmark, .cell, .snap, .pointed,
  .mx-band-h, .mx-voters > *, .sent > i, .mx-progress > b, .band, .fbar, .fall-bar, .mk, .ccard, .minimap, button, input, [data-picture] :is(svg, figure, :empty), .insp-f :is(svg, canvas),
  .dash-plot, [data-solid]`;
/** These include the labels of entries that have scrolled under the headers of their rows. */
const IGNORED = ".vh, .overlay, .toasts, .cell.clipped > *, .mx-h.clipped";

/**
 * Add room for the width of a line, which would otherwise touch the first or the last letter.
 * @param {Box} box
 */
const widened = (box) => ({ ...box, left: box.left - 2, right: box.right + 2 });

/** @param {Element} node */
export const isDrawn = (node) => node.getClientRects().length > 0 && getComputedStyle(node).visibility !== "hidden";

/**
 * Return a function that converts a rectangle on the screen to the coordinates of an element.
 * @param {HTMLElement} root
 * @param {number} zoom that of projector mode
 */
export function createRuler(root, zoom) {
  const origin = root.getBoundingClientRect();
  return (/** @type {Box} */ { left, right, top, bottom }) => ({
    left: (left - origin.left) / zoom,
    right: (right - origin.left) / zoom,
    top: (top - origin.top) / zoom,
    bottom: (bottom - origin.top) / zoom,
  });
}

/**
 * Return the boxes of the panes, and of the texts and shapes in them.
 * @param {Element[]} panes
 * @param {(rect: Box) => Box} measure
 * @returns {Scene}
 */
export function measureScene(panes, measure) {
  /** @type {Scene} */
  const scene = { panes: [], solid: [], faint: [], texts: [] };
  const range = document.createRange();
  for (const pane of panes.filter(isDrawn)) {
    // A folded stage lies over the other panes.
    if (getComputedStyle(pane).pointerEvents !== "none") scene.panes.push(measure(pane.getBoundingClientRect()));
    const add = (/** @type {Element} */ node, /** @type {Iterable<DOMRect>} */ rects) => {
      if (!isDrawn(node) || node.closest(IGNORED)) return [];
      const boxes = [...rects].filter(({ width }) => width > 0).map(measure);
      // A faded server is still part of the situation, and its label can be read.
      scene[node.closest("[data-faded]") && !node.closest(".node > .tag") ? "faint" : "solid"].push(...boxes);
      return boxes;
    };
    for (const node of pane.querySelectorAll(SOLID)) add(node, [node.getBoundingClientRect()]);
    // An entry that a log lacks is often the point.
    for (const node of pane.querySelectorAll(".mx-row > .mx-band")) {
      if (isDrawn(node)) scene.faint.push(measure(node.getBoundingClientRect()));
    }
    const texts = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { textContent, parentElement } = texts.currentNode;
      if (!parentElement || !textContent?.trim()) continue;
      range.selectNodeContents(texts.currentNode);
      scene.texts.push(...add(parentElement, range.getClientRects()).map(widened));
    }
  }
  return scene;
}
