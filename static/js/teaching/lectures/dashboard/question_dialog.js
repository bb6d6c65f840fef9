// The dialog for asking the class a custom question.

import { html } from "../../../page/html.js";
import { fetchSheet } from "../../../page/load_stylesheet.js";
import { t } from "../../../words/translate.js";
import { ask } from "../../../api/client.js";
import { lecturePath } from "../../shared/addresses.js";
import { dialogField, showFormDialog } from "../../shared/dialog.js";
import { fieldId } from "../../shared/fields.js";
import { FieldError } from "../../shared/form.js";

/**
 * Parse the answer options, one per line.
 * @param {string} text
 */
export const optionsIn = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** @param {string} id of the lecture */
export async function openQuestionDialog(id) {
  await fetchSheet("lecture_move");
  const state = { prompt: "", options: t("Yes\nNo") };
  const after = html`<span class="muted" id="invent-says">${t("Students choose one. It isn't graded.")}</span>`;
  showFormDialog(t("Ask the class"), {
    className: "inventc",
    fields: () => [
      dialogField(t("Question"), state, "prompt", { maxlength: 300, placeholder: t("Who has seen a split vote?") }),
      dialogField(t("Answers, one per line"), state, "options", { rows: 4, "aria-describedby": "invent-says", after }),
    ],
    submit: t("Ask"),
    async onSubmit() {
      const question = { prompt: state.prompt.trim(), options: optionsIn(state.options) };
      if (!question.prompt || question.options.length < 2) {
        throw new FieldError(
          fieldId(state, question.prompt ? "options" : "prompt"),
          t("Enter a question and at least two answers."),
        );
      }
      await ask("POST", lecturePath(id, "/questions"), question);
    },
  });
}
