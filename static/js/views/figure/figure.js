// The figure on which a lesson step ends: it fades what the step is not about, and puts its notes on the picture. The
// notes lie over all panes, so they are placed by measuring what the other views have drawn.

import { html, mount, render, svg } from "../../page/html.js";
import { scale } from "../../page/projector.js";
import { setData } from "../../page/shell.js";
import { union } from "../stage/geometry.js";
import { isFree, linesTo, placeNote } from "./placement.js";
import { fadeOthers, findTarget, isDrawn } from "./targets.js";

/**
 * @import { StepFigure } from "../../types/frames.js"
 * @import { View } from "../../types/view.js"
 * @import { Box } from "../stage/geometry.js"
 * @import { Scene } from "./placement.js"
 */

const PANES = "#stage, #picture, #logs, #inspector";
const SOLID = `.node > :is(.body, .badge, .timer), .tag rect, .tag circle, .msg .shape, .xmark, .cell, .snap, .pointed,
  .mx-band-h, .fall-bar, .mk, .ccard, .minimap, button, input, [data-picture] :is(svg, figure, :empty), .insp-f :is(svg, canvas), [data-solid]`;
/** The maximum widths that a note is tried with, in multiples of its font size. */
const WIDTHS = [16, 12, 22, 9.5];
/** The time for which the picture may still move after a change. */
const SETTLE_MS = 700;

/**
 * Measure the page in the coordinates of the notes. Projector mode zooms the page.
 * @param {HTMLElement} root
 */
function createRuler(root) {
  const [origin, zoom] = [root.getBoundingClientRect(), scale()];
  return (/** @type {DOMRect} */ { left, right, top, bottom }) => ({
    left: (left - origin.left) / zoom,
    right: (right - origin.left) / zoom,
    top: (top - origin.top) / zoom,
    bottom: (bottom - origin.top) / zoom,
  });
}

/**
 * Return the boxes of the panes, and of the texts and shapes in them.
 * @param {(rect: DOMRect) => Box} measure
 * @returns {Scene}
 */
function measureScene(measure) {
  /** @type {Scene} */
  const scene = { panes: [], solid: [], faint: [] };
  const range = document.createRange();
  for (const pane of [...document.querySelectorAll(PANES)].filter(isDrawn)) {
    scene.panes.push(measure(pane.getBoundingClientRect()));
    const add = (/** @type {Element} */ node, /** @type {Iterable<DOMRect>} */ rects) => {
      if (!isDrawn(node) || node.closest(".vh, .overlay, .toasts")) return;
      const boxes = [...rects].filter(({ width }) => width > 0).map(measure);
      scene[node.closest("[data-faded]") ? "faint" : "solid"].push(...boxes);
    };
    for (const node of pane.querySelectorAll(SOLID)) add(node, [node.getBoundingClientRect()]);
    const texts = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { textContent, parentElement } = texts.currentNode;
      range.selectNodeContents(texts.currentNode);
      if (parentElement && textContent?.trim()) add(parentElement, range.getClientRects());
    }
  }
  return scene;
}

/**
 * Return the sizes that a note can have. Each is as narrow as its lines.
 * @param {HTMLElement} note
 */
function sizesOf(note) {
  note.classList.add("floats");
  return WIDTHS.map((most) => {
    Object.assign(note.style, { width: "", maxWidth: `${most}em` });
    const { paddingLeft } = getComputedStyle(note);
    const text = /** @type {HTMLElement} */ (note.firstElementChild);
    return { width: text.offsetWidth + 2 * parseFloat(paddingLeft) + 2, height: note.offsetHeight };
  });
}

/**
 * Draw a note. A write such as "x = 5" stays on one line.
 * @param {{says: string}} note
 */
const drawNote = ({ says }) =>
  mount(html`<p class="figure-note"><span>${says.replaceAll(" = ", "\u00a0=\u00a0")}</span></p>`);

/**
 * Draw a line. It has no dot or arrowhead, which could cover a label beside its target.
 * @param {import("../stage/geometry.js").Point[]} line
 */
const drawLine = ([from, to]) => svg`<path d="M${from.x},${from.y}L${to.x},${to.y}" />`;

class FigureView {
  #root;
  #lines = mount(html`<svg class="note-lines" aria-hidden="true"></svg>`);
  /** @type {StepFigure|null} */
  #figure = null;
  #key = "";
  /** @type {HTMLElement[]} */
  #notes = [];
  /**
   * The places of the notes, and the boxes of the targets for which they were chosen. A note without a place stands
   * below the picture.
   * @type {{boxes: (Box|null)[], targets: string}}
   */
  #placed = { boxes: [], targets: "" };
  #timers = /** @type {ReturnType<typeof setTimeout>[]} */ ([]);
  #mutations = new MutationObserver(() => this.#schedule());
  #sizes = new ResizeObserver(() => this.#schedule());

  /** @param {HTMLElement} root */
  constructor(root) {
    this.#root = root;
    root.append(this.#lines);
    document.addEventListener("scroll", () => this.#figure && this.#schedule(), { capture: true, passive: true });
  }

  /** @type {View["update"]} */
  update({ figure: whole = null }) {
    // The dashboard draws the notes on its charts itself.
    const figure = whole &&
      { ...whole, notes: whole.notes.filter(({ targets }) => !targets[0].startsWith("metrics.")) };
    const key = figure ? JSON.stringify(figure) : "";
    if (key === this.#key) return;
    [this.#key, this.#figure, this.#placed] = [key, figure, { boxes: [], targets: "" }];
    setData(document.body, "figure", figure && (figure.notes.length > 0 ? "noted" : "plain"));
    this.#notes = figure?.notes.map(drawNote) ?? [];
    render([], this.#lines);
    this.#root.replaceChildren(this.#lines, ...this.#notes);
    this.#mutations.disconnect();
    this.#sizes.disconnect();
    for (const pane of figure ? document.querySelectorAll(PANES) : []) {
      this.#mutations.observe(pane, { childList: true, subtree: true, attributeFilter: ["transform"] });
      this.#sizes.observe(pane);
    }
    this.#draw();
  }

  /** Draw now, and again when transitions have ended. */
  #schedule() {
    this.#timers.forEach(clearTimeout);
    this.#timers = [0, SETTLE_MS].map((delay) => setTimeout(() => this.#draw(), delay));
  }

  #draw() {
    const figure = this.#figure;
    fadeOthers(figure);
    if (!figure || figure.notes.length === 0) return;
    const measure = createRuler(this.#root);
    const found = figure.notes.map((note) => note.targets.map(findTarget));
    const targets = found.map((ofNote) =>
      ofNote.map(({ nodes, isGroup }) => {
        const boxes = nodes.map((node) => measure(node.getBoundingClientRect()));
        return isGroup && boxes.length > 0 ? [union(boxes)] : boxes;
      })
    );
    const [scene, key] = [measureScene(measure), JSON.stringify(targets)];
    // A note stays where it is for as long as it can, so that it does not jump while the learner points at things.
    if (key !== this.#placed.targets || this.#placed.boxes.some((box) => box && !isFree(box, scene))) {
      this.#placed = { boxes: this.#place(targets, scene), targets: key };
    }
    const lines = this.#notes.flatMap((note, i) => {
      note.toggleAttribute("data-lost", targets[i].some((boxes) => boxes.length === 0));
      return linesTo(this.#placed.boxes[i] ?? measure(note.getBoundingClientRect()), targets[i]);
    });
    render(lines.map(drawLine), this.#lines);
  }

  /**
   * @param {Box[][][]} targets
   * @param {Scene} scene
   */
  #place(targets, scene) {
    // A line must not be hidden by a later note, nor a target by an earlier one.
    scene.solid.push(...targets.flat(2));
    return this.#notes.map((note, i) => {
      // A phone shows one view at a time, so a note's targets may be in another.
      const hasTarget = targets[i].some((boxes) => boxes.length > 0);
      const box = hasTarget ? placeNote(sizesOf(note), targets[i], scene) : null;
      note.classList.toggle("floats", box !== null);
      const place = box && { left: `${box.left}px`, top: `${box.top}px`, width: `${box.right - box.left}px` };
      Object.assign(note.style, { maxWidth: "", left: "", top: "", width: "", ...place });
      if (box) scene.solid.push(box, ...linesTo(box, targets[i]).flatMap(boxesAlong));
      return box;
    });
  }
}

/**
 * Return small boxes that cover a line.
 * @param {import("../stage/geometry.js").Point[]} line
 */
function boxesAlong([a, b]) {
  const count = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / 24);
  return Array.from({ length: count }, (_, i) => {
    const [x, y] = [a.x + (b.x - a.x) * i / count, a.y + (b.y - a.y) * i / count];
    return { left: x - 6, right: x + 6, top: y - 6, bottom: y + 6 };
  });
}

/**
 * @param {HTMLElement} root
 * @returns {View}
 */
export const createFigure = (root) => new FigureView(root);
