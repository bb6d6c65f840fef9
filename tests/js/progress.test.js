// Saved progress: the server's results, and the run to resume.

import assert from "node:assert/strict";
import { beforeIntervention } from "../../static/js/views/lesson/goals.js";
import {
  completion,
  isUnderWay,
  missedQuestions,
  progressIn,
  underWay,
  withPlace,
  withResults,
  withReview,
} from "../../static/js/room/progress.js";
import { reviewOf } from "../../static/js/lab/save_progress.js";

/** @import { Question } from "../../static/js/generated/frames.js" */
/** @import { SavedScenario } from "../../static/js/generated/saved_work.js" */
/** @import { Answered, Place, Taken } from "../../static/js/room/progress.js" */

const SEAT = { room: "r", key: "k" };

/**
 * Return a scenario's progress after a run has come to a place.
 * @param {Taken|undefined} before
 * @param {Partial<Place>} [place]
 */
function played(before, place) {
  const progress = {
    ...progressIn(null),
    scenarios: /** @type {Record<string, Taken>} */ (before ? { a: before } : {}),
  };
  return withPlace(progress, "a", { step: 0, steps: 4, at_ms: 1, seat: SEAT, ...place }).scenarios.a;
}

/**
 * Return the server's results, with these for the questions.
 * @param {Answered["result"][]} results
 * @param {Partial<SavedScenario>} [own]
 * @returns {SavedScenario}
 */
const judged = (results, own) => ({
  ...{ id: "a", title: "A", points: 3, possible: 10, trace: 0, is_signed: true, step: 4, steps: 4, is_finished: true },
  ...{ met: ["a"], goals: 3, missed_goals: [], problem: null },
  questions: Object.fromEntries(
    results.map((result, step) => [`q${step}`, { result, step, lost: 1, prompt: "?", answer: "", feedback: "" }]),
  ),
  ...own,
});

Deno.test("the server's results replace the stored ones, and leave the run to resume", () => {
  const first = withResults(played(undefined, { step: 2 }), judged([], { points: 7, met: ["a", "gone"] }), "other");
  const second = withResults(first, judged([], { possible: 12, is_finished: false }), "other");
  assert.deepEqual([second.met, second.points, second.of, second.step, second.seat], [["a"], 3, 12, 2, SEAT]);
});

Deno.test("work from a file resumes its best run, unless that is finished", () => {
  const halfway = withResults(undefined, judged([], { step: 2, is_finished: false }), "best");
  assert.deepEqual([halfway.step, halfway.seat, isUnderWay(halfway)], [2, { room: "best", key: "" }, true]);
  const over = withResults(undefined, judged([]), "best");
  assert.deepEqual([over.done, isUnderWay(over)], [true, false]);
});

Deno.test("a finished scenario stays finished when it is repeated", () => {
  const done = played(undefined, { step: 4, seat: null });
  assert.equal(done.done, true);
  assert.equal(isUnderWay(done), false);
  const again = played(done, { step: 1 });
  assert.equal(again.done, true);
  assert.equal(isUnderWay(again), true);
});

Deno.test("a run is in progress only once something has been achieved", () => {
  assert.equal(isUnderWay(played(undefined)), false);
  assert.equal(isUnderWay(played(undefined, { isBegun: true })), true);
  assert.equal(isUnderWay(played(undefined, { step: 1, seat: null })), false);
  assert.equal(isUnderWay(undefined), false);
});

Deno.test("the scenario to resume is the last one opened, or else the latest unfinished one", () => {
  const going = (/** @type {number} */ at_ms) => played(undefined, { step: 1, at_ms });
  const over = played(undefined, { step: 4, seat: null });
  assert.equal(underWay({ last: "x/a", scenarios: { "x/a": going(1), "x/b": going(2) } }), "x/a");
  assert.equal(underWay({ last: "x/c", scenarios: { "x/a": going(1), "x/b": going(2), "x/c": over } }), "x/b");
  const again = played(over, { step: 3, at_ms: 3 });
  assert.equal(underWay({ last: "x/c", scenarios: { "x/a": going(1), "x/c": again } }), "x/a");
  assert.equal(underWay({ last: null, scenarios: {} }), null);
});

Deno.test("invalid saved progress is ignored", () => {
  const one = played(undefined, { step: 1 });
  const text = JSON.stringify({
    version: 1,
    last: "x/a",
    scenarios: { "x/a": one, "x/b": { step: "far" }, "x/c": null },
  });
  assert.deepEqual(Object.keys(progressIn(text).scenarios), ["x/a"]);
  for (
    const bad of [
      null,
      "",
      "{",
      "[]",
      "null",
      '{"version":2,"scenarios":{}}',
      '{"version":1}',
      '{"version":1,"scenarios":null}',
    ]
  ) {
    assert.deepEqual(progressIn(bad), { version: 1, last: null, scenarios: {}, challenges: [] });
  }
});

Deno.test("a missed goal links to the position before the intervention that caused it", () => {
  const step = (/** @type {number} */ position, /** @type {string} */ kind) => /** @type {any} */ ({
    position,
    time_us: position * 1000,
    cause: { kind },
  });
  const steps = [
    step(1, "intervention"),
    step(2, "message"),
    step(3, "intervention"),
    step(4, "message"),
    step(5, "intervention"),
  ];
  assert.deepEqual(beforeIntervention(steps, 4), { position: 2, time_us: 3000 });
  assert.equal(beforeIntervention(steps.slice(1, 2), 4), null);
});

/**
 * Return a finished run with these results.
 * @param {Taken|undefined} before
 * @param {...Answered["result"]} results
 */
const finished = (before, ...results) => withResults(played(before, { step: 4, seat: null }), judged(results), "r");
/**
 * Return progress as it is read back from storage.
 * @param {unknown} one
 * @param {string[]} [challenges]
 */
const stored = (one, challenges) =>
  progressIn(JSON.stringify({ version: 1, last: null, scenarios: { "x/a": one }, challenges }));

Deno.test("a scenario is only seen until every question has an answer and the challenge is solved", () => {
  const skipping = finished(undefined, "skipped", "unanswered", "wrong");
  assert.deepEqual(completion(stored(skipping), "x/a", true), { state: "seen", skipped: 2, needsChallenge: true });
  assert.equal(completion(stored(skipping, ["x/a"]), "x/a", true).state, "seen");
  const replayed = finished(skipping, "late", "right", "wrong");
  assert.deepEqual(completion(stored(replayed), "x/a", true), { state: "seen", skipped: 0, needsChallenge: true });
  assert.equal(completion(stored(replayed, ["x/a"]), "x/a", true).state, "done");
  assert.equal(completion(stored(replayed), "x/a", false).state, "done");
  assert.equal(completion(stored(undefined, ["x/a"]), "x/a", true).state, "open");
});

Deno.test("a question that has lost its points is missed, and one that is still to come is not", () => {
  const first = finished(undefined, "wrong", "skipped", "right", "late", "answered", "unanswered");
  assert.deepEqual(missedQuestions(first).map(({ step }) => step), [0, 1, 3, 4, 5]);
  const open = judged(["answered", "unanswered"], { is_finished: false });
  assert.deepEqual(missedQuestions(withResults(played(undefined), open, "r")), []);
});

Deno.test("the recap keeps the lab's texts about the first answer, and the server's result", () => {
  const claim = { says: "B", isRight: true };
  let progress = withReview(progressIn(null), "a", "q0", { step: 0, feedback: "first", claim });
  progress = withReview(progress, "a", "q0", { step: 0, feedback: "second" });
  const [missed] = missedQuestions(withResults(progress.scenarios.a, judged(["wrong"]), "r"));
  assert.deepEqual([missed.result, missed.feedback, missed.claim], ["wrong", "first", claim]);

  const before = withResults(played(undefined), judged(["unanswered"]), "r");
  const after = judged(["wrong"]);
  Object.assign(after.questions.q0, { prompt: "The question", answer: "B" });
  const { prompt, answer } = withResults(before, after, "r").questions.q0;
  assert.deepEqual([prompt, answer], ["The question", "B"], "the step's title gives way");
});

Deno.test("what was done in a released version stays done, also after a replay", () => {
  const released = { step: 4, steps: 4, met: ["a"], goals: 3, points: 2, of: 10, done: true, at_ms: 1, seat: null };
  const opened = stored(released);
  assert.deepEqual(opened.scenarios["x/a"], { ...released, questions: {}, exempt: true });
  assert.equal(completion(opened, "x/a", true).state, "done");
  assert.equal(completion(stored(finished(opened.scenarios["x/a"], "skipped")), "x/a", true).state, "done");
  const replayed = withResults(opened.scenarios["x/a"], judged([], { points: 1, is_finished: false }), "r");
  assert.deepEqual([replayed.points, replayed.done], [2, true], "its run is no longer stored");
  const halfway = stored({ ...released, step: 2, done: false, seat: SEAT });
  assert.equal(completion(halfway, "x/a", true).state, "now");
  assert.equal(completion(stored(finished(halfway.scenarios["x/a"], "right")), "x/a", true).state, "seen");
});

Deno.test("a missed question is saved with its right answer in words", () => {
  const options = [{ id: "a", says: "Append" }, { id: "b", says: "Commit" }];
  const base = {
    kind: "predict",
    id: "q",
    stage: 1,
    prompt: "?",
    options,
    candidates: ["S1", "S2", "S3"],
    unit: "",
    state: "wrong",
    chosen: "a",
    came_true: "b",
    feedback: "Because.",
  };
  const saved = (/** @type {Partial<Question>} */ own) => reviewOf(/** @type {Question} */ ({ ...base, ...own }));
  assert.deepEqual(saved({}), {
    prompt: "?",
    answer: "Commit",
    feedback: "You said: “Append”. Because.",
    claim: { says: "Commit", isRight: true },
  });
  assert.equal(saved({ chosen: null }).feedback, "Because.");
  assert.equal(saved({ kind: "order", came_true: "a,b" }).answer, "Append → Commit");
  assert.equal(saved({ kind: "number", came_true: "3", unit: "votes" }).answer, "3 votes");
  assert.equal(saved({ kind: "pick", came_true: "S1,S2" }).answer, "S1 and S2");
  assert.deepEqual(saved({ state: "right" }), {});
  assert.deepEqual(saved({ state: "right", chosen: "b", is_late: true }), {
    prompt: "?",
    answer: "Commit",
    feedback: "Because.",
    claim: undefined,
  });
});
