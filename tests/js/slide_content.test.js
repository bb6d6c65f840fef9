// What a class's projector says at each moment of a step.

import assert from "node:assert/strict";
import { stepContent } from "../../static/js/teaching/lectures/presenting/slide_content.js";

const [VERDICT, END] = [10, 20];
const STEP = { id: "one", title: "One", text: "Text", reveal: "Conclusion", goals: [], question: "q", acts: [] };
const OPTIONS = [{ id: "a", says: "Ask" }, { id: "b", says: "Wait" }];

/**
 * Return the slide at a position of a finished step.
 * @param {number} position
 * @param {object|null} [changes] to its question, or null for none
 */
function slideAt(position, changes = {}, bars = [{ choice: "a", count: 3, right: false }]) {
  const asked = { id: "q", kind: "predict", prompt: "Prompt", options: OPTIONS };
  const question = { ...asked, state: "wrong", came_true: "b", feedback: "Why", position: VERDICT, ...changes };
  const vm = { position, branch: "main", branches: [{ id: "main" }], goals: [], questions: new Map([["q", question]]) };
  const splits = [{ question: "q", revealed: true, bars }];
  const conclusions = { update: () => ({ branch: "main", position: END }) };
  const step = { ...STEP, html: "", question: changes && "q" };
  return stepContent(step, /** @type {any} */ (vm), /** @type {any} */ (splits), conclusions);
}

Deno.test("the answer stays until the conclusion, and an explanation only at its moment", () => {
  const slides = [VERDICT - 1, VERDICT, VERDICT + 1, END, END + 1].map((position) => {
    const { prompt, options, explanation, conclusion } = slideAt(position);
    return [prompt, options?.find(({ look }) => look === "right")?.says, explanation, conclusion].filter(Boolean);
  });
  assert.deepEqual(slides, [["Prompt"], ["Prompt", "Wait", "Why"], ["Prompt", "Wait"], ["Conclusion"], [
    "Prompt",
    "Wait",
  ]]);
});

Deno.test("a step without a question shows its text before and after its conclusion", () => {
  const slides = [END - 1, END, END + 1].map((position) => slideAt(position, null));
  assert.deepEqual(slides.map(({ text, conclusion }) => text ?? conclusion), ["Text", "Conclusion", "Text"]);
});

Deno.test("the verdict reduces the other options to letters and bars", () => {
  assert.deepEqual(slideAt(VERDICT).others, [{ letter: "A", votes: { count: 3, first_count: 0 } }]);
});

Deno.test("the verdict names a right number, pick or order that nobody gave", () => {
  const questions = [
    { kind: "number", came_true: "4", unit: "ms" },
    { kind: "pick", came_true: "S1,S2" },
    { kind: "order", came_true: "b,a" },
  ];
  assert.deepEqual(questions.map((each) => slideAt(VERDICT, each).options?.[0].says), [
    "4 ms",
    "S1 and S2",
    "Wait → Ask",
  ]);
});

Deno.test("the split of an order uses the letters of its items", () => {
  const open = { kind: "order", state: "open", came_true: null };
  assert.equal(slideAt(0, open, [{ choice: "b,a", count: 1, right: false }]).others?.[0].says, "B → A");
});
