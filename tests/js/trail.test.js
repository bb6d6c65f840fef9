// A late press finds the message that was on screen at its place, however the drawings were timed.

import assert from "node:assert/strict";
import { ringLayout } from "../../static/js/views/stage/layout.js";
import { placeMessages } from "../../static/js/views/stage/motion.js";
import { Trail } from "../../static/js/views/stage/trail.js";
import { flightPoint } from "../../static/js/views/stage/ways.js";

const ring = ringLayout(["S1", "S2"], [["S1", "S2"]], { width: 960, height: 785 });
const vote = { id: 7, type: "RequestVote", from: "S1", to: "S2", sent_at_us: 0, deliver_at_us: 400_000 };

/** @param {number} time_us */
const stateAt = (time_us) => /** @type {any} */ ({ messages: time_us < vote.deliver_at_us ? [vote] : [] });

/** @param {number} time_us */
function placeAt(time_us) {
  const [{ way, part }] = placeMessages(stateAt(time_us), ring, time_us);
  return flightPoint(way, part);
}

/**
 * Return the trail of drawings, each with its page clock time, its simulated time, and how its message moves.
 * @param {[number, number, "placed"|"animated"|"paused"][]} drawings
 */
function trailOf(...drawings) {
  const trail = new Trail();
  const steps = [0, vote.deliver_at_us].map((time_us) => ({ time_us, position: time_us }));
  for (const [at_ms, time_us, how] of drawings) {
    const vm = /** @type {any} */ ({ at_ms, time_us, rate: 1, steps, stateAt });
    trail.record(
      vm,
      ring,
      how === "animated" ? null : placeMessages(stateAt(time_us), ring, time_us),
      how !== "paused",
    );
  }
  return trail;
}

Deno.test("a drawing counts for as long as it is on screen, however short or long that is", () => {
  for (const shown_ms of [1, 14, 40, 900]) {
    const trail = trailOf([0, 0, "placed"], [1003, 200_000, "placed"], [1003 + shown_ms, 500_000, "placed"]);
    assert.deepEqual(trail.find(placeAt(200_000), 1300 + shown_ms), { id: "7", time_us: 200_000 });
    assert.equal(trail.find(placeAt(200_000), 1700 + shown_ms), null);
  }
});

Deno.test("a message that the browser animates is found between two drawings", () => {
  const seen = trailOf([0, 0, "animated"], [450, 450_000, "animated"]).find(placeAt(210_000), 460);
  assert.deepEqual(seen, { id: "7", time_us: 210_000 });
});

Deno.test("a message that rested is found once playback has carried it away, but not after a step", () => {
  const findAfter = (/** @type {"placed"|"paused"} */ how) =>
    trailOf([0, 200_000, "paused"], [100, 500_000, how]).find(placeAt(200_000), 300)?.id;
  assert.deepEqual([findAfter("placed"), findAfter("paused")], ["7", undefined]);
});
