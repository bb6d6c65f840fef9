// Computes the visible columns of the log matrix. Cells have a fixed size, so none needs to be measured.

/**
 * @import { Columns } from "./model.js"
 */

import { textWidth } from "../stage/measure.js";
import { SPARE_SHARE, TEXT_PX } from "./cell_size.js";

const OVERSCAN = 8; // extra columns rendered on each side of the visible range
const AT_TAIL_PX = 4;
/** The part of a cell that may be out of view without its label being cut. */
const MARGIN_PX = 4;

export class LogWindow {
  /** Whether the view follows the newest entries. Scrolling away turns this off. */
  follow = true;
  left = 0;
  #width = 0;
  #cell = 46;
  #row = 0;
  #scale = 1;
  #notePx = TEXT_PX;
  #head = 84;
  #snap = 70;
  /** @type {Columns} */
  #columns = { base: 0, last: 0, count: 1, leader: null };

  /** @param {HTMLElement} wrap the element that scrolls */
  constructor(wrap) {
    this.wrap = wrap;
  }

  get isMeasured() {
    return this.#width > 0;
  }

  /** Read the sizes from the style sheet's custom properties. */
  measure() {
    const style = getComputedStyle(this.wrap);
    const px = (/** @type {string} */ name) => Number.parseFloat(style.getPropertyValue(name)) || 0;
    this.#width = this.wrap.clientWidth;
    // The browser moves the content when the panel's size changes, which must not count as the user's scrolling.
    if (this.#width > 0 && Math.abs(this.wrap.scrollLeft - this.left) >= 2) this.left = this.wrap.scrollLeft;
    this.#row = px("--row-h");
    this.#scale = px("--cell-scale") || 1;
    this.#notePx = px("--fs-xs");
    this.#head = px("--g");
    this.#snap = px("--snap-w");
  }

  /** @param {Columns} columns */
  setColumns(columns) {
    this.#columns = columns;
    if (this.follow) this.scrollTo(this.furthest);
  }

  /** @param {number} width */
  setCellWidth(width) {
    if (width === this.#cell) return;
    this.#cell = width;
    this.scrollTo(this.follow ? this.furthest : this.left);
  }

  /** @returns {import("./cell_size.js").Space} */
  get space() {
    return { room: this.#room - this.#snapWidth, rowHeight: this.#row, scale: this.#scale };
  }

  get #snapWidth() {
    return this.#columns.base > 0 ? this.#snap : 0;
  }

  /** The width available beside the row headers. */
  get #room() {
    return this.#width - this.#head;
  }

  /**
   * Return the width in view up to the end of an index's column.
   * @param {number} index
   */
  widthUpTo(index) {
    const columns = Math.max(0, index - this.#columns.base);
    return Math.max(0, Math.min(this.#room, this.#snapWidth + columns * this.#cell - this.left));
  }

  /**
   * Return whether a note fits into a width, with a margin.
   * @param {string} text
   * @param {number} width
   */
  fits(text, width) {
    return textWidth(text, this.#notePx, 650) + 2 * MARGIN_PX <= width;
  }

  /**
   * Return whether a note fits into a row after an index, on one line or two.
   * @param {string} text
   * @param {number} index
   */
  fitsAfter(text, index) {
    if (index < this.whole[0] - 1) return false;
    const fits = (/** @type {string[]} */ line) => this.fits(line.join(" "), this.#room - this.widthUpTo(index));
    const words = text.split(" ");
    // A row ends with the longest log, so a second line would not begin at the edge of a scrolled view.
    if (this.#row < 2.8 * this.#notePx || this.left < this.furthest - AT_TAIL_PX) return fits(words);
    return words.some((_, at) => fits(words.slice(0, at)) && fits(words.slice(at)));
  }

  get furthest() {
    return Math.max(0, this.#snapWidth + (this.#columns.count - 1 + SPARE_SHARE) * this.#cell - this.#room);
  }

  /** @param {number} to */
  scrollTo(to) {
    const wanted = Math.round(Math.max(0, Math.min(this.furthest, to)));
    if (wanted === this.left) return;
    this.left = wanted;
    this.wrap.scrollLeft = wanted;
  }

  /** @param {number} index */
  center(index) {
    this.follow = false;
    const before = Math.round(index - this.#columns.base - .5 - this.#room / this.#cell / 2);
    this.scrollTo(before < 0 ? 0 : this.#snapWidth + before * this.#cell);
    this.follow = this.left >= this.furthest - AT_TAIL_PX;
  }

  /**
   * Scroll as little as possible to show a range of indices, or at least its end.
   * @param {number} first
   * @param {number} last
   */
  reveal(first, last) {
    const startOf = (/** @type {number} */ index) =>
      index > this.#columns.base ? this.#snapWidth + (index - 1 - this.#columns.base) * this.#cell : 0;
    const end = startOf(last + 1) + MARGIN_PX - this.#room;
    this.scrollTo(Math.max(end, Math.min(this.left, startOf(first))));
    this.follow = this.left >= this.furthest - AT_TAIL_PX;
  }

  /**
   * Adopt the element's scroll position after the user scrolled.
   * @returns {boolean} whether it changed
   */
  adopt() {
    if (Math.abs(this.wrap.scrollLeft - this.left) < 2 || this.wrap.clientWidth !== this.#width) return false;
    this.left = this.wrap.scrollLeft;
    // When cells shrink, the browser clamps the scroll position to the new end.
    this.follow = this.left >= Math.min(this.furthest, this.wrap.scrollWidth - this.wrap.clientWidth) - AT_TAIL_PX;
    return true;
  }

  /** @returns {[number, number]} the first and the last index at least partly in view */
  get visible() {
    const { base } = this.#columns;
    const first = base + 1 + Math.floor((this.left - this.#snapWidth) / this.#cell);
    return [Math.max(base + 1, first), base + Math.ceil((this.left + this.#room - this.#snapWidth) / this.#cell)];
  }

  /** @returns {[number, number]} the first and the last index whose labels are completely in view */
  get whole() {
    const at = (/** @type {number} */ x) => this.#columns.base + (this.left - this.#snapWidth + x) / this.#cell;
    return [Math.ceil(at(-MARGIN_PX)) + 1, Math.floor(at(this.#room + MARGIN_PX))];
  }

  /** @returns {[number, number]} the first and the last index to render */
  get built() {
    const [from, to] = this.visible;
    const { base, count } = this.#columns;
    return [Math.max(base + 1, from - OVERSCAN), Math.min(Math.max(base + count, to), to + OVERSCAN)];
  }
}
