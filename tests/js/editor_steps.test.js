// Tests for the boundaries between a draft's steps.

import assert from "node:assert/strict";
import { newStep, removeStep, withRun } from "../../static/js/teaching/editor/steps.js";

/** @import { DraftStep } from "../../static/js/generated/material.js" */

/** @param {...[string, number][]} steps */
const draft = (...steps) =>
  steps.map((buttons) => newStep(buttons.map(([script, wait_ms]) => ({ label: "", script, wait_ms }))));
/** @param {DraftStep[]} steps */
const buttonsOf = (steps) => steps.map(({ buttons }) => buttons.map(({ script, wait_ms }) => [script, wait_ms]));

Deno.test("removing a step does not move a figure", () => {
  const steps = draft([["crash S1", 1]], [["crash S2", 2]], [["crash S3", 3]]);
  steps[0].figure = { notes: [], conclusion: "So." };
  removeStep(steps, 1);
  assert.deepEqual(buttonsOf(steps), [[["crash S1", 1]], [["crash S2", 2], ["crash S3", 3]]]);
});

Deno.test("another run replaces the buttons and keeps what the author has written", () => {
  const old = draft([["crash S1", 0]], [["heal", 0]], [["restart S1", 0]]);
  old[0].text = old[2].text = "Mine";
  const steps = withRun(old, draft([["crash S2", 0]]));
  assert.deepEqual([buttonsOf(steps), steps.map(({ text }) => text)], [[[["crash S2", 0]], []], ["Mine", "Mine"]]);
});
