// The answer to a question about the run, and the moments that led there. Selecting a moment shows it as a figure.

import { html } from "../../page/html.js";
import { isSettingUp } from "../../raft/challenges.js";
import { unbroken } from "../../raft/commands.js";
import { decisionOf, figureOf, isShown } from "../../state/answers.js";
import { isSameChange } from "../../state/other_run.js";
import { mayMove } from "../../state/timing.js";
import { isFreePlay } from "../../state/view_model.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { stepAt } from "../fold.js";

/**
 * @import { CauseAnswer, CauseMoment } from "../../generated/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 */

const LAST_LINKS = 4;

/**
 * @param {CauseMoment} moment
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawMoment(moment, vm, send) {
  const { position, says, directive, targets } = moment;
  const isSelected = isShown(moment, vm);
  const toggle = () => send({ type: "show_cause", figure: isSelected ? null : figureOf(moment, vm.branch) });
  const whatIf = () => send({ type: "open_timing", position, subject: vm.why?.position, isRemoved: true });
  const why = () => {
    const selection = { kind: /** @type {const} */ ("event"), id: String(position), position, server: targets[0] };
    // The answers are in the present tense, so the stage must show their moment.
    send({ type: "seek", position });
    send({ type: "select", selection });
  };
  const mayRepeat = directive !== "" && !moment.is_subject && mayMove(vm, stepAt(vm.steps, position));
  const link = (/** @type {string} */ label, /** @type {() => void} */ act) =>
    html`<button type="button" class="cause-link" aria-label="${label} ${says}" @click="${act}">${label}</button>`;
  return html`
    <li data-kind="${moment.instead ? "decision" : moment.kind}">
      <button type="button" class="cause" aria-pressed="${String(isSelected)}" @click="${toggle}">${unbroken(
        says,
      )}</button>
      ${moment.instead ? html`<span class="changed-rule">${t("changed rule")}</span>` : null}
      ${mayRepeat && link(t("What if I hadn't?"), whatIf)}${moment.has_why && link(t("And why that?"), why)}
      <span class="num faint">${t("{seconds} s", { seconds: seconds(moment.time_us) })}</span>
    </li>
  `;
}

/**
 * Draw the switch between the two runs, and what happens in the other one.
 * @param {import("../../state/other_run.js").Change} change
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawOtherRun(change, vm, send) {
  const other = isSameChange(vm.otherRun?.change, change) ? vm.otherRun : null;
  const side = (/** @type {string} */ label, /** @type {boolean} */ isOther) => {
    const show = () => send({ type: "other_run", change: isOther ? change : null });
    const isPressed = String(isOther ? Boolean(other?.isShown) : !vm.otherRun?.isShown);
    return html`<button type="button" aria-pressed="${isPressed}" @click="${show}">${label}</button>`;
  };
  const keep = (/** @type {string} */ label, /** @type {boolean} */ compares) => {
    const act = () => send({ type: "keep_other_run", compares });
    return html`<button type="button" class="cause-link" @click="${act}">${label}</button>`;
  };
  const isPlaying = Boolean(other?.playing);
  const play = () => send({ type: "play_other_run", plays: !isPlaying });
  const end = isPlaying ? null : other?.end;
  // A lesson would judge a new branch as the learner's own work.
  const mayKeep = Boolean(other?.end) && isFreePlay(vm) && vm.puzzle?.moves.includes("variant") !== false;
  return html`
    <div class="other-run" ?data-tried="${Boolean(other)}">
      <div class="seg" role="group" aria-label="${t("Run on the screen")}">
        ${side(t("What happened"), false)}${side(other ? t("With Raft's rule") : t("Try it with Raft's rule"), true)}
      </div>
      <p role="status">${other && unbroken(end?.says ?? t("Playing the other run…"))}</p>
      ${end?.notes ? html`<small>${unbroken(end.notes)}</small>` : null}
      ${other?.player && other.isShown && html`
        <button type="button" class="cause-link" @click="${play}">${isPlaying
          ? t("Skip to the end")
          : t("Play again")}</button>
      `}
      ${mayKeep && [keep(t("Continue in that run"), false), keep(t("Compare"), true)]}
    </div>
  `;
}

/**
 * Draw what Raft would have done instead of a changed rule, if the answer names one.
 * @param {CauseAnswer} answer
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function drawDecision(answer, vm, send) {
  const decision = decisionOf(answer);
  if (!decision) return null;
  const ending = vm.recorded
    ? html`<p>${unbroken(answer.with_raft ?? "")}</p>`
    : drawOtherRun({ action: decision.position, with_raft: true }, vm, send);
  // The sentence about a harm names the decision itself. In its place, the diagnosis lists all the changed rules.
  const hasOneRule = vm.state?.settings.variant.length === 1;
  const inDiagnosis = hasOneRule ? decision.says : answer.says;
  const lead = !answer.names_decision ? [decision.says] : vm.isDiagnosing ? [inDiagnosis] : [];
  const says = [...lead, decision.instead].join(" ");
  return html`<div class="instead"><p>${unbroken(says)}</p>${ending}</div>`;
}

/**
 * Draw the chain of messages and timers before a step that has no answer: its start, and its last links.
 * @param {import("../../generated/frames.js").Why} why
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function drawChain({ chain, position }, vm, send) {
  // Each heartbeat is caused by the one before it.
  const distinct = chain.filter(({ says }, at) => says !== chain[at + 1]?.says);
  const links = distinct.filter((_, at) => at === 0 || at >= distinct.length - LAST_LINKS);
  const moments = links.map((link) => ({
    ...link,
    kind: /** @type {CauseMoment["kind"]} */ (link.kind === "intervention" ? "action" : "event"),
    directive: "",
    targets: [stepAt(vm.steps, link.position)?.cause.server ?? []].flat(),
    has_why: link.position < position,
  }));
  return html`<h3>${t("What led here")}</h3>${drawMoments({ moments }, vm, send)}`;
}

/**
 * @param {Pick<CauseAnswer, "moments"|"lists_effects">} answer
 * @param {ViewModel} vm
 * @param {Send} send
 */
export const drawMoments = ({ moments, lists_effects }, vm, send) =>
  html`<ol class="causes" aria-label="${lists_effects ? t("What followed") : t("What led here")}">${
    moments.filter((each) => each.is_subject || !isSettingUp(vm.challenge, stepAt(vm.steps, each.position)))
      .map((each) => drawMoment(each, vm, send))
  }</ol>`;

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
    ${drawDecision(answer, vm, send)}
    ${drawMoments(answer, vm, send)}
    ${others.length > 0 && html`<ul class="other-questions" aria-label="${t("Other questions")}">${others}</ul>`}
  `;
}
