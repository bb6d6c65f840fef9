// The placement of the notes on a lesson's figure.

import assert from "node:assert/strict";
import { arrangeNote, isFree, linesTo, placeNote, placeNumber } from "../../static/js/views/figure/placement.js";
import { crosses, overlaps } from "../../static/js/views/stage/geometry.js";

/** @type {(left: number, top: number, width: number, height: number) => import("../../static/js/views/stage/geometry.js").Box} */
const box = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height });
const SIZES = [{ width: 160, height: 40 }, { width: 90, height: 70 }];
const TARGET = box(180, 130, 40, 40);
const PANES = [box(0, 0, 400, 300)];

Deno.test("a note stands near its target, and its line ends there", () => {
  const note = placeNote(SIZES, [[TARGET]], { panes: PANES, solid: [TARGET], faint: [], texts: [] });
  assert.ok(note && !overlaps(note, TARGET));
  const [[from, to]] = linesTo(note, [[TARGET]]);
  assert.ok(Math.hypot(from.x - to.x, from.y - to.y) <= 40);
  assert.ok(to.x >= TARGET.left && to.x <= TARGET.right && to.y >= TARGET.top && to.y <= TARGET.bottom);
});

Deno.test("a note takes a narrower shape rather than cover anything", () => {
  const scene = { panes: PANES, solid: [box(0, 0, 270, 300)], faint: [], texts: [] };
  const note = placeNote(SIZES, [[TARGET]], scene);
  assert.ok(note && isFree(note, scene));
  assert.equal(note.right - note.left, 90);
});

Deno.test("a note avoids what is faded if it can", () => {
  const faint = [box(0, 0, 400, 180)];
  const note = placeNote(SIZES, [[TARGET]], { panes: PANES, solid: [TARGET], faint, texts: [] });
  assert.ok(note && !overlaps(note, faint[0]));
});

Deno.test("a full picture has no place for a note", () => {
  assert.equal(placeNote(SIZES, [[TARGET]], { panes: PANES, solid: PANES, faint: [], texts: [] }), null);
});

Deno.test("a line passes between the cells of a log, and crosses none of their texts", () => {
  const cells = [0, 1, 2].flatMap((row) =>
    [0, 1, 2, 3, 4, 5, 6, 7].map((column) => box(50 * column, 30 * row, 46, 26))
  );
  const texts = cells.map(({ left, top }) => box(left + 8, top + 4, 30, 18));
  const { lines } = arrangeNote(() => SIZES, [[cells[3]]], { panes: PANES, solid: cells, faint: [], texts });
  assert.equal(lines.length, 1);
  assert.ok(!texts.some((text) => crosses(...lines[0], text)));
});

Deno.test("a target in another pane gets the note's number, and so do all targets of a note without room", () => {
  const [panes, other] = [[...PANES, box(400, 0, 400, 300)], box(420, 130, 40, 40)];
  const roomy = arrangeNote(() => SIZES, [[TARGET], [other]], { panes, solid: [], faint: [], texts: [] });
  assert.deepEqual([roomy.lines.length, roomy.numbered], [1, [other]]);
  const full = arrangeNote(() => SIZES, [[TARGET], [other]], { panes, solid: panes, faint: [], texts: [] });
  assert.deepEqual(full, { box: null, lines: [], numbered: [TARGET, other] });
});

Deno.test("a number touches its target, and hides neither a text nor another number", () => {
  const label = box(200, 110, 60, 30);
  const scene = { panes: PANES, solid: [], faint: [], texts: [label] };
  const [first, second] = [placeNumber(TARGET, 18, scene), placeNumber(TARGET, 18, scene)];
  assert.ok([first, second].every((number) => overlaps(number, TARGET) && !overlaps(number, label)));
  assert.ok(!overlaps(first, second));
});
