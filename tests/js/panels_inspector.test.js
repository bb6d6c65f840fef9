// The models behind the inspector and the lesson panel.

import assert from "node:assert/strict";
import { serverOf } from "../../static/js/views/inspector/state.js";
import { ExplanationRequester, targetOf } from "../../static/js/views/inspector/why_target.js";
import { partOf } from "../../static/js/views/lesson/goals.js";
import { citation, citationTitle } from "../../static/js/raft/citations.js";
import { sampleMoment, sampleSteps, sampleWhy } from "./fixtures/sample_moment.js";

/** @import { Goal } from "../../static/js/types/frames.js" */
/** @import { Action, ViewModel } from "../../static/js/types/view.js" */

/** @param {Partial<ViewModel>} changes */
const moment = (changes) => ({ ...sampleMoment(), ...changes });

Deno.test("Why explains the selected event, or the selected server's part in the step", () => {
  assert.deepEqual(targetOf(moment({ selection: { kind: "event", id: "7", position: 7 } })), {
    position: 7,
    server: null,
  });
  assert.deepEqual(targetOf(moment({ selection: { kind: "server", id: "S4" } })), { position: 412, server: "S4" });
  assert.deepEqual(targetOf(moment({ selection: null })), { position: 412, server: null });
});

Deno.test("during playback, Why explains the last interesting event", () => {
  const steps = sampleSteps().map((step) => ({ ...step, interesting: step.position === 400 }));
  assert.deepEqual(targetOf(moment({ selection: null, playing: true, steps })), { position: 400, server: null });
});

Deno.test("Why leaves the request for a selected log entry to the logs view", () => {
  assert.equal(targetOf(moment({ selection: { kind: "entry", id: "S3:50", server: "S3", index: 50 } })), null);
});

Deno.test("explanations are requested once after scrubbing, and only while Why is visible", async () => {
  /** @type {Action[]} */
  const sent = [];
  const asker = new ExplanationRequester((action) => void sent.push(action));
  asker.update(moment({ tab: "state", selection: null, why: null }));
  for (const position of [100, 200, 300]) asker.update(moment({ selection: null, why: null, position }));
  asker.update(moment({ selection: null, why: null, position: 300 }));
  await new Promise((resolve) => setTimeout(resolve, 220));
  assert.deepEqual(sent, [{ type: "explain", position: 300, server: null }]);
  asker.update(moment({ selection: null, why: { ...sampleWhy(), position: 300 }, position: 300 }));
  await new Promise((resolve) => setTimeout(resolve, 220));
  assert.equal(sent.length, 1);
});

Deno.test("State shows the selected server, the selected entry's server, or the previous one", () => {
  assert.equal(serverOf(moment({ selection: { kind: "server", id: "S4" } })), "S4");
  assert.equal(serverOf(moment({ selection: { kind: "entry", id: "", server: "S5", index: 50 } })), "S5");
  assert.equal(serverOf(moment({ selection: null }), "S2"), "S2");
  assert.equal(serverOf(moment({ selection: null }), "S9"), "S1");
});

Deno.test("citations distinguish the paper from the dissertation", () => {
  assert.equal(citation("5.4.1"), "§5.4.1");
  assert.equal(citation("diss. 10.2.1"), "dissertation §10.2.1");
  assert.equal(citation("Figure 2"), "Figure 2");
  assert.equal(citation("raft-dev 2015"), "raft-dev 2015");
  assert.equal(citationTitle("5.4.1"), "Section 5.4.1 of the Raft paper, extended version");
  assert.equal(citationTitle("Figure 2"), "Figure 2 of the Raft paper, extended version");
  assert.equal(citationTitle("diss. 10.2.1"), "Section 10.2.1 of Ongaro’s dissertation");
  assert.match(citationTitle("raft-dev 2015"), /correction of his dissertation/);
});

Deno.test("a goal's progress is parsed from its text", () => {
  const goal = (/** @type {string|null} */ partial) => /** @type {Goal} */ ({
    id: "g",
    title: "",
    met: false,
    partial,
    met_at_position: null,
    met_at_us: null,
    lost: false,
  });
  assert.deepEqual([partOf(goal("2 of 3")), partOf(goal("3 of 2")), partOf(goal(null)), partOf(goal("almost"))], [
    2 / 3,
    1,
    null,
    null,
  ]);
});
