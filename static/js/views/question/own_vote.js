// A student's own vote, below the design or repair that the class is testing.

import { html, icon } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { ruleSummary } from "../answers/rule_form.js";

/** @import { Question } from "../../types/frames.js" */

/**
 * Return the caption above the answer that is being tested, for a student who has only voted.
 * @param {Question} question
 */
export const describeTested = ({ ballot, chosen }) =>
  ballot?.choice === chosen ? t("The class tests what you voted for:") : t("The class tests:");

/** @param {Question} question */
export function drawOwnVote({ ballot, chosen, options, repair }) {
  if (!ballot?.choice || ballot.choice === chosen) return null;
  const { choice, right, feedback, marked } = ballot;
  const verdict = right ? t("What you voted for holds") : t("What you voted for fails");
  const answer = repair?.form
    ? ruleSummary({ form: repair.form, rule: choice, marked })
    : html`<blockquote>${options.find(({ id }) => id === choice)?.says}</blockquote>`;
  return html`
    <div class="own-vote" data-holds="${right !== null && String(right)}">
      <p class="own-vote-h" aria-live="polite">
        ${right === null ? t("You voted for something else:") : [icon(right ? "check" : "cross"), verdict]}
      </p>
      ${answer}${feedback && html`<p>${feedback}</p>`}
    </div>
  `;
}
