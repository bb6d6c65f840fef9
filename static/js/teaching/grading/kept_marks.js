// This browser's copy of the marks for a puzzle. It outlasts the upload, so that grading the files again restores them.

/** @import { ExplanationMark } from "../../generated/marking.js" */
/** @import { PuzzleGrades } from "../../generated/uploads.js" */

import { readJson, storedKeys, writeJson, writeText } from "../../page/storage.js";
import { KEPT_MARKS } from "../shared/stored_marks.js";

export const KEPT_DAYS = 60;
const DAY_MS = 86_400_000;

/**
 * @param {PuzzleGrades} puzzle
 * @returns {Record<string, ExplanationMark>}
 */
const keptMarks = ({ id }) => readJson(KEPT_MARKS + id)?.marks ?? {};

/**
 * @param {PuzzleGrades} puzzle
 * @param {Record<string, ExplanationMark>} marks by run
 */
export function keepMarks(puzzle, marks) {
  writeJson(KEPT_MARKS + puzzle.id, { at: Date.now(), marks: { ...keptMarks(puzzle), ...marks } });
}

/** Delete the copies that haven't been used for `KEPT_DAYS`. */
export function forgetOldMarks() {
  for (const key of storedKeys(KEPT_MARKS)) {
    if (!(readJson(key)?.at > Date.now() - KEPT_DAYS * DAY_MS)) writeText(key, null);
  }
}

/**
 * Return the kept marks that the server doesn't have, for the runs that count.
 * @param {PuzzleGrades} puzzle
 */
export function missingMarks(puzzle) {
  const kept = keptMarks(puzzle);
  const isMissing = (/** @type {string} */ run) =>
    run in kept && !(run in puzzle.marks) && (kept[run].points ?? 0) <= puzzle.explanation;
  return Object.fromEntries(puzzle.rows.filter(({ run }) => isMissing(run)).map(({ run }) => [run, kept[run]]));
}
