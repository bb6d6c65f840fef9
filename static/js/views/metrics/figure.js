// Turns the targets of a lesson's figure, such as `metrics.disk.S2`, into the dashboard's charts and notes.

import { STATES } from "./charts.js";

/**
 * @import { StepFigure } from "../../generated/frames.js"
 * @import { Report, Sample } from "../../generated/state.js"
 * @import { Note } from "./plot.js"
 */

const PREFIX = "metrics.";

/**
 * Return the time of the last sample in which a server's line, or the highest line, is at its peak or in its dip.
 * Among states, a peak is one in which a server neither leads nor follows.
 * @param {Sample[]} samples
 * @param {string} chart
 * @param {string|undefined} server
 * @param {boolean} isPeak
 */
function extremeOf(samples, chart, server, isPeak) {
  const height = (/** @type {Report} */ { state, values }) =>
    chart === STATES ? Number(state === "leaderless" || state === "silent") : values[chart] ?? 0;
  const heights = samples.map(({ servers }) =>
    Math.max(...Object.entries(servers).map(([name, report]) => !server || name === server ? height(report) : 0))
  );
  return samples[heights.lastIndexOf((isPeak ? Math.max : Math.min)(...heights))]?.time_us;
}

/**
 * @param {string} target `metrics.CHART`, then optionally a server, and then `peak`, `dip` or a time such as `12s`
 * @param {Sample[]} samples
 * @returns {Note[]} none for a target that is not on the dashboard
 */
function placeOf(target, samples) {
  const [view, chart, ...rest] = target.split(".");
  if (view !== "metrics" || !chart) return [];
  const when = rest.find((word) => /^(peak|dip|\d+s)$/.test(word));
  const server = rest.find((word) => word !== when);
  if (when === "peak" || when === "dip") {
    return [{ chart, server, time_us: extremeOf(samples, chart, server, when === "peak") }];
  }
  // At the very end, the ring would touch the line's label.
  return [{
    chart,
    server,
    time_us: when ? parseInt(when) * 1e6 : samples.at(-2 - Math.floor(samples.length / 30))?.time_us,
  }];
}

/**
 * Return the charts that a figure is about, and the places that its notes point at. A note is drawn above its first.
 * @param {StepFigure|null|undefined} figure
 * @param {Sample[]} samples those up to the figure
 * @param {string[]} [charts] those of the step, which a figure without any of its own keeps
 */
export function annotate(figure, samples, charts) {
  const notes = (figure?.notes ?? []).flatMap(({ says, targets }) =>
    targets.flatMap((target) =>
      placeOf(target, samples).map((place) => ({ ...place, target: target.slice(PREFIX.length) }))
    )
      .map((place, i) => i === 0 ? { ...place, says } : place)
  );
  const focused = (figure?.focus ?? []).flatMap((target) => placeOf(target, samples));
  const named = [...focused, ...notes].map(({ chart }) => chart);
  return { notes, chosen: named.length > 0 ? named : charts };
}
