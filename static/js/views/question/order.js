// Ordering questions.

import { t } from "../../words/translate.js";
import { classes, html, icon } from "../../page/html.js";
import { isJudged, shownAnswer } from "./asking.js";
import { drawMovableItems } from "./order_items.js";

/** @import { QuestionContext } from "./asking.js" */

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

/** @param {QuestionContext} asking @returns {string[]} */
const orderOf = (asking) => shownAnswer(asking)?.split(",") ?? asking.question.options.map(({ id }) => id);

/** @param {QuestionContext} asking @param {string} id */
const labelOf = ({ question }, id) => question.options.find((option) => option.id === id)?.says ?? id;

/** @param {QuestionContext} asking */
export function drawOrder(asking) {
  const { question, open } = asking;
  const order = orderOf(asking);
  const right = isJudged(question) && question.chosen !== null ? inPlace(order, question.came_true ?? "") : null;
  const says = (/** @type {string} */ id) => labelOf(asking, id);
  const items = open
    ? drawMovableItems({
      order,
      says,
      mayMove: asking.mayAnswer,
      change: (changed, focus) => asking.choose(changed.join(), focus),
    })
    : order.map((id) => drawFixedItem(says(id), right?.includes(id)));
  return html`
    ${open && html`<p class="how">${t("Put what happens first at the top. Drag the lines, or use the arrows.")}</p>`}
    <ol class="${classes("order", !open && "fixed")}" aria-label="${t("Your order")}">${items}</ol>
    ${question.state === "wrong" && question.came_true && drawActualOrder(asking)}
  `;
}

/** Draw the order in which the items actually happened. @param {QuestionContext} asking */
function drawActualOrder(asking) {
  const groups = groupsOf(asking.question.came_true ?? "").map((group) => group.map((id) => labelOf(asking, id)));
  return html`
    <p class="how">${t("This is what happened:")}</p>
    <ol class="order fixed went">${groups.map((labels) =>
      html`<li>${labels.join(t(", at the same moment: "))}</li>`
    )}</ol>
  `;
}

/** @param {string} says @param {boolean|undefined} isRight undefined until the answer is judged */
function drawFixedItem(says, isRight) {
  const mark = isRight !== undefined && icon(isRight ? "check" : "cross");
  return html`<li class="${isRight === false && "off"}"><span>${says}</span>${mark}</li>`;
}
