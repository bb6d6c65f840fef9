// The answer to a question about the run, and the moments that led there. Selecting a moment shows it as a figure.

import { html } from "../../page/html.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

/**
 * @import { CauseAnswer, CauseMoment, StepFigure } from "../../types/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 */

/**
 * Keep a write such as "x = 5" on one line.
 * @param {string} text
 */
const unbroken = (text) => text.replaceAll(" = ", "\u00a0=\u00a0");

/**
 * @param {CauseMoment} moment
 * @param {string} branch
 * @returns {StepFigure}
 */
const figureOf = ({ position, says, targets }, branch) => ({
  step: "",
  branch,
  position,
  focus: targets,
  notes: targets.length > 0 ? [{ says, targets: targets.slice(0, 1) }] : [],
});

/**
 * @param {CauseAnswer} answer
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function drawAnswer({ question, says, moments }, vm, send) {
  const close = () => send({ type: "show_cause", figure: null });
  const items = moments.map((moment) => {
    const figure = figureOf(moment, vm.branch);
    const isShown = JSON.stringify(figure) === JSON.stringify(vm.cause);
    const show = () => send({ type: "show_cause", figure });
    const whatIf = () => send({ type: "what_if", action: moment.position });
    return html`
      <li data-kind="${moment.kind}">
        <button type="button" class="moment" aria-pressed="${String(isShown)}" @click="${isShown ? close : show}">
          <span class="moment-says">${unbroken(moment.says)}</span>
          <span class="num faint">${t("{seconds} s", { seconds: seconds(moment.time_us) })}</span>
        </button>
        ${moment.directive !== "" && vm.role === "control" &&
          html`<button type="button" class="what-if" @click="${whatIf}">${t("What if I had not?")}</button>`}
      </li>
    `;
  });
  return html`
    <h2 class="why-t">${unbroken(question)}</h2>
    <p class="why-p why-answer">${unbroken(says)}</p>
    <ol class="moments" aria-label="${t("What led here")}">${items}</ol>
  `;
}
