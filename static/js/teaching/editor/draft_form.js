// The form for a scenario's steps with their buttons and goals, and the one for an uploaded lesson's files.

/** @import { Draft, DraftStep, LessonFolder } from "../../generated/material.js" */
/** @import { Editing } from "./fields.js" */

import { button } from "../../page/buttons.js";
import { html, repeat } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";
import { confirmAction } from "../shared/dialog.js";
import { addButton, checkedField, conditionField, idOf, problemsAt, removeButton, textField } from "./fields.js";
import { figureFields } from "./figure_form.js";
import { questionFields } from "./question_form.js";
import { MAX_BUTTONS, MAX_GOALS, MAX_STEPS, MAX_WAIT_S, newStep, removeStep, waitButton } from "./steps.js";

const REMOVE_STEP_DIALOG = {
  title: t("Remove this step?"),
  text: t(
    "Its text, goals, question and figure will be deleted. Its buttons move to a neighboring step, unless this is the last step and it follows a figure.",
  ),
  submit: t("Remove"),
};

/**
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {number} number the step's index
 * @param {number} at the button's index
 */
function buttonFields(editing, { steps }, number, at) {
  const { buttons } = steps[number];
  const own = buttons[at];
  const prefix = `steps.${number}.buttons.${at}.`;
  const waitId = idOf(`${prefix}wait_ms`);
  /** @param {{target: HTMLInputElement}} event */
  function setWait({ target }) {
    own.wait_ms = Math.round(1000 * Math.min(MAX_WAIT_S, Math.max(0, target.valueAsNumber || 0)));
    editing.changed();
  }
  const showWait = (/** @type {{target: HTMLInputElement}} */ { target }) => target.value = String(own.wait_ms / 1000);
  function split() {
    steps.splice(number + 1, 0, { ...newStep(buttons.splice(at)), figure: steps[number].figure });
    steps[number].figure = null;
    editing.structureChanged(`steps.${number + 1}.title`);
  }
  function remove() {
    buttons.splice(at, 1);
    editing.structureChanged(`steps.${number}.text`);
  }
  // Unlike the property, the attribute `value` leaves a half-typed number alone.
  const wait = html`
    <input class="input" id="${waitId}" aria-describedby="${waitId}-problems" type="number" min="0" max="${MAX_WAIT_S}"
      step="any" autocomplete="off" value="${own.wait_ms / 1000}" @input="${setWait}" @change="${showWait}">
  `;
  const code = { isCode: true, placeholder: t("crash S1") };
  const scriptLabel = own.run ? t("What it does after that") : t("What it does, in Raft script");
  const recorded = { isCode: true, rows: 4, maxlength: null };
  return html`
    <div class="editor-button" role="group" aria-label="${t("Button {n}", { n: at + 1 })}">
      ${textField(editing, prefix, own, "label", t("Button {n}", { n: at + 1 }))}
      ${checkedField(`${prefix}wait_ms`, t("then play (s)"), wait)}
      <details>
        <summary>${t("More")}</summary>
        ${own.run &&
          textField(
            editing,
            prefix,
            /** @type {{run: string}} */ (own),
            "run",
            t("The recorded run, in Raft script"),
            recorded,
          )}
        ${textField(editing, prefix, own, "script", scriptLabel, code)}
        <div class="course-actions">
          ${at > 0 && steps.length < MAX_STEPS && button(t("Start a new step here"), split)}
          ${button(t("Remove"), remove)}
        </div>
      </details>
    </div>
  `;
}

/**
 * @param {Editing} editing
 * @param {DraftStep} step
 * @param {number} number the step's index
 */
function goalFields(editing, step, number) {
  const { goals } = step;
  const { conditions, steps } = editing.review;
  const titles = new Map(conditions.map(({ condition, title }) => [condition, title]));
  /** The conditions that this step's buttons make true. */
  const reachable = steps[number]?.goals ?? [];
  const rows = repeat(goals, (goal) => goal, (goal, at) => {
    const prefix = `steps.${number}.goals.${at}.`;
    const offered = conditions.filter(({ condition }) => reachable.includes(condition) || condition === goal.condition);
    /**
     * Reword the goal, unless the author has written its text.
     * @param {string} previous
     */
    function reword(previous) {
      if (!goal.text || goal.text === titles.get(previous)) goal.text = titles.get(goal.condition) ?? "";
    }
    function remove() {
      goals.splice(at, 1);
      editing.structureChanged(`steps.${number}.text`);
    }
    return html`
      <div class="editor-item" role="group" aria-label="${t("Goal {n}", { n: at + 1 })}">
        ${conditionField(editing, prefix, goal, t("Goal {n}", { n: at + 1 }), offered, reword)}
        ${textField(editing, prefix, goal, "text", t("Shown as"))}
        ${removeButton(t("Remove goal {n}", { n: at + 1 }), remove)}
      </div>
    `;
  });
  function add() {
    const condition = reachable.findLast((each) => !goals.some((goal) => goal.condition === each)) ?? "";
    editing.structureChanged(
      `steps.${number}.goals.${goals.push({ condition, text: titles.get(condition) ?? "" }) - 1}.condition`,
    );
  }
  return html`
    <fieldset>
      <legend>${t("Goals")}</legend>
      ${rows}
      ${problemsAt(`steps.${number}.goals`)}
      ${goals.length < MAX_GOALS && addButton(t("Add a goal"), add)}
    </fieldset>
  `;
}

/**
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {number} number the step's index
 */
function stepFields(editing, draft, number) {
  const { steps } = draft;
  const step = steps[number];
  const prefix = `steps.${number}.`;
  function remove() {
    removeStep(steps, number);
    editing.structureChanged(`steps.${Math.max(0, number - 1)}.title`);
  }
  const askToRemove = () =>
    step.text || step.question || step.figure
      ? confirmAction(REMOVE_STEP_DIALOG, () => Promise.resolve(), remove)
      : remove();
  const addWait = () => editing.structureChanged(`${prefix}buttons.${step.buttons.push(waitButton()) - 1}.label`);
  const title = tc("editor", "Step {n}", { n: number + 1 });
  return html`
    <section class="card editor-step" aria-label="${title}">
      <h2>${title}</h2>
      ${textField(editing, prefix, step, "title", t("Heading"))}
      ${textField(editing, prefix, step, "text", t("What students read"), { rows: 3 })}
      <fieldset>
        <legend>${t("Buttons")}</legend>
        ${repeat(step.buttons, (own) => own, (_, at) => buttonFields(editing, draft, number, at))}
        ${number === 0 && problemsAt("run")}
        ${step.buttons.length < MAX_BUTTONS && addButton(t("Add a button"), addWait)}
      </fieldset>
      ${goalFields(editing, step, number)}
      ${questionFields(editing, step, number)}
      ${figureFields(editing, draft, number)}
      ${steps.length > 1 && removeButton(t("Remove step {n}", { n: number + 1 }), askToRemove)}
    </section>
  `;
}

/**
 * @param {Editing} editing
 * @param {Draft} draft
 */
export function draftFields(editing, draft) {
  const addStep = () => editing.structureChanged(`steps.${draft.steps.push(newStep([])) - 1}.title`);
  return html`
    ${textField(editing, "", draft, "title", t("Title"), { maxlength: 100 })}
    ${textField(editing, "", draft, "summary", t("Summary (optional)"))}
    ${repeat(draft.steps, (step) => step, (_, number) => stepFields(editing, draft, number))}
    ${draft.steps.length < MAX_STEPS && addButton(t("Add a step"), addStep)}
  `;
}

/**
 * @param {Editing} editing
 * @param {LessonFolder} folder
 */
export function fileFields(editing, { files }) {
  const paths = Object.keys(files).sort((a, b) =>
    Number(a.includes("/")) - Number(b.includes("/")) || a.localeCompare(b)
  );
  const fields = paths.map((path) => {
    const rows = Math.min(20, files[path].split("\n").length + 1);
    return textField(editing, "files.", files, path, path, { isCode: true, rows, maxlength: null });
  });
  const says = t("The form can't show everything in this lesson, so you edit its files directly.");
  return html`<p class="course-notes">${says}</p>${fields}`;
}
