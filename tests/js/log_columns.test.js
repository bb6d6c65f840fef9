// The debugger numbers a log's entries, and compares them index by index.

import assert from "node:assert/strict";
import { compareLogs, parseLog } from "../../static/js/site/own_raft/log_columns.js";

/** @param {number[]} terms */
const log = (terms, previous = 0) =>
  parseLog(["[", ...terms.map((term) => `{'term': ${term}}`), "]"], previous) ?? assert.fail();

Deno.test("entries keep their indices behind a snapshot, and a replaced one shares its column", () => {
  const columns = compareLogs(log([1, 1, 1]), log([1, 2, 5], 1));
  assert.deepEqual(
    columns.map((each) => `${each?.index}: ${each?.removed?.term ?? "-"} ${each?.entry?.term ?? "-"}`),
    ["1: 1 -", "2: - 1", "3: 1 2", "4: - 5"],
  );
});

Deno.test("a long log keeps its start and the entries around a change", () => {
  const columns = compareLogs(log(Array(100).fill(1)), log(Array(101).fill(1)));
  assert.deepEqual(columns.map((each) => each?.index), [1, 2, 3, 4, undefined, 97, 98, 99, 100, 101]);
});

Deno.test("other values are not drawn as logs", () => {
  for (const value of [["None"], ["[", "None", "]"], ["[", "{'term': 0}", "]"]]) assert.equal(parseLog(value, 0), null);
});
