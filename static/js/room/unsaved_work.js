// Whether a learner has work that is in no file yet, and whether the browser can keep it.

import { readJson, storageTrouble, writeJson } from "../page/storage.js";
import { t } from "../words/translate.js";
import { readProgress, WORK_KEY } from "./progress.js";
import { readAttempts } from "./saved_attempts.js";
import { readRuns, scenariosWithWork } from "./saved_work.js";
import { hasServerCopy } from "./server_copy.js";

const KEY = `${WORK_KEY}saved`;

/**
 * Return a text that changes whenever a scenario gains work. Its traces won't do, because each has its own date.
 * @param {string} scenario `lesson/scenario`
 */
function summarize(scenario) {
  const runs = Object.values(readRuns(scenario));
  const goals = new Set(runs.flatMap((run) => run.met ?? []));
  const answers = new Set(runs.flatMap((run) => [...Object.keys(run.locked), ...run.shown]));
  const outcomes = new Set(runs.flatMap((run) => run.shown));
  return [goals.size, answers.size, outcomes.size, readAttempts(scenario).length].join();
}

/**
 * @param {string} lesson
 * @returns {"none"|"unsaved"|"saved"}
 */
export function stateOfWork(lesson) {
  const hasWork = (/** @type {string} */ scenario) =>
    summarize(scenario) !== "0,0,0,0" || readProgress().scenarios[scenario]?.points > 0;
  const [scenarios, saved] = [scenariosWithWork(lesson).filter(hasWork), readJson(KEY)];
  if (scenarios.length === 0) return "none";
  return scenarios.every((each) => saved?.[each] === summarize(each)) ? "saved" : "unsaved";
}

/**
 * Record that a file has the work on a lesson, as it is now.
 * @param {string} lesson
 * @param {Set<string>} omitted the IDs of the scenarios that the file leaves out
 */
export function markAsSaved(lesson, omitted) {
  const scenarios = scenariosWithWork(lesson).filter((each) => !omitted.has(each.split("/")[1]));
  writeJson(KEY, { ...readJson(KEY), ...Object.fromEntries(scenarios.map((each) => [each, summarize(each)])) });
}

/** Say where the learner's work is kept, and what loses it. */
export const describeKeeping = () =>
  hasServerCopy()
    ? t(
      "This browser stores your work, and the server keeps an anonymous copy for a limited time. Deleting cookies and site data, or closing a private window, loses both.",
    )
    : t(
      "Your work is stored only in this browser. Safari deletes it after a week without a visit, and a private window does when you close it.",
    );

/** Return a warning if the browser has refused to store some work, or else null. */
export function describeStorageTrouble() {
  const trouble = storageTrouble(WORK_KEY);
  if (trouble === "full") return t("This browser's storage is full. Save your work before you leave this page.");
  return trouble && t("This browser doesn't let the lab store your work. Save it before you leave this page.");
}
