// The scales, lines and labels of the charts. Positions are percentages of the plot, from its top left corner.

import { SCALE } from "./charts.js";

/**
 * @import { Report, Sample } from "../../generated/state.js"
 * @import { Chart } from "./charts.js"
 * @typedef {{from_us: number, to_us: number}} Span the times at the left and right edges of a chart
 * @typedef {{time_us: number, value: number}} Point
 * @typedef {{server: string, runs: Point[][]}} Line a server's values, divided where it has none
 */

/** The number of samples that a sparse line bridges. */
const MAX_GAP = 6;
const MAX_TICKS = 4;
const TICK_STEPS_S = [.1, .2, .5, 1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200];
const DAY_S = 86_400;
/** Lines that end closer together than this share a label. */
const LABEL_DISTANCE = 16;

/**
 * Return the names of the servers in any sample.
 * @param {Sample[]} samples
 */
export const serversOf = (samples) => [...new Set(samples.flatMap(({ servers }) => Object.keys(servers)))];

/**
 * Return a server's value in the chart's unit, if it has one.
 * @param {Sample} sample
 * @param {string} server
 * @param {string} chart
 */
export function valueAt({ servers }, server, chart) {
  const value = servers[server]?.values[chart];
  return value === undefined ? undefined : value / SCALE;
}

/**
 * @param {Chart} chart
 * @param {Sample[]} samples
 * @param {string} server
 * @returns {Line}
 */
export function lineOf({ name, isSparse }, samples, server) {
  /** @type {Point[][]} */
  const runs = [];
  let gap = Infinity;
  for (const [at, sample] of samples.entries()) {
    const value = valueAt(sample, server, name);
    if (value === undefined) {
      gap = isSparse && sample.servers[server]?.state !== "silent" ? gap + 1 : Infinity;
      continue;
    }
    if (gap > MAX_GAP) runs.push([]);
    const run = runs[runs.length - 1];
    // A slope across a gap would show a change before it was measured.
    if (gap > 0 && run.length > 0) run.push({ time_us: samples[at - 1].time_us, value: run[run.length - 1].value });
    run.push({ time_us: sample.time_us, value });
    gap = 0;
  }
  return { server, runs };
}

/**
 * Return the top of a chart's scale, a round number whose half is round too.
 * @param {Chart} chart
 * @param {Line[]} lines
 */
export function topOf({ least = 1, clipsPeaks, unit }, lines) {
  if (unit === "%") return 100;
  const values = lines.flatMap(({ runs }) => runs.flat().map(({ value }) => value)).sort((a, b) => a - b);
  const [usual = 0, highest = 0] = [values.at(Math.floor(values.length * .9)), values.at(-1)];
  const needed = Math.max(least, clipsPeaks && usual > 0 ? Math.min(highest, usual * 1.5) * 1.1 : highest);
  const power = 10 ** Math.floor(Math.log10(needed));
  return power *
    ([1, 2, 3, 4, 5, 6, 8].find((factor) => factor * power >= needed && (factor % 2 === 0 || factor * power >= 10)) ??
      10);
}

/**
 * Return whether all lines of a chart stay within a fifth of its height.
 * @param {Chart} chart
 * @param {Sample[]} samples
 */
export function isFlat(chart, samples) {
  const lines = serversOf(samples).map((server) => lineOf(chart, samples, server));
  const values = lines.flatMap(({ runs }) => runs.flat().map(({ value }) => value));
  return Math.max(...values) - Math.min(...values) <= topOf(chart, lines) / 5;
}

/**
 * @param {Span} span
 * @param {number} time_us
 */
export const xOf = ({ from_us, to_us }, time_us) =>
  Number((100 * (time_us - from_us) / (to_us - from_us || 1)).toFixed(2));

/**
 * @param {number} top
 * @param {number} value
 */
export const yOf = (top, value) => Number((100 - 100 * Math.min(1, value / top)).toFixed(1));

/**
 * Return an SVG path. "h0" makes a single point visible.
 * @param {Line} line
 * @param {Span} span
 * @param {number} top
 */
export const pathOf = ({ runs }, span, top) =>
  runs.map((run) => `M${run.map(({ time_us, value }) => `${xOf(span, time_us)},${yOf(top, value)}`).join("L")}h0`)
    .join("");

/**
 * Return the labels for the ends of lines, from the top. Lines that end close together share one.
 * @param {{server: string, y: number}[]} ends in the order of the servers
 */
export function groupEnds(ends) {
  /** @type {{y: number, last: number, servers: string[]}[]} */
  const groups = [];
  for (const { server, y } of ends.toSorted((a, b) => a.y - b.y)) {
    const above = groups.at(-1);
    if (above && y - above.last < LABEL_DISTANCE) {
      Object.assign(above, { last: y, servers: [...above.servers, server] });
    } else groups.push({ y, last: y, servers: [server] });
  }
  const inOrder = (/** @type {string[]} */ names) =>
    ends.map(({ server }) => server).filter((each) => names.includes(each));
  return groups.map(({ y, last, servers }) => ({ y: (y + last) / 2, servers: inOrder(servers) }));
}

/**
 * Return the round times that label the axis, counted from `origin_us`.
 * @param {Span} span
 * @param {number} origin_us
 * @param {number} [maximum]
 */
export function ticksOf({ from_us, to_us }, origin_us, maximum = MAX_TICKS) {
  const least_s = (to_us - from_us) / 1e6 / maximum;
  const step_us = 1e6 * (TICK_STEPS_S.find((step) => step >= least_s) ?? Math.ceil(least_s / DAY_S) * DAY_S);
  const [first, last] = [Math.ceil((from_us - origin_us) / step_us), Math.floor((to_us - origin_us) / step_us)];
  return Array.from({ length: last - first + 1 }, (_, i) => origin_us + (first + i) * step_us);
}

/** @typedef {(server: string, index: number) => number|undefined} TermAt a server's term at a sample */

/**
 * Return the periods in which a server had one state, or led one term. Each begins at the sample before its first.
 * @param {Sample[]} samples
 * @param {string} server
 * @param {TermAt} [termAt]
 */
export function periodsOf(samples, server, termAt) {
  /** @type {(Span & {state: Report["state"], term?: number})[]} */
  const periods = [];
  for (const [i, { time_us, servers }] of samples.entries()) {
    const [state, last] = [servers[server]?.state, periods.at(-1)];
    const term = state === "leader" ? termAt?.(server, i) : undefined;
    const from_us = samples[Math.max(0, i - 1)].time_us;
    if (last && last.state === state && last.term === term && last.to_us === from_us) last.to_us = time_us;
    else if (state) periods.push({ from_us, to_us: time_us, state, ...(term && { term }) });
  }
  return periods;
}

/**
 * Return the index of the sample nearest to a time.
 * @param {Sample[]} samples at least one
 * @param {number} time_us
 */
export function nearest(samples, time_us) {
  const distances = samples.map((sample) => Math.abs(sample.time_us - time_us));
  return distances.indexOf(Math.min(...distances));
}
