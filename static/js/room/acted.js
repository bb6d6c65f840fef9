// Which actions in the text of a lesson are done. Each is named by its step and its number there.

import { deedsOf } from "./lines.js";

/** @import { Step } from "../state_types.js" */

/** @param {string} id @returns {[string, number]} */
function placeOf(id) {
  const cut = id.lastIndexOf("/");
  return [id.slice(0, cut), Number(id.slice(cut + 1))];
}

/**
 * Adds an action that was done. If it is done a second time from a moment before it, the actions after it in the text count as
 * not done.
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
 * How many actions of a text are done: all up to the last one that the run shows, and the ticked ones after it that only let time run.
 * @param {{id: string, text: string, ticked?: boolean}[]} acts
 * @param {string|undefined} last
 */
export function countDone(acts, last) {
  let done = acts.findIndex(({ id }) => id === last) + 1;
  while (acts[done]?.ticked && acts[done].text.startsWith("play")) done += 1;
  return done;
}

/** A line of an action as it may stand in a run: a name in braces was somebody's. @param {string} line */
function asDone(line) {
  const plain = line.replace(/^try /, "").replaceAll(/[.*+?^$()|[\]\\]/g, "\\$&").replace(/^lead /, "(timeout|transfer) ");
  return new RegExp(`^${plain.replaceAll(/\{[^}]*\}/g, ".+")}$`);
}

/**
 * The actions of a step that a run contains, one after the other. They are ticked again after a reload.
 * @param {{id: string, text: string}[]} acts in the order of the text
 * @param {Step[]} steps those since the step of the lesson began
 * @returns {{id: string, from: number, to: number}[]} where each began, and where it was followed by the next
 */
export function doneBefore(acts, steps) {
  const deeds = steps.filter(({ cause }) => cause.kind === "intervention");
  /** @type {{id: string, from: number, to: number}[]} */
  const found = [];
  let next = 0;
  for (const { id, text } of acts) {
    const lines = deedsOf(text).map(asDone);
    const at = lines.length === 0 ? -1 : deeds.findIndex((_, i) => i >= next && lines.every((line, n) => line.test(deeds[i + n]?.cause.directive ?? "")));
    if (at < 0) continue;
    const from = deeds[at].position - 1;
    const before = found.at(-1);
    if (before) before.to = from;
    found.push({ id, from, to: steps.at(-1)?.position ?? from });
    next = at + lines.length;
  }
  return found;
}
