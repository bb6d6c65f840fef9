// A roster as it was read, with the controls that correct the header, the columns and the rows.

/** @import { PreviewRow, TablePreview } from "../../generated/roster.js" */

import { button } from "../../page/buttons.js";
import { classes, html, live, repeat } from "../../page/html.js";
import { count } from "../../words/numbers.js";
import { list } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { menuEntries } from "./fields.js";

/**
 * @typedef {object} Choices
 * @property {number} [header_line]
 * @property {string[]} [columns]
 * @property {number[]} [enrol]
 * @property {number[]} [omit]
 * @property {number[]} [same_students]
 * @property {Record<string, boolean>} [dropped]
 */
/**
 * Settings that affect only the display. `only` has the lines to show.
 * @typedef {{groupBy?: number, only?: Set<number>, limit?: number}} TableView
 */
/**
 * @typedef {object} Table
 * @property {TablePreview & {absent?: string[]}} preview
 * @property {Choices} choices may be ahead of the preview
 * @property {(changes: Choices) => void} choose
 * @property {TableView} view
 * @property {() => void} draw
 */

const PAGE_ROWS = 100;
const MAX_HEADER_LINE = 50;
const MAX_VALUES = 40;
const USES = {
  "": t("Ignored"),
  name: t("Full name"),
  first: t("First name"),
  preferred: t("Preferred first name"),
  last: t("Last name"),
  id: t("Student ID"),
  login: t("Login"),
  email: t("Email address"),
  canvas_id: t("Canvas ID"),
  role: t("Role"),
  status: t("Status"),
  participant: t("Name in traces"),
};
const JOINED_USES = ["name", "first", "last"];
/** The results of rows, in the order in which they need attention. */
const RESULTS = {
  refused: t("Refused"),
  changed: t("Changed"),
  absent: t("Not in this roster"),
  skipped: t("Left out"),
  merged: t("Merged"),
  added: t("New"),
  unchanged: t("Unchanged"),
};

/**
 * Return a checkbox whose state is computed.
 * @param {unknown} label
 * @param {boolean} isOn
 * @param {(isOn: boolean) => void} set
 * @param {boolean} [isMixed]
 */
export function tick(label, isOn, set, isMixed = false) {
  const change = (/** @type {{target: HTMLInputElement}} */ { target }) => set(target.checked);
  return html`
    <label class="list-tick">
      <input type="checkbox" .checked="${live(isOn)}" .indeterminate="${live(isMixed)}" @input="${change}">
      <span>${label}</span>
    </label>
  `;
}

/**
 * @param {string} label
 * @param {string[][]} entries
 * @param {string|number} value
 * @param {(value: string) => void} set
 */
function menu(label, entries, value, set) {
  const change = (/** @type {{target: HTMLSelectElement}} */ { target }) => set(target.value);
  return html`
    <label class="list-menu">
      <span>${label}</span>
      <select class="input" aria-label="${label}" @input="${change}">${menuEntries(entries, String(value))}</select>
    </label>
  `;
}

/**
 * @param {number[]|undefined} lines
 * @param {PreviewRow[]} rows
 * @param {boolean} isIncluded
 */
function withRows(lines, rows, isIncluded) {
  const all = new Set(lines);
  for (const { line } of rows) all[isIncluded ? "add" : "delete"](line);
  return [...all];
}

/**
 * Return the checkbox that says whether rows are students.
 * @param {Table} table
 * @param {unknown} label
 * @param {PreviewRow[]} rows
 */
function rowsTick({ choices: { enrol = [], omit = [] }, choose }, label, rows) {
  const ticked = rows.filter(({ line, is_student }) => !omit.includes(line) && (is_student || enrol.includes(line)));
  const untick = () => ({
    enrol: withRows(enrol, rows, false),
    omit: withRows(omit, rows.filter(({ is_student }) => is_student), true),
  });
  // Ticking a section again only undoes the unticking. It must not enrol the section's staff, or those who withdrew.
  const retick = () =>
    rows.some(({ line }) => omit.includes(line))
      ? { omit: withRows(omit, rows, false) }
      : { enrol: withRows(enrol, rows, true) };
  const n = ticked.length;
  return tick(label, n > 0, (isOn) => choose(isOn ? retick() : untick()), n > 0 && n < rows.length);
}

/** @param {TablePreview} preview */
const titlesOf = ({ columns }) => columns.map(({ title }, i) => title || t("Column {n}", { n: i + 1 }));

/** @param {PreviewRow} row */
const needsCheck = ({ result, says, unusual }) => Boolean(says || unusual) || !["added", "unchanged"].includes(result);

/** @param {Table["preview"]} preview */
function summary(preview) {
  const { rows, absent = [], columns, problem, is_guessed, notes } = preview;
  if (problem) return html`<p class="list-note">${t("Assign the columns: {problem}.", { problem })}</p>`;
  /**
   * @param {string} label
   * @param {unknown[]} items
   * @param {string} [look]
   */
  const item = (label, { length }, look) =>
    length > 0 ? html`<li class="${look}">${`${label}: `}<b>${count(length)}</b></li>` : null;
  const results = Object.entries(RESULTS).map(([result, label]) =>
    item(label, result === "absent" ? absent : rows.filter((row) => row.result === result), `result-${result}`)
  );
  const said = is_guessed ? [t("The columns are a guess. Check them before you save."), ...notes] : notes;
  const hasContent = (/** @type {number} */ i) =>
    rows.some(({ line, cells }) => line > preview.header_line && cells[i]);
  const unused = titlesOf(preview).filter((_, i) => !columns[i].use && hasContent(i));
  return html`
    <ul class="list-counts">
      ${results}
      ${unused.length > 0 && html`<li class="unused">${`${t("Ignored columns")}: `}<b>${list(unused)}</b></li>`}
    </ul>
    ${said.length > 0 && html`<p class="list-note">${said.join(" ")}</p>`}
  `;
}

/**
 * Return a checkbox for each value of a column, the most frequent first.
 * @param {Table} table
 * @param {number} column
 */
function valueTicks(table, column) {
  const body = table.preview.rows.filter(({ line }) => line > table.preview.header_line);
  const groups = [...Map.groupBy(body, ({ cells }) => cells[column] ?? "")].sort((a, b) => b[1].length - a[1].length);
  const n = groups.length - MAX_VALUES;
  return html`
    <div class="list-ticks" role="group" aria-label="${t("Which are students?")}">
      <b>${t("Which are students?")}</b>
      ${groups.slice(0, MAX_VALUES).map(([value, rows]) =>
        rowsTick(table, `${value || t("Empty cell")} (${rows.length})`, rows)
      )}
      ${n > 0 && t("{n:rarer value is|rarer values are} not shown.", { n })}
    </div>
  `;
}

/** @param {Table} table */
function tools(table) {
  const { preview, choices, choose, view, draw } = table;
  const lines = [...preview.rows.slice(0, MAX_HEADER_LINE).map(({ line }) => line), preview.header_line].filter(Boolean)
    .sort((a, b) => a - b).map((line) => [String(line), t("Line {line}", { line })]);
  const uses = preview.columns.map(({ use }) => use);
  const groupBy = view.groupBy ?? uses.indexOf(uses.includes("role") ? "role" : "status");
  const toCheck = new Set(preview.rows.filter(needsCheck).map(({ line }) => line));
  const show = (/** @type {TableView} */ changes) => {
    Object.assign(view, changes);
    draw();
  };
  const headerMenu = menu(
    t("Column names are in"),
    [["0", t("No line")], ...lines],
    choices.header_line ?? preview.header_line,
    (line) => choose({ header_line: Number(line), columns: undefined }),
  );
  const groupMenu = menu(
    t("Choose rows by"),
    [["-1", t("No column")], ...Object.entries(titlesOf(preview))],
    groupBy,
    (column) => show({ groupBy: Number(column) }),
  );
  const filter = tick(
    t("Show only rows to check"),
    Boolean(view.only),
    (isOn) => show({ only: isOn ? toCheck : undefined }),
  );
  return html`
    <div class="list-tools">${headerMenu}${groupMenu}${(toCheck.size > 0 || view.only) && filter}</div>
    ${groupBy >= 0 && !preview.problem && valueTicks(table, groupBy)}
  `;
}

/**
 * Return the headings, each with a menu for the column's use.
 * @param {Table} table
 */
function columnHeadings({ preview, choices, choose }) {
  const uses = choices.columns ?? preview.columns.map(({ use }) => use);
  return titlesOf(preview).map((title, i) => {
    /** @param {string} use */
    function assign(use) {
      const others = preview.columns.map((_, j) => uses[j] === use && !JOINED_USES.includes(use) ? "" : uses[j] ?? "");
      choose({ header_line: preview.header_line, columns: others.with(i, use) });
    }
    return html`<th scope="col" class="${!uses[i] && "ignored"}">${
      menu(title, Object.entries(USES), uses[i], assign)
    }</th>`;
  });
}

/**
 * @param {Table} table
 * @param {PreviewRow} row
 */
function outcome({ choices, choose }, row) {
  const { line, result, says, unusual, before, after, may_be_same } = row;
  const changes = Object.entries(before ?? {}).filter(([key, old]) => old !== after[key]).map(([key, old]) =>
    html`<small>${old && html`<del>${old}</del>`}${old ? " → " : "+ "}<ins>${after[key]}</ins></small>`
  );
  const same = choices.same_students ?? [];
  const confirm = (/** @type {boolean} */ isOn) => choose({ same_students: withRows(same, [row], isOn) });
  return html`
    ${result !== "skipped" && html`<b>${after.name}</b>${" · "}`}${RESULTS[result]}
    ${[says, unusual].filter(Boolean).map((text) => html`<small>${text}</small>`)}
    ${changes}
    ${may_be_same && tick(t("This is the same student"), same.includes(line), confirm)}
  `;
}

/**
 * @param {Table} table
 * @param {PreviewRow} row
 */
function tableRow(table, row) {
  const [{ columns, header_line, problem }, { line, cells }] = [table.preview, row];
  const label = html`<span class="vh">${t("Line {line}", { line })}</span><span aria-hidden="true">${line}</span>`;
  // The last column also takes the cells that a row has too many.
  const text = (/** @type {number} */ i) => i === columns.length - 1 ? cells.slice(i).join(", ") : cells[i];
  return html`
    <tr class="${classes(!problem && `result-${row.result}`, row.unusual && "unusual")}">
      <td class="num">${line > header_line && !problem ? rowsTick(table, label, [row]) : line}</td>
      <td class="list-outcome">${line < header_line ? row.says : !problem && outcome(table, row)}</td>
      ${columns.map(({ use }, i) => html`<td class="${!use && "ignored"}">${text(i)}</td>`)}
    </tr>
  `;
}

/**
 * @param {Table} table
 * @param {unknown} effects what saving would do besides
 */
export function rosterTable(table, effects) {
  const { preview, view, draw } = table;
  const { only, limit = PAGE_ROWS } = view;
  // A row stays in view after it is corrected, so that it keeps the focus.
  const rows = preview.rows.filter((row) => !only || only.has(row.line) || needsCheck(row));
  function showMore() {
    view.limit = 2 * limit;
    draw();
  }
  return html`
    <div role="status">${summary(preview)}</div>
    ${!preview.problem && effects}
    ${tools(table)}
    <div class="list-table" role="region" aria-label="${t("The list as it was read")}" tabindex="0">
      <table>
        <thead><tr><th scope="col">${t("Line")}</th><th scope="col">${t("Result")}</th>${columnHeadings(
          table,
        )}</tr></thead>
        <tbody>${repeat(rows.slice(0, limit), ({ line }) => line, (row) => tableRow(table, row))}</tbody>
      </table>
      ${rows.length > limit && button(t("Show more rows"), showMore, { look: "sm" })}
    </div>
    <p class="field-h">${t(
      "Checked rows are students. To combine columns into one name, choose the same use for each.",
    )}</p>
  `;
}
