// The weights of a homework, as students see them.

import { el } from "../../page/elements.js";
import { scoring as words, shownPoints } from "../../words/en_graded.js";
import { t } from "../../words/translate.js";
import { hint } from "../shared/parts.js";

const PARTS = /** @type {const} */ (["problems", "questions", "goals", "participation"]);

/** @param {import("./documents.js").Shares} shares */
export function drawWeights(shares) {
  const row = (/** @type {string} */ title, /** @type {string} */ value) =>
    el("div", {}, el("dt", {}, title), el("dd", { class: "num" }, value));
  const parts = PARTS.filter((part) => shares[part] > 0).map((part) =>
    row(words.parts[part], words.share(shares[part], 100 * shares[part] / shares.total))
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
