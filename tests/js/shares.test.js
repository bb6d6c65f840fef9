import assert from "node:assert/strict";
import { describeParts, partsOf } from "../../static/js/teaching/shared/shares.js";

/** @returns {any} */
const scenario = (/** @type {number} */ problems) => ({
  problems: Array(problems).fill({}),
  points: {
    questions: { usual: 4, fixed: 0, weighted: 4 },
    // The rubric gives one of the goals two points, whatever the weight.
    goals: { usual: 12, fixed: 2, weighted: 10 },
    participation: { usual: 0, fixed: 0, weighted: 1 },
  },
});

const describe = (/** @type {number} */ problems, /** @type {Record<string, number|null>} */ weights) =>
  describeParts(partsOf([scenario(problems)], weights)).replaceAll(/,? and/g, ",");

Deno.test("generated problems have their share only if the scenarios have some", () => {
  assert.equal(describe(1, { problems: 80 }), "generated problems 80%, questions 5%, goals 15%");
  assert.equal(describe(0, { problems: 80 }), "questions 25%, goals 75%");
  assert.equal(describe(1, { problems: 100 }), "generated problems 100%");
  assert.equal(describe(0, { problems: 100 }), "questions 25%, goals 75%");
});

Deno.test("a weight replaces the lesson's points, except those that the rubric fixes", () => {
  assert.equal(
    describe(1, { problems: 0, goals: 0, questions: null, participation: 4 }),
    "questions 40%, goals 20%, participation 40%",
  );
});
