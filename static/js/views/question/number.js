// Numeric questions: the answer is compared with a value from the run.

import { t } from "../../words/translate.js";
import { html, icon } from "../../page/html.js";
import { isJudged } from "./asking.js";

/** @import { QuestionContext } from "./asking.js" */

const NUMBER = /^-?\d{1,9}(?:\.\d{1,6})?$/;

/**
 * Normalize a typed number, or return null if it is invalid. Spaces are ignored and a decimal comma is accepted.
 * @param {string} typed
 */
export function parseNumber(typed) {
  const text = typed.replaceAll(/\s/g, "").replace(",", ".");
  return NUMBER.test(text) ? text : null;
}

/** @param {string|null} unit */
const drawUnit = (unit) => unit && html`<span class="unit">${unit}</span>`;

/** @param {string} number @param {string} unit */
const describeOutcome = (number, unit) =>
  unit ? t("It was {number} {unit}.", { number, unit }) : t("It was {number}.", { number });

/** @param {QuestionContext} asking */
function drawAnswer({ question }) {
  const { chosen, came_true, unit, state } = question;
  const mark = isJudged(question) && icon(state === "right" ? "check" : "cross");
  const answer = chosen === null
    ? t("You gave no answer")
    : html`${t("You said {number}", { number: chosen })}${" "}${drawUnit(unit)}${mark}`;
  const truth = isJudged(question) && came_true !== null && came_true !== chosen &&
    describeOutcome(came_true, unit);
  return html`
    <p class="picked on">${answer}</p>
    ${truth && html`<p class="how">${truth}</p>`}
  `;
}

/** @param {string} off @param {string} unit */
const describeTolerance = (off, unit) =>
  unit && !off.endsWith("%")
    ? t("{off} {unit} more or less also counts as right.", { off, unit })
    : t("{off} more or less also counts as right.", { off });

/** @param {QuestionContext} asking */
export function drawNumber(asking) {
  const { question: { unit, tolerance }, open, mayAnswer, draft } = asking;
  if (!open) return drawAnswer(asking);
  const type = (/** @type {{target: HTMLInputElement}} */ { target }) => asking.choose(parseNumber(target.value));
  const submit = (/** @type {KeyboardEvent} */ { key }) => key === "Enter" && draft !== null && asking.lock();
  // The attribute `value` is only the initial text, so drawing does not interrupt typing.
  return html`
    <div class="numberf">
      <input
        class="input mono"
        type="text"
        inputmode="decimal"
        autocomplete="off"
        maxlength="18"
        value="${draft}"
        aria-label="${[t("Your answer"), unit].filter(Boolean).join(", ")}"
        ?disabled="${!mayAnswer}"
        @input="${type}"
        @keydown="${submit}"
      />
      ${drawUnit(unit)}
    </div>
    ${tolerance ? html`<p class="how">${describeTolerance(tolerance, unit)}</p>` : null}
  `;
}
