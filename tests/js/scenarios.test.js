// Choosing the next scenario for a class.

/** @import { Offered } from "../../static/js/teaching/lectures/scenarios.js" */

import assert from "node:assert/strict";
import { nextOf, nextPlanned, offerOf, placeOf, valueOf } from "../../static/js/teaching/lectures/scenarios.js";

/**
 * @param {string} id
 * @param {string[]} scenarios
 * @returns {Offered}
 */
const lesson = (id, scenarios) => ({
  id,
  title: `Lesson ${id}`,
  broken: null,
  scenarios: scenarios.map((scenario) => ({
    id: scenario,
    title: scenario,
    summary: "",
    minutes: 5,
    goals: 2,
    questions: 0,
  })),
});
const LESSONS = [lesson("a", ["one", "two"]), lesson("b", ["one"])];

Deno.test("the next scenario is the lesson's next one, or the first of the next lesson", () => {
  assert.deepEqual(nextOf(LESSONS, { lesson: "a", scenario: "one" }), { lesson: "a", scenario: "two" });
  assert.deepEqual(nextOf(LESSONS, { lesson: "a", scenario: "two" }), { lesson: "b", scenario: "one" });
});

Deno.test("after the last scenario or the sandbox, the next scenario is the course's first", () => {
  assert.deepEqual(nextOf(LESSONS, { lesson: "b", scenario: "one" }), { lesson: "a", scenario: "one" });
  assert.deepEqual(nextOf(LESSONS, { lesson: null, scenario: null }), { lesson: "a", scenario: "one" });
  assert.equal(nextOf([], { lesson: null, scenario: null }), null);
});

Deno.test("a scenario survives a round trip through its option value", () => {
  assert.deepEqual(placeOf(valueOf({ lesson: "a", scenario: "two" })), { lesson: "a", scenario: "two" });
  assert.deepEqual(placeOf(""), {});
  assert.equal(offerOf(LESSONS, "b/one")?.lesson, "Lesson b");
  assert.equal(offerOf(LESSONS, ""), null);
});

Deno.test("a class moves along the core path", () => {
  const scenarios = ["one", "two", "three"].map((id) => ({ ...LESSONS[0].scenarios[0], id, core: id !== "two" }));
  const lessons = [{ ...LESSONS[0], scenarios }];
  assert.deepEqual(nextOf(lessons, { lesson: "a", scenario: "one" }), { lesson: "a", scenario: "three" });
});

Deno.test("a plan skips what the class has seen, and returns to what it has not", () => {
  const plan = ["a", "b", "c"];
  assert.equal(nextPlanned(plan, "", []), "a");
  assert.equal(nextPlanned(plan, "b", ["b"]), "c");
  assert.equal(nextPlanned(plan, "c", ["b", "c"]), "a");
  assert.equal(nextPlanned(plan, "a", plan), "");
});
