// The moves of a clicker's keys in situations that a browser reaches only for a moment.

import assert from "node:assert/strict";
import { backward, forward, skip } from "../../static/js/teaching/lectures/presenting/moves.js";

/** @import { Situation } from "../../static/js/teaching/lectures/presenting/moves.js" */

Deno.test("Page Up reopens a closed vote only while its question holds the run", () => {
  const steps = [{ id: "one", question: "first", acts: [{ id: "one/0" }] }, {
    id: "two",
    question: "second",
    acts: [],
  }];
  const known = { head: { voting: { question: "first", closed: true } }, splits: [] };
  /**
   * @param {boolean} held
   * @param {string} id of the latest question
   */
  const kindOf = (held, id) => {
    const vm = { live: true, held, question: { id }, acted: new Set(["one/0"]) };
    return backward(/** @type {Situation} */ (/** @type {unknown} */ ({ vm, known, steps, at: 0 })))?.kind;
  };
  assert.equal(kindOf(true, "first"), "again");
  // The room's frames can arrive before the class's document.
  assert.deepEqual([kindOf(false, "first"), kindOf(true, "second")], ["turn", "turn"]);
});

/**
 * Return the kind of Page Down's move at a step with a question.
 * @param {object} vm
 * @param {boolean} closed
 * @param {object} [split]
 */
function nextKind(vm, closed, split = {}) {
  const question = { id: "first" };
  const situation = {
    vm: { live: true, held: true, began: [0], question, questions: new Map([["first", question]]), ...vm },
    known: { head: { voting: { question: "first", closed } }, splits: [{ question: "first", ...split }] },
    steps: [{ id: "one", question: "first", acts: [{ id: "one/0" }] }],
    at: 0,
  };
  return forward(/** @type {Situation} */ (/** @type {unknown} */ (situation))).kind;
}

Deno.test("Page Down shows the split of a closed vote, unless it is shown or nobody has voted", () => {
  const splits = [{ answered: 2 }, { answered: 2, revealed: true }, { answered: 0 }];
  assert.deepEqual(splits.map((split) => nextKind({}, true, split)), ["split", "outcome", "outcome"]);
});

Deno.test("Page Down waits until a restarted server has sent the question of the open vote", () => {
  assert.equal(nextKind({ held: false, question: null, questions: new Map() }, false), "wait");
  assert.equal(nextKind({}, false), "close");
});

Deno.test("Page Down repeats the action that asks the question, in a step that has started again", () => {
  assert.equal(nextKind({ held: false, question: null, questions: new Map(), unasked: ["first"] }, true), "act");
});

Deno.test("Page Down restores the lesson's run before the next step and before a vote, but tries it only once", () => {
  const steps = [
    { id: "one", goals: [], question: null, acts: [{ id: "one/0" }, { id: "one/1" }] },
    { id: "two", goals: [], question: "second", acts: [{ id: "two/0" }, { id: "two/1" }] },
  ];
  /**
   * @param {number} at
   * @param {string} last the action that was done last
   * @param {string[]} unexpected
   * @param {string} [restored]
   */
  const next = (at, last, unexpected, restored) => {
    const vm = { live: true, began: [0, 1], goals: [], acted: new Set([last]), unexpected };
    const situation = { vm, known: { head: {}, splits: [] }, steps, at, restored };
    return forward(/** @type {Situation} */ (/** @type {unknown} */ (situation)));
  };
  const tried = ["timeout S2"];
  assert.equal(next(0, "one/1", []).kind, "turn");
  assert.equal(next(0, "one/0", tried).kind, "act");
  for (const move of [next(0, "one/1", tried), next(1, "one/1", tried), next(1, "two/0", tried)]) {
    assert.deepEqual(move.actions?.at(-1), { type: "act", text: "rewind", step: "two", id: "" });
  }
  assert.equal(next(1, "one/1", tried, next(0, "one/1", tried).restores).kind, "act");
  assert.equal(nextKind({ unexpected: tried }, false), "restart");
});

Deno.test("Page Up and Page Down show earlier figures on their branches, and then return to the latest one", () => {
  const steps = ["one", "two", "three"].map((id) => ({ id, goals: [], question: null, acts: [] }));
  const figures = [{ step: "one", branch: "main", position: 4 }, { step: "two", branch: "A", position: 9 }];
  /**
   * @param {typeof backward} key
   * @param {number} at
   * @param {object} vm
   */
  const shown = (key, at, vm) => {
    const situation = { vm: { figures, opening: { step: 2 }, ...vm }, known: { head: {}, splits: [] }, steps, at };
    return key(/** @type {Situation} */ (/** @type {unknown} */ (situation)))?.actions?.at(-1);
  };
  const latest = { branch: "B", step: 2 };
  assert.deepEqual(shown(backward, 2, { live: true }), { type: "show_moment", branch: "A", position: 9 });
  assert.deepEqual(shown(forward, 0, { live: true, latest }), { type: "show_moment", branch: "A", position: 9 });
  assert.deepEqual(shown(forward, 1, { live: true, latest }), { type: "latest" });
  assert.deepEqual(shown(skip, 0, {}), { type: "open_step", step: "two" });
  assert.equal(shown(skip, 2, {}), undefined);
});
