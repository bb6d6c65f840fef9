// The samples and changes of a run, and the part of them that the Metrics tab shows.

import { describeMove } from "../../raft/move_sentences.js";
import { withSemicolons } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { countUpTo } from "../fold.js";

/**
 * @import { Reading, Sample, Step } from "../../generated/state.js"
 * @typedef {{position: number, sample: Sample, reading: Reading}} Taken
 * @typedef {object} History
 * @property {Taken[]} taken
 * @property {{position: number, time_us: number, directive: string}[]} changes the interventions, except requests
 */

export const MAX_SAMPLES = 120;
/** The samples after a chosen beginning that still show what came before. */
const SKIPPED = 3;

/** @returns {History} */
export const emptyHistory = () => ({ taken: [], changes: [] });

/**
 * @param {History} history
 * @param {Step} step
 */
export function takeStep(history, { position, time_us, cause, metrics, sample }) {
  if (metrics && sample) history.taken.push({ position, sample, reading: metrics });
  if (cause.kind === "intervention" && !cause.directive?.startsWith("client ")) {
    history.changes.push({ position, time_us, directive: cause.directive ?? "" });
  }
}

/**
 * Return the range of the samples to show, and the index of the one at the playhead.
 * The range ends at the furthest position seen, so that a click on an earlier moment does not move the charts.
 * @param {Taken[]} taken
 * @param {number} position the playhead
 * @param {number} [furthest]
 * @param {number} [since] the position after which to begin
 * @returns {{first: number, end: number, current: number}}
 */
export function visibleRange(taken, position, furthest = position, since = 0) {
  const [end, current, start] = [furthest, position, since].map((last) =>
    countUpTo(taken, last, (each) => each.position)
  );
  const first = Math.max(since > 0 ? Math.min(start + SKIPPED, current - 1) : 0, end - MAX_SAMPLES, 0);
  return current <= first && furthest > position
    ? visibleRange(taken, position, position, since)
    : { first, end, current: current - 1 };
}

/**
 * Return the times on the axis, which has room for two windows from the start.
 * @param {Sample[]} samples at least one
 * @param {number} window_us
 */
export function spanOf(samples, window_us) {
  const from_us = samples[0].time_us;
  return { from_us, to_us: Math.max(samples[samples.length - 1].time_us, from_us + 2 * window_us) };
}

/** @param {string} pair a setting and its value, as in Raft script */
function describeSetting(pair) {
  const [key, value] = pair.split("=");
  const [low, high] = value.split("..");
  if (key === "election_timeout" && high) return t("Election timeout: {low} to {high}", { low, high });
  if (key === "snapshot_every" && value !== "off") {
    return t("A snapshot every {count:entry|entries}", { count: Number(value) });
  }
  return pair === "pre_vote=on" ? t("PreVote: on") : pair;
}

/**
 * Name a learner's action in a lesson.
 * @param {string} directive
 */
export function describeAction(directive) {
  const [verb, ...words] = directive.split(" ");
  return verb === "set" ? withSemicolons(words.map(describeSetting)) : describeMove(directive);
}

/**
 * Return the markers for some changes, except for those that are hidden or only repeat a setting.
 * @param {History["changes"]} changes
 * @param {string[]|undefined} hidden directives
 * @param {(directive: string) => string} describe
 */
export function markersOf(changes, hidden, describe) {
  return changes.filter(({ directive }) => !hidden?.includes(directive))
    .filter(({ directive }, i, shown) => !directive.startsWith("set ") || shown[i - 1]?.directive !== directive)
    .map(({ time_us, directive }) => ({ time_us, says: describe(directive) }));
}
