// The spelling of writes in sentences.

import assert from "node:assert/strict";
import { spellWrite } from "../../static/js/raft/commands.js";

Deno.test("a write has one spelling, wherever it comes from", () => {
  assert.deepEqual(["x=2", "put x 2", "c1/4 put x 2", "x = 2"].map(spellWrite), Array(4).fill("x = 2"));
  assert.deepEqual(["x+=a", "append x a"].map(spellWrite), ["x += a", "x += a"]);
  for (const text of ["no-op", "get x", "S1 S2 S3"]) assert.equal(spellWrite(text), text);
});
