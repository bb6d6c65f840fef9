// Text that scripts add to the server-rendered pages.

import { t, tc } from "./translate.js";

export const catalogue = {
  resume: (/** @type {string} */ title) => t("Resume “{title}”", { title }),
  begin: (/** @type {string} */ title) => t("Begin “{title}”", { title }),
  done: (/** @type {number} */ minutes) => t("Done, {minutes} min", { minutes }),
  seen(/** @type {number} */ skipped, /** @type {boolean} */ needsChallenge) {
    if (skipped === 0) return t("Seen. Solve the challenge");
    if (!needsChallenge) return t("Seen. Replay it to answer {skipped:skipped question|skipped questions}", { skipped });
    return t("Seen. Replay it to answer {skipped:skipped question|skipped questions}, and solve the challenge", { skipped });
  },
  stepOf: (/** @type {number} */ at, /** @type {number} */ of) => t("Step {at} of {of}", { at, of }),
  score: (/** @type {import("../room/progress.js").Taken} */ { met, goals, points, of }) =>
    t("{met} of {goals:goal|goals}, {points} of {of:point|points}", { met: met.length, goals, points, of }),
  scenariosDone: (/** @type {number} */ done, /** @type {number} */ all) => t("{done} of {all:scenario|scenarios} done", { done, all }),
  forgetSure: t("Click again to forget it"),
  forgotten: t("This browser has forgotten your progress."),
};

export const challenge = {
  unsolved: t("Solve one problem to complete this scenario. If you get it wrong, you get another."),
  solved: t("You have solved the challenge."),
  done: t("This scenario is done."),
  answerSkipped: (/** @type {number} */ skipped) => t("You also need to replay the scenario and answer {skipped:skipped question|skipped questions}.", { skipped }),
  finishSteps: t("You also need to finish the scenario's steps."),
  another: t("Try another problem"),
  doesNotCount: t("This problem does not count, because it comes from a link or you have seen its answer. The next one will."),
};

export const recap = {
  summary: (/** @type {number} */ done, /** @type {number} */ all) =>
    t("{done} of {all:scenario|scenarios} done. A scenario is done when you have answered every question, rightly or wrongly, and solved its challenge.", { done, all }),
  states: { open: tc("scenario", "Not started"), now: tc("scenario", "In progress"), seen: tc("scenario", "Seen"), done: tc("scenario", "Done") },
  solveChallenge: t("Solve the challenge"),
  wrong: (/** @type {number} */ step) => t("Step {step}: answered wrongly", { step }),
  skipped: (/** @type {number} */ step) => t("Step {step}: skipped", { step }),
  unanswered: (/** @type {number} */ step) => t("Step {step}: not answered", { step }),
  answerIs: (/** @type {string} */ answer) => t("Right answer: {answer}", { answer }),
  tryAgain: t("Try it again in the scenario"),
};
