// The learner's progress, saved in localStorage: the run to resume, finished readings, and each scenario's results.
//
// The results are the server's. results.js has it compute them again whenever the runs or attempts have changed.

/** @import { MissedGoal, ProblemCredit, CountedAnswer, SavedScenario } from "../generated/saved_work.js" */

import { listenToWrites, readText, writeJson } from "../page/storage.js";

export const PROGRESS_KEY = "orbital-raft.progress";
/** The prefix of the keys of saved_work.js and saved_attempts.js. */
export const WORK_KEY = "orbital-raft.work.";
const VERSION = 1;
const RESULTS = ["unanswered", "skipped", "late", "answered", "wrong", "right"];

/**
 * The answer that counts for a question. A missed one also has the texts that the lesson's recap shows.
 * @typedef {object} Answered
 * @property {CountedAnswer["result"]} result
 * @property {number} step
 * @property {number} [lost] the points that it hasn't earned
 * @property {string} [prompt] the question, or its step's title if it was never asked
 * @property {string} [answer] the right answer
 * @property {string} [feedback]
 * @property {import("../lab/second_try.js").Claim} [claim] the answer that the recap asks the learner to judge
 * @property {import("../lab/second_try.js").Scene} [scene]
 * @property {boolean} [agrees] the learner's judgement of the claim, once it is given
 */

/**
 * The run to resume. A seat without a key comes from a file.
 * @typedef {object} Place
 * @property {number} step the current lesson step, from 0; equal to `steps` when the run is finished
 * @property {number} steps
 * @property {boolean} [isBegun] the run has met a goal or has an answer
 * @property {number} at_ms the time of the last update
 * @property {{room: string, key: string}|null} seat
 */

/**
 * The results of all runs and attempts of a scenario together.
 * @typedef {object} Results
 * @property {string[]} met the IDs of the goals met
 * @property {number} goals
 * @property {number} points
 * @property {number} of
 * @property {Record<string, Answered>} questions by ID
 * @property {MissedGoal[]} [missed_goals]
 * @property {ProblemCredit|null} [problem]
 * @property {boolean} done the learner has reached the end; `completion` says whether anything is missing
 * @property {boolean} [exempt] the scenario was finished before answers and challenges were required
 * @property {string} [basis] identifies the runs and attempts that were judged
 */

/** @typedef {Place & Results} Taken */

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

/** @type {Taken} */
const UNTOUCHED = {
  step: 0,
  steps: 0,
  at_ms: 0,
  seat: null,
  met: [],
  goals: 0,
  points: 0,
  of: 0,
  questions: {},
  done: false,
};

/**
 * Make a run the one to resume.
 * @param {Progress} progress
 * @param {string} scenario
 * @param {Place} place
 * @returns {Progress}
 */
export function withPlace(progress, scenario, place) {
  const before = progress.scenarios[scenario] ?? UNTOUCHED;
  const taken = { ...before, ...place, done: before.done || place.step >= place.steps };
  return { ...progress, last: scenario, scenarios: { ...progress.scenarios, [scenario]: taken } };
}

/**
 * Add to what the recap shows about a question. Only the first answer counts, so nothing is replaced.
 * @param {Progress} progress
 * @param {string} scenario
 * @param {string} question
 * @param {Partial<Answered> & {step: number}} review
 * @returns {Progress}
 */
export function withReview(progress, scenario, question, review) {
  const taken = progress.scenarios[scenario] ?? UNTOUCHED;
  const { result = "answered", ...known } = taken.questions[question] ?? {};
  // Until its outcome is shown, a question has only the title of its step.
  const texts = result === "wrong" || known.claim ? { ...review, ...known } : { ...known, ...review };
  const questions = { ...taken.questions, [question]: { result, ...texts } };
  return { ...progress, scenarios: { ...progress.scenarios, [scenario]: { ...taken, questions } } };
}

/**
 * Replace a scenario's results with the server's.
 * @param {Taken|undefined} before
 * @param {SavedScenario} judged
 * @param {string|null} room the room of the best run, which is resumed if no other is known
 * @returns {Taken}
 */
export function withResults(before, judged, room) {
  const { step, steps, is_finished, met, goals, points, possible, missed_goals, problem } = judged;
  // Version 0.9.0 kept results without their runs. They stay until the learner has caught up with them.
  if (before && before.points > points && !before.missed_goals && !is_finished) return { ...before, problem };
  const questions = Object.entries(judged.questions).map(([id, counted]) => {
    const own = counted.result === "right" ? undefined : before?.questions[id];
    // The lab's texts about an outcome are in the learner's language. Earlier ones only name the step.
    const texts = own?.answer || own?.feedback ? { ...counted, ...own } : { ...own, ...counted };
    return [id, { ...texts, result: counted.result, lost: counted.lost }];
  });
  const seat = room === null || is_finished ? null : { room, key: "" };
  return {
    ...before?.at_ms ? before : { step, steps, isBegun: true, at_ms: Date.now(), seat },
    ...{ met, goals, points, of: possible, missed_goals, problem },
    questions: Object.fromEntries(questions),
    done: is_finished || Boolean(before?.done),
  };
}

/**
 * Return the questions that have lost their points, in order. An open one is missed once the scenario is finished.
 * @param {Taken|undefined} one
 */
export function missedQuestions(one) {
  const missed = Object.values(one?.questions ?? {}).filter(({ result, lost }) =>
    result === "unanswered" || (result === "answered" && lost)
      ? one?.done && !one.exempt
      : result !== "right" && result !== "answered"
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
  const skipped = missedQuestions(one).filter(({ result }) => result === "skipped" || result === "unanswered").length;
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
  return one !== undefined && one.step < one.steps && (one.step > 0 || (one.isBegun ?? one.met.length > 0)) &&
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

export const readProgress = () => progressIn(readText(PROGRESS_KEY));

/** @param {(progress: Progress) => Progress} change */
export const saveProgress = (change) => void writeJson(PROGRESS_KEY, change(readProgress()));

/**
 * Call `changed` when this page or another tab changes the saved progress.
 * @param {() => void} changed
 */
export function listenToProgress(changed) {
  listenToWrites((key) => key === PROGRESS_KEY && changed());
  addEventListener("storage", ({ key }) => {
    if (key === PROGRESS_KEY || key === null) changed();
  });
}
