// Practice progress in the browser: what counts, and what comes next.

import assert from "node:assert/strict";
import { blankMessage } from "../../static/js/practice/fields/reaction/message.js";
import { askedFields } from "../../static/js/practice/form.js";
import {
  chooseNext,
  coreStanding,
  dueReview,
  openMisconception,
  outcomeStanding,
} from "../../static/js/practice/mastery.js";
import { parsePractice, withDrawn, withHint, withResult } from "../../static/js/practice/progress.js";

/** @import { Attempt } from "../../static/js/practice/mastery.js" */

const levels = Array.from({ length: 3 }, () => ({ summary: "", needed: 4, window: 5 }));
const syllabus = {
  outcomes: [{ number: 2 }, { number: 3 }],
  types: [{ name: "a", title: "A", outcomes: [3], levels }, { name: "b", title: "B", outcomes: [2, 3], levels }],
};

/**
 * @param {string} type
 * @param {number} level
 * @param {string} results such as "++-"
 * @returns {Attempt[]}
 */
const tried = (type, level, results) =>
  [...results].map((result, seed) => ({ type, level, seed, correct: result === "+" }));
const mastered = (/** @type {string} */ type) => [1, 2, 3].flatMap((level) => tried(type, level, "++++"));

Deno.test("Continue stays at a level until it is mastered, and then takes the easiest open one", () => {
  assert.deepEqual(chooseNext([], syllabus), { type: "a", level: 1 });
  assert.deepEqual(chooseNext(tried("b", 2, "+-+"), syllabus), { type: "b", level: 2 });
  assert.deepEqual(chooseNext(tried("a", 1, "++-++"), syllabus), { type: "b", level: 1 });
  assert.deepEqual(chooseNext([...tried("b", 1, "++++"), ...tried("a", 3, "++++")], syllabus), { type: "b", level: 2 });
});

Deno.test("Continue offers the easier level after three wrong answers, unless it is mastered", () => {
  assert.deepEqual(chooseNext(tried("b", 3, "+---"), syllabus), { type: "b", level: 2 });
  assert.deepEqual(chooseNext([...tried("b", 2, "++++"), ...tried("b", 3, "---")], syllabus), { type: "b", level: 3 });
});

Deno.test("when everything is mastered, Continue repeats the type that was practised longest ago", () => {
  assert.deepEqual(chooseNext([...mastered("b"), ...mastered("a")], syllabus), { type: "b", level: 3 });
});

Deno.test("an outcome is mastered with every level of its types", () => {
  assert.deepEqual(outcomeStanding(mastered("b"), syllabus, 2), { done: 3, total: 3, mastered: true });
  assert.deepEqual(outcomeStanding(mastered("b"), syllabus, 3), { done: 3, total: 6, mastered: false });
});

Deno.test("a misconception comes back after two other problems, and again if it is shown again", () => {
  const shown = { type: "a", level: 2, seed: 9, correct: false, misconception: "lengths" };
  const review = { type: "a", level: 2, misconception: "lengths" };
  assert.equal(dueReview([shown, ...tried("b", 1, "+")], syllabus), null);
  const due = [shown, ...tried("b", 1, "++")];
  assert.deepEqual(chooseNext(due, syllabus), review);
  assert.deepEqual(
    chooseNext([...due, { type: "a", level: 2, seed: 10, correct: true, review: "lengths" }], syllabus),
    { type: "b", level: 1 },
  );
  const failed = [...due, { ...shown, review: "lengths" }];
  assert.equal(dueReview(failed, syllabus), null);
  assert.deepEqual(dueReview([...failed, ...tried("b", 1, "--")], syllabus), review);
});

Deno.test("a misconception stays open in its level until a correct answer there", () => {
  const here = { type: "a", level: 2 };
  const shown = [
    { ...here, seed: 9, correct: false, misconception: "lengths" },
    ...tried("a", 2, "-"),
    ...tried("a", 1, "+"),
  ];
  assert.equal(openMisconception(shown, here), "lengths");
  assert.equal(openMisconception(shown, { type: "b", level: 2 }), undefined);
  assert.equal(openMisconception([...shown, ...tried("a", 2, "+-")], here), undefined);
});

Deno.test("attempts of an unknown type are kept, and never suggested", () => {
  const attempts = [
    { type: "gone", level: 1, seed: 1, correct: false, misconception: "old" },
    ...tried("gone", 1, "++"),
  ];
  assert.deepEqual(parsePractice(JSON.stringify({ version: 1, attempts })).attempts, attempts);
  assert.deepEqual(chooseNext(attempts, syllabus), { type: "a", level: 1 });
});

Deno.test("damaged storage loses only what is damaged", () => {
  for (const text of [null, "", "{", "7", '{"version":1,"attempts":{},"open":3}']) {
    assert.deepEqual(parsePractice(text), { attempts: [], open: [] });
  }
  const [good] = tried("a", 1, "+");
  const attempts = [null, { ...good, level: 4 }, { ...good, correct: "yes" }, { ...good, misconception: {} }, good];
  assert.deepEqual(parsePractice(JSON.stringify({ version: 1, attempts })).attempts, [good]);
});

Deno.test("only a drawn problem counts, and only once", () => {
  const [empty, problem] = [parsePractice(null), { type: "a", level: 1, seed: 5 }];
  assert.deepEqual(withResult(empty, problem, { correct: true }), empty);
  const answered = withResult(withDrawn(empty, problem), problem, { correct: false });
  assert.deepEqual(answered, { attempts: [{ ...problem, correct: false }], open: [] });
  assert.deepEqual(withResult(withDrawn(answered, problem), problem, { correct: true }), answered);
});

Deno.test("a field is not asked if the field that it depends on is not asked", () => {
  const field = (/** @type {string} */ name, /** @type {[string, unknown]|null} */ only_if) => ({
    kind: "choice",
    name,
    label: "",
    only_if,
  });
  const fields = [field("a", null), field("b", ["a", false]), field("c", ["b", 1])];
  assert.deepEqual(askedFields(fields, { a: false, b: 1 }), fields);
  assert.deepEqual(askedFields(fields, { a: true, b: 1 }), [fields[0]]);
});

Deno.test("a problem does not count after a hint", () => {
  const problem = { type: "a", level: 1, seed: 5 };
  const hinted = withHint(withDrawn(parsePractice(null), problem), problem);
  assert.deepEqual(withResult(hinted, problem, { correct: true }).attempts, []);
});

Deno.test("Continue goes through the core set before the other levels", () => {
  const withCore = { ...syllabus, core: [{ type: "a", level: 2 }, { type: "b", level: 2 }] };
  assert.deepEqual(chooseNext([], withCore), { type: "a", level: 2 });
  assert.deepEqual(chooseNext(tried("a", 3, "++++"), withCore), { type: "b", level: 2 });
  const posed = tried("b", 1, "+").map((each) => ({ ...each, posed: true }));
  assert.deepEqual(chooseNext(posed, withCore), { type: "a", level: 2 });
  assert.equal(coreStanding(tried("a", 3, "++++"), withCore).done, 1);
  assert.deepEqual(chooseNext([...tried("a", 3, "++++"), ...tried("b", 2, "++++")], withCore), { type: "b", level: 3 });
});

Deno.test("a type that a release adds does not undo the mastery of an outcome", () => {
  const added = { name: "c", title: "C", outcomes: [2], levels, first_version: 2 };
  const later = { ...syllabus, types: [...syllabus.types, added] };
  assert.deepEqual(outcomeStanding(mastered("b"), later, 2), { done: 3, total: 6, mastered: true });
  assert.equal(outcomeStanding(mastered("b").map((each) => ({ ...each, version: 2 })), later, 2).mastered, false);
});

Deno.test("a reply whose decision is still open stays so when it is stored as a draft", () => {
  const message = blankMessage("RequestVoteReply", 3);
  assert.deepEqual(JSON.parse(JSON.stringify(message)), message);
});
