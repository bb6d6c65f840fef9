// The bar above the timeline of a run with notes or marks. It goes from note to note, asks their questions, and holds
// the editor.

/** @import { NoteStop } from "../../state/notes.js" */
/** @import { Send, View, ViewModel } from "../../types/view.js" */

import { staticSite } from "../../page/base.js";
import { button, iconButton } from "../../page/buttons.js";
import { classes, html, icon, mount, render } from "../../page/html.js";
import { setData } from "../../page/shell.js";
import { windowIs } from "../../page/window.js";
import { mayAnnotate } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { drawEditor, drawMarks } from "./editor.js";

/**
 * Draw a note's question with its answers, or after its outcome with the verdict.
 * @param {NoteStop} stop
 * @param {number|undefined} given
 * @param {Send} send
 */
function drawQuestion({ note: { id, question, answers, right }, isQuestion }, given, send) {
  if (isQuestion) {
    const options = answers.map((says, answer) => button(says, () => send({ type: "answer_note", id, answer })));
    return html`<div class="note-row note-question" role="group" aria-label="${question}"><b>${question}</b>${options}</div>`;
  }
  const [answer, isWrong] = [answers[right ?? given ?? -1], right !== null && given !== undefined && given !== right];
  const verdict = right === null
    ? answer && t("You answered: {answer}", { answer })
    : isWrong
    ? t("You answered “{given}”. The right answer: {answer}", { given: answers[given ?? 0], answer })
    : given === right
    ? t("You were right: {answer}", { answer })
    : t("The right answer: {answer}", { answer });
  return html`
    <p class="${classes("note-question", isWrong ? "wrong" : right !== null && "right")}">
      <span>${question}</span>${" "}${verdict &&
        html`<b>${right !== null && icon(isWrong ? "cross" : "check")}${verdict}</b>`}
    </p>
  `;
}

/**
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawSteps({ notes = [], noteStop: stop, position }, send) {
  const number = stop ? notes.indexOf(stop.note) + 1 : 0;
  const hasNext = stop ? stop.isQuestion || number < notes.length : notes.some((note) => note.position > position);
  const values = { number, n: notes.length };
  const label = stop?.isQuestion ? t("Show the outcome") : t("Next note");
  const next = { look: hasNext ? "primary" : null, title: t("Page Down"), "aria-disabled": !hasNext && "true" };
  return html`
    ${iconButton("chevl", t("Previous note"), () => send({ type: "go_to_note", by: -1 }))}
    <span class="note-count">${stop ? t("Note {number} of {n}", values) : t("{n:note|notes}", values)}</span>
    ${button(html`${label}${icon("chevr")}`, () => send({ type: "go_to_note", by: 1 }), next)}
  `;
}

/**
 * Return the index of the note that can be moved to the moment on the screen, or -1.
 * @param {ViewModel} vm
 * @param {string|undefined} lastShown the ID of the note that was on the screen last
 */
function findMovable({ notes = [], noteStop, position, playing, isMarking, lesson, puzzle, isSolution }, lastShown) {
  if (noteStop || playing || isMarking || lesson || puzzle || isSolution) return -1;
  return notes.findIndex((note) => note.id === lastShown && note.position !== position);
}

/**
 * @param {ViewModel} vm
 * @param {number} movable
 * @param {Send} send
 */
function drawTools({ notes = [], marks = [], noteStop: stop, isMarking, lesson, puzzle, isSolution }, movable, send) {
  const tool = (/** @type {string} */ says, /** @type {Parameters<Send>[0]} */ action, more = {}) =>
    button(says, () => send(action), { look: "sm ghost", ...more });
  const move = windowIs("narrow") ? t("Move here") : t("Move note {number} here", { number: movable + 1 });
  return [
    isMarking && drawMarks(marks, send),
    isMarking && html`<span class="muted">${t("Press entries, servers, messages or the client to mark them.")}</span>`,
    marks.length > 0 && tool(t("Clear the marks"), { type: "clear_marks" }, { title: t("Shift+X") }),
    isMarking && tool(tc("note", "Done"), { type: "marking", on: false }, { look: "sm" }),
    !isMarking && stop && tool(tc("note", "Edit"), { type: "edit_note", id: stop.note.id }),
    movable >= 0 && tool(move, { type: "move_note", id: notes[movable].id }),
    !isMarking && notes.length > 0 && !lesson && !puzzle && !isSolution && !staticSite() &&
    !document.body.dataset.inEditor &&
    tool(t("Add to a lecture…"), { type: "add_to_lecture" }, { look: "sm to-lecture" }),
  ];
}

/**
 * @param {ViewModel} vm
 * @param {number} movable
 * @param {Send} send
 */
function drawBar(vm, movable, send) {
  const { notes = [], noteStop: stop, givenAnswers = {}, hasLeftExample } = vm;
  const goBack = () => send({ type: "return_to_example" });
  return html`
    ${stop?.note.question && drawQuestion(stop, givenAnswers[stop.note.id], send)}
    <div class="note-row">
      ${hasLeftExample
        ? button(t("Back to the example"), goBack, { look: "primary", icon: "chevl" })
        : notes.length > 0 && drawSteps(vm, send)}
      <span class="note-tools">${mayAnnotate(vm) && drawTools(vm, movable, send)}</span>
    </div>
  `;
}

/** @param {string} says */
const repeatsHeadline = (says) =>
  document.querySelector("#headline > p")?.textContent?.replaceAll(/\s/g, " ") === says.replaceAll(/\s/g, " ");

/**
 * @param {HTMLElement} parent
 * @param {Send} send
 * @param {(says: string) => void} announce
 * @returns {View}
 */
export function createNoteBar(parent, send, announce) {
  const root = mount(
    html`<div class="note-bar" role="group" aria-label="${tc("note", "Notes")}" hidden></div>`,
    parent,
  );
  /** @type {unknown[]} */
  let drawn = [];
  /** @type {string|undefined} */
  let lastShown;
  return {
    update(vm) {
      const { notes = [], marks = [], noteStop: stop, draft, isMarking, hasLeftExample } = vm;
      const passed = notes.findLast((note) => note.position <= vm.position);
      const [mayEdit, asked] = [mayAnnotate(vm), stop?.isQuestion && stop.note.question];
      lastShown = vm.note?.id ?? lastShown;
      const movable = findMovable(vm, lastShown);
      const tools = [isMarking, hasLeftExample, mayEdit, movable];
      const inputs = [draft?.id, asked, draft, notes, marks, stop?.note, passed, ...tools];
      setData(document.body, "note", vm.note ? (repeatsHeadline(vm.note.says) ? "headline" : "shown") : null);
      if (inputs.every((input, at) => input === drawn[at])) return;
      const [editedBefore, askedBefore] = drawn;
      drawn = inputs;
      setData(document.body, "marking", mayEdit && (draft || isMarking) ? "on" : null);
      const mayRead = !vm.inAssignment || mayEdit;
      root.hidden =
        !((mayRead && (notes.length > 0 || hasLeftExample)) || (mayEdit && (draft || isMarking || marks.length > 0)));
      setData(document.body, "example", root.hidden ? null : "shown");
      render(draft ? drawEditor(draft, vm, send) : drawBar(vm, movable, send), root);
      if (asked && asked !== askedBefore) announce(asked);
      // A keyboard on the screen would cover the things to mark. A puzzle's note is mainly text.
      if (draft && draft.id !== editedBefore && (vm.puzzle || matchMedia("(hover: hover)").matches)) {
        root.querySelector("textarea")?.focus();
        root.querySelector("textarea")?.select();
      }
    },
  };
}
