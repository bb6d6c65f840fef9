// The learner's progress, saved in localStorage: scenarios, goals, answers, challenges and the run to resume.

/** @import { Goal } from "../generated/frames.js" */

import { readText, storedKeys, writeJson, writeText } from "../page/storage.js";

const KEY = "orbital-raft.progress";
const TRACE_KEY = "orbital-raft.run.";
/** The prefix of the keys of saved_work.js and saved_attempts.js. */
export const WORK_KEY = "orbital-raft.work.";
const VERSION = 1;
/** Maximum length of a saved trace. A longer run can only be resumed while its room exists. */
const MAX_TRACE_LENGTH = 400_000;

/** The results of a question, from worst to best. "answered" has no verdict yet. */
const RESULTS = ["unanswered", "skipped", "answered", "wrong", "right"];

/**
 * The best result for a question. A missed one also has the texts that the lesson's recap shows.
 * @typedef {object} Answered
 * @property {"unanswered"|"skipped"|"answered"|"wrong"|"right"} result
 * @property {number} step
 * @property {string} [prompt] the question, or its step's title if it was never asked
 * @property {string} [answer] the right answer
 * @property {string} [feedback]
 * @property {import("../lab/second_try.js").Claim} [claim] the answer that the recap asks the learner to judge
 * @property {import("../lab/second_try.js").Scene} [scene]
 * @property {boolean} [agrees] the learner's judgement of the claim, once it is given
 */

/**
 * Progress in one scenario. `met`, `points`, `questions` and `done` are the best results so far; the other fields
 * describe the run to resume.
 * @typedef {object} Taken
 * @property {number} step the current lesson step, from 0; equal to `steps` when the run is finished
 * @property {number} steps
 * @property {string[]} met the IDs of the goals met
 * @property {number} goals
 * @property {number} points
 * @property {number} of
 * @property {Record<string, Answered>} questions by ID
 * @property {boolean} done the learner has reached the end; `completion` says whether anything is missing
 * @property {boolean} [exempt] the scenario was finished before answers and challenges were required
 * @property {number} at_ms the time of the last update
 * @property {{room: string, key: string}|null} seat
 */

/**
 * Scenarios are named `lesson/scenario`. `challenges` lists those whose challenge is solved, which is also possible
 * from homework. `read` lists those whose reading is finished.
 * @typedef {{version: number, last: string|null, scenarios: Record<string, Taken>, challenges: string[],
 *   read?: string[]}} Progress
 */

/**
 * @typedef {object} Completion
 * @property {"open"|"now"|"seen"|"done"} state
 * @property {number} skipped the number of questions that were skipped or left unanswered
 * @property {boolean} needsChallenge
 */

/** @returns {Progress} */
const nothing = () => ({ version: VERSION, last: null, scenarios: {}, challenges: [] });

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
    return {
      version: VERSION,
      last: typeof found.last === "string" ? found.last : null,
      scenarios: Object.fromEntries(scenarios.map(([id, taken]) => [id, withQuestions(taken)])),
      challenges: Array.isArray(found.challenges) ? found.challenges : [],
      ...(Array.isArray(found.read) && { read: found.read }),
    };
  } catch {
    return nothing();
  }
}

/**
 * @param {any} taken
 * @returns {taken is Taken}
 */
function isTaken(taken) {
  const numbers = ["step", "steps", "goals", "points", "of", "at_ms"];
  return taken !== null && typeof taken === "object" && numbers.every((name) => Number.isFinite(taken[name])) &&
    Array.isArray(taken.met);
}

/**
 * Drop damaged answers. Progress without any comes from an earlier version, and what was done there stays done.
 * @param {Taken} taken
 */
function withQuestions(taken) {
  if (!taken.questions) return { ...taken, questions: {}, exempt: taken.done };
  return {
    ...taken,
    questions: Object.fromEntries(Object.entries(taken.questions).filter(([, one]) => RESULTS.includes(one?.result))),
  };
}

/**
 * @param {Answered|undefined} before
 * @param {Answered} now
 */
function better(before, now) {
  if (before && RESULTS.indexOf(before.result) > RESULTS.indexOf(now.result)) return before;
  // Opening the run again does not reopen the recap's question.
  return before?.agrees !== undefined && now.claim ? before : now;
}

/**
 * Merge the state of a run into a scenario's saved progress, keeping the best results.
 * @param {Taken|undefined} before
 * @param {Pick<Taken, "step"|"steps"|"points"|"of"|"questions"|"at_ms"|"seat"> & {all: Goal[]}} now
 * @returns {Taken}
 */
export function mergeProgress(before, { all, ...now }) {
  const met = all.filter((goal) => goal.met && !goal.is_skipped).map((goal) => goal.id);
  const known = (before?.met ?? []).filter((id) => all.some((goal) => goal.id === id) && !met.includes(id));
  return {
    ...now,
    met: [...known, ...met],
    goals: all.length,
    points: Math.max(now.points, before && before.of === now.of ? before.points : 0),
    questions: Object.fromEntries(
      Object.entries(now.questions).map(([id, one]) => [id, better(before?.questions[id], one)]),
    ),
    ...(before?.exempt && { exempt: true }),
    done: (before?.done ?? false) || (now.steps > 0 && now.step >= now.steps),
  };
}

/**
 * Return the questions that were answered wrongly, skipped or left unanswered, in order.
 * @param {Taken|undefined} one
 */
export function missedQuestions(one) {
  const missed = Object.values(one?.questions ?? {}).filter(({ result }) =>
    result === "unanswered" ? one?.done && !one.exempt : result === "skipped" || result === "wrong"
  );
  return missed.sort((a, b) => a.step - b.step);
}

/**
 * Save the learner's judgement of the claim for a step's question. It changes neither the result nor the points.
 * @param {string} scenario
 * @param {number} step
 * @param {boolean} agrees
 */
export function saveJudgement(scenario, step, agrees) {
  saveProgress((progress) => {
    const question = missedQuestions(progress.scenarios[scenario]).find((each) => each.step === step);
    if (question) question.agrees = agrees;
    return progress;
  });
}

/**
 * Return how far a scenario is completed. It is seen at its end, and done once every question has an answer and the
 * challenge is solved.
 * @param {Progress} progress
 * @param {string} scenario
 * @param {boolean} hasChallenge
 * @returns {Completion}
 */
export function completion({ scenarios, challenges }, scenario, hasChallenge) {
  const one = scenarios[scenario];
  if (one?.exempt) return { state: "done", skipped: 0, needsChallenge: false };
  const skipped = missedQuestions(one).filter(({ result }) => result !== "wrong").length;
  const needsChallenge = hasChallenge && !challenges.includes(scenario);
  const state = !one?.done ? (isUnderWay(one) ? "now" : "open") : skipped > 0 || needsChallenge ? "seen" : "done";
  return { state, skipped, needsChallenge };
}

/**
 * Return whether a scenario's reading comes next: it is the last scenario that the learner finished, and they have
 * neither finished its reading nor solved its problem.
 * @param {Progress} progress
 * @param {string} scenario
 */
export const isReadingDue = ({ last, scenarios, challenges, read = [] }, scenario) =>
  last === scenario && Boolean(scenarios[scenario]?.done) && !read.includes(scenario) && !challenges.includes(scenario);

/** @param {string} scenario */
export function saveAsRead(scenario) {
  saveProgress((progress) => ({ ...progress, read: [...new Set([...progress.read ?? [], scenario])] }));
}

/**
 * Return whether a scenario has a run that can be resumed.
 * @param {Taken|undefined} one
 * @returns {one is Taken}
 */
export function isUnderWay(one) {
  return one !== undefined && one.step < one.steps && (one.step > 0 || one.met.length > 0 || one.points > 0) &&
    one.seat !== null;
}

/**
 * Return the most recent scenario that was started and never finished. Revisiting an old branch of a finished scenario
 * does not count.
 * @param {Pick<Progress, "last"|"scenarios">} progress
 * @returns {string|null}
 */
export function underWay({ last, scenarios }) {
  const open = Object.entries(scenarios).filter(([, one]) => isUnderWay(one) && !one.done);
  if (open.some(([id]) => id === last)) return last;
  return open.sort(([, one], [, two]) => two.at_ms - one.at_ms)[0]?.[0] ?? null;
}

// Storage.

export const readProgress = () => progressIn(readText(KEY));

/** @param {(progress: Progress) => Progress} change */
export const saveProgress = (change) => void writeJson(KEY, change(readProgress()));

/**
 * Return the saved trace of a scenario's run, which is used if its room no longer exists.
 * @param {string} scenario
 */
export const readRun = (scenario) => readText(TRACE_KEY + scenario);

/**
 * @param {string} scenario
 * @param {string|null} trace
 */
export function saveRun(scenario, trace) {
  writeText(TRACE_KEY + scenario, trace !== null && trace.length > MAX_TRACE_LENGTH ? null : trace);
}

export function clearProgress() {
  for (const key of [KEY, ...storedKeys(TRACE_KEY), ...storedKeys(WORK_KEY)]) writeText(key, null);
}

/**
 * Call `changed` when another tab changes the saved progress.
 * @param {() => void} changed
 */
export function listenToProgress(changed) {
  addEventListener("storage", ({ key }) => {
    if (key === KEY || key === null) changed();
  });
}
