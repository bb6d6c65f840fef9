// The dialog in which a presenter chooses the type and level of a practice problem.

import { ask } from "../../../api/client.js";
import { html } from "../../../page/html.js";
import { lecturePath } from "../../shared/addresses.js";
import { fetchSheet } from "../../../page/load_stylesheet.js";
import { t, tc } from "../../../words/translate.js";
import { dialogField, showFormDialog } from "../../shared/dialog.js";
import { checkbox } from "../../shared/fields.js";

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
  /** @type {[{types: ProblemType[], unavailable: string[], can_grade: boolean}, void]} */
  const [{ types, unavailable, can_grade }] = await Promise.all([
    ask("GET", lecturePath(id, "/problems")),
    fetchSheet("lecture_move"),
  ]);
  const state = { type: types[0].name, level: "1", graded: can_grade };
  const levels = [1, 2, 3].map((number) => [String(number), t("Level {number}", { number })]);
  /**
   * @param {string} label
   * @param {"type"|"level"} key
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
    ...unavailable,
  ];
  showFormDialog(t("Pose a problem"), {
    className: "problem-chooser",
    fields() {
      const chosen = types.find(({ name }) => name === state.type) ?? types[0];
      return html`
        ${menu(t("Type of problem"), "type", types.map(({ name, title }) => [name, title]), chosen.summary)}
        ${menu(tc("problem", "Level"), "level", levels, chosen.levels[Number(state.level) - 1].summary)}
        ${can_grade &&
          checkbox(t("Count it in the grade, like one question"), state, "graded", { fieldClass: "move-check" })}
        <ul>${notes.map((says) => html`<li>${says}</li>`)}</ul>
      `;
    },
    submit: t("Show it to the class"),
    onSubmit: () => poseProblem(id, state.type, Number(state.level), state.graded),
  });
}
