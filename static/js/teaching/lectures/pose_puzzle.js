// The dialogs that pose an instructor's puzzle in a lecture, and that show a student's run of it.

/** @import { LectureDocument, Row } from "../../generated/lecture_frames.js" */

import { ask } from "../../api/client.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { lecturePath } from "../shared/addresses.js";
import { dialogField, showFormDialog } from "../shared/dialog.js";
import { muted } from "../shared/templates.js";
import { LectureChoice, present } from "./open_lectures.js";

export const ABOUT_PUZZLES = t(
  "The class leaves its scenario, and each student can solve their own variation. In a lecture, a puzzle earns no points.",
);

/** @param {string} script the puzzle's file */
export async function posePuzzle(script) {
  const [choice] = await Promise.all([LectureChoice.load(), fetchSheet("lecture_move")]);
  showFormDialog(t("Pose in a lecture"), {
    fields: () => [muted(ABOUT_PUZZLES), ...choice.fields()],
    submit: t("Show it to the class"),
    async onSubmit() {
      const lecture = await choice.take();
      if (!lecture) return false;
      await present(lecture, (id) => ask("POST", lecturePath(id, "/puzzle"), { script }));
    },
  });
}

/**
 * Open the list of the students who have started. Those who have solved the puzzle come first.
 * @param {LectureDocument} known
 */
export function openRunChooser({ head, rows }) {
  const started = (rows ?? []).filter(({ seat, earlier }) => seat && !earlier);
  started.sort((a, b) => Number(b.done) - Number(a.done));
  // This dialog is often on the projector, so it names nobody who hasn't solved the puzzle.
  const label = (/** @type {Row} */ { done, name, pseudonym }) =>
    clauses(done ? [name, t("solved")] : [pseudonym, t("not solved yet")]);
  const state = { member: started[0]?.id ?? "" };
  showFormDialog(t("Show a student's run"), {
    fields: () => [
      dialogField(t("Student"), state, "member", { choices: started.map((row) => [row.id, label(row)]) }),
      muted(t("The class comes back and watches the run, without the student's name and notes.")),
    ],
    submit: t("Show it to the class"),
    onSubmit: () => ask("POST", lecturePath(head.id, `/members/${state.member}/show`), {}),
  });
}
