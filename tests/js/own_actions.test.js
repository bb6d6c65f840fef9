// The detection of a learner who no longer follows the suggestions.

import assert from "node:assert/strict";
import { createOwnActionCounter } from "../../static/js/views/suggestions/own_actions.js";

/** @param {string[]} actions each with the suggestion that was shown */
function ignores(...actions) {
  const isIgnoredAfter = createOwnActionCounter();
  return actions.map((each) => each.split(": ")).some(([shown, directive]) => isIgnoredAfter(shown, directive));
}

Deno.test("three actions that a suggestion does not ask for are an experiment", () => {
  assert.ok(ignores("write: crash S1", "write: cut S2-S3", "write: restart S1"));
});

Deno.test("suggested actions, one drag, and detours between suggestions are no experiment", () => {
  assert.ok(!ignores("split: timeout S1", "split: timeout S2", "split: timeout S3"));
  assert.ok(!ignores("write: isolate S1", "write: heal S1-S2", "write: cut S1-S2; cut S1-S3"));
  assert.ok(!ignores("write: crash S1", "write: restart S1", "stale: pause S2"));
});
