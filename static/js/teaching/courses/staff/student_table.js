// A table of students that can be searched, filtered and sorted. It shows one page at a time, so a large course opens at once.

/** @import { Row } from "../../shared/documents.js" */
/** @import { Child } from "../../../page/elements.js" */

import { el } from "../../../page/elements.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { select, textInput } from "../forms.js";
import { redraw } from "../page.js";
import { scrollBox } from "./view.js";
import { button } from "../../shared/parts.js";

const PAGE_SIZE = 100;

/**
 * @typedef {object} Column
 * @property {string} title
 * @property {string} [subtitle]
 * @property {boolean} [numeric]
 * @property {(row: Row) => HTMLElement} cell
 * @property {(row: Row) => number|string} sortKey
 * @property {Child} [footer]
 */

/** @typedef {Record<string, {label: string, matches: (row: Row) => boolean}>} Filters */
/** @typedef {ReturnType<typeof initialState>} TableState */

/** Return what the user has chosen in a new table. Its view keeps this between redraws. */
export const initialState = () => ({ query: "", filter: "all", column: 0, descending: false, page: 0 });

/** Remove case and accents, so that "jose" finds José. @param {string} text */
const fold = (text) => text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** @type {Column} */
const NAME_COLUMN = {
  title: t("Student"),
  cell: ({ id, label, deletions, request }) =>
    el(
      "th",
      { scope: "row" },
      el("a", { href: `#students/${id}`, title: label }, label),
      deletions.length > 0 && el("small", { class: "student-mark" }, t("Work was deleted")),
      request && el("small", { class: "student-mark" }, t("Asks for deletion")),
    ),
  sortKey: ({ label }) => label,
};

/** Return the rows that match the search and the filter, in the chosen order. @param {Row[]} rows @param {Column[]} columns @param {Filters} filters @param {TableState} state */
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
 * @param {{label: string, rows: Row[], columns: Column[], filters: Filters, state: TableState, footer?: string}} options
 *   The names come before `columns`. With `footer`, the columns' footers form a last row with that heading.
 */
export function studentTable({ label, rows, columns: own, filters, state, footer }) {
  const columns = [{ ...NAME_COLUMN, footer }, ...own];
  const search = textInput({
    type: "search",
    id: "search",
    value: state.query,
    placeholder: t("Find a student"),
    "aria-label": t("Find a student"),
  });
  const filter = select(Object.entries(filters).map(([name, each]) => [name, each.label]), state.filter, {
    id: "filter",
    "aria-label": t("Students to show"),
  });
  const status = el("p", { class: "muted", role: "status" });
  const previous = button(t("Previous page"), () => update({ page: state.page - 1 }));
  const next = button(t("Next page"), () => update({ page: state.page + 1 }));
  const table = el("table", { class: "course-table students" });
  const box = scrollBox(label, table);

  /** @param {Column} column @param {number} index */
  function heading({ title, subtitle, numeric }, index) {
    const isSorted = index === state.column;
    const click = () => update({ column: index, descending: isSorted && !state.descending, page: 0 });
    const label = [el("span", {}, title), subtitle && el("small", {}, subtitle)];
    const sort = button(label, click, { class: null, id: `sort-${index}`, title });
    return el("th", {
      scope: "col",
      class: numeric && "numeric",
      "aria-sort": isSorted && (state.descending ? "descending" : "ascending"),
    }, sort);
  }

  /** @param {Partial<TableState>} changes */
  function update(changes) {
    Object.assign(state, changes);
    const found = selectRows(rows, columns, filters, state);
    const lastPage = Math.max(0, Math.ceil(found.length / PAGE_SIZE) - 1);
    state.page = Math.max(0, Math.min(state.page, lastPage));
    const first = state.page * PAGE_SIZE;
    const shown = found.slice(first, first + PAGE_SIZE);
    redraw(
      table,
      el("thead", {}, el("tr", {}, ...columns.map(heading))),
      el("tbody", {}, ...shown.map((row) => el("tr", {}, ...columns.map(({ cell }) => cell(row))))),
      footer &&
        el(
          "tfoot",
          {},
          el(
            "tr",
            {},
            ...columns.map((
              column,
              i,
            ) => (i === 0 ? el("th", { scope: "row" }, footer) : el("td", { class: "numeric num" }, column.footer))),
          ),
        ),
    );
    status.textContent = lastPage > 0
      ? t("{first}–{last} of {n:student|students}", {
        first: count(first + 1),
        last: count(first + shown.length),
        n: found.length,
      })
      : t("{n:student|students}", { n: found.length });
    previous.hidden = next.hidden = lastPage === 0;
    // A disabled button would lose the focus.
    previous.ariaDisabled = String(state.page === 0);
    next.ariaDisabled = String(state.page === lastPage);
    box.scrollTop = 0;
  }

  search.addEventListener("input", () => update({ query: search.value, page: 0 }));
  filter.addEventListener("change", () => update({ filter: filter.value, page: 0 }));
  update({});
  return {
    node: el("div", {}, el("div", { class: "table-tools" }, search, filter, status, previous, next), box),
    /** Show new data without moving the table. @param {Row[]} newRows @param {Column[]} newColumns */
    replace(newRows, newColumns) {
      const { scrollTop } = box;
      rows = newRows;
      columns.splice(1, Infinity, ...newColumns);
      update({});
      box.scrollTop = scrollTop;
    },
  };
}
