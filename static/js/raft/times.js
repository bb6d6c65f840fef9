// Formats the run's times with as many decimals as its pace needs.

/** @import { State } from "../generated/state.js" */

import { seconds } from "../words/numbers.js";

let decimals = 1;

/**
 * Choose the decimals for a cluster, so that a message's departure and arrival show different times.
 * @param {Pick<State, "settings"|"links">} state
 */
export function adoptPaceOf({ settings, links }) {
  let shortest_us = settings.latency[1] || Infinity;
  for (const { latency } of links) shortest_us = Math.min(shortest_us, latency?.[1] || Infinity);
  decimals = shortest_us >= 100_000 ? 1 : shortest_us >= 1000 ? 3 : 6;
}

export const timeDecimals = () => decimals;

/** @param {number} time_us */
export const runSeconds = (time_us) => seconds(time_us, decimals);
