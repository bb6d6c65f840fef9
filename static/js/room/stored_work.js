// The items of localStorage that hold a learner's own work, and how those of a file or of the server's copy are added.

import { readJson, readText, storedKeys, writeJson, writeText } from "../page/storage.js";
import { isUnderWay, PROGRESS_KEY, progressIn, readProgress, saveProgress, withPlace } from "./progress.js";

const PRACTICE_KEY = "orbital-raft.practice";
const RULES_KEY = "orbital-raft.found-rules";
/** The attempts at puzzles from links. They have a name, so the server's anonymous copy leaves them out. */
export const PUZZLES_KEY = "orbital-raft.puzzle.";
const WORK = /^orbital-raft\.(progress$|practice$|found-rules$|work\.|run\.)/;
const NOTES = { format: "orbital-raft-notes", version: 1 };

/** @param {string} key */
export const isWorkKey = (key) => WORK.test(key);

export const workKeys = () => storedKeys("").filter(isWorkKey);

export function clearWork() {
  for (const key of [...workKeys(), ...storedKeys(PUZZLES_KEY)]) writeText(key, null);
}

/** @param {unknown} value */
const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * Return the union of two JSON values. Where they conflict, `own` wins.
 * @param {any} other
 * @param {any} own
 * @returns {unknown}
 */
function merge(other, own) {
  if (Array.isArray(other) && Array.isArray(own)) {
    return [...new Map([...other, ...own].map((item) => [JSON.stringify(item), item])).values()];
  }
  if (!isRecord(other) || !isRecord(own)) return own ?? other;
  const names = new Set([...Object.keys(other), ...Object.keys(own)]);
  return Object.fromEntries([...names].map((name) => [name, merge(other[name], own[name])]));
}

/**
 * Add an item from elsewhere to what this browser has under its key.
 * @param {string} key
 * @param {string} text
 */
export function addItem(key, text) {
  if (readText(key) === null) writeText(key, text);
  else if (readJson(key) instanceof Object) writeJson(key, merge(parse(text), readJson(key)));
}

/** @param {string} text */
function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/**
 * Return the notes of a saved file: what the browser knows beyond the runs and attempts of some scenarios.
 * @param {(scenario: string) => boolean} isSaved takes a name that begins with `lesson/scenario`
 */
export function writeNotes(isSaved) {
  const { version, last, scenarios, challenges, read = [] } = readProgress();
  const saved = Object.entries(scenarios).filter(([id]) => isSaved(id)).map((
    // With the key, anyone who has the file could change the run.
    [id, taken],
  ) => [id, { ...taken, basis: undefined, seat: taken.seat && { room: taken.seat.room, key: "" } }]);
  const progress = {
    version,
    last: last !== null && isSaved(last) ? last : null,
    scenarios: Object.fromEntries(saved),
    challenges: challenges.filter(isSaved),
    read: read.filter(isSaved),
  };
  const rules = Object.fromEntries(Object.entries(readJson(RULES_KEY) ?? {}).filter(([id]) => isSaved(id)));
  return JSON.stringify({ ...NOTES, progress, rules, practice: { ...readJson(PRACTICE_KEY), open: [] } });
}

/**
 * Add the notes of a saved file, and return whether it has any.
 * @param {string|undefined} text
 */
export function addNotes(text = "") {
  const { format, version, progress, rules, practice } = parse(text) ?? {};
  if (format !== NOTES.format || version !== NOTES.version) return false;
  for (
    const [id, { step, steps, isBegun, at_ms, seat }] of Object.entries(progressIn(JSON.stringify(progress)).scenarios)
  ) {
    const own = readProgress().scenarios[id];
    // The newer run is resumed, unless this browser's has only been opened.
    if (!own || !at_ms || (own.at_ms >= at_ms && (own.done || isUnderWay(own)))) continue;
    saveProgress((saved) => withPlace(saved, id, { step, steps, isBegun, at_ms, seat }));
  }
  for (const [key, value] of [[PROGRESS_KEY, progress], [RULES_KEY, rules], [PRACTICE_KEY, practice]]) {
    if (isRecord(value)) addItem(key, JSON.stringify(value));
  }
  // Merged results belong to no set of runs, so the server must compute them again.
  saveProgress((saved) => {
    for (const [id, taken] of Object.entries(saved.scenarios)) if (progress?.scenarios?.[id]) delete taken.basis;
    return saved;
  });
  return true;
}
