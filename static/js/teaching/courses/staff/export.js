// The dialog that exports the gradebook for a spreadsheet, Canvas or Moodle.

/** @import { AssignmentSummary } from "../../../generated/assignments.js" */
/** @import { ExportedGradebook } from "../../../generated/grades.js" */
/** @import { PlatformState } from "../../shared/platform_fields.js" */

import { ApiError, saveFile } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { shownPoints } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { checkbox, control, field, fieldRow } from "../../shared/fields.js";
import { platformFields, platformOptions, SAFE_CHOICES } from "../../shared/platform_fields.js";
import { hint } from "../../shared/templates.js";
import { api, say } from "../page.js";

/** @typedef {AssignmentSummary & {isChosen: boolean, name: string, maximum: string, lesson: string}} Column */
/** @typedef {PlatformState & {missing: string, columns: Column[]}} State */

/**
 * @param {Column} column
 * @param {boolean} hasGradebook whether the maximum is the platform's, instead of the assignment's own by default
 */
function columnControls(column, hasGradebook) {
  const { title, possible, left_out, lesson, lessons } = column;
  const reasons = { not_begun: t("{title} (not started)", { title }), open_quiz: t("{title} (still open)", { title }) };
  return [
    checkbox(left_out ? reasons[left_out] : title, column, "isChosen"),
    control(column, "name", {
      placeholder: lesson ? `${title}: ${lessons[lesson]}` : title,
      maxlength: 200,
      "aria-label": t("Column name for {title}", { title }),
    }),
    control(column, "maximum", {
      type: "number",
      min: 0.01,
      placeholder: lesson || hasGradebook ? t("Max.") : shownPoints(possible),
      "aria-label": t("Maximum for {title}", { title }),
    }),
  ];
}

/**
 * Return the choice between a whole lecture and one of its lessons, if it had several.
 * @param {Column} column
 */
const lessonField = (column) =>
  column.isChosen && Object.keys(column.lessons).length > 1 &&
  field(t("Lesson of {title}", { title: column.title }), column, "lesson", {
    choices: { "": t("All lessons together"), ...column.lessons },
  });

/** @param {State} state */
function exportFields(state) {
  const n = state.columns.filter(({ isChosen }) => !isChosen).length;
  return [
    fieldRow(
      field(t("Format"), state, "form", {
        choices: { csv: t("A spreadsheet"), "canvas-csv": t("Canvas"), "moodle-csv": t("Moodle") },
        onInput: () => Object.assign(state, SAFE_CHOICES),
      }),
      field(t("Missing work"), state, "missing", {
        choices: { zero: t("counts as 0"), all: t("counts as 0, even if not due"), blank: t("gets no score") },
      }),
    ),
    state.columns.map(lessonField),
    platformFields(state),
    state.form === "moodle-csv" &&
    hint(t("Moodle doesn't scale what it imports, so enter each grade item's maximum below.")),
    state.overwrite && !state.gradebook && state.form === "canvas-csv" &&
    hint(t("Canvas doesn't scale what it imports, so enter each assignment's maximum below.")),
    html`
      <details>
        <summary>${t("Assignments, column names and maximums")}</summary>
        <div class="export-columns">${state.columns.map((each) => columnControls(each, Boolean(state.gradebook)))}</div>
      </details>
    `,
    n > 0 && hint(t("{n:assignment is|assignments are} left out.", { n })),
  ];
}

/**
 * @param {State} state
 * @returns {Promise<ExportedGradebook>}
 */
async function fetchFile(state) {
  const { form, missing, columns } = state;
  return api("POST", "/export", {
    form,
    missing,
    feedback: true,
    is_preview: true,
    lessons: Object.fromEntries(columns.map(({ id, lesson }) => [id, lesson])),
    assignments: columns.filter(({ isChosen }) => isChosen).map(({ id }) => id),
    columns: Object.fromEntries(columns.map(({ id, name }) => [id, name])),
    maximums: Object.fromEntries(columns.filter(({ maximum }) => maximum).map(({ id, maximum }) => [id, +maximum])),
    ...await platformOptions(state),
  });
}

/** @param {string[]} notes */
const noteList = (notes) => html`<b>${t("Please check:")}</b><ul>${notes.map((note) => html`<li>${note}</li>`)}</ul>`;

/** @param {AssignmentSummary[]} assignments */
export function openExport(assignments) {
  const columns = assignments.map((each) => ({ ...each, isChosen: !each.left_out, name: "", maximum: "", lesson: "" }));
  /** @type {State} */
  const state = { form: "csv", missing: "zero", columns, ...SAFE_CHOICES };
  /** @type {string[]} */
  let notes = [];
  const { dialog, draw } = openDialog(t("Export the gradebook"), {
    fields: () => [
      exportFields(state),
      html`<div class="course-notes" role="status">${notes.length > 0 && noteList(notes)}</div>`,
    ],
    submit: () => notes.length > 0 ? t("Download anyway") : t("Download"),
    async onSubmit() {
      const file = await fetchFile(state).catch((error) => {
        const isAboutColumns = error instanceof ApiError && ["column", "maximum"].includes(error.details.needs);
        if (isAboutColumns) dialog.querySelector("details")?.setAttribute("open", "");
        throw error;
      });
      if (file.notes.every((note) => notes.includes(note))) {
        saveFile(file);
        // The download has succeeded even if the server can't store that.
        if (file.allows_deletion) await api("POST", "/allow-deletion", {}).catch(() => {});
        return say(t("{name} is saved. It contains names.", { name: file.name }));
      }
      notes = file.notes;
      draw();
      dialog.querySelector(".course-notes")?.scrollIntoView({ block: "nearest" });
      return false;
    },
  });
  // The notes describe the file for the previous choices.
  dialog.addEventListener("input", () => notes = [], { capture: true });
}
