// The contents of a step's figure, and the extra marks on its timeline.

import assert from "node:assert/strict";
import { isAboutOthers, omits, shownViolations } from "../../static/js/views/figure/contents.js";
import { electionLabels, latestGap } from "../../static/js/views/timeline/figure_lanes.js";

/** @type {any} */
const figure = { start: 10, focus: ["S1"], notes: [{ says: "Here.", targets: ["S2.commit", "S3>S4"] }] };
/** @type {any} */
const vm = { figure, violations: [{ position: 10 }, { position: 11 }] };

Deno.test("a figure has only the violations of its own step", () => {
  assert.deepEqual(shownViolations(vm), [{ position: 11 }]);
  assert.equal(shownViolations({ ...vm, figure: null }).length, 2);
});

Deno.test("a figure omits what it does not name, and a moment of the Why tab omits nothing", () => {
  assert.deepEqual([/commit$/, /meter$/].map((pattern) => omits(vm, pattern)), [false, true]);
  assert.equal(omits({ ...vm, figure: { ...figure, start: undefined } }, /meter$/), false);
  assert.deepEqual(["S1", "S2", "S3", "S4", "S5"].filter((id) => isAboutOthers(figure, id)), ["S5"]);
});

Deno.test("the latest gap follows a leader, or else precedes the first one", () => {
  /** @type {any} */
  const [first, second] = [{ from_us: 2, to_us: 5 }, { from_us: 8, to_us: null }];
  assert.deepEqual(latestGap([first, second], 9), [5, 8]);
  assert.deepEqual(latestGap([first, second], 6), [5, 6]);
  assert.deepEqual(latestGap([first, second], 4), [0, 2]);
  assert.deepEqual(latestGap([], 4), [0, 4]);
});

Deno.test("an election is labelled with its candidates, or with its term if they have no room", () => {
  /** @type {any} */
  const candidacies = [[10, "S2", 1], [11, "S1", 1], [13, "S3", 2], [14, "S1", 3], [30, "S2", 4]]
    .map(([time_us, server, term]) => ({ time_us, server, term }));
  const labels = electionLabels({ x: (time_us) => time_us }, candidacies, (label) => label.length);
  assert.deepEqual(labels.map(({ x, text }) => [x, text]), [[10, "S1 S2 T1"], [13, "T2"], [14, ""], [30, "S2 T4"]]);
});
