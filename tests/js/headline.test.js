// The sentence that says what is going on, and the size of the log cells.

import assert from "node:assert/strict";
import { setPhrases } from "../../static/js/raft/phrases.js";
import { createNewsFinder } from "../../static/js/views/headline/news.js";
import { cellSize, MIN_WIDTHS } from "../../static/js/views/logs/cell_size.js";
import { initialState } from "./fixtures/cluster_story.js";
import { SENTENCES, withSentence } from "./fixtures/event_sentences.js";

/** @import { Entry, Event, Server, State, Step } from "../../static/js/generated/state.js" */

setPhrases(SENTENCES);

/** @type {Entry[]} */
const ENTRIES = [
  { index: 1, term: 2, kind: "noop", data: null },
  { index: 2, term: 2, kind: "command", data: { op: "put", key: "x", value: "3" } },
];

/**
 * @param {Record<string, Partial<Server>>} changes
 * @returns {State}
 */
function cluster(changes) {
  const state = initialState();
  for (const [id, change] of Object.entries(changes)) state.servers[id] = { ...state.servers[id], ...change };
  return state;
}

/** @type {Partial<Server>} */
const LEADER = {
  role: "leader",
  term: 2,
  own_match_index: 2,
  log: { snapshot: { index: 0, term: 0 }, entries: ENTRIES },
};
/** @type {Event} */
const WINS = { kind: "BecameLeader", server: "S2", term: 2, votes: ["S2", "S3", "S4"] };
/** @type {Event} */
const HEARTBEAT = {
  kind: "MessageDelivered",
  message: { id: 1, type: "AppendEntries", from: "S2", to: "S3", term: 2 },
};
/**
 * @param {string} server
 * @param {number} index
 * @returns {Event}
 */
const commits = (server, index) => ({ kind: "CommitAdvanced", server, old: index - 1, new: index });

/**
 * Return the news after some steps, each with one event or a change.
 * @param {(Event|Step["delta"])[]} events
 * @param {State} [state]
 */
function news(events, state = cluster({ S2: LEADER }), more = {}) {
  const steps = events.map((event, at) => /** @type {Step} */ ({
    position: at + 1,
    cause: { kind: "message", says: "" },
    ...("kind" in event ? { events: [withSentence(event)], delta: {} } : { events: [], delta: event }),
  }));
  const run = { branch: "main", steps, position: steps.length, state, origin: initialState(), stateAt: () => state };
  return createNewsFinder()({ ...run, ...more });
}

Deno.test("an election stays the news through heartbeats and the commit of its no-op", () => {
  assert.deepEqual(news([WINS, HEARTBEAT, commits("S2", 1), HEARTBEAT]), {
    says: "S2 won the election for term 2.",
    position: 1,
    alarming: false,
  });
});

Deno.test("the news names a leader that has not heard of its successor", () => {
  const state = cluster({ S1: { role: "leader", term: 1 }, S2: LEADER });
  assert.equal(news([WINS], state).says, "S2 won the election for term 2. S1 doesn't know yet.");
  assert.equal(news([WINS], state, { awaitsAnswer: true }).says, "S2 won the election for term 2.");
});

Deno.test("a commit is news when the leader decides it, and not again for each follower", () => {
  const { says, position } = news([WINS, commits("S2", 2), commits("S3", 2)]);
  assert.deepEqual([says, position], ["S2 committed x = 3.", 2]);
});

Deno.test("under a steady load, commits are routine", () => {
  assert.equal(news([WINS, { settings: { load: 5 } }, commits("S2", 2)]).position, 1);
});

Deno.test("after a rewind, the news is that of the playhead", () => {
  assert.equal(news([WINS, commits("S2", 2)], undefined, { position: 1 }).position, 1);
  assert.equal(news([HEARTBEAT], initialState()).says, "5 servers, and no leader yet.");
});

Deno.test("a beginner hears of a leader before terms are introduced", () => {
  assert.equal(news([WINS], undefined, { shown: new Set(["stage"]) }).says, "S2 is now the leader.");
});

Deno.test("a leader that a person has named has won no election", () => {
  const state = cluster({ S2: LEADER });
  state.settings = { ...state.settings, variant: ["operator_failover"] };
  assert.equal(news([WINS], state).says, "S2 is now the leader.");

  const violations = [{ property: "configuration", position: 1, time_us: 0, servers: [], says: "Too few votes." }];
  const steps = [{
    position: 1,
    cause: { kind: "timer", says: "" },
    events: [withSentence(WINS)],
    delta: { violations },
  }];
  assert.equal(news([WINS], state, { steps, origin: state }).says, "S2 is now the leader.");
  assert.equal(news([WINS], state, { steps }).says, "At 0.0 s, unlike Raft: Too few votes.");
});

Deno.test("a broken property is alarming news, unless it would answer the open question", () => {
  const violations = [{ property: "election_safety", position: 2, time_us: 0, servers: [], says: "Two leaders." }];
  assert.deepEqual(news([WINS, { violations }]), { says: "Safety broken: Two leaders.", position: 2, alarming: true });
  assert.equal(news([WINS, { violations }], undefined, { awaitsAnswer: true }).position, 1);
});

Deno.test("a retry is announced when a leader takes it", () => {
  /** @type {Event[]} */
  const events = [
    { kind: "ClientRetried", client: "c1", server: "S2" },
    { kind: "EntriesAppended", server: "S2", first_index: 2, last_index: 2, term: 2 },
  ];
  const steps = [{ position: 1, cause: { kind: "client", says: "" }, events, delta: {} }];
  assert.equal(
    news([], undefined, { steps, position: 1 }).says,
    "The client retries and sends x = 3 to S2.",
  );
  assert.equal(news([WINS, events[0]]).position, 1);
});

Deno.test("a retry that finds no leader is announced while there is one", () => {
  const saysWhen = (/** @type {string} */ verdict) => {
    const waiting = { clients: { c1: { operation: { server: "S1" } } }, status: { availability: { verdict } } };
    const stateAt = () => ({ ...cluster({ S2: LEADER }), ...waiting });
    return news([WINS, { kind: "ClientRetried", client: "c1", server: "S3" }], undefined, { stateAt }).says;
  };
  assert.equal(saysWhen("commits"), "The client got no answer from S1 and tries S3.");
  assert.equal(saysWhen("elects"), "S2 won the election for term 2.");
});

Deno.test("the repeated elections of a candidate do not drown what the leader does", () => {
  /**
   * @param {number} term
   * @returns {Event}
   */
  const stands = (term) => ({ kind: "ElectionStarted", server: "S5", term });
  assert.equal(news([WINS, stands(3), stands(4), commits("S2", 2), stands(5)]).says, "S2 committed x = 3.");
  const later = cluster({ S2: LEADER, S5: { role: "candidate", term: 5 } });
  assert.equal(news([WINS, stands(3), stands(4), stands(5)], later).says, "S5 keeps asking for votes.");
  assert.equal(news([stands(3), stands(4), stands(5)]).says, "Nobody has won term 4. S5 asks for votes in term 5.");
});

Deno.test("a refusal is news only until its election is decided", () => {
  /** @type {Event} */
  const refusal = { kind: "VoteRefused", server: "S3", candidate: "S5", term: 2 };
  assert.equal(news([refusal]).position, 1);
  assert.equal(news([WINS, refusal]).says, "S2 won the election for term 2.");
});

Deno.test("refused entries are news only until the follower's log changes", () => {
  const behind = cluster({ S1: LEADER });
  /** @type {Event} */
  const refused = { kind: "EntriesRejected", server: "S2", leader: "S1", prev_log_index: 2, prev_log_term: 2 };
  const steps = [refused, HEARTBEAT].map((event, at) => /** @type {Step} */ ({
    position: at + 1,
    cause: { kind: "message", says: "", message: { id: 1, type: "AppendEntries", from: "S1", to: "S2", term: 2 } },
    events: [withSentence(event)],
    delta: {},
  }));
  const find = createNewsFinder();
  const run = { branch: "main", steps, origin: behind, stateAt: () => behind };
  assert.match(find({ ...run, position: 1, state: behind }).says, /refused/);
  const repaired = cluster({ S1: LEADER, S2: { log: LEADER.log } });
  assert.doesNotMatch(find({ ...run, position: 2, state: repaired }).says, /refused/);
});

Deno.test("a pre-vote is news only until its server is a follower again", () => {
  /** @type {Event} */
  const asks = { kind: "PreVoteStarted", server: "S3", term: 3 };
  assert.match(news([WINS, asks], cluster({ S2: LEADER, S3: { role: "pre_candidate" } })).says, /could win/);
  assert.equal(news([WINS, asks]).says, "S2 won the election for term 2.");
});

Deno.test("a discarded command that the leader has too is not announced as discarded", () => {
  /** @type {Event} */
  const truncated = { kind: "EntriesTruncated", server: "S1", first_index: 2, last_index: 2 };
  const before = cluster({ S1: { log: LEADER.log } });
  const withEntries = (/** @type {Entry[]} */ entries) =>
    cluster({ S1: { log: { snapshot: { index: 0, term: 0 }, entries } } });
  const says = (/** @type {State} */ after) =>
    news([truncated], after, { stateAt: (/** @type {number} */ position) => position === 0 ? before : after }).says;
  assert.match(says(withEntries([ENTRIES[0]])), /^S1 discarded /);
  assert.equal(
    says(withEntries([ENTRIES[0], { ...ENTRIES[1], term: 3 }])),
    "S1 replaced its entry 2 with the leader's.",
  );
});

Deno.test("a vote that comes too late is news", () => {
  /** @type {Event[]} */
  const events = [
    { kind: "TermChanged", server: "S2", old: 1, new: 2 },
    { kind: "MessageDelivered", message: { id: 1, type: "RequestVoteReply", from: "S3", to: "S2", term: 1 } },
  ];
  assert.equal(news(events).says, "S3's vote for term 1 comes too late: S2 is in term 2.");
});

Deno.test("while the user steps by hand, every step has a sentence with its reason", () => {
  const message = { id: 1, type: "AppendEntries", from: "S1", to: "S2", term: 1 };
  const detail = { key: "objections.old_term", values: { server: "S2", term: 2 } };
  const events = [withSentence({ kind: "EntriesRejected", server: "S2", leader: "S1", detail })];
  const steps = [{ position: 1, cause: { kind: "message", says: "", message }, events, delta: {} }];
  assert.equal(
    news([], undefined, { steps, position: 1, stepping: true }).says,
    "S2 refused S1's entries. S2 is already in term 2.",
  );
  /** @type {Event} */
  const vote = { kind: "VoteGranted", server: "S3", candidate: "S2", term: 2 };
  assert.equal(news([WINS, vote]).position, 1);
  assert.match(news([WINS, vote], undefined, { stepping: true }).says, /^S3 voted for S2/);
});

Deno.test("cells shrink as the logs grow, and lose their commands only in a figure about terms", () => {
  const space = {
    room: 376,
    rowHeight: 58,
    scale: 1,
    labels: MIN_WIDTHS,
    size: /** @type {const} */ ("command"),
    prefersTerms: false,
  };
  assert.deepEqual([5, 9, 40].map((columns) => cellSize({ ...space, columns }).look), ["wide", "narrow", "narrow"]);
  const figure = cellSize({ ...space, columns: 13, prefersTerms: true });
  assert.equal(figure.look, "term");
  assert.ok(figure.width * 12 <= space.room);
});
