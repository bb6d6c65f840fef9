// One bar in a chart of the class's answers.

import { classes, html, icon } from "../../page/html.js";
import { t } from "../../words/translate.js";

/**
 * @param {{says: string, count: number, right: boolean, first_count?: number|null}} bar
 * @param {number} all
 * @param {boolean} judged
 * @param {number|null} [firstAll] the number of answers in the first round, if there was a second
 */
export function drawBar({ says, count, right, first_count }, all, judged, firstAll = null) {
  const cameTrue = judged && right;
  const sign = cameTrue && html`${icon("check")}<span class="vh">${`, ${t("came true")}`}</span>`;
  const draw = (/** @type {number} */ part, /** @type {number} */ whole, round = "") =>
    html`
      ${round && html`<small>${round}</small>`}
      <span class="${classes("db", cameTrue && "r")}" .style="--w: ${whole > 0 ? part / whole : 0}"></span>
      <b class="num">${part}</b>
    `;
  const counts = firstAll === null
    ? draw(count, all)
    : [draw(first_count ?? 0, firstAll, t("1st vote")), draw(count, all, t("2nd vote"))];
  return html`<li class="${firstAll !== null && "rounds"}"><span class="dl">${says}${sign}</span>${counts}</li>`;
}
