// The columns of voters in the table of logs, and the spellings in its cells.

import assert from "node:assert/strict";
import { statusOf } from "../../static/js/raft/status.js";
import { needsVoters } from "../../static/js/state/layout.js";
import { spaced } from "../../static/js/raft/commands.js";
import { setCommitted } from "../../static/js/raft/committed.js";
import { changeInProgress } from "../../static/js/raft/members.js";
import { spell } from "../../static/js/views/logs/spelling.js";
import { describeMark } from "../../static/js/views/logs/voter_marks.js";
import { voterTable } from "../../static/js/views/logs/voters_model.js";
import { stateSeenBy } from "../../static/js/views/viewpoint/knowledge.js";
import { initialState } from "./fixtures/cluster_story.js";

/** @import { Configuration, Entry, Server, State } from "../../static/js/generated/state.js" */
/** @import { ViewModel } from "../../static/js/types/view.js" */

/** @param {string} digits such as "123" for S1, S2 and S3 */
const ids = (digits) => [...digits].map((digit) => `S${digit}`);

/**
 * @param {string} voters
 * @param {string} [outgoing]
 * @param {string} [learners]
 * @returns {Configuration}
 */
const members = (voters, outgoing = "", learners = "") => ({
  voters: ids(voters),
  outgoing_voters: ids(outgoing),
  learners: ids(learners),
});

const [OLD, JOINT, NEW] = [members("123"), members("345", "123"), members("345")];

/**
 * Return the fields of a server whose log has these configurations, and which uses the last one.
 * @param {...Configuration} all
 */
function using(...all) {
  const configuration = all[all.length - 1];
  const entries =
    /** @type {Entry[]} */ (all.map((data, i) => ({ index: i + 1, term: 1, kind: "configuration", data })));
  const quorums = [configuration.outgoing_voters, configuration.voters].filter(({ length }) => length > 0)
    .map((voters) => ({ voters, needed: Math.floor(voters.length / 2) + 1 }));
  return { term: 1, configuration, quorums, log: { snapshot: { index: 0, term: 0 }, entries } };
}

/**
 * Return the fields of a leader that has counted some followers' copies of an index.
 * @param {number} index
 * @param {string} followers
 */
const leading = (index, followers) => /** @type {Partial<Server>} */ ({
  role: "leader",
  own_match_index: index,
  commit_index: index - 1,
  progress: Object.fromEntries(ids(followers).map((id) => [id, { match_index: index, next_index: index + 1 }])),
});

/**
 * @param {Partial<Server>} usual
 * @param {Record<string, Partial<Server>>} [special]
 * @returns {State}
 */
function cluster(usual, special = {}) {
  const state = initialState();
  const servers = Object.entries(state.servers).map(([id, server]) => [id, { ...server, ...usual, ...special[id] }]);
  return { ...state, servers: Object.fromEntries(servers) };
}

/**
 * @param {State} state
 * @param {object} [more]
 */
function tableOf(state, more = {}) {
  const vm = { state, names: {}, lesson: null, steps: [], time_us: 0, full: true, ...more };
  return voterTable(/** @type {ViewModel} */ (/** @type {unknown} */ (vm)), state);
}

const SIGNS = { counted: "✓", refused: "✕", waiting: "?", voter: "v", learner: "l" };

/**
 * Return each group of voters as one line, with a sign for each server from S1 to S5.
 * @param {State} state
 * @param {object} [more]
 */
const lines = (state, more) =>
  tableOf(state, more).columns.flatMap(({ name, groups }) =>
    groups.map(({ label, marks, count, verdict }) =>
      [name, label, ids("12345").map((id) => SIGNS[marks[id]] ?? "-").join(""), count, verdict].filter(Boolean).join(
        " ",
      )
    )
  );

/**
 * Return each column's index and users.
 * @param {State} state
 * @param {object} [more]
 */
const usersOf = (state, more) => tableOf(state, more).columns.map(({ entry, users }) => `${entry?.index}: ${users}`);

const waiting = () => cluster(using(OLD, JOINT), { S1: leading(2, "24") });

Deno.test("one configuration has a column only with a learner, or if the members are a subject", () => {
  assert.deepEqual(lines(cluster({ ...using(OLD), commit_index: 1 })), []);
  assert.deepEqual(lines(cluster(using(OLD)), { pinned: ["members"] }), ["config vvv-- 3 voters needs 2"]);
  const learning = cluster(using(members("123", "", "4")), { S1: leading(1, "4") });
  assert.deepEqual(lines(learning), ["config ✓??l- 1 of 3 1 short"]);
});

Deno.test("a joint configuration ticks the copies that the leader has counted, not all that exist", () => {
  assert.deepEqual(lines(waiting()), ["joint old ✓✓?-- 2 of 3 enough", "joint new --?✓? 1 of 3 1 short"]);
  const { headings, columns: [joint] } = tableOf(waiting());
  assert.deepEqual(headings, [{ term: 1, text: "Copies of entry 2 counted by S1" }]);
  assert.deepEqual(ids("234").map((id) => describeMark(joint, joint.groups[0], id)), [
    "joint old: counted by S1",
    "joint old: not yet counted by S1",
    "joint old: not one of them",
  ]);
});

Deno.test("a candidate's columns have the votes that were granted and refused", () => {
  const votes = { granted: ids("23"), refused: ids("4") };
  const state = cluster(using(OLD, JOINT), { S2: { role: "candidate", term: 2, voted_for: "S2", votes } });
  assert.deepEqual(lines(state), ["joint old ?✓✓-- 2 of 3 enough", "joint new --✓✕? 1 of 3 1 short"]);
  assert.equal(tableOf(state).headings[0].text, "Votes counted by S2");
});

Deno.test("without a leader or a candidate, the columns say who the voters are", () => {
  const state = cluster(using(OLD, JOINT));
  assert.deepEqual(lines(state), ["joint old vvv-- 3 voters needs 2", "joint new --vvv 3 voters needs 2"]);
  assert.deepEqual(tableOf(state).headings, []);
});

Deno.test("the voters that only followers still use are on the left, with their users", () => {
  const grown = using(OLD, members("1234"));
  const state = cluster(grown, { S1: leading(2, "4"), S2: using(OLD), S3: using(OLD) });
  assert.deepEqual(lines(state), ["config vvv-- 3 voters needs 2", "+S4 ✓??✓- 2 of 4 1 short"]);
  assert.deepEqual(usersOf(state), ["1: S2,S3", "2: S1,S4,S5"]);
  assert.deepEqual(tableOf(state).notes, []);
});

Deno.test("candidates with the same configuration share its column", () => {
  const standing = { ...using(OLD, JOINT), role: /** @type {const} */ ("candidate"), term: 2 };
  const state = cluster(using(OLD, JOINT, NEW), { S1: standing, S2: standing });
  assert.deepEqual(usersOf(state), ["2: S1,S2", "3: S3,S4,S5"]);
  assert.deepEqual(tableOf(state).columns.map(({ name }) => name), ["joint", "C-new"]);
});

Deno.test("a change is in progress until its last entry is committed, also while nobody leads", () => {
  const leaderless = (/** @type {Partial<Server>} */ newest) => cluster(using(OLD, JOINT), { S3: newest });
  assert.deepEqual(changeInProgress(leaderless({})), { added: ids("45"), removed: ids("12") });
  const state = leaderless(using(OLD, JOINT, NEW));
  assert.ok(changeInProgress(state));
  assert.equal(changeInProgress(leaderless({ ...using(OLD, JOINT, NEW), commit_index: 3 })), null);
  setCommitted(state, { index: 3, entries: state.servers.S3.log.entries, repeats: {}, configuration: OLD });
  assert.equal(changeInProgress(state), null);
});

Deno.test("two leaders that disagree each have a column, the older configuration first", () => {
  const state = cluster(using(OLD, members("12345")), {
    S1: { ...leading(2, "45"), commit_index: 2 },
    S2: using(OLD),
    S3: { ...using(OLD), ...leading(1, "2"), commit_index: 1, term: 2 },
  });
  assert.deepEqual(lines(state), ["config ?✓✓-- 2 of 3 enough", "C-new ✓??✓✓ 3 of 5 enough"]);
});

Deno.test("a note names the voters that keep a side from its majority", () => {
  const state = cluster(using(OLD, JOINT), { S1: leading(2, "45"), S2: using(OLD), S3: using(OLD) });
  const isLeft = (/** @type {string} */ id) => ids("23").includes(id);
  state.links = state.links.map((link) => ({ ...link, up: isLeft(link.from) === isLeft(link.to) }));
  state.status = { ...statusOf(state), unreached: { S1: ["S2", "S3"] } };
  assert.equal(tableOf(state).notes.at(-1), "S1 can't reach S2 and S3.");
  assert.equal(tableOf(state, { awaitsAnswer: true }).notes.length, 0);
});

Deno.test("copies of an entry from an old term are never called enough", () => {
  const state = cluster(using(OLD, JOINT), { S1: { ...leading(2, "2345"), term: 3, blocked_entries: 1 } });
  assert.deepEqual(tableOf(state).columns[0].groups.map(({ verdict }) => verdict), ["old term", "old term"]);
});

Deno.test("an unanswered question hides the verdicts, and an open one hides which configuration counts", () => {
  assert.deepEqual(lines(waiting(), { awaitsAnswer: true }), ["joint old ✓✓?-- 2 of 3", "joint new --?✓? 1 of 3"]);
  const asking = { awaitsAnswer: true, held: {}, pinned: ["members"] };
  assert.deepEqual(lines(waiting(), asking), []);
  assert.deepEqual(lines(cluster(using(OLD), { S1: leading(1, "2") }), asking), ["config vvv-- 3 voters"]);
});

Deno.test("an imported log has only the voters and the counts that it shows", () => {
  const state = (/** @type {Server["unknown"]} */ unknown) =>
    cluster({ ...using(OLD, JOINT), unknown }, { S1: leading(2, "2") });
  assert.deepEqual(lines(state(["members", "quorum"])), []);
  assert.deepEqual(lines(state(["quorum"])), [
    "joint old vvv-- 3 voters needs 2",
    "joint new --vvv 3 voters needs 2",
  ]);
});

Deno.test("from a follower's point of view, the columns have its own voters and none of the leader's counts", () => {
  const state = cluster(using(OLD, JOINT, NEW), { S3: leading(3, "4"), S2: { ...using(OLD, JOINT), leader_id: "S3" } });
  assert.deepEqual(lines(stateSeenBy(state, "S2", {}), { viewpoint: "S2" }), [
    "joint old vvv-- 3 voters needs 2",
    "joint new --vvv 3 voters needs 2",
  ]);
});

Deno.test("a step needs the logs if it is about the members, or points at a meter that the ring lacks", () => {
  const plain = cluster(using(OLD), { S1: leading(1, "2") });
  assert.ok(needsVoters({ subjects: ["members"] }, plain));
  assert.ok(needsVoters({ targets: ["S1.meter"] }, waiting()));
  assert.ok(!needsVoters({ targets: ["majority"] }, plain));
  assert.ok(!needsVoters({ targets: ["S1"] }, waiting()));
});

Deno.test("a write has spaces if they fit, and a learner's entry says so in any cell of two lines", () => {
  assert.deepEqual(["x=2", "x+1", "x+=1", "x = 2", "no-op"].map(spaced), [
    "x = 2",
    "x += 1",
    "x += 1",
    "x = 2",
    "no-op",
  ]);
  const [entry] = using(OLD).log.entries;
  const tight = { lines: 2, fitsFirstLine: () => false };
  assert.equal(spell({ ...entry, kind: "command" }, { text: "x=2", detail: "", meaning: "" }, tight).text, "x=2");
  assert.equal(spell(entry, { text: "+S6", detail: "learner", meaning: "" }, tight).detail, "learner");
  assert.equal(spell(entry, { text: "+S6", detail: "4 voters", meaning: "" }, tight).detail, "");
});

Deno.test("a command that is too long for a figure's cell wraps, also after its arrow", () => {
  const entry = { ...using(OLD).log.entries[0], kind: /** @type {const} */ ("command") };
  const tight = { lines: 2, mayWrap: true, fitsFirstLine: (/** @type {string} */ text) => text.length <= 10 };
  const spelled = (/** @type {string} */ text) => spell(entry, { text, detail: "", meaning: "" }, tight);
  assert.deepEqual(spelled("t7: open→commit"), { text: "t7: open→\u200bcommit", detail: "", isWrapped: true });
  assert.deepEqual(spelled("x=2"), { text: "x = 2", detail: "" });
});
