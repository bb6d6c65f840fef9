// The texts that a server's tag keeps when space is short.

import assert from "node:assert/strict";
import { ringLayout } from "../../static/js/views/stage/layout.js";
import { arrangeTag } from "../../static/js/views/stage/tag_drawing.js";

/** @import { Ring } from "../../static/js/views/stage/layout.js" */
/** @import { Spot } from "../../static/js/views/stage/seating.js" */
/** @import { Line, Tag } from "../../static/js/views/stage/tags.js" */

const RING = ringLayout(["S1"], [["S1"]], { width: 900, height: 600, hasStrip: false, lines: 1 });
const SPOT = RING.spots.get("S1") ?? assert.fail();
/** @type {Line} */
const BLAME = { look: "culprit", wordings: ["broke the rule"] };
/** @type {Line} */
const RESTART = { look: "note", wordings: ["crashed and restarted", "restarted"], isPast: true };

/**
 * Return the texts of each row of a follower's tag.
 * @param {Partial<Tag>} changes
 * @param {Partial<Spot>} [spot]
 * @param {Partial<Ring>} [ring]
 */
function rowsOf(changes, spot, ring) {
  const tag = { role: ["Follower"], isPlain: true, isLeader: false, values: [], log: null, lines: [], ...changes };
  const texts = [...tag.role, ...tag.values, ...tag.lines.flatMap((line) => "wordings" in line ? line.wordings : [])];
  const { rows } = arrangeTag(tag, [], { ...SPOT, side: "below", ...spot }, { ...RING, ...ring });
  return rows.map(({ content }) => texts.filter((text) => JSON.stringify(content).includes(`"${text}"`)).join(" | "));
}

Deno.test("a restart that finds no room takes the spare line, or else stands beside the role", () => {
  const lines = [BLAME, RESTART];
  assert.deepEqual(rowsOf({ lines }), ["Follower", "broke the rule", "crashed and restarted"]);
  assert.deepEqual(rowsOf({ lines }, { spare: undefined }), ["Follower | restarted", "broke the rule"]);
});

Deno.test("other lines stay within the reserved space", () => {
  const lines = [BLAME, { look: /** @type {const} */ ("fault"), wordings: ["disk full"] }];
  assert.deepEqual(rowsOf({ lines }), ["Follower", "broke the rule"]);
});

Deno.test("a small tag says Follower unless it has something else to say", () => {
  assert.deepEqual(rowsOf({}, {}, { lines: 0 }), ["Follower"]);
  assert.deepEqual(rowsOf({ values: ["x = 1"] }, {}, { lines: 0 }), ["x = 1"]);
});

Deno.test("a removed server says so even without reserved space", () => {
  assert.deepEqual(rowsOf({ role: ["Removed"], isPlain: false, isRemoved: true }, {}, { lines: -1 }), ["Removed"]);
});

Deno.test("without reserved space, an optional commit index gives way to a close neighbor", () => {
  /** @type {(isOptional: boolean, y: number) => string[]} */
  const rowsWith = (isOptional, y) => {
    const spots = new Map([["S1", SPOT], ["S2", { ...SPOT, id: "S2", y: SPOT.y + y }]]);
    const ring = { lines: -1, body: 8, timer: 13, spots };
    return rowsOf({ lines: [{ look: "commit", wordings: ["commit 3"], isOptional }] }, {}, ring);
  };
  assert.deepEqual([rowsWith(true, 28), rowsWith(true, 60), rowsWith(false, 28)], [[], ["commit 3"], ["commit 3"]]);
});
