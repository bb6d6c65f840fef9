// Link pairs, network partitions and majority tallies.

import assert from "node:assert/strict";
import { healAllScript } from "../../static/js/raft/healing.js";
import { groupsOf, pairsOf } from "../../static/js/raft/links.js";
import { election, holding } from "../../static/js/raft/quorum.js";
import { electionStory, initialState } from "./fixtures/cluster_story.js";

/** @import { Link } from "../../static/js/generated/state.js" */

/** @param {(link: Link) => Partial<Link>|null} change */
function withLinks(change) {
  const state = initialState();
  state.links = state.links.map((link) => ({ ...link, ...change(link) }));
  return state;
}

/**
 * @param {ReturnType<typeof initialState>} state
 * @param {string} id
 */
const lookOf = (state, id) => pairsOf(state).find((pair) => pair.id === id)?.look;

Deno.test("the two directions of a link combine into one appearance", () => {
  const state = withLinks(({ from, to }) => {
    const way = `${from}${to}`;
    if (way === "S1S2") return { up: false };
    if (way === "S1S3" || way === "S3S1") return { up: false };
    if (way === "S2S3") return { latency: [2_400_000, 2_400_000] };
    if (way === "S1S4") return { latency: [5_000, 5_000] };
    if (way === "S1S5") return { latency: [350_000, 350_000] };
    if (way === "S3S4") return { loss: 30 };
    if (way === "S4S5") return { latency: [200_000, 500_000], loss: 0 };
    return null;
  });
  assert.equal(lookOf(state, "S1-S2"), "oneway");
  assert.equal(lookOf(state, "S1-S3"), "cut");
  assert.equal(lookOf(state, "S2-S3"), "slow");
  assert.deepEqual([lookOf(state, "S1-S4"), lookOf(state, "S1-S5")], ["timed", "timed"]);
  assert.equal(lookOf(state, "S3-S4"), "lossy");
  assert.equal(lookOf(state, "S4-S5"), "up");
  assert.equal(pairsOf(state).length, 10);
  assert.equal(healAllScript({ steps: [], lesson: null }, state), "heal");
  assert.equal(healAllScript({ steps: [], lesson: null }, initialState()), "");
});

Deno.test("partitions are groups that no message can pass between, largest first", () => {
  const minority = new Set(["S1", "S2"]);
  const parted = withLinks(({ from, to }) => (minority.has(from) === minority.has(to) ? null : { up: false }));
  assert.deepEqual(groupsOf(parted), [["S3", "S4", "S5"], ["S1", "S2"]]);
  assert.deepEqual(groupsOf(initialState()).length, 1);
  const oneWay = withLinks(({ from, to }) => (minority.has(from) && !minority.has(to) ? { up: false } : null));
  assert.equal(groupsOf(oneWay).length, 1);
});

Deno.test("an open election has a tally with each voter's answer", () => {
  const { states } = electionStory();
  const question = election(states[2], "S5");
  assert.equal(question.kind, "vote");
  assert.equal(question.asker, "S5");
  assert.equal(question.decided, false);
  const [{ yes, needed, stands }] = question.circles;
  assert.deepEqual([yes, needed], [1, 3]);
  assert.deepEqual([...stands.values()], ["wait", "wait", "wait", "wait", "yes"]);
});

Deno.test("crashed and disconnected voters are unreachable", () => {
  const state = structuredClone(electionStory().states[2]);
  state.servers.S1.up = false;
  state.links = state.links.map((link) => (link.from === "S5" && link.to === "S2" ? { ...link, up: false } : link));
  const { circles } = election(state, "S5");
  assert.equal(circles[0].stands.get("S1"), "cut");
  assert.equal(circles[0].stands.get("S2"), "cut");
  assert.equal(circles[0].stands.get("S3"), "wait");
});

Deno.test("an uncommitted entry has an open tally, which remains after it commits", () => {
  const { states } = electionStory();
  const open = holding(states[7], "S5", 1);
  assert.deepEqual([open.kind, open.index, open.decided], ["index", 1, false]);
  const closed = holding(states[states.length - 1], "S5", 1);
  assert.deepEqual([closed.kind, closed.index, closed.decided], ["index", 1, true]);
  assert.equal(closed.circles[0].yes, 4);
});

Deno.test("a joint configuration needs both majorities", () => {
  const state = structuredClone(electionStory().states[2]);
  state.servers.S5.quorums = [{ voters: ["S3", "S4", "S5"], needed: 2 }, { voters: ["S1", "S2", "S5"], needed: 2 }];
  const { circles, decided } = election(state, "S5");
  assert.deepEqual(circles.map(({ needed }) => needed), [2, 2]);
  assert.equal(decided, false);
});

Deno.test("Heal all keeps the delays that the run was set up with", () => {
  const delay = (/** @type {Link} */ { from }, /** @type {string} */ to) =>
    [from, to].includes("S1") && ![from, to].includes("S5")
      ? { latency: /** @type {[number, number]} */ ([30, 30]) }
      : null;
  const start = withLinks((link) => delay(link, link.to));
  const vm = { steps: [], lesson: null, stateAt: () => start };
  assert.equal(healAllScript(vm, start), "");
  const cut = withLinks((link) => ({
    ...delay(link, link.to),
    up: !["S1S2", "S2S1", "S2S3"].includes(link.from + link.to),
  }));
  assert.equal(healAllScript(vm, cut), "heal S1-S2; heal S2-S3; link S1-S2 latency=30us");
});
