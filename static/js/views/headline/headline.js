// The two lines above the cluster: what is happening, with a link to its explanation, and how things stand.

/** @import { State } from "../../types/state.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */
/** @import { News } from "./news.js" */
/** @import { Situation } from "./situation.js" */

import { html, render } from "../../page/html.js";
import { statusOf } from "../../raft/status.js";
import { findLaggard, looksStalled, mayDiagnose } from "../../state/diagnosis.js";
import { nameChange, shownEnd } from "../../state/other_run.js";
import { changeMarker } from "../../state/unchanged.js";
import { hidesCounts, isFreePlay } from "../../state/view_model.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { describeAlarm, findEarlierViolation, harmNews } from "./alarm.js";
import { createNewsFinder } from "./news.js";
import { describeSituation } from "./situation.js";

/**
 * The sizes of the type, relative to the usual one, that are tried until both lines fit. The style sheet has a minimum.
 */
const SCALES = [1, 0.9, 0.8, 0.72];
/** The smaller sizes for a first line that does not fit even alone. */
const LAST_SCALES = [0.6, 0.5];
/** The minimum time that a sentence stays during playback, so that it can be read. */
const STAY_MS = 700;
const PROJECTOR_STAY_MS = 2000;

/** @param {Situation} situation */
const isTrouble = ({ verdict }) => verdict === "stuck" || verdict === "disrupted";

/**
 * @typedef {Required<Situation> & {says: string, alarming: boolean, hasWhy: boolean, isOtherRun: boolean,
 *   viewpoint: string|null, brokenAt: number}} Lines `brokenAt` is the position of a violation that the first line is
 *   no longer about, or 0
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
function headline({ says, hasWhy, isOtherRun, viewpoint, verdict, question, brokenAt }, second, send, explain) {
  const showAll = () => send({ type: "viewpoint", server: null });
  const goBack = () => send({ type: "other_run", change: null });
  const diagnose = () => send({ type: "show_diagnosis", on: true });
  const link = (/** @type {string} */ label, /** @type {() => void} */ act) =>
    html`${" "}<button type="button" @click="${act}">${label}</button>`;
  const followUps = [
    question !== "" && link(question, diagnose),
    brokenAt > 0 && link(t("Why is safety broken?"), () => askWhy({ position: brokenAt }, send)),
  ];
  return html`
    <p>${says}</p>
    <button type="button" ?hidden="${!hasWhy}" @click="${explain}">${t("Why?")}</button>
    <button type="button" ?hidden="${!viewpoint}" @click="${showAll}">${t("Show everything")}</button>
    ${isOtherRun && html`<button type="button" @click="${goBack}">${t("Back")}</button>`}
    <div class="situation" data-verdict="${verdict}" ?hidden="${second === null}">
      ${second}${followUps}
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
  /** Whether the first line is a count that cannot reach a changed rule's quorum, which the diagnosis explains. */
  let isCountStuck = false;

  function explain() {
    if (!shown) return;
    // The last event of a count would explain only one reply.
    if (isCountStuck) return send({ type: "show_diagnosis", on: true });
    if (attackEnd) send({ type: "show_inspector" });
    askWhy(shown.request ?? { position: attackEnd && !shown.alarming ? attackEnd : shown.position }, send);
  }

  /** Draw the longest second line that fits. No line is cut off, so the second gives way to a very long first one. */
  function draw() {
    if (!drawn) return;
    root.toggleAttribute("data-alarming", drawn.alarming);
    root.toggleAttribute("data-harm", Boolean(shown?.isHarm));
    document.body.toggleAttribute("data-other-run", drawn.isOtherRun);
    if (drawn.viewpoint) document.body.dataset.viewpoint = drawn.viewpoint;
    else delete document.body.dataset.viewpoint;
    const focused = root.querySelector(":focus");
    for (const second of [...drawn.wordings, null]) {
      render(headline(drawn, second, send, explain), root);
      if (shrinkToFit(root, second === null ? [...SCALES, ...LAST_SCALES] : SCALES)) break;
    }
    if (focused?.getClientRects().length === 0) root.parentElement?.focus();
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
    // The rest of a gesture is still on its way to the room.
    if (vm.acting) return true;
    const isByHand = news.position === vm.movedAt;
    return vm.playing && !isByHand && performance.now() < since_ms + (vm.projector ? PROJECTOR_STAY_MS : STAY_MS);
  }

  /**
   * @param {ViewModel} vm
   * @returns {News}
   */
  function nextNews(vm) {
    if (vm.otherRun && shownEnd(vm)) {
      const says = t("{run}, at {seconds} s", { run: nameChange(vm.otherRun.change), seconds: seconds(vm.time_us, 1) });
      return { says, position: 0, alarming: false };
    }
    /** @type {News} */
    const news = vm.viewpoint
      ? { says: t("As {id} sees it", { id: vm.viewpoint }), position: 0, alarming: false }
      : harmNews(vm) ?? findNews(vm);
    if (shown && stays(vm, news)) return shown;
    if (news.position !== shown?.position) since_ms = performance.now();
    const isNew = news.says !== shown?.says &&
      (vm.viewpoint || (news.position !== shown?.position && news.position > 0));
    // The narrator raises the alarm for a violation itself.
    if (shown && (news.isHarm ? news.says !== shown.says : isNew && !news.alarming)) announce(news.says);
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
      mayDiagnose(vm),
      vm.playing,
    ];
    if (situation && (vm.acting || now.every((one, i) => one === inputs[i]))) return situation;
    inputs = now;
    const next = describeSituation(vm, state);
    if (situation && isTrouble(situation) !== isTrouble(next) && next.verdict !== "unknown") announce(next.wordings[0]);
    // A frame has no room for the answer.
    const mayAsk = vm.position > 0 && !shownEnd(vm) && mayDiagnose(vm) && document.body.matches(".lab:not(#compact)");
    if (mayAsk && looksStalled(state, vm.playing)) return { ...next, question: t("Why no progress?") };
    const id = mayAsk && !vm.playing && findLaggard(state);
    return id ? { ...next, question: t("Why is {id} behind?", { id }) } : next;
  }

  return {
    update(vm) {
      if (!vm.state) return;
      shown = nextNews(vm);
      situation = nextSituation(vm, vm.state);
      attackEnd = vm.question?.repair && vm.question.state === "wrong" && !vm.recorded ? vm.position : 0;
      const { availability } = statusOf(vm.state);
      const isBlocked = vm.state.settings.variant.length > 0 && availability?.verdict !== "elects" &&
        !availability?.has_quorum;
      isCountStuck = Boolean(shown.isCount && situation.question) && isBlocked;
      const alarm = describeAlarm(vm, vm.state, shown);
      // An alarm takes the second line, but a sandbox in trouble still offers the diagnosis.
      const question = (isFreePlay(vm) && isTrouble(situation) && situation.question) || "";
      /** @type {Situation} */
      const second = alarm ? { wordings: alarm, verdict: "unknown", question } : situation;
      const lines = {
        question: "",
        ...second,
        says: shown.isHarm ? shown.says.replaceAll(" = ", "\u00a0=\u00a0") : shown.says,
        alarming: shown.alarming,
        // While the history arrives, the sentence is about some earlier event, and changes under the pointer.
        hasWhy: shown.position > 0 && !vm.isLoading && (attackEnd > 0 || (vm.shown?.has("inspector") ?? true)),
        isOtherRun: Boolean(shownEnd(vm)),
        viewpoint: vm.viewpoint ?? null,
        brokenAt: findEarlierViolation(vm, shown),
      };
      // Drawing measures the page, which is too slow for every frame.
      if (JSON.stringify(lines) === JSON.stringify(drawn)) return;
      drawn = lines;
      draw();
    },
  };
}
