// The two lines above the cluster: what is happening, with a link to its explanation, and whether writes can commit.

/** @import { State } from "../../generated/state.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */
/** @import { News } from "./news.js" */
/** @import { Situation } from "./situation.js" */
/** @import { WhyLink } from "./why_link.js" */

import { html, icon, render } from "../../page/html.js";
import { unbroken } from "../../raft/commands.js";
import { shownEnd } from "../../state/other_run.js";
import { changeMarker } from "../../state/unchanged.js";
import { hidesCounts } from "../../state/view_model.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { timingLink } from "../timing/link.js";
import { describeAftermath, describeAlarm, harmNews, keptNews } from "./alarm.js";
import { createNewsFinder } from "./news.js";
import { describeSituation, isTrouble } from "./situation.js";
import { describeOutcome, timingLines } from "./timing_lines.js";
import { askAboutCount, chooseWhyLink, isBeaten } from "./why_link.js";

/**
 * The sizes of the type, relative to the usual one, that are tried until both lines fit. The style sheet has a minimum.
 */
const SCALES = [1, 0.9, 0.8, 0.72];
/** The smaller sizes for a first line that does not fit even alone. */
const LAST_SCALES = [0.6, 0.5];
/** The minimum time that a sentence stays during playback, so that it can be read. */
const STAY_MS = 700;
const PROJECTOR_STAY_MS = 2000;
/** A departure from Raft does not stop the run, and has two sentences. */
const DEPARTURE_STAY_MS = 4000;

/**
 * @typedef {Situation & {says: string, alarming: boolean, link: WhyLink|null, isKept: boolean, isOtherRun: boolean,
 *   viewpoint: string|null, isHarm?: boolean, nearMiss?: ViewModel["nearMiss"]}} Lines
 */

/**
 * Open the Why tab for an event, or for a client's request there.
 * @param {{position: number, client?: string}} subject
 * @param {Send} send
 */
function askWhy(subject, send) {
  send({ type: "select", selection: { kind: "event", id: String(subject.position), ...subject } });
  send({ type: "panel", panel: "why" });
}

/**
 * @param {Lines} lines
 * @param {string|null} second the second line's wording, or null for none
 * @param {Send} send
 * @param {() => void} explain
 */
function headline({ says, link, isKept, isOtherRun, viewpoint, verdict, nearMiss }, second, send, explain) {
  const showAll = () => send({ type: "viewpoint", server: null });
  const goBack = () => send({ type: "other_run", change: null });
  const dismiss = () => send({ type: "dismiss_harm" });
  const ask = () =>
    link?.position ? askWhy({ position: link.position }, send) : send({ type: "show_diagnosis", on: true });
  const followUp = nearMiss
    ? html`${" "}${timingLink(send, nearMiss.action, { subject: nearMiss.subject })}`
    : link && link.about !== "news" && html`${" "}<button type="button" @click="${ask}">${link.label}</button>`;
  return html`
    <p>${says}</p>
    <button type="button" ?hidden="${!isKept && link?.about !== "news"}" @click="${explain}">${t("Why?")}</button>
    ${isKept && html`
      <button type="button" class="dismiss" aria-label="${t("Dismiss")}" title="${t("Dismiss")}"
        @click="${dismiss}">${icon("cross")}</button>
    `}
    <button type="button" ?hidden="${!viewpoint}" @click="${showAll}">${t("Show everything")}</button>
    ${isOtherRun && html`<button type="button" @click="${goBack}">${t("Back")}</button>`}
    <div class="situation" data-verdict="${verdict}" ?hidden="${second === null && !followUp}">
      ${second}${followUp}
    </div>
  `;
}

/**
 * Use the first size of type with which the lines fit, or else the last. Return whether they fit.
 * @param {HTMLElement} root
 * @param {number[]} scales
 */
function shrinkToFit(root, scales) {
  const lines = /** @type {HTMLElement[]} */ ([...root.querySelectorAll("p, .situation")]);
  return scales.some((scale) => {
    root.style.setProperty("--fit", String(scale));
    const room = root.clientHeight - parseFloat(getComputedStyle(root).paddingTop);
    return lines[0].offsetHeight + lines[1].offsetHeight <= Math.max(0, room);
  });
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @param {(says: string) => void} announce tell screen readers a new sentence
 * @returns {View}
 */
export function createHeadline(root, send, announce) {
  const findNews = createNewsFinder();
  /** @type {News|null} */
  let shown = null;
  /**
   * The verdict that covers that sentence.
   * @type {News|null}
   */
  let kept = null;
  let since_ms = 0;
  /** @type {Situation|null} */
  let situation = null;
  /**
   * The values from which the second line was computed.
   * @type {unknown[]}
   */
  let inputs = [];
  /** @type {Lines|null} */
  let drawn = null;
  /** The position on the screen once an attack has beaten the learner's rule, or else 0. */
  let attackEnd = 0;
  let position = 0;

  function explain() {
    if (kept) return askWhy({ position: kept.position }, send);
    if (!shown) return;
    if (shown.counter && !attackEnd) return askAboutCount(shown.counter, position, send);
    if (attackEnd) send({ type: "show_inspector" });
    askWhy(shown.request ?? { position: attackEnd && !shown.alarming ? attackEnd : shown.position }, send);
  }

  /** Draw the longest second line that fits. No line is cut off, so the second gives way to a very long first one. */
  function draw() {
    if (!drawn) return;
    root.toggleAttribute("data-alarming", drawn.alarming);
    root.toggleAttribute("data-harm", Boolean(drawn.isHarm ?? (kept ?? shown)?.isHarm));
    document.body.toggleAttribute("data-other-run", drawn.isOtherRun);
    if (drawn.viewpoint) document.body.dataset.viewpoint = drawn.viewpoint;
    else delete document.body.dataset.viewpoint;
    for (const second of [...drawn.wordings, null]) {
      render(headline(drawn, second, send, explain), root);
      if (shrinkToFit(root, second === null ? [...SCALES, ...LAST_SCALES] : SCALES)) break;
    }
  }

  // A banner takes its space from the padding, which changes the observed box too.
  new ResizeObserver(draw).observe(root);
  document.fonts.addEventListener("loadingdone", draw);

  /**
   * Return whether the sentence on screen stays for now.
   * @param {ViewModel} vm
   * @param {News} news
   */
  function stays(vm, news) {
    // A count must agree with the stage at every moment.
    if (!shown || shown.isCount || news.position <= shown.position || news.alarming) return false;
    const isByHand = news.position === vm.movedAt;
    const stay_ms = shown.departure ? DEPARTURE_STAY_MS : vm.projector ? PROJECTOR_STAY_MS : STAY_MS;
    return vm.playing && !isByHand && performance.now() < since_ms + stay_ms;
  }

  /**
   * @param {ViewModel} vm
   * @returns {News}
   */
  function nextNews(vm) {
    if (vm.otherRun && shownEnd(vm)) {
      const says = shownEnd(vm)?.says || t("With Raft's rule, at {seconds} s", { seconds: seconds(vm.time_us, 1) });
      return { says, position: 0, alarming: false };
    }
    // The strip's handle tells screen readers the same.
    if (vm.timing?.sweep) return { says: describeOutcome(vm.timing), position: 0, alarming: false };
    /** @type {News} */
    const news = vm.viewpoint
      ? { says: t("As {id} sees it", { id: vm.viewpoint }), position: 0, alarming: false }
      : harmNews(vm) ?? findNews(vm);
    if (shown && stays(vm, news)) return shown;
    if (news.position !== shown?.position) since_ms = performance.now();
    const isNew = news.says !== shown?.says &&
      (vm.viewpoint || (news.position !== shown?.position && news.position > 0));
    // The narrator announces a finding itself.
    const isFinding = news.alarming || news.departure;
    if (shown && (news.isHarm ? news.says !== shown.says : isNew && !isFinding)) announce(news.says);
    return news;
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   */
  function nextSituation(vm, state) {
    const { servers, status, settings } = state;
    const now = [
      changeMarker(servers),
      status,
      settings,
      vm.viewpoint,
      vm.shown,
      hidesCounts(vm),
    ];
    if (situation && now.every((one, i) => one === inputs[i])) return situation;
    inputs = now;
    const next = describeSituation(vm, state);
    if (situation && isTrouble(situation) !== isTrouble(next) && next.verdict !== "unknown") announce(next.wordings[0]);
    return next;
  }

  return {
    update(vm) {
      if (!vm.state) return;
      const verdict = vm.viewpoint || shownEnd(vm) || vm.timing?.sweep ? null : keptNews(vm);
      if (shown && verdict?.isHarm && verdict.position !== kept?.position) announce(verdict.says);
      [kept, shown] = [verdict, nextNews(vm)];
      situation = nextSituation(vm, vm.state);
      position = vm.position;
      attackEnd = isBeaten(vm) ? vm.position : 0;
      const alarm = !kept && describeAlarm(vm, vm.state, shown);
      const second = kept ? describeAftermath(vm, kept, shown, situation) : situation;
      /** @type {Lines} */
      const lines = {
        ...alarm ? { wordings: alarm, verdict: shown.departure ? "at_risk" : "unknown" } : second,
        says: unbroken((kept ?? shown).says),
        alarming: (kept ?? shown).alarming,
        link: chooseWhyLink(vm, vm.state, kept ?? shown, document.body.matches(".lab:not(#compact)")),
        isKept: Boolean(kept),
        isOtherRun: Boolean(shownEnd(vm)),
        viewpoint: vm.viewpoint ?? null,
        ...timingLines(vm, Boolean(kept)),
      };
      if (lines.nearMiss && !drawn?.nearMiss) announce(lines.wordings[0]);
      // Drawing measures the page, which is too slow for every frame.
      if (JSON.stringify(lines) === JSON.stringify(drawn)) return;
      drawn = lines;
      draw();
    },
  };
}
