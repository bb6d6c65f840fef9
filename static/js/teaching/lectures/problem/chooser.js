// The dialog in which a presenter chooses the type and level of a practice problem, or a puzzle.

import { ask } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { lecturePath } from "../../shared/addresses.js";
import { fetchSheet } from "../../../page/load_stylesheet.js";
import { t, tc } from "../../../words/translate.js";
import { dialogField, showFormDialog } from "../../shared/dialog.js";
import { checkbox } from "../../shared/fields.js";
import { ABOUT_PUZZLES } from "../pose_puzzle.js";

const PUZZLE = "puzzle";

/** @typedef {{name: string, title: string, summary: string, levels: {summary: string}[]}} ProblemType */

/**
 * @param {string} id of the lecture
 * @param {string} type
 * @param {number} level
 * @param {boolean} graded
 * @throws {ApiError}
 */
export const poseProblem = (id, type, level, graded) =>
  ask("POST", lecturePath(id, "/problems"), { type, level, graded });

/**
 * @param {string} id of the lecture
 * @throws {ApiError} if the types cannot be loaded
 */
export async function openProblemChooser(id) {
  /** @type {[{types: ProblemType[], puzzles: Omit<ProblemType, "levels">[], can_grade: boolean}, void]} */
  const [{ types, puzzles, can_grade }] = await Promise.all([
    ask("GET", lecturePath(id, "/problems")),
    fetchSheet("lecture_move"),
  ]);
  const state = { type: types[0].name, level: "1", graded: can_grade, ready: puzzles[0].name };
  /** @type {File|undefined} */
  let file;
  const levels = [1, 2, 3].map((number) => [String(number), t("Level {number}", { number })]);
  const named = (/** @type {{name: string, title: string}} */ { name, title }) => [name, title];
  const typeChoices = [...types.map(named), [PUZZLE, t("Puzzle")]];
  /**
   * @param {string} label
   * @param {"type"|"level"|"ready"} key
   * @param {string[][]} choices
   * @param {string} summary
   */
  const menu = (label, key, choices, summary) =>
    dialogField(label, state, key, {
      choices,
      "aria-describedby": `problem-${key}-summary`,
      after: html`<span class="muted" id="problem-${key}-summary">${summary}</span>`,
    });
  const notes = [
    can_grade
      ? t("If it counts, students who don't answer don't get points for it.")
      : t("It isn't graded because this lecture's weights don't give points for problems."),
    t("Each student answers once, and the answers are shown without names."),
    t("If a problem has several parts, the class gets only the first."),
  ];

  function problemFields() {
    const chosen = types.find(({ name }) => name === state.type) ?? types[0];
    return html`
      ${menu(tc("problem", "Level"), "level", levels, chosen.levels[Number(state.level) - 1].summary)}
      ${can_grade &&
        checkbox(t("Count it in the grade, like one question"), state, "graded", { fieldClass: "move-check" })}
      <ul>${notes.map((says) => html`<li>${says}</li>`)}</ul>
    `;
  }

  function puzzleFields() {
    const summary = puzzles.find(({ name }) => name === state.ready)?.summary ?? "";
    const choose = (/** @type {{target: HTMLInputElement}} */ { target }) => file = target.files?.[0];
    return html`
      ${menu(t("Puzzle"), "ready", [...puzzles.map(named), ["", t("Your own puzzle")]], summary)}
      ${!state.ready && html`
        <div class="move-f">
          <label for="puzzle-file">${t("Puzzle file")}</label>
          <input id="puzzle-file" type="file" accept=".raft,.txt" required @change="${choose}">
        </div>
      `}
    `;
  }

  async function pose() {
    if (state.type !== PUZZLE) return poseProblem(id, state.type, Number(state.level), state.graded);
    return ask(
      "POST",
      lecturePath(id, "/puzzle"),
      state.ready ? { ready: state.ready } : { script: await file?.text() },
    );
  }

  showFormDialog(t("Pose a problem"), {
    className: "problem-chooser",
    fields: () => [
      menu(
        t("Type of problem"),
        "type",
        typeChoices,
        types.find(({ name }) => name === state.type)?.summary ?? ABOUT_PUZZLES,
      ),
      state.type === PUZZLE ? puzzleFields() : problemFields(),
    ],
    submit: t("Show it to the class"),
    onSubmit: pose,
  });
}
