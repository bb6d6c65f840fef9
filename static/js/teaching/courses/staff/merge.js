// The dialog that merges two roster entries that are one student.

/** @import { Gradebook, Student } from "../../shared/documents.js" */

import { t } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { field } from "../../shared/fields.js";
import { hint } from "../../shared/templates.js";
import { api } from "../page.js";
import { sendWithPreview } from "./effects.js";

/** @param {Student} student the entry that is erased */
export async function openMerge({ id, label: name }) {
  const { students } = /** @type {Gradebook} */ (await api("GET", "/gradebook"));
  const others = students.filter((each) => each.id !== id && !each.dropped);
  const state = { into: "" };
  openDialog(t("Merge {name} into another student", { name }), {
    fields: () => [
      field(t("The work counts for"), state, "into", {
        required: true,
        choices: [["", t("Choose a student")], ...others.map((each) => [each.id, each.label])],
      }),
      hint(
        t("Lectures and homework are graded together. If both did the same quiz, practice set or project, the work with the lower score is deleted."),
      ),
      hint(
        t("The entry {name} is erased, which cannot be undone. Send the student their personal link afterwards.", {
          name,
        }),
      ),
    ],
    submit: t("Merge"),
    destructive: true,
    onSubmit: async () => await sendWithPreview("POST", `/students/${id}/merge`, state) ?? false,
    onDone: () => location.replace(`#students/${state.into}`),
  });
}
