// The runs that a learner has played alone, saved in localStorage. Together they are the work to hand in.
//
// A run keeps its traces, because its room expires. It also keeps its answers, so that later runs know the first ones.

/** @import { Seat } from "./session.js" */

import { ApiError, ask } from "../api/client.js";
import { readJson, readText, storedKeys, writeJson, writeText } from "../page/storage.js";
import { readProgress, WORK_KEY } from "./progress.js";
import { readAttempts } from "./saved_attempts.js";

const VERSION = 1;
const NAME_KEY = `${WORK_KEY}name`;
const BROWSER_KEY = `${WORK_KEY}browser`;

/**
 * One room of a scenario.
 * @typedef {object} Run
 * @property {string[]} traces of the branches that earn something, and last of the one to resume
 * @property {number} [changes] how often the run has changed
 * @property {string} [key] the room's key, while it has work that `traces` lacks
 * @property {string[]} [met] the goals that the learner has met
 * @property {string[]} shown the questions whose outcomes the learner has seen
 * @property {Record<string, string>} locked the answers that were locked in, by question
 */

/** @type {Run} */
const EMPTY = { traces: [], shown: [], locked: {} };

/**
 * Return a scenario's runs by room, oldest first.
 * @param {string} scenario `lesson/scenario`
 * @returns {Record<string, Run>}
 */
export function readRuns(scenario) {
  const { version, runs } = readJson(WORK_KEY + scenario) ?? {};
  return version === VERSION ? { ...runs } : {};
}

/**
 * Change some fields of a run, or add it.
 * @param {string} scenario
 * @param {string} room
 * @param {Partial<Run>} changes
 */
export function updateRun(scenario, room, changes) {
  const runs = readRuns(scenario);
  runs[room] = { ...EMPTY, ...runs[room], ...changes };
  writeJson(WORK_KEY + scenario, { version: VERSION, runs });
}

/**
 * Return the frame that tells a room about the scenario's other runs, or null if they have no answers.
 * @param {string} scenario
 * @param {string} room
 */
export function earlierAnswers(scenario, room) {
  const others = Object.entries(readRuns(scenario)).flatMap(([id, run]) => id === room ? [] : run);
  const shown = [...new Set(others.flatMap((run) => run.shown))];
  /** @type {Record<string, string>} */
  const locked = Object.assign({}, ...others.map((run) => run.locked).reverse());
  if (shown.length === 0 && Object.keys(locked).length === 0) return null;
  return /** @type {const} */ ({ type: "earlier_answers", shown_outcomes: shown, locked_answers: locked });
}

/**
 * Call `changed` when another tab changes a scenario's runs.
 * @param {() => string} scenario
 * @param {() => void} changed
 */
export function listenToRuns(scenario, changed) {
  addEventListener("storage", ({ key }) => key === WORK_KEY + scenario() && changed());
}

/**
 * Return the traces that a room has for handing in, or null if the room no longer exists.
 * @param {Seat} seat
 * @returns {Promise<string[]|null>}
 * @throws {ApiError}
 */
async function fetchTraces({ room, key }) {
  try {
    const path = `/rooms/${encodeURIComponent(room)}/work?${new URLSearchParams({ key })}`;
    return (await ask("GET", path, undefined, {}, "low")).traces;
  } catch (error) {
    if (error instanceof ApiError && (error.status === 404 || error.code === "room_damaged")) return null;
    throw error;
  }
}

/**
 * Store the traces of a room, unless it changes in the meantime. Return them, or the stored ones if the room is gone.
 * @param {string} scenario
 * @param {Seat} seat
 * @throws {ApiError}
 */
export async function updateTraces(scenario, seat) {
  const read = () => readRuns(scenario)[seat.room];
  const [before, traces] = [read(), await fetchTraces(seat)];
  if (before && read()?.changes === before.changes && read()?.key) {
    updateRun(scenario, seat.room, { traces: traces ?? before.traces, key: undefined });
  }
  return traces ?? before?.traces ?? [];
}

/**
 * Return the traces of all runs of a lesson, by the ID of their scenario.
 * @param {string} lesson
 * @param {{scenario: string, seat: Seat}} [current] the run on the screen, which storage may lack
 * @param {string[]} [only] the scenarios to collect
 * @throws {ApiError}
 */
export async function collectTraces(lesson, current, only) {
  const taken = readProgress().scenarios;
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const scenario of new Set([...scenariosWithRuns(lesson), ...Object.keys(taken), current?.scenario ?? ""])) {
    if (!scenario.startsWith(`${lesson}/`) || only?.includes(scenario) === false) continue;
    const runs = readRuns(scenario);
    // Version 0.9.0 kept only the seat of an unfinished run.
    const { seat } = taken[scenario] ?? {};
    if (seat) runs[seat.room] ??= { ...EMPTY, key: seat.key };
    if (scenario === current?.scenario) {
      runs[current.seat.room] = { ...EMPTY, ...runs[current.seat.room], key: current.seat.key };
    }
    const traces = [];
    for (const [room, { key, traces: saved }] of Object.entries(runs)) {
      traces.push(...key ? await updateTraces(scenario, { room, key }) : saved);
    }
    if (traces.length > 0) found.set(scenario.slice(lesson.length + 1), traces);
  }
  return found;
}

/**
 * Return a lesson's scenarios that have runs, as `lesson/scenario`.
 * @param {string} lesson
 */
const scenariosWithRuns = (lesson) => storedKeys(`${WORK_KEY}${lesson}/`).map((key) => key.slice(WORK_KEY.length));

/**
 * Return a lesson's scenarios that have runs or attempts, as `lesson/scenario`.
 * @param {string} lesson
 */
export const scenariosWithWork = (lesson) => [
  ...new Set([...scenariosWithRuns(lesson), ...readAttempts(lesson).map(({ scenario }) => scenario)]),
];

/**
 * Return the trace from which a room's run can be resumed.
 * @param {string} scenario
 * @param {string} room
 */
export function traceToResume(scenario, room) {
  // Up to version 0.11.0, this trace had an item of its own.
  const { changes, traces = [] } = readRuns(scenario)[room] ?? {};
  return (changes === undefined && readText(`orbital-raft.run.${scenario}`)) || traces.at(-1);
}

/**
 * @param {string} trace
 * @returns {{lesson: string, room: string, created: number, participant?: string}}
 */
export const headerOf = (trace) => JSON.parse(trace.slice(0, trace.indexOf("\n")));

/**
 * Return a stored item without the learner's name, which runs from a lecture or homework have too.
 * @param {string} key
 * @param {string|null} text
 */
export function withoutNames(key, text) {
  if (text === null || !key.includes("/")) return key === NAME_KEY ? null : text;
  if (!key.startsWith(WORK_KEY)) return null;
  const runs = Object.entries(readRuns(key.slice(WORK_KEY.length)));
  const own = runs.filter(([, { traces }]) => !traces.some((trace) => headerOf(trace).participant));
  return JSON.stringify({ version: VERSION, runs: Object.fromEntries(own) });
}

/**
 * Add the traces of a file to this browser's work. They replace older traces of the same run.
 * @param {string[]} traces
 */
export function adoptTraces(traces) {
  /** @type {Map<string, {scenario: string, run: Run}>} */
  const added = new Map();
  for (const text of traces) {
    const lines = text.trim().split("\n").map((line) => JSON.parse(line));
    const { lesson: scenario, room, created } = lines[0];
    const known = readRuns(scenario)[room];
    if (known?.key || known?.traces.some((trace) => headerOf(trace).created >= created)) continue;
    const { run } = added.get(room) ?? { run: { ...structuredClone(EMPTY), changes: (known?.changes ?? 0) + 1 } };
    added.set(room, { scenario, run });
    run.traces.push(text);
    const { goals = {}, skipped } = lines.find(({ type }) => type === "end") ?? {};
    run.met = [...run.met ?? [], ...Object.keys(goals).filter((goal) => !skipped?.goals?.includes(goal))];
    run.shown.push(...skipped?.questions ?? []);
    for (const { question, choice, correct } of lines.filter(({ type }) => type === "answer")) {
      if (choice && correct === null) run.locked[question] = choice;
      else run.shown.push(question);
    }
  }
  for (const [room, { scenario, run }] of added) updateRun(scenario, room, run);
}

/** Return the random ID by which a grader tells this learner's files from a namesake's. */
export function readBrowserId() {
  if (!readText(BROWSER_KEY)) writeText(BROWSER_KEY, crypto.getRandomValues(new BigUint64Array(1))[0].toString(36));
  return readText(BROWSER_KEY) ?? "";
}

/** Return the name that the learner has last put on a file. */
export const readName = () => readText(NAME_KEY) ?? "";

/** @param {string} name */
export const saveName = (name) => void writeText(NAME_KEY, name);
