// Draws the columns of configurations between the servers' names and their logs, with a heading above and their users below.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { VoterColumn } from "./voters_model.js" */

import { el, setAttribute, setHidden, setProperty, setText } from "../../page/elements.js";
import { html, mount, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { describeMark, voterMark } from "./voter_marks.js";
import { NO_VOTERS, voterTable } from "./voters_model.js";

/**
 * Draw a cell for each column, which is as wide as the column's groups.
 * @param {VoterColumn[]} columns
 * @param {string} role
 * @param {(column: VoterColumn) => unknown} contents
 * @param {string} [server] the row's server, whose own configuration is outlined
 */
const cells = (columns, role, contents, server = "") =>
  columns.map((column, at) =>
    html`
      <span class="voter-column" role="${role}" aria-colindex="${role === "none" ? null : at + 2}"
        .style="--groups: ${column.groups.length}" ?data-used="${column.users.includes(server)}">
        ${contents(column)}
      </span>
    `
  );

/** @param {VoterColumn} column */
function title({ name, entry, groups }) {
  const place = entry && html`${" "}<small>${t("index {index}", { index: entry.index })}</small>`;
  return html`
    <span class="voter-title ${entry ? termClass(entry.term) : "no-entry"}"><b>${name}</b>${place}</span>
    ${groups.length > 1 && groups.map(({ label }) => html`<span class="voter-group">${label}</span>`)}
  `;
}

/**
 * @param {VoterColumn} column
 * @param {string} server
 */
const marks = (column, server) =>
  column.groups.map((group) =>
    html`
      <span class="voter-cell" role="img" aria-label="${describeMark(column, group, server)}">
        ${group.marks[server] && voterMark(group.marks[server], column.term)}
      </span>
    `
  );

/** @param {VoterColumn} column */
const counts = ({ owner, groups, replacesMeter }) =>
  groups.map(({ count, verdict, outcome }) =>
    html`
      <span class="voter-count" data-owner="${owner}" data-outcome="${outcome}"
        ?data-replaces-meter="${replacesMeter}"><b>${count}</b>${verdict &&
          html`<span class="vh">, </span>`}${verdict}</span>
    `
  );

/** @param {VoterColumn} column */
const users = ({ name, users }) => html`<span class="vh">${name}: </span><b>${users.join(" ")}</b>`;

/** Create the part of a row that holds its cells of these columns. It stays in place while the logs scroll. */
export const createVoterCells = () => el("span", { class: "mx-voters", role: "none" });

export class VoterColumns {
  heading = el("p", { class: "voters-heading", hidden: true });
  titles = createVoterCells();
  users = el("p", { class: "voters-users", hidden: true });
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

  /** The number of groups of voters, of which a joint configuration has two. */
  get groups() {
    return this.#table.columns.flatMap((column) => column.groups).length;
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
    const { groups } = this;
    setProperty(root, "--voter-columns", String(groups));
    root.classList.toggle("has-joint", groups > columns.length);
    root.classList.toggle("many-voters", groups > 3);
    root.classList.toggle("has-voters", columns.length > 0);
    setHidden(this.heading, headings.length === 0);
    const tick = (/** @type {number} */ term) => html`<span aria-hidden="true">${voterMark("counted", term)}</span>`;
    render(headings.map(({ term, text }) => html`<span>${tick(term)}${text}</span>`), this.heading);
    render(cells(columns, "columnheader", title), this.titles);
    render(cells(columns, "gridcell", counts), this.#counts);
    setAttribute(this.foot, "aria-hidden", columns.length > 0 ? null : "true");
    setHidden(this.users, columns.every((column) => column.users.length === 0));
    render(html`<span>${t("Used by")}</span>${cells(columns, "none", users)}`, this.users);
    setHidden(this.notes, notes.length === 0);
    setText(this.notes, notes.join(" "));
  }

  /**
   * @param {HTMLElement} parent
   * @param {string} server
   */
  drawMarks(parent, server) {
    if (this.#drawn.get(parent) === this.#key) return;
    this.#drawn.set(parent, this.#key);
    render(cells(this.#table.columns, "gridcell", (column) => marks(column, server), server), parent);
  }
}
