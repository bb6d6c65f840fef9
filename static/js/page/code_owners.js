// The owners of Your Raft's code. The browser keeps numbered copies, and each student of a course uses one of them.
// A visitor who is in no course gets the first copy that no student uses, and keeps it when they join one.

import { t } from "../words/translate.js";
import { readJson, readText, writeJson } from "./storage.js";

const KEY = "orbital-raft.code-owners";

/** @returns {{current: number, copies: Record<string, number>}} the copies by "COURSE/STUDENT" */
const read = () => ({ current: 0, copies: {}, ...readJson(KEY) });

const keyOf = (/** @type {number} */ copy) => copy === 0 ? "orbital-raft.own-raft" : `orbital-raft.own-raft.${copy}`;

/** Return the storage key of the current user's code. */
export const codeKey = () => keyOf(read().current);

/**
 * Return the code that a student has in this browser, even if it is hidden.
 * @param {string} course
 * @param {string} id
 */
export function codeOf(course, id) {
  const copy = read().copies[`${course}/${id}`];
  return copy === undefined ? null : readText(keyOf(copy));
}

/**
 * Add the versions of one copy to the earlier code of another, and return whether the storage took them.
 * @param {number} from
 * @param {number} to
 */
function addVersions(from, to) {
  const code = readText(keyOf(from));
  const [moved, kept] = [from, to].map((copy) => readJson(`${keyOf(copy)}.earlier`) ?? []);
  const latest = code === null ? [] : [{ code, replaced_ms: Date.now() }];
  return writeJson(`${keyOf(to)}.earlier`, [...latest, ...kept, ...moved]);
}

/** @param {Record<string, number>} copies */
function firstUnused(copies) {
  let copy = 0;
  while (Object.values(copies).includes(copy)) copy += 1;
  return copy;
}

/**
 * Show a student's code from now on.
 * @param {string} course
 * @param {{id: string, name: string}} student
 * @param {string[]} [formerIds] of the roster entries that were merged into the student's
 */
export function claimCode(course, { id, name }, formerIds = []) {
  const { current, copies } = read();
  const owner = `${course}/${id}`;
  for (const former of formerIds.map((each) => `${course}/${each}`).filter((each) => each in copies)) {
    const copy = copies[former];
    if (!(owner in copies) || readText(keyOf(copies[owner])) === null) copies[owner] = copy;
    if (copies[owner] !== copy && !addVersions(copy, copies[owner])) continue;
    delete copies[former];
    // The copy must not count as unused, or the next visitor would get it.
    if (copies[owner] !== copy) copies[`merged/${copy}`] = copy;
  }
  if (!(owner in copies)) {
    // A personal link may have replaced another student.
    const isTaken = Object.keys(copies).some((each) => each.startsWith(`${course}/`) && copies[each] === current);
    const question = t("This browser has Your Raft code from an earlier sign-in. Did you, {name}, write it?", { name });
    copies[owner] = !isTaken || (readText(codeKey()) !== null && confirm(question)) ? current : firstUnused(copies);
  }
  writeJson(KEY, { current: copies[owner], copies });
}

/**
 * Leave the code with the user who has given up a wrong name.
 * @param {string} course
 * @param {{id: string}} student
 */
export function disownCode(course, { id }) {
  const owners = read();
  delete owners.copies[`${course}/${id}`];
  writeJson(KEY, owners);
}

/** Hide the students' code until they sign in again. */
export function putCodeAway() {
  const { copies } = read();
  writeJson(KEY, { current: firstUnused(copies), copies });
}
