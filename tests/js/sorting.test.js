// Filtering and sorting students on the dashboard.

import assert from "node:assert/strict";
import { chosen, counts } from "../../static/js/teaching/lectures/dashboard/sorting.js";

/** @import { Dash, Student } from "../../static/js/teaching/lectures/dashboard/view_types.js" */

/**
 * @param {string} name
 * @param {Partial<Student>} [more]
 * @returns {Student}
 */
const student = (name, more = {}) => ({
  id: name,
  name,
  place: "following",
  control: false,
  earlier: false,
  presents: false,
  step: 1,
  goals: {},
  answers: {},
  counted: {},
  at: "",
  look: null,
  needs: [],
  hand: false,
  ...more,
});

const MET = { goal: { state: /** @type {const} */ ("met"), part: 1, says: "" } };
const students = [
  student("Ada Stone", { answers: { vote: "locked" }, goals: MET }),
  student("Ada Byron (2)", { answers: { vote: "away" }, place: "away" }),
  student("Ben Adler", { needs: ["idle 6 min"] }),
  student("Cy", { hand: true, answers: { vote: "skipped" } }),
];
const dash = /** @type {Dash} */ (/** @type {unknown} */ ({ students, current: { id: "vote" } }));

/** @param {Partial<Parameters<typeof chosen>[1]>} wanted */
const names = (wanted) => chosen(dash, { text: "", filter: "all", order: "first", ...wanted }).map(({ name }) => name);

Deno.test("the unanswered filter uses the current question and includes absent students", () => {
  assert.deepEqual(names({ filter: "unanswered" }), ["Ada Byron (2)", "Ben Adler"]);
  assert.deepEqual(counts(dash), { all: 4, unanswered: 2, help: 1, hands: 1, away: 1 });
});

Deno.test("a search matches names that contain every typed word", () => {
  assert.deepEqual(names({ text: " st ADA" }), ["Ada Stone"]);
});

Deno.test("students can be sorted by last name, need for help, or goals", () => {
  assert.deepEqual(names({ order: "last" }), ["Ben Adler", "Ada Byron (2)", "Cy", "Ada Stone"]);
  assert.deepEqual(names({ order: "help" }).slice(0, 2), ["Cy", "Ben Adler"]);
  assert.equal(names({ order: "many" })[0], "Ada Stone");
  assert.equal(names({ order: "few" }).at(-1), "Ada Stone");
});
