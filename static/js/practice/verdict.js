// The verdict on one part of a problem.

import { at } from "../page/base.js";
import { html, icon } from "../page/html.js";
import { button } from "../page/buttons.js";
import { withSemicolons } from "../words/punctuation.js";
import { t, tc } from "../words/translate.js";
import { errorLine } from "./task.js";

/** @import { Demonstration, Result, Verdict } from "./types.js" */

const TITLES = {
  correct: tc("verdict", "Correct"),
  wrong: tc("verdict", "Not quite"),
  solution: tc("verdict", "The answer"),
};

/**
 * @param {Result} result
 * @param {((demonstration: Demonstration) => void|Promise<void>)|undefined} showMe without it, there are no buttons for
 *   demonstrations
 * @param {import("./task.js").Task} task opens a demonstration
 */
export function drawVerdict({ response, verdict }, showMe, task) {
  const { correct, misconception, explanation, demonstrations, marking, scenario } = verdict;
  const answer = withSemicolons(Object.values(verdict.solution_text));
  const solution = marking ? t("One right answer: {answer}", { answer }) : t("Right answer: {answer}", { answer });
  const look = !response ? "solution" : correct ? "correct" : "wrong";
  const options = { icon: "play", "data-does": "show-me", ...task.buttonState };
  const shows = showMe && demonstrations.length > 0 && html`
    <div class="verdict-shows">
      <b>${t("Show me")}</b>
      ${demonstrations.map((each) => button(each.title, () => task.run(() => showMe(each)), options))}
      ${errorLine(task.error)}
    </div>
  `;
  const review = look === "wrong" && scenario && t("Review the rule in “{title}”", { title: scenario.title });
  // An assignment's own scenarios have a path.
  const aside = !scenario?.path && document.getElementById("graded") && ` ${t("(earns no points)")}`;
  return html`
    <div class="problem-verdict" data-verdict="${look}" role="group" aria-label="${TITLES[look]}" tabindex="-1">
      <p class="verdict-title">${icon(look === "wrong" ? "cross" : "check")}${TITLES[look]}</p>
      ${misconception && html`<p class="verdict-feedback">${misconception.feedback}</p>`}
      ${look !== "correct" && html`<p class="verdict-solution">${solution}</p>`}
      ${marking && html`<p class="verdict-marking">${marking}</p>`}
      ${explanation.map((sentence) => html`<p>${sentence}</p>`)}
      ${shows}
      ${review && html`<p><a class="verdict-review" href="${ruleUrl(scenario)}">${review}</a>${aside}</p>`}
    </div>
  `;
}

/**
 * Return the URL at which a rule is taught.
 * @param {NonNullable<Verdict["scenario"]>} scenario
 */
export const ruleUrl = ({ path, lesson, id }) =>
  path ? at(path) : at(`/lab?${new URLSearchParams({ lesson, scenario: id })}`);
