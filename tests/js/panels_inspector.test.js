// The models behind the inspector and the lesson panel.

import assert from "node:assert/strict";
import { groupAlike } from "../../static/js/views/inspector/why_rules.js";
import { subjectAt } from "../../static/js/state/answers.js";
import { serverOf } from "../../static/js/views/inspector/state.js";
import { ExplanationRequester, targetOf } from "../../static/js/views/inspector/why_target.js";
import { partOf } from "../../static/js/views/lesson/goals.js";
import { citation, citationTitle } from "../../static/js/raft/citations.js";
import { sampleMoment, sampleSteps, sampleWhy } from "./fixtures/sample_moment.js";

/** @import { Goal } from "../../static/js/generated/frames.js" */
/** @import { Action, ViewModel } from "../../static/js/types/view.js" */

/** @param {Partial<ViewModel>} changes */
const moment = (changes) => ({ ...sampleMoment(), ...changes });

Deno.test("Why explains the selected event, or the selected server's part in the step", () => {
  assert.deepEqual(targetOf(moment({ selection: { kind: "event", id: "7", position: 7 } })), {
    ...subjectAt(7),
    // The step has a client's request, whose outcome may come later.
    now: 412,
  });
  assert.deepEqual(targetOf(moment({ selection: { kind: "server", id: "S4" } })), subjectAt(412, "S4"));
  assert.deepEqual(targetOf(moment({ selection: null })), subjectAt(412));
});

Deno.test("during playback, Why explains the last interesting event", () => {
  const steps = sampleSteps().map((step) => ({ ...step, interesting: step.position === 400 }));
  assert.deepEqual(targetOf(moment({ selection: null, playing: true, steps })), subjectAt(400));
});

Deno.test("Why asks about a selected entry as it is now, but a watcher does not keep asking during playback", () => {
  const selection = { kind: /** @type {const} */ ("entry"), id: "S3:50", server: "S3", index: 50 };
  const { server, index, now } = targetOf(moment({ selection })) ?? {};
  assert.deepEqual([server, index, now], ["S3", 50, 412]);
  assert.equal(targetOf(moment({ selection, playing: true, role: "watch", why: sampleWhy() })), null);
});

Deno.test("explanations are requested once after scrubbing, and only while Why is visible", async () => {
  /** @type {Action[]} */
  const sent = [];
  const asker = new ExplanationRequester((action) => void sent.push(action));
  asker.update(moment({ tab: "state", selection: null, why: null }));
  for (const position of [100, 200, 300]) asker.update(moment({ selection: null, why: null, position }));
  asker.update(moment({ selection: null, why: null, position: 300 }));
  await new Promise((resolve) => setTimeout(resolve, 220));
  assert.deepEqual(sent, [{ type: "explain", ...subjectAt(300) }]);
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
  assert.equal(citationTitle("diss. 10.2.1"), "Section 10.2.1 of Ongaro's dissertation");
  assert.match(citationTitle("raft-dev 2015"), /correction to his dissertation/);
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

Deno.test("a decision that is the same for several followers is shown once", () => {
  const verdicts = [[4, "S2"], [4, "S3"], [2, "S4"], [4, "S5"]].map(([index, id]) => /** @type {any} */ ({
    title: "What does S1 know?",
    clauses: [{ question: "", says: `matchIndex stays ${index} until ${id} answers` }],
  }));
  assert.deepEqual(groupAlike(verdicts).map(({ others }) => others), [["S3", "S5"], []]);
});
