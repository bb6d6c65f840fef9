// The grades of an upload: the table of students and scenarios, the questions that most got wrong, and the unused files.

/**
 * @import {
 *   GradedStudent, MissedQuestion, ScenarioColumn, UnusedFile, UploadGrades, UploadStatus, WrongAnswer
 * } from "../../generated/uploads.js"
 */
/** @import { Choices } from "./choices.js" */

import { at } from "../../page/base.js";
import { button, linkButton } from "../../page/buttons.js";
import { showDialog } from "../../page/dialog.js";
import { classes, html, icon } from "../../page/html.js";
import { shownDate } from "../../words/dates.js";
import { shownPoints } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { muted } from "../shared/templates.js";
import { ambiguityChoices } from "./ambiguities.js";
import {
  askBeforeDownload,
  problemChoices,
  queryOf,
  scenarioChoices,
  signatureChoices,
  unusedChoices,
} from "./choices.js";
import { openExport, saveTotals } from "./export.js";
import { layoutMenu, layoutQuestion } from "./layout.js";
import { countUnmarked, markButton, puzzleQuestion, puzzleTable, typedNameChoices } from "./puzzle.js";

/** @typedef {{id: string, choices: Choices, status: UploadStatus, grades: UploadGrades, isUpdating?: boolean}} Graded */
/**
 * @typedef {object} Actions
 * @property {() => unknown} onChoice called after the choices have changed
 * @property {() => unknown} onDiscard
 * @property {(run: string) => unknown} onMark opens the marking view at a run, or with "" at the first unmarked one
 * @property {(file: File) => unknown} onPuzzle adds the puzzle's file
 * @property {(request: () => Promise<unknown>) => unknown} run shows the error if the request is rejected
 */

const MAX_QUESTIONS = 5;
const NEW_TAB = { target: "_blank", rel: "noopener" };

/** @param {number} points */
const outOf = (points) => html`<small>${t("of {possible}", { possible: shownPoints(points) })}</small>`;

/**
 * @param {Graded} graded
 * @param {WrongAnswer} answer
 * @param {string} subject
 */
const watchLink = ({ id }, { replay, event, step }, subject) =>
  replay &&
  linkButton(t("Watch"), at(`/api/uploads/${id}/runs/${replay}#event=${event}&step=${step}`), {
    look: "sm",
    icon: "play",
    subject,
    ...NEW_TAB,
  });

/**
 * Open a student's work on a scenario, with links to its report and replays.
 * @param {Graded} graded
 * @param {number} student
 * @param {ScenarioColumn} scenario
 */
function openCell(graded, student, scenario) {
  const { name, scenarios } = graded.grades.students[student];
  const { points, possible, notes, report, replay } = scenarios[scenario.id];
  const path = at(`/api/uploads/${graded.id}`);
  const reportPath = `${path}/report/${report}?${queryOf(graded.choices)}#${scenario.id.split("/").at(-1)}`;
  const mistakes = graded.grades.questions.filter((each) => each.scenario === scenario.id).flatMap((question) =>
    question.wrong.filter((answer) => answer.student === student).map((answer) =>
      html`
        <li>
          <span>${question.prompt}<b>${answer.choice}</b></span>
          ${watchLink(graded, answer, question.prompt)}
        </li>
      `
    )
  );
  const values = { title: scenario.title, points: shownPoints(points), possible: shownPoints(possible) };
  const dialog = showDialog(
    "movec course-dialog",
    html`
      <form class="course-form">
        <h2>${name}</h2>
        <p>${t("{title}: {points} of {possible} points", values)}</p>
        ${notes.map(muted)}
        ${mistakes.length > 0 &&
          html`
            <div>
              <h3>${t("Wrong answers")}</h3>
              <ul class="work-list wrong-answers">${mistakes}</ul>
            </div>
          `}
        <div class="ways">
          ${linkButton(t("Report"), reportPath, { look: "primary", autofocus: true, ...NEW_TAB })}
          ${replay && linkButton(t("Replay"), `${path}/runs/${replay}`, NEW_TAB)}
          ${button(t("Close"), () => dialog.close())}
        </div>
      </form>
    `,
  );
}

/**
 * @param {Graded} graded
 * @param {number} student
 * @param {ScenarioColumn} scenario
 */
function cell(graded, student, scenario) {
  const { name, scenarios } = graded.grades.students[student];
  const grade = scenarios[scenario.id];
  if (!grade) return html`<td class="numeric faint"><span role="img" aria-label="${t("Not handed in")}">–</span></td>`;
  const points = shownPoints(grade.points);
  const isDoubted = grade.is_unsigned || !grade.is_verified;
  const label = grade.is_unsigned
    ? t("{points}, unsigned", { points })
    : isDoubted
    ? t("{points}, not verified", { points })
    : points;
  return html`
    <td class="numeric">
      <button type="button" class="${classes("num", isDoubted && "status-failed")}"
        aria-label="${clauses([name, scenario.title])}: ${label}" @click="${() => openCell(graded, student, scenario)}">
        ${isDoubted && icon("alert")}${label}
      </button>
    </td>
  `;
}

/** @param {GradedStudent} student */
function problemCell({ problems, has_unsigned_answers }) {
  const points = shownPoints(problems);
  const warning = html`<span class="status-failed">${icon("alert")}${t("{points}, unsigned", { points })}</span>`;
  return html`<td class="numeric num">${has_unsigned_answers ? warning : points}</td>`;
}

/** @param {Graded} graded */
function table(graded) {
  const { scenarios, students, possible, problems } = graded.grades;
  if (students.length === 0) return html`<p class="card course-empty">${t("None of the traces could be graded.")}</p>`;
  const isBusy = graded.isUpdating && "true";
  const columns = scenarios.filter(({ counts }) => counts);
  /** @param {string} title @param {number} points */
  const heading = (title, points) => html`<th scope="col" class="numeric"><span>${title}</span>${outOf(points)}</th>`;
  const rows = students.map((student, index) =>
    html`
      <tr>
        <th scope="row">${student.name}${student.is_late && html`${" "}<span class="chip">${t("Late")}</span>`}</th>
        <td class="numeric num total">${shownPoints(student.points)}</td>
        ${problems > 0 && problemCell(student)}
        ${columns.map((scenario) => cell(graded, index, scenario))}
      </tr>
    `
  );
  return html`
    <div class="card table-box" role="region" aria-label="${t("Grades")}" aria-busy="${isBusy}" tabindex="0">
      <table class="course-table students">
        <thead>
          <tr>
            <th scope="col">${t("Student")}</th>
            ${heading(t("Total"), possible)}
            ${problems > 0 && heading(t("Generated problems"), problems)}
            ${columns.map((scenario) => heading(scenario.title, scenario.possible))}
          </tr>
        </thead>
        <tbody>${rows}</tbody>
      </table>
    </div>
  `;
}

/**
 * @param {Graded} graded
 * @param {MissedQuestion} question
 */
function missedQuestion(graded, { scenario, prompt, answered, wrong }) {
  const { students, scenarios } = graded.grades;
  const answers = wrong.map((answer) => {
    const { name } = students[answer.student];
    return html`<li><span>${name}<b>${answer.choice}</b></span>${watchLink(graded, answer, name)}</li>`;
  });
  return html`
    <li>
      <p class="faint">${scenarios.find(({ id }) => id === scenario)?.title}</p>
      <h3>${prompt}</h3>
      <details>
        <summary>${t("{wrong} of {answered:answer|answers} wrong", { wrong: wrong.length, answered })}</summary>
        <ul class="work-list wrong-answers">${answers}</ul>
      </details>
    </li>
  `;
}

/**
 * @param {string} title
 * @param {unknown[]} items
 */
const listSection = (title, items) =>
  items.length > 0 && html`
    <section>
      <h2>${title}</h2>
      <ul class="card course-list">${items}</ul>
    </section>
  `;

/** @param {UnusedFile[]} files */
export const unusedFiles = (files) =>
  listSection(
    t("{count:file|files} couldn't be used", { count: files.length }),
    files.map(({ file, student, says }) =>
      html`<li class="unused"><b>${file}</b>${student && html`<span class="faint">${student}</span>`}${
        muted(says)
      }</li>`
    ),
  );

/**
 * @param {Graded} graded
 * @param {Actions} actions
 * @param {unknown} trouble
 */
export function gradesView(graded, { onChoice, onDiscard, onMark, onPuzzle, run }, trouble) {
  const { id, choices, status, grades } = graded;
  const exportPath = () => `/uploads/${id}/export?${queryOf(choices)}`;
  const download = (/** @type {() => unknown} */ start) => () => askBeforeDownload(grades, choices, onChoice, start);
  const { puzzle } = grades;
  const needsPuzzle = grades.needs_puzzle && grades.scenarios.every(({ students }) => students === 0);
  const disabled = grades.students.length === 0 || needsPuzzle;
  const kept = { count: grades.students.length, date: shownDate(status.expires_at) };
  const questions = grades.questions.slice(0, MAX_QUESTIONS).map((question) => missedQuestion(graded, question));
  const question = needsPuzzle ? puzzleQuestion(grades.notes, onPuzzle) : layoutQuestion(grades, choices, onChoice);
  const columns = () =>
    html`
      <div class="grading-columns">
        <div>
          ${layoutMenu(grades, choices, onChoice)}
          ${!puzzle && scenarioChoices(grades, choices, onChoice)}
          ${problemChoices(grades, choices, onChoice)}
          ${puzzle && !disabled ? puzzleTable(graded, puzzle, onMark) : table(graded)}
          ${listSection(t("Most-missed questions"), questions)}
        </div>
        <div>
          ${grades.needs_puzzle && puzzleQuestion([], onPuzzle)}
          ${puzzle && typedNameChoices(puzzle, choices, onChoice)}
          ${unusedChoices(grades, choices, onChoice)}
          ${signatureChoices(grades, choices, onChoice)}
          ${ambiguityChoices(grades.ambiguities, choices, onChoice)}
          ${listSection(t("Please check"), grades.notes.map((note) => html`<li>${note}</li>`))}
          ${unusedFiles([...status.refused, ...grades.unused])}
        </div>
      </div>
    `;
  return html`
    <header class="course-head">
      <div>
        <h1 tabindex="-1">${t("Grades")}</h1>
        ${!question && muted(t("{count:student|students}. The server keeps the files and grades until {date}.", kept))}
      </div>
      <div class="course-actions">
        ${puzzle && markButton(puzzle, onMark)}
        ${button(t("Download CSV"), download(() => run(() => saveTotals(exportPath()))), {
          look: !(puzzle && countUnmarked(puzzle) > 0) && "primary",
          icon: "download",
          disabled,
        })}
        ${button(t("Other formats…"), download(() => openExport(exportPath(), onChoice)), { disabled })}
        ${button(t("Delete, and grade other files"), onDiscard)}
      </div>
    </header>
    ${trouble}
    ${question || columns()}
  `;
}
