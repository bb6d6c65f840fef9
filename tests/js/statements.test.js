// The lab's statements about commits, requests and messages.

import assert from "node:assert/strict";
import { describeAvailability } from "../../static/js/raft/availability_sentences.js";
import { holding } from "../../static/js/raft/quorum.js";
import { outcomesOf } from "../../static/js/raft/outcomes.js";
import { describeNextCommit, describeQuorums } from "../../static/js/raft/quorum_sentences.js";
import { fieldsOf } from "../../static/js/views/inspector/message_card.js";
import { countWordings } from "../../static/js/views/stage/meter_model.js";
import { electionStory } from "./fixtures/cluster_story.js";

/**
 * Return a state in which S5 leads term 8 and S4 has all of its entries.
 * @param {number[]} terms
 * @param {number} blocked_entries
 */
function leading(terms, blocked_entries) {
  const state = structuredClone(electionStory().states[7]);
  const entries = terms.map((term, i) => ({ index: i + 1, term, kind: "noop", data: null }));
  const progress = { S4: { match_index: terms.length } };
  Object.assign(state.servers.S5, {
    term: 8,
    log: { snapshot: { index: 0, term: 0 }, entries },
    own_match_index: terms.length,
    blocked_entries,
    progress,
  });
  return state;
}

Deno.test("an entry of an old term points to the entry that commits it", () => {
  const old = "Entry 1 is from term 4, so counting its copies can't commit it.";
  assert.equal(
    describeNextCommit(leading([4, 4, 8], 2), "S5"),
    `${old} It commits together with entry 3. Entry 3 is known to be on S4 and S5. One more copy will commit it.`,
  );
  assert.equal(describeNextCommit(leading([4, 4], 2), "S5"), `${old} The log has no entry from term 8 yet.`);
});

Deno.test("a joint configuration is counted in both groups", () => {
  const state = leading([8], 0);
  const quorums = state.servers.S5.quorums = [{ voters: ["S1", "S2", "S5"], needed: 2 }, {
    voters: ["S3", "S4", "S5"],
    needed: 2,
  }];
  assert.match(describeNextCommit(state, "S5"), /each group of voters: old 1 of 3, need 2; new 2 of 3, need 2\.$/);
  assert.equal(describeQuorums(quorums), "Joint: 2 of 3 old and 2 of 3 new voters");
  assert.deepEqual(countWordings(holding(state, "S5", 1), false), [
    "S5 counts 1 of 3 old and 2 of 3 new voters, needs 2 old and 2 new",
    "old 1/3, new 2/3",
  ]);
});

Deno.test("a stuck joint configuration names only the voters of which too few are up", () => {
  const state = leading([8], 0);
  state.servers.S5.quorums = [{ voters: ["S1", "S2", "S5"], needed: 2 }, { voters: ["S3", "S4", "S5"], needed: 2 }];
  const availability = { verdict: "stuck", informed: "S5", group: [], obstacle: "down", may_have_leader: true };
  Object.assign(state, { status: { availability, removed: [], leaders: {}, working: [] } });
  const without = (/** @type {string[]} */ ...down) => {
    for (const [id, server] of Object.entries(state.servers)) server.up = !down.includes(id);
    return describeAvailability(state).says.split(". ")[0];
  };
  assert.equal(without("S3", "S4"), "Only 1 of 3 new voters is up, and a majority is 2");
  assert.equal(without("S1", "S2"), "Only 1 of 3 old voters is up, and a majority is 2");
  assert.match(without("S1", "S2", "S3", "S4"), /a majority is 2 old and 2 new$/);
});

/**
 * Return the client strip's entry and the narration for a completed operation.
 * @param {object} fields
 */
function completed(fields) {
  const operation = {
    serial: 1,
    op: "get",
    key: "x",
    read: "local",
    invoked_at_us: 0,
    completed_at_us: 9,
    outcome: "ok",
    result: "1",
    stale: false,
    ...fields,
  };
  const state = /** @type {any} */ ({ clients: { c1: { operation, recent: [operation] } }, servers: {} });
  return outcomesOf(state, 1)[0];
}

Deno.test("only the status marks a read as stale, and only a write that timed out may still take effect", () => {
  assert.equal(completed({}).kind, "read");
  assert.equal(completed({ stale: true }).kind, "read");
  assert.notEqual(completed({ outcome: "timeout" }).note, completed({ outcome: "timeout", op: "put" }).note);
});

Deno.test("a message's fields have the names and the order of Figure 2", () => {
  const request = {
    type: "AppendEntries",
    from: "S1",
    to: "S2",
    term: 8,
    prev_log_index: 10,
    prev_log_term: 6,
    entries: [],
    leader_commit: 3,
    round: 2,
  };
  assert.deepEqual(fieldsOf(request), {
    paper: [["term", "8"], ["leaderId", "S1"], ["prevLogIndex", "10"], ["prevLogTerm", "6"], [
      "entries",
      "none (a heartbeat)",
    ], ["leaderCommit", "3"]],
    added: [["round", "2"]],
  });
  assert.deepEqual(fieldsOf({ type: "RequestVoteReply", from: "S2", to: "S1", term: 8, vote_granted: false }).paper, [[
    "term",
    "8",
  ], ["voteGranted", "false"]]);
  assert.deepEqual(fieldsOf({ type: "TimeoutNow", from: "S2", to: "S1", term: 8 }), {
    paper: [["term", "8"]],
    added: [],
  });
});

Deno.test("a program's reply lists no field that only the simulator has", () => {
  const filled = { prev_log_index: 0, conflict_term: 0, conflict_index: 0, round: 0 };
  const reply = { type: "AppendEntriesReply", from: "S2", to: "S1", term: 8, success: true, match_index: 3, ...filled };
  assert.deepEqual(fieldsOf(reply, true), {
    paper: [["term", "8"], ["success", "true"]],
    added: [["matchIndex", "3"]],
  });
  assert.deepEqual(fieldsOf({ ...reply, success: false }, true).added, []);
});
