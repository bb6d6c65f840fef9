// Ordering questions.

import { t } from "../../../words/translate.js";
import { html, icon } from "../../../page/html.js";
import { isJudged, shownAnswer } from "../asking.js";
import { fixedOrder, movableOrder } from "../../answers/order.js";

/** @import { Kind, QuestionContext } from "../asking.js" */

/**
 * Parse the actual order into groups of simultaneous items: "a,b=c" means a, then b and c together.
 * @param {string} came_true
 */
export const groupsOf = (came_true) => came_true.split(",").map((group) => group.split("="));

/**
 * Return the items of an answer that are in the correct position.
 * @param {string[]} order
 * @param {string} came_true
 */
export function inPlace(order, came_true) {
  const places = groupsOf(came_true).flatMap((group) => group.map(() => group));
  return order.filter((item, at) => places[at]?.includes(item));
}

/**
 * @param {QuestionContext} asking
 * @returns {string[]}
 */
const orderOf = (asking) => shownAnswer(asking)?.split(",") ?? asking.question.options.map(({ id }) => id);

/**
 * @param {QuestionContext} asking
 * @param {string} id
 */
const labelOf = ({ question }, id) => question.options.find((option) => option.id === id)?.says ?? id;

/** @param {QuestionContext} asking */
function drawOrder(asking) {
  const { question, open } = asking;
  const order = orderOf(asking);
  const says = (/** @type {string} */ id) => labelOf(asking, id);
  if (open) {
    /**
     * @param {string[]} changed
     * @param {string} [focus]
     */
    const change = (changed, focus) => asking.choose(changed.join(), focus);
    return movableOrder({ order, says, mayMove: asking.mayAnswer, change }, t("Your order"), "how");
  }
  if (question.state === "wrong" && question.came_true) return drawActualOrder(question, question.came_true, says);
  const items = order.map((id) => ({ says: says(id), mark: isJudged(question) && icon("check") }));
  return fixedOrder(items, { label: t("Your order") });
}

/**
 * Draw the order in which the items happened, and the places that the learner gave them. Two lists would not fit beside
 * the explanation.
 * @param {QuestionContext["question"]} question
 * @param {string} came_true
 * @param {(id: string) => string} says
 */
function drawActualOrder({ chosen }, came_true, says) {
  const order = chosen?.split(",") ?? [];
  const right = inPlace(order, came_true);
  const items = groupsOf(came_true).flatMap((group) =>
    group.map((id, at) => ({
      says: at > 0 ? t("At the same moment: {says}", { says: says(id) }) : says(id),
      mark: chosen !== null && (right.includes(id)
        ? icon("check")
        : html`<small>${t("you: {place}", { place: order.indexOf(id) + 1 })}</small>`),
    }))
  );
  return html`<p class="how">${t("This is what happened:")}</p>${fixedOrder(items, { look: "went" })}`;
}

/** @type {Kind} */
export const order = {
  heading: t("Predict the order before you see it"),
  draw: drawOrder,
  describe: (_, answer, nameOption) => groupsOf(answer).map((group) => group.map(nameOption).join(" + ")).join(" → "),
  // A learner may think that the items are already in order.
  firstDraft: ({ options }) => options.map(({ id }) => id).join(),
  announce: ({ prompt, options: { length: answers } }) =>
    t("Paused until you answer. Question: {prompt} {answers:step|steps} to put in order.", { prompt, answers }),
  recap(_, came_true) {
    const groups = groupsOf(came_true);
    const swapped = groups.slice(1).map((group, at) => groups.toSpliced(at, 2, group, groups[at]));
    return { right: groups.flat().join(), wrong: swapped.map((each) => each.flat().join()) };
  },
};
