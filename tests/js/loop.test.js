// The render loop draws immediately after a change, rarely during idle playback, and never while paused.

import assert from "node:assert/strict";
import { Loop } from "../../static/js/state/loop.js";
import { Playhead } from "../../static/js/state/playhead.js";
import { Clock } from "./fixtures/clock.js";

/**
 * Create a lab in which time advances without any events.
 * @param {any} [state]
 */
function quietLab(state = null) {
  const clock = new Clock();
  const track = {
    reached_us: 0,
    quiet_us: 0,
    /**
     * @param {string} _
     * @param {number} passed_us
     */
    advanceQuietTime: (_, passed_us) =>
      void (track.reached_us = Math.max(track.reached_us, Math.min(track.reached_us + passed_us, track.quiet_us))),
    isQuiet: () => track.reached_us < track.quiet_us,
    branchesSeenFrom: () => [],
    /** @param {string} _ */
    edge: (_) => ({ position: 0, time_us: track.reached_us }),
    positionAt: () => 0,
    /** @returns {number|null} */
    timeOf: () => 0,
    stepAt: () => null,
    stateAt: () => state,
    stepsOf: () => [],
  };
  const uiState = {
    pace: { playing: false, speed: 1 },
    seen: 0,
    calm: false,
    opened: [],
    closed: [],
    questions: new Map(),
    goals: [],
    compared: [],
    names: {},
    connection: { state: "open" },
  };
  const lab =
    /** @type {any} */ ({ playhead: new Playhead(track), store: track, uiState, resumeAtEdge: false, send: () => {} });
  let drawn = 0;
  let last_us = 0;
  const view = { update: (/** @type {any} */ vm) => (drawn++, last_us = vm.time_us, undefined) };
  const loop = new Loop(lab, [view]);
  /**
   * Play, with a time update from the server 14 times a second.
   * @param {number} for_ms
   */
  const play = (for_ms) => {
    const end_ms = clock.now_ms + for_ms;
    while (clock.now_ms < end_ms) {
      track.reached_us += 70_000 * uiState.pace.speed;
      if (lab.playhead.rate === 0) loop.grown();
      clock.run(clock.now_ms + 70);
    }
  };
  return { clock, track, uiState, lab, loop, play, drawn: () => drawn, seen_us: () => last_us };
}

Deno.test("a paused run is drawn once per change", () => {
  const { clock, loop, drawn } = quietLab();
  loop.changed();
  clock.run(1_000);
  assert.equal(drawn(), 1);
  clock.run(5_000);
  assert.equal(drawn(), 1);
});

/**
 * Measure the draws per second during playback.
 * @param {number} speed
 * @param {any} [state]
 */
function drawsPerSecond(speed, state) {
  const { uiState, loop, play, drawn } = quietLab(state);
  uiState.pace = { playing: true, speed };
  loop.changed();
  play(2_000);
  const before = drawn();
  play(4_000);
  return (drawn() - before) / 4;
}

/**
 * @param {number} rate
 * @param {number} least
 * @param {number} most
 */
const between = (rate, least, most) => assert.ok(rate >= least && rate <= most, `${rate} draws per second`);

Deno.test("idle playback is drawn four times a second, and more often at high speed", () => {
  between(drawsPerSecond(1), 3, 5);
  between(drawsPerSecond(5), 9, 13);
});

/**
 * Build a state with a follower whose timer runs for `timeout_s`, and a leader if `led` is true.
 * @param {boolean} led
 * @param {number} timeout_s
 */
function stateWith(led, timeout_s) {
  const timer = { kind: "election", armed_at_us: 0, fires_at_us: timeout_s * 1_000_000 };
  const servers = {
    S1: { up: led, paused: false, role: "leader", timer: null },
    S2: { up: true, paused: false, role: "follower", timer },
  };
  return { position: 0, servers, violations: [], messages: [], links: [], settings: { latency: [0, 0] } };
}

Deno.test("the draw rate increases when an election is imminent", () => {
  between(drawsPerSecond(1, stateWith(true, 60)), 3, 5);
  between(drawsPerSecond(1, stateWith(true, 2.5)), 15, 30);
  between(drawsPerSecond(1, stateWith(false, 60)), 15, 30);
});

Deno.test("after a pause, drawing stops once the playhead reaches the edge", () => {
  const { clock, track, uiState, loop, play, drawn, seen_us } = quietLab();
  uiState.pace = { playing: true, speed: 1 };
  loop.changed();
  play(3_000);
  uiState.pace = { playing: false, speed: 1 };
  loop.changed();
  clock.run(clock.now_ms + 1_500);
  assert.equal(seen_us(), track.reached_us);
  const before = drawn();
  clock.run(clock.now_ms + 3_000);
  assert.equal(drawn(), before);
});

Deno.test("time advances locally up to the end of a quiet period", () => {
  const { clock, track, uiState, loop, seen_us } = quietLab();
  uiState.pace = { playing: true, speed: 1 };
  track.quiet_us = 3_000_000;
  loop.changed();
  clock.run(2_000);
  assert.ok(Math.abs(seen_us() - 1_800_000) < 200_000, `${seen_us()} us`);
  clock.run(9_000);
  assert.equal(seen_us(), 3_000_000);
});
