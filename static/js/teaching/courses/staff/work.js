// The work behind a student's grade: replays of their runs, and the problems that they answered.

/** @import { AnsweredExercise, RunSummary, Work } from "../../../generated/grades.js" */

import { iconButton } from "../../../page/buttons.js";
import { shownDate } from "../../../words/dates.js";
import { guard, html, keyed, mount, render } from "../../../page/html.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { api, pageLink, reporting } from "../page.js";
import { factLine } from "../templates.js";
import { showAnswer } from "./answer.js";
import { roundRow } from "./rounds.js";

const RUN_SOURCES = {
  own: t("their own run"),
  followed: t("the presenter's run, with their votes"),
  file: t("an uploaded file"),
};

/**
 * @param {string} path
 * @param {RunSummary} run
 * @param {number} number
 */
function runRow(path, { title, source, at }, number) {
  const facts = factLine([RUN_SOURCES[source], at !== null && shownDate(at)]);
  return html`
    <li>
      <span>${title}${" "}<span class="muted">${facts}</span></span>
      ${pageLink(`${path}/runs/${number}`, t("Replay"), clauses([title, facts]))}
    </li>
  `;
}

/**
 * @param {number} n
 * @param {boolean} isRight
 */
const attemptLabel = (n, isRight) =>
  isRight ? t("Show problem {n}, answered correctly", { n }) : t("Show problem {n}, answered incorrectly", { n });

/**
 * @param {string} path
 * @param {AnsweredExercise} exercise
 */
function exerciseRow(path, { id, title, level, results }) {
  const row = mount(html`<li></li>`);
  /** The number of the problem that is shown, or 0. */
  let shown = 0;
  /** @param {number} number */
  async function toggle(number) {
    shown = shown === number ? 0 : number;
    draw();
    if (!shown) return;
    const { part, results } = await api("GET", `${path}/problems/${encodeURIComponent(id)}/${number}`);
    if (shown === number) await showAnswer(/** @type {HTMLElement} */ (row.lastElementChild), part, results);
  }
  function draw() {
    const buttons = results.map((isRight, index) =>
      iconButton(
        isRight ? "check" : "cross",
        attemptLabel(index + 1, Boolean(isRight)),
        reporting(() => toggle(index + 1)),
        {
          class: `btn icon ${isRight ? "right" : "wrong"}`,
          "aria-pressed": String(shown === index + 1),
        },
      )
    );
    const name = t("{title} (level {level})", { title, level });
    const example = keyed(shown, html`<div class="course-example"></div>`);
    render(html`<span>${name}</span><div class="course-actions">${buttons}</div>${example}`, row);
  }
  draw();
  return row;
}

/**
 * Fetch and list the work.
 * @param {string} path the grade's route within the course
 */
export async function workOf(path) {
  const { rounds, runs, exercises } = /** @type {Work} */ (await api("GET", `${path}/work`));
  const list = (/** @type {string} */ title, /** @type {unknown[]} */ rows) =>
    rows.length > 0
      ? [html`
        <h4>${title}</h4>
        <ul class="work-list">${rows}</ul>
      `]
      : [];
  // A problem that is shown stays until its row has new results.
  const answers = exercises.map((each) => guard([each.id, ...each.results], () => exerciseRow(path, each)));
  return [
    ...list(t("Rules tried"), rounds.flatMap(({ title, students }) => students.map((work) => roundRow(title, work)))),
    ...list(t("Runs"), runs.map((run, index) => runRow(path, run, index + 1))),
    ...list(t("Answers to generated problems"), answers),
  ];
}
