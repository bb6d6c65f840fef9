// The dialog for a new roster. It shows how each column and row was read, before anything is saved.

/** @import { PreviewRow, RosterPreview } from "../../shared/documents.js" */

import { onRejection } from "../../../api/client.js";
import { tableChooser } from "../../shared/table_files.js";
import { el } from "../../../page/elements.js";
import { classes, html, live, render, repeat } from "../../../page/html.js";
import { IDENTIFIER_LABELS } from "../labels.js";
import { t, tc } from "../../../words/translate.js";
import { count } from "../../../words/numbers.js";
import { checkbox, field, fieldRow, openDialog, textArea } from "../forms.js";
import { api, draw, say } from "../page.js";
import { showFormError } from "../../shared/form.js";
import { menuEntries } from "../templates.js";
import { simpleTable } from "./view.js";

const MAX_ROWS_SHOWN = 300;
const MAX_HEADER_LINE = 20;
/** @type {Record<string, string>} */
const VALUES = { name: tc("person", "Name"), ...IDENTIFIER_LABELS, canvas_id: t("Canvas ID") };
const USES = {
  "": t("Ignored"),
  name: t("Full name"),
  first: t("First name"),
  preferred: t("Preferred first name"),
  last: t("Last name"),
  id: VALUES.sis_id,
  login: VALUES.login,
  email: VALUES.email,
  canvas_id: VALUES.canvas_id,
  role: t("Role"),
  status: t("Status"),
  participant: t("Name in traces"),
};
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

/** @typedef {Omit<PreviewRow, "result"> & {result: keyof typeof RESULTS}} Row */
/** @typedef {{header_line?: number, columns?: string[], same_students?: number[], enrol?: number[]}} Choices */

/** Return the rows of the file and the students whom it lacks, the most important first. @param {RosterPreview} preview @returns {Row[]} */
function rowsOf({ rows, absent }) {
  const order = Object.keys(RESULTS);
  /** @type {Row[]} */
  const missing = absent.map((name, i) => ({
    line: -1 - i, // not in the file, but each row needs a key
    result: "absent",
    says: "",
    before: null,
    after: { name },
    may_be_same: false,
    may_enrol: false,
  }));
  const rank = (/** @type {Row} */ row) =>
    row.may_be_same || row.may_enrol ? 0 : 2 * order.indexOf(row.result) + (row.says ? 0 : 1);
  return [...rows, ...missing].sort((a, b) => rank(a) - rank(b));
}

/** @param {Row[]} rows @param {number} ignored the number of ignored columns */
function summary(rows, ignored) {
  const item = (/** @type {string} */ label, /** @type {number} */ n, /** @type {string|null} */ look) =>
    n > 0 ? html`<li class="${look}">${`${label}: `}<b>${count(n)}</b></li>` : null;
  const results = Object.entries(RESULTS).map(([result, label]) =>
    item(label, rows.filter((row) => row.result === result).length, `result-${result}`)
  );
  return html`<ul class="roster-counts">${results}${item(t("Ignored columns"), ignored, null)}</ul>`;
}

/** @param {string} text */
const note = (text) => text ? html`<p class="course-notes">${text}</p>` : null;

/** @param {string} before @param {string} after */
const valueCell = (before, after) =>
  before && before !== after
    ? html`<td><del>${before}</del><span class="vh">${" → "}</span><ins>${after}</ins></td>`
    : html`<td>${after}</td>`;

/** @param {Row[]} rows @param {Choices} choices @param {(choices: Choices) => void} choose */
function rowTable(rows, choices, choose) {
  const keys = Object.keys(VALUES).filter((key) => key === "name" || rows.some(({ after }) => after[key]));
  /** @param {"same_students"|"enrol"} choice @param {string} label @param {number} line */
  function confirmation(choice, label, line) {
    const lines = choices[choice] ?? [];
    const others = lines.filter((each) => each !== line);
    const change = (/** @type {{target: HTMLInputElement}} */ { target }) =>
      choose({ ...choices, [choice]: target.checked ? [...others, line] : others });
    return html`
      <label class="course-check">
        <input type="checkbox" .checked="${live(lines.includes(line))}" @change="${change}">
        <span>${label}</span>
      </label>
    `;
  }
  /** @param {Row} row */
  const tableRow = ({ line, result, says, before, after, may_be_same, may_enrol }) =>
    html`
      <tr class="result-${result}">
        <td class="num">${line > 0 && line}</td>
        <td class="${classes(says && "wraps")}">
          <b>${RESULTS[result]}</b>
          ${says && html`<small>${says}</small>`}
          ${may_be_same && confirmation("same_students", t("This is the same student"), line)}
          ${may_enrol && confirmation("enrol", t("Enrol anyway"), line)}
        </td>
        ${result === "skipped"
          ? html`<td colspan="${keys.length}" class="wraps muted">${after.name}</td>`
          : keys.map((key) => valueCell(before?.[key] ?? "", after[key] ?? ""))}
      </tr>
    `;
  const headings = [t("Line"), t("Result"), ...keys.map((key) => VALUES[key])];
  const shown = repeat(rows.slice(0, MAX_ROWS_SHOWN), ({ line }) => line, tableRow);
  const n = rows.length - MAX_ROWS_SHOWN;
  return html`
    ${simpleTable(t("Preview of the roster"), headings, shown)}
    ${n > 0 && html`<p class="field-h">${t("{n:more row is|more rows are} not shown.", { n })}</p>`}
  `;
}

/** Return the controls that name the header and assign the columns. @param {RosterPreview} preview @param {(choices: Choices) => void} choose */
function columnFields({ header_line, columns, rows, is_guessed }, choose) {
  const lines = [...rows.slice(0, MAX_HEADER_LINE).map(({ line }) => line), header_line].filter(Boolean)
    .sort((a, b) => a - b).map((line) => [String(line), t("Line {line}", { line })]);
  const setHeader = (/** @type {{target: HTMLSelectElement}} */ { target }) =>
    choose({ header_line: Number(target.value) });
  /** The uses as the menus show them, which may be ahead of the preview. @type {string[]} */
  let uses = columns.map(({ use }) => use);
  const menus = columns.map(({ title, example, use }, i) => {
    /** @param {{target: HTMLSelectElement}} event */
    function assign({ target: { value } }) {
      uses = uses.map((each) => (each === value ? "" : each)).with(i, value);
      choose({ header_line, columns: uses });
    }
    return html`
      <div class="field">
        <label for="column-${i}">${title || t("Column {n}", { n: i + 1 })}</label>
        <select class="${classes("input", !use && "muted")}" id="column-${i}" @change="${assign}"
          aria-describedby="${example ? `column-${i}-hint` : null}">${menuEntries(Object.entries(USES), use)}</select>
        ${example && html`<p class="field-h" id="column-${i}-hint">${example}</p>`}
      </div>
    `;
  });
  return html`
    <fieldset>
      <legend>${t("Columns")}</legend>
      ${is_guessed && note(t("The columns are a guess. Check them before you save."))}
      <div class="roster-columns">
        <div class="field">
          <label for="header-line">${t("Column names are in")}</label>
          <select class="input" id="header-line" @change="${setHeader}">
            ${menuEntries([["0", t("No line")], ...lines], String(header_line))}
          </select>
        </div>
        ${menus}
      </div>
    </fieldset>
  `;
}

/**
 * Open the dialog. With `pasted` text, it starts with the preview.
 * @param {import("./view.js").Context} context
 * @param {{listed: boolean}[]} students those who are in the course
 * @param {string} [pasted]
 */
export function uploadRoster({ course, refresh }, students, pasted = "") {
  const text = textArea(
    { class: "input mono", rows: 3, wrap: "off", required: true, placeholder: t("Name, ID, Email") },
    pasted,
  );
  const isFirst = !students.some(({ listed }) => listed);
  const close = checkbox(t("From now on, let only students on the roster join"), course.self_enrol && isFirst);
  const drop = checkbox(t("Mark students who are not in it as dropped"), false);
  const status = el("div", { role: "status" });
  const details = el("div", { class: "roster-preview" });
  /** The request that was last previewed. Only that can be saved. @type {Record<string, unknown>|null} */
  let previewed = null;
  /** Counts the previews, so that a slow response cannot replace a newer one. */
  let generation = 0;

  const dialog = openDialog(t("Upload a roster"), {
    fields: [
      fieldRow(
        field(t("Roster"), text, t("Students who are already in the course keep their work.")),
        tableChooser(text, () => attempt(preview)),
      ),
      drop.node,
      course.self_enrol && close.node,
      status,
      details,
    ],
    submit: t("Preview the changes"),
    async onSubmit() {
      if (previewed === null) return await preview().then(() => false);
      dialog.scrollTo(0, 0);
      await api("PUT", "/roster", { ...previewed, drop: drop.input.checked });
      if (close.input.checked) await api("PATCH", "", { self_enrol: false });
      say(t("Saved."));
    },
    onDone: refresh,
  });
  dialog.classList.add("roster-dialog");
  const [submit, trouble] = ["[type=submit]", ".trouble"].map((selector) => dialog.querySelector(selector));
  // Below a long preview, an error would be out of sight.
  if (trouble) status.before(trouble);

  /** Show the error of an action that does not submit the form. @param {() => Promise<void>} action */
  const attempt = (action) =>
    onRejection(action, (error) => {
      reset();
      showFormError(dialog, error);
    });

  function reset() {
    generation++;
    previewed = null;
    for (const node of [status, details]) render(null, node);
    showFormError(dialog, null);
    submit?.replaceChildren(t("Preview the changes"));
  }

  /** @param {Choices} [choices] */
  async function preview(choices = {}) {
    const [own, request] = [++generation, { ...choices, text: text.value }];
    previewed = null;
    const result = /** @type {RosterPreview} */ (await api("PUT", "/roster", { ...request, preview: true }));
    if (own !== generation) return;
    const shown = { ...choices, header_line: result.header_line, columns: result.columns.map(({ use }) => use) };
    const choose = (/** @type {Choices} */ chosen) => void attempt(() => preview(chosen));
    const rows = result.problem ? [] : rowsOf(result);
    previewed = { ...request, ...shown };
    showFormError(dialog, null);
    const outcome = result.problem
      ? note(t("Assign the columns: {problem}.", { problem: result.problem }))
      : summary(rows, shown.columns.filter((use) => !use).length);
    render([outcome, note(result.notes.join(" "))], status);
    draw(html`${columnFields(result, choose)}${rows.length > 0 && rowTable(rows, shown, choose)}`, details);
    submit?.replaceChildren(t("Save the roster"));
  }

  text.addEventListener("input", reset);
  if (pasted) void attempt(preview);
}
