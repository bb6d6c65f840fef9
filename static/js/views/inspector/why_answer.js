// The answer to a question about the run, and the moments that led there. Selecting a moment shows it as a figure.

import { html } from "../../page/html.js";
import { figureOf, isShown } from "../../state/answers.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

/**
 * @import { CauseAnswer, CauseMoment } from "../../types/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 */

/**
 * Keep a write such as "x = 5" on one line.
 * @param {string} text
 */
const unbroken = (text) => text.replaceAll(" = ", "\u00a0=\u00a0");

/**
 * @param {CauseMoment} moment
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawMoment(moment, vm, send) {
  const { position, says, directive, targets } = moment;
  const isSelected = isShown(moment, vm);
  const toggle = () => send({ type: "show_cause", figure: isSelected ? null : figureOf(moment, vm.branch) });
  const whatIf = () => send({ type: "what_if", action: position });
  const why = () => {
    const selection = { kind: /** @type {const} */ ("event"), id: String(position), position, server: targets[0] };
    // The answers are in the present tense, so the stage must show their moment.
    send({ type: "seek", position });
    send({ type: "select", selection });
  };
  // A lesson would judge the new branch as the learner's own work.
  const mayRepeat = directive !== "" && vm.role === "control" && !vm.lesson && !vm.standing;
  const link = (/** @type {string} */ label, /** @type {() => void} */ act) =>
    html`<button type="button" class="cause-link" aria-label="${label} ${says}" @click="${act}">${label}</button>`;
  return html`
    <li data-kind="${moment.kind}">
      <button type="button" class="cause" aria-pressed="${String(isSelected)}" @click="${toggle}">${unbroken(
        says,
      )}</button>
      ${mayRepeat && link(t("What if I had not?"), whatIf)}${moment.has_why && link(t("And why that?"), why)}
      <span class="num faint">${t("{seconds} s", { seconds: seconds(moment.time_us) })}</span>
    </li>
  `;
}

/**
 * @param {CauseAnswer} answer
 * @param {ViewModel} vm
 * @param {Send} send
 */
export const drawMoments = ({ moments }, vm, send) =>
  html`<ol class="causes" aria-label="${t("What led here")}">${moments.map((each) => drawMoment(each, vm, send))}</ol>`;

/**
 * @param {CauseAnswer} answer
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function drawAnswer(answer, vm, send) {
  /**
   * @param {MouseEvent} event
   * @param {string} question
   */
  function choose({ currentTarget }, question) {
    // The button may disappear, and the heading is what changes.
    /** @type {HTMLElement} */ (currentTarget).closest(".tabp")?.querySelector("h2")?.focus();
    send({ type: "choose_question", question });
  }
  const others = (vm.why?.answers ?? []).filter((other) => other !== answer).map(({ question }) =>
    html`<li><button type="button" @click="${(/** @type {MouseEvent} */ event) => choose(event, question)}">${
      unbroken(question)
    }</button></li>`
  );
  return html`
    <h2 class="why-t" tabindex="-1">${unbroken(answer.question)}</h2>
    <p class="why-p why-answer">${unbroken(answer.says)}</p>
    ${drawMoments(answer, vm, send)}
    ${others.length > 0 && html`<ul class="other-questions" aria-label="${t("Other questions")}">${others}</ul>`}
  `;
}
