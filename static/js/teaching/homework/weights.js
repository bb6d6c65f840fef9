// The weights of a homework, as students see them.

import { el } from "../../page/elements.js";
import { count, shownPoints } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { hint } from "../shared/parts.js";

const WEIGHT_LABELS = {
  problems: t("Your own challenges and practice problems"),
  questions: t("Questions in the scenarios"),
  goals: t("Goals in the scenarios"),
  participation: t("Taking part in the scenarios"),
};

const PARTS = /** @type {const} */ (["problems", "questions", "goals", "participation"]);

/** @param {import("./documents.js").Shares} shares */
export function drawWeights(shares) {
  const row = (/** @type {string} */ title, /** @type {string} */ value) =>
    el("div", {}, el("dt", {}, title), el("dd", { class: "num" }, value));
  const parts = PARTS.filter((part) => shares[part] > 0).map((part) =>
    row(
      WEIGHT_LABELS[part],
      t("{points} ({percent}%)", {
        points: shownPoints(shares[part]),
        percent: count(Math.round(100 * shares[part] / shares.total)),
      }),
    )
  );
  return el(
    "section",
    { class: "hw-w", "aria-labelledby": "weights-h" },
    el("h2", { id: "weights-h" }, t("What counts")),
    el("dl", {}, ...parts, row(t("Total points"), shownPoints(shares.total))),
    shares.problems > 0 &&
      hint(t("The first answer to a question counts. Answers to problems count at once, without handing in.")),
  );
}
