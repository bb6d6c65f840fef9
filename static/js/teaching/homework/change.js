// The dialog for editing stand-alone homework. A course has its own form for an assignment.

/** @import { Results } from "./documents.js" */

import { fetchSheet } from "../../page/load_stylesheet.js";
import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { dateIn, typedDate } from "../../words/dates.js";
import { dialogField, showFormDialog } from "../shared/dialog.js";
import { changedValues } from "../shared/form.js";

/** @param {Results} known @param {(changes: Record<string, unknown>) => Promise<void>} change */
export async function openChange(known, change) {
  await fetchSheet("class_move");
  const input = (/** @type {string} */ name, /** @type {Record<string, string|number>} */ attributes) =>
    el("input", { class: "input", id: `change-${name}`, ...attributes });
  const title = input("title", { value: known.title, maxlength: 80 });
  const due = input("due", { value: typedDate(known.due), type: "datetime-local" });
  const late = input("late", { value: known.late_per_day, type: "number", min: 0, max: 100 });
  const unsigned = input("unsigned", { value: known.unsigned, type: "number", min: 0, max: 100 });
  const values = () => ({
    title: title.value,
    due: dateIn(due.value),
    late_per_day: +late.value,
    unsigned: +unsigned.value,
  });
  const initial = values();
  showFormDialog(t("Change the homework"), {
    fields: [
      dialogField(t("Name"), title),
      dialogField(t("Due"), due),
      dialogField(t("Points lost for each day late, in percent"), late),
      dialogField(t("Value of a recording that this server did not sign, in percent"), unsigned),
    ],
    submit: t("Save"),
    onSubmit: () => change(changedValues(initial, values())),
  });
}
