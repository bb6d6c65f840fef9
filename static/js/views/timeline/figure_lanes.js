// The timeline's extra marks in a figure. The stage shows only an election's winner, and not when each candidate started.

import { termClass } from "../../page/term_hues.js";

/**
 * @import { Axis } from "./axis.js"
 * @import { Lanes, Slice } from "./lane_model.js"
 * @import { Measure, Piece } from "./lanes.js"
 */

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
    const label = [`${servers} T${term}`, `T${term}`].find((each) => measure(each) <= room) ?? "";
    return {
      key: `e${term}`,
      x: places[i],
      end: NaN,
      look: `election ${termClass(term)}`,
      title: "",
      position: null,
      strong: "",
      text: label,
    };
  }).filter(({ x }) => x >= 0);
}
