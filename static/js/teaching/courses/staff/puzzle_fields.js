// The form fields that choose an assignment's puzzle: a ready one, or an author's file.

/** @import { AssignedPuzzle, ReadyPuzzle } from "../../../generated/puzzle_homework.js" */
/** @import { Fields } from "./kind_fields.js" */

import { onRejection } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { field, fieldId } from "../../shared/fields.js";
import { FieldError } from "../../shared/form.js";
import { api } from "../page.js";

const [CURRENT, FILE] = ["current", "file"];
/** From app/common/wire/course/puzzle_homework.py. */
const MAX_PUZZLE = 200_000;

/** @param {AssignedPuzzle|ReadyPuzzle} puzzle */
const summary = ({ task, explain, ...others }) =>
  html`
    <div class="workload" role="status">
      <b>${task}</b>
      <p>${explain
        ? t("Students also explain their run, and you mark that: {prompt}", { prompt: explain })
        : t("This puzzle doesn't ask for an explanation, so it's graded automatically.")}</p>
      <p>${"goal" in others
        ? t(
          "Each student gets different server names. The solutions of the ready puzzles are public, so change one in the sandbox if that matters.",
        )
        : t("Each student gets different server names. The course doesn't keep your solution.")}</p>
    </div>
  `;

/**
 * @param {Partial<AssignedPuzzle>} saved the options of the assignment that is edited or duplicated
 * @param {ReadyPuzzle[]} ready
 * @returns {Fields}
 */
export function puzzleOptions(saved, ready) {
  const current = saved.puzzle ? /** @type {AssignedPuzzle} */ (saved) : null;
  const state = { choice: current ? CURRENT : ready[0].goal, file: /** @type {File|null} */ (null) };
  /** @type {AssignedPuzzle|null} */
  let uploaded = null;
  let status = "";
  const own = () => state.choice === FILE ? uploaded : current;
  const chosen = () => ready.find(({ goal }) => goal === state.choice) ?? own();

  /** @param {() => void} draw */
  async function readFile(draw) {
    const { file } = state;
    uploaded = null;
    status = !file
      ? ""
      : file.size > MAX_PUZZLE
      ? t("This file is too large for a puzzle.")
      : t("Checking the puzzle…");
    if (!file || file.size > MAX_PUZZLE) return;
    await onRejection(async () => {
      const found = await api("POST", "/puzzles", { text: await file.text() });
      if (file === state.file) [uploaded, status] = [found, ""];
    }, (error) => void (file === state.file && (status = error.fullMessage)));
    draw();
  }

  const choices = [
    ...current ? [[CURRENT, current.name || current.task]] : [],
    ...ready.map(({ goal, name }) => [goal, name]),
    [FILE, t("Your own puzzle, from a file")],
  ];
  return {
    view(draw) {
      const puzzle = chosen();
      return [
        field(t("Puzzle"), state, "choice", { choices }),
        state.choice === FILE && field(t("The puzzle's file"), state, "file", {
          type: "file",
          hint: t("To get one, play a solution in the sandbox and choose “Make a puzzle”."),
          after: html`<p role="status">${status}</p>`,
          onInput: () => readFile(draw),
        }),
        puzzle && summary(puzzle),
      ];
    },
    values() {
      if (state.choice !== CURRENT && state.choice !== FILE) {
        return { ready: state.choice, language: document.documentElement.lang };
      }
      const puzzle = own()?.puzzle;
      if (!puzzle) throw new FieldError(fieldId(state, "file"), status || t("Choose the puzzle's file."));
      return { puzzle };
    },
    title: () => chosen()?.name ?? "",
  };
}
