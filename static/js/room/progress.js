// The learner's progress, saved in localStorage: scenarios, goals, points and the run to resume.

/** @import { Goal } from "../frames.js" */

const KEY = "orbital-raft.progress";
const TRACE_KEY = "orbital-raft.run.";
const VERSION = 1;
/** Maximum length of a saved trace. A longer run can only be resumed while its room exists. */
const MAX_TRACE_LENGTH = 400_000;

/**
 * Progress in one scenario. `met`, `points` and `done` are the best results so far; the other fields describe the run to resume.
 * @typedef {object} Taken
 * @property {number} step the current lesson step, from 0; equal to `steps` when the run is finished
 * @property {number} steps
 * @property {string[]} met the IDs of the goals met
 * @property {number} goals
 * @property {number} points
 * @property {number} of
 * @property {boolean} done
 * @property {number} at_ms the time of the last update
 * @property {{room: string, key: string}|null} seat
 */

/** @typedef {{version: number, last: string|null, scenarios: Record<string, Taken>}} Progress */

/** @returns {Progress} */
const nothing = () => ({ version: VERSION, last: null, scenarios: {} });

/**
 * Parse saved progress. Returns empty progress if the text is invalid or has another version.
 * @param {string|null} text
 * @returns {Progress}
 */
export function progressIn(text) {
  try {
    const found = JSON.parse(text ?? "null");
    if (found?.version !== VERSION || typeof found.scenarios !== "object" || found.scenarios === null) return nothing();
    const scenarios = Object.entries(found.scenarios).filter(([, taken]) => isTaken(taken));
    return { version: VERSION, last: typeof found.last === "string" ? found.last : null, scenarios: Object.fromEntries(scenarios) };
  } catch {
    return nothing();
  }
}

/** @param {any} taken @returns {taken is Taken} */
function isTaken(taken) {
  const numbers = ["step", "steps", "goals", "points", "of", "at_ms"];
  return taken !== null && typeof taken === "object" && numbers.every((name) => Number.isFinite(taken[name])) && Array.isArray(taken.met);
}

/**
 * Merge the state of a run into a scenario's saved progress, keeping the best results.
 * @param {Taken|undefined} before
 * @param {Pick<Taken, "step"|"steps"|"points"|"of"|"at_ms"|"seat"> & {all: Goal[]}} now
 * @returns {Taken}
 */
export function taken(before, { all, ...now }) {
  const met = all.filter((goal) => goal.met).map((goal) => goal.id);
  const known = (before?.met ?? []).filter((id) => all.some((goal) => goal.id === id) && !met.includes(id));
  return {
    ...now,
    met: [...known, ...met],
    goals: all.length,
    points: Math.max(now.points, before && before.of === now.of ? before.points : 0),
    done: (before?.done ?? false) || (now.steps > 0 && now.step >= now.steps),
  };
}

/** Return whether a scenario has a run that can be resumed. @param {Taken|undefined} one @returns {one is Taken} */
export function isUnderWay(one) {
  return one !== undefined && one.step < one.steps && (one.step > 0 || one.met.length > 0 || one.points > 0) && one.seat !== null;
}

/**
 * Return the most recent scenario that was started and never finished. Revisiting an old branch of a finished scenario does not count.
 * @param {Progress} progress @returns {string|null}
 */
export function underWay({ last, scenarios }) {
  const open = Object.entries(scenarios).filter(([, one]) => isUnderWay(one) && !one.done);
  if (open.some(([id]) => id === last)) return last;
  return open.sort(([, one], [, two]) => two.at_ms - one.at_ms)[0]?.[0] ?? null;
}

// Storage. Lessons also work in browsers that have it disabled.

/** @returns {Progress} */
export function readProgress() {
  try {
    return progressIn(localStorage.getItem(KEY));
  } catch {
    return nothing();
  }
}

/** @param {(progress: Progress) => Progress} change */
export function saveProgress(change) {
  try {
    localStorage.setItem(KEY, JSON.stringify(change(readProgress())));
  } catch {
    // Storage is full or disabled.
  }
}

/**
 * Return the saved trace of a scenario's run, which is used if its room no longer exists.
 * @param {string} scenario @returns {string|null}
 */
export function readRun(scenario) {
  try {
    return localStorage.getItem(TRACE_KEY + scenario);
  } catch {
    return null;
  }
}

/** @param {string} scenario @param {string|null} trace */
export function saveRun(scenario, trace) {
  try {
    if (trace === null || trace.length > MAX_TRACE_LENGTH) localStorage.removeItem(TRACE_KEY + scenario);
    else localStorage.setItem(TRACE_KEY + scenario, trace);
  } catch {
    // Storage is full or disabled.
  }
}

export function clearProgress() {
  try {
    for (const key of Object.keys(localStorage)) if (key === KEY || key.startsWith(TRACE_KEY)) localStorage.removeItem(key);
  } catch {
    // Storage is disabled, so there is nothing to delete.
  }
}

/** Call `changed` when another tab changes the saved progress. @param {() => void} changed */
export function listenToProgress(changed) {
  addEventListener("storage", ({ key }) => {
    if (key === KEY || key === null) changed();
  });
}
