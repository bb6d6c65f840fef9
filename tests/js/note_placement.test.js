// The placement of the notes on a lesson's figure.

import assert from "node:assert/strict";
import { isFree, linesTo, placeNote } from "../../static/js/views/figure/placement.js";
import { overlaps } from "../../static/js/views/stage/geometry.js";

/** @type {(left: number, top: number, width: number, height: number) => import("../../static/js/views/stage/geometry.js").Box} */
const box = (left, top, width, height) => ({ left, top, right: left + width, bottom: top + height });
const SIZES = [{ width: 160, height: 40 }, { width: 90, height: 70 }];
const TARGET = box(180, 130, 40, 40);
const PANES = [box(0, 0, 400, 300)];

Deno.test("a note stands near its target, and its line ends there", () => {
  const note = placeNote(SIZES, [[TARGET]], { panes: PANES, solid: [TARGET], faint: [] });
  assert.ok(note && !overlaps(note, TARGET));
  const [[from, to]] = linesTo(note, [[TARGET]]);
  assert.ok(Math.hypot(from.x - to.x, from.y - to.y) <= 40);
  assert.ok(to.x >= TARGET.left && to.x <= TARGET.right && to.y >= TARGET.top && to.y <= TARGET.bottom);
});

Deno.test("a note takes a narrower shape rather than cover anything", () => {
  const scene = { panes: PANES, solid: [box(0, 0, 270, 300)], faint: [] };
  const note = placeNote(SIZES, [[TARGET]], scene);
  assert.ok(note && isFree(note, scene));
  assert.equal(note.right - note.left, 90);
});

Deno.test("a note avoids what is faded if it can", () => {
  const faint = [box(0, 0, 400, 180)];
  const note = placeNote(SIZES, [[TARGET]], { panes: PANES, solid: [TARGET], faint });
  assert.ok(note && !overlaps(note, faint[0]));
});

Deno.test("a full picture has no place for a note", () => {
  assert.equal(placeNote(SIZES, [[TARGET]], { panes: PANES, solid: PANES, faint: [] }), null);
});
