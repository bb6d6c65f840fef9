// The clients on the stage: which ones are shown, what they were told, and where their wires run.

import assert from "node:assert/strict";
import { activeClients, stepStart } from "../../static/js/views/stage/client_model.js";
import { routeWire } from "../../static/js/views/stage/client_route.js";
import { harmsIn } from "../../static/js/raft/harm.js";
import { outcomesOf } from "../../static/js/raft/outcomes.js";
import { describeAnswer } from "../../static/js/views/client/outcomes.js";
import { ringLayout } from "../../static/js/views/stage/layout.js";
import { distance, shifted } from "../../static/js/views/stage/geometry.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Operation, State } from "../../static/js/generated/state.js" */

const PENDING = {
  serial: 1,
  op: "put",
  key: "x",
  value: "1",
  invoked_at_us: 0,
  completed_at_us: null,
  outcome: "pending",
  index: null,
  server: "S1",
  redirects: 0,
};

/**
 * @param {Record<string, Partial<Operation>>} operations
 * @returns {State}
 */
function stateWith(operations) {
  const clients = Object.entries(operations).map((
    [name, fields],
  ) => [name, { operation: { ...PENDING, ...fields }, recent: [] }]);
  return { ...initialState(), clients: Object.fromEntries(clients) };
}

/** @param {State} state */
const answerIn = (state) => describeAnswer(outcomesOf(state, 1)[0], state);

Deno.test("the list states the reply, and its arrow returns only if there was one", () => {
  /** @type {[Partial<Operation>, string, boolean][]} */
  const cases = [
    [{}, "waiting for S1", false],
    [{ server: null }, "waits", false],
    [{ redirects: 1, server: "S2", index: 1 }, "waiting for S2", false],
    [{ outcome: "timeout", completed_at_us: 0 }, "no answer", false],
    [{ outcome: "refused", completed_at_us: 0 }, "refused", true],
    [{ outcome: "ok", completed_at_us: 0 }, "OK", true],
    [{ outcome: "ok", completed_at_us: 0, op: "get", result: "7" }, "7", true],
  ];
  for (const [operation, ...expected] of cases) {
    const state = stateWith({ c1: operation });
    assert.deepEqual([answerIn(state), activeClients(state, 0)[0].isAnswered], expected);
  }
  const state = stateWith({ c1: { outcome: "ok", completed_at_us: 0, op: "get", result: "7" } });
  state.status =
    /** @type {any} */ ({ wrong_answers: [{ client: "c1", serial: PENDING.serial, kind: "stale", indices: [] }] });
  assert.deepEqual([answerIn(state), activeClients(state, 0)[0].isAnswered], ["7, stale", true]);
});

Deno.test("of two confirmed writes at one index, the harm is the loss of the one that the newest leader lacks", () => {
  const done = { outcome: /** @type {const} */ ("ok"), completed_at_us: 9, index: 2 };
  const state = stateWith({ c1: { ...done, value: "2" }, c2: { ...done, value: "3", invoked_at_us: 5 } });
  const { S1, S2 } = state.servers;
  state.servers = { ...state.servers, S1: { ...S1, role: "leader", term: 1 }, S2: { ...S2, role: "leader", term: 2 } };
  const lost = (/** @type {string} */ client, /** @type {string} */ kind, /** @type {string[]} */ [holder, other]) => (
    { client, serial: 1, kind, indices: [2], servers: [other], holders: [holder], replaced_on: [other] }
  );
  const answers = [lost("c1", "gone", ["S1", "S2"]), { ...lost("c2", "disputed", ["S2", "S1"]), will_stay: true }];
  state.status = /** @type {any} */ ({ wrong_answers: answers });
  const [{ outcome, wrong }] = harmsIn(state);
  assert.deepEqual([outcome.client, Object.keys(wrong)], ["c1", ["S2"]]);
});

Deno.test("old replies and the background load are not shown, and at most three clients are", () => {
  const ids = (/** @type {State} */ state, time_us = 0) => activeClients(state, time_us).map(({ id }) => id);
  const state = stateWith({ c1: { outcome: "ok", completed_at_us: 0 }, c2: {}, c901: {} });
  assert.deepEqual(ids(state), ["c1", "c2"]);
  assert.deepEqual(ids(state, state.settings.election_timeout[1] + 1), ["c2"]);
  assert.deepEqual(ids(stateWith({ c1: { invoked_at_us: 1 }, c2: {}, c3: {}, c4: {} }), 1), ["c3", "c4", "c1"]);
});

Deno.test("the replies of an earlier lesson step go with the first action of the next", () => {
  const done = { outcome: /** @type {const} */ ("ok"), completed_at_us: 0 };
  const earlier = stateWith({ c1: done, c2: {}, c3: done });
  const now = stateWith({ c1: done, c2: done, c3: { ...done, serial: 2 } });
  const ids = (/** @type {number} */ actedAt, /** @type {number} */ position) => {
    const start = stepStart({
      began: [0, 10],
      actedAt,
      position,
      stateAt: (at) => at === 10 ? earlier : stateWith({}),
    });
    return activeClients(now, 0, start).map(({ id }) => id);
  };
  assert.deepEqual(ids(11, 14), ["c2", "c3"]);
  // The last action of the first step plays on, and the user rewinds to before the new action.
  assert.deepEqual([ids(4, 14), ids(11, 10)], [["c1", "c2", "c3"], ["c1", "c2", "c3"]]);
});

Deno.test("a wire reaches its server without passing behind another", () => {
  for (const [width, height] of [[960, 700], [560, 540], [908, 272], [390, 380]]) {
    for (const count of [3, 5]) {
      const ids = Array.from({ length: count }, (_, i) => `S${i + 1}`);
      const ring = ringLayout(ids, [ids], { width, height });
      const spots = [...ring.spots.values()];
      const tags = spots.map((spot) => shifted(spot.tag, spot));
      for (const spot of spots) {
        const figure = { left: width / 2 - 180, right: width / 2 + 180, top: height, bottom: height + 60 };
        const route = routeWire(figure, spot, tags, ring);
        assert.ok(distance(route[route.length - 1], spot) < ring.timer + 5);
        const isClear = route.every((point) => spots.every((other) => distance(point, other) > ring.body));
        assert.ok(isClear, `${spot.id} of ${count} at ${width}x${height}`);
      }
    }
  }
});

Deno.test("a client is redirected only to a server that another one takes for the leader", () => {
  const state = stateWith({ c1: { server: "S2", redirects: 1 } });
  state.servers.S2.up = false;
  assert.equal(answerIn(state), "waiting for S2");
  state.servers.S1.leader_id = "S2";
  assert.equal(answerIn(state), "redirected to S2");
});
