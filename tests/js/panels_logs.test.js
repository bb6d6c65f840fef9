// The model behind the log matrix.

import assert from "node:assert/strict";
import { termClass } from "../../static/js/page/term_hues.js";
import {
  cellAt,
  cellLabel,
  columnsOf,
  committedAt,
  currentLeader,
  entryAt,
  fullText,
  holders,
  isCommitted,
  isConflicting,
  shortText,
  termRuns,
  writtenAt,
} from "../../static/js/views/logs/model.js";
import { describeChange } from "../../static/js/views/logs/captions.js";
import { moveBy } from "../../static/js/views/logs/places.js";
import { labelWidths } from "../../static/js/views/logs/cell_size.js";
import { placeNotes } from "../../static/js/views/logs/notes.js";
import { LogWindow } from "../../static/js/views/logs/window.js";
import { sampleServers, sampleState, sampleSteps } from "./fixtures/sample_moment.js";

/** @import { Entry } from "../../static/js/generated/state.js" */

const state = sampleState();
const { S1, S2, S3, S5 } = state.servers;

Deno.test("the columns start after the entries that all servers have compacted", () => {
  const columns = columnsOf(state);
  assert.deepEqual([columns.base, columns.last, columns.leader], [40, 52, "S2"]);
});

Deno.test("the current leader is the running leader with the highest term", () => {
  const servers = sampleServers();
  servers.S1 = { ...servers.S1, role: "leader", term: 2 };
  assert.equal(currentLeader({ ...state, servers }), "S2");
  servers.S2 = { ...servers.S2, up: false };
  assert.equal(currentLeader({ ...state, servers }), "S1");
});

Deno.test("a cell's style shows whether its entry is being written, stored, committed or applied", () => {
  assert.equal(cellAt(S3, null, 49)?.look, "cell applied tk3 noop");
  assert.equal(cellAt(S3, null, 50)?.look, "cell committed tk3");
  assert.equal(cellAt(S3, null, 51)?.look, "cell stored tk3");
  assert.equal(cellAt({ ...S3, durable_index: 50 }, null, 51)?.look, "cell writing tk3");
  assert.equal(cellAt({ ...S3, durable_index: 49 }, null, 50)?.look, "cell committed writing tk3");
});

Deno.test("a server that is down knows of no commit, whatever its starting state says", () => {
  assert.equal(cellAt({ ...S3, up: false }, null, 49)?.stage, "stored");
});

Deno.test("a configuration names its change and counts its voters", () => {
  const members = (/** @type {string} */ voters, outgoing = "", learners = "") => {
    const names = (/** @type {string} */ digits) => [...digits].map((digit) => `S${digit}`);
    return { voters: names(voters), outgoing_voters: names(outgoing), learners: names(learners) };
  };
  const changes = [
    [members("123"), members("1234")],
    [members("12"), members("1")],
    [members("123"), members("123", "", "4")],
    [members("123", "", "4"), members("1234")],
    [members("123"), members("1456", "123")],
    [members("1456", "123"), members("1456")],
  ];
  assert.deepEqual(
    changes.map(([before, after]) => describeChange(before, after)).map(({ text, detail }) => `${text}: ${detail}`),
    ["+S4: 4 voters", "−S2: 1 voter", "+S4: learner", "↑S4: voter", "joint: 3 and 4", "C-new: 4 voters"],
  );
});

Deno.test("entries conflict from the first difference with the leader, even beyond its last index", () => {
  assert.deepEqual([48, 49, 51, 52].map((index) => isConflicting(S5, S2, index)), [false, true, true, true]);
  assert.deepEqual([45, 48].map((index) => isConflicting(S1, S2, index)), [false, false]);
  assert.equal(isConflicting(S2, S2, 51), false);
});

Deno.test("a log that a later leader has written does not conflict with an earlier leader's", () => {
  assert.equal(isConflicting(S2, { ...S5, role: "leader", term: 2 }, 51), false);
});

Deno.test("entries that the leader has compacted never conflict", () => {
  assert.equal(isConflicting(S3, S2, 42), false);
});

Deno.test("a cell has a one-line label", () => {
  const cell = cellAt(S3, S2, 50);
  const caption = (/** @type {string} */ text, detail = "") => ({ text, detail, meaning: "" });
  assert.equal(cell && cellLabel(cell, "S2", caption("a7=54")), "index 50, term 3, a7=54, committed, not applied");
  const stray = cellAt(S5, S2, 49);
  assert.equal(
    stray && cellLabel(stray, "S2", caption("")),
    "index 49, term 2, e3 equals 71, stored, conflicts with S2",
  );
  assert.equal(
    cell && cellLabel(cell, "S2", caption("a7=54", "repeat")),
    "index 50, term 3, a7=54 repeat, committed, not applied",
  );
});

Deno.test("commands are abbreviated in narrow cells and complete in wide ones", () => {
  const entry = (
    /** @type {Partial<import("../../static/js/generated/state.js").Command>} */ data,
  ) => /** @type {Entry} */ ({
    index: 1,
    term: 1,
    kind: "command",
    data: { client: "c1", serial: 1, key: "x", ...data },
  });
  assert.deepEqual(
    ["put", "append", "delete", "cas", "get"].map((op) =>
      shortText(entry(/** @type {any} */ ({ op, value: "2", expected: "1" })))
    ),
    ["x=2", "x+2", "del x", "x: 1→2", "get x"],
  );
  assert.equal(fullText(entry({ op: "cas", value: "2", expected: "1" })), "x=2 (if it is 1)");
  assert.equal(shortText({ index: 1, term: 1, kind: "noop", data: null }), "no-op");
});

Deno.test("cells are as wide as the longest command in view", () => {
  const wordy = structuredClone(state);
  const entry = /** @type {Entry} */ (entryAt(wordy.servers.S2, 50));
  entry.data = /** @type {any} */ ({ op: "put", client: "c1", serial: 1, key: "t7", value: "commit" });
  const measure = (/** @type {string} */ text) => text.length;
  const options = { least: { command: 0, detail: 0, line: 0 }, isFull: false, measure };
  assert.equal(labelWidths(wordy, [50, 60], options).command, "t7=commit".length);
  assert.ok(labelWidths(wordy, [51, 60], options).command < "t7=commit".length);
});

Deno.test("entries with the same index but different terms are distinct", () => {
  const stray = /** @type {Entry} */ (entryAt(S5, 50));
  const chosen = /** @type {Entry} */ (entryAt(S2, 50));
  assert.deepEqual([holders(state, stray), holders(state, chosen)], [["S5"], ["S2", "S3", "S4"]]);
  assert.deepEqual([isCommitted(state, stray), isCommitted(state, chosen)], [false, true]);
});

Deno.test("a cell links to the steps that wrote and committed it", () => {
  const steps = sampleSteps();
  const position = steps.at(-1)?.position ?? 0;
  const written = writtenAt(steps, "S2", 50, position);
  assert.equal(steps[(written ?? 1) - 1].time_us, 33_200_000);
  assert.equal(committedAt(steps, 50, position)?.time_us, 33_700_000);
  assert.equal(writtenAt(steps, "S2", 50, 10), null, "not before it happened");
});

Deno.test("term runs are found without reading every entry", () => {
  const entries = Array.from({ length: 10_000 }, (_, i) => {
    const term = i < 7000 ? 1 : i < 9999 ? 4 : 6;
    return /** @type {Entry} */ ({ index: i + 1, term, kind: "noop", data: null });
  });
  let looks = 0;
  const watched = new Proxy(entries, {
    get: (target, key) => {
      if (typeof key === "string" && /^\d+$/.test(key)) looks++;
      return Reflect.get(target, key);
    },
  });
  const runs = termRuns({ snapshot: { index: 0, term: 0 }, entries: watched });
  assert.deepEqual(runs, [{ from: 1, to: 7000, term: 1 }, { from: 7001, to: 9999, term: 4 }, {
    from: 10_000,
    to: 10_000,
    term: 6,
  }]);
  assert.ok(looks < 100, `${looks} looks`);
});

Deno.test("the keyboard moves from cell to cell and stays inside each log", () => {
  assert.deepEqual(moveBy(state, { server: "S3", index: 51 }, "ArrowUp"), { server: "S2", index: 51 });
  assert.deepEqual(moveBy(state, { server: "S5", index: 52 }, "ArrowUp"), { server: "S4", index: 50 });
  assert.deepEqual(moveBy(state, { server: "S3", index: 50 }, "Home"), { server: "S3", index: 41 });
  assert.deepEqual(moveBy(state, { server: "S3", index: 50 }, "End"), { server: "S3", index: 51 });
  assert.equal(moveBy(state, { server: "S3", index: 50 }, "x"), null);
});

Deno.test("only the visible columns and a margin of eight are rendered", () => {
  const sizes = /** @type {Record<string, string>} */ ({
    "--g": "100px",
    "--snap-w": "70px",
  });
  const wrap = /** @type {any} */ ({ clientWidth: 800, scrollWidth: 100 + 10_001 * 46, scrollLeft: 0 });
  globalThis.getComputedStyle =
    /** @type {any} */ (() => ({ getPropertyValue: (/** @type {string} */ name) => sizes[name] }));
  const window = new LogWindow(wrap);
  window.measure();
  window.setColumns({ base: 0, last: 10_000, count: 10_001, leader: null });
  const [first, last] = window.built;
  assert.equal(last, 10_001, "it follows the tail");
  assert.ok(last - first < 16 + 2 * 8, `${last - first} columns`);
  window.center(5000);
  assert.equal(window.follow, false);
  const [from, to] = window.visible;
  assert.ok(from < 5000 && 5000 < to);
  wrap.scrollLeft = window.furthest;
  assert.equal(window.adopt(), true);
  assert.equal(window.follow, true, "scrolled back to the end, it follows again");
  Object.assign(wrap, { scrollWidth: 300_800, scrollLeft: 300_000 });
  assert.equal(window.adopt(), true);
  assert.equal(window.follow, true, "cells that shrink move the end, and it still follows");
});

Deno.test("a note that several logs share, or that does not fit in its row, is said once under the logs", () => {
  const notes = [["S1", "differs"], ["S2", "differs"], ["S3", "short"], ["S4", "much too long"]]
    .map(([server, text]) => ({ server, text, look: /** @type {const} */ ("fault") }));
  const { inRows, below } = placeNotes(notes, ({ text }) => text.length < 10);
  assert.deepEqual(inRows, [notes[2]]);
  assert.deepEqual(below.map(({ text }) => text), ["S1 and S2: differs.", "S4: much too long."]);
});

Deno.test("term colours repeat after twelve terms", () => {
  const looks = Array.from({ length: 13 }, (_, at) => termClass(at + 1));
  assert.equal(new Set(looks.slice(0, 12)).size, 12);
  assert.equal(looks[12], looks[0]);
});
