// Entry point of a lesson's recap: adds what the learner still has to do, and the questions that they missed.

import { html, render } from "../page/html.js";
import { completion, listenToProgress, missedQuestions, readProgress } from "../room/progress.js";
import { t, tc } from "../words/translate.js";

const STATES = {
  open: tc("scenario", "Not started"),
  now: tc("scenario", "In progress"),
  seen: tc("scenario", "Seen"),
  done: tc("scenario", "Done"),
};

/** @param {string|undefined} result @param {number} step */
function describeMiss(result, step) {
  if (result === "wrong") return t("Step {step}: answered wrongly", { step });
  return result === "skipped" ? t("Step {step}: skipped", { step }) : t("Step {step}: not answered", { step });
}

/** @import { Answered, Progress } from "../room/progress.js" */

/** @param {Answered} question @param {string} lab the URL of its scenario */
function drawMissed({ result, step, prompt, answer, feedback }, lab) {
  return html`
    <div class="missed">
      <p class="missed-label">${describeMiss(result, step + 1)}</p>
      <p class="missed-prompt">${prompt}</p>
      ${answer && html`<p>${t("Right answer: {answer}", { answer })}</p>`}
      ${feedback && html`<p class="muted">${feedback}</p>`}
      <a href="${lab}">${t("Replay the scenario from its start")}</a>
    </div>
  `;
}

/** Fill in a scenario's row, and return whether the scenario is done. @param {HTMLElement} row @param {Progress} progress */
function showScenario(row, progress) {
  const { scenarioId = "", challenge } = row.dataset;
  const lab = row.querySelector("a")?.href ?? "";
  const { state, needsChallenge } = completion(progress, scenarioId, challenge !== undefined);
  const link = state === "seen" && needsChallenge && html`<a href="${challenge}">${t("Solve the challenge")}</a>`;
  const result = html`
    <p class="recap-state" data-state="${state}">${STATES[state]}${link && " · "}${link}</p>
    ${missedQuestions(progress.scenarios[scenarioId]).map((question) => drawMissed(question, lab))}
  `;
  render(result, /** @type {Element} */ (row.querySelector(".recap-result")));
  return state === "done";
}

function showResults() {
  const progress = readProgress();
  const rows = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-scenario-id]")]);
  const isCore = (/** @type {HTMLElement} */ row) => row.dataset.deeper === undefined;
  const done = rows.filter((row) => showScenario(row, progress)).filter(isCore).length;
  document.getElementById("summary")?.replaceChildren(
    t(
      "{done} of {all:scenario|scenarios} done. A scenario is done when you have answered every question, rightly or wrongly, and solved its challenge.",
      { done, all: rows.filter(isCore).length },
    ),
  );
}

showResults();
listenToProgress(showResults);
addEventListener("pageshow", showResults);
