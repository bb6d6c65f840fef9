// A table of students that can be searched, filtered and sorted. It shows one page at a time, so a large course opens at once.

/** @import { Row } from "../../../generated/grades.js" */
/** @import { Template } from "../../../page/html.js" */

import { button } from "../../../page/buttons.js";
import { html, mount, repeat } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { control } from "../../shared/fields.js";
import { draw } from "../page.js";
import { scrollBox } from "./view.js";

const PAGE_SIZE = 100;

/**
 * @typedef {object} Column
 * @property {string} title
 * @property {string} [shortTitle] shown in place of the title, which remains the tooltip and the accessible name
 * @property {string} [subtitle]
 * @property {boolean} [numeric]
 * @property {(row: Row) => Template} cell
 * @property {(row: Row) => number|string} sortKey
 * @property {string|false} [footer]
 */

/** @typedef {Record<string, {label: string, matches: (row: Row) => boolean}>} Filters */
/** @typedef {{query: string, filter: string, column: number, descending: boolean, page: number}} TableState */
/** @typedef {(changes: Partial<TableState>) => void} Choose */

/**
 * Remove case and accents, so that "jose" finds José.
 * @param {string} text
 */
const fold = (text) => text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** @type {Column} */
const NAME_COLUMN = {
  title: t("Student"),
  cell: ({ id, label, deletions, request }) =>
    html`
      <th scope="row">
        <a href="#students/${id}" title="${label}">${label}</a>
        ${deletions.length > 0 && html`<small class="student-mark">${t("Work was deleted")}</small>`}
        ${request && html`<small class="student-mark">${t("Asks for deletion")}</small>`}
      </th>
    `,
  sortKey: ({ label }) => label,
};

/**
 * Return the rows that match the search and the filter, in the chosen order.
 * @param {Row[]} rows
 * @param {Column[]} columns
 * @param {Filters} filters
 * @param {TableState} state
 */
function selectRows(rows, columns, filters, state) {
  const terms = fold(state.query).split(/\s+/).filter(Boolean);
  const isFound = (/** @type {Row} */ row) =>
    terms.every((term) => fold([row.label, row.sis_id, row.login, row.email].join(" ")).includes(term));
  const { sortKey } = columns[state.column] ?? NAME_COLUMN;
  return rows.filter((row) => filters[state.filter].matches(row) && isFound(row)).sort((first, second) => {
    const [a, b] = (state.descending ? [second, first] : [first, second]).map(sortKey);
    return typeof a === "number" && typeof b === "number" ? a - b : compare(String(a), String(b));
  });
}

/**
 * @param {Column} column
 * @param {number} index
 * @param {TableState} state
 * @param {Choose} choose
 */
function heading({ title, shortTitle = title, subtitle, numeric }, index, { column, descending }, choose) {
  const isShortened = shortTitle !== title;
  const isSorted = index === column;
  const sort = () => choose({ column: index, descending: isSorted && !descending, page: 0 });
  const order = isSorted && (descending ? "descending" : "ascending");
  return html`
    <th scope="col" class="${numeric && "numeric"}" aria-sort="${order}">
      <button type="button" title="${title}" @click="${sort}">
        <b aria-hidden="${isShortened && "true"}" .style="--letters: ${shortTitle.length}">${shortTitle}</b>
        ${isShortened && html`<span class="vh">${title}</span>`}
        ${subtitle && html`<small>${subtitle}</small>`}
      </button>
    </th>
  `;
}

/**
 * @param {Row[]} rows
 * @param {Column[]} columns
 * @param {TableState} state
 * @param {Choose} choose
 */
function table(rows, columns, state, choose) {
  const [{ footer }, ...others] = columns;
  const footers = others.map((column) => html`<td class="numeric num">${column.footer}</td>`);
  return html`
    <table class="course-table students">
      <thead><tr>${columns.map((column, index) => heading(column, index, state, choose))}</tr></thead>
      <tbody>${repeat(rows, ({ id }) => id, (row) => html`<tr>${columns.map(({ cell }) => cell(row))}</tr>`)}</tbody>
      ${footer && html`
        <tfoot>
          <tr><th scope="row">${footer}</th>${footers}</tr>
        </tfoot>
      `}
    </table>
  `;
}

/**
 * @param {number} n the number of students found
 * @param {Filters} filters
 * @param {TableState} state
 * @param {Choose} choose
 */
function tools(n, filters, state, choose) {
  const { page } = state;
  const [first, last] = [page * PAGE_SIZE + 1, Math.min(n, (page + 1) * PAGE_SIZE)];
  const status = n > PAGE_SIZE
    ? t("{first}–{last} of {n:student|students}", { first: count(first), last: count(last), n })
    : t("{n:student|students}", { n });
  const onInput = () => choose({ page: 0 });
  const search = t("Find a student");
  const choices = Object.entries(filters).map(([name, { label }]) => [name, label]);
  // A button with the attribute `disabled` would lose the focus.
  const turn = (/** @type {string} */ label, /** @type {number} */ to, /** @type {boolean} */ isDisabled) =>
    button(label, () => choose({ page: to }), { "aria-disabled": String(isDisabled) });
  return html`
    <div class="table-tools">
      ${control(state, "query", { id: "search", type: "search", placeholder: search, "aria-label": search, onInput })}
      ${control(state, "filter", { id: "filter", choices, "aria-label": t("Students to show"), onInput })}
      <p class="muted" role="status">${status}</p>
      ${n > PAGE_SIZE && [turn(t("Previous page"), page - 1, page === 0), turn(t("Next page"), page + 1, last === n)]}
    </div>
  `;
}

/**
 * Create a table that keeps the user's search, filter, order and page while they visit other views.
 * @param {string} label
 * @param {Filters} filters
 * @param {string} [footer] the heading of a last row, which has the columns' footers
 */
export function createStudentTable(label, filters, footer) {
  const root = mount(html`<div></div>`);
  /** @type {TableState} */
  const state = { query: "", filter: "all", column: 0, descending: false, page: 0 };

  /**
   * Draw the students, and return the table's element.
   * @param {Row[]} rows
   * @param {Column[]} own the columns after the names
   */
  return function show(rows, own) {
    /** @type {Choose} */
    function choose(changes) {
      Object.assign(state, changes);
      show(rows, own);
      root.querySelector(".table-box")?.scrollTo({ top: 0 });
    }
    const columns = [{ ...NAME_COLUMN, footer }, ...own];
    const found = selectRows(rows, columns, filters, state);
    state.page = Math.max(0, Math.min(state.page, Math.ceil(found.length / PAGE_SIZE) - 1));
    const shown = found.slice(state.page * PAGE_SIZE, (state.page + 1) * PAGE_SIZE);
    draw([tools(found.length, filters, state, choose), scrollBox(label, table(shown, columns, state, choose))], root);
    return root;
  };
}
