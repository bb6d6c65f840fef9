// Tracks which lesson actions are done. An action's ID consists of its step and its number within the step.

import { interventionLines } from "./lines.js";

/** @import { Step } from "../generated/state.js" */

/**
 * @param {string} id
 * @returns {[string, number]}
 */
function placeOf(id) {
  const cut = id.lastIndexOf("/");
  return [id.slice(0, cut), Number(id.slice(cut + 1))];
}

/**
 * Return whether an action comes before another one of the same step.
 * @param {string} id
 * @param {string} other
 */
export function precedes(id, other) {
  const [[step, number], [otherStep, otherNumber]] = [placeOf(id), placeOf(other)];
  return step === otherStep && number < otherNumber;
}

/**
 * Mark an action as done. Repeating an action from an earlier position unmarks the later actions of its step.
 * @param {ReadonlySet<string>} acted
 * @param {string} id
 * @returns {Set<string>}
 */
export function withAct(acted, id) {
  if (!acted.has(id)) return new Set(acted).add(id);
  const [step, number] = placeOf(id);
  const earlier = [...acted].filter((one) => {
    const [other, place] = placeOf(one);
    return other !== step || place < number;
  });
  return new Set(earlier).add(id);
}

/**
 * Count the completed actions of a step: all up to the last one found in the run, plus any that follow it directly and
 * are ticked. Those only advance time, or were done with other gestures.
 * @param {{id: string, text: string, ticked?: boolean}[]} acts
 * @param {string|undefined} last
 */
export function countDone(acts, last) {
  let done = acts.findIndex(({ id }) => id === last) + 1;
  while (acts[done]?.ticked && /^(play|partition|isolate|heal)\b/.test(acts[done].text)) done += 1;
  return done;
}

/**
 * Return a pattern that matches a line of an action as it appears in a run. Placeholders in braces match any name.
 * @param {string} line
 */
function asDone(line) {
  const plain = line.replace(/^try /, "").replaceAll(/[.*+?^$()|[\]\\]/g, "\\$&").replace(
    /^lead /,
    "(timeout|transfer) ",
  );
  return new RegExp(`^${plain.replaceAll(/\{[^}]*\}/g, ".+")}$`);
}

/**
 * Find the actions of a lesson step that a run contains, in order, so that they can be ticked again after a reload.
 * @param {{id: string, text: string}[]} acts in the order of the text
 * @param {Step[]} steps the simulation steps since the lesson step began
 * @returns {{id: string, from: number, lines: number, to: number}[]} the position at which each action began, the
 *   number of its lines, and the position at which the next one began
 */
export function doneBefore(acts, steps) {
  const interventions = steps.filter(({ cause }) => cause.kind === "intervention");
  /** @type {{id: string, from: number, lines: number, to: number}[]} */
  const found = [];
  let next = 0;
  for (const { id, text } of acts) {
    const lines = interventionLines(text).map(asDone);
    const at = lines.length === 0
      ? -1
      : interventions.findIndex((_, i) =>
        i >= next && lines.every((line, n) => line.test(interventions[i + n]?.cause.directive ?? ""))
      );
    if (at < 0) continue;
    const from = interventions[at].position - 1;
    const before = found.at(-1);
    if (before) before.to = from;
    found.push({ id, from, lines: lines.length, to: steps.at(-1)?.position ?? from });
    next = at + lines.length;
  }
  return found;
}
