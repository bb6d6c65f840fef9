// A recording as the lab's source: fully viewable, but read-only.

import assert from "node:assert/strict";
import { resolveStep } from "../../static/js/views/lesson/scenario.js";
import { createSend } from "../../static/js/room/actions.js";
import { menuFor } from "../../static/js/input/menus.js";
import { placeIn } from "../../static/js/offline/main.js";
import { Recording } from "../../static/js/offline/recording.js";
import { Playhead } from "../../static/js/state/playhead.js";
import { createReceive } from "../../static/js/room/receive.js";
import { Store } from "../../static/js/state/store.js";
import { viewModel } from "../../static/js/state/view_model.js";
import { electionStory } from "./fixtures/cluster_story.js";

/** @import { ServerFrame } from "../../static/js/generated/frames.js" */
/** @import { Action } from "../../static/js/types/view.js" */
/** @import { Lab, Notice } from "../../static/js/room/lab.js" */

const { keyframe, steps } = electionStory();
const last = steps[steps.length - 1];
const FORK = 4;
const branches = [
  { id: "main", name: "main", parent: null, fork_position: 0, last_position: last.position, time_us: last.time_us },
  { id: "A", name: "A", parent: "main", fork_position: FORK, last_position: FORK + 1, time_us: steps[FORK].time_us },
];
const verdict = { rule: "may_grant_vote", title: "May it vote?", holds: true, value: null, clauses: [] };

/**
 * @param {number} position
 * @param {object} [more]
 */
const row = (position, more = {}) => ({
  headline: `Event ${position}.`,
  text: `Why ${position}.`,
  server: "S5",
  source: "Figure 2",
  verdicts: [0],
  led: position > 1 ? position - 1 : null,
  ...more,
});

const LINES = [
  {
    type: "recorded",
    source: "story.trace.jsonl",
    difference: null,
    recorded_s: 0,
    exported_s: 1,
    engine: "0.1.0",
    steps: steps.length,
  },
  {
    type: "welcome",
    room: "",
    role: "watch",
    engine: "0.1.0",
    lesson: null,
    title: "Story",
    script: "",
    stage_names: {},
    branches,
    branch: "main",
    pace: { playing: false, speed: 1 },
    limits: { steps: 1 },
  },
  { type: "keyframe", branch: "main", position: 0, time_us: 0, state: keyframe },
  { type: "steps", branch: "main", steps, time_us: last.time_us },
  {
    type: "steps",
    branch: "A",
    steps: [{ ...steps[FORK], cause: { ...steps[FORK].cause, kind: "intervention" } }],
    time_us: steps[FORK].time_us,
  },
  {
    type: "reasons",
    branch: "main",
    first: 0,
    rows: [
      row(0, { verdicts: [] }),
      ...steps.map(({ position }) =>
        row(position, {
          of: {
            S2: {
              server: "S2",
              headline: "S2 did nothing.",
              text: "Its timer has 1 s left.",
              source: null,
              verdicts: [],
            },
          },
        })
      ),
    ],
  },
  {
    type: "reasons",
    branch: "A",
    first: FORK + 1,
    rows: [{ headline: "Someone acted.", text: "Someone outside.", led: FORK }],
  },
  { type: "verdicts", verdicts: [verdict] },
  { type: "file", branch: "main", format: "script", name: "story.raft", text: "cluster S1 S2 S3\n" },
];

function openTestLab() {
  /** @type {Notice[]} */
  const notices = [];
  const store = new Store();
  const playhead = new Playhead(store);
  const recording = new Recording(LINES.map((line) => JSON.stringify(line)).join("\n"));
  const uiState = {
    pace: { playing: false, speed: 1 },
    role: "watch",
    recorded: recording.about,
    calm: true,
    opened: [],
    closed: [],
    selection: null,
    questions: new Map(),
    told: null,
    pick: null,
    tab: "state",
    compared: [],
    acted: new Set(),
  };
  const lab = /** @type {Lab} */ (/** @type {unknown} */ ({
    store,
    playhead,
    uiState,
    changed: () => {},
    notify: (/** @type {Notice} */ notice) => notices.push(notice),
    speak: () => {},
    openPalette: () => assert.fail("there is nothing to type"),
    interventions: new Map(),
    heldFor: null,
    pendingActions: new Map(),
    askedSubjects: new Map(),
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
  const receive = createReceive(lab);
  lab.source = recording.playedTo(lab, {
    frame: (/** @type {ServerFrame} */ frame) => receive(frame),
    connection: () => {},
  });
  lab.send = createSend(lab);
  lab.source.connect();
  return { lab, notices, recording };
}

Deno.test("a recording's frames rebuild the room's history", () => {
  const { lab, recording } = openTestLab();
  assert.equal(recording.about.source, "story.trace.jsonl");
  assert.deepEqual(lab.store.edge("main"), { position: last.position, time_us: last.time_us });
  assert.deepEqual(lab.store.edge("A").position, FORK + 1);
  assert.equal(lab.uiState.title, "Story");
  for (const { position } of steps) assert.ok(lab.store.stateAt("main", position));
});

Deno.test("a recording answers Why requests with the causal chain", () => {
  const { lab } = openTestLab();
  lab.send({ type: "explain", position: 3, server: null });
  const { why } = lab.uiState;
  assert.equal(why?.headline, "Event 3.");
  assert.deepEqual(why?.verdicts, [verdict]);
  assert.deepEqual(why?.chain.map(({ position, says }) => [position, says]), [[1, "Event 1."], [2, "Event 2."], [
    3,
    "Event 3.",
  ]]);
  assert.equal(why?.chain[2].time_us, steps[2].time_us);
  assert.equal(why?.bare, false);
});

Deno.test("a recording explains both active and idle servers", () => {
  const { lab } = openTestLab();
  lab.send({ type: "explain", position: 2, server: "S2" });
  assert.equal(lab.uiState.why?.headline, "S2 did nothing.");
  assert.deepEqual(lab.uiState.why?.verdicts, []);
  assert.equal(lab.uiState.why?.bare, false);
  lab.send({ type: "explain", position: 2, server: "S5" });
  assert.equal(lab.uiState.why?.headline, "Event 2.");
  lab.send({ type: "explain", position: 0, server: null });
  assert.equal(lab.uiState.why?.headline, "Event 0.");
});

Deno.test("explanations before a fork come from the parent branch", () => {
  const { lab, notices } = openTestLab();
  lab.send({ type: "branch", branch: "A" });
  assert.equal(lab.playhead.branch, "A");
  assert.deepEqual(notices, []);
  lab.send({ type: "explain", position: FORK, server: null });
  assert.deepEqual([lab.uiState.why?.branch, lab.uiState.why?.headline], ["A", `Event ${FORK}.`]);
  lab.send({ type: "explain", position: FORK + 1, server: null });
  const { why } = lab.uiState;
  assert.equal(why?.headline, "Someone acted.");
  assert.equal(why?.bare, true, "the page says that the reasons of this one are left out");
  assert.equal(why?.chain.length, FORK + 1);
});

Deno.test("actions on the cluster are rejected with a notice", () => {
  const acts = /** @type {Action[]} */ ([
    { type: "directive", text: "crash S1" },
    { type: "rename", branch: "main", name: "mine" },
    { type: "fork" },
    { type: "answer", question: "q", choice: "a" },
    { type: "palette" },
  ]);
  for (const act of acts) {
    const { lab, notices } = openTestLab();
    lab.send({ type: "seek", position: 2 });
    lab.send(act);
    assert.match(notices[0]?.says ?? "", /^This is a trace of a run\./, act.type);
    assert.deepEqual(lab.store.branches, branches);
    assert.equal(lab.playhead.position, 2);
  }
});

Deno.test("stepping stops at the end of a recording, and play restarts it", () => {
  const { lab, notices } = openTestLab();
  lab.send({ type: "live" });
  lab.send({ type: "step", by: 1 });
  lab.send({ type: "interesting", by: 1 });
  assert.deepEqual(notices.map(({ says }) => says), Array(2).fill("The trace ends here."));
  assert.equal(lab.playhead.position, last.position);
  lab.send({ type: "play" });
  assert.equal(lab.playhead.replaying, true);
  assert.equal(lab.playhead.position, 0);
  assert.equal(lab.resumeAtEdge, false);
});

Deno.test("menus keep only read-only items, and open questions do not block playback", () => {
  const { lab } = openTestLab();
  lab.uiState.questions = new Map([["q", /** @type {any} */ ({ id: "q", state: "open", branch: null, picks: null })]]);
  lab.send({ type: "seek", position: 1 });
  const vm = viewModel(lab.store, lab.playhead, lab.uiState, 0);
  assert.equal(vm.held, false);
  assert.deepEqual(menuFor({ kind: "server", id: "S1" }, vm)?.groups.flat().map(({ says }) => says), [
    "Follow S1",
    "As S1 sees it",
  ]);
  assert.equal(menuFor({ kind: "link", id: "S1-S2" }, vm), null);
  const message = vm.state?.messages[0];
  assert.ok(message);
  const menu = menuFor({ kind: "message", id: String(message.id) }, vm);
  assert.deepEqual(menu?.groups.flat().map(({ script, action }) => [script, action?.type]), [[undefined, "inspect"], [
    undefined,
    "seek",
  ]]);
});

Deno.test("the files in a recording can be saved", async () => {
  const { lab } = openTestLab();
  const { href, name } = lab.source.file("script", { branch: "main" });
  assert.equal(name, "story.raft");
  assert.equal(await (await fetch(href)).text(), "cluster S1 S2 S3\n");
});

Deno.test("the URL fragment can name an event and a branch", () => {
  assert.deepEqual(placeIn(""), { branch: null, position: null, step: null });
  assert.deepEqual(placeIn("#event=412"), { branch: null, position: 412, step: null });
  assert.deepEqual(placeIn("#branch=A&event=31"), { branch: "A", position: 31, step: null });
  assert.deepEqual(placeIn("#event=12&step=split"), { branch: null, position: 12, step: "split" });
  assert.deepEqual(placeIn("#event=-1"), { branch: null, position: null, step: null });
  assert.deepEqual(placeIn("#event=<b>"), { branch: null, position: null, step: null });
});

Deno.test("an address names a step by its ID or by its number", () => {
  const scenario = { steps: [{ id: "votes" }, { id: "1" }, { id: "split" }] };
  assert.deepEqual(["3", "votes", "1", "0", "4"].map((name) => resolveStep(scenario, name)), [
    "split",
    "votes",
    "1",
    "0",
    "4",
  ]);
});
