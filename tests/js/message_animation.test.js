// Browser animations along a path, which are only updated when the path or the rate changes.

import assert from "node:assert/strict";
import { LinearAnimation } from "../../static/js/views/stage/message_animation.js";

function track() {
  /** @type {string[]} */
  const told = [];
  const animation = {
    playbackRate: 1,
    /** @type {number|null} */
    start: null,
    get startTime() {
      return this.start;
    },
    set startTime(value) {
      told.push("start");
      this.start = value;
    },
    effect: { setKeyframes: () => told.push("keyframes"), updateTiming: () => {} },
    pause: () => told.push("pause"),
    cancel: () => told.push("cancel"),
  };
  const node = /** @type {any} */ ({
    /** @param {Keyframe[]} frames */
    animate: (frames) => {
      told.push(`animate ${frames.map(({ offset }) => Number(offset).toFixed(4))}`);
      return animation;
    },
  });
  return { told, animation, ride: new LinearAnimation(node) };
}

const WAY = [{ time_us: 1_000_000, transform: "a" }, { time_us: 3_000_000, transform: "b" }];

Deno.test("an animation starts at the current time and needs no further updates", () => {
  const { told, animation, ride } = track();
  ride.play(WAY, { time_us: 2_000_000, rate: 1, at_ms: 5_000 });
  assert.equal(animation.start, 4_000);
  ride.play(WAY, { time_us: 2_100_000, rate: 1, at_ms: 5_101 });
  assert.deepEqual(told, ["animate 0.0000,0.0323,1.0000", "start"]);
});

Deno.test("a new rate adjusts the start time, and a new path reuses the animation", () => {
  const { told, animation, ride } = track();
  ride.play(WAY, { time_us: 2_000_000, rate: 1, at_ms: 5_000 });
  ride.play(WAY, { time_us: 2_100_000, rate: 2, at_ms: 5_100 });
  assert.equal(animation.playbackRate, 2);
  assert.equal(animation.start, 4_550);
  ride.play([...WAY], { time_us: 2_200_000, rate: 2, at_ms: 5_150 });
  assert.deepEqual(told.slice(1), ["start", "start", "keyframes"]);
});

Deno.test("a stopped animation is recreated", () => {
  const { told, ride } = track();
  ride.play(WAY, { time_us: 2_000_000, rate: 1, at_ms: 5_000 });
  ride.stop();
  ride.play(WAY, { time_us: 2_000_000, rate: 1, at_ms: 5_000 });
  assert.equal(told.filter((each) => each.startsWith("animate")).length, 2);
});
