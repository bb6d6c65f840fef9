// The fields for a step's figure, and the notes that the author adds from the preview.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { Draft } from "../../generated/material.js" */
/** @import { Editing } from "./fields.js" */

import { button } from "../../page/buttons.js";
import { html, repeat } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";
import { say } from "../courses/page.js";
import { confirmAction } from "../shared/dialog.js";
import { control } from "../shared/fields.js";
import { addButton, checkedField, idOf, problemsAt, removeButton, textField } from "./fields.js";
import { endStepAt, findMoment, MAX_NOTES } from "./steps.js";

const MOVE_DIALOG = {
  title: t("Move the figure to this moment?"),
  text: t("This step already has a figure at another moment. Its notes and conclusion move with it."),
  submit: tc("figure", "Move"),
};

/**
 * Return the server or entry that is selected in the lab, if any.
 * @param {ViewModel|null} vm
 */
export const selectedTarget = (vm) =>
  vm?.selection?.kind === "server" || vm?.selection?.kind === "entry" ? vm.selection.id : null;

/** @param {string} target such as S1 or S1:4 */
export function nameOf(target) {
  const [server, index] = target.split(":");
  return index ? t("entry {index} of {server}", { index, server }) : server;
}

/**
 * Add a note to a step's figure, unless the target has one or the figure is full, and move the focus there.
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {number} number the step's index
 * @param {string} target
 */
function addNote(editing, { steps }, number, target) {
  const { notes } = steps[number].figure ??= { notes: [], conclusion: "" };
  let at = notes.findIndex((note) => note.target === target);
  if (at < 0 && notes.length < MAX_NOTES) at = notes.push({ target, text: "" }) - 1;
  if (at < 0) say(t("A figure can have at most two notes. Change or remove one."));
  editing.structureChanged(`steps.${number}.figure.notes.${Math.max(0, at)}.text`);
}

/**
 * End a step at the moment that the preview shows, even if it is playing, and add a note to what is selected there.
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {ViewModel} vm
 */
export function addNoteAt(editing, draft, vm) {
  const shown = draft.steps.slice(0, Number(vm.lessonStep?.replace("step-", "")));
  const actions = vm.steps.filter(({ position, cause }) => position <= vm.position && cause.kind === "intervention");
  const moment = findMoment(shown, actions.map(({ time_us }) => time_us), vm.time_us);
  if (!moment || vm.unexpected?.length) {
    return say(
      t("A note has to be at a moment that the step's buttons can reach. Start over and press only those buttons."),
    );
  }
  const [{ number }, count] = [moment, draft.steps.length];
  const moves = vm.position !== editing.review.steps[number]?.position;
  const add = () => {
    if (moves && !endStepAt(draft.steps, moment)) return say(t("There is no room for the rest of this step."));
    if (moves && (number + 1 < count || draft.steps.length > count)) {
      say(t("Step {n} now ends at this moment, and the next step continues from there.", { n: number + 1 }));
    }
    addNote(editing, draft, number, selectedTarget(vm) ?? "");
  };
  if (moves && draft.steps[number].figure) confirmAction(MOVE_DIALOG, () => Promise.resolve(), add);
  else add();
}

/**
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {number} number the step's index
 */
export function figureFields(editing, draft, number) {
  const [step, prefix] = [draft.steps[number], `steps.${number}.figure.`];
  const notes = step.figure?.notes ?? [];
  const targets = editing.review.steps[number]?.targets ?? [];
  const rows = repeat(notes, (note) => note, (note, at) => {
    const [path, label] = [`${prefix}notes.${at}.`, t("Note {n}", { n: at + 1 })];
    const menu = control(note, "target", {
      id: idOf(`${path}target`),
      "aria-describedby": `${idOf(`${path}target`)}-problems`,
      choices: [...new Set([...targets, note.target])].map((target) => [target, nameOf(target)]),
      onInput: () => editing.changed(),
    });
    function remove() {
      notes.splice(at, 1);
      editing.structureChanged(`${prefix}conclusion`);
    }
    return html`
      <div class="editor-item" role="group" aria-label="${label}">
        ${textField(editing, path, note, "text", label, { rows: 2, maxlength: 300 })}
        ${checkedField(`${path}target`, t("Points at"), menu)}
        ${removeButton(t("Remove note {n}", { n: at + 1 }), remove)}
      </div>
    `;
  });
  function add() {
    const vm = editing.previewed;
    const isSelectedHere = vm?.lessonStep === `step-${number + 1}` && vm.position > 0 && selectedTarget(vm);
    if (isSelectedHere) return addNoteAt(editing, draft, vm);
    addNote(editing, draft, number, targets.find((each) => !notes.some(({ target }) => target === each)) ?? "S1");
  }
  function remove() {
    step.figure = null;
    editing.structureChanged(`steps.${number}.title`);
  }
  const conclusion = step.figure &&
    html`
      ${textField(editing, prefix, step.figure, "conclusion", t("Conclusion"), { rows: 3 })}
      ${step.question && html`<p class="field-h">${t("It replaces the feedback for the right answer.")}</p>`}
      <div class="course-actions">${button(t("Remove the figure"), remove)}</div>
    `;
  return html`
    <fieldset data-figure-of="${number}">
      <legend>${tc("editor", "Figure")}</legend>
      <p class="field-h">${t("The picture shown at the end of the step, after its last button.")}</p>
      ${rows}
      ${problemsAt(`${prefix}notes`)}
      ${notes.length < MAX_NOTES && addButton(t("Add a note"), add)}
      ${conclusion}
    </fieldset>
  `;
}
