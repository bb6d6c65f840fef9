// Designs: the chosen option changes the cluster, which a fault then tests.

import { html, icon } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { multipleChoice } from "../choices.js";
import { describeTested, drawOwnVote } from "../own_vote.js";
import { drawSplit } from "../split.js";

/** @import { Question } from "../../../generated/frames.js" */

/**
 * @param {Question} question
 * @param {{heading: string, says: string|null}} status
 */
export function drawStatus({ state }, { heading, says }) {
  const mark = state === "right" ? "check" : state === "wrong" ? "cross" : "bolt";
  return html`
    <div class="predict-h">${icon(mark)}<span aria-live="polite">${heading}</span></div>
    <p class="feedback" ?hidden="${!says}">${says}</p>
  `;
}

/**
 * Draw the option that is being tested, and how it is doing.
 * @param {Question} question
 * @param {{heading: string, says: string|null}} status
 */
export const drawTested = (question, status) =>
  html`
    <p id="question">${question.ballot ? describeTested(question) : question.prompt}</p>
    <blockquote>${question.options.find(({ id }) => id === question.chosen)?.says}</blockquote>
    ${drawStatus(question, status)}
  `;

/** @type {import("../asking.js").Kind} */
export const design = {
  ...multipleChoice,
  heading: t("Choose, and see what happens"),
  isPerBranch: true,
  submit: t("Choose this design"),
  retry: { heading: t("Choose another design"), cancel: t("Keep this one") },
  drawBox({ question, vm }) {
    const { ballot, state, feedback, options } = question;
    if (!ballot) return null;
    const split = vm.inAssignment?.splits.get(question.id);
    const heading = state === "right" ? t("It holds") : state === "wrong" ? t("It fails") : t("Now see what happens.");
    return html`
      ${drawTested(question, { heading, says: feedback })}${drawOwnVote(question)}
      ${split && drawSplit(split, (answer) => options.find(({ id }) => id === answer)?.says ?? answer)}
    `;
  },
};
