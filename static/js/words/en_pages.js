// Text that scripts add to the server-rendered pages.

import { t } from "./translate.js";

export const catalogue = {
  resume: (/** @type {string} */ title) => t("Resume “{title}”", { title }),
  begin: (/** @type {string} */ title) => t("Begin “{title}”", { title }),
  done: (/** @type {number} */ minutes) => t("Seen, {minutes} min", { minutes }),
  stepOf: (/** @type {number} */ at, /** @type {number} */ of) => t("Step {at} of {of}", { at, of }),
  score: (/** @type {import("../room/progress.js").Taken} */ { met, goals, points, of }) =>
    t("{met} of {goals:goal|goals}, {points} of {of:point|points}", { met: met.length, goals, points, of }),
  scenariosDone: (/** @type {number} */ done, /** @type {number} */ all) => t("{done} of {all:scenario|scenarios} seen", { done, all }),
  forgetSure: t("Click again to forget it"),
  forgotten: t("This browser has forgotten your progress."),
};
