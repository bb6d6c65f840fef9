// Collapses the finished parts of a step into one line, as far as is needed for the rest to be visible without scrolling.

import { t } from "../../words/translate.js";
import { html, icon, mount, render } from "../../page/html.js";
import { setData } from "../../page/shell.js";
import { toTop } from "./reading.js";

/**
 * The values of `data-collapsed`: nothing, the finished actions and goals, the text that led to them, and the verdict's
 * evidence.
 */
const LEVELS = [null, "finished", "finished text", "finished text evidence"];
/** The value at a step's figure, which leaves only the verdict and the explanation. */
const ENDED = "finished text evidence question";
/** The parts that must be visible. */
const IMPORTANT = ".predict, .reveal, .act.next";

export class Collapse {
  node = mount(html`<button class="sofar" type="button" hidden></button>`);
  #body;
  #level = 0;
  #maxLevel = 0;
  /** Whether the user has asked for the whole step. */
  #expanded = false;
  #isEnded = false;
  #key = "";
  /** @type {string[]} */
  #finished = [];

  /** @param {HTMLElement} body the scrolling part of the lesson panel */
  constructor(body) {
    this.#body = body;
    this.node.addEventListener("click", () => {
      this.#expanded = !this.#expanded;
      this.#fit();
    });
    new ResizeObserver(() => this.#fit()).observe(body);
    addEventListener("resize", () => {
      this.#level = 0;
      this.#fit();
    });
  }

  /** Show everything, for a new step. */
  reset() {
    this.#level = 0;
    this.#expanded = false;
    this.#key = "";
  }

  /**
   * @param {string} key changes whenever the step's content may have changed its height
   * @param {string[]} finished the labels of the finished actions, or else of the goals that are met
   * @param {boolean} isTextDone whether the step's text asks for nothing more
   * @param {boolean} isEnded whether the step has reached its figure
   */
  update(key, finished, isTextDone, isEnded) {
    const now = `${key} ${finished.length} ${isTextDone} ${isEnded}`;
    if (now === this.#key) return;
    if (isEnded !== this.#isEnded) this.#expanded = false;
    this.#isEnded = isEnded;
    this.#key = now;
    this.#finished = finished;
    this.#maxLevel = isTextDone ? LEVELS.length - 1 : Math.min(1, finished.length);
    this.#fit();
  }

  /**
   * Raise the level until the important parts fit. It is not lowered, because text that comes and goes is hard to
   * follow.
   */
  #fit() {
    const body = this.#body;
    const focused = document.activeElement;
    this.#level = Math.min(this.#level, this.#maxLevel);
    this.#draw();
    if (this.#expanded || body.clientHeight === 0) return;
    // Evidence that the user has opened stays.
    const maxLevel = Math.min(this.#maxLevel, LEVELS.length - (body.querySelector("details[open]") ? 2 : 1));
    while (!this.#isEnded && !this.#fits() && this.#level < maxLevel) {
      this.#level++;
      this.#draw();
    }
    if ((this.#level > 0 || this.#isEnded) && this.#fits()) toTop(body);
    if (focused && body.contains(focused) && getComputedStyle(focused).visibility === "hidden") {
      body.focus({ preventScroll: true });
    }
  }

  #fits() {
    const body = this.#body;
    const limit = body.getBoundingClientRect().bottom - body.scrollTop;
    return [...body.querySelectorAll(IMPORTANT)].every((part) =>
      part.getClientRects().length === 0 || part.getBoundingClientRect().bottom <= limit
    );
  }

  #draw() {
    setData(this.#body, "collapsed", this.#expanded ? null : this.#isEnded ? ENDED : LEVELS[this.#level]);
    const title = this.#expanded ? "" : t("Show the whole step");
    const summary = this.#finished.length > 0 && !this.#isEnded
      ? t("Done so far: {items}", { items: this.#finished.join(" · ") })
      : title;
    const says = this.#expanded ? t("Hide what is finished") : summary;
    const hidden = this.#level === 0 && !this.#isEnded;
    Object.assign(this.node, { hidden, ariaExpanded: String(this.#expanded), title });
    const show = (/** @type {string} */ text) =>
      render(html`${icon("check")}<span>${text}</span>${icon("chevd")}`, this.node);
    show(says);
    const line = this.node.children[1];
    if (line.scrollWidth > line.clientWidth) {
      show(t("Done so far: {count:task|tasks}", { count: this.#finished.length }));
    }
  }
}
