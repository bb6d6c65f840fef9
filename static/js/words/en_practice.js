// Texts that several modules of the practice pages share.

import { t, tc } from "./translate.js";

export const problem = {
  review: (/** @type {string} */ title) => t("Review the rule in “{title}”", { title }),
  outcomes: {
    right: tc("choice", "right"),
    wrong: tc("choice", "wrong"),
    missed: tc("choice", "missed"),
    solution: tc("choice", "answer"),
  },
};

export const fields = {
  selected: (/** @type {string} */ names) => t("Selected: {names}", { names }),
};

export const mastery = {
  correctOf: (/** @type {number} */ correct, /** @type {number} */ needed) =>
    t("{correct} of the {needed} correct answers needed", { correct, needed }),
  continueWith: (/** @type {string} */ choice) => t("Continue with {choice}", { choice }),
};

export const solving = {
  hinted: t("You have seen a hint, so this problem does not count. The next one will."),
  notSaved: t("This browser cannot save your progress."),
  retry: tc("problem", "Try again"),
};
