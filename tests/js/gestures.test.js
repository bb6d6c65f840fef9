// The actions that the stage offers, and those that take a single click.

import assert from "node:assert/strict";
import { canSend, isOffered, isOneClick, objectionTo } from "../../static/js/input/gestures.js";

/**
 * @param {object} [changes]
 * @returns {any}
 */
const modelWith = (changes) => ({ role: "control", standing: null, held: false, recorded: null, ...changes });

Deno.test("one click cuts a link in the sandbox", () => {
  assert.ok(isOneClick(modelWith(), "cut S1-S2"));
});

Deno.test("a cut needs the menu while a step awaits an answer, while a question holds playback, and for beginners", () => {
  for (const changes of [{ awaitsAnswer: true }, { held: true }, { shown: new Set(["stage"]) }]) {
    assert.ok(canSend(modelWith(changes), "cut S1-S2"));
    assert.ok(!isOneClick(modelWith(changes), "cut S1-S2"), Object.keys(changes)[0]);
  }
});

Deno.test("a step offers only its kinds of gesture", () => {
  const vm = modelWith({ gestures: ["links"] });
  assert.ok(isOffered(vm, "heal S1-S2"));
  assert.ok(!isOffered(vm, "crash S1"));
});

Deno.test("a puzzle offers a script only if it allows every kind of move in it", () => {
  const vm = modelWith({ puzzle: { moves: ["client", "remove", "set"] }, setUpEnd: 5 });
  const offered = ["client c1 get x", "remove S2", "set loss=5%", "run 1s", 'note "Then; crash S1"'];
  const others = ["client c1 get x read=local", "remove S2 then=shutdown", "set variant=none", "remove S2; CRASH S2"];
  assert.deepEqual([...offered, ...others].filter((script) => isOffered(vm, script)), offered);
  assert.deepEqual(["remove S2", "show S2"].map((script) => Boolean(objectionTo(vm, script, 4))), [true, false]);
  assert.equal(objectionTo(vm, "remove S2", 5), null);
});
