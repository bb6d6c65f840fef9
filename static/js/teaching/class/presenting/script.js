// A scenario's steps as the clicker and the projector read them.

/** @import { Goal, Lesson } from "../../../types/frames.js" */

import { html, mount } from "../../../page/html.js";

/**
 * @typedef {{id: string, does: string, says: string}} Act
 * @typedef {{id: string, title: string, html: string, text: string, reveal?: string, goals: string[],
 *   question: string|null, acts: Act[], moves?: string[], views?: string[], figure?: object|null}} Step
 */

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
      text: projectedText(step.html),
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
 */
function projectedText(source) {
  const text = parse(source);
  for (const list of text.querySelectorAll(".task ol")) list.remove();
  for (const act of text.querySelectorAll("p > .act")) {
    if (act.parentElement?.textContent?.trim() === act.textContent) act.parentElement.remove();
  }
  return text.textContent?.trim() ? text.innerHTML : source;
}

/**
 * Return whether a step's required goals are met.
 * @param {Step} step
 * @param {Goal[]} goals
 */
export const isReached = (step, goals) =>
  goals.every(({ id, met, required }) => met || !required || !step.goals.includes(id));
