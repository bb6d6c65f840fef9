// Keeps the stored results of a learner's scenarios current. The server computes them from the runs and attempts.

/** @import { SavedWork } from "../generated/saved_work.js" */

import { ask, onRejection } from "../api/client.js";
import { readProgress, saveProgress, withResults } from "./progress.js";
import { readAttempts } from "./saved_attempts.js";
import { collectTraces, headerOf, readRuns, scenariosWithWork } from "./saved_work.js";

/** The basis of a scenario without runs and attempts. */
const NO_WORK = "0";
/** The last refresh, which the next one waits for. */
let refreshing = Promise.resolve();

/**
 * Send some work to the server, which judges it and packs it into a file.
 * @param {string[]} traces
 * @param {{name?: string, browser?: string, attempts?: unknown, notes?: string}} [more] the rest of the file
 * @param {RequestPriority} [priority]
 * @returns {Promise<SavedWork>}
 */
export const packWork = (traces, more, priority) => ask("POST", "/saved-work", { traces, ...more }, {}, priority);

/**
 * Return a text that changes whenever a scenario's runs or attempts do.
 * @param {string} scenario `lesson/scenario`
 */
const basisOf = (scenario) =>
  [...Object.values(readRuns(scenario)).map((run) => run.changes ?? 0), readAttempts(scenario).length].join();

/**
 * Return whether a scenario has work that its stored results don't include.
 * @param {string} scenario
 */
export const isOutdated = (scenario) => basisOf(scenario) !== (readProgress().scenarios[scenario]?.basis ?? NO_WORK);

/** @param {string} lesson */
async function refresh(lesson) {
  const bases = new Map(scenariosWithWork(lesson).filter(isOutdated).map((scenario) => [scenario, basisOf(scenario)]));
  if (bases.size === 0) return;
  const traces = [...(await collectTraces(lesson, undefined, [...bases.keys()])).values()].flat();
  const attempts = [...bases.keys()].flatMap(readAttempts);
  const judged = traces.length + attempts.length > 0 ? (await packWork(traces, { attempts }, "low")).scenarios : [];
  for (const [scenario, basis] of bases) {
    const results = judged.find(({ id }) => `${lesson}/${id}` === scenario);
    const before = readProgress().scenarios[scenario];
    const isForgotten = basis !== NO_WORK && basisOf(scenario) === NO_WORK;
    if (isForgotten || !(results || before)) continue;
    const room = results && results.trace !== null ? headerOf(traces[results.trace]).room : null;
    const taken = { ...results ? withResults(before, results, room) : before, basis };
    saveProgress((progress) => ({ ...progress, scenarios: { ...progress.scenarios, [scenario]: taken } }));
  }
}

/**
 * Update the results of a lesson's outdated scenarios. If the server can't be reached, they stay outdated.
 * @param {string} lesson
 */
export const refreshResults = (lesson) =>
  refreshing = refreshing.then(() => onRejection(() => refresh(lesson), () => {}));
