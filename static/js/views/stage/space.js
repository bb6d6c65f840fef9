// Measures the stage and the controls that lie over it, which have the attribute `data-keep-clear`.

/** @import { Box } from "./geometry.js" */

import { setAttribute } from "../../page/elements.js";
import { isProjecting } from "../../page/projector.js";
import { union } from "./geometry.js";

/**
 * Below these sizes the stage has the attributes `data-narrow` and `data-small`. Container queries would clip its menus
 * in older browsers.
 */
const MIN_WIDTH = 720;
const MIN_HEIGHT = 480;
/** Below this width it has `data-slim` too. The projector's larger text needs more. */
const SLIM_WIDTH = 490;
/** Below this width it has `data-tiny`. */
const TINY_WIDTH = 356;
/** Below this height it has `data-low`, and keeps its room for the servers. */
const LOW_HEIGHT = 300;

/**
 * Return the form of the client's figure that a stage has room for. client.css has their sizes.
 * @param {number} width
 * @param {number} height
 */
function clientForm(width, height) {
  if (isProjecting()) return height >= 600 ? "medium" : height >= 330 ? "small" : "strip";
  if (height >= 700 && width >= 530) return "large";
  if (height >= 520) return "medium";
  return height >= (width < SLIM_WIDTH ? 290 : 400) ? "small" : "strip";
}

export class StageSpace {
  /** The latest measurement. It is replaced only when it changes. */
  current = { width: 0, height: 0, top: 0, obstacles: /** @type {Box[]} */ ([]) };
  /**
   * The box of the client's figure, if it has one.
   * @type {Box|null}
   */
  client = null;
  /** Whether the table of logs is on the screen, which the style sheets decide. */
  hasTable = false;
  #table = document.getElementById("logs");
  #root;
  #observer;
  /** @type {WeakSet<Element>} */
  #observed = new WeakSet();
  /**
   * The largest box that each control has had at this size of the stage, so that a changing text does not move the
   * servers back and forth.
   * @type {Map<Element, Box>}
   */
  #boxes = new Map();

  /**
   * @param {HTMLElement} root
   * @param {() => void} changed
   */
  constructor(root, changed) {
    this.#root = root;
    this.#observer = new ResizeObserver(() => this.measure() && changed());
    this.#observer.observe(root);
    if (this.#table) this.#observer.observe(this.#table);
    new MutationObserver(() => this.measure() && changed()).observe(root, { childList: true });
  }

  /** Forget the boxes that the controls have had, so that the next measurement uses only their present ones. */
  reset() {
    this.#boxes.clear();
  }

  /**
   * Return the box of the client's card, which grows upwards in the space that is kept for it.
   * @param {Element} client
   * @param {Box} space
   * @param {number} zoom
   */
  #measureCard(client, space, zoom) {
    const card = client.querySelector(".ccard");
    if (!card) return space;
    this.#observe(card);
    return { ...space, top: space.bottom - Math.round(card.getBoundingClientRect().height / zoom) };
  }

  /** @param {Element} node */
  #observe(node) {
    if (!this.#observed.has(node)) this.#observer.observe(node);
    this.#observed.add(node);
  }

  /** @returns {boolean} whether anything has changed */
  measure() {
    const { clientWidth: width, clientHeight: height } = this.#root;
    this.#root.toggleAttribute("data-narrow", width < MIN_WIDTH);
    this.#root.toggleAttribute("data-small", width < MIN_WIDTH || height < MIN_HEIGHT);
    this.#root.toggleAttribute("data-low", height < LOW_HEIGHT);
    this.#root.toggleAttribute("data-tiny", width < TINY_WIDTH);
    this.#root.toggleAttribute("data-slim", width < SLIM_WIDTH * (isProjecting() ? 1.4 : 1));
    setAttribute(this.#root, "data-client-form", clientForm(width, height));
    const others = () => `${this.hasTable} ${this.client?.top}`;
    const othersBefore = others();
    this.client = null;
    this.hasTable = Boolean(this.#table?.offsetHeight);
    // The band at the top comes and goes with the headline, while the stage keeps its size.
    for (const headline of this.#root.querySelectorAll(".headline")) this.#observe(headline);
    const top = parseFloat(getComputedStyle(this.#root).getPropertyValue("--stage-top")) || 0;
    const before = this.current;
    if (width !== before.width || height !== before.height || top !== before.top) this.#boxes.clear();
    const origin = this.#root.getBoundingClientRect();
    // Projector mode zooms the page.
    const zoom = origin.width / this.#root.offsetWidth || 1;
    const x = (/** @type {number} */ at) => Math.round((at - origin.left) / zoom);
    const y = (/** @type {number} */ at) => Math.round((at - origin.top) / zoom);
    const obstacles = [...this.#root.querySelectorAll("[data-keep-clear]")].flatMap((node) => {
      this.#observe(node);
      const { left, right, top, bottom } = node.getBoundingClientRect();
      if (right === left || bottom === top) return [];
      const now = { left: x(left), right: x(right), top: y(top), bottom: y(bottom) };
      if (node.id === "client") this.client = this.#measureCard(node, now, zoom);
      const box = union([now, this.#boxes.get(node) ?? now]);
      this.#boxes.set(node, box);
      return [box];
    });
    const now = { width, height, top, obstacles };
    if (JSON.stringify(now) === JSON.stringify(before)) return others() !== othersBefore;
    this.current = now;
    return true;
  }
}
