// A scenario's steps as the clicker and the projector read them.

/** @import { Goal, Lesson } from "../../../generated/frames.js" */

import { html, mount } from "../../../page/html.js";

/**
 * @typedef {{id: string, does: string, says: string}} Act
 * @typedef {{id: string, title: string, html: string, text: string, code?: string, reveal?: string, point?: string,
 *   goals: string[], question: string|null, acts: Act[], moves?: string[], views?: string[], figure?: object|null,
 *   ends?: number[], isBare?: boolean}} Step `isBare` says that it has nothing to show before its one action plays
 */

/** The number of characters below which a sentence says too little by itself. */
const MIN_SENTENCE = 30;

/** @type {WeakMap<Lesson, Step[]>} */
const parsed = new WeakMap();

/**
 * Return the steps with their actions. A step that leaves the way to the learner has those of its solution.
 * @param {Lesson|null} lesson
 */
export function stepsOf(lesson) {
  if (!lesson) return [];
  const scenario = /** @type {{steps: (Step & {solution?: {html: string}|null})[]}|undefined} */ (lesson.scenario);
  const steps = parsed.get(lesson) ??
    (scenario?.steps ?? []).map((step) => ({
      ...step,
      text: projectedText(step.html, Boolean(step.ends)),
      code: [...parse(step.html).querySelectorAll("pre")].map(({ outerHTML }) => outerHTML).join(""),
      isBare: step.ends?.length === 1 && !parse(projectedText(step.html, true)).textContent?.trim(),
      point: step.reveal && firstSentence(step.reveal),
      acts: actsIn(step.solution?.html ?? step.html, step.id),
    }));
  parsed.set(lesson, steps);
  return steps;
}

/**
 * @param {string} source
 * @param {string} step
 * @returns {Act[]}
 */
function actsIn(source, step) {
  return [...parse(source).querySelectorAll("span.act")].map((place, number) => ({
    id: `${step}/${number}`,
    does: place.getAttribute("data-do") ?? "",
    says: place.textContent ?? "",
  }));
}

/** @param {string} source rendered by the server from the lesson's Markdown, with raw HTML disabled */
const parse = (source) => mount(html`<div .innerHTML="${source}"></div>`);

/**
 * Return a step's HTML without the actions that stand alone, unless it has nothing else.
 * @param {string} source
 * @param {boolean} isFixed whether the actions only play a fixed run, which needs no instructions
 */
function projectedText(source, isFixed) {
  const text = parse(source);
  for (const list of text.querySelectorAll(".task ol")) list.remove();
  for (const act of text.querySelectorAll("p > .act")) {
    if (act.parentElement?.textContent?.trim() === act.textContent) act.parentElement.remove();
  }
  return isFixed || text.textContent?.trim() ? text.innerHTML : source;
}

/**
 * Return the HTML of a text's first sentence. One of a few words, such as "No.", gets the next one too.
 * @param {string} source
 */
function firstSentence(source) {
  const text = (parse(source).querySelector("p, li")?.textContent ?? "").replaceAll(/\s+/g, " ");
  const paragraph = document.createElement("p");
  for (const { segment } of new Intl.Segmenter(undefined, { granularity: "sentence" }).segment(text)) {
    if (paragraph.textContent.length < MIN_SENTENCE) paragraph.textContent += segment;
  }
  return paragraph.outerHTML;
}

/**
 * Return whether a step's required goals are met.
 * @param {Step} step
 * @param {Goal[]} goals
 */
export const isReached = (step, goals) =>
  goals.every(({ id, met, required }) => met || !required || !step.goals.includes(id));
