// A learner's attempts at the problems that follow the scenarios. They are part of the work to hand in.

import { readJson, writeJson } from "../page/storage.js";
import { WORK_KEY } from "./progress.js";

const KEY = `${WORK_KEY}attempts`;
/** Only the first few attempts of a scenario earn points, and a puzzle's answer can be long. */
const MAX_PER_SCENARIO = 20;

/**
 * A finished attempt, as `SavedAttempt` in app/learning/practice/saved_attempts.py describes it.
 * @typedef {object} SavedAttempt
 * @property {string} scenario `lesson/scenario`
 * @property {{type: string, level: number, seed: number, version: number}} key
 * @property {{digest: string, response: unknown}[]} answers
 * @property {boolean} correct
 * @property {number} at_s
 * @property {string} [previous]
 * @property {string} [signature]
 */

/**
 * @param {any} each
 * @returns {each is SavedAttempt}
 */
const isAttempt = (each) =>
  typeof each?.scenario === "string" && typeof each.correct === "boolean" && typeof each.key?.type === "string" &&
  Array.isArray(each.answers) && [each.key.level, each.key.seed, each.key.version, each.at_s].every(Number.isInteger);

/** @param {unknown} list */
const attemptsIn = (list) => Array.isArray(list) ? list.filter(isAttempt) : [];

/**
 * Return the attempts of a lesson or of one `lesson/scenario`, oldest first.
 * @param {string} name
 */
export const readAttempts = (name) =>
  attemptsIn(readJson(KEY)).filter(({ scenario }) => `${scenario}/`.startsWith(`${name}/`));

/**
 * Return what ties a new attempt to the earlier ones of its scenario. No signature matches an unsigned one.
 * @param {string} scenario
 */
export function lastSignature(scenario) {
  const last = readAttempts(scenario).at(-1);
  return last ? last.signature || "unsigned" : "";
}

/**
 * Add new attempts, or those of a file. A problem that has an attempt already keeps it.
 * @param {unknown} added
 */
export function addAttempts(added) {
  const all = attemptsIn(readJson(KEY));
  for (const attempt of attemptsIn(added)) {
    const own = all.filter(({ scenario }) => scenario === attempt.scenario);
    if (own.length < MAX_PER_SCENARIO && own.every(({ key }) => key.seed !== attempt.key.seed)) all.push(attempt);
  }
  writeJson(KEY, all.sort((a, b) => a.at_s - b.at_s));
}
