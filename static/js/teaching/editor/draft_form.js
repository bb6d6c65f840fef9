// The form for a scenario's steps with their buttons and goals, and the one for an uploaded lesson's files.

/** @import { Draft, DraftButton, DraftStep, LessonFolder, Review } from "../shared/material_types.js" */
/** @import { Editing } from "./fields.js" */

import { confirmAction, fieldset, numberInput } from "../courses/forms.js";
import { el } from "../../page/elements.js";
import { form as words } from "../../words/en_editor.js";
import { t, tc } from "../../words/translate.js";
import { addButton, checkedField, conditionField, problemsAt, removeButton, textField } from "./fields.js";
import { questionFields, waitButton } from "./question_form.js";
import { button } from "../shared/parts.js";

// The limits of app/common/wire/material.py.
const MAX_STEPS = 12;
const MAX_GOALS = 6;
const MAX_WAIT_S = 120;
export const MAX_BUTTONS = 60;

/** @param {DraftButton[]} buttons @returns {DraftStep} */
const newStep = (buttons) => ({ title: "", text: "", buttons, goals: [], question: null });

/** @param {Editing} editing @param {Draft} draft @param {number} number the step's index @param {number} at the button's index */
function buttonFields(editing, { steps }, number, at) {
  const { buttons } = steps[number];
  const own = buttons[at];
  const prefix = `steps.${number}.buttons.${at}.`;
  const wait = numberInput(own.wait_ms / 1000, { max: MAX_WAIT_S });
  wait.addEventListener("input", () => {
    own.wait_ms = Math.round(1000 * Math.min(MAX_WAIT_S, Math.max(0, wait.valueAsNumber || 0)));
    editing.changed();
  });
  wait.addEventListener("change", () => void (wait.value = String(own.wait_ms / 1000)));
  function split() {
    steps.splice(number + 1, 0, newStep(buttons.splice(at)));
    editing.restructured(`steps.${number + 1}.title`);
  }
  function remove() {
    buttons.splice(at, 1);
    editing.restructured(`steps.${number}.text`);
  }
  const actions = el(
    "div",
    { class: "course-actions" },
    at > 0 && steps.length < MAX_STEPS && button(t("Start a new step here"), split),
    button(t("Remove"), remove),
  );
  return el(
    "div",
    { class: "editor-button", role: "group", "aria-label": t("Button {n}", { n: at + 1 }) },
    textField(editing, prefix, own, "label", t("Button {n}", { n: at + 1 })),
    checkedField(`${prefix}wait_ms`, t("then play (s)"), wait),
    el(
      "details",
      {},
      el("summary", {}, t("More")),
      textField(editing, prefix, own, "script", t("What it does, in Raft script"), {
        class: "input mono",
        placeholder: words.scriptExample,
        spellcheck: "false",
      }),
      actions,
    ),
  );
}

/** @param {Editing} editing @param {DraftStep} step @param {number} number the step's index */
function goalFields(editing, { goals }, number) {
  /** The wording of each condition. @type {Map<string, string>} */
  let titles = new Map();
  /** The conditions that this step's buttons make true. @type {string[]} */
  let reachable = [];
  editing.onReview(({ conditions, steps }) => {
    titles = new Map(conditions.map(({ condition, title }) => [condition, title]));
    reachable = steps[number]?.goals ?? [];
  });
  const rows = goals.map((goal, at) => {
    const prefix = `steps.${number}.goals.${at}.`;
    /** @param {Review} review */
    const offered = ({ conditions }) =>
      conditions.filter(({ condition }) => reachable.includes(condition) || condition === goal.condition);
    /** Reword the goal, unless the author has written its text. @param {string} previous */
    function reword(previous) {
      if (goal.text && goal.text !== titles.get(previous)) return;
      goal.text = titles.get(goal.condition) ?? "";
      editing.restructured(`${prefix}condition`);
    }
    function remove() {
      goals.splice(at, 1);
      editing.restructured(`steps.${number}.text`);
    }
    const fields = [
      conditionField(editing, prefix, goal, t("Goal {n}", { n: at + 1 }), offered, reword),
      textField(editing, prefix, goal, "text", t("Shown as")),
    ];
    return el(
      "div",
      { class: "editor-item", role: "group", "aria-label": t("Goal {n}", { n: at + 1 }) },
      ...fields,
      removeButton(t("Remove goal {n}", { n: at + 1 }), remove),
    );
  });
  function add() {
    const condition = reachable.findLast((each) => !goals.some((goal) => goal.condition === each)) ?? "";
    editing.restructured(
      `steps.${number}.goals.${goals.push({ condition, text: titles.get(condition) ?? "" }) - 1}.condition`,
    );
  }
  return fieldset(
    t("Goals"),
    ...rows,
    problemsAt(`steps.${number}.goals`),
    goals.length < MAX_GOALS && addButton(t("Add a goal"), add),
  );
}

/** @param {Editing} editing @param {Draft} draft @param {number} number the step's index */
function stepFields(editing, draft, number) {
  const { steps } = draft;
  const step = steps[number];
  const prefix = `steps.${number}.`;
  function remove() {
    // The later steps depend on what these buttons did.
    if (number > 0) steps[number - 1].buttons.push(...step.buttons);
    else steps[1].buttons.unshift(...step.buttons);
    steps.splice(number, 1);
    editing.restructured(`steps.${Math.max(0, number - 1)}.title`);
  }
  const askToRemove = () =>
    step.text || step.question ? confirmAction(words.stepRemoval, () => Promise.resolve(), remove) : remove();
  const addWait = () => editing.restructured(`${prefix}buttons.${step.buttons.push(waitButton()) - 1}.label`);
  return el(
    "section",
    { class: "card editor-step", "aria-label": tc("editor", "Step {n}", { n: number + 1 }) },
    el("h2", {}, tc("editor", "Step {n}", { n: number + 1 })),
    textField(editing, prefix, step, "title", t("Heading")),
    textField(editing, prefix, step, "text", t("What students read"), { rows: 3 }),
    fieldset(
      t("Buttons"),
      ...step.buttons.map((_, at) => buttonFields(editing, draft, number, at)),
      number === 0 && problemsAt("run"),
      step.buttons.length < MAX_BUTTONS && addButton(t("Add a button"), addWait),
    ),
    goalFields(editing, step, number),
    questionFields(editing, step, number),
    steps.length > 1 && removeButton(t("Remove step {n}", { n: number + 1 }), askToRemove),
  );
}

/** @param {Editing} editing @param {Draft} draft */
export const draftFields = (editing, draft) => [
  textField(editing, "", draft, "title", t("Title"), { maxlength: 80 }),
  textField(editing, "", draft, "summary", t("Summary (optional)")),
  ...draft.steps.map((_, number) => stepFields(editing, draft, number)),
  draft.steps.length < MAX_STEPS &&
  addButton(t("Add a step"), () => editing.restructured(`steps.${draft.steps.push(newStep([])) - 1}.title`)),
];

/** @param {Editing} editing @param {LessonFolder} folder */
export const fileFields = (editing, { files }) => [
  el(
    "p",
    { class: "course-notes" },
    t("The form cannot show everything in this lesson, so you edit its files as they are."),
  ),
  ...Object.keys(files).sort((a, b) => Number(a.includes("/")) - Number(b.includes("/")) || a.localeCompare(b)).map((
    path,
  ) =>
    textField(editing, "files.", files, path, path, {
      class: "input mono",
      rows: Math.min(20, files[path].split("\n").length + 1),
      maxlength: null,
      spellcheck: "false",
    })
  ),
];
