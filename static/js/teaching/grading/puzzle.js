// The grades of a puzzle: its table, the doubts about typed names, the request for its file, and the way to marking.

/** @import { MarkingStudent } from "../../generated/marking.js" */
/** @import { PuzzleGrades, PuzzleRow } from "../../generated/uploads.js" */
/** @import { Choices } from "./choices.js" */
/** @import { Actions, Graded } from "./grades.js" */

import { at } from "../../page/base.js";
import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { shownPoints } from "../../words/numbers.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { control } from "../shared/fields.js";
import { hint, muted } from "../shared/templates.js";
import { queryOf } from "./choices.js";
import { KEPT_DAYS } from "./kept_marks.js";

/** @param {PuzzleGrades} puzzle */
export const countUnmarked = ({ rows }) => rows.filter(({ total }) => total === null).length;

/**
 * Return the runs to mark. The students of a group share one.
 * @param {PuzzleGrades} puzzle
 * @returns {MarkingStudent[]}
 */
export const studentsToMark = ({ rows }) =>
  [...Map.groupBy(rows.filter(({ run }) => run), ({ run }) => run)].map(([id, group]) => ({
    id,
    name: enumeration(group.map(({ name }) => name)),
    is_unmarked: group[0].total === null,
  }));

/**
 * @param {PuzzleGrades} puzzle
 * @param {Actions["onMark"]} onMark
 */
export function markButton(puzzle, onMark) {
  const count = countUnmarked(puzzle);
  const label = count > 0 ? t("Mark {count:explanation|explanations}", { count }) : t("Review the runs");
  return puzzle.rows.some(({ run }) => run) && button(label, () => onMark(""), { look: count > 0 && "primary" });
}

/**
 * @param {Graded} graded
 * @param {PuzzleGrades} puzzle
 * @param {Actions["onMark"]} onMark
 */
export function puzzleTable({ id, choices, isUpdating }, puzzle, onMark) {
  /** @param {string} title @param {number} points */
  const heading = (title, points) =>
    html`
      <th scope="col" class="numeric">
        <span>${title}</span><small>${t("of {possible}", { possible: shownPoints(points) })}</small>
      </th>
    `;
  /** @param {PuzzleRow} row */
  function drawRow({ name, is_late, run, says, goal, explanation, total, report }) {
    const mark = explanation === null ? t("Not marked") : shownPoints(explanation);
    const reportPath = at(`/api/uploads/${id}/report/${report}?${queryOf(choices)}`);
    return html`
      <tr>
        <th scope="row">
          ${run ? html`<button type="button" @click="${() => onMark(run)}">${name}</button>` : name}
          ${is_late && html`${" "}<span class="chip">${t("Late")}</span>`}
        </th>
        <td class="numeric num total">${total === null ? "–" : shownPoints(total)}</td>
        <td class="numeric num">${shownPoints(goal)}</td>
        ${puzzle.explanation > 0 &&
          html`<td class="numeric ${explanation === null ? "status-failed" : "num"}">${mark}</td>`}
        <td class="verdict-cell">${says}</td>
        <td><a href="${reportPath}" target="_blank" rel="noopener" aria-label="${t("Report")}: ${name}">${t(
          "Report",
        )}</a></td>
      </tr>
    `;
  }
  return html`
    <h2>${puzzle.title}</h2>
    <div class="card table-box" role="region" aria-label="${t("Grades")}" aria-busy="${isUpdating &&
      "true"}" tabindex="0">
      <table class="course-table students puzzle-grades">
        <thead>
          <tr>
            <th scope="col">${t("Student")}</th>
            ${heading(t("Total"), puzzle.goal + puzzle.explanation)}
            ${heading(t("Goal"), puzzle.goal)}
            ${puzzle.explanation > 0 && heading(t("Explanation"), puzzle.explanation)}
            <th scope="col">${t("Verdict")}</th>
            <th scope="col"><span class="vh">${t("Report")}</span></th>
          </tr>
        </thead>
        <tbody>${puzzle.rows.map(drawRow)}</tbody>
      </table>
    </div>
    ${hint(
      t("This browser keeps your marks for {days} days. If you grade the same files again, they come back.", {
        days: KEPT_DAYS,
      }),
    )}
  `;
}

/**
 * Ask whether the runs count whose typed name may be another student's.
 * @param {PuzzleGrades} puzzle
 * @param {Choices} choices
 * @param {() => unknown} onChoice
 */
export function typedNameChoices({ typed_names: doubts }, choices, onChoice) {
  const items = doubts.map(({ id, says, counts }) => {
    const state = { decision: choices.names[id] ?? (counts === null ? "" : counts ? "accept" : "refuse") };
    const menu = control(state, "decision", {
      id: null,
      "aria-label": says,
      choices: {
        ...(!state.decision && { "": t("Choose…") }),
        accept: t("It's this student's own work"),
        refuse: t("It's another student's: no points"),
      },
      onInput() {
        choices.names[id] = state.decision;
        onChoice();
      },
    });
    return html`<li><p>${says}</p>${menu}</li>`;
  });
  function acceptOthers() {
    choices.names.all = "accept";
    onChoice();
  }
  return doubts.length > 0 && html`
    <section class="ambiguities typed-names">
      <h2>${t("Whose runs are these?")}</h2>
      <ul class="card course-list">
        ${items}
        ${doubts.filter(({ counts }) => counts === null).length > 1 &&
          html`<li>${button(t("Accept all that are undecided"), acceptOthers)}</li>`}
      </ul>
    </section>
  `;
}

/**
 * Ask for the puzzle's file. `notes` say why one in the upload can't be used.
 * @param {string[]} notes
 * @param {Actions["onPuzzle"]} onPuzzle
 */
export function puzzleQuestion(notes, onPuzzle) {
  /** @param {{target: HTMLInputElement}} event */
  function choose({ target }) {
    const [file] = target.files ?? [];
    target.value = "";
    if (file) onPuzzle(file);
  }
  const open = () => document.getElementById("puzzle-file")?.click();
  return html`
    <section class="open-choice layout-question card">
      <h2>${t("The puzzle's file is needed")}</h2>
      ${notes.map((note) => html`<p>${note}</p>`)}
      ${muted(
        t("These are runs of a puzzle. To grade them, drop the puzzle's file here. You downloaded it when you made the puzzle, and its name ends in .puzzle.raft."),
      )}
      <div class="ways">${button(t("Choose the puzzle's file"), open, { look: "primary" })}</div>
      <input type="file" id="puzzle-file" hidden @change="${choose}">
    </section>
  `;
}
