// The views of a lesson step, what it points at, the bar of actions, and the marks that tell terms and broken promises apart.

import assert from "node:assert/strict";
import { clusterMenu } from "../../static/js/input/cluster_menus.js";
import { layoutOf } from "../../static/js/state/layout.js";
import { pointedEntries, serversNamedIn } from "../../static/js/views/pointing.js";
import { separateHues, TermHues } from "../../static/js/views/term_colours.js";
import { electionStory, initialState } from "./fixtures/cluster_story.js";

/** @import { Entry, Event, State, Step } from "../../static/js/generated/state.js" */
/** @import { ClusterMenu, ViewModel } from "../../static/js/types/view.js" */

/** @param {string[]} views */
const layout = (views, more = {}, state = /** @type {any} */ (null)) =>
  layoutOf({
    needs: { step: "a", views, targets: [] },
    opened: [],
    closed: [],
    shown: null,
    full: false,
    view: "ring",
    projector: false,
    recorded: null,
    ...more,
  }, state);

Deno.test("a step folds the panels that it does not need, unless the user has opened them", () => {
  assert.deepEqual(layout(["metrics", "spacetime"])?.folded, ["actions", "clients", "logs", "timeline"]);
  assert.deepEqual(layout(["stage"], { opened: ["logs", "inspector"] })?.folded, ["actions", "clients", "timeline"]);
});

Deno.test("a projector and a recording always show the cluster and the logs", () => {
  for (const more of [{ projector: true }, { recorded: {} }]) {
    assert.deepEqual(layout(["metrics"], more).folded.filter((panel) => ["stage", "logs"].includes(panel)), []);
  }
});

Deno.test("the sandbox opens the timeline and the inspector on request, and the full view opens everything", () => {
  assert.deepEqual(layout([], { needs: null }).folded, ["timeline", "inspector"]);
  assert.deepEqual(layout([], { needs: null, full: true }).folded, []);
  assert.deepEqual(layout([], { needs: null, full: true, closed: ["inspector"] }).folded, ["inspector"]);
});

Deno.test("the main panel is the first one that is more than a strip", () => {
  assert.equal(layout(["timeline", "logs", "stage"])?.main, "logs");
  assert.equal(layout(["clients"])?.main, "stage");
  const { main, picture } = layout(["waterfall", "stage"]) ?? {};
  assert.deepEqual([main, picture], ["picture", "waterfall"]);
});

Deno.test("the cluster stands in for the waterfall until the first write has taken some time", () => {
  const state = (/** @type {number} */ time_us) => ({
    time_us,
    servers: {},
    clients: { c1: { operation: { invoked_at_us: 5 }, recent: [] } },
  });
  const mains = [5, 6].map((time_us) => layout(["waterfall", "stage"], {}, state(time_us))?.main);
  assert.deepEqual(mains, ["stage", "picture"]);
});

Deno.test("a text points at the one or two servers that it names", () => {
  assert.deepEqual(serversNamedIn("S4's timer runs out. Will S2 vote for S4?"), ["S4", "S2"]);
  assert.deepEqual(serversNamedIn("S1, S2 and S3 are down."), []);
});

Deno.test("entries are pointed at in one log, the leader's, or all", () => {
  const targets = ["S2", "S1:4..6", "leader:9", "all:2"];
  assert.deepEqual(pointedEntries(targets, "S1", "S2"), [[4, 6], [2, 2]]);
  assert.deepEqual(pointedEntries(targets, "S2", "S2"), [[9, 9], [2, 2]]);
});

/**
 * @param {ClusterMenu} name
 * @param {State} state
 */
const items = (name, state) =>
  clusterMenu(name, /** @type {ViewModel} */ (/** @type {unknown} */ ({ state, names: {} })))?.groups.flat() ?? [];

Deno.test("the membership can be changed only while there is a leader", () => {
  assert.ok(items("seat", initialState()).every(({ why }) => why === "There is no leader to ask"));
  const offered = items("seat", /** @type {State} */ (electionStory().states.at(-1))).filter(({ why }) => !why);
  assert.deepEqual(offered.slice(0, 2).map(({ script }) => script), ["add S6", "add S6 as=learner"]);
});

/**
 * @param {string} server
 * @param {number} term
 * @returns {{events: Event[]}}
 */
const stands = (server, term) => ({ events: [{ kind: "ElectionStarted", server, term }] });
/**
 * @param {string} server
 * @param {number} term
 * @returns {{events: Event[]}}
 */
const wins = (server, term) => ({ events: [{ kind: "BecameLeader", server, term, votes: [] }] });

Deno.test("the terms of the last ten leaders, whose entries stand side by side, never share a colour", () => {
  const terms = new TermHues(null);
  for (let term = 1; term <= 30; term++) for (const step of [stands, wins]) terms.take(step("S1", term));
  const hues = [...terms.hues.values()];
  assert.deepEqual(hues.slice(0, 6), [1, 2, 3, 4, 5, 6]);
  for (let at = 0; at + 10 <= hues.length; at++) assert.equal(new Set(hues.slice(at, at + 10)).size, 10);
});

Deno.test("however many elections fail, a new term differs from the old leader's and from the term before it", () => {
  const terms = new TermHues(null);
  for (const step of [stands, wins]) terms.take(step("S1", 1));
  for (let term = 2; term <= 40; term++) {
    terms.take(stands("S3", term));
    assert.ok(![1, term - 1].some((other) => terms.hues.get(other) === terms.hues.get(term)), `term ${term}`);
  }
});

Deno.test("two sides that count their terms at different speeds never share a colour", () => {
  const terms = new TermHues(null);
  for (const step of [stands, wins]) terms.take(step("S1", 1));
  for (let term = 2; term <= 30; term++) terms.take(stands("S3", term));
  for (let fast = 3; fast <= 30; fast++) {
    for (let slow = 2; slow < fast; slow++) {
      separateHues(terms.hues, [1], [fast], [1]);
      const kept = terms.hues.get(fast);
      separateHues(terms.hues, [1, fast], [slow], [1]);
      assert.equal(new Set([1, slow, fast].map((term) => terms.hues.get(term))).size, 3, `${slow} and ${fast}`);
      assert.equal(terms.hues.get(fast), kept);
    }
  }
});
