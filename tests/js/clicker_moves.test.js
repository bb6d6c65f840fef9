// The moves of a clicker's keys in situations that a browser reaches only for a moment.

import assert from "node:assert/strict";
import { backward } from "../../static/js/teaching/class/presenting/moves.js";

/** @import { Situation } from "../../static/js/teaching/class/presenting/moves.js" */

Deno.test("Page Up reopens a closed vote only while its question holds the run", () => {
  const steps = [{ id: "one", question: "first", acts: [{ id: "one/0" }] }, {
    id: "two",
    question: "second",
    acts: [],
  }];
  const known = { head: { voting: { question: "first", closed: true } }, splits: [] };
  /** @param {boolean} held @param {string} id of the latest question */
  const kindOf = (held, id) => {
    const vm = { live: true, held, question: { id }, acted: new Set(["one/0"]) };
    return backward(/** @type {Situation} */ (/** @type {unknown} */ ({ vm, known, steps, at: 0 })))?.kind;
  };
  assert.equal(kindOf(true, "first"), "again");
  // The room's frames can arrive before the class's document.
  assert.deepEqual([kindOf(false, "first"), kindOf(true, "second")], ["turn", "turn"]);
});
