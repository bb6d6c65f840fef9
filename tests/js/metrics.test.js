// The selection of samples, and the geometry of their charts.

import assert from "node:assert/strict";
import { CHARTS, formatValue } from "../../static/js/views/metrics/charts.js";
import { groupMarkers } from "../../static/js/views/metrics/dashboard.js";
import { annotate } from "../../static/js/views/metrics/figure.js";
import {
  groupEnds,
  isFlat,
  lineOf,
  pathOf,
  periodsOf,
  ticksOf,
  topOf,
} from "../../static/js/views/metrics/geometry.js";
import { emptyHistory, MAX_SAMPLES, takeStep, visibleRange } from "../../static/js/views/inspector/metric_history.js";

/** @import { Sample, Step } from "../../static/js/generated/state.js" */

const chart = Object.fromEntries(CHARTS.map((each) => [each.name, each]));

/**
 * Return a sample of S1 for each value, in every chart. With null it has no value, and with "silent" no answer.
 * @param {(number|null|"silent")[]} values
 * @returns {Sample[]}
 */
const samplesOf = (values) =>
  values.map((value, time_us) => {
    const all = typeof value === "number" ? Object.fromEntries(CHARTS.map(({ name }) => [name, value * 1000])) : {};
    return { time_us, servers: { S1: { state: value === "silent" ? value : "leader", values: all } } };
  });

Deno.test("the charts end at the furthest sample, unless the playhead has left them", () => {
  const history = emptyHistory();
  for (let position = 1; position <= 300; position++) {
    const cause = { kind: "intervention", directive: position === 7 ? "heal" : "client c1 put x 1" };
    takeStep(history, /** @type {Step} */ ({ position, time_us: position, cause, metrics: {}, sample: {} }));
  }
  assert.deepEqual(history.changes.map(({ directive }) => directive), ["heal"]);
  assert.deepEqual(visibleRange(history.taken, 250, 300), { first: 300 - MAX_SAMPLES, end: 300, current: 249 });
  assert.deepEqual(visibleRange(history.taken, 50, 300), { first: 0, end: 50, current: 49 });
  assert.equal(visibleRange(history.taken, 0, 300).end, 0);
});

Deno.test("a line has a gap without a value, in which a sparse line keeps its value while its server answers", () => {
  const samples = samplesOf([0, null, 10, "silent", 5]);
  const path = (/** @type {string} */ name) => pathOf(lineOf(chart[name], samples, "S1"), { from_us: 0, to_us: 4 }, 10);
  assert.equal(path("latency"), "M0,100h0M50,0h0M100,50h0");
  assert.equal(path("disk"), "M0,100L25,100L50,0h0M100,50h0");
  assert.deepEqual(periodsOf(samples, "S1").map(Object.values), [[0, 2, "leader"], [2, 3, "silent"], [3, 4, "leader"]]);
});

Deno.test("a leader has a period for each of its terms", () => {
  const periods = periodsOf(samplesOf([0, 0, 0, "silent"]), "S1", (_, index) => [1, 1, 2, 2][index]);
  assert.deepEqual(periods.map(Object.values), [[0, 1, "leader", 1], [1, 2, "leader", 2], [2, 3, "silent"]]);
});

Deno.test("a scale is round, hides noise, and is not flattened by a follower that catches up", () => {
  const top = (/** @type {string} */ name, /** @type {number[]} */ values) =>
    topOf(chart[name], [lineOf(chart[name], samplesOf(values), "S1")]);
  assert.deepEqual([top("disk", [2, 3]), top("disk", [2, 310]), top("elections", [3])], [50, 400, 4]);
  assert.equal(top("commits", [...Array(30).fill(10), 7000]), 20);
  assert.deepEqual([0.59, 301.4, 3001].map((ms) => formatValue(chart.disk, ms)), ["590 µs", "301 ms", "3 s"]);
});

Deno.test("lines that end together share a label", () => {
  const ends = [{ server: "S1", y: 100 }, { server: "S2", y: 20 }, { server: "S3", y: 96 }];
  assert.deepEqual(groupEnds(ends), [{ y: 20, servers: ["S2"] }, { y: 98, servers: ["S1", "S3"] }]);
});

Deno.test("the axis counts round times from its origin", () => {
  assert.deepEqual(ticksOf({ from_us: 2.5e6, to_us: 20.5e6 }, 20.5e6), [5.5e6, 10.5e6, 15.5e6, 20.5e6]);
});

Deno.test("changes at nearly the same time share a marker", () => {
  const markers = [[-1, "early"], [10, "crash S1"], [11, "crash S2"], [50, "heal"]]
    .map(([time_us, says]) => ({ time_us: Number(time_us), says: String(says) }));
  assert.deepEqual(groupMarkers(markers, { from_us: 0, to_us: 100 }).map(({ says }) => says), [
    "crash S1; crash S2",
    "heal",
  ]);
});

Deno.test("a figure's note stands at its first place in a chart, and its other places get a ring", () => {
  const notes = [{
    says: "Here.",
    targets: ["metrics.disk.S1.peak", "S1", "metrics.lag.dip", "metrics.commits.S1.2s"],
  }];
  const figure = { step: "a", branch: "main", position: 1, focus: ["metrics.leader"], notes };
  assert.deepEqual(annotate(figure, samplesOf([3, 9, 1, 4])), {
    chosen: ["leader", "disk", "lag", "commits"],
    notes: [
      { chart: "disk", server: "S1", time_us: 1, says: "Here.", target: "disk.S1.peak" },
      { chart: "lag", server: undefined, time_us: 2, target: "lag.dip" },
      { chart: "commits", server: "S1", time_us: 2e6, target: "commits.S1.2s" },
    ],
  });
});

Deno.test("a chart is flat if its lines stay within a fifth of its height", () => {
  assert.equal(isFlat(chart.disk, samplesOf([2, null, 9, 4])), true);
  assert.equal(isFlat(chart.disk, samplesOf([2, null, 19, 4])), false);
  assert.equal(isFlat(chart.elections, samplesOf([0, 0, 1])), false);
});

Deno.test("a lane has a gap where its server was not scraped", () => {
  const samples = samplesOf([1, 1, 1, 1, 1]).map((each, i) => i === 2 ? { ...each, servers: {} } : each);
  assert.deepEqual(periodsOf(samples, "S1").map(Object.values), [[0, 1, "leader"], [2, 4, "leader"]]);
});
