// Text of practice problems and the practice pages.

import { t, tc } from "./translate.js";

export const problem = {
  part: (/** @type {number} */ number) => t("Part {number}", { number }),
  check: t("Check my answer"),
  checking: t("Checking…"),
  sent: t("Your answer was sent."),
  incomplete: (/** @type {string} */ label) => t("Answer this first: {label}", { label }),
  unknownKind: t("This page cannot show this problem. Reload it."),
  correct: tc("verdict", "Correct"),
  wrong: tc("verdict", "Not quite"),
  solution: tc("verdict", "The answer"),
  answerIs: (/** @type {string} */ answer) => t("Right answer: {answer}", { answer }),
  showMe: t("Show me"),
  review: (/** @type {string} */ title) => t("Review the rule in “{title}”", { title }),
  nextPart: t("Continue with the next part"),
  outcomes: {
    right: tc("choice", "right"),
    wrong: tc("choice", "wrong"),
    missed: tc("choice", "missed"),
    solution: tc("choice", "answer"),
  },
};

export const logs = {
  label: t("The logs. Each entry shows its term."),
  index: tc("problem", "index"),
  notes: tc("problem", "notes"),
  term: (/** @type {number} */ term) => t("term {term}", { term }),
  empty: t("empty log"),
  from: (/** @type {string} */ source) => t("from {source}", { source }),
  entry: (/** @type {string} */ server, /** @type {number} */ index) => t("{server}, index {index}", { server, index }),
};

export const fields = {
  selected: (/** @type {string} */ names) => t("Selected: {names}", { names }),
  noServer: t("No server is selected."),
  noEntry: t("No entry is selected."),
  moveLine: t("Click an index, or drag the line."),
  index: (/** @type {number} */ index) => t("Index {index}", { index }),
  noIndex: t("not set"),
  yours: tc("index line", "you"),
};
