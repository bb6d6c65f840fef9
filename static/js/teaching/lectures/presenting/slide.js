// The lesson on a lecture's projector: the step's point, and the question with its options. It has no controls and no notices.

/** @import { LectureDocument, Split } from "../../../generated/lecture_frames.js" */
/** @import { ViewModel } from "../../../types/view.js" */
/** @import { Answer, Content } from "./slide_content.js" */

import { html, icon, mount, render } from "../../../page/html.js";
import { ruleForm, ruleSummary } from "../../../views/answers/rule_form.js";
import { Conclusions } from "../../../views/lesson/moments.js";
import { openingNotice } from "../../../views/lesson/notices.js";
import { keepEquations } from "../../../views/lesson/reading.js";
import { runSeconds } from "../../../raft/times.js";
import { count } from "../../../words/numbers.js";
import { t } from "../../../words/translate.js";
import { countdown } from "../countdown.js";
import { stepsOf } from "./script.js";
import { asideContent, stepContent } from "./slide_content.js";

/** Text sizes in pixels of a 1280×720 screen. Parts are left out before the text gets smaller than `LARGE_PX`. */
const MAX_PX = 30;
const LARGE_PX = 24;
const MIN_PX = 18;

/**
 * @param {number} votes
 * @param {number} all
 * @param {string} [round]
 */
const bar = (votes, all, round) =>
  html`
    <span class="slide-count num">
      ${round && html`<small>${round}</small>`}<i .style="--w: ${all > 0 ? votes / all : 0}"></i>${icon(
        "users",
      )}<b>${votes}</b>
    </span>
  `;

/**
 * @param {NonNullable<Answer["votes"]>} votes
 * @param {Split} split
 */
const bars = ({ count, first_count }, { answered, first_answered: first = null }) =>
  first === null
    ? bar(count, answered)
    : [bar(first_count ?? 0, first, t("1st vote")), bar(count, answered, t("2nd vote"))];

/**
 * @param {Answer} answer
 * @param {Split} [split]
 */
const answerItem = ({ letter, says, votes, look }, split) =>
  html`
    <li class="${look}">
      <span>
        ${letter && html`<b class="slide-letter" data-letter="${letter}"></b>`}${look === "right" &&
          icon("check")}${says}
        ${look === "right" && html`<span class="vh">${`, ${t("came true")}`}</span>`}
      </span>
      ${votes && split && html`<span class="slide-votes">${bars(votes, split)}</span>`}
    </li>
  `;

/**
 * The server renders `text` and `conclusion` from the lesson's Markdown, with raw HTML disabled.
 * @param {Content} content
 */
function slideBody({ text, code, prompt, options = [], others = [], rule, split, heading, explanation, conclusion }) {
  const answers = (/** @type {string} */ look, /** @type {Answer[]} */ items) =>
    items.length > 0 && html`<ol class="${look}">${items.map((each) => answerItem(each, split))}</ol>`;
  return html`
    ${(text || code) && html`<div class="slide-text" .innerHTML="${text || code}"></div>`}
    ${prompt && html`<p class="slide-prompt">${prompt}</p>`}
    ${rule && (rule.rule === null ? ruleForm(rule) : ruleSummary(rule))}
    ${answers("slide-options", options)}${answers("slide-others", others)}
    ${(heading || explanation) && html`<p class="slide-why">${heading && html`<b>${heading}</b>`}${explanation}</p>`}
    ${conclusion && html`<div class="slide-text slide-point" .innerHTML="${conclusion}"></div>`}
  `;
}

/**
 * Return the content, followed by ever shorter versions of it.
 * @param {Content} content
 * @returns {Content[]}
 */
function versionsOf(content) {
  const { text, prompt, heading, explanation, conclusion, isAtFigure } = content;
  if (isAtFigure && conclusion) {
    const whole = { ...content, heading: "", explanation: null };
    // An answer such as "0 servers" means nothing without its question, so the other answers give way first.
    const isFree = !content.options?.some(({ letter }) => letter);
    return [whole, ...isFree ? [{ ...whole, others: [] }] : [], { ...whole, prompt: "" }];
  }
  if (!heading && !explanation) return text && prompt ? [content, { ...content, text: "" }] : [content];
  // The class has just read the question, and a conclusion is written to be read without the explanation.
  const versions = [content, { ...content, prompt: "" }];
  return conclusion
    ? [...versions, ...versions.map((each) => ({ ...each, heading: "", explanation: null }))]
    : versions;
}

/**
 * Draw the fullest version of the content that fits in large text, or else the shortest one.
 * @param {Content} content
 * @param {HTMLElement} body
 */
function drawToFit(content, body) {
  const versions = versionsOf(content);
  for (const version of versions) {
    render(slideBody(version), body);
    keepEquations(body);
    for (
      let size = content.isAtFigure ? LARGE_PX : MAX_PX;
      size >= (version === versions.at(-1) ? MIN_PX : LARGE_PX);
      size--
    ) {
      body.style.fontSize = `${size}px`;
      if (body.scrollHeight <= body.clientHeight) return;
    }
  }
}

/**
 * Return the state of the vote, or how the picture differs from the present.
 * @param {LectureDocument} known
 * @param {ViewModel} vm
 * @param {Content} content
 * @param {string|null} [asked]
 */
function statusOf({ head: { voting, asks }, splits }, vm, { isEarlier }, asked) {
  const vote = voting?.question === asked ? voting : null;
  const split = splits.find(({ question }) => question === (asks ?? vote)?.question);
  if (!asks && !vm.live) return t("Looking back at {seconds} s", { seconds: runSeconds(vm.time_us) });
  if (isEarlier) return t("Decided earlier");
  return [
    split?.closed || (!asks && vote?.closed) ? t("Vote closed") : vote?.is_repeated && t("2nd vote"),
    split && t("{n} of {of} answered", { n: count(split.answered), of: count(split.of) }),
  ].filter(Boolean).join(" · ");
}

export function createSlide() {
  const node = mount(html`<div class="slide"></div>`);
  const body = mount(html`<div class="slide-body"></div>`);
  const conclusions = new Conclusions();
  /** @type {Content} */
  let content = { title: "" };
  const fit = () => drawToFit(content, body);
  new ResizeObserver(fit).observe(body);
  void document.fonts.ready.then(fit);
  return {
    node,
    clear: () => void render(null, node),
    /**
     * @param {ViewModel} vm
     * @param {LectureDocument} known
     * @param {string|undefined} shown the ID of the step
     */
    update(vm, known, shown) {
      const steps = stepsOf(vm.lesson);
      const at = steps.findIndex(({ id }) => id === shown);
      const before = content;
      content = asideContent(known) ?? (at < 0 ? { title: "" } : stepContent(steps[at], vm, known.splits, conclusions));
      const number = `${at + 1}/${steps.length}`;
      // The title of an example's step has its number.
      const title = content.title.replace(` (${number})`, "");
      const slide = html`
        <header>
          <h2>${at >= 0 && html`<span class="num">${number}</span>`}${title}</h2>
          <p><span>${statusOf(known, vm, content, steps[at]?.question)}</span>${countdown(
            known.head.closing?.until_ms,
          )}</p>
        </header>
        ${openingNotice(vm)}${body}
      `;
      render(slide, node);
      // The height is the same throughout a step, so that the cluster does not move when the question opens.
      node.classList.toggle("tall", Boolean(steps[at]?.question || content.prompt));
      node.classList.toggle("at-figure", Boolean(content.isAtFigure));
      // Fitting forces several layouts, which is too slow for every frame.
      if (JSON.stringify(content) !== JSON.stringify(before)) fit();
    },
  };
}
