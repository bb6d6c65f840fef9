// Class state in the browser: updates, the user's own answers, the status bar and the dashboard model.

/** @import { LectureDocument, Row, Split } from "../../static/js/generated/lecture_frames.js" */
/** @import { Question } from "../../static/js/generated/frames.js" */

import assert from "node:assert/strict";
import { asVoted, Ballots, noteOn } from "../../static/js/teaching/lectures/student/ballots.js";
import { dashOf } from "../../static/js/teaching/lectures/dashboard/model.js";
import { nameOf, selectionOf } from "../../static/js/teaching/lectures/student/shared_view.js";
import { initials } from "../../static/js/teaching/lectures/initials.js";
import { statusOf } from "../../static/js/teaching/lectures/student/status.js";
import { applyFrame, lostCountdown } from "../../static/js/teaching/lectures/document.js";

/**
 * @param {Partial<Row>} row
 * @returns {Row}
 */
const student = (row) => ({
  id: "ben",
  name: "Ben Kowalski",
  initials: "BK",
  pseudonym: "calm otter",
  role: "learner",
  where: "following",
  step: 1,
  goals: [],
  answers: {},
  points: 0,
  possible_points: 4,
  forks: 0,
  branch: "main",
  time_us: 38_270_000,
  done: false,
  control: false,
  joined: 0,
  last_act: 0,
  needs: [],
  seat: null,
  earlier: false,
  hand: null,
  missed: {},
  counted: {},
  ...row,
});

/**
 * @param {Partial<Split>} split
 * @returns {Split}
 */
const split = (split) => ({
  question: "q",
  prompt: "What becomes of term 5?",
  step: 1,
  answered: 3,
  of: 4,
  closed: false,
  came_true: null,
  revealed: false,
  own: false,
  missed: {},
  first_answered: null,
  bars: [{ choice: "a", says: "It has no leader", count: 2, first_count: null, right: null }, {
    choice: null,
    says: "",
    count: 1,
    first_count: null,
    right: null,
  }],
  ...split,
});

const GRADED = { is_void: false, is_barred: false, is_graded: true };

/** @returns {LectureDocument} */
const course = () => ({
  head: {
    id: "c",
    code: "K7F-2QX",
    title: "Tuesday group",
    presenter: "Dr. Okafor",
    locked: false,
    frozen: false,
    names_hidden: false,
    follow_me: true,
    control: null,
    control_name: null,
    members: 1,
    following: 1,
    exploring: 0,
    ended: false,
    hands: 0,
    started: 0,
    solved: 0,
    asks: null,
    rounds: ["Longer is not newer"],
    closing: null,
    voting: null,
  },
  lesson: {
    lesson: "l",
    scenario: "s",
    title: "Longer is not newer",
    steps: 3,
    is_puzzle: false,
    goals: [{ id: "g", title: "A voter refuses its log", step: 0, required: true }],
    questions: [{ id: "p", prompt: "", step: 0, kind: "predict", options: [] }, {
      id: "q",
      prompt: "",
      step: 1,
      kind: "predict",
      options: [],
    }],
    notes: [{ step: "one", html: "<p>Ask them.</p>" }, { step: "two", html: "" }, { step: "three", html: "" }],
  },
  me: {
    id: "ben",
    name: "Ben",
    pseudonym: "calm otter",
    role: "learner",
    where: "following",
    control: false,
    room: { room: "r", key: "k" },
    own: null,
    earlier: null,
    ballots: [],
    hand: false,
    counted: {},
  },
  presence: { presenter: null, others: [], count: 2 },
  view: null,
  splits: [],
  rows: [student({})],
  now_ms: 0,
});

/** @type {Question} */
const question = {
  id: "q",
  kind: "predict",
  branch: null,
  stage: 1,
  prompt: "What becomes of term 5?",
  options: [{ id: "a", says: "It has no leader" }],
  picks: null,
  candidates: [],
  disturbed: false,
  unit: "",
  tolerance: "",
  state: "open",
  chosen: null,
  came_true: null,
  feedback: null,
  position: null,
  again: true,
  decided: null,
  stopped_at: null,
};
const WAYS = {
  explore: () => {},
  back: () => {},
  hand: () => {},
  giveBack: () => {},
  take: () => {},
  thaw: () => {},
  dashboard: () => {},
  review: () => {},
  showRun: () => {},
};

Deno.test("changes replace old values and keep the identity of unchanged ones", () => {
  const known = course();
  const now = applyFrame(known, {
    type: "changes",
    head: null,
    lesson: null,
    me: null,
    presence: null,
    splits: [split({})],
    rows: [student({ id: "elif", name: "Elif" })],
    gone: null,
    hidden: null,
  });
  assert.deepEqual(now?.rows?.map(({ id }) => id), ["ben", "elif"]);
  assert.equal(now?.rows?.[0], known.rows?.[0]);
  assert.equal(now?.head, known.head);
  const later = now &&
    applyFrame(now, {
      type: "changes",
      head: null,
      lesson: null,
      me: null,
      presence: null,
      splits: null,
      rows: null,
      gone: ["ben"],
      hidden: ["q"],
    });
  assert.deepEqual(later?.rows?.map(({ id }) => id), ["elif"]);
  assert.deepEqual(later?.splits, []);
});

Deno.test("rows stay null for a member who may not see them", () => {
  const known = { ...course(), rows: null };
  assert.equal(
    applyFrame(known, {
      type: "changes",
      head: null,
      lesson: null,
      me: null,
      presence: null,
      splits: null,
      rows: null,
      gone: null,
      hidden: null,
    })?.rows,
    null,
  );
});

Deno.test("an update before the first class document is ignored", () => {
  assert.equal(applyFrame(null, { type: "view", view: null }), null);
});

Deno.test("the presenter's answer is not shown as the student's own", () => {
  const told = asVoted({ ...question, state: "right", chosen: "a", feedback: "Right.", came_true: "a" }, undefined);
  assert.equal(told.chosen, null);
  assert.equal(told.feedback, null);
});

Deno.test("a student who joined after a question closed has missed it, not skipped it", () => {
  assert.equal(asVoted({ ...question, state: "locked", chosen: null }, undefined).missed, true);
  assert.equal(
    asVoted({ ...question, state: "locked", chosen: null }, {
      question: "q",
      choice: null,
      right: null,
      feedback: null,
      ...GRADED,
    }).missed,
    undefined,
  );
  assert.equal(asVoted(question, undefined).missed, undefined);
});

Deno.test("a ballot locks the question for its voter while it stays open for others", () => {
  const mine = asVoted(question, { question: "q", choice: "a", right: null, feedback: null, ...GRADED });
  assert.deepEqual([mine.state, mine.chosen, mine.again], ["locked", "a", false]);
});

Deno.test("a ballot is judged independently of the presenter's answer", () => {
  const judged = { ...question, state: /** @type {const} */ ("right"), chosen: "b", came_true: "b" };
  const mine = asVoted(judged, { question: "q", choice: "a", right: false, feedback: "S2 refused.", ...GRADED });
  assert.deepEqual([mine.state, mine.chosen, mine.feedback], ["wrong", "a", "S2 refused."]);
});

Deno.test("a question is emitted again only when its ballot changes", () => {
  /** @type {string[]} */
  const told = [];
  const ballots = new Ballots(({ state }) => void told.push(state));
  ballots.receive(question, []);
  ballots.refresh([]);
  ballots.refresh([{ question: "q", choice: "a", right: null, feedback: null, ...GRADED }]);
  ballots.refresh([{ question: "q", choice: "a", right: null, feedback: null, ...GRADED }]);
  assert.deepEqual(told, ["open", "locked"]);
  // After a reconnect, such as on a server restart, the question is emitted again.
  ballots.reset();
  ballots.receive(question, [{ question: "q", choice: "a", right: null, feedback: null, ...GRADED }]);
  assert.deepEqual(told, ["open", "locked", "locked"]);
});

Deno.test("selections survive a round trip through their names", () => {
  /** @type {import("../../static/js/types/view.js").Selection[]} */
  const selections = [
    { kind: "server", id: "S1" },
    { kind: "link", id: "S1-S2" },
    { kind: "message", id: "12" },
    { kind: "entry", id: "S1:4", server: "S1", index: 4 },
    { kind: "event", id: "412", position: 412 },
  ];
  for (const selection of selections) assert.deepEqual(selectionOf(nameOf(selection)), selection);
  for (const name of [null, "", "server:", "event:x", "entry:S1", "planet:S1"]) assert.equal(selectionOf(name), null);
});

Deno.test("a follower sees the presenter's name and can explore alone", () => {
  const standing = statusOf(course(), "class", "", WAYS);
  assert.equal(standing?.title, "Following Dr. Okafor");
  assert.equal(standing?.button?.says, "Explore alone");
});

Deno.test("the status bar names the member who has control", () => {
  const known = course();
  known.head = { ...known.head, control: "elif", control_name: "Elif" };
  assert.equal(statusOf(known, "class", "", WAYS)?.title, "Following Elif");
  known.me = { ...known.me, id: "elif", control: true };
  assert.equal(statusOf(known, "class", "", WAYS)?.title, "You have control");
});

Deno.test("the frozen status takes precedence over all others except ended", () => {
  const known = course();
  known.head = { ...known.head, frozen: true };
  assert.equal(statusOf(known, "alone", "", WAYS)?.key, "frozen");
  known.head = { ...known.head, ended: true };
  assert.equal(statusOf(known, "alone", "", WAYS)?.title, "Dr. Okafor ended the lecture.");
});

Deno.test("the presenter has no status bar by default", () => {
  const known = course();
  known.me = { ...known.me, role: "owner", control: true };
  assert.equal(statusOf(known, "class", "", WAYS), null);
});

Deno.test("the dashboard numbers steps from 1, describes goals and marks skipped answers", () => {
  const known = course();
  known.rows = [student({
    step: 2,
    goals: [{ state: "partial", part: 0.6, time_us: null }],
    answers: { p: { choice: null, right: null }, q: { choice: "a", right: null } },
    needs: [{ reason: "idle", value: 9 }],
  })];
  known.splits = [split({})];
  const dash = dashOf(known, "open", "http://127.0.0.1");
  const [ben] = dash.students;
  assert.deepEqual([ben.step, dash.step, ben.at, ben.needs], [3, 3, "38.27 s", ["idle 9 min"]]);
  assert.deepEqual(ben.goals.g, { state: "partial", part: 0.6, says: "partly, 60%" });
  assert.deepEqual(ben.answers, { p: "skipped", q: "locked" });
  assert.deepEqual(
    dash.polls.map(({ number, step, judged, bars }) => [number, step, judged, bars.map(({ says }) => says)]),
    [[2, 2, false, ["It has no leader", "Skipped"]]],
  );
  assert.equal(dash.link, "http://127.0.0.1/join#K7F-2QX");
});

Deno.test("missing answers to a closed question count as away or late, not skipped", () => {
  const known = course();
  known.rows = [student({ missed: { p: "away", q: "late" }, hand: 7 })];
  known.splits = [split({ closed: true, missed: { away: 1, late: 2 } })];
  const dash = dashOf(known, "open", "");
  assert.deepEqual([dash.students[0].answers, dash.students[0].hand], [{ p: "away", q: "late" }, true]);
  assert.equal(dash.polls[0].missed, "1 was away, 2 came later");
});

Deno.test("the dashboard shows the notes of the presenter's current step", () => {
  const known = course();
  assert.deepEqual([dashOf(known, "open", "").reading, dashOf(known, "open", "").notes], [1, "<p>Ask them.</p>"]);
  known.view = {
    branch: "main",
    position: null,
    selection: null,
    tab: null,
    view: null,
    step: "two",
    opened: null,
    acted: null,
    failed: null,
    rewound: null,
    why: null,
    timing: null,
    turn: null,
  };
  assert.deepEqual([dashOf(known, "open", "").reading, dashOf(known, "open", "").notes], [2, ""]);
});

Deno.test("the dashboard's current question follows the presenter back and forth", () => {
  const known = course();
  /** @param {string} step */
  function currentAt(step) {
    known.view = /** @type {LectureDocument["view"]} */ ({ step });
    return dashOf(known, "open", "").current?.id;
  }
  known.splits = [split({ question: "q", step: 1, closed: true }), split({ question: "p", step: 0, closed: true })];
  assert.deepEqual(["one", "two", "three"].map(currentAt), ["p", "q", "q"]);
  known.splits.push(split({ question: "own", step: 0, own: true, closed: false }));
  assert.equal(currentAt("two"), "own");
});

Deno.test("the dashboard stays at a step whose figure is shown, although the next step's vote is open", () => {
  const known = course();
  known.view = /** @type {LectureDocument["view"]} */ ({ step: known.lesson.notes[0].step });
  known.rows = [student({ step: 1 }), student({ id: "eve", name: "Eve", where: "exploring", step: 1 })];
  known.splits = [split({ step: 1, answered: 0, closed: false })];
  const dash = dashOf(known, "open", "");
  assert.deepEqual([dash.step, dash.students.map(({ step }) => step), dash.polls], [1, [1, 2], []]);
  known.view = /** @type {LectureDocument["view"]} */ ({ step: "two" });
  assert.equal(dashOf(known, "open", "").polls.length, 1);
});

Deno.test("students are sorted by name, with numbers in numeric order", () => {
  const known = course();
  known.rows = ["Learner 10", "Élif", "Learner 2", "Ben"].map((name) => student({ id: name, name }));
  assert.deepEqual(dashOf(known, "open", "").students.map(({ name }) => name), [
    "Ben",
    "Élif",
    "Learner 2",
    "Learner 10",
  ]);
});

Deno.test("initials have at most two letters, and numbers keep their digits", () => {
  const names = {
    "Rosa Jiménez": "RJ",
    "Liam O’Shea": "LO",
    "Learner 12": "12",
    "李雷": "李",
    "ben": "B",
    "Dr. A. B. Okafor": "DO",
    "": "",
    "🙂": "",
  };
  for (const [name, letters] of Object.entries(names)) assert.equal(initials(name), letters, name);
});

Deno.test("a phone says when the answer that it shows isn't the graded one", () => {
  const ballot = { question: "q", choice: "a", right: true, feedback: null, ...GRADED };
  const right = asVoted({ ...question, state: "right", came_true: "a" }, ballot);
  const me = { ...course().me, ballots: [ballot] };
  assert.equal(noteOn(right, { ...me, counted: { q: { choice: "a", right: true } } }, false), "");
  assert.match(noteOn(right, { ...me, counted: { q: { choice: "b", right: false } } }, false), /first .* was wrong/);
  assert.match(noteOn(right, { ...me, counted: { q: { choice: null, right: null } } }, false), /skipped/);
  assert.match(noteOn(right, { ...me, ballots: [{ ...ballot, is_graded: false }] }, false), /doesn't earn points/);

  const locked = { ...ballot, right: null };
  assert.equal(noteOn(asVoted(question, locked), { ...me, ballots: [locked] }, false), "");
  assert.match(noteOn(question, { ...me, ballots: [locked] }, true), /already answered/);
  const barred = { ...me, ballots: [{ ...locked, is_barred: true }] };
  assert.match(noteOn(asVoted(question, locked), barred, false), /can't vote again/);
});

Deno.test("the dashboard shows an earlier answer that is graded in place of the new one", () => {
  const [first, second] = [{ choice: "b", right: false }, { choice: "a", right: true }];
  const rows = [first, second].map((given) => student({ answers: { q: second }, counted: { q: given } }));
  const { students, polls } = dashOf({ ...course(), rows, splits: [split({})] }, "open", "");
  assert.deepEqual(students.map(({ counted }) => counted), [{ q: "wrong" }, {}]);
  assert.equal(polls[0].earlier, 1);
});

Deno.test("a countdown that a restart has stopped is announced, unless its vote has closed", () => {
  const withHead = (/** @type {Partial<LectureDocument["head"]>} */ head) => ({
    ...course(),
    type: /** @type {const} */ ("class"),
    head: { ...course().head, ...head },
  });
  const voting = { question: "q", closed: false, is_repeated: false };
  const before = withHead({ voting, closing: { question: "q", until_ms: 60_000 } });
  assert.match(lostCountdown(before, withHead({ voting })), /countdown has stopped/);
  assert.equal(lostCountdown(before, before), "");
  assert.equal(lostCountdown(before, withHead({ voting: { ...voting, closed: true } })), "");
});
