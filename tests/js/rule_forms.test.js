import assert from "node:assert/strict";
import { nextRule, tiedOptions } from "../../static/js/raft/rule_forms.js";

/** @param {string} id @param {string} options */
const blank = (id, options) => ({ id, says: "___", logs: [], options: [...options].map((id) => ({ id, says: id })) });
const form = { blanks: [blank("first", "abc"), blank("second", "xy")], start: "a+x", table: null, given: "" };
const bars = Object.entries({ "first=b": 1, "first=c": 2, "second=y": 9 })
  .map(([choice, count]) => ({ choice, count, right: null }));

Deno.test("the clicker changes only the marked choice, to the most popular other option", () => {
  assert.equal(nextRule(form, { rule: "a+x", marked: "first", failed: ["a+x"] }, bars), "c+x");
  assert.equal(nextRule(form, { rule: "c+x", marked: "first", failed: ["a+x", "c+x"] }, bars), "b+x");
});

Deno.test("the clicker reaches every rule, and repeats none", () => {
  const failed = ["a+x"];
  while (failed.length < 6) failed.unshift(nextRule(form, { rule: failed[0], marked: "first", failed }, bars));
  assert.equal(new Set(failed).size, 6);
});

Deno.test("only options that share the most votes are a tie", () => {
  const tied = (/** @type {typeof bars} */ votes) => tiedOptions(votes, form.blanks[0]).map(({ id }) => id);
  assert.deepEqual([tied(bars), tied([])], [[], []]);
  assert.deepEqual(tied([...bars, { choice: "first=a", count: 2, right: null }]), ["a", "c"]);
});
