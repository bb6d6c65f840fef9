// The timeline's extra marks in a figure. The stage shows only an election's winner, and not when each candidate started.

import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";

/**
 * @import { Axis } from "./axis.js"
 * @import { Lanes, Slice } from "./lane_model.js"
 * @import { Measure, Piece } from "./lanes.js"
 */

/** The number of elections that a figure shows at least, because one is often compared with those before it. */
const MIN_ELECTIONS = 3;
/** The margins of a figure's time, as shares of it. The first election's label needs the left one. */
const [MARGIN_BEFORE, MARGIN_AFTER] = [0.22, 0.05];

/**
 * Return the start and end of the time that a figure shows: its step, and the latest elections.
 * @param {Lanes["candidacies"]} candidacies
 * @param {number} start_us the start of the step
 * @param {number} time_us
 * @returns {[number, number]}
 */
export function figureRange(candidacies, start_us, time_us) {
  const elections = [
    ...Map.groupBy(candidacies.filter((each) => each.time_us <= time_us), ({ term }) => term).values(),
  ];
  const from_us = Math.min(start_us, elections.at(-MIN_ELECTIONS)?.[0].time_us ?? 0);
  const span_us = time_us - from_us;
  return [Math.max(0, from_us - MARGIN_BEFORE * span_us), time_us + MARGIN_AFTER * span_us];
}

/**
 * Return the start and end of the latest time without a leader, preferably one that followed a leader.
 * @param {Slice[]} slices
 * @param {number} time_us
 */
export function latestGap(slices, time_us) {
  const endOf = (/** @type {number} */ next) => Math.min(slices[next]?.from_us ?? Infinity, time_us);
  const gaps = slices.map(({ to_us }, i) => [to_us ?? Infinity, endOf(i + 1)]);
  return gaps.findLast(([from_us, to_us]) => from_us < to_us) ?? [0, endOf(0)];
}

/**
 * Return a mark for each term's election, with the term and its candidates. A label ends at its mark, where the winner's
 * band begins. It is left out if it would reach the previous mark.
 * @param {Pick<Axis, "x">} axis
 * @param {Lanes["candidacies"]} candidacies
 * @param {Measure} measure
 * @returns {Piece[]}
 */
export function electionLabels(axis, candidacies, measure) {
  const terms = [...Map.groupBy(candidacies, ({ term }) => term)];
  const places = terms.map(([, [first]]) => axis.x(first.time_us));
  return terms.map(([term, ofTerm], i) => {
    const servers = ofTerm.map(({ server }) => server).sort().join(" ");
    const room = places[i] - Math.max(0, places[i - 1] ?? 0);
    const wordings = [`${servers} ${t("term {term}", { term })}`, `${servers} T${term}`, `T${term}`];
    const label = wordings.find((each) => measure(each) <= room) ?? "";
    return {
      key: `e${term}`,
      x: places[i],
      end: NaN,
      look: `election ${termClass(term)}${i === terms.length - 1 ? " latest" : ""}`,
      title: "",
      position: null,
      strong: "",
      text: label,
    };
  }).filter(({ x }) => x >= 0);
}
