// The lesson on a class's projector: the step's point, and the question with its options. It has no controls and no notices.

/** @import { ClassDocument, Split } from "../frames.js" */
/** @import { Question } from "../../../types/frames.js" */
/** @import { ViewModel } from "../../../types/view.js" */
/** @import { Step } from "./script.js" */

import { el, icon, setProperty, setText } from "../../../page/elements.js";
import { Conclusions, ifLeft, isUnderWay, verdictMoment } from "../../../views/lesson/moments.js";
import { keepEquations } from "../../../views/lesson/reading.js";
import { count, seconds } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { countdown } from "../countdown.js";
import { render } from "../../../page/html.js";
import { shownResults } from "./moves.js";
import { isReached, rendered, stepsOf } from "./script.js";

/** Text sizes in pixels of a 1280×720 screen. Extra text is left out before the text gets smaller than `LEGIBLE_PX`. */
const MAX_PX = 30;
const LEGIBLE_PX = 21;
const MIN_PX = 14;
/** The maximum number of different answers shown for a question without options. */
const MAX_ANSWERS = 8;

/**
 * @typedef {{prompt: string, options: {id: string, says: string}[], right?: string|null, tried?: string|null}} Asked
 * @typedef {{title: string, text?: string, asked?: Asked, split?: Split, feedback?: string|null, conclusion?: string, act?: string}} Content
 */

/**
 * Return what the slide shows of a lesson step. It leaves out a verdict or a conclusion from which the picture has moved on.
 * @param {Step} step @param {ViewModel} vm @param {Split[]} splits @param {Conclusions} conclusions
 * @returns {Content}
 */
function stepContent(step, vm, splits, conclusions) {
  const { title, acts } = step;
  const found = vm.questions?.get(step.question ?? "");
  const question = found?.branch && found.branch !== vm.branch ? undefined : found;
  const done = acts.findLastIndex(({ id }) => vm.acted?.has(id));
  const isOpen = question?.state === "open";
  const isOver = isReached(step, vm.goals) && done === acts.length - 1 && !isUnderWay(vm) && !isOpen;
  const isComplete = isOver && Boolean(question || !step.question) && !question?.disturbed;
  const moment = conclusions.update(step, isComplete, vm);
  const conclusion = isComplete && !ifLeft(moment, vm) ? step.reveal : undefined;
  const act = isOver || isOpen ? undefined : acts[done]?.says;
  if (!question) return { title, text: isComplete && step.reveal ? undefined : step.html, conclusion, act };
  if (ifLeft(verdictMoment(question, vm), vm)) return { title, conclusion, act };
  const split = splits.find((each) => each.question === question.id && each.revealed);
  // A question that opens with its step would otherwise hide the text that leads to it.
  const text = isOpen && done < 0 ? step.html : undefined;
  return { title, text, asked: askedOf(question), split, feedback: question.feedback, conclusion, act };
}

/** @param {Question} question @returns {Asked} */
function askedOf({ prompt, options, kind, came_true, chosen, state }) {
  if (kind !== "design") return { prompt, options, right: came_true };
  return { prompt, options, right: state === "right" ? chosen : null, tried: chosen };
}

/** Return the presenter's own question or its results, if the class sees one. @param {ClassDocument} known @returns {Content|null} */
function asideContent(known) {
  const split = shownResults(known);
  const asked = known.head.asks ?? (split && { prompt: split.prompt, options: [] });
  return asked ? { title: t("A question for you"), asked, split: known.head.asks ? undefined : split } : null;
}

/** @param {number} count @param {number} all @param {string} [round] */
function drawCount(count, all, round) {
  const bar = el("i");
  setProperty(bar, "--w", String(all > 0 ? count / all : 0));
  return el("span", { class: "slide-count num" }, round && el("small", {}, round), bar, el("b", {}, String(count)));
}

/** @param {Asked} asked @param {Split|undefined} split */
function drawOptions({ options, right, tried }, split) {
  const bars = split?.bars.filter(({ choice }) => choice !== null).slice(0, MAX_ANSWERS);
  const rows = bars?.map((bar) => ({ id: bar.choice, says: bar.says, bar })) ??
    options.map((option) => ({ ...option, bar: null }));
  const first = split?.first_answered ?? null;
  return el(
    "ol",
    { class: "slide-options" },
    ...rows.map(({ id, says, bar }) => {
      const isRight = id === right || (tried === undefined && bar?.right === true);
      return el(
        "li",
        { class: isRight ? "right" : id === tried ? "tried" : null },
        el("span", {}, isRight && icon("check"), says, isRight && el("span", { class: "vh" }, `, ${t("came true")}`)),
        bar && first !== null && drawCount(bar.first_count ?? 0, first, t("1st vote")),
        bar && drawCount(bar.count, split?.answered ?? 0, first === null ? undefined : t("2nd vote")),
      );
    }),
  );
}

/** @param {Content} content */
function drawContent({ text, asked, split, feedback, conclusion, act }) {
  return [
    text && rendered(text, asked ? "slide-text slide-extra" : "slide-text"),
    asked && el("p", { class: "slide-prompt" }, asked.prompt),
    asked && drawOptions(asked, split),
    feedback && el("p", { class: conclusion ? "slide-why slide-extra" : "slide-why" }, feedback),
    conclusion && rendered(conclusion, "slide-text slide-point"),
    act && el("p", { class: "slide-act" }, icon("play"), act),
  ].filter((node) => node instanceof Node);
}

/** Choose the largest text with which everything fits. @param {HTMLElement} body */
function fit(body) {
  const hasExtra = body.querySelector(".slide-extra") !== null;
  for (const isBrief of hasExtra ? [false, true] : [false]) {
    body.classList.toggle("brief", isBrief);
    for (let size = MAX_PX; size >= (hasExtra && !isBrief ? LEGIBLE_PX : MIN_PX); size--) {
      body.style.fontSize = `${size}px`;
      if (body.scrollHeight <= body.clientHeight) return;
    }
  }
}

/** Return the state of the vote, or the moment on screen if it is in the past. @param {ClassDocument} known @param {ViewModel} vm @param {string|null} [asked] */
function statusOf({ head: { voting, asks }, splits }, vm, asked) {
  const vote = voting?.question === asked ? voting : null;
  const split = splits.find(({ question }) => question === (asks ?? vote)?.question);
  if (!asks && !vm.live) return t("Looking back at {seconds} s", { seconds: seconds(vm.time_us, 1) });
  return [
    split?.closed || (!asks && vote?.closed) ? t("Vote closed") : vote?.is_repeated && t("2nd vote"),
    split && t("{n} of {of} answered", { n: count(split.answered), of: count(split.of) }),
  ].filter(Boolean).join(" · ");
}

export function createSlide() {
  const title = el("h2");
  const status = el("span");
  const timer = el("span");
  const body = el("div", { class: "slide-body" });
  const node = el("div", { class: "slide" }, el("header", {}, title, el("p", {}, status, timer)), body);
  new ResizeObserver(() => fit(body)).observe(body);
  void document.fonts.ready.then(() => fit(body));
  const conclusions = new Conclusions();
  let drawn = "";
  /** @type {number|null} */
  let until_ms = null;
  return {
    node,
    clear() {
      if (drawn) { for (const part of [title, status, body]) part.replaceChildren(); }
      drawn = "";
    },
    /** @param {ViewModel} vm @param {ClassDocument} known @param {string|undefined} shown the ID of the step */
    update(vm, known, shown) {
      const steps = stepsOf(vm.lesson);
      const at = steps.findIndex(({ id }) => id === shown);
      const content = asideContent(known) ?? (steps[at] ? stepContent(steps[at], vm, known.splits, conclusions) : null);
      setText(status, statusOf(known, vm, steps[at]?.question));
      const closes_ms = known.head.closing?.until_ms ?? null;
      if (closes_ms !== until_ms) render(countdown(until_ms = closes_ms), timer);
      const key = JSON.stringify(content);
      if (key === drawn) return;
      drawn = key;
      // The height is the same throughout a step, so that the cluster does not move when the question opens.
      node.classList.toggle("tall", Boolean(steps[at]?.question || content?.asked));
      title.replaceChildren(
        at < 0 ? "" : el("span", { class: "num" }, `${at + 1}/${steps.length}`),
        content?.title ?? "",
      );
      body.replaceChildren(...content ? drawContent(content) : []);
      for (const act of body.querySelectorAll("p > .act")) {
        // An action is shown once it is done, unless it is part of a sentence.
        if (act.parentElement?.textContent?.trim() === act.textContent) act.parentElement.remove();
      }
      keepEquations(body);
      fit(body);
    },
  };
}
