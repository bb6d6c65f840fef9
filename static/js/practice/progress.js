// The student's practice, saved in localStorage.
// A problem counts only if the server drew it for this browser, and only once: it is `open` from then until its last verdict, or its first hint.

/** @import { Attempt } from "./mastery.js" */
/** @typedef {{type: string, level: number, seed: number, version?: number, review?: string, posed?: boolean}} Drawn */
/** @typedef {{attempts: Attempt[], open: Drawn[]}} Practice */

import { readText, writeJson } from "../page/storage.js";

const KEY = "orbital-raft.practice";
const VERSION = 1;
const MAX_OPEN = 20;

/**
 * @param {any} each
 * @returns {each is Drawn}
 */
const isDrawn = (each) =>
  typeof each?.type === "string" && [1, 2, 3].includes(each.level) && Number.isInteger(each.seed) &&
  [each.review, each.misconception].every((name) => name === undefined || typeof name === "string");

/**
 * @param {any} each
 * @returns {each is Attempt}
 */
const isAttempt = (each) => typeof each?.correct === "boolean" && isDrawn(each);

/**
 * @param {Drawn} a
 * @param {Drawn} b
 */
export const isSameProblem = (a, b) => a.type === b.type && a.level === b.level && a.seed === b.seed;

/**
 * Parse saved practice, and skip whatever is damaged. Attempts of unknown types are kept, because another version may
 * know them.
 * @param {string|null} text
 * @returns {Practice}
 */
export function parsePractice(text) {
  const list = (/** @type {unknown} */ value) => Array.isArray(value) ? value : [];
  try {
    const found = JSON.parse(text ?? "null");
    if (found?.version === VERSION) {
      return { attempts: list(found.attempts).filter(isAttempt), open: list(found.open).filter(isDrawn) };
    }
  } catch {
    // The text is not JSON.
  }
  return { attempts: [], open: [] };
}

/**
 * Add a problem that the server has just drawn.
 * @param {Practice} practice
 * @param {Drawn} problem
 * @returns {Practice}
 */
export function withDrawn(practice, problem) {
  if (practice.attempts.some((each) => isSameProblem(each, problem))) return practice;
  return { ...practice, open: [...practice.open, problem].slice(-MAX_OPEN) };
}

/**
 * Add the result of a problem, if it is open.
 * @param {Practice} practice
 * @param {Drawn} problem
 * @param {{correct: boolean, misconception?: string}} result
 * @returns {Practice}
 */
export function withResult(practice, problem, result) {
  const drawn = practice.open.find((each) => isSameProblem(each, problem));
  if (!drawn) return practice;
  return {
    attempts: [...practice.attempts, { ...drawn, ...result }],
    open: practice.open.filter((each) => !isSameProblem(each, problem)),
  };
}

/**
 * Stop counting a problem, because the student has asked for a hint.
 * @param {Practice} practice
 * @param {Drawn} problem
 * @returns {Practice}
 */
export const withHint = (practice, problem) => ({
  ...practice,
  open: practice.open.filter((each) => !isSameProblem(each, problem)),
});

export const readPractice = () => parsePractice(readText(KEY));

/**
 * Change the saved practice, and return whether it could be saved.
 * @param {(practice: Practice) => Practice} change
 */
export const savePractice = (change) => writeJson(KEY, { version: VERSION, ...change(readPractice()) });

/**
 * Call `changed` when another tab practises, or when the browser restores this page after Back.
 * @param {() => void} changed
 */
export function listenToPractice(changed) {
  addEventListener("storage", ({ key }) => {
    if (key === KEY || key === null) changed();
  });
  addEventListener("pageshow", ({ persisted }) => persisted && changed());
}
