// A student's own vote, below the design or repair that the class is testing.

import { html, icon } from "../../page/html.js";
import { chosenIn } from "../../raft/rule_forms.js";
import { t } from "../../words/translate.js";
import { ruleSummary } from "../answers/rule_form.js";

/** @import { Question } from "../../generated/frames.js" */

/**
 * Return the caption above the answer that is being tested, for a student who has only voted.
 * @param {Question} question
 */
export const describeTested = ({ ballot, chosen }) =>
  ballot?.choice === chosen ? t("The class is testing your choice:") : t("The class is testing:");

/**
 * @param {Question} question
 * @param {string|null} [classMarked] the ID of the blank whose choice has harmed the class's rule
 */
export function drawOwnVote({ ballot, chosen, options, repair }, classMarked) {
  if (!ballot?.choice || ballot.choice === chosen) return null;
  const { choice, right, feedback, marked } = ballot;
  const form = repair?.form;
  const blank = form?.blanks.find(({ id }) => id === classMarked);
  const isShared = form && blank && chosenIn(form, choice, blank) === chosenIn(form, chosen, blank);
  const verdict = right ? t("The choice you voted for holds") : t("The choice you voted for fails");
  const isSame = isShared && (right === null || marked === classMarked);
  const answer = form
    ? ruleSummary({ form, rule: choice, marked })
    : html`<blockquote>${options.find(({ id }) => id === choice)?.says}</blockquote>`;
  const heading = right === null ? t("You voted for something else:") : [icon(right ? "check" : "cross"), verdict];
  return html`
    <div class="own-vote" data-holds="${right !== null && String(right)}">
      <p class="own-vote-h" aria-live="polite">${!(isShared && right === null) && heading}</p>
      ${isShared && html`<p>${isSame ? t("You chose this too.") : t("You chose this too, and also:")}</p>`}
      ${!(isSame && right === null) && answer}${feedback && html`<p>${feedback}</p>`}
    </div>
  `;
}
