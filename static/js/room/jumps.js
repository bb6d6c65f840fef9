// The question before a student jumps past predictions that can still earn points.

/** @import { Scenario } from "../views/lesson/scenario.js" */
/** @import { Lab } from "./lab.js" */

import { button } from "../page/buttons.js";
import { showDialog } from "../page/dialog.js";
import { html } from "../page/html.js";
import { fetchSheet } from "../page/load_stylesheet.js";
import { isCompactLab } from "../page/shell.js";
import { maySaveWork } from "../state/view_model.js";
import { shownPoints } from "../words/numbers.js";
import { t } from "../words/translate.js";

/** @type {Promise<void>|undefined} */
let sheet;

/**
 * Return the steps before one whose predictions the student has yet to make, with their points if those are known.
 * @param {Lab} lab
 * @param {string} target the ID of a step
 */
function openPredictions({ uiState: { lesson, questions, shownOutcomes, lockedAnswers, inAssignment } }, target) {
  const steps = /** @type {Scenario|undefined} */ (lesson?.scenario)?.steps ?? [];
  return steps.slice(0, Math.max(0, steps.findIndex(({ id }) => id === target))).flatMap((step, at) => {
    const question = step.question ?? "";
    const isSettled = shownOutcomes?.includes(question) || lockedAnswers?.[question];
    const isOpen = (questions.get(question)?.state ?? "open") === "open" && !isSettled;
    const points = inAssignment?.worth ? inAssignment.worth(question) ?? 0 : null;
    return step.is_prediction && isOpen && points !== 0 ? [{ ...step, at, points }] : [];
  });
}

/**
 * Return whether a jump can cost points in the work that a student saves alone.
 * @param {Lab} lab
 */
export const isGradedAlone = ({ uiState }) => !uiState.inAssignment && !isCompactLab() && maySaveWork(uiState);

/**
 * Open a step. If that would cost points, first offer the earliest question that is still open.
 * @param {Lab} lab
 * @param {string} target
 * @param {(step: string) => void} open
 */
export async function confirmJump(lab, target, open) {
  const skipped = openPredictions(lab, target);
  if (skipped.length === 0) return open(target);
  const [first] = skipped;
  const points = skipped.reduce((sum, each) => sum + (each.points ?? 0), 0);
  const cost = points > 0
    ? t("Skipping costs {points} of the homework's {total} points.", {
      points: shownPoints(points),
      total: shownPoints(lab.uiState.inAssignment?.total ?? 0),
    })
    : lab.uiState.inAssignment
    ? t("If the lecture is graded, you lose the points for what you skip.")
    : t("If you hand in your work, you lose the points for what you skip.");
  // A lecture or homework has loaded the dialog's style sheet already.
  if (!lab.uiState.inAssignment) await (sheet ??= fetchSheet("lecture_move"));
  const choose = (/** @type {string|null} */ step) => () => {
    dialog.close();
    if (step !== null) open(step);
  };
  // Opening the step on the screen would undo what the student has done in it.
  const answer = choose(first.id === lab.uiState.needs?.step ? null : first.id);
  const content = html`
    <h2>${t("Skip {n:question|questions}?", { n: skipped.length })}</h2>
    <ul>${skipped.map(({ at, title }) => html`<li>${t("Step {number}: {title}", { number: at + 1, title })}</li>`)}</ul>
    <p>${t("Later steps reveal what happens, so an answer counts only if you give it first.")}${" "}<b>${cost}</b></p>
    <div class="ways">
      ${button(t("Skip anyway"), choose(target))}
      ${button(t("Answer step {step} first", { step: first.at + 1 }), answer, { look: "primary", autofocus: true })}
    </div>
  `;
  const dialog = showDialog("movec", html`<form method="dialog">${content}</form>`);
}
