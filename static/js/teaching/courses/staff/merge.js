// The dialogs that merge two roster entries that are one student.

/** @import { Gradebook } from "../../../generated/grades.js" */
/** @import { MergePreview, Student } from "../../../generated/people.js" */

import { ApiError } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { t, tc } from "../../../words/translate.js";
import { openDialog } from "../../shared/dialog.js";
import { checkbox, field } from "../../shared/fields.js";
import { hint, muted, warning } from "../../shared/templates.js";
import { IDENTIFIER_LABELS } from "../labels.js";
import { api } from "../page.js";
import { effectTable } from "./effects.js";
import { simpleTable } from "./view.js";

const FIELDS = /** @type {const} */ (["name", "sis_id", "email", "login"]);

/**
 * Return both entries side by side. The values that the merge erases are struck through.
 * @param {MergePreview} preview
 */
function entryTable({ duplicate, kept, result }) {
  const rows = FIELDS.filter((key) => key !== "login" || result[key]).map((key) => {
    const isErased = key !== "name" && duplicate[key] !== "" && duplicate[key] !== result[key];
    return html`
      <tr>
        <th scope="row">${key === "name" ? tc("person", "Name") : IDENTIFIER_LABELS[key]}</th>
        <td>${isErased ? html`<s>${duplicate[key]}</s>` : duplicate[key] || "–"}</td>
        <td>${kept[key] || (result[key] ? t("gets {value}", { value: result[key] }) : "–")}</td>
      </tr>
    `;
  });
  return simpleTable(t("The two entries"), [t("Entry"), t("Is erased"), t("Keeps the work")], rows);
}

/**
 * Show what a merge would do, and return whether the user confirms it.
 * @param {MergePreview} preview
 * @returns {Promise<boolean>}
 */
function confirmMerge(preview) {
  const names = { duplicate: preview.duplicate.name, kept: preview.kept.name }, state = { isSamePerson: false };
  return new Promise((resolve) => {
    const { dialog } = openDialog(t("Merge {duplicate} into {kept}?", names), {
      fields: () => [
        preview.may_be_two_people &&
        warning(t("These may be two different people."), t("One of them would lose their work to the other.")),
        entryTable(preview),
        preview.effects.length > 0 ? effectTable(preview.effects) : muted(t("No score changes.")),
        hint(t(
          "Lectures and homework are graded together. If both entries have work for the same quiz, practice set or project, the lower-scoring work is deleted.",
        )),
        hint(t(
          "This can't be undone. The name the work was done under stays in that work and in Changes until you erase {kept}. Send the student their personal link afterward.",
          names,
        )),
        preview.may_be_two_people &&
        checkbox(t("I have checked that both are the same person"), state, "isSamePerson", { required: true }),
      ],
      submit: t("Merge"),
      destructive: true,
      onSubmit: () => Promise.resolve(resolve(true)),
    });
    dialog.classList.add("merge-dialog");
    dialog.addEventListener("close", () => resolve(false));
  });
}

/**
 * Preview a merge, again if anything changes meanwhile, and return whether it was confirmed and applied.
 * @param {string} id
 * @param {string} into
 */
async function merge(id, into) {
  let accepted = { accepted_effects: "", same_person: false };
  while (true) {
    try {
      await api("POST", `/students/${id}/merge`, { into, ...accepted });
      return true;
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== "effects_not_accepted") throw error;
      const preview = /** @type {MergePreview} */ (error.details);
      if (!await confirmMerge(preview)) return false;
      accepted = { accepted_effects: preview.digest, same_person: preview.may_be_two_people };
    }
  }
}

/** @param {Student} student */
const choiceOf = ({ id, label, sis_id, email }) => [
  id,
  [label, ...[sis_id, email].filter((each) => !label.includes(each))].join(" · "),
];

/** @param {Student} student the entry that is erased */
export async function openMerge({ id, label: name }) {
  const { students } = /** @type {Gradebook} */ (await api("GET", "/gradebook"));
  const others = students.filter((each) => each.id !== id && !each.dropped);
  const state = { into: "" };
  openDialog(t("Merge {name} into another student", { name }), {
    fields: () =>
      field(t("The work counts for"), state, "into", {
        required: true,
        choices: [["", t("Choose a student")], ...others.map(choiceOf)],
        hint: t("You'll see both entries and the new scores before anything changes."),
      }),
    submit: t("Preview"),
    onSubmit: () => merge(id, state.into),
    onDone: () => location.replace(`#students/${state.into}`),
  });
}
