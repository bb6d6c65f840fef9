// The fields for a step's question.

/** @import { DraftOption, DraftQuestion, DraftStep } from "../../generated/material.js" */
/** @import { Editing } from "./fields.js" */

import { html, live, repeat } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { checkbox, menuEntries } from "../shared/fields.js";
import { addButton, conditionField, problemsAt, removeButton, textField } from "./fields.js";

const JUDGE_LABELS = {
  run: t("The simulator: whatever happens is the right answer"),
  fixed: t("I do: the marked answer is always right"),
  nobody: t("Nobody: it's an opinion poll without points"),
};

const MIN_OPTIONS = 2;
const MAX_OPTIONS = 6;

/** @returns {DraftOption} */
const newOption = () => ({ text: "", condition: "", feedback: "" });

/**
 * Return the buttons that add a question, most of them ready-made.
 * @param {Editing} editing
 * @param {DraftStep} step
 * @param {number} number
 */
function questionChoices(editing, step, number) {
  /** @param {DraftQuestion} question */
  function choose(question) {
    step.question = structuredClone(question);
    editing.structureChanged(`steps.${number}.question.prompt`);
  }
  const offered = editing.review.steps[number]?.questions ?? [];
  const own = { prompt: "", is_fixed: true, answer: 0, options: [newOption(), newOption()] };
  return html`
    <div class="course-actions">
      ${offered.map((question) => addButton(question.prompt, () => choose(question)))}
      ${addButton(t("My own question, with a fixed answer"), () => choose(own))}
    </div>
  `;
}

/**
 * @param {Editing} editing
 * @param {DraftQuestion} question
 * @param {number} number of the step
 * @param {number} at the option's index
 */
function optionFields(editing, question, number, at) {
  const option = question.options[at];
  const prefix = `steps.${number}.question.options.${at}.`;
  function mark() {
    question.answer = at;
    editing.changed();
  }
  function remove() {
    question.options.splice(at, 1);
    const { answer } = question;
    if (answer !== null) question.answer = answer === at ? 0 : answer - Number(answer > at);
    editing.structureChanged(`steps.${number}.question.prompt`);
  }
  const { conditions, steps } = editing.review;
  const offered = [
    { condition: "otherwise", title: t("Otherwise (no other answer is right)") },
    ...conditions.map(({ condition, title }) => ({
      condition,
      title: steps[number]?.outcomes.includes(condition) ? t("{title} (true in this run)", { title }) : title,
    })),
  ];
  return html`
    <div class="editor-item" role="group" aria-label="${t("Answer {n}", { n: at + 1 })}">
      ${textField(editing, prefix, option, "text", t("Answer {n}", { n: at + 1 }))}
      <label class="course-check" ?hidden="${question.answer === null}">
        <input type="radio" name="answer-${number}" .checked="${live(at === question.answer)}" @change="${mark}">
        <span>${t("This is the right answer")}</span>
      </label>
      ${!question.is_fixed &&
        conditionField(editing, prefix, option, t("Right if this is true after the last button"), offered)}
      ${textField(editing, prefix, option, "feedback", t("Feedback (optional)"), { rows: 2 })}
      ${question.options.length > MIN_OPTIONS && removeButton(t("Remove answer {n}", { n: at + 1 }), remove)}
    </div>
  `;
}

/**
 * @param {Editing} editing
 * @param {DraftStep} step
 * @param {number} number the step's index
 */
export function questionFields(editing, step, number) {
  const { question } = step;
  const legend = html`<legend>${t("Question")}</legend>`;
  const when = question?.asked_after
    ? t("Students answer it during this step, before the outcome.")
    : t("Students answer it before they press this step's buttons.");
  const hint = html`<p class="field-h">${when}</p>`;
  if (!question) return html`<fieldset>${legend}${hint}${questionChoices(editing, step, number)}</fieldset>`;
  const prefix = `steps.${number}.question.`;
  const setJudge = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
    question.is_fixed = target.value !== "run";
    question.answer = target.value === "nobody" ? null : question.answer ?? 0;
    editing.structureChanged();
  };
  const addOption = () => editing.structureChanged(`${prefix}options.${question.options.push(newOption()) - 1}.text`);
  function remove() {
    step.question = null;
    editing.structureChanged(`steps.${number}.title`);
  }
  return html`
    <fieldset>
      ${legend}
      <div class="editor-item plain">
        ${textField(editing, prefix, question, "prompt", t("What you ask"), { rows: 2 })}
        ${hint}
        ${removeButton(t("Remove the question"), remove)}
      </div>
      <div class="field">
        <label for="judge-${number}">${t("Who decides")}</label>
        <select class="input" id="judge-${number}" @change="${setJudge}">
          ${menuEntries(
            Object.entries(JUDGE_LABELS),
            question.answer === null ? "nobody" : question.is_fixed ? "fixed" : "run",
          )}
        </select>
      </div>
      ${problemsAt(`${prefix}answer`)}
      ${repeat(question.options, (option) => option, (_, at) => optionFields(editing, question, number, at))}
      ${question.options.length < MAX_OPTIONS && addButton(t("Add an answer"), addOption)}
      ${checkbox(t("Show the answers in this order instead of shuffling them"), question, "is_ordered", {
        onInput: () => editing.changed(),
      })}
    </fieldset>
  `;
}
