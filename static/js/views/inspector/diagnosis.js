// The answer to “Why is there no progress?” in the Why tab. It asks the room about each moment at which playback rests.

/** @import { Cure, QuorumAttempt } from "../../generated/frames.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { isOffered } from "../../input/gestures.js";
import { button, iconButton } from "../../page/buttons.js";
import { html, icon, render } from "../../page/html.js";
import { currentDiagnosis, mayDiagnose } from "../../state/diagnosis.js";
import { isFreePlay } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { RESULT_ICONS } from "../stage/attempt.js";
import { voteTable } from "../vote_table.js";
import { drawDecision, drawMoments } from "./why_answer.js";

/** The wait before a request, so that scrubbing asks only about its final position. */
const DEBOUNCE_MS = 150;

/**
 * @param {QuorumAttempt} attempt
 * @param {unknown} control
 */
function attemptTemplate({ says, responses, notes }, control) {
  const items = responses.map(({ result, says }) =>
    html`<li><i data-result="${result}">${icon(RESULT_ICONS[result])}</i><span>${says}</span></li>`
  );
  return html`
    <div class="diagnosis-attempt">
      <p>${says}</p>
      <ul>${items}</ul>
      ${notes.map((note) => html`<p>${note}</p>`)}
      ${control}
    </div>
  `;
}

/**
 * @param {Cure} cure
 * @param {ViewModel} vm
 * @param {Send} send
 */
function cureTemplate({ says, script }, vm, send) {
  const play = () => send({ type: "play" });
  function apply() {
    send({ type: "show_diagnosis", on: false });
    if (script) send({ type: "directive", text: script, accepted: play });
    else play();
  }
  return html`<li><span>${says}</span>${
    isFreePlay(vm) && isOffered(vm, script ?? "") && button(t("Try that"), apply, { look: "sm", subject: says })
  }</li>`;
}

/**
 * @param {NonNullable<ViewModel["diagnosis"]>} diagnosis
 * @param {ViewModel} vm
 * @param {Send} send
 */
function detailsTemplate({ attempts, drawn, chances, caveats, cures }, vm, send) {
  const control = (/** @type {number} */ attempt) =>
    attempts.length > 1 && button(t("Show on the cluster"), () => send({ type: "draw_attempt", attempt }), {
      look: "sm",
      icon: "eye",
      subject: attempts[attempt].server,
      "aria-pressed": String(attempt === drawn),
    });
  const caption = t("Who would accept each candidate's log. Votes in brackets are out of reach.");
  return html`
    ${attempts.map((attempt, at) => attemptTemplate(attempt, control(at)))}
    <details ?hidden="${chances.length === 0}" ?open="${attempts.length < 2}">
      <summary>${t("Who can be elected?")}</summary>
      <div class="diagnosis-table" tabindex="0">${voteTable(chances, { caption, later: t("out of reach") })}</div>
      <ul>${[...new Set(chances.map(({ says }) => says))].map((says) => html`<li>${says}</li>`)}</ul>
    </details>
    <h3>${t("What would help?")}</h3>
    ${caveats.map((caveat) => html`<p>${caveat}</p>`)}
    <ul class="diagnosis-cures">${cures.map((cure) => cureTemplate(cure, vm, send))}</ul>
    ${cures.length > 0 && html`<p class="muted">${t("Each option was tried on a copy of the cluster.")}</p>`}
  `;
}

/** @param {ViewModel} vm */
function describeWait(vm) {
  if (!mayDiagnose(vm)) return t("The answer isn't available right now.");
  return vm.playing ? t("Pause the run to see the answer.") : t("Trying a write on a copy of the cluster…");
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createDiagnosis(root, send) {
  /** The moment that is about to be asked about, or "". */
  let awaited = "";
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let timer;
  const close = () => send({ type: "show_diagnosis", on: false });
  return {
    update(vm) {
      const { branch, position, playing, connection } = vm;
      // The answer stays while one of its moments is shown.
      const diagnosis = vm.cause ? vm.diagnosis : currentDiagnosis(vm);
      const goBack = () => send({ type: "show_cause", figure: null });
      const isNeeded = !diagnosis && !vm.askedDiagnosis && !playing && connection.state === "open" && mayDiagnose(vm);
      const moment = isNeeded ? `${branch} ${position}` : "";
      if (moment !== awaited) {
        awaited = moment;
        clearTimeout(timer);
        if (isNeeded) timer = setTimeout(() => send({ type: "diagnose", branch, position }), DEBOUNCE_MS);
      }
      const answer = diagnosis && (vm.cause || vm.why?.position === position) ? vm.answer : null;
      const template = html`
        <section class="diagnosis" aria-label="${t("Diagnosis")}">
          <div class="diagnosis-head">
            <h2 class="why-t">${t("Why is there no progress?")}</h2>
            ${!vm.cause && iconButton("cross", t("Close this panel"), close, { look: "sm" })}
          </div>
          ${vm.cause && button(t("Back to where I was"), goBack, { look: "ghost sm" })}
          <p role="status">${diagnosis
            ? html`<b>${diagnosis.summary[0]}</b> ${diagnosis.summary.slice(1).join(" ")}`
            : describeWait(vm)}</p>
          ${answer && [drawDecision(answer, vm, send), drawMoments(answer, vm, send)]}
          ${diagnosis && diagnosis.cures.length + diagnosis.caveats.length > 0 && detailsTemplate(diagnosis, vm, send)}
        </section>
      `;
      render(template, root);
    },
  };
}
