// The fields for a step's figure, and the notes that the author adds from the preview.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { Draft } from "../../generated/material.js" */
/** @import { Editing } from "./fields.js" */

import { button } from "../../page/buttons.js";
import { html, repeat } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";
import { say } from "../courses/page.js";
import { control } from "../shared/fields.js";
import { addButton, checkedField, idOf, problemsAt, removeButton, textField } from "./fields.js";
import { MAX_NOTES } from "./steps.js";

/**
 * Return the server or entry that is selected in the lab, if any.
 * @param {ViewModel|null} vm
 */
export const selectedTarget = (vm) =>
  vm?.selection?.kind === "server" || vm?.selection?.kind === "entry" ? vm.selection.id : null;

/** @param {string} target such as S1 or S1:4, or the marks of a note from the lab */
export function nameOf(target) {
  const [, server, index] = /^(S\d):(\d+)$/.exec(target) ?? [];
  return index ? t("entry {index} of {server}", { index, server }) : target || t("Nothing");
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
 * Add a note to what is selected in the preview, on the figure of the step that it shows.
 * @param {Editing} editing
 * @param {Draft} draft
 * @param {ViewModel} vm
 */
export function addNoteAt(editing, draft, vm) {
  const number = Number(vm.lessonStep?.replace("step-", "")) - 1;
  if (draft.steps[number]) addNote(editing, draft, number, selectedTarget(vm) ?? "");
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
