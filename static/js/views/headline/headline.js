// The two lines above the cluster: what has just happened, with a link to its explanation, and whether writes can commit.

/** @import { State } from "../../types/state.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */
/** @import { News } from "./news.js" */

import { el, setAttribute, setHidden, setProperty, setText } from "../../page/elements.js";
import { describeAvailability, describeImported } from "../../raft/availability_sentences.js";
import { changeMarker } from "../../state/unchanged.js";
import { t } from "../../words/translate.js";
import { hidesMajority } from "../stage/tags.js";
import { describeKnowledge } from "../viewpoint/knowledge.js";
import { createNewsFinder } from "./news.js";

/** The sizes of the type, relative to the usual one, that are tried until both lines fit. */
const SCALES = [1, 0.9, 0.8, 0.72];
/** The tolerance for descenders that extend below the last line. */
const DESCENDER_PX = 4;
/** The minimum time that a sentence stays during playback, so that it can be read. */
const STAY_MS = 700;
const PROJECTOR_STAY_MS = 2000;

/** Return the second line. It is empty while it could answer a question or a puzzle. @param {ViewModel} vm @param {State} state */
function describeSituation(vm, state) {
  const verdict = "unknown";
  if (vm.viewpoint) return { says: describeKnowledge(state, vm.viewpoint), verdict };
  if (vm.recorded?.imported) return { says: describeImported(state), verdict };
  return hidesMajority(vm) || vm.verbs ? { says: "", verdict } : describeAvailability(state, vm.played);
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @param {(says: string) => void} announce tell screen readers a new sentence
 * @returns {View}
 */
export function createHeadline(root, send, announce) {
  const findNews = createNewsFinder();
  const sentence = el("p");
  const why = el("button", { type: "button", hidden: true }, t("Why?"));
  const on = { click: () => send({ type: "viewpoint", server: null }) };
  const back = el("button", { type: "button", hidden: true, on }, t("Show everything"));
  const situation = el("div", { class: "situation" });
  root.append(sentence, why, back, situation);
  /** @type {News|null} */
  let shown = null;
  let since_ms = 0;
  /** The values from which the second line was computed. @type {unknown[]} */
  let inputs = [];

  why.addEventListener("click", () => {
    if (!shown) return;
    const { position, alarming } = shown;
    if (!alarming) send({ type: "select", selection: { kind: "event", id: String(position), position } });
    send({ type: "panel", panel: alarming ? "safety" : "why" });
  });

  /** Use the largest type with which a condition holds, or else the smallest. Return whether it holds. @param {() => boolean} fits */
  const shrinkUntil = (fits) =>
    SCALES.some((scale) => {
      setProperty(root, "--fit", String(scale));
      return fits();
    });

  function fit() {
    const room = root.clientHeight - parseFloat(getComputedStyle(root).paddingTop);
    const fits = () => sentence.offsetHeight + situation.offsetHeight <= room;
    const isWhole = () => sentence.scrollHeight <= sentence.clientHeight + DESCENDER_PX;
    setAttribute(root, "data-long", null);
    shrinkUntil(fits);
    if (!shown?.alarming || isWhole()) return;
    // A violation's reason is at the end of its sentence, so the second line makes way for it.
    setAttribute(root, "data-long", "");
    if (shrinkUntil(() => fits() && isWhole())) return;
    setAttribute(root, "data-long", null);
    shrinkUntil(fits);
  }

  new ResizeObserver(fit).observe(root);

  /** @param {HTMLElement} line @param {string} text */
  function setLine(line, text) {
    if (line.textContent === text) return;
    setText(line, text);
    fit();
  }

  /** Return whether the sentence on screen stays for now. @param {ViewModel} vm @param {News} news */
  function stays(vm, news) {
    if (!shown || news.position === shown.position || news.position === 0 || news.alarming) return false;
    // The rest of a gesture is still on its way to the room.
    if (vm.acting) return true;
    const isByHand = news.position === vm.movedAt;
    return vm.playing && !isByHand && performance.now() < since_ms + (vm.projector ? PROJECTOR_STAY_MS : STAY_MS);
  }

  /** @param {ViewModel} vm */
  function updateNews(vm) {
    const news = vm.viewpoint
      ? { says: t("As {id} sees it", { id: vm.viewpoint }), position: 0, alarming: false }
      : findNews(vm);
    if (stays(vm, news)) return;
    if (news.position !== shown?.position) since_ms = performance.now();
    setHidden(why, news.position === 0 || Boolean(vm.shown && !vm.shown.has("inspector")));
    // The narrator raises the alarm for a violation itself.
    const isNew = vm.viewpoint ? news.says !== shown?.says : news.position !== shown?.position && news.position > 0;
    if (shown && isNew && !news.alarming) announce(news.says);
    shown = news;
    setLine(sentence, news.says);
    setAttribute(root, "data-alarming", news.alarming ? "" : null);
  }

  /** @param {ViewModel} vm @param {State} state */
  function updateSituation(vm, state) {
    const now = [
      changeMarker(state.servers),
      state.links,
      state.settings,
      state.messages.length === 0,
      vm.viewpoint,
      hidesMajority(vm),
    ];
    if (vm.acting || now.every((one, i) => one === inputs[i])) return;
    inputs = now;
    const { says, verdict } = describeSituation(vm, state);
    const wasStuck = situation.dataset.verdict === "stuck";
    if (situation.dataset.verdict && wasStuck !== (verdict === "stuck") && verdict !== "unknown") announce(says);
    setLine(situation, says);
    setAttribute(situation, "data-verdict", verdict);
  }

  return {
    update(vm) {
      if (!vm.state) return;
      if (back === document.activeElement && !vm.viewpoint) root.parentElement?.focus();
      setHidden(back, !vm.viewpoint);
      setAttribute(document.body, "data-viewpoint", vm.viewpoint ?? null);
      updateNews(vm);
      updateSituation(vm, vm.state);
    },
  };
}
