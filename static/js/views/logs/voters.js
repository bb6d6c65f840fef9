// Draws the columns of voters between the servers' names and their logs, with a heading above and notes below.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { VoterColumn } from "./voters_model.js" */

import { el, setAttribute, setHidden, setProperty, setText } from "../../page/elements.js";
import { html, mount, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { describeMark, voterMark } from "./voter_marks.js";
import { NO_VOTERS, voterTable } from "./voters_model.js";

/**
 * @param {VoterColumn} column
 * @param {number} at
 */
const titleCell = ({ title }, at) =>
  html`<span class="voter-title" role="columnheader" aria-colindex="${at + 2}">${title}</span>`;

/**
 * @param {VoterColumn} column
 * @param {number} at
 * @param {string} server
 */
const markCell = (column, at, server) =>
  html`
    <span class="voter-cell" role="gridcell" aria-colindex="${at + 2}" aria-label="${describeMark(column, server)}">
      ${column.marks[server] && voterMark(column.marks[server], column.term)}
    </span>
  `;

/**
 * @param {VoterColumn} column
 * @param {number} at
 */
const countCell = ({ owner, count, verdict, outcome, replacesMeter }, at) =>
  html`
    <span class="voter-count" role="gridcell" aria-colindex="${at + 2}" data-owner="${owner}"
      data-outcome="${outcome}"
      ?data-replaces-meter="${replacesMeter}"><b>${count}</b>${verdict &&
        html`<span class="vh">, </span>`}${verdict}</span>
  `;

/** Create the part of a row that holds its cells of these columns. It stays in place while the logs scroll. */
export const createVoterCells = () => el("span", { class: "mx-voters", role: "none" });

export class VoterColumns {
  heading = el("p", { class: "voters-heading", hidden: true });
  titles = createVoterCells();
  notes = el("p", { class: "voters-notes", hidden: true });
  #counts = createVoterCells();
  /** The row below the logs, with the counts and the label of the commit brackets. */
  foot = el(
    "div",
    { class: "mx-foot", role: "row", "aria-hidden": "true" },
    el("span", { class: "mx-corner" }),
    this.#counts,
    mount(html`<span class="commit-key" aria-hidden="true"><span class="frontkey"></span>${t("commit index")}</span>`),
  );
  #table = NO_VOTERS;
  #key = JSON.stringify(NO_VOTERS);
  /** @type {WeakMap<HTMLElement, string>} */
  #drawn = new WeakMap();

  get count() {
    return this.#table.columns.length;
  }

  /**
   * Compute the columns, and return whether they have changed.
   * @param {ViewModel} vm
   */
  compute(vm) {
    const before = this.#key;
    this.#table = vm.state ? voterTable(vm, vm.state) : NO_VOTERS;
    this.#key = JSON.stringify(this.#table);
    return this.#key !== before;
  }

  /**
   * Draw everything but the servers' marks.
   * @param {HTMLElement} root
   * @param {number} servers the number of rows
   */
  draw(root, servers) {
    setAttribute(this.foot, "aria-rowindex", String(servers + 2));
    if (this.#drawn.get(root) === this.#key) return;
    this.#drawn.set(root, this.#key);
    const { columns, headings, notes } = this.#table;
    setProperty(root, "--voter-columns", String(columns.length));
    root.classList.toggle("has-voters", columns.length > 0);
    setHidden(this.heading, headings.length === 0);
    const tick = (/** @type {number} */ term) => html`<span aria-hidden="true">${voterMark("counted", term)}</span>`;
    render(headings.map(({ term, text }) => html`<span>${tick(term)}${text}</span>`), this.heading);
    render(columns.map(titleCell), this.titles);
    render(columns.map(countCell), this.#counts);
    setAttribute(this.foot, "aria-hidden", columns.length > 0 ? null : "true");
    setHidden(this.notes, notes.length === 0);
    setText(this.notes, notes.join(" "));
  }

  /**
   * @param {HTMLElement} cells
   * @param {string} server
   */
  drawMarks(cells, server) {
    if (this.#drawn.get(cells) === this.#key) return;
    this.#drawn.set(cells, this.#key);
    render(this.#table.columns.map((column, at) => markCell(column, at, server)), cells);
  }
}
