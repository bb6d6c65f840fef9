// The marks and the question of a note, and the stop at which a reader is.

import assert from "node:assert/strict";
import { questionProblem, splitText, toggled } from "../../static/js/raft/notes.js";
import { stopAt } from "../../static/js/state/notes.js";

const NOTE = {
  id: "a",
  branch: "main",
  position: 2,
  asked_at: 2,
  says: "",
  targets: [],
  question: "",
  answers: [],
  right: null,
};

Deno.test("a long text is split after a sentence or a word, and nothing is lost", () => {
  const sentence = `${"word ".repeat(39)}end.`;
  assert.deepEqual(splitText(`${sentence}\n\n${sentence}`), [sentence, sentence]);
  assert.deepEqual(splitText(""), [""]);
  for (
    const [text, gap] of [["word ".repeat(200).trim(), " "], [`x${"😀".repeat(300)}`, ""], ["任期。".repeat(200), ""]]
  ) {
    const parts = splitText(text);
    assert.equal(parts.join(gap), text);
    assert.ok(parts.every((part) => part.length <= 280 && part.isWellFormed()));
  }
});

Deno.test("marked entries join into ranges, and a range splits where a mark is removed", () => {
  let marks = ["S1:2", "S2:3", "S1"];
  for (const target of ["S1:4", "S1:3", "S1:6", "S1"]) marks = toggled(marks, target);
  assert.deepEqual(marks, ["S2:3", "S1:2..4", "S1:6"]);
  assert.deepEqual(toggled(marks, "S1:3"), ["S2:3", "S1:6", "S1:2", "S1:4"]);
  assert.deepEqual(toggled(marks, "S1:2..4"), ["S2:3", "S1:6"]);
});

Deno.test("a question needs its text and two different answers", () => {
  const isComplete = (/** @type {string[]} */ ...[question, ...answers]) =>
    !questionProblem({ ...NOTE, question, answers });
  assert.ok(isComplete("", "", "") && isComplete("Who?", "S1", "", "S2"));
  assert.ok(!isComplete("Who?", "S1", " ") && !isComplete("", "S1", "S2") && !isComplete("Who?", "a b", " a  b"));
});

Deno.test("a question is asked only if the reader has gone to it", () => {
  const notes = [NOTE, { ...NOTE, id: "b", position: 5, question: "Who?" }];
  const reading = { branch: "main", id: "b", isQuestion: true, position: 2 };
  assert.equal(stopAt(notes, null, 2)?.note.id, "a");
  assert.equal(stopAt(notes, reading, 2)?.note.id, "b");
  assert.equal(stopAt(notes, { ...reading, id: "" }, 2), null);
  assert.equal(stopAt(notes, { ...reading, id: "" }, 5)?.note.id, "b");
});
