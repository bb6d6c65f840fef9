// The Partition tool: which servers a drawn line encloses, and the resulting partition.

import assert from "node:assert/strict";
import { isWithin, partitionOf } from "../../static/js/views/stage/lasso.js";

const square = [{ x: 0, y: 0 }, { x: 10, y: 0 }, { x: 10, y: 10 }, { x: 0, y: 10 }];
const whole = [["S1", "S2", "S3", "S4", "S5"]];

Deno.test("points are tested correctly against convex and concave shapes", () => {
  assert.ok(isWithin({ x: 5, y: 5 }, square));
  assert.ok(!isWithin({ x: 15, y: 5 }, square));
  const notched = [...square.slice(0, 2), { x: 5, y: 5 }, ...square.slice(2)];
  assert.ok(!isWithin({ x: 8, y: 5 }, notched));
  assert.ok(isWithin({ x: 2, y: 5 }, notched));
});

Deno.test("the enclosed servers form one group and the rest another", () => {
  assert.equal(partitionOf(["S4", "S1"], whole, false), "partition S1 S4 | S2 S3 S5");
});

Deno.test("Shift preserves the existing partitions", () => {
  const parted = [["S2", "S3", "S5"], ["S1", "S4"]];
  assert.equal(partitionOf(["S2"], parted, true), "partition S2 | S3 S5 | S1 S4");
  assert.equal(partitionOf(["S2"], parted, false), "partition S2 | S1 S3 S4 S5");
});

Deno.test("enclosing no servers or all servers creates no partition", () => {
  assert.equal(partitionOf([], whole, false), null);
  assert.equal(partitionOf(whole[0], whole, false), null);
});
