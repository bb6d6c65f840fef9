// Entry point of a lesson's recap: adds what the learner still has to do, and the questions that they missed.

import { drawPictures, printWithPictures } from "../framed/page_pictures.js";
import { button } from "../page/buttons.js";
import { html, icon, render } from "../page/html.js";
import { drawLogs } from "../practice/pictures/logs.js";
import { completion, listenToProgress, missedQuestions, readProgress, saveJudgement } from "../room/progress.js";
import { isOutdated, refreshResults } from "../room/results.js";
import { shownPoints } from "../words/numbers.js";
import { t, tc } from "../words/translate.js";

const STATES = {
  open: tc("scenario", "Not started"),
  now: tc("scenario", "In progress"),
  seen: tc("scenario", "Seen"),
  done: tc("scenario", "Done"),
};

/**
 * @param {string|undefined} result
 * @param {number} step
 */
function describeMiss(result, step) {
  if (result === "wrong") return t("Step {step}: answered incorrectly", { step });
  if (result === "late") return t("Step {step}: answered only after its outcome was shown", { step });
  if (result === "answered") return t("Step {step}: answered, but no run has reached its outcome", { step });
  return result === "skipped" ? t("Step {step}: skipped", { step }) : t("Step {step}: not answered", { step });
}

/** @param {number|undefined} lost */
const describeLoss = (lost) =>
  Boolean(lost) && ` · ${t("Missing points: {points}", { points: shownPoints(lost ?? 0) })}`;

/** @param {import("../generated/saved_work.js").MissedGoal} goal */
const drawMissedGoal = ({ step, title, lost }) =>
  html`
    <div class="missed">
      <p class="missed-label">${t("Step {step}: goal not met", { step: step + 1 })}${describeLoss(lost)}</p>
      <p class="missed-prompt">${title}</p>
    </div>
  `;

/** @param {import("../room/progress.js").Taken} taken */
function describePoints({ points, of, problem }) {
  const own = t("{points} of {possible} points", { points: shownPoints(points), possible: shownPoints(of) });
  const solved = problem?.answered ? t("Problem: {percent}% of its points", { percent: problem.percent }) : "";
  return [of > 0 && own, solved].filter(Boolean).map((text) => ` · ${text}`);
}

/** @import { Answered, Progress } from "../room/progress.js" */

/** @param {NonNullable<Answered["scene"]>} scene */
const drawScene = ({ says, rows }) =>
  html`
    <div class="missed-scene">
      <p class="muted">${t("When it was asked: {cluster}", { cluster: says })}</p>
      ${rows.some(({ log }) => log.length > 0) && drawLogs({ rows, message: null }, { marks: [] }).draw({})}
    </div>
  `;

/**
 * Draw a missed question. After a wrong answer, the learner judges another answer before the right one is shown.
 * @param {Answered} question
 * @param {string} scenario
 * @param {string} lab the scenario's URL
 */
function drawMissed({ result, step, lost, prompt, answer, feedback, claim, scene, agrees }, scenario, lab) {
  const id = `verdict-${scenario}-${step}`;
  const judge = (/** @type {boolean} */ isAgreed) => () => {
    saveJudgement(scenario, step, isAgreed);
    document.getElementById(id)?.focus();
  };
  const isRight = agrees === claim?.isRight;
  const buttons = html`
    <div class="missed-judge">
      ${button(t("That's right"), judge(true))}${button(t("That's wrong"), judge(false))}
      <span class="muted">${t("This doesn't affect your points.")}</span>
    </div>
  `;
  const solution = html`
    ${claim && html`
      <p class="missed-verdict" id="${id}" tabindex="-1" data-right="${String(isRight)}">
        ${icon(isRight ? "check" : "cross")}${isRight ? t("Now you've got it.") : t("Not yet.")}${" "}
        ${claim.isRight ? t("That answer is right.") : t("That answer is wrong.")}
      </p>
    `}
    ${answer && html`<p>${t("Right answer: {answer}", { answer })}</p>`}
    ${feedback && html`<p class="muted">${feedback}</p>`}
    <a href="${lab}">${t("Replay the scenario from its start")}</a>
  `;
  return html`
    <div class="missed">
      <p class="missed-label">${describeMiss(result, step + 1)}${describeLoss(lost)}</p>
      ${claim && scene && drawScene(scene)}
      <p class="missed-prompt">${prompt}</p>
      ${claim && html`<p>${t("Someone answers: “{answer}”. Is that right?", { answer: claim.says })}</p>`}
      ${claim && agrees === undefined ? buttons : solution}
    </div>
  `;
}

/**
 * Fill in a scenario's row, and return whether the scenario is done.
 * @param {HTMLElement} row
 * @param {Progress} progress
 */
function showScenario(row, progress) {
  const { scenarioId = "", challenge } = row.dataset;
  const lab = row.querySelector("a")?.href ?? "";
  const { state, needsChallenge } = completion(progress, scenarioId, challenge !== undefined);
  const link = state === "seen" && needsChallenge && html`<a href="${challenge}">${t("Solve the problem")}</a>`;
  const taken = progress.scenarios[scenarioId];
  const isCurrent = taken !== undefined && !isOutdated(scenarioId);
  const result = html`
    <p class="recap-state" data-state="${state}">${STATES[state]}${isCurrent && describePoints(taken)}${link &&
      " · "}${link}</p>
    ${missedQuestions(taken).map((question) => drawMissed(question, scenarioId, lab))}
    ${isCurrent && taken.missed_goals?.filter(({ step }) => taken.done || step < taken.step).map(drawMissedGoal)}
  `;
  render(result, /** @type {Element} */ (row.querySelector(".recap-result")));
  return state === "done";
}

function showResults() {
  const progress = readProgress();
  const rows = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-scenario-id]")]);
  if (!document.hidden) void refreshResults(rows[0]?.dataset.scenarioId?.split("/")[0] ?? "");
  const isCore = (/** @type {HTMLElement} */ row) => row.dataset.deeper === undefined;
  const done = rows.filter((row) => showScenario(row, progress)).filter(isCore).length;
  document.getElementById("summary")?.replaceChildren(
    t(
      "{done} of {all:scenario|scenarios} done. A scenario is done when you've answered every question, right or wrong, and solved its problem.",
      { done, all: rows.filter(isCore).length },
    ),
  );
}

showResults();
listenToProgress(showResults);
addEventListener("pageshow", showResults);
document.addEventListener("visibilitychange", showResults);

const printButton = /** @type {HTMLButtonElement} */ (document.getElementById("print"));
Object.assign(printButton, { hidden: false, textContent: t("Print this page") });
printWithPictures(printButton, drawPictures());
