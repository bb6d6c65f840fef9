// The dialog that exports the gradebook for a spreadsheet, Canvas or Moodle.

/** @import { AssignmentSummary, ExportedFile } from "../../shared/documents.js" */

import { saveFile } from "../../../api/client.js";
import { readTable, tableInput } from "../../shared/table_files.js";
import { el } from "../../../page/elements.js";
import { shownPoints } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { checkbox, field, fieldRow, numberIn, numberInput, openDialog, select, textInput } from "../forms.js";
import { api, say } from "../page.js";
import { hint } from "../../shared/parts.js";

/** Create the controls that choose an assignment, and set its column's name and maximum. @param {AssignmentSummary} assignment */
function columnControls({ id, title, possible, left_out }) {
  const reasons = { not_begun: t("{title} (not begun)", { title }), open_quiz: t("{title} (still open)", { title }) };
  const label = left_out ? reasons[left_out] : title;
  return {
    id,
    box: checkbox(label, !left_out),
    name: textInput({ placeholder: title, maxlength: 200, "aria-label": t("Column name for {title}", { title }) }),
    maximum: numberInput(null, {
      min: 0.01,
      placeholder: shownPoints(possible),
      "aria-label": t("Maximum for {title}", { title }),
    }),
  };
}

/** @param {AssignmentSummary[]} assignments */
export function openExport(assignments) {
  const format = select({ csv: t("A spreadsheet"), "canvas-csv": t("Canvas"), "moodle-csv": t("Moodle") });
  const missing = select({ zero: t("counts as 0"), blank: t("is left blank") });
  const canvasFile = tableInput();
  const canvasField = field(
    t("Gradebook that Canvas exported (recommended for Canvas)"),
    canvasFile,
    t("With this file, scores are scaled to the points of Canvas's columns. Without it, enter each column's maximum below; the import then also replaces excuses and grades that were entered in Canvas."),
  );
  const higher = select({ keep: t("is kept"), replace: t("is replaced by the lower score") });
  const higherField = field(
    t("A higher grade in Canvas"),
    higher,
    t("They are listed here after the download. Excused students always stay excused."),
  );
  const moodleHint = hint(
    t("Moodle does not scale what it imports. If a grade item has another maximum there, enter it below."),
  );
  const columns = assignments.map(columnControls);
  const leftOut = el("p", { class: "field-h" });
  const notes = el("div", { class: "course-notes", role: "status" });
  function update() {
    canvasField.hidden = format.value !== "canvas-csv";
    moodleHint.hidden = format.value !== "moodle-csv";
    higherField.hidden = canvasField.hidden || !canvasFile.files?.length;
    const n = columns.filter(({ box }) => !box.input.checked).length;
    leftOut.hidden = n === 0;
    leftOut.textContent = t("{n:assignment is|assignments are} left out.", { n });
  }
  for (const control of [format, canvasFile]) control.addEventListener("change", update);
  update();
  openDialog(t("Export the gradebook"), {
    fields: [
      fieldRow(field(t("Format"), format), field(t("Missing work"), missing)),
      canvasField,
      higherField,
      moodleHint,
      el(
        "details",
        { on: { change: update } },
        el("summary", {}, t("Assignments, column names and maximums")),
        el(
          "div",
          { class: "export-columns" },
          ...columns.flatMap(({ box, name, maximum }) => [box.node, name, maximum]),
        ),
      ),
      leftOut,
      notes,
    ],
    submit: t("Download"),
    async onSubmit() {
      const template = canvasField.hidden ? undefined : canvasFile.files?.[0];
      const file = /** @type {ExportedFile} */ (await api("POST", "/export", {
        form: format.value,
        missing: missing.value,
        keep_higher: higher.value === "keep",
        assignments: columns.filter(({ box }) => box.input.checked).map(({ id }) => id),
        columns: Object.fromEntries(
          columns.filter(({ name }) => name.value.trim()).map(({ id, name }) => [id, name.value.trim()]),
        ),
        maximums: Object.fromEntries(
          columns.filter(({ maximum }) => maximum.value).map(({ id, maximum }) => [id, numberIn(maximum)]),
        ),
        gradebook: template && await readTable(template),
      }));
      saveFile(file);
      if (file.notes.length === 0) return say(t("{name} is saved. It contains names.", { name: file.name }));
      notes.replaceChildren(
        el("b", {}, t("{name} is saved. It contains names.", { name: file.name }), " ", t("Please check:")),
        el("ul", {}, ...file.notes.map((note) => el("li", {}, note))),
      );
      notes.scrollIntoView({ block: "center" });
      return false;
    },
  });
}
