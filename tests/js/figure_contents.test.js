// The contents of a step's figure, and the extra marks on its timeline.

import assert from "node:assert/strict";
import { isAboutOthers, omits, shownViolations } from "../../static/js/views/figure/contents.js";
import { describeChangedSettings, describePast, describeReceived } from "../../static/js/views/figure/earlier.js";
import { sizeForCommands } from "../../static/js/views/logs/cell_size.js";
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

/**
 * Return a figure whose step began at position 1, with S1 as the leader of term 1. Each event is one step.
 * @param {...object} events
 * @returns {any}
 */
const after = (...events) => ({
  figure: { ...figure, start: 1 },
  position: events.length,
  steps: events.map((event, i) => ({ position: i + 1, events: [event] })),
  stateAt: () => ({ servers: { S1: { up: true, role: "leader", term: 1 }, S2: { up: true, role: "follower" } } }),
});

Deno.test("a figure says how a server was different earlier in its step, and not in the steps before", () => {
  const follower = { up: true, role: "follower" };
  /** @type {any} */
  const state = { servers: { S1: follower, S2: follower, S3: { ...follower, role: "leader" } } };
  const [earlier, heal] = [{ kind: "ServerRestarted", server: "S2" }, { kind: "LinkHealed", from: "S3", to: "S2" }];
  const past = (/** @type {string} */ id, /** @type {object[]} */ ...events) =>
    describePast(id, after(earlier, ...events), state).map(([longest]) => longest);
  assert.deepEqual(past("S2", heal), []);
  assert.deepEqual(past("S2", heal, { ...heal, from: "S1" }), ["was cut off"]);
  assert.deepEqual(past("S2", heal, { ...heal, from: "S1" }, { ...heal, kind: "LinkCut" }), []);
  assert.deepEqual(past("S2", earlier), ["crashed and restarted"]);
  assert.deepEqual(past("S2", { kind: "DiskWiped", server: "S2" }, earlier), ["restarted with an empty disk"]);
  assert.deepEqual(past("S1", heal), ["was leader in term 1"]);
  assert.deepEqual(past("S1", { kind: "BecameLeader", server: "S1", term: 3 }), ["was leader in term 3"]);
  assert.deepEqual(past("S3", { kind: "BecameLeader", server: "S3", term: 2 }), []);
  assert.deepEqual(describePast("S2", { ...after(heal, earlier), figure: null }, state), []);
});

Deno.test("a follower whose label or bar is named says which messages have decided", () => {
  /** @type {any} */
  const state = { servers: { S2: { up: true, role: "follower", leader_id: "S1", commit_index: 3 } } };
  const rejections = [10, 7, 7].map((index) => ({ kind: "EntriesRejected", server: "S2", prev_log_index: index }));
  const run = after({ kind: "TermChanged" }, ...rejections, { kind: "CommitAdvanced", server: "S2", new: 3 });
  const named = (/** @type {string} */ target) =>
    describeReceived("S2", { ...run, figure: { start: 1, focus: [target], notes: [] } }, state).map(([text]) => text);
  assert.deepEqual(named("S2.label"), ["rejected: no match at index 10, 7"]);
  assert.deepEqual(named("S2.commit"), ["S1 sent leaderCommit 3"]);
  assert.deepEqual(named("S2"), []);
});

Deno.test("a figure lists the latest value of each setting that its step has changed", () => {
  const changes = [["loss", "5%"], ["latency", "1s"], ["timers", "manual"], ["latency", "3s..4s"]];
  const changed = after(...changes.map(([key, value]) => ({ kind: "SettingChanged", key, value })));
  assert.deepEqual(describeChangedSettings(changed), ["A message now takes 3s–4s."]);
});

Deno.test("long logs show the commands that a figure names, unless its entries would not fit together", () => {
  const labels = { command: 40, detail: 14, line: 60 };
  const usual = /** @type {const} */ ({ width: 22, look: "term" });
  /** @type {any} */
  const wanted = { room: 300, rowHeight: 40, scale: 1, columns: 13, labels, size: "command", prefersTerms: true };
  assert.equal(sizeForCommands(usual, wanted, [10, 12], () => labels).look, "narrow");
  assert.equal(sizeForCommands(usual, wanted, [3, 12], () => labels), usual);
});
