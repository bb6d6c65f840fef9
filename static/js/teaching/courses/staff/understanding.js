// The class's mastery of each outcome, and its most common misconceptions.

/**
 * @import {
 *   MisconceptionSummary, NamedStudent, OutcomeSummary, Understanding
 * } from "../../../generated/understanding.js"
 */

import { at } from "../../../page/base.js";
import { button } from "../../../page/buttons.js";
import { html, repeat } from "../../../page/html.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { api, reporting } from "../page.js";
import { emptyList } from "../templates.js";
import { showAnswer } from "./answer.js";
import { roundSummary } from "./rounds.js";
import { meter, viewHead } from "./view.js";

/**
 * @param {number} correct
 * @param {number} all
 */
const shareRight = (correct, all) =>
  t("{percent}% of {all:answer|answers} right", { percent: all > 0 ? Math.round(100 * correct / all) : 0, all });

/**
 * Return a list of links to students. It is folded, because the page may be on the projector.
 * @param {string} summary
 * @param {NamedStudent[]} students
 */
function studentList(summary, students) {
  const items = students.map(({ id, label }) => html`<li><a href="#students/${id}">${label}</a></li>`);
  return items.length > 0 && html`
    <details>
      <summary>${summary}</summary>
      <ul class="name-list">${items}</ul>
    </details>
  `;
}

/** @param {OutcomeSummary} outcome */
function outcomeRow({ title, students, mastered, attempts, correct, levels, behind }) {
  const lines = levels.map((level) =>
    html`
      <li>
        <span>${t("{title} (level {level})", { title: level.title, level: level.level })}</span>
        <span class="muted">${shareRight(level.correct, level.attempts)}</span>
      </li>
    `
  );
  const mastery = t("{n} of {all} mastered what they tried", { n: count(mastered), all: count(students) });
  return html`
    <li>
      <h4>${title}</h4>
      ${students > 0 && meter(mastered, students)}
      <p class="muted">${students > 0 ? `${mastery} · ${shareRight(correct, attempts)}` : t("Not practiced yet")}</p>
      ${lines.length > 0 &&
        html`
          <details>
            <summary>${t("By type of problem")}</summary>
            <ul class="level-list">${lines}</ul>
          </details>
        `}
      ${studentList(t("{n:student|students} who may need help", { n: behind.length }), behind)}
    </li>
  `;
}

/**
 * Return an example of the wrong answer, which is drawn when it is opened.
 * @param {NonNullable<MisconceptionSummary["example"]>} example
 */
function exampleOf({ part, response, verdict }) {
  /** @param {{target: HTMLDetailsElement}} event */
  function toggle({ target }) {
    const place = target.querySelector(".course-example:empty");
    if (place instanceof HTMLElement) showAnswer(place, part, [{ response, verdict }]);
  }
  return html`
    <details @toggle="${toggle}">
      <summary>${t("See an example")}</summary>
      <div class="course-example"></div>
    </details>
  `;
}

/** @param {MisconceptionSummary} misconception */
function misconceptionRow({ name, title, feedback, students, attempts, example, can_project, shown_by }) {
  const project = reporting(async () => {
    // The example is chosen to provoke a mistake, so it must not cost points.
    const { path } = await api("POST", `/understanding/${encodeURIComponent(name)}/project`, { graded: false });
    location.assign(at(path));
  });
  const counts = t("{students:student|students}, {answers:answer|answers}", { students, answers: attempts });
  return html`
    <li>
      <div class="view-head">
        <h4>${title}</h4>
        ${can_project && button(t("Put on the projector"), project, { subject: title })}
      </div>
      <p><span class="chip fault">${counts}</span></p>
      <p class="muted">${feedback}</p>
      ${example && exampleOf(example)}
      ${studentList(t("Who answered like this"), shown_by)}
    </li>
  `;
}

/**
 * @param {string} title
 * @param {unknown} rows false if there are none
 */
const section = (title, rows) =>
  html`
    <section aria-label="${title}">
      <h3>${title}</h3>
      ${rows
        ? html`<ul class="card course-list">${rows}</ul>`
        : emptyList(t("No answers so far match a known misconception."))}
    </section>
  `;

export async function understandingView() {
  const { students, outcomes, misconceptions, rounds } =
    /** @type {Understanding} */ (await api("GET", "/understanding"));
  const head = viewHead(t("What the class hasn't understood"));
  const firstRules = rounds.length > 0 &&
    html`<div class="understanding rounds">${
      section(t("Common mistakes in first rules"), rounds.map(roundSummary))
    }</div>`;
  if (students === 0) {
    const text = t(
      "Nobody has answered a graded problem yet. Results from lectures, homework, practice sets and quizzes appear here.",
    );
    return html`${head}${firstRules || emptyList(text)}`;
  }
  const mostCommon = repeat(misconceptions, ({ name }) => name, misconceptionRow);
  return html`
    ${head}
    <p class="view-lead">${t("From the graded problems of {n:student|students}.", { n: students })}</p>
    <div class="understanding">
      ${section(t("Most common misconceptions"), misconceptions.length > 0 && mostCommon)}
      ${section(t("Mastery of each outcome"), outcomes.length > 0 && outcomes.map(outcomeRow))}
    </div>
    ${firstRules}
  `;
}
