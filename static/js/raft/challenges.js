// The challenge of a changed rule in words: its goal and its moves.

/** @import { State } from "../generated/state.js" */

import { formatDuration } from "../words/numbers.js";
import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { describeMove } from "./move_sentences.js";

/**
 * @typedef {object} Challenge
 * @property {string} variant
 * @property {string} goal a kind of harm, or "no_harm"
 * @property {string} idea the first hint
 * @property {string} set_up the script of the cluster for which the moves are known
 * @property {Record<number, string>} set_up_lines its actions, by position
 * @property {string|null} leader the server that leads then
 * @property {string[]} moves lines of script
 * @property {number} servers the size of that cluster
 * @property {Record<string, unknown>} settings its settings, as in a state
 * @property {import("../generated/frames.js").GoalVerdict|null} success the verdict on the run, once a rule has done
 *   harm
 */

/**
 * The goal for each kind of harm, and that harm once it is done.
 * @type {Record<string, [goal: string, done: string]>}
 */
const HARMS = {
  lost_write: [t("Lose an acknowledged write"), t("An acknowledged write is gone")],
  stale_read: [t("Make a read return an old value"), t("A read is stale")],
  different_values: [t("Make two servers hold different values"), t("Two servers hold different values")],
  ran_twice: [t("Make one request run twice"), t("A command runs twice")],
  false_failure: [t("Make a rejected write take effect"), t("A rejected write takes effect")],
  no_answer: [t("Keep a request waiting that Raft would answer"), t("Nobody answers")],
  lost_leader: [t("Depose a working leader without any fault"), t("A working leader is deposed")],
};

/** @param {string} harm */
export const nameGoal = (harm) => HARMS[harm]?.[0] ?? t("Make a server decide differently from Raft");

/**
 * Return a kind of harm in words, or undefined for "no_harm".
 * @param {string|null} harm
 */
export const nameHarm = (harm) => HARMS[harm ?? ""]?.[1];

/** @param {string} text a duration in the syntax of scripts */
const duration = (text) => formatDuration(parseFloat(text) * (text.endsWith("ms") ? 1e3 : 1e6));

/**
 * The sentences that need more detail here than in a lesson, whose buttons have a text of their own.
 * @type {[RegExp, (...parts: string[]) => string][]}
 */
const MOVES = [
  [/^settle$/, () => t("Let all messages arrive")],
  [/^run (\w+)$/, (time) => t("Let {time} pass", { time: duration(time) })],
  [/^set timers=auto$/, () => t("Let the timers run")],
  [/^set noop=off$/, () => t("Turn off the no-op on election")],
  [/^client \w+ append (\w+) (\w+)/, (key, value) => t("Append {value} to {key}", { key, value })],
  [/^client \w+ get (\w+) read=lease to=(\w+)/, (key, id) => t("Read {key} from {id} using its lease", { key, id })],
  [/^client \w+ get (\w+) read=log to=(\w+)/, (key, id) => t("Read {key} from {id} through its log", { key, id })],
  [/^cut (\w+)>(\w+)/, (a, b) => t("Cut only {a} to {b}", { a, b })],
  [/^duplicate (\w+)>(\w+)/, (a, b) => t("Duplicate a message from {a} to {b}", { a, b })],
  [/^drop (\w+)>(\w+) all/, (a, b) => t("Drop all messages from {a} to {b}", { a, b })],
  [/^drop (\w+)>(\w+) (\w+)/, (a, b, type) => t("Drop the {type} from {a} to {b}", { a, b, type })],
  [
    /^delay (\w+)>(\w+) all (\w+)/,
    (a, b, time) => t("Delay all messages from {a} to {b} by {time}", { a, b, time: duration(time) }),
  ],
  [
    /^delay (\w+)>(\w+) .*?(\w+)$/,
    (a, b, time) => t("Delay a message from {a} to {b} by {time}", { a, b, time: duration(time) }),
  ],
  [/^disk (\w+) fsync=([1-9]\w+)$/, (id, time) => t("Make {id}'s disk take {time}", { id, time: duration(time) })],
  [/^clock (\w+) rate=(.+)/, (id, rate) => t("Run {id}'s clock at {rate} times normal speed", { id, rate })],
  [/^add (\w+)$/, (id) => t("Add {id} as a voter", { id })],
  [/^remove (\w+) to=(\w+)/, (removed, id) => t("Ask {id} to remove {removed}", { id, removed })],
  [/^reconfigure (.+)/, (ids) => t("Change the voters to {ids}", { ids: list(ids.split(" ")) })],
  [/^transfer (\w+)/, (id) => t("Transfer leadership to {id}", { id })],
];

/**
 * Return one of a challenge's moves in words.
 * @param {string} move
 * @param {State|null} state
 */
export function describeChallengeMove(move, state) {
  for (const [pattern, describe] of MOVES) {
    const found = pattern.exec(move);
    if (found) return describe(...found.slice(1));
  }
  return describeMove(move, state);
}

/**
 * Say who leads before the first move, or return "" if the set-up elects nobody.
 * @param {Challenge} challenge
 */
export const describeStart = ({ leader: id }) => id ? t("{id} starts as the leader.", { id }) : "";

/**
 * Return whether a step is an action with which a challenge sets the scene, and so none of the learner's.
 * @param {Challenge|null|undefined} challenge
 * @param {import("../generated/state.js").Step|null|undefined} step
 */
export const isSettingUp = (challenge, step) =>
  Boolean(step?.action && challenge?.set_up_lines[step.position] === step.cause.directive);

/**
 * @param {Challenge} challenge
 * @param {State} state
 * @param {string} key
 */
const hasSetting = ({ settings }, state, key) =>
  JSON.stringify(/** @type {Record<string, unknown>} */ (state.settings)[key]) === JSON.stringify(settings[key]);

/**
 * Return whether a run began with the cluster for which the moves are known.
 * @param {Challenge} challenge
 * @param {State} start
 */
export const isSetUp = (challenge, start) =>
  Object.keys(start.servers).length === challenge.servers &&
  Object.keys(challenge.settings).every((key) => hasSetting(challenge, start, key));
