// The runs that a browser keeps for handing in, and the name of their file.

import assert from "node:assert/strict";
import { workFileName } from "../../static/js/input/work_file.js";
import {
  adoptTraces,
  collectTraces,
  earlierAnswers,
  readRuns,
  saveName,
  updateRun,
  withoutNames,
} from "../../static/js/room/saved_work.js";
import { addAttempts } from "../../static/js/room/saved_attempts.js";
import { readProgress, saveProgress, withPlace } from "../../static/js/room/progress.js";
import { addItem, addNotes, clearWork, writeNotes } from "../../static/js/room/stored_work.js";
import { markAsSaved, stateOfWork } from "../../static/js/room/unsaved_work.js";

/**
 * Run a test with an empty storage, and a server whose rooms have the given traces.
 * @param {Record<string, string[]>} rooms
 * @param {() => unknown} test
 */
async function inBrowser(rooms, test) {
  /** @type {Record<string, string>} */
  const items = Object.create({
    getItem: (/** @type {string} */ key) => items[key] ?? null,
    removeItem: (/** @type {string} */ key) => delete items[key],
    setItem: (/** @type {string} */ key, /** @type {string} */ value) => items[key] = value,
  });
  const [storage, { fetch }] = [Object.getOwnPropertyDescriptor(globalThis, "localStorage"), globalThis];
  Object.defineProperty(globalThis, "localStorage", { value: items, configurable: true });
  globalThis.fetch = (url) => {
    const traces = rooms[String(url).split("/")[3]];
    return Promise.resolve(Response.json({ traces }, { status: traces ? 200 : 404 }));
  };
  try {
    await test();
  } finally {
    Object.defineProperty(globalThis, "localStorage", storage ?? {});
    globalThis.fetch = fetch;
  }
}

Deno.test("a lesson's work has every run: from its room if that has more, and else from storage", () =>
  inBrowser({ newer: ["newer, fetched"], shown: ["on the screen"] }, async () => {
    updateRun("raft/election", "stored", { traces: ["stored"] });
    updateRun("raft/election", "newer", { traces: ["newer, outdated"], key: "k" });
    updateRun("raft/repair", "expired", { traces: ["expired"], key: "k" });
    updateRun("other/election", "elsewhere", { traces: ["of another lesson"] });
    const found = await collectTraces("raft", { scenario: "raft/repair", seat: { room: "shown", key: "k" } });
    assert.deepEqual([...found], [["election", ["stored", "newer, fetched"]], ["repair", [
      "expired",
      "on the screen",
    ]]]);
  }));

Deno.test("the run on the screen keeps its stored traces if its room is gone", () =>
  inBrowser({}, async () => {
    updateRun("raft/repair", "gone", { traces: ["stored"] });
    const found = await collectTraces("raft", { scenario: "raft/repair", seat: { room: "gone", key: "k" } });
    assert.deepEqual([...found], [["repair", ["stored"]]]);
  }));

Deno.test("work is unsaved until a file has it, and again after a new goal, answer or attempt", () =>
  inBrowser({}, () => {
    const key = { type: "puzzle", level: 1, seed: 7, version: 1 };
    assert.equal(stateOfWork("raft"), "none");
    for (
      const work of [
        () => updateRun("raft/election", "room", { met: ["leads"], key: "k" }),
        () => updateRun("raft/election", "room", { locked: { who: "S1" } }),
        () => addAttempts([{ scenario: "raft/election", key, answers: [], correct: false, at_s: 1 }]),
        () => addAttempts([{ scenario: "raft/unplayed", key, answers: [], correct: true, at_s: 2 }]),
      ]
    ) {
      work();
      markAsSaved("raft", new Set(["election", "unplayed"]));
      assert.equal(stateOfWork("raft"), "unsaved");
      markAsSaved("raft", new Set());
      updateRun("raft/election", "room", { traces: [`fetched again ${work}`] });
      assert.equal(stateOfWork("raft"), "saved");
    }
  }));

Deno.test("a room learns the first answers of the other runs, also of those from a file", () =>
  inBrowser({}, () => {
    updateRun("raft/election", "first", { locked: { who: "S1" } });
    assert.equal(earlierAnswers("raft/election", "first"), null);
    const lines = [
      { type: "header", lesson: "raft/election", room: "second" },
      { type: "answer", question: "who", choice: "S2", correct: null },
      { type: "answer", question: "when", choice: "now", correct: false },
      { type: "end", skipped: { questions: ["why"] } },
    ];
    adoptTraces([lines.map((line) => JSON.stringify(line)).join("\n")]);
    assert.deepEqual(earlierAnswers("raft/election", "third"), {
      type: "earlier_answers",
      shown_outcomes: ["why", "when"],
      locked_answers: { who: "S1" },
    });
  }));

Deno.test("a file's notes have no room's key and no other lesson, and resume the newer run", () =>
  inBrowser({}, () => {
    const play = (/** @type {string} */ scenario, /** @type {number} */ step, /** @type {number} */ at_ms) =>
      saveProgress((all) =>
        withPlace(all, scenario, { step, steps: 9, at_ms, seat: { room: `r${at_ms}`, key: "secret" } })
      );
    for (const scenario of ["raft/newer", "raft/older", "raft/opened", "other/one"]) play(scenario, 3, 5);
    saveProgress((progress) => ({ ...progress, read: ["raft/older", "other/one"] }));
    const notes = writeNotes((scenario) => scenario.startsWith("raft/"));
    assert.doesNotMatch(notes, /secret|other/);
    clearWork();
    play("raft/newer", 7, 6);
    play("raft/older", 1, 4);
    play("raft/opened", 0, 6);
    saveProgress((progress) => (progress.scenarios["raft/newer"].basis = "1,0", progress));
    assert.ok(addNotes(notes));
    const { scenarios, read } = readProgress();
    assert.equal(scenarios["raft/newer"].basis, undefined, "its results are computed again");
    assert.deepEqual(Object.values(scenarios).map(({ step, seat }) => [step, seat?.room]), [[7, "r6"], [3, "r5"], [
      3,
      "r5",
    ]]);
    assert.deepEqual(read, ["raft/older"]);
    assert.ok(!addNotes("{") && !addNotes());
  }));

Deno.test("the server's copy has no name, and is merged with newer work", () =>
  inBrowser({}, () => {
    const [key, trace] = ["orbital-raft.work.raft/election", (participant = "") =>
      `${JSON.stringify({ participant })}\n`];
    saveName("Ada");
    updateRun("raft/election", "alone", { traces: [trace()] });
    updateRun("raft/election", "homework", { traces: [trace("Ada")] });
    assert.equal(withoutNames("orbital-raft.work.name", "Ada"), null);
    const copy = withoutNames(key, localStorage.getItem(key)) ?? "";
    clearWork();
    updateRun("raft/election", "newer", { key: "k" });
    addItem(key, copy);
    assert.deepEqual(Object.keys(readRuns("raft/election")), ["alone", "newer"]);
  }));

Deno.test("a file is named after its student, and its scenario or lesson", () => {
  const [one, two] = [{ title: "FLP: you are the network" }, { title: "Two generals" }];
  assert.equal(workFileName(" Ada/L ", "Consensus", [one]), "Ada L - FLP you are the network.html");
  assert.equal(workFileName("..", "Consensus", [one, two]), "Consensus.html");
});
