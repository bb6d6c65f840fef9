// The strip's scale of time. It is linear between two borders, and widens the short periods so that they can be pressed.

/** @import { TimingRow } from "../../generated/frames.js" */

/** The least share of the width for the time between two borders, if there are few enough. */
const MIN_SHARE = 0.16;

/**
 * Map each value from one ascending list to another, and those in between linearly.
 * @param {number[]} from
 * @param {number[]} to
 * @param {number} value
 */
function interpolate(from, to, value) {
  const after = from.findIndex((each) => each > value);
  if (after <= 0) return after === 0 ? to[0] : to[to.length - 1];
  const share = (value - from[after - 1]) / (from[after] - from[after - 1]);
  return to[after - 1] + share * (to[after] - to[after - 1]);
}

/**
 * Return the scale for some rows. Places run from 0 to 1.
 * @param {TimingRow[]} rows
 */
export function createScale(rows) {
  const bands = rows.flatMap((row) => row.bands);
  const starts = [...new Set(bands.map(({ start_us }) => start_us))].sort((one, other) => one - other);
  // The last band includes its end, and may consist of nothing else.
  const end_us = Math.max(...bands.map((band) => band.end_us));
  const borders = [...starts, Math.max(end_us, starts[starts.length - 1] + 1)];
  const least = Math.min(MIN_SHARE, 0.8 / starts.length);
  const places = borders.map((time_us, at) =>
    at * least + (1 - starts.length * least) * (time_us - starts[0]) / (borders[starts.length] - starts[0])
  );
  return {
    placeOf: (/** @type {number} */ time_us) => interpolate(borders, places, time_us),
    timeAt: (/** @type {number} */ place) => Math.min(end_us, Math.round(interpolate(places, borders, place))),
  };
}

/** @typedef {ReturnType<typeof createScale>} Scale */
