// The open homework that this browser has visited, so that the public copy of a scenario can say that it does not count.

import { at } from "./base.js";
import { readJson, writeJson } from "./storage.js";

const KEY = "orbital-raft.assigned";
/** The time for which homework is remembered after its due date, or after the last visit if that is later. */
const KEEP_MS = 7 * 86_400_000;

/** @typedef {{id: string, title: string, lesson: string, scenarios: string[], until: number}} Assigned */

/** @returns {Assigned[]} */
function read() {
  const all = readJson(KEY);
  return Array.isArray(all) ? all.filter((each) => each?.until > Date.now()) : [];
}

/** @param {Assigned[]} all */
const save = (all) => void writeJson(KEY, all);

export const forgetAllAssigned = () => save([]);

/** @param {string} id */
export const forgetAssigned = (id) => save(read().filter((each) => each.id !== id));

/**
 * Remember a student's homework, or forget it once it is closed.
 * @param {{homework: string, title: string, lesson: {id: string}, scenarios: {id: string}[], due: number|null,
 *   open: boolean}} own
 */
export function noteAssigned({ homework: id, title, lesson, scenarios, due, open }) {
  const until = Math.max(Date.now(), (due ?? 0) * 1000) + KEEP_MS;
  const assigned = { id, title, lesson: lesson.id, scenarios: scenarios.map((each) => each.id), until };
  save([...open ? [assigned] : [], ...read().filter((each) => each.id !== id)]);
}

/**
 * Return the homework that has a scenario, with the address of its own copy.
 * @param {string|null} lesson
 * @param {string|null} scenario
 * @param {string|null} [step]
 */
export function findAssigned(lesson, scenario, step) {
  const found = read().find((each) => each.lesson === lesson && each.scenarios.includes(scenario ?? ""));
  if (!found || !scenario) return null;
  return {
    title: found.title,
    href: at(`/lab?${new URLSearchParams({ homework: found.id, scenario, ...step && { step } })}`),
  };
}
