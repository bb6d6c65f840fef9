// Whose code Your Raft shows. The browser keeps numbered copies, and each student of a course uses one of them.
// A visitor who is in no course gets the first copy that no student uses, and keeps it when they join one.

import { t } from "../words/translate.js";
import { readJson, readText, writeJson } from "./storage.js";

const KEY = "orbital-raft.code-owners";

/** @returns {{current: number, copies: Record<string, number>}} the copies by "COURSE/STUDENT" */
const read = () => ({ current: 0, copies: {}, ...readJson(KEY) });

/** Return the storage key of the current user's code. */
export function codeKey() {
  const { current } = read();
  return current === 0 ? "orbital-raft.own-raft" : `orbital-raft.own-raft.${current}`;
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
 */
export function claimCode(course, { id, name }) {
  const { current, copies } = read();
  const owner = `${course}/${id}`;
  if (!(owner in copies)) {
    // A personal link has replaced another student, or the staff have merged this student's two entries.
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
