// The Why tab: what led to an event, and the rules and values that decided it.

import { count, seconds } from "../../words/numbers.js";
import { withoutFullStop } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { button, iconButton } from "../../page/buttons.js";
import { guard, html, render, svg } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { termClass } from "../../page/term_hues.js";
import { stepAt } from "../fold.js";
import { createLazyView } from "../lazy.js";
import { drawMessage } from "./message_card.js";
import { drawAnswer } from "./why_answer.js";
import { drawPictures } from "./why_picture.js";
import { drawPlayed } from "./why_played.js";
import { decisions } from "./why_rules.js";
import { ExplanationRequester, selectedMessage } from "./why_target.js";

/**
 * @import { CauseAnswer, ChainLink, Why } from "../../types/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { Message, State, Step } from "../../types/state.js"
 */

const CHAIN_SHOWN = 5;
const LOG_POSITION = /(\(term \d+, index \d+\))/;

export class WhyTab {
  #requester;
  #diagnosis;
  /** The question or the event whose explanation is shown, so that only a new one scrolls to the top. */
  #shown = "";
  /**
   * The explanation whose long chain the user has expanded.
   * @type {Why|null}
   */
  #unfolded = null;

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
    render(noSelection(), this.node);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    // An answer stays while one of its moments is shown.
    if (!vm.cause || vm.followedSubject) this.#requester.update(vm);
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
    const isAwaited = vm.selection?.kind === "server" && !vm.playing;
    render(why ? this.#explanation(why, vm) : isAwaited ? null : noSelection(), this.node);
    if (why) this.#scrollUpFor(vm.answer?.question ?? `${why.position} ${why.server}`);
  }

  /** @param {string} subject */
  #scrollUpFor(subject) {
    if (subject !== this.#shown) this.node.parentElement?.scrollTo({ top: 0 });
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
   * @param {Why} why
   * @param {ViewModel} vm
   */
  #explanation(why, vm) {
    const step = stepAt(vm.steps, why.position);
    // A server does not decide what is done to it by hand, such as a crash.
    const isByHand = step?.cause.kind === "intervention" && !step.cause.message;
    const heading = why.server && !isByHand ? t("How {server} decided", { server: why.server }) : t("Rules applied");
    const bare = t(
      "This page does not explain this event. In a long recording, only interesting events have explanations. The lab explains every event.",
    );
    const rules = () => [
      decisions(why.verdicts, heading, why.source ?? ""),
      why.played && drawPlayed(why.played, vm.recorded?.imported?.program ?? "", step),
    ];
    const decision = html`
      <p class="why-p">${emphasize(why.text)}</p>
      ${guard([why, step], () => drawPictures(why, step, vm))}
      ${why.bare ? html`<p class="why-bare muted">${bare}</p>` : null}
      ${guard([why, step], rules)}
    `;
    const footer = !vm.recorded && this.#footer(why);
    const withAnswer = (/** @type {CauseAnswer} */ answer) =>
      html`
        ${drawAnswer(answer, vm, this.send)}
        <details class="why-rule" ?open="${Boolean(vm.lesson) && vm.selection?.kind === "event"}">
          <summary>${t("The rules that decided")}</summary>
          <h3>${withoutFullStop(why.headline)}</h3>
          ${decision}${footer}
        </details>
      `;
    const goBack = () => this.send({ type: "show_cause", figure: null });
    const withChain = () =>
      html`
        <h2 class="why-t">${withoutFullStop(why.headline)}</h2>
        ${decision}
        ${why.chain.length > 1 && !isBystander(why.server, step) && this.#chain(why, vm)}
        ${footer}
      `;
    const place = () =>
      html`
        <span class="num">${t("Event {position}", { position: count(why.position) })}</span>
        <span class="num">${t("{seconds} s", { seconds: seconds(why.time_us) })}</span>
        <span class="spacer"></span>
        ${this.#arrow(why.position - 1, "chevl", t("Previous event"), vm)}
        ${this.#arrow(why.position + 1, "chevr", t("Next event"), vm)}
      `;
    return html`
      <div class="ev-h">${vm.cause ? button(t("Back to where I was"), goBack, { look: "sm" }) : place()}</div>
      ${vm.answer ? withAnswer(vm.answer) : withChain()}
    `;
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

  /**
   * @param {Why} why
   * @param {ViewModel} vm
   */
  #chain(why, vm) {
    const links = why.chain.map((link) => this.#link(link, link === why.chain.at(-1), vm));
    if (links.length > CHAIN_SHOWN && this.#unfolded !== why) {
      const hidden = links.length - CHAIN_SHOWN + 1;
      const unfold = () => {
        this.#unfolded = why;
        this.update(vm);
      };
      const label = t("{hidden:event|events} between", { hidden });
      const fold =
        html`<li class="folded"><span class="cg">⋮</span><button type="button" @click="${unfold}">${label}</button></li>`;
      links.splice(1, hidden, fold);
    }
    return html`
      <h3>${t("What led here")}</h3>
      <ol class="chain">${links}</ol>
    `;
  }

  /**
   * @param {ChainLink} link
   * @param {boolean} isHere
   * @param {ViewModel} vm
   */
  #link(link, isHere, vm) {
    const step = stepAt(vm.steps, link.position);
    const says = withoutFullStop(link.says);
    const show = () => this.#show(link.position);
    return html`
      <li class="${isHere && "here"}" aria-current="${isHere && "true"}">
        <span class="cg">${guard([link, step], () => chainGlyph(link, step))}</span>
        ${isHere ? html`<b>${says}</b>` : html`<button type="button" class="chl" @click="${show}">${says}</button>`}
        <span class="num faint">${seconds(link.time_us)}</span>
      </li>
    `;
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

const noSelection = () =>
  html`<p class="why-none muted">${t("Select a server, an event, a message or a log cell to ask why.")}</p>`;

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

/**
 * Create the glyph for a link in the chain. As on the stage, votes are diamonds and entries are squares.
 * @param {ChainLink} link
 * @param {Step|null} step
 */
function chainGlyph(link, step) {
  let shape = "circle";
  let term = 0;
  let sent = false;
  for (const event of step?.events ?? []) {
    const message = "message" in event ? event.message : null;
    const kind = message ? message.type : event.kind;
    const eventTerm = message
      ? message.term
      : "term" in event
      ? event.term
      : event.kind === "TermChanged"
      ? event.new
      : 0;
    if (eventTerm > 0) term = eventTerm;
    if (/Vote|Election/.test(kind)) shape = "diamond";
    else if (shape === "circle" && /Append|Entries|Commit|Leader|Match/.test(kind)) shape = "square";
    if (event.kind === "MessageSent") sent = true;
  }
  const look = `${termClass(term)}${sent && link.kind === "message" ? " on" : ""}`;
  const turn = shape === "diamond" && "rotate(45 8 8)";
  const drawn = shape === "circle"
    ? svg`<circle cx="8" cy="8" r="5" />`
    : svg`<rect x="3.5" y="3.5" width="9" height="9" rx="2" transform="${turn}" />`;
  return html`<svg viewBox="0 0 16 16" class="${look}" aria-hidden="true">${drawn}</svg>`;
}
