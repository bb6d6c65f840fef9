// The dialog in which a presenter chooses the type and level of a practice problem.

import { ask } from "../../../api/client.js";
import { ofClass } from "../../shared/addresses.js";
import { el, setText } from "../../../page/elements.js";
import { fetchSheet } from "../../../page/load_stylesheet.js";
import { t, tc } from "../../../words/translate.js";
import { dialogField, showFormDialog } from "../../shared/dialog.js";

/** @typedef {{name: string, title: string, summary: string, levels: {summary: string}[]}} ProblemType */

/** @param {string} id of the class @param {string} type @param {number} level @param {boolean} graded @throws {ApiError} */
export const poseProblem = (id, type, level, graded) => ask("POST", ofClass(id, "/problems"), { type, level, graded });

/** @param {string} id of the class @throws {ApiError} if the types cannot be loaded */
export async function openProblemChooser(id) {
  /** @type {[{types: ProblemType[], unavailable: string[], can_grade: boolean}, void]} */
  const [{ types, unavailable, can_grade }] = await Promise.all([
    ask("GET", ofClass(id, "/problems")),
    fetchSheet("class_move"),
  ]);
  const select = (/** @type {string} */ name) =>
    el("select", { class: "input", id: name, "aria-describedby": `${name}-summary`, on: { change: describe } });
  const [type, level] = [select("problem-type"), select("problem-level")];
  type.append(...types.map(({ name, title }) => el("option", { value: name }, title)));
  level.append(...[1, 2, 3].map((number) => el("option", { value: number }, t("Level {number}", { number }))));
  const [typeSummary, levelSummary] = [type, level].map((each) =>
    el("span", { class: "muted", id: `${each.id}-summary` })
  );
  const graded = el("input", { type: "checkbox", checked: can_grade });
  const notes = [
    can_grade
      ? t("If it counts, students who do not answer get no points for it.")
      : t("It is not graded, because the weights of this class give problems no points."),
    t("Each student answers once, and the answers are shown without names."),
    t("Of a problem with several parts, the class gets the first."),
    ...unavailable,
  ];

  function describe() {
    const chosen = types[type.selectedIndex];
    setText(typeSummary, chosen.summary);
    setText(levelSummary, chosen.levels[level.selectedIndex].summary);
  }

  describe();
  showFormDialog(t("Pose a problem"), {
    className: "problem-chooser",
    fields: [
      dialogField(t("Type of problem"), type, typeSummary),
      dialogField(tc("problem", "Level"), level, levelSummary),
      can_grade && el("label", { class: "move-check" }, graded, t("Count it in the grade, like one question")),
      el("ul", {}, ...notes.map((says) => el("li", {}, says))),
    ],
    submit: t("Show it to the class"),
    onSubmit: () => poseProblem(id, type.value, Number(level.value), graded.checked),
  });
}
