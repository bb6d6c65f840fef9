// The Why tab: what led to an event, and the rules and values that decided it.

import { count, seconds } from "../../words/numbers.js";
import { withoutFullStop } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { button, iconButton } from "../../page/buttons.js";
import { guard, html, render } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { isByHand } from "../../state/answers.js";
import { looksStalled, mayDiagnose } from "../../state/diagnosis.js";
import { stepAt } from "../fold.js";
import { createLazyView } from "../lazy.js";
import { drawMessage } from "./message_card.js";
import { drawAnswer, drawChain } from "./why_answer.js";
import { drawArrived } from "./why_picture.js";
import { drawPlayed } from "./why_played.js";
import { decisions } from "./why_rules.js";
import { ExplanationRequester, selectedMessage } from "./why_target.js";

/**
 * @import { CauseAnswer, Why } from "../../generated/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Message, State, Step } from "../../generated/state.js"
 */

const LOG_POSITION = /(\(term \d+, index \d+\))/;

export class WhyTab {
  #requester;
  #diagnosis;
  /** The question or the event whose explanation is shown, so that only a new one scrolls to the top. */
  #shown = "";
  /**
   * The outcome of the other run that has been scrolled into view.
   * @type {unknown}
   */
  #otherEnd;

  /**
   * @param {HTMLElement} node
   * @param {Send} send
   */
  constructor(node, send) {
    this.node = node;
    this.send = send;
    this.#requester = new ExplanationRequester(send);
    this.#diagnosis = createLazyView(async () => {
      const [module] = await Promise.all([import("./diagnosis.js"), fetchSheet("diagnosis"), fetchSheet("vote_table")]);
      return module.createDiagnosis(node, send);
    });
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#draw(vm);
    // The outcome appears only after the playback, and needs more room.
    const end = vm.otherRun?.playing ? vm.otherRun.player : vm.otherRun?.end;
    if (end && end !== this.#otherEnd) this.node.querySelector("[data-tried]")?.scrollIntoView({ block: "nearest" });
    this.#otherEnd = end;
  }

  /** @param {ViewModel} vm */
  #draw(vm) {
    // An answer stays while one of its moments or its other run is shown.
    if (!(vm.cause || vm.otherRun) || vm.followedSubject) this.#requester.update(vm);
    if (vm.isDiagnosing) {
      this.#scrollUpFor("diagnosis");
      return this.#diagnosis.update(vm);
    }
    const why = vm.why?.branch === vm.branch ? vm.why : null;
    const message = selectedMessage(vm);
    if (message && vm.state) {
      this.#shown = "";
      render(this.#message(message, vm.state, vm, why?.position === vm.position ? why : null), this.node);
      return;
    }
    render(why && this.#explanation(why, vm), this.node);
    if (why) this.#scrollUpFor(vm.answer?.question ?? `${why.position} ${why.server}`);
  }

  /** @param {string} subject */
  #scrollUpFor(subject) {
    if (subject !== this.#shown) this.node.closest(".insp-b")?.scrollTo({ top: 0 });
    this.#shown = subject;
  }

  /**
   * @param {number} position
   * @param {boolean} isSending
   */
  #show(position, isSending = false) {
    this.send({ type: "seek", position, evidence: true });
    this.send({ type: "select", selection: { kind: "event", id: String(position), position, isSending } });
  }

  /**
   * Draw a message in flight.
   * @param {Message} message
   * @param {State} state
   * @param {ViewModel} vm
   * @param {Why|null} why the explanation of this position
   */
  #message(message, { servers }, vm, why) {
    const [sender, receiver] = [servers[message.from].log, servers[message.to].log];
    const check = why?.arrivals?.find((arrival) => arrival.message === message.id)?.verdict ?? null;
    const isExternal = Boolean(vm.played || vm.recorded?.imported);
    const showSending = () => this.#show(message.sent_at_position, true);
    return html`
      <h2 class="why-t">${t("{type} from {from} to {to}", {
        type: message.type,
        from: message.from,
        to: message.to,
      })}</h2>
      ${guard([message, sender, receiver, check], () => drawMessage(message, sender, receiver, check, isExternal))}
      <div class="why-f">${button(t("Why was it sent?"), showSending)}</div>
    `;
  }

  /**
   * @param {Why} asked
   * @param {ViewModel} vm
   */
  #explanation(asked, vm) {
    const why = { ...asked, ...vm.answer?.decided };
    const step = stepAt(vm.steps, why.position);
    const headline = withoutFullStop(why.headline);
    const heading = why.server && !isByHand(step)
      ? t("How {server} decided", { server: why.server })
      : t("Rules applied");
    const bare = t(
      "This page doesn't explain this event. In a long trace, only interesting events have explanations. The lab explains every event.",
    );
    const rules = () => [
      decisions(why.verdicts, heading, why.source ?? ""),
      why.played && drawPlayed(why.played, vm.recorded?.imported?.program ?? "", step),
    ];
    const decision = html`
      <p class="why-p">${emphasize(why.text)}</p>
      ${guard([asked, vm.answer, step], () => step && drawArrived(why, step, vm))}
      ${why.bare ? html`<p class="why-bare muted">${bare}</p>` : null}
      ${guard([asked, vm.answer, step], rules)}
    `;
    const footer = !vm.recorded && this.#footer(why);
    const withAnswer = (/** @type {CauseAnswer} */ answer) =>
      html`
        ${drawAnswer(answer, vm, this.send)}
        <details class="why-rule" ?open="${Boolean(vm.lesson) && vm.selection?.kind === "event"}">
          <summary>${answer.decided ? t("The rules that decided") : t("What happened in this event")}</summary>
          <h3>${headline}</h3>
          ${decision}${footer}
        </details>
      `;
    const goBack = () => this.send({ type: "show_cause", figure: null });
    const withChain = () =>
      html`
        ${why.is_withheld && answerFirst()}
        <h2 class="why-t">${headline}</h2>
        ${decision}
        ${why.chain.length > 1 && !isBystander(why.server, step) && drawChain(why, vm, this.send)}
        ${why.line && drawRecordedLine(why.line)}
        ${footer}
      `;
    const place = () =>
      html`
        <span class="num">${t("Event {position}", { position: count(asked.position) })}</span>
        <span class="num">${t("{seconds} s", { seconds: seconds(why.time_us) })}</span>
        <span class="spacer"></span>
        ${this.#arrow(asked.position - 1, "chevl", t("Previous event"), vm)}
        ${this.#arrow(asked.position + 1, "chevr", t("Next event"), vm)}
      `;
    return html`
      <div class="ev-h">${vm.cause ? button(t("Back to where I was"), goBack, { look: "sm" }) : place()}</div>
      ${vm.answer ? withAnswer(vm.answer) : withChain()}
      ${this.#offerDiagnosis(vm)}
    `;
  }

  /**
   * Offer the diagnosis, because the one link above the cluster may ask something else.
   * @param {ViewModel} vm
   */
  #offerDiagnosis(vm) {
    if (!vm.state || vm.cause || vm.otherRun || !mayDiagnose(vm) || !looksStalled(vm.state, vm.playing)) return null;
    const diagnose = () => this.send({ type: "show_diagnosis", on: true });
    return html`<p class="other-questions"><button type="button" @click="${diagnose}">${
      t("Why no progress?")
    }</button></p>`;
  }

  /**
   * @param {number} position
   * @param {string} look
   * @param {string} label
   * @param {ViewModel} vm
   */
  #arrow(position, look, label, vm) {
    const disabled = position < 1 || position > vm.edge.position;
    return iconButton(look, label, () => this.#show(position), { look: "sm", disabled });
  }

  /** @param {Why} why */
  #footer({ position }) {
    const showCause = () => {
      this.send({ type: "view", view: "spacetime" });
      this.#show(position);
    };
    return html`
      <div class="why-f">
        ${button(t("Show cause"), showCause, { icon: "st" })}
      </div>
    `;
  }
}

const answerFirst = () =>
  html`<p class="why-first muted">${t("Answer first. The causes could give away the lesson's answer.")}</p>`;

/** @param {string} line */
const drawRecordedLine = (line) =>
  html`
    <details class="playedlines">
      <summary>${t("The line in the record")}</summary>
      <pre class="said" tabindex="0">${line}</pre>
    </details>
  `;

/**
 * Return whether a server had no part in a step, whose causes then explain nothing about it.
 * @param {string|null} server
 * @param {Step|null} step
 */
function isBystander(server, step) {
  if (!server || !step || step.cause.server === server) return false;
  return !step.events.some((event) => "server" in event && event.server === server);
}

/**
 * Set log positions, such as "(term 2, index 52)", in bold.
 * @param {string} text
 */
const emphasize = (text) => text.split(LOG_POSITION).map((part, i) => i % 2 === 1 ? html`<b>${part}</b>` : part);
