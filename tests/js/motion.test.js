// Message positions between steps: linear in simulated time, and without overlaps.

import assert from "node:assert/strict";
import { ringLayout } from "../../static/js/views/stage/layout.js";
import { flightPart, isFlow, placeMessages } from "../../static/js/views/stage/motion.js";
import { overlaps, touches } from "../../static/js/views/stage/geometry.js";
import { boxOf, spread } from "../../static/js/views/stage/spread.js";
import { describeMessage } from "../../static/js/views/stage/shapes.js";
import { wordingsOf } from "../../static/js/views/stage/wordings.js";
import { outcomesOf } from "../../static/js/raft/outcomes.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Entry, Message, Operation } from "../../static/js/generated/state.js" */

const ids = ["S1", "S2", "S3", "S4", "S5"];
const ring = { ...ringLayout(ids, [ids], { width: 800, height: 500 }), scale: 1 };

/**
 * @param {number} id
 * @param {string} from
 * @param {string} to
 * @param {number} sent_ms
 * @param {number|null} deliver_ms
 * @returns {Message}
 */
const message = (id, from, to, sent_ms, deliver_ms) => ({
  id,
  type: "RequestVote",
  from,
  to,
  term: 1,
  sent_at_us: sent_ms * 1000,
  deliver_at_us: deliver_ms === null ? null : deliver_ms * 1000,
  sent_at_position: 1,
});

/**
 * @param {Message[]} messages
 * @param {number} time_ms
 */
const placed = (messages, time_ms) => placeMessages({ ...initialState(), messages }, ring, time_ms * 1000);

Deno.test("a message shows a single short entry, or else its number of entries", () => {
  const put = (/** @type {string} */ key) => /** @type {Entry} */ ({
    index: 1,
    term: 1,
    kind: "command",
    data: { op: "put", key, value: "5" },
  });
  const cargo = (/** @type {Entry[]} */ ...entries) =>
    wordingsOf({ ...message(1, "S1", "S2", 0, 1), type: "AppendEntries", entries }, initialState()).join(" | ");
  assert.equal(cargo(put("x")), "Store x = 5 | x = 5");
  assert.equal(cargo(put("altitude")), "Store altitude = 5 | 1 entry");
  assert.equal(cargo({ index: 1, term: 1, kind: "noop", data: null }), "Store no-op | no-op");
  assert.equal(cargo(put("x"), put("y")), "Store 2 entries | 2 entries");
  assert.equal(cargo(), "");
});

Deno.test("a message's progress is proportional to its time in flight", () => {
  const one = message(1, "S1", "S2", 100, 300);
  assert.deepEqual([50, 100, 150, 300, 900].map((ms) => flightPart(one, ms * 1000)), [0, 0, 0.25, 1, 1]);
});

Deno.test("with reduced motion, a message has only five positions", () => {
  const state = { ...initialState(), messages: [message(1, "S1", "S2", 0, 1000)] };
  const parts = Array.from({ length: 101 }, (_, i) => placeMessages(state, ring, i * 10_000, true)[0].part);
  assert.deepEqual([...new Set(parts)], [0, 0.25, 0.5, 0.75, 1]);
});

Deno.test("messages in opposite directions pass each other on the right", () => {
  const [there, back] = placed([message(1, "S1", "S2", 0, 200), message(2, "S2", "S1", 0, 200)], 100);
  assert.equal(there.aside, 9);
  assert.equal(back.aside, 9);
  const [apart] = placed([message(1, "S1", "S2", 0, 200), message(2, "S2", "S1", 0, 200)], 10);
  assert.equal(apart.aside, 0);
});

Deno.test("messages in the same direction travel side by side", () => {
  const [one, two] = placed([message(1, "S1", "S2", 0, 200), message(2, "S1", "S2", 2, 202)], 100);
  assert.deepEqual([one.aside, two.aside], [9, -9]);
});

Deno.test("manually delivered messages queue at the sender, oldest first", () => {
  const parts = placed([1, 2, 3].map((id) => message(id, "S1", "S3", 0, null)), 5000).map(({ part }) => part);
  assert.ok(parts[0] > 0 && parts[0] < parts[1] && parts[1] < parts[2] && parts[2] < 1);
});

Deno.test("fast messages are drawn as a flow, but only during playback", () => {
  const state = initialState();
  assert.equal(isFlow(state, true, 1), false);
  assert.equal(isFlow(state, true, 10), true);
  assert.equal(isFlow(state, false, 10), false);
});

Deno.test("a message's term is written out only if it is older than the receiver's", () => {
  const state = initialState();
  state.servers.S3.term = 2;
  const [current, old] = ["S2", "S3"].map((to) => wordingsOf(message(1, "S1", to, 0, 1), state)[0]);
  assert.deepEqual([current, old], ["Vote for me?", "Vote for me? · term 1"]);
});

/**
 * @param {number} count
 * @param {number} height
 */
function broadcast(count, height) {
  const ids = Array.from({ length: count }, (_, at) => `S${at + 1}`);
  const messages = ids.slice(1).map((to, id) => message(id, "S1", to, 0, 100));
  return { messages, ring: ringLayout(ids, [ids], { width: 900, height }) };
}

const askForVotes = () => ["Vote for me?", "Vote?"];

Deno.test("the resting messages of a broadcast cover neither each other nor a label", () => {
  for (const count of [3, 5, 7]) {
    const { messages, ring } = broadcast(count, 330);
    const placed = placeMessages({ messages }, ring, 0);
    const label = boxOf({ ...placed[0], text: "label" }, ring);
    const boxes = [label, ...spread(placed, askForVotes, ring, [label], true).map((one) => boxOf(one, ring))];
    assert.deepEqual(boxes.filter((box, at) => boxes.slice(at + 1).some((other) => overlaps(box, other))), []);
  }
});

Deno.test("the words of a travelling broadcast never meet, and halfway one message has the long wording", () => {
  for (const count of [3, 5, 9]) {
    const { messages, ring } = broadcast(count, 700);
    const at = (/** @type {number} */ ms) =>
      spread(placeMessages({ messages }, ring, ms * 1000), askForVotes, ring, [], false);
    for (let ms = 0; ms <= 100; ms++) {
      const boxes = at(ms).filter(({ text }) => text).map((one) => boxOf(one, ring));
      assert.ok(boxes.every((box, i) => !boxes.slice(i + 1).some((other) => overlaps(box, other))));
      assert.ok(boxes.every((box) => ![...ring.spots.values()].some((spot) => touches(box, spot, ring.body))));
    }
    assert.deepEqual(at(50).map(({ text }) => text).sort(), ["Vote for me?", ...Array(count - 2).fill("Vote?")]);
  }
});

/**
 * @param {Partial<Operation>} fields
 * @returns {Operation}
 */
const operation = (fields) => ({
  serial: 1,
  op: "put",
  key: "x",
  value: "1",
  expected: null,
  read: null,
  to: null,
  invoked_at_us: 0,
  completed_at_us: 400_000,
  outcome: "ok",
  result: null,
  index: 2,
  server: "S5",
  redirects: 0,
  retries: 0,
  stale: false,
  ...fields,
});

Deno.test("outcomes are listed newest first, each with a kind and a description", () => {
  const state = initialState();
  const done = operation({ serial: 1, invoked_at_us: 0 });
  state.clients.c1 = {
    last: "pending",
    value: null,
    leader: "S5",
    operation: operation({ serial: 5, invoked_at_us: 5e6, completed_at_us: null, outcome: "pending", index: null }),
    recent: [
      operation({ serial: 4, op: "get", read: "local", result: null, invoked_at_us: 4e6, completed_at_us: 4e6 }),
      operation({ serial: 3, op: "cas", expected: "7", result: false, invoked_at_us: 3e6, completed_at_us: 3.1e6 }),
      operation({ serial: 2, outcome: "timeout", invoked_at_us: 1e6 }),
      // A read has no effect, so its timeout leaves nothing uncertain.
      operation({ serial: 6, op: "get", read: "index", outcome: "timeout", invoked_at_us: 0.9e6 }),
      done,
    ],
  };
  const told = outcomesOf(state, 9).map(({ kind, what, note }) => `${kind}: ${what}, ${note}`);
  assert.deepEqual(told, [
    "pend: x=1, waiting for S5",
    "read: x is none, 0.00 s",
    "differs: x, was not 7",
    "unk: x=1, outcome unknown",
    "unk: read x, no answer",
    "ok: x=1, index 2, 0.40 s",
  ]);
});

Deno.test("of two simultaneous requests, the first client's counts as older", () => {
  const state = initialState();
  for (const [client, value] of [["c1", "1"], ["c2", "2"]]) {
    state.clients[client] = {
      last: "ok",
      value: null,
      leader: "S5",
      operation: null,
      recent: [operation({ serial: 1, invoked_at_us: 5e6, value })],
    };
  }
  assert.deepEqual(outcomesOf(state, 9).map(({ client }) => client), ["c2", "c1"]);
});

Deno.test("a snapshot in flight is not named before the step's question is answered", () => {
  const named = (/** @type {boolean} */ awaitsAnswer) =>
    wordingsOf({ ...message(1, "S1", "S2", 0, 1), type: "InstallSnapshot" }, initialState(), { awaitsAnswer });
  assert.deepEqual([named(false), named(true)], [["Snapshot"], []]);
});

Deno.test("a label is true of every way in which its message can arise", () => {
  const says = (/** @type {object} */ fields) => {
    const whole = { ...message(1, "S2", "S1", 0, 1), type: "InstallSnapshotReply", ...fields };
    return [wordingsOf(whole, initialState())[0], describeMessage(whole)];
  };
  // The snapshot was installed, or the follower was ahead of it.
  assert.deepEqual(says({ installed: true, last_included_index: 3 }), ["I have up to 3", "I have up to 3"]);
  // The chunk was stored, or it was not the next one.
  assert.deepEqual(says({ installed: false, next_offset: 2 }), ["Send from pair 3", "Send from pair 3"]);
  // The leader's term is over, or the first chunk is missing.
  assert.deepEqual(says({ installed: false, next_offset: 0 }), ["Not installed", "Not installed"]);
  // These wait for the disk, and have no fields yet.
  assert.deepEqual(says({ id: -1, vote_granted: true }), ["OK", "OK"]);
  assert.equal(says({ id: -1, type: "ReadIndexReply", vote_granted: true })[0], "Yes");
  assert.deepEqual(says({ id: -1, type: "AppendEntries" }), [undefined, "waiting for the disk"]);
});
