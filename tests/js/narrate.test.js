// The sentences that describe steps to screen readers. `tests/app/learning/explain/test_event_texts.py` compares those of real runs with Why.

import assert from "node:assert/strict";
import { describe } from "../../static/js/raft/describe.js";
import { narrate } from "../../static/js/raft/narrate.js";
import { setPhrases } from "../../static/js/raft/phrases.js";
import { electionStory } from "./fixtures/cluster_story.js";
import { SENTENCES, withSentence } from "./fixtures/event_sentences.js";

/** @import { Cause, Event, Step } from "../../static/js/generated/state.js" */

setPhrases(SENTENCES);

/**
 * @param {Event[]} events
 * @param {Partial<Cause>} [cause]
 * @returns {Step}
 */
function step(events, cause = {}) {
  return {
    position: 1,
    time_us: 0,
    interesting: true,
    cause: {
      kind: "timer",
      server: "S5",
      position: null,
      says: "",
      message: null,
      directive: null,
      who: null,
      ...cause,
    },
    events: events.map(withSentence),
    delta: {},
  };
}

/** @type {[string, Event[], Partial<Cause>, string[]][]} */
const TOLD = [
  ["a timeout", [{ kind: "ElectionStarted", server: "S5", term: 5 }], {}, [
    "S5's election timer expired. S5 asks for votes in term 5.",
  ]],
  ["a vote", [{ kind: "VoteGranted", server: "S1", candidate: "S5", term: 5 }], {}, ["S1 voted for S5 in term 5."]],
  ["a refusal without a known reason", [{ kind: "VoteRefused", server: "S3", candidate: "S5", term: 5 }], {}, [
    "S3 refused to vote for S5 in term 5.",
  ]],
  ["a step in which nothing is decided", [], { says: "Heartbeat from S2 arrived at S4" }, [
    "Heartbeat from S2 arrived at S4.",
  ]],
];

for (const [name, events, cause, expected] of TOLD) {
  Deno.test(`narrates ${name}`, () => assert.deepEqual(narrate(step(events, cause)), expected));
}

Deno.test("the most important event comes first, and minor events are omitted", () => {
  const told = narrate(step([
    { kind: "WriteCompleted", server: "S5", write: 1, durable_index: 3 },
    { kind: "VoteCounted", server: "S5", voter: "S1", term: 2, granted: true, votes: 3, needed: 3 },
    { kind: "BecameLeader", server: "S5", term: 2, votes: ["S5", "S1"] },
  ]));
  assert.equal(told[0], "S5 won the election for term 2.");
  assert.ok(!told.some((sentence) => sentence.includes("disk")));
});

Deno.test("describe summarizes the whole cluster", () => {
  const { states } = electionStory();
  assert.equal(describe(states[0]), "Term 0. Nobody leads.");
  assert.equal(
    describe(states[2]),
    "Term 1. S5 is a candidate (votes: 1 of 5, need 3). Nobody leads. 4 messages are in flight.",
  );
  const end = { ...structuredClone(states[states.length - 1]), messages: [] };
  end.servers.S1.up = false;
  end.servers.S3.paused = true;
  end.servers.S2 = { ...end.servers.S2, role: "candidate", term: 2 };
  end.links = end.links.map((link) => (link.from === "S4" || link.to === "S4" ? { ...link, up: false } : link));
  assert.equal(
    describe(end),
    "Term 2. S2 is a candidate (votes: 0 of 5, need 3). S5 still leads term 1. S1 is down. S3 is paused. S4 is cut off.",
  );
  end.violations = [{ ...end.violations[0], property: "election_safety", servers: ["S2", "S5"], says: "two leaders" }];
  assert.ok(describe(end).startsWith("Safety is broken. Term 2."));
});

Deno.test("the links that an action cuts get the action's sentence", () => {
  /** @type {Event} */
  const cut = { kind: "LinkCut", from: "S1", to: "S3", sentence: { key: "links.many_cut", values: { number: 6 } } };
  const sentence = { key: "links.cut_off", values: { servers: "S1 and S2" } };
  const action = { first: 1, kind: /** @type {const} */ ("cut"), sentence };
  assert.deepEqual(narrate({ ...step([cut]), action }), ["S1 and S2 are cut off from the rest."]);
  assert.deepEqual(narrate(step([cut])), ["6 links were cut."]);
});
