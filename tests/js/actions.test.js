// The effects of view actions on the playhead and on the room.

import assert from "node:assert/strict";
import { subjectAt } from "../../static/js/state/answers.js";
import { createSend } from "../../static/js/room/actions.js";
import { Playhead } from "../../static/js/state/playhead.js";
import { createReceive } from "../../static/js/room/receive.js";
import { Store } from "../../static/js/state/store.js";
import { electionStory } from "./fixtures/cluster_story.js";

/** @import { BrowserFrame, Question, ServerFrame } from "../../static/js/generated/frames.js" */
/** @import { Lab, Notice } from "../../static/js/room/lab.js" */

const branch = { id: "main", name: "main", parent: null, fork_position: 0, last_position: 10, time_us: 3_500_000 };

const SYNC_REQUEST = 1000;

function openTestLab() {
  /** @type {BrowserFrame[]} */
  const sent = [];
  /** @type {Notice[]} */
  const notices = [];
  const store = new Store();
  const playhead = new Playhead(store);
  const uiState = {
    pace: { playing: false, speed: 1 },
    opened: [],
    closed: [],
    role: "control",
    calm: true,
    selection: null,
    questions: new Map(),
    pick: null,
    tab: "state",
    acted: new Set(),
    actedAt: 0,
    began: [],
    unexpected: [],
    syncRequest: null,
  };
  const source = {
    send: (/** @type {BrowserFrame} */ frame) => frame.type === "sync" ? SYNC_REQUEST : sent.push(frame),
  };
  const lab = /** @type {Lab} */ (/** @type {unknown} */ ({
    store,
    playhead,
    uiState,
    source,
    changed: () => {},
    notify: (/** @type {Notice} */ notice) => notices.push(notice),
    dismiss: () => {},
    speak: () => {},
    interventions: new Map(),
    heldFor: null,
    pendingActions: new Map(),
    askedSubjects: new Map(),
    deferred: [],
    acceptedActions: new Map(),
    done: new Map(),
    rewound: null,
    evidence: null,
    undoing: false,
    requestedPosition: null,
    requestedTime_us: null,
    joined: 0,
    resumeAtEdge: false,
    resumeFrom: null,
  }));
  const receive = /** @type {(frame: unknown) => void} */ (createReceive(lab));
  const { keyframe, steps } = electionStory();
  receive({ type: "keyframe", branch: "main", position: 0, time_us: 0, state: keyframe });
  receive({ type: "steps", branch: "main", steps, time_us: 3_500_000 });
  store.setBranches([branch]);
  playhead.toEdge();
  lab.send = createSend(lab);
  return { lab, sent, notices, receive, send: lab.send, steps };
}

Deno.test("an intervention applies at the live edge, or at the displayed position in the past", () => {
  const { send, sent } = openTestLab();
  send({ type: "directive", text: "crash S1" });
  send({ type: "seek", position: 4 });
  send({ type: "directive", text: "crash S2" });
  assert.deepEqual(sent, [
    { type: "intervene", directive: "crash S1", branch: "main", position: null },
    { type: "intervene", directive: "crash S2", branch: "main", position: 4 },
  ]);
});

Deno.test("seeking to a time before the received history requests it and shows it on arrival", () => {
  const { lab, send, sent, receive, steps } = openTestLab();
  const known = 6;
  const late = new Store();
  late.addKeyframe(
    "main",
    /** @type {import("../../static/js/generated/state.js").State} */ (lab.store.stateAt("main", known)),
    steps[known - 1].time_us,
  );
  late.addSteps("main", steps.slice(known), 3_500_000);
  late.setBranches([branch]);
  lab.store = late;
  lab.playhead.track = late;
  lab.playhead.toEdge();
  const wanted_us = steps[2].time_us;
  send({ type: "seek_time", time_us: wanted_us });
  assert.ok(lab.playhead.live, "the playhead waits for the history");
  const asked = [{ type: "seek", branch: "main", position: 0 }, { type: "resume", branch: "main", position: 0 }];
  assert.deepEqual(sent, asked);
  send({ type: "seek_time", time_us: wanted_us });
  assert.deepEqual(sent, asked, "the history is requested once");
  receive({ type: "keyframe", branch: "main", position: 0, time_us: 0, state: electionStory().keyframe });
  receive({ type: "steps", branch: "main", steps: steps.slice(0, 2), time_us: 0 });
  assert.ok(lab.playhead.live, "earlier steps are still missing");
  receive({ type: "steps", branch: "main", steps: steps.slice(2, known), time_us: 0 });
  assert.equal(lab.playhead.time_us, wanted_us);
  assert.equal(lab.playhead.position, late.positionAt("main", wanted_us));
});

Deno.test("script lines are sent one at a time, on the branch that the first one created", () => {
  const { send, sent, receive } = openTestLab();
  send({ type: "seek", position: 4 });
  send({ type: "directive", text: "crash S2; wipe S2" });
  assert.equal(sent.length, 1);
  receive({ type: "accepted", request: 1, branch: "A", position: 5 });
  assert.deepEqual(sent[1], { type: "intervene", directive: "wipe S2", branch: "A", position: null });
  receive({ type: "refused", request: 2, rule: "r", says: "No.", section: null });
  receive({ type: "accepted", request: 2, branch: "A", position: 6 });
  assert.equal(sent.length, 2);
});

Deno.test("stepping forward advances the run at the edge and only seeks in the past", () => {
  const { lab, send, sent, steps } = openTestLab();
  send({ type: "step", by: 1 });
  assert.deepEqual(sent, [{ type: "step", count: 1 }]);
  send({ type: "step", by: -1 });
  assert.equal(lab.playhead.position, steps.length - 1);
  send({ type: "step", by: 1 });
  assert.equal(lab.playhead.position, steps.length);
  assert.equal(sent.length, 1);
  send({ type: "seek", position: 0 });
  send({ type: "interesting", by: 1 });
  assert.equal(lab.playhead.position, 1);
});

Deno.test("stepping back pauses a running cluster", () => {
  const { lab, send, sent } = openTestLab();
  lab.uiState.pace = { playing: true, speed: 1 };
  send({ type: "step", by: -1 });
  assert.deepEqual(sent, [{ type: "pause" }]);
  assert.equal(lab.uiState.pace.playing, false);
});

Deno.test("a speed that is chosen during a pause applies when the room resumes by itself", () => {
  const { lab, send, sent, receive } = openTestLab();
  send({ type: "speed", value: 0.25 });
  receive({ type: "pace", playing: false, speed: 5, auto: false, because: null });
  assert.deepEqual([lab.uiState.pace.speed, sent], [0.25, []]);
  receive({ type: "pace", playing: true, speed: 5, auto: false, because: null });
  assert.deepEqual(lab.uiState.pace, { playing: true, speed: 0.25, auto: false });
  assert.deepEqual(sent, [{ type: "play", speed: 0.25, auto: false, pauses: true, starts: false }]);
});

Deno.test("a speed that the room has confirmed gives way to that of another tab", () => {
  const { lab, send, sent, receive } = openTestLab();
  send({ type: "speed", value: 0.25 });
  send({ type: "play" });
  for (const speed of [0.25, 2]) receive({ type: "pace", playing: true, speed, auto: false, because: null });
  assert.deepEqual([lab.uiState.pace.speed, sent.length], [2, 1]);
});

Deno.test("play in the past replays the history and then resumes the run", () => {
  const { lab, send, sent } = openTestLab();
  send({ type: "seek", position: 2 });
  send({ type: "play" });
  assert.equal(lab.playhead.replaying, true);
  assert.equal(lab.resumeAtEdge, true);
  assert.deepEqual(sent, []);
});

Deno.test("an open question blocks playback with a notice", () => {
  const { lab, send, sent, notices } = openTestLab();
  lab.uiState.questions = new Map([[
    "q",
    /** @type {Question} */ ({ id: "q", state: "open", branch: null, picks: null }),
  ]]);
  send({ type: "play" });
  assert.deepEqual(sent, []);
  assert.match(notices[0].says, /Answer the question first/);
});

Deno.test("a viewer without control gets a notice and sends nothing", () => {
  const { lab, send, sent, notices } = openTestLab();
  lab.uiState.role = "watch";
  send({ type: "play" });
  send({ type: "directive", text: "crash S1" });
  send({ type: "branch", branch: "A" });
  assert.deepEqual(sent, []);
  assert.equal(notices.length, 3);
});

Deno.test("an event of the old branch is neither selected nor explained after a fork", () => {
  const { lab, send, sent, receive } = openTestLab();
  lab.uiState.selection = { kind: "event", id: "8", position: 8 };
  const fork = { id: "A", name: "A", parent: "main", fork_position: 4, last_position: 4, time_us: 0 };
  receive({ type: "branches", branches: [branch, fork], branch: "A", because: null });
  assert.equal(lab.uiState.selection, null);
  for (const position of [8, 4]) send({ type: "explain", position, server: null });
  assert.deepEqual(sent, [{ type: "explain", branch: "A", ...subjectAt(4) }]);
});

Deno.test("a fork switches to the new branch and can be undone", () => {
  const { lab, send, sent, notices, receive } = openTestLab();
  send({ type: "seek", position: 4 });
  const fork = { id: "A", name: "A", parent: "main", fork_position: 4, last_position: 5, time_us: 0 };
  receive({ type: "branches", branches: [branch, fork], branch: "A", because: "You are now on A, forked at 2.5 s." });
  assert.equal(lab.playhead.branch, "A");
  assert.equal(lab.playhead.position, 4);
  assert.equal(notices[0].says, "You are now on A, forked at 2.5 s.");
  notices[0].action?.does();
  assert.deepEqual(sent, [{ type: "select_branch", branch: "main" }]);
  assert.equal(lab.playhead.branch, "main");
  assert.equal(lab.playhead.position, 4);
});

Deno.test("undo reverts the last intervention even if time has passed", () => {
  const { lab, send, sent, notices, receive, steps } = openTestLab();
  const acts = steps.filter(({ cause }) => cause.kind === "intervention").map(({ position }) => position);
  assert.ok(
    acts.length > 0 && (acts.at(-1) ?? 0) < lab.playhead.edge.position,
    "the run continues after the intervention",
  );
  lab.uiState.pace.playing = true;
  send({ type: "undo" });
  assert.deepEqual(sent, [{ type: "pause" }, { type: "fork", branch: "main", position: (acts.at(-1) ?? 0) - 1 }]);
  assert.deepEqual(notices, []);

  const { time_us, delta } = steps[0];
  const lines = [11, 12].map((position) => ({
    ...steps[0],
    position,
    time_us,
    delta,
    cause: { ...steps[0].cause, kind: "intervention" },
    action: { first: position, kind: "crash" },
  }));
  send({ type: "act", text: "crash S1; crash S2; play 2s", step: "one", id: "one/0" });
  receive({ type: "steps", branch: "main", steps: lines, time_us: 3_500_000 });
  receive({ type: "accepted", request: 3, branch: "main", position: 12 });
  assert.ok(lab.uiState.acted.has("one/0"));
  send({ type: "undo" });
  assert.deepEqual(
    sent.at(-1),
    { type: "fork", branch: "main", position: 10 },
    "both lines of a button are one action",
  );
  assert.ok(!lab.uiState.acted.has("one/0"), "and it can be pressed again");
});

Deno.test("seeking to a missing position requests it and shows it on arrival", () => {
  const { lab, sent, receive } = openTestLab();
  const store = new Store();
  Object.assign(lab, { store, playhead: new Playhead(store) });
  const { keyframe, steps, states } = electionStory();
  receive({ type: "keyframe", branch: "main", position: 6, time_us: states[6].time_us, state: states[6] });
  receive({ type: "steps", branch: "main", steps: steps.slice(6), time_us: 3_500_000 });
  lab.playhead.toEdge();
  createSend(lab)({ type: "seek", position: 0 });
  assert.deepEqual(sent, [{ type: "seek", branch: "main", position: 0 }]);
  createReceive(lab)(
    /** @type {ServerFrame} */ ({ type: "keyframe", branch: "main", position: 0, time_us: 0, state: keyframe }),
  );
  assert.equal(lab.playhead.position, 0);
  assert.deepEqual(sent[1], { type: "resume", branch: "main", position: 0 });
});

Deno.test("a semicolon in a quoted value does not split the line", () => {
  const { send, sent, receive } = openTestLab();
  send({ type: "directive", text: 'client c1 put x "a; b\\"; c"; crash S2' });
  receive({ type: "accepted", request: 1, branch: "main", position: 11 });
  const said = sent.map((frame) => frame.type === "intervene" && frame.directive);
  assert.deepEqual(said, ['client c1 put x "a; b\\"; c"', "crash S2"]);
  send({ type: "directive", text: 'client c1 put x "a; b' });
  assert.equal(sent.length, 3);
});

Deno.test("after a reconnect the viewer follows the room to its current branch", () => {
  const { lab, receive, send } = openTestLab();
  const branches = [branch, {
    id: "A",
    name: "A",
    parent: "main",
    fork_position: 4,
    last_position: 6,
    time_us: 2_000_000,
  }];
  const welcome = {
    type: "welcome",
    branches,
    pace: { playing: false, speed: 1 },
    stage_names: {},
    lesson: null,
    kept: null,
  };
  send({ type: "seek", position: 2 });
  lab.resumeFrom = { branch: "main", position: 10 };
  receive({ ...welcome, branch: "main" });
  assert.deepEqual([lab.playhead.branch, lab.playhead.position], ["main", 2]);
  receive({ ...welcome, branch: "A" });
  assert.deepEqual([lab.playhead.branch, lab.playhead.live, lab.joined], ["A", true, 6]);
});

Deno.test("a lesson action applies at the latest moment and is done once accepted", () => {
  const { lab, send, sent, receive } = openTestLab();
  const crash =
    /** @type {const} */ ({ type: "act", text: "crash {leader}; play until leaders = 1", step: "lose", id: "lose/0" });
  send(crash);
  assert.deepEqual(sent, [{
    type: "act",
    text: crash.text,
    speed: 1,
    auto: false,
    pauses: true,
    branch: "main",
    position: null,
  }]);
  assert.equal(lab.uiState.acted.size, 0);
  receive({ type: "accepted", request: 1, branch: "main", position: 11 });
  assert.deepEqual([...lab.uiState.acted], ["lose/0"]);
  send({ type: "seek", position: 4 });
  send({ type: "act", text: "restart S1", step: "lose", id: "lose/1" });
  assert.deepEqual(sent.at(-1), {
    type: "act",
    text: "restart S1",
    speed: 1,
    auto: false,
    pauses: true,
    branch: "main",
    position: null,
  });
});

Deno.test("a lesson action applies at the live edge while evidence is displayed", () => {
  const { send, sent } = openTestLab();
  send({ type: "seek", position: 4, evidence: true });
  send({ type: "act", text: "crash S1", step: "lose", id: "lose/0" });
  assert.deepEqual(sent.at(-1), {
    type: "act",
    text: "crash S1",
    speed: 1,
    auto: false,
    pauses: true,
    branch: "main",
    position: null,
  });
});

Deno.test("a refused lesson action is not done, and an open question blocks actions", () => {
  const { lab, send, sent, notices, receive } = openTestLab();
  send({ type: "act", text: "crash S1", step: "lose", id: "lose/0" });
  receive({ type: "refused", request: 1, rule: "not_running", says: "S1 is down.", section: null });
  assert.equal(lab.uiState.acted.size, 0);
  lab.uiState.questions = new Map([[
    "why",
    /** @type {Question} */ (/** @type {unknown} */ ({ id: "why", state: "open", branch: null })),
  ]]);
  send({ type: "act", text: "crash S2", step: "lose", id: "lose/1" });
  assert.deepEqual([sent.length, notices.length], [1, 2]);
});

Deno.test("a completed lesson action replays its result and returns to the previous position", () => {
  const { lab, send, sent, receive, steps } = openTestLab();
  lab.done.set("lose/0", { branch: "main", from: 4, to: 6 });
  lab.uiState.acted = new Set(["lose/0"]);
  const crash =
    /** @type {const} */ ({ type: "act", text: "crash {leader}; play until leaders = 1", step: "lose", id: "lose/0" });
  send(crash);
  assert.deepEqual([sent.length, lab.playhead.position, lab.playhead.showing], [0, 4, "lose/0"]);
  const seen = new Set();
  for (let frame = 0; frame < 600 && lab.playhead.showing; frame++) {
    lab.playhead.advance(16_667, lab.uiState.pace);
    if (lab.playhead.showing) seen.add(lab.playhead.position);
  }
  assert.deepEqual([...seen], [4, 5, 6]);
  assert.deepEqual([lab.playhead.position, lab.playhead.live], [steps.length, true]);

  send(crash);
  send({ type: "act", text: "restart S1", step: "lose", id: "lose/1" });
  assert.deepEqual(
    sent.at(-1),
    { type: "act", text: "restart S1", speed: 1, auto: false, pauses: true, branch: "main", position: null },
    "the next action applies at the live edge",
  );
  receive({ type: "accepted", request: 1, branch: "main", position: 11 });
  assert.deepEqual([...lab.uiState.acted], ["lose/0", "lose/1"]);

  send({ type: "seek", position: 3 });
  send(crash);
  assert.deepEqual([sent.length, lab.playhead.showing], [1, "lose/0"], "it is not done again in the past either");
});

Deno.test("trying another design unmarks the lesson actions after the fork", () => {
  const { lab, receive } = openTestLab();
  lab.done.set("alone/0", { branch: "main", from: 2, to: 3 });
  lab.done.set("alone/1", { branch: "main", from: 5, to: 6 });
  lab.uiState.acted = new Set(["alone/0", "alone/1"]);
  const design = { type: "question", id: "rule", kind: "design", state: "wrong", branch: "main" };
  receive(design);
  assert.equal(lab.uiState.acted.size, 2);
  const fork = { id: "A", name: "A", parent: "main", fork_position: 4, last_position: 4, time_us: 1_500_000 };
  receive({ type: "branches", branches: [branch, fork], branch: "A", because: null });
  receive({ ...design, state: "locked", branch: "A" });
  assert.deepEqual([...lab.uiState.acted], ["alone/0"]);
});

Deno.test("a lesson action applies at the live edge when the playhead is in the past", () => {
  const { lab, send, sent, receive } = openTestLab();
  lab.uiState.lesson = { id: "a", title: "A", languages: [], scenario: { steps: [{ id: "elect" }, { id: "lose" }] } };
  receive({ type: "goals", branch: "main", goals: [], step: 1, points: 0, possible_points: 0, began: [0, 2] });
  send({ type: "seek", position: 3 });
  send({ type: "act", text: "crash S1", step: "lose", id: "lose/0" });
  assert.deepEqual(sent, [{
    type: "act",
    text: "crash S1",
    speed: 1,
    auto: false,
    pauses: true,
    branch: "main",
    position: null,
  }]);
});

Deno.test("navigating to another lesson step closes persistent notices", () => {
  const { lab, send } = openTestLab();
  let closed = 0;
  lab.dismiss = () => void closed++;
  send({ type: "read", step: "lose", turned: false });
  assert.equal(closed, 0);
  send({ type: "read", step: "lose", turned: true });
  assert.deepEqual([closed, lab.uiState.reading], [1, "lose"]);
});

Deno.test("rewind seeks to the start of the lesson step", () => {
  const { lab, send, receive } = openTestLab();
  lab.uiState.lesson = { id: "a", title: "A", languages: [], scenario: { steps: [{ id: "elect" }, { id: "lose" }] } };
  receive({ type: "goals", branch: "main", goals: [], step: 1, points: 0, possible_points: 0, began: [0, 6] });
  send({ type: "act", text: "rewind", step: "lose", id: "lose/1" });
  assert.deepEqual([lab.playhead.position, lab.playhead.live, [...lab.uiState.acted]], [6, false, ["lose/1"]]);
});

Deno.test("restarting a step asks the room for it, and unmarks only that step's actions", () => {
  const { lab, send, sent } = openTestLab();
  lab.uiState.lesson = { id: "a", title: "A", languages: [], scenario: { steps: [{ id: "elect" }, { id: "lose" }] } };
  lab.uiState.acted = new Set(["elect/0", "lose/0"]);
  send({ type: "act", text: "rewind", step: "lose", id: "" });
  assert.deepEqual([sent[0], [...lab.uiState.acted]], [{ type: "restart_step", step: 1 }, ["elect/0"]]);
});

Deno.test("the actions before a rewind stay marked on the new branch", () => {
  const { lab, receive } = openTestLab();
  lab.done.set("lose/0", { branch: "main", from: 5, to: 6 });
  lab.uiState.acted = new Set(["lose/0", "lose/1"]);
  const fork = { id: "A", name: "A", parent: "main", fork_position: 4, last_position: 4, time_us: 1_500_000 };
  receive({ type: "branches", branches: [branch, fork], branch: "A", because: null });
  assert.deepEqual([...lab.uiState.acted], ["lose/0", "lose/1"]);
});

Deno.test("a beginner's action applies at the live edge unless it follows a rewind", () => {
  const { lab, send, sent, receive } = openTestLab();
  lab.uiState.lesson = { id: "a", title: "A", languages: [], scenario: { steps: [{ id: "elect" }, { id: "lose" }] } };
  receive({ type: "goals", branch: "main", goals: [], step: 1, points: 0, possible_points: 0, began: [0, 6] });
  lab.uiState.shown = new Set(["stage", "timeline"]);
  const crash = /** @type {const} */ ({ type: "act", text: "crash S1", step: "lose", id: "lose/0" });
  send({ type: "seek", position: 3 });
  send(crash);
  assert.deepEqual(sent.at(-1), {
    type: "act",
    text: crash.text,
    speed: 1,
    auto: false,
    pauses: true,
    branch: "main",
    position: null,
  });
  receive({ type: "refused", request: 1, rule: "not_running", says: "S1 is down.", section: null });
  send({ type: "act", text: "rewind", step: "lose", id: "lose/1" });
  send(crash);
  assert.deepEqual(
    sent.at(-1),
    { type: "act", text: crash.text, speed: 1, auto: false, pauses: true, branch: "main", position: 6 },
    "after a rewind it applies there",
  );
});

Deno.test("a beginner's action applies to the newest branch", () => {
  const { lab, send, sent, receive } = openTestLab();
  const fork = { id: "A", name: "A", parent: "main", fork_position: 4, last_position: 6, time_us: 1_500_000 };
  lab.store.setBranches([branch, fork]);
  lab.uiState.latest = { branch: "A", step: 0 };
  lab.uiState.shown = new Set(["stage", "timeline"]);
  const write =
    /** @type {const} */ ({ type: "act", text: "client c1 put x 9; play until converged", step: "lose", id: "lose/1" });
  send(write);
  assert.deepEqual(sent, [
    { type: "select_branch", branch: "A" },
    { type: "act", text: write.text, speed: 1, auto: false, pauses: true, branch: "A", position: null },
  ]);
  receive({ type: "accepted", request: 2, branch: "A", position: 7 });
  receive({ type: "pace", playing: false, speed: 1, because: "in_vain" });
  assert.equal(lab.uiState.acted.size, 0, "an action that timed out is not done");
});

Deno.test("after a reload, lesson actions found in the run are ticked", () => {
  const { lab, send, receive, steps } = openTestLab();
  lab.uiState.lesson = { id: "a", title: "A", languages: [], scenario: { steps: [{ id: "elect" }, { id: "lose" }] } };
  receive({ type: "goals", branch: "main", goals: [], step: 1, points: 0, possible_points: 0, began: [0, 10] });
  const intervention = (/** @type {number} */ position, /** @type {string} */ directive) => ({
    ...steps[0],
    position,
    cause: { ...steps[0].cause, kind: "intervention", directive },
    events: [],
  });
  receive({
    type: "steps",
    branch: "main",
    steps: [intervention(11, "crash S2"), intervention(12, "cut S1>S3"), intervention(13, "cut S3>S1")],
    time_us: 3_600_000,
  });
  const acts = ["crash {leader}; play until leaders = 1", "play 2s", "cut S1>S3; cut S3>S1", "restart S2"].map((
    text,
    number,
  ) => ({ id: `lose/${number}`, text }));
  send({ type: "recall", step: "lose", acts });
  assert.deepEqual([...lab.uiState.acted], ["lose/0", "lose/1", "lose/2"]);
  assert.deepEqual(lab.done.get("lose/0"), { branch: "main", from: 10, to: 11 });
  assert.deepEqual(lab.done.get("lose/2"), { branch: "main", from: 11, to: 13 });
});

Deno.test("branch notices appear only after the lesson has introduced the timeline", () => {
  const { lab, notices, receive } = openTestLab();
  const branches = [branch, {
    id: "A",
    name: "A",
    parent: "main",
    fork_position: 4,
    last_position: 4,
    time_us: 2_000_000,
  }];
  lab.uiState.shown = new Set(["stage"]);
  receive({ type: "branches", branches, branch: "A", because: "This new run is branch A." });
  assert.deepEqual([lab.playhead.branch, notices.length], ["A", 0]);
  lab.uiState.shown = new Set(["stage", "timeline"]);
  receive({ type: "branches", branches, branch: "main", because: "This new run is main." });
  assert.equal(notices.length, 1);
  lab.uiState.role = "watch";
  receive({ type: "branches", branches, branch: "A", because: "This new run is branch A." });
  assert.deepEqual([lab.playhead.branch, notices.length], ["A", 1]);
});

Deno.test("an action between the last step and the live edge moves the playhead there", () => {
  const { lab, sent } = openTestLab();
  const { playhead } = lab;
  assert.ok(playhead.seekTime(playhead.edge.time_us - 1));
  assert.deepEqual([playhead.live, playhead.position], [false, playhead.edge.position]);
  lab.send({ type: "directive", text: "crash S1" });
  assert.deepEqual(sent.at(-1), { type: "intervene", directive: "crash S1", branch: "main", position: null });
  assert.ok(playhead.live);
});

Deno.test("closing a message resumes the run although an earlier action has no reply yet", () => {
  const { lab, send } = openTestLab();
  send({ type: "play" });
  send({ type: "directive", text: "client c1 put x 1" });
  send({ type: "hold", isExact: true, time_us: 1 });
  send({ type: "release" });
  assert.deepEqual([lab.playhead.replaying, lab.resumeAtEdge], [true, true]);
});

Deno.test("after an action on an open message, the steps that it replaces are not replayed", () => {
  const { lab, send } = openTestLab();
  send({ type: "play" });
  send({ type: "hold", isExact: true, time_us: 1 });
  send({ type: "directive", text: "drop #1" });
  send({ type: "release" });
  assert.deepEqual([lab.playhead.replaying, lab.resumeAtEdge], [false, true]);
});

Deno.test("a server's menu pauses the room, and its action applies at the live edge", () => {
  const { lab, send, sent } = openTestLab();
  send({ type: "play" });
  send({ type: "hold", isExact: false, time_us: 1 });
  assert.deepEqual([lab.playhead.live, sent.at(-1)], [false, { type: "pause" }]);
  send({ type: "release" });
  send({ type: "directive", text: "crash S1" });
  assert.deepEqual(sent.map(({ type }) => type), ["play", "pause", "play", "intervene"]);
  assert.deepEqual(sent.at(-1), { type: "intervene", directive: "crash S1", branch: "main", position: null });
});

Deno.test("a watcher's menu stops only their own screen, also if the room starts playing later", () => {
  for (const [isExact, playing] of [[true, true], [false, true], [false, false]]) {
    const { lab, send, sent } = openTestLab();
    Object.assign(lab.uiState, { role: "watch", pace: { playing, speed: 1 } });
    send({ type: "hold", isExact });
    assert.deepEqual([lab.playhead.live, lab.playhead.replaying], [false, false]);
    send({ type: "release" });
    assert.deepEqual([lab.playhead.live, sent], [true, []]);
  }
});

Deno.test("closing a menu does not restart a room that has stopped by itself meanwhile", () => {
  for (const [rests, because] of [[true, null], [false, "violation"]]) {
    const { lab, send, sent, receive } = openTestLab();
    receive({ type: "pace", playing: true, speed: 1, because: null, rests });
    send({ type: "hold", isExact: false });
    receive({ type: "pace", playing: false, speed: 1, because, rests: false });
    send({ type: "release" });
    assert.deepEqual([lab.playhead.live, sent], [true, [{ type: "pause" }]]);
  }
});

Deno.test("a violation is left to the headline, without a notice", () => {
  const { lab, receive } = openTestLab();
  lab.notify = ({ says }) => assert.fail(says);
  const state = lab.store.stateAt("main", lab.playhead.edge.position);
  Object.assign(state ?? {}, { violations: [{ property: "election_safety", says: "Two servers lead term 1." }] });
  receive({ type: "pace", playing: false, speed: 1, auto: true, because: "violation" });
});
