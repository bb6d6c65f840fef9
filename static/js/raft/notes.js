// The text, the marks and the question of a note that is being written.

/** @import { SentNote } from "../generated/frames.js" */

import { NOTE_LIMITS } from "../generated/frames.js";
import { t } from "../words/translate.js";
import { entriesOf } from "./entry_targets.js";

/** The number of notes into which one text may be split. A room limits how many frames it takes at once. */
export const MAX_PARTS = 12;

/**
 * Split a text into parts that each fit in a note. A part ends after a sentence if it can, or else after a word.
 * @param {string} text
 * @returns {string[]} at least one part
 */
export function splitText(text) {
  const limit = NOTE_LIMITS.text;
  /** @type {string[]} */
  const parts = [];
  let rest = text.trim().replaceAll(/\s+/g, " ");
  while (rest.length > limit) {
    const head = rest.slice(0, limit + 1);
    const ends = [/[.!?](?= )|[。！？]/g, /.(?= )/g].map((pattern) =>
      [...head.matchAll(pattern)].map(({ index }) => index + 1).findLast((end) => limit / 2 < end && end <= limit)
    );
    const end = ends[0] ?? ends[1] ?? (rest.slice(0, limit).isWellFormed() ? limit : limit - 1);
    parts.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...parts, rest];
}

/**
 * Add a target to a list, or remove it. Entries that are next to each other become one range.
 * @param {readonly string[]} targets
 * @param {string} target
 */
export function toggled(targets, target) {
  const entries = entriesOf(target);
  if (!entries || entries.first < entries.last) {
    return targets.includes(target) ? targets.filter((each) => each !== target) : [...targets, target];
  }
  const { owner: server, first: index } = entries;
  const rangeOf = (/** @type {string} */ each) => {
    const other = entriesOf(each);
    return other?.owner === server && other.first - 1 <= index && index <= other.last + 1
      ? [other.first, other.last]
      : null;
  };
  const near = targets.map(rangeOf).filter((range) => range !== null);
  const [first, last] = [Math.min(index, ...near.flat()), Math.max(index, ...near.flat())];
  const wasMarked = near.some(([from, to]) => from <= index && index <= to);
  const ranges = wasMarked ? [[first, index - 1], [index + 1, last]] : [[first, last]];
  return [
    ...targets.filter((each) => !rangeOf(each)),
    ...ranges.flatMap(([from, to]) => from > to ? [] : `${server}:${from}${from < to ? `..${to}` : ""}`),
  ];
}

/**
 * Return a target in words.
 * @param {string} target
 */
export function describeTarget(target) {
  const entries = entriesOf(target);
  if (entries && entries.owner !== "all") {
    const { owner: id, first, last } = entries;
    return first < last
      ? t("{id}'s entries {first} to {last}", { id, first, last })
      : t("{id}'s entry {first}", { id, first });
  }
  const [from, to] = target.split(">");
  if (to) return t("message from {from} to {to}", { from, to });
  return /\.(log|snapshot|removed)$/.test(target) ? t("{id}'s log", { id: target.split(".")[0] }) : target;
}

/**
 * Return what is missing from a note's question, or "" if it is complete or there is none.
 * @param {SentNote} note
 */
export function questionProblem({ question, answers }) {
  const given = answers.map((answer) => answer.trim().replaceAll(/\s+/g, " ")).filter(Boolean);
  if (!question.trim()) return given.length > 0 ? t("Write the question, or remove it.") : "";
  if (given.length < 2) return t("Give the question at least two answers, or remove it.");
  return new Set(given).size < given.length ? t("Two answers are the same.") : "";
}
