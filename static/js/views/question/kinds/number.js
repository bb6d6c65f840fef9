// Numeric questions: the answer is compared with a value from the run.

import { t } from "../../../words/translate.js";
import { html, icon } from "../../../page/html.js";
import { numberInput } from "../../answers/number.js";
import { isJudged } from "../asking.js";

/** @import { Kind, QuestionContext } from "../asking.js" */

/**
 * Return the unit to show after a number. Lessons give it only in the plural, so "1 votes" becomes "1".
 * @param {string} number
 * @param {string} unit
 */
const unitFor = (number, unit) => number === "1" && /[a-z]{2}s\b/.test(unit) ? "" : unit;

/**
 * Round a measured time, which has microseconds.
 * @param {string} number
 */
const rounded = (number) => /\.\d{3}/.test(number) ? String(Number(Number(number).toFixed(2))) : number;

/** @param {string|null} unit */
const drawUnit = (unit) => unit && html`<span class="unit">${unit}</span>`;

/**
 * @param {string} number
 * @param {string} unit
 */
const describeOutcome = (number, unit) =>
  unit ? t("It was {number} {unit}.", { number, unit }) : t("It was {number}.", { number });

/** @param {QuestionContext} asking */
function drawAnswer({ question }) {
  const { chosen, came_true, unit, state } = question;
  const mark = isJudged(question) && icon(state === "right" ? "check" : "cross");
  const answer = chosen === null
    ? t("You gave no answer")
    : html`${t("You said {number}", { number: chosen })}${" "}${drawUnit(unitFor(chosen, unit))}${mark}`;
  const truth = isJudged(question) && came_true !== null && came_true !== chosen &&
    describeOutcome(rounded(came_true), unitFor(came_true, unit));
  return html`
    <p class="picked on">${answer}</p>
    ${truth && html`<p class="how">${truth}</p>`}
  `;
}

/**
 * @param {string} off
 * @param {string} unit
 */
const describeTolerance = (off, unit) =>
  unit && !off.endsWith("%")
    ? t("{off} {unit} more or less also counts as right.", { off, unit: unitFor(off, unit) })
    : t("{off} more or less also counts as right.", { off });

/** @param {QuestionContext} asking */
function drawNumber(asking) {
  const { question: { unit, tolerance }, open, mayAnswer, draft } = asking;
  if (!open) return drawAnswer(asking);
  const label = [t("Your answer"), unit].filter(Boolean).join(", ");
  const submit = (/** @type {KeyboardEvent} */ { key }) => key === "Enter" && draft !== null && asking.lock();
  return html`
    <div class="numberf" @keydown="${submit}">
      ${numberInput({ label, initial: draft, disabled: !mayAnswer, change: asking.choose })}
      ${drawUnit(unit)}
    </div>
    ${tolerance ? html`<p class="how">${describeTolerance(tolerance, unit)}</p>` : null}
  `;
}

/** @type {Kind} */
export const number = {
  heading: t("Predict the number before you see it"),
  draw: drawNumber,
  describe: ({ unit }, answer) => `${rounded(answer)} ${unitFor(answer, unit)}`.trim(),
  announce: ({ prompt }) => t("Time waits for your answer. Question: {prompt} The answer is a number.", { prompt }),
  compare: (a, b) => Number(a) - Number(b),
  recap: ({ tolerance }, right) => ({ right, wrong: tolerance ? [] : [`${Math.abs(Math.round(Number(right)) - 1)}`] }),
};
