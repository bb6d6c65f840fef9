// Which reads the lab marks as wrong.

import assert from "node:assert/strict";
import { outcomeOf } from "../../static/js/raft/outcomes.js";

/**
 * Return the kind of each read in a history such as "put 1 0-2, get 1 3-4!". A write that ends in "?" timed out, and a
 * read that ends in "!" returned something other than the newest committed value.
 * @param {string} history
 */
function kindsOfReads(history) {
  const operations = history.split(", ").map((text, serial) => {
    const [, op, value, from, to, flag] = /** @type {string[]} */ (text.match(/(\w+) (\w+) (\d+)-(\d+)(.?)/));
    const times = { invoked_at_us: Number(from), completed_at_us: Number(to) };
    const data = op === "get" ? { result: value === "none" ? null : value } : { value };
    const outcome = flag === "?" ? "timeout" : "ok";
    return /** @type {any} */ ({ op, key: "x", serial, index: 2, outcome, stale: flag === "!", ...times, ...data });
  });
  const state = /** @type {any} */ ({ clients: { c1: { recent: operations } }, linearizable: "yes" });
  return operations.filter(({ op }) => op === "get").map((read) => outcomeOf("c1", read, state).kind).join(" ");
}

Deno.test("a read is stale only if no order of the writes explains it", () => {
  assert.equal(kindsOfReads("put 1 0-1, put 2 1-2, get 1 2-3!"), "stale");
  assert.equal(kindsOfReads("put 1 0-1, get none 2-3!"), "stale");
  assert.equal(kindsOfReads("put 1 0-1, put 2 1-5, get 1 2-3!"), "read");
  assert.equal(kindsOfReads("put 1 0-2, put 2 1-3, get 1 4-5!"), "read");
  assert.equal(kindsOfReads("put 1 0-1?, put 2 2-3, get 1 4-5!"), "read");
});

Deno.test("reads that are impossible only together are all marked, and none is called stale", () => {
  const pair = "contradicted contradicted";
  assert.equal(kindsOfReads("put 1 0-1?, put 2 2-3, get 1 4-5!, get 2 6-7"), pair);
  assert.equal(kindsOfReads("put 1 0-2, put 2 1-3, get 2 4-5, get 1 6-7!"), pair);
  assert.equal(kindsOfReads("put 1 0-1, put 2 2-9, get 2 3-4, get 1 5-6!"), pair);
  assert.equal(kindsOfReads("put 1 0-9, put 2 0-9, get 1 1-2, get 2 3-4, get 1 5-6!"), `contradicted ${pair}`);
  assert.equal(kindsOfReads("put 1 0-1?, put 2 2-3, get 2 4-5, get 1 6-7!"), "read read");
  assert.equal(kindsOfReads("put 1 0-1, put 2 2-9, get 2 3-6, get 1 5-7!"), "read read");
});
