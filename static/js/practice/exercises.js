// A student's progress in graded exercises, for the page of the problems and for the pages that list them.

import { html, icon } from "../page/html.js";
import { linkButton } from "../page/buttons.js";
import { shownPoints } from "../words/numbers.js";
import { t, tc } from "../words/translate.js";

/** @import { ExerciseProgress, ProblemPoints } from "../generated/problems.js" */

const RESULT_LABELS = {
  right: (/** @type {number} */ number) => t("Problem {number}: correct", { number }),
  wrong: (/** @type {number} */ number) => t("Problem {number}: not correct", { number }),
  sent: (/** @type {number} */ number) => t("Problem {number}: answered", { number }),
};

/** The number of answered problems that are shown for an exercise with unlimited tries. */
const SHOWN = 8;

/**
 * Return the URL of a problem.
 * @param {string} page the URL of the page of graded problems
 * @param {ExerciseProgress} exercise
 * @param {number} [number]
 */
export const problemUrl = (page, { id, next, results }, number = next ?? results.length) =>
  `${page}?${new URLSearchParams({ exercise: id, number: String(number) })}`;

/**
 * Return the sentence that says how an exercise is graded.
 * @param {ExerciseProgress} exercise
 */
export function describeRule({ needed, tries, window }) {
  if (window > 0) return t("Get {needed} of your last {window} right.", { needed, window });
  return tries === 1
    ? t("You have one attempt.")
    : t("Get {needed} right out of at most {tries} problems. One mistake doesn't cost anything.", { needed, tries });
}

/** @param {ProblemPoints} score */
export function describePoints({ earned, points, penalty }) {
  if (earned === null) return t("Possible points: {points}", { points: shownPoints(points) });
  const values = { earned: shownPoints(earned), points: shownPoints(points), penalty: shownPoints(penalty) };
  return penalty > 0
    ? t("Points: {earned} of {points}, after a late penalty of {penalty}", values)
    : t("Points: {earned} of {points}", values);
}

/**
 * Draw the results so far as links to their problems.
 * @param {string} page
 * @param {ExerciseProgress} exercise
 * @param {number} [current]
 */
export function drawTries(page, exercise, current) {
  const links = exercise.results.map((result, index) => {
    const state = result === null ? "sent" : result ? "right" : "wrong";
    const label = RESULT_LABELS[state](index + 1);
    const href = problemUrl(page, exercise, index + 1);
    return html`
      <a href="${href}" aria-label="${label}" title="${label}" aria-current="${index + 1 === current && "page"}">
        <i class="${state}">${result !== null && icon(result ? "check" : "cross")}</i>
      </a>
    `;
  });
  return html`<div class="tries">${links.slice(-SHOWN)}</div>`;
}

/**
 * Draw an exercise as a row of a list.
 * @param {string} page
 * @param {ExerciseProgress} exercise
 * @param {string} [title]
 */
export function drawExercise(
  page,
  exercise,
  title = t("{title} (level {level})", { title: exercise.title, level: exercise.level }),
) {
  const isStarted = exercise.results.length > 0;
  const label = exercise.next === null
    ? tc("exercise", "Review")
    : isStarted
    ? tc("exercise", "Continue")
    : tc("exercise", "Start");
  const link = linkButton(label, problemUrl(page, exercise), {
    look: exercise.next === null && "ghost",
    subject: title,
  });
  return html`
    <div class="exercise" data-exercise="${exercise.id}">
      <div class="exercise-text"><b>${title}</b><span>${describePoints(exercise)}</span></div>
      ${drawTries(page, exercise)}
      ${(isStarted || exercise.next !== null) && link}
    </div>
  `;
}
