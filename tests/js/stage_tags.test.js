// The contents of a server's tag: its meter, its strip and its notes.

import assert from "node:assert/strict";
import { setCommitted } from "../../static/js/raft/committed.js";
import { election } from "../../static/js/raft/quorum.js";
import { slotsOf } from "../../static/js/views/stage/meter.js";
import { tallyAt } from "../../static/js/views/stage/meter_model.js";
import { refusedBy } from "../../static/js/views/stage/refusals.js";
import { sizesFor } from "../../static/js/views/stage/sizes.js";
import { lookAt, stripColumns } from "../../static/js/views/stage/strips.js";
import { tagOf } from "../../static/js/views/stage/tags.js";
import { stateSeenBy } from "../../static/js/views/viewpoint/knowledge.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Entry, Progress, Server, State } from "../../static/js/generated/state.js" */
/** @import { ViewModel } from "../../static/js/types/view.js" */

const vm = /** @type {ViewModel} */ (/** @type {unknown} */ ({ names: {}, lesson: null, steps: [], time_us: 0 }));

/**
 * Return a log that has a no-op, and then writes of these terms.
 * @param {...number} terms
 */
const logOf = (...terms) => ({
  snapshot: { index: 0, term: 0 },
  entries: /** @type {Entry[]} */ ([
    { index: 1, term: 1, kind: "noop", data: null },
    ...terms.map((term, i) => ({
      index: i + 2,
      term,
      kind: "command",
      data: { op: "put", key: "x", value: `${i + 1}` },
    })),
  ]),
});

/**
 * Return a cluster that S1 leads in term 2, with one uncommitted write.
 * @param {number[]} matched of S2 to S5
 * @param {Partial<Server>} [fields]
 */
function led(matched, fields = {}) {
  const state = initialState();
  const progress = matched.map((match_index, i) => [`S${i + 2}`, /** @type {Progress} */ ({ match_index })]);
  const leader = { role: "leader", term: 2, log: logOf(2), commit_index: 1, own_match_index: 2, durable_index: 2 };
  const votes = { granted: ["S1", "S2", "S3"], refused: [] };
  Object.assign(state.servers.S1, leader, { votes, progress: Object.fromEntries(progress) }, fields);
  return state;
}

/**
 * @param {State} state
 * @param {Partial<ViewModel>} [view]
 */
const countAt = (state, view = {}) =>
  tagOf("S1", { ...vm, ...view }, state).lines.flatMap((line) => line.look === "count" ? line.wordings[0] : []).join();

Deno.test("a leader shows its votes only until it commits in its term, even if that entry is compacted", () => {
  const kindAfter = (/** @type {number} */ term) => {
    const log = { snapshot: { index: 3, term }, entries: [{ ...logOf().entries[0], index: 4, term: 2 }] };
    return tallyAt("S1", vm, led([], { commit_index: 3, log }))?.kind;
  };
  assert.deepEqual([1, 2].map(kindAfter), ["vote", "index"]);
});

Deno.test("a leader's votes are measured against a majority, even if it commits with another quorum", () => {
  for (const needed of [1, 5]) {
    const state = led([], { quorums: [{ voters: ["S1", "S2", "S3", "S4", "S5"], needed }] });
    state.status = /** @type {any} */ ({ leaders: { S1: { votes_needed: [3] } } });
    assert.equal(election(state, "S1").circles[0].needed, 3);
  }
});

Deno.test("a beginner does not see a replaced leader's old votes when another entry commits at its index", () => {
  const state = led([1, 1, 1, 1]);
  const { log: { entries }, configuration } = Object.assign(state.servers.S2, { term: 3, log: logOf(3) });
  setCommitted(state, { index: 2, entries, repeats: {}, configuration });
  assert.equal(tallyAt("S1", { ...vm, shown: new Set() }, state)?.kind, "index");
});

Deno.test("the meter counts the copies that the leader knows of, and goes when everyone has heard of the commit", () => {
  const waiting = led([2, 1, 1, 1]);
  waiting.servers.S3.log = logOf(2);
  assert.equal(countAt(waiting), "S1 counts 2 of 5 copies, needs 3");
  const committed = led([2, 2, 1, 1], { commit_index: 2 });
  assert.equal(countAt(committed), "S1 counts 3 of 5 copies: a majority");
  for (const server of Object.values(committed.servers)) server.commit_index = 2;
  assert.equal(countAt(committed), "");
  assert.equal(countAt(committed, { targets: ["majority"] }), "S1 counts 3 of 5 copies: a majority");
});

Deno.test("an entry of an older term passes the mark and says why it does not count, unless that is the question", () => {
  const state = led([2, 2, 1, 1], { log: logOf(1, 2), blocked_entries: 1 });
  const warnings = tagOf("S1", vm, state).lines.flatMap((line) => line.look === "fault" ? line.wordings[0] : []);
  assert.deepEqual([countAt(state), ...warnings], ["", "old term: not counted yet"]);
  assert.equal(countAt(state, { awaitsAnswer: true }), "S1 counts 3 of 5 copies");
  assert.equal(countAt(state, { awaitsAnswer: true, held: true }), "");
});

Deno.test("a student who has answered sees no count until the lecture's vote is over", () => {
  const countDuring = (/** @type {{question: string}|null} */ vote) =>
    countAt(led([2, 1, 1, 1]), {
      awaitsAnswer: vote !== null,
      inAssignment: /** @type {ViewModel["inAssignment"]} */ ({ vote }),
    });
  assert.deepEqual([{ question: "copies" }, null].map(countDuring), ["", "S1 counts 2 of 5 copies, needs 3"]);
});

Deno.test("even the shortest count of an entry says that it is the leader's count", () => {
  for (const state of [led([2, 1, 1, 1]), led([2, 2, 1, 1], { commit_index: 2 })]) {
    const count = tagOf("S1", vm, state).lines.find(({ look }) => look === "count");
    assert.ok(count && "wordings" in count && count.wordings.every((wording) => wording.includes("counts")));
  }
});

Deno.test("a lease is not shown while a question is open", () => {
  const state = led([2, 1, 1, 1], { lease_until_us: 9e6 });
  const hasLease = (/** @type {Partial<ViewModel>} */ view) =>
    tagOf("S1", { ...vm, time_us: 0, ...view }, state).lines.some((line) =>
      "wordings" in line && line.wordings[0].startsWith("lease")
    );
  assert.deepEqual([{}, { awaitsAnswer: true, held: true }].map(hasLease), [true, false]);
});

Deno.test("the meter fills from the left, and does not know who is down", () => {
  const state = led([], { role: "candidate", votes: { granted: ["S1", "S5"], refused: ["S2"] } });
  state.servers.S3.up = false;
  const slots = tallyAt("S1", vm, state)?.circles.flatMap((circle) => slotsOf(circle, "S1"));
  assert.deepEqual(slots?.map(({ id, stand }) => id || stand), ["S1", "S5", "wait", "wait", "no"]);
});

Deno.test("all strips show the same indices, and name a no-op", () => {
  const [size] = sizesFor(5, { lines: 2, hasStrip: true }, "normal");
  const state = led([1, 1, 1, 1]);
  const [noop, write] = stripColumns(state, size);
  assert.deepEqual([noop.labels.S1, write.labels.S1], ["no-op", "x=1"]);
  assert.deepEqual([1, 2].map((index) => lookAt(state.servers.S1, index)), ["committed", "stored"]);
  state.servers.S2.log = logOf(...Array(20).fill(1));
  const last = stripColumns(state, size).at(-1);
  assert.ok(last?.index === 21 && last.left + last.width <= size.tagWidth);
});

Deno.test("as one server sees it, only that server has a strip and a meter", () => {
  const seen = stateSeenBy(led([2, 1, 1, 1]), "S1", {});
  const tags = ["S1", "S2"].map((id) => tagOf(id, { ...vm, viewpoint: "S1" }, seen));
  assert.deepEqual(tags.map(({ log }) => log !== null), [true, false]);
  assert.deepEqual(tags.map(({ lines }) => lines.some(({ look }) => look === "meter")), [true, false]);
});

Deno.test("a tag has the commit index only while the table of logs is not on the screen", () => {
  const commits = [true, false].map((hasTable) =>
    tagOf("S1", vm, led([2, 1, 1, 1]), hasTable).lines.flatMap((line) => line.look === "commit" ? line.wordings : [])
  );
  assert.deepEqual(commits, [[], ["commit 1"]]);
});

Deno.test("no text is smaller than 11 px, or 18 px on the projector", () => {
  for (const [audience, least] of /** @type {const} */ ([["normal", 11], ["beginner", 11], ["projector", 18]])) {
    const sizes = sizesFor(9, { lines: 3, hasStrip: true }, audience);
    assert.equal(Math.min(...sizes.flatMap(({ fonts }) => Object.values(fonts))), least);
  }
});

Deno.test("a refusal is no longer shown once its candidate asks for votes in a later term", () => {
  const refusal = { kind: "VoteRefused", server: "S2", candidate: "S1", term: 4 };
  const steps =
    /** @type {ViewModel["steps"]} */ (/** @type {unknown} */ ([{ position: 1, events: [refusal], delta: {} }]));
  const refusedIn = (/** @type {number} */ term) =>
    refusedBy({ ...vm, steps, branch: "refusals", position: 1, state: led([], { role: "candidate", term }) }, "S2", 4)
      .ids;
  assert.deepEqual([4, 5].map(refusedIn), [["S1"], []]);
});
