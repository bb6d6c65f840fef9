// The weights of a homework, as students see them.

import { html } from "../../page/html.js";
import { count, shownPoints } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { hint } from "../shared/templates.js";

const WEIGHT_LABELS = {
  problems: t("Your own problems"),
  questions: t("Questions in the scenarios"),
  goals: t("Goals in the scenarios"),
  participation: t("Participation in the scenarios"),
};

const PARTS = /** @type {const} */ (["problems", "questions", "goals", "participation"]);

/** @param {import("../../generated/homework.js").Shares} shares */
export function drawWeights(shares) {
  const row = (/** @type {string} */ title, /** @type {string} */ value) =>
    html`
      <div>
        <dt>${title}</dt>
        <dd class="num">${value}</dd>
      </div>
    `;
  const parts = PARTS.filter((part) => shares[part] > 0).map((part) =>
    row(
      WEIGHT_LABELS[part],
      t("{points} ({percent}%)", {
        points: shownPoints(shares[part]),
        percent: count(Math.round(100 * shares[part] / shares.total)),
      }),
    )
  );
  const rules = [
    shares.round_count > 0 &&
    t("Wrong rules and hints don't cost points. Your instructor sees your first rule and how many tries and hints you used."),
    shares.problems > 0 && shares.question_count > shares.round_count &&
    t("In a question that has points, only your first answer counts."),
    shares.problems > 0 && t("Answers to problems count immediately; you don't need to hand them in."),
  ].filter(Boolean);
  return html`
    <section class="hw-w" aria-labelledby="weights-h">
      <h2 id="weights-h">${t("What counts")}</h2>
      <dl>${parts}${row(t("Total points"), shownPoints(shares.total))}</dl>
      ${rules.length > 0 && hint(rules.join(" "))}
    </section>
  `;
}
