import assert from "node:assert/strict";

import { ASSIGNMENT_DEFAULTS } from "../../static/js/generated/assignments.js";
import { shift } from "../../static/js/teaching/courses/calendar.js";
import { typedWallTime, wallTimeIn } from "../../static/js/words/dates.js";

const at = (/** @type {string} */ day) => Number(wallTimeIn(`2027-${day}T10:00`));

/**
 * Return the days on which homework opens and is due after a move.
 * @param {string[]} days
 * @param {string[]} move
 */
function moved([opens, due], [from, to, earliest]) {
  const dates = { opens: at(opens), due: at(due), closes: null };
  const entry = { ...ASSIGNMENT_DEFAULTS, kind: /** @type {const} */ ("homework"), ...dates };
  const result = shift(entry, at(from), at(to), earliest ? at(earliest) : undefined);
  return [result.opens, result.due].map((date) => typedWallTime(date).slice(5).replace("T10:00", ""));
}

Deno.test("a course that is copied from a Monday to a Thursday skips weekends", () => {
  assert.deepEqual(moved(["01-06", "01-15"], ["01-04", "03-04"]), ["03-08", "03-17"]);
  assert.deepEqual(moved(["03-08", "03-17"], ["03-04", "01-04"]), ["01-06", "01-15"]);
});

Deno.test("work that was due on a weekend moves by calendar days", () => {
  assert.deepEqual(moved(["01-08", "01-10"], ["01-04", "03-01"]), ["03-05", "03-07"]);
  assert.deepEqual(moved(["01-08", "01-10"], ["01-04", "01-07"]), ["01-11", "01-13"]);
});

Deno.test("work that opened before a holiday only gets a later due date", () => {
  assert.deepEqual(moved(["01-06", "01-12"], ["01-11", "01-18", "01-11"]), ["01-06", "01-19"]);
});
