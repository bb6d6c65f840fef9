// The downloads of an upload's grades, in the formats of `orbital-raft grade`.

/** @import { ExportedFile } from "../../generated/grades.js" */
/** @import { PlatformState } from "../shared/platform_fields.js" */

import { ApiError, ask, saveFile } from "../../api/client.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { openDialog } from "../shared/dialog.js";
import { checkbox, field, fieldId, fieldRow, numberIn } from "../shared/fields.js";
import { FieldError } from "../shared/form.js";
import { platformFields, platformOptions, PLATFORMS, SAFE_CHOICES } from "../shared/platform_fields.js";
import { readTable, TABLE_TYPES } from "../shared/table_files.js";

/** @typedef {PlatformState & {names: boolean, assignment: string, maximum: string, roster: File|null}} State */

/**
 * The field that supplies what a refused export needs.
 * @type {Record<string, keyof State>}
 */
const NEEDED_FIELDS = { gradebook: "gradebook", identifiers: "roster", column: "assignment", maximum: "maximum" };

/**
 * @param {string} path
 * @param {State} state
 * @returns {Promise<ExportedFile>}
 */
async function fetchFile(path, state) {
  try {
    return await ask("POST", path, {
      form: state.form,
      names: state.names || state.form in PLATFORMS,
      assignment: state.assignment.trim() || null,
      maximum: numberIn(state.maximum),
      roster: state.roster ? await readTable(state.roster) : "",
      ...await platformOptions(state),
    });
  } catch (error) {
    if (!(error instanceof ApiError && error.details.needs)) throw error;
    throw new FieldError(fieldId(state, NEEDED_FIELDS[error.details.needs]), error.message);
  }
}

/**
 * Download each student's total as a CSV file. If the file has warnings, show them first.
 * @param {string} path the route that exports, with its query
 */
export async function saveTotals(path) {
  /** @type {ExportedFile} */
  const file = await ask("POST", path, { form: "totals-csv" });
  if (file.notes.length === 0) return saveFile(file);
  openDialog(t("Download the grades"), {
    fields: () => warnings(file),
    submit: t("Download anyway"),
    onSubmit: () => Promise.resolve(saveFile(file)),
  });
}

/** @param {ExportedFile} file */
const warnings = ({ notes }) =>
  html`
    <div class="course-notes" role="alert">
      <b>${t("Please check:")}</b>
      <ul>${notes.map((note) => html`<li>${note}</li>`)}</ul>
    </div>
  `;

/**
 * Open the dialog with all formats. It shows a file's warnings before it saves the file.
 * @param {string} path the route that exports, with its query
 * @param {() => unknown} onOpenChoice called if a roster or gradebook raises a question that the page must ask
 */
export function openExport(path, onOpenChoice) {
  /** @type {State} */
  const state = { form: "canvas-csv", names: true, assignment: "", maximum: "", roster: null, ...SAFE_CHOICES };
  /** @type {ExportedFile|null} */
  let withWarnings = null;
  const isForPlatform = () => state.form in PLATFORMS;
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
        onInput: () => Object.assign(state, SAFE_CHOICES),
      }),
      platformFields(state),
      field(t("Roster (optional)"), state, "roster", {
        type: "file",
        accept: TABLE_TYPES,
        hint: t("It adds the IDs or email addresses that a learning platform uses to match students."),
      }),
      isForPlatform() && fieldRow(
        field(t("Name of the assignment on the platform"), state, "assignment", {
          maxlength: 200,
          hint: t("Defaults to the lesson's title."),
        }),
        field(t("Its maximum points there"), state, "maximum", {
          type: "number",
          min: 0.01,
          hint: state.form === "canvas-csv"
            ? t("Used only if the gradebook doesn't have them.")
            : t("Moodle doesn't export them."),
        }),
      ),
      !isForPlatform() && checkbox(t("Use names, not pseudonyms"), state, "names"),
      withWarnings && warnings(withWarnings),
    ],
    submit: () => withWarnings ? t("Download anyway") : t("Download"),
    async onSubmit() {
      const file = withWarnings ?? await fetchFile(path, state).catch((error) => {
        if (error.code === "choice_needed") onOpenChoice();
        throw error;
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
