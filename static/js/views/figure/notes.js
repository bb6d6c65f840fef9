// Draws notes on a picture. They lie over all its panes, so they are placed by measuring what other views have drawn.
// A note without room beside its target is drawn under the picture, and the target gets its number.

import { html, mount, render, svg } from "../../page/html.js";
import { scale } from "../../page/projector.js";
import { overlaps, union } from "../stage/geometry.js";
import { arrangeNote, isUsable, placeNumber } from "./placement.js";
import { createRuler, isDrawn, measureScene } from "./scene.js";

/**
 * @import { FigureNote } from "../../generated/frames.js"
 * @import { Box, Point } from "../stage/geometry.js"
 * @import { Arrangement, Scene, Size, Targets } from "./placement.js"
 * @typedef {{nodes: Element[], isGroup?: boolean, isSubstitute?: boolean}} Found the elements that stand for a target
 */

/** The maximum widths that a note is tried with, in multiples of its font size. */
const WIDTHS = [16, 12, 22, 9.5, 32];
/** The time for which the picture may still move after a change. */
const SETTLE_MS = 700;
/** The diameter of a number on a target, in multiples of a note's font size. */
const NUMBER_EM = 1.2;

/**
 * Return the sizes that a note can have. Each is as narrow as its lines.
 * @param {HTMLElement} note
 * @param {number[]} [widths]
 */
export function sizesOf(note, widths = WIDTHS) {
  return widths.map((most) => {
    Object.assign(note.style, { width: "", maxWidth: `${most}em` });
    const { paddingLeft, paddingRight } = getComputedStyle(note);
    const text = /** @type {HTMLElement} */ (note.firstElementChild);
    return {
      width: text.offsetWidth + parseFloat(paddingLeft) + parseFloat(paddingRight) + 2,
      height: note.offsetHeight,
    };
  });
}

/**
 * Draw a note. A write such as "x = 5" stays on one line.
 * @param {FigureNote} note
 * @param {number} index
 */
const drawNote = ({ says }, index) =>
  mount(html`
    <p class="figure-note floats"><span data-number="${index + 1}">${says.replaceAll(" = ", "\u00a0=\u00a0")}</span></p>
  `);

/**
 * Draw a line. Its end has a dot, because a line between the entries of logs passes many other frames.
 * @param {Point[]} line
 */
export const drawLine = ([from, to]) =>
  svg`
    <path d="M${from.x},${from.y}L${to.x},${to.y}" />
    <circle cx="${to.x}" cy="${to.y}" r="3.5" />
  `;

/**
 * @param {Box} box
 * @param {number} number
 */
const drawNumber = ({ left, top }, number) =>
  html`<i class="note-number" data-number="${number}" .style="left: ${left}px; top: ${top}px"></i>`;

/**
 * Return small boxes that cover a line.
 * @param {Point[]} line
 */
function boxesAlong([a, b]) {
  const count = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / 12);
  return Array.from({ length: count }, (_, i) => {
    const [x, y] = [a.x + (b.x - a.x) * i / count, a.y + (b.y - a.y) * i / count];
    return { left: x - 3, right: x + 3, top: y - 3, bottom: y + 3 };
  });
}

/**
 * Return a function that sets the panes to watch. When they change, `draw` is called, and again after their transitions.
 * @param {() => void} draw
 * @returns {(panes: Element[]) => void}
 */
export function watchPanes(draw) {
  /** @type {ReturnType<typeof setTimeout>[]} */
  let timers = [];
  function schedule() {
    timers.forEach(clearTimeout);
    timers = [0, SETTLE_MS].map((delay) => setTimeout(draw, delay));
  }
  const [mutations, sizes] = [new MutationObserver(schedule), new ResizeObserver(schedule)];
  return (panes) => {
    mutations.disconnect();
    sizes.disconnect();
    document.removeEventListener("scroll", schedule, true);
    if (panes.length > 0) document.addEventListener("scroll", schedule, { capture: true, passive: true });
    for (const pane of panes) {
      mutations.observe(pane, { childList: true, characterData: true, subtree: true, attributeFilter: ["transform"] });
      sizes.observe(pane);
    }
  };
}

export class Notes {
  #root;
  #panes;
  #find;
  #marks = mount(html`<div class="note-marks" aria-hidden="true"></div>`);
  /** @type {FigureNote[]} */
  #notes = [];
  /** @type {HTMLElement[]} */
  #nodes = [];
  /** @type {Element[]} */
  #noted = [];
  /**
   * The places of the notes, and the boxes of the targets for which they were chosen.
   * @type {{arrangements: Arrangement[], targets: string}}
   */
  #placed = { arrangements: [], targets: "" };
  /**
   * The sizes of the notes, which take several layouts to measure, by all that they depend on.
   * @type {Map<string, Size[]>}
   */
  #measured = new Map();
  /** The size of the window when the notes last tried a place beside their targets. */
  #window = "";
  #watch = watchPanes(() => this.#draw());
  #beforeDraw;

  /**
   * @param {HTMLElement} root an element of the class `figure-notes` under the picture
   * @param {() => Element[]} panes
   * @param {(target: string) => Found} find
   * @param {() => void} [beforeDraw] called whenever the picture may have changed
   */
  constructor(root, panes, find, beforeDraw = () => {}) {
    this.#root = root;
    this.#panes = panes;
    this.#find = find;
    this.#beforeDraw = beforeDraw;
  }

  /** @param {FigureNote[]|null} notes null to stop watching the picture */
  show(notes) {
    [this.#notes, this.#placed] = [notes ?? [], { arrangements: [], targets: "" }];
    this.#nodes = this.#notes.map(drawNote);
    this.#measured.clear();
    this.#root.replaceChildren(this.#marks, ...this.#nodes);
    this.#watch(notes ? this.#panes() : []);
    this.#draw();
  }

  #draw() {
    this.#beforeDraw();
    const found = this.#notes.map((note) => note.targets.map(this.#find));
    const noted = found.flat().flatMap(({ nodes }) => nodes);
    for (const node of [...this.#noted, ...noted]) node.toggleAttribute("data-noted", noted.includes(node));
    this.#noted = noted;
    if (found.length === 0) return void render(null, this.#marks);
    for (const [i, node] of this.#nodes.entries()) {
      node.toggleAttribute("data-lost", found[i].some(({ nodes }) => nodes.length === 0));
      node.toggleAttribute("data-substitute", found[i].some(({ isSubstitute }) => isSubstitute));
    }
    // A note that moves under the picture takes room from it, so the others are placed again.
    for (let tries = this.#nodes.length; this.#arrange(found) && tries > 0; tries--);
  }

  /**
   * Place and draw the notes, and return whether that has changed the height under the picture.
   * @param {Found[][]} found
   */
  #arrange(found) {
    const [measure, height] = [createRuler(this.#root, scale()), this.#root.offsetHeight];
    const targets = found.map((ofNote) =>
      ofNote.map(({ nodes, isGroup }) => {
        const boxes = nodes.map((node) => measure(node.getBoundingClientRect()));
        return isGroup && boxes.length > 0 ? [union(boxes)] : boxes;
      })
    );
    const [scene, key] = [measureScene(this.#panes(), measure), JSON.stringify(targets)];
    // A note stays where it is for as long as it can, so that it does not jump while the learner points at things.
    if (key !== this.#placed.targets || !this.#placed.arrangements.every((each) => isUsable(each, scene))) {
      this.#placed = { arrangements: this.#place(targets, scene), targets: key };
    }
    const { arrangements } = this.#placed;
    const size = NUMBER_EM * parseFloat(getComputedStyle(this.#nodes[0]).fontSize);
    // A target may have scrolled out of its pane.
    const isInPane = (/** @type {Box} */ target) => scene.panes.some((pane) => overlaps(pane, target));
    const numbers = arrangements.flatMap(({ numbered }, i) =>
      numbered.filter(isInPane).map((target) => drawNumber(placeNumber(target, size, scene), i + 1))
    );
    render(
      html`<svg class="note-lines">${arrangements.flatMap(({ lines }) => lines).map(drawLine)}</svg>${numbers}`,
      this.#marks,
    );
    return this.#root.offsetHeight !== height;
  }

  /**
   * @param {Targets[]} targets
   * @param {Scene} measured
   */
  #place(targets, measured) {
    // A line must not be hidden by a later note, nor a target by an earlier one.
    const scene = { ...measured, solid: [...measured.solid, ...targets.flat(2)], texts: [...measured.texts] };
    const window = `${innerWidth} ${innerHeight} ${document.documentElement.dataset.mode}`;
    const isResized = window !== this.#window;
    this.#window = window;
    return this.#nodes.map((note, i) => {
      // If it returned, the picture would grow again and might leave it no room, and so on.
      const staysBelow = !note.classList.contains("floats") && !isResized;
      /** @param {boolean} isNumbered */
      const sizes = (isNumbered) => {
        note.classList.add("floats");
        note.classList.toggle("numbered", isNumbered || this.#nodes.length > 1);
        const { fontSize } = getComputedStyle(note);
        const key = `${i} ${isNumbered} ${window} ${fontSize} ${document.fonts.status} ${isDrawn(note)}`;
        const known = this.#measured.get(key) ?? sizesOf(note);
        this.#measured.set(key, known);
        return known;
      };
      const arrangement = arrangeNote(staysBelow ? () => [] : sizes, targets[i], scene);
      const { box, lines, numbered } = arrangement;
      // A target may still be on its way, and until then the note takes no room. One in a hidden view will not come.
      const mayCome = targets[i].length > 0 && !document.body.dataset.missingView;
      const isWaiting = !box && numbered.length === 0 && !staysBelow && mayCome;
      note.classList.toggle("floats", box !== null || isWaiting);
      note.classList.toggle("waiting", isWaiting);
      note.classList.toggle("numbered", numbered.length > 0 || this.#nodes.length > 1);
      const place = box && { left: `${box.left}px`, top: `${box.top}px`, width: `${box.right - box.left}px` };
      Object.assign(note.style, { maxWidth: "", left: "", top: "", width: "", ...place });
      if (box) scene.solid.push(box, ...lines.flatMap(boxesAlong));
      if (box) scene.texts.push(box);
      return arrangement;
    });
  }
}
