// The downloads of an upload's grades, in the formats of `orbital-raft grade`.

/** @import { ExportedFile } from "../../generated/grades.js" */

import { ask, saveFile } from "../../api/client.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { openDialog } from "../shared/dialog.js";
import { checkbox, field } from "../shared/fields.js";
import { readTable, TABLE_TYPES } from "../shared/table_files.js";

/**
 * Download each student's total as a CSV file.
 * @param {string} path the route that exports, with its query
 */
export const saveTotals = async (path) => saveFile(await ask("POST", path, { form: "totals-csv" }));

/**
 * Open the dialog with all formats. It shows a file's warnings before it saves the file.
 * @param {string} path the route that exports, with its query
 */
export function openExport(path) {
  /** @type {{form: string, names: boolean, assignment: string, roster: File|null, gradebook: File|null}} */
  const state = { form: "canvas-csv", names: true, assignment: "", roster: null, gradebook: null };
  /** @type {ExportedFile|null} */
  let withWarnings = null;
  const isForPlatform = () => ["canvas-csv", "moodle-csv"].includes(state.form);
  const { dialog, draw } = openDialog(t("Download the grades"), {
    fields: () => [
      field(t("Format"), state, "form", {
        choices: {
          "canvas-csv": t("Canvas"),
          "moodle-csv": t("Moodle"),
          "totals-csv": t("CSV with each student's total"),
          csv: t("CSV with each goal and question"),
          html: t("A report for each student"),
          gradescope: t("Gradescope's results for each student"),
          json: "JSON",
          xapi: "xAPI",
          table: t("A table as plain text"),
        },
        onInput: () => state.form === "canvas-csv" || (state.gradebook = null),
      }),
      state.form === "canvas-csv" &&
      field(t("Gradebook exported from Canvas (recommended for Canvas)"), state, "gradebook", {
        type: "file",
        accept: TABLE_TYPES,
        hint: t("With this file, the scores are scaled to match the Canvas column, and excused students stay excused."),
      }),
      field(state.form === "moodle-csv" ? t("Roster") : t("Roster (optional)"), state, "roster", {
        type: "file",
        accept: TABLE_TYPES,
        hint: t("It adds the IDs or email addresses that a learning platform uses to match students."),
      }),
      isForPlatform() &&
      field(t("Name of the assignment on the platform"), state, "assignment", {
        maxlength: 200,
        hint: t("Defaults to the lesson's title."),
      }),
      !isForPlatform() && checkbox(t("Use names, not pseudonyms"), state, "names"),
      withWarnings &&
      html`
        <div class="course-notes" role="alert">
          <b>${t("Please check:")}</b>
          <ul>${withWarnings.notes.map((note) => html`<li>${note}</li>`)}</ul>
        </div>
      `,
    ],
    submit: () => withWarnings ? t("Download anyway") : t("Download"),
    async onSubmit() {
      const file = withWarnings ?? await ask("POST", path, {
        form: state.form,
        names: state.names || isForPlatform(),
        assignment: state.assignment.trim() || null,
        roster: state.roster ? await readTable(state.roster) : "",
        gradebook: state.gradebook && await readTable(state.gradebook),
      });
      if (withWarnings || file.notes.length === 0) return saveFile(file);
      withWarnings = file;
      return false;
    },
  });
  dialog.addEventListener("input", () => {
    withWarnings = null;
    draw();
  });
}
