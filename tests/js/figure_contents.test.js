// The contents of a step's figure, and the extra marks on its timeline.

import assert from "node:assert/strict";
import { setPhrases } from "../../static/js/raft/phrases.js";
import { SENTENCES } from "./fixtures/event_sentences.js";
import { isAboutOthers, omits, shownViolations } from "../../static/js/views/figure/contents.js";
import { describeChangedSettings, describePast, describeTiming } from "../../static/js/views/figure/earlier.js";
import { describeCauses } from "../../static/js/views/figure/messages.js";
import { sizeForCommands } from "../../static/js/views/logs/cell_size.js";
import { electionLabels, figureRange, latestGap } from "../../static/js/views/timeline/figure_lanes.js";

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
  assert.deepEqual(labels.map(({ x, text }) => [x, text]), [[10, "S1 S2 T1"], [13, "T2"], [14, ""], [30, "S2 term 4"]]);
});

/**
 * Return a figure whose step began at position 1, with S1 as the leader of term 1. Each event is one step.
 * @param {...object} events
 * @returns {any}
 */
const after = (...events) => ({
  figure: { ...figure, start: 1 },
  position: events.length,
  steps: events.map((event, i) => ({ position: i + 1, time_us: 3e6, cause: {}, delta: {}, events: [event] })),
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

/**
 * Return the longest wordings of the causes of S2's state, whose timer was set at 1 s to run out at 3.5 s.
 * @param {string} target
 * @param {object[]} steps each with its `event`, and optionally its `message` and the `reply`
 * @param {string[]} [variant]
 */
function received(target, steps, variant = []) {
  const log = { snapshot: { index: 0, term: 0 }, entries: [] };
  const timer = { kind: "election", armed_at_us: 1e6, fires_at_us: 3.5e6 };
  /** @type {any} */
  const state = {
    settings: { variant },
    servers: { S2: { up: true, role: "follower", leader_id: "S1", commit_index: 3, log, timer } },
  };
  /** @type {any} */
  const run = {
    figure: { start: 0, focus: [target], notes: [] },
    position: steps.length,
    steps: steps.map((/** @type {any} */ { event, message, reply }, i) => ({
      position: i + 1,
      time_us: 3e6,
      cause: { kind: message ? "message" : "timer", message },
      delta: { messages: { add: reply ? [{ type: "AppendEntriesReply", from: "S2", success: false, ...reply }] : [] } },
      events: [{ server: "S2", ...event }],
    })),
    stateAt: () => state,
  };
  return describeCauses("S2", run, state).map(([text]) => text);
}

Deno.test("a named label lists the rejections, or their hints if the leader uses those", () => {
  const steps = [[10, 0, 8], [7, 4, 4], [7, 4, 4]].map(([prev_log_index, conflict_term, conflict_index]) => ({
    event: { kind: "EntriesRejected", prev_log_index },
    reply: { conflict_term, conflict_index },
  }));
  assert.deepEqual(received("S2.label", steps, ["backs_up_one_by_one"]), ["rejected: no match at index 10, 7"]);
  assert.deepEqual(received("S2.label", steps), ["replied: my log ends at 7", "replied: term 4 from index 4"]);
  assert.deepEqual(received("S2", steps), []);
  const event = { kind: "EntriesRejected", detail: { key: "objections.old_term" } };
  assert.deepEqual(received("S2.label", [{ event, message: { from: "S1", term: 1 } }]), [
    "refused S1's entries from term 1",
  ]);
});

Deno.test("a named timer says how it stood at the latest election or vote", () => {
  const [start, vote] = [{ kind: "ElectionStarted" }, { kind: "VoteGranted" }];
  assert.deepEqual(received("S2.timer", [{ event: start }]), ["timed out after 2.0 s"]);
  assert.deepEqual(received("S2.timer", [{ event: start }, { event: vote, message: {} }]), [
    "its timer had 0.5 s left",
  ]);
  const message = { type: "TimeoutNow", from: "S1" };
  assert.deepEqual(received("S2.timer", [{ event: start, message }]), ["S1 said: start an election now"]);
});

Deno.test("a named bar or log says what the latest leader has sent", () => {
  assert.deepEqual(received("S2.commit", [{ event: { kind: "CommitAdvanced", new: 3 } }]), ["S1 sent leaderCommit 3"]);
  const steps = /** @type {const} */ ([["S3", 2], ["S1", 4], ["S1", 5]]).map(([from, index]) => ({
    event: { kind: "EntriesAppended", first_index: index, last_index: index },
    message: { type: "AppendEntries", from },
  }));
  assert.deepEqual(received("S2.received", steps), ["got entries 4–5 from S1"]);
  assert.deepEqual(received("S2.received", steps.slice(0, 1)), ["got entries 2 from S3"]);
});

Deno.test("a named server says that it has given up by itself, unless it has won since", () => {
  const event = { kind: "SteppedDown", said: { key: "because.no_quorum_heard" } };
  assert.deepEqual(received("S2", [{ event }]), ["stepped down: heard no majority"]);
  assert.deepEqual(received("S2", [{ event }, { event: { kind: "BecameLeader" } }]), []);
  assert.deepEqual(received("S1", [{ event }]), []);
});

Deno.test("a figure that names the timing has it in place of the changes to it", () => {
  const run = after({ kind: "TermChanged" }, { kind: "SettingChanged", key: "latency", value: "3s" });
  run.figure.focus = ["timing"];
  /** @type {any} */
  const state = { settings: { election_timeout: [2e6, 4e6], latency: [3e6, 3e6] } };
  assert.deepEqual(describeTiming(run, state), ["Election timeout: 2 s–4 s", "Each message: 3 s"]);
  assert.deepEqual(describeChangedSettings(run), []);
});

Deno.test("a figure's time has its step and the last three elections", () => {
  /** @type {any} */
  const candidacies = [[10, 1], [100, 2], [101, 2], [150, 3], [190, 4], [300, 5]]
    .map(([time_us, term]) => ({ time_us, term }));
  assert.deepEqual(figureRange(candidacies, 180, 200), [78, 205]);
  assert.deepEqual(figureRange(candidacies, 0, 200), [0, 210]);
});

Deno.test("a figure lists the latest value of each setting that its step has changed", () => {
  const changes = [["loss", "5%"], ["latency", "1s"], ["timers", "manual"], ["latency", "3s to 4s"]];
  const events = changes.map(([key, value]) => {
    return { kind: "SettingChanged", key, value, sentence: { key: `changed.${key}`, values: { value } } };
  });
  setPhrases(SENTENCES);
  assert.deepEqual(describeChangedSettings(after(...events)), ["A message now takes 3s to 4s."]);
});

Deno.test("long logs show the commands that a figure names, unless its entries would not fit together", () => {
  const labels = { command: 40, detail: 14, line: 60 };
  const usual = /** @type {const} */ ({ width: 22, look: "term" });
  /** @type {any} */
  const wanted = { room: 300, rowHeight: 40, scale: 1, columns: 13, labels, size: "command", prefersTerms: true };
  assert.equal(sizeForCommands(usual, wanted, [10, 12], () => labels).look, "narrow");
  assert.equal(sizeForCommands(usual, wanted, [3, 12], () => labels), usual);
});
