// Numeric questions: the answer is compared with a value from the run.

import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { html, icon } from "../../../page/html.js";
import { numberInput } from "../../answers/number.js";
import { isJudged } from "../asking.js";

/** @import { Kind, QuestionContext } from "../asking.js" */
/** @typedef {{unit: string, unit_singular?: string}} Units */

/**
 * Return the unit to show after a number.
 * @param {string} number
 * @param {Units} question
 */
const unitFor = (number, { unit, unit_singular = unit }) => number === "1" ? unit_singular : unit;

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
  const { chosen, came_true, state } = question;
  const mark = isJudged(question) && icon(state === "right" ? "check" : "cross");
  const answer = chosen === null
    ? t("You didn't answer")
    : html`${t("You said {number}", { number: chosen })}${" "}${drawUnit(unitFor(chosen, question))}${mark}`;
  const truth = isJudged(question) && came_true !== null && came_true !== chosen &&
    describeOutcome(rounded(came_true), unitFor(came_true, question));
  return html`
    <p class="picked on">${answer}</p>
    ${truth && html`<p class="how">${truth}</p>`}
  `;
}

/**
 * @param {string} off
 * @param {Units} question
 */
const describeTolerance = (off, question) =>
  question.unit && !off.endsWith("%")
    ? t("Answers within {off} {unit} also count as correct.", { off, unit: unitFor(off, question) })
    : t("Answers within {off} also count as correct.", { off });

/** The numbers that can answer a question, and the hint for them. */
const RANGES = {
  counts: { pattern: /^\d+$/, hint: t("Enter a whole number, 0 or more.") },
  amounts: { pattern: /^\d/, hint: t("Enter a number, 0 or more.") },
  any: { pattern: /^/, hint: t("Enter a number.") },
};

/** @param {QuestionContext} asking */
function drawNumber(asking) {
  const { pattern, hint } = RANGES[asking.question.numbers ?? "any"];
  const { question: { unit, tolerance }, open, mayAnswer, draft } = asking;
  if (!open) return drawAnswer(asking);
  const label = clauses([t("Your answer"), unit]);
  const submit = (/** @type {KeyboardEvent} */ { key }) => key === "Enter" && draft !== null && asking.lock();
  return html`
    <div class="numberf" @keydown="${submit}">
      ${numberInput({ label, initial: draft, disabled: !mayAnswer, pattern, change: asking.choose })}
      ${drawUnit(unit)}
    </div>
    <p class="how number-hint">${hint}</p>
    ${tolerance ? html`<p class="how">${describeTolerance(tolerance, asking.question)}</p>` : null}
  `;
}

/** @type {Kind} */
export const number = {
  heading: t("Predict the number before you see it"),
  draw: drawNumber,
  describe: (question, answer) => `${rounded(answer)} ${unitFor(answer, question)}`.trim(),
  announce: ({ prompt }) => t("Paused until you answer. Question: {prompt} The answer is a number.", { prompt }),
  compare: (a, b) => Number(a) - Number(b),
  recap: ({ tolerance }, right) => ({ right, wrong: tolerance ? [] : [`${Math.abs(Math.round(Number(right)) - 1)}`] }),
};
