// The form for a note: its text, its marks and its question.

/** @import { SentNote } from "../../generated/frames.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */

import { NOTE_LIMITS } from "../../generated/frames.js";
import { button } from "../../page/buttons.js";
import { html, icon, keyed, live, render } from "../../page/html.js";
import { describeTarget, MAX_PARTS, questionProblem, splitText } from "../../raft/notes.js";
import { t, tc } from "../../words/translate.js";
import { tellAction } from "../headline/news.js";

/** @typedef {(change: Partial<SentNote>) => void} Change */

/** The editor counts down the last characters of a note. */
const COUNTED = 60;

/**
 * Draw marks as buttons that remove them.
 * @param {readonly string[]} targets
 * @param {Send} send
 */
export const drawMarks = (targets, send) =>
  targets.map((target) => {
    const says = describeTarget(target);
    const options = { look: "sm mark", "aria-label": t("Remove the mark: {says}", { says }) };
    return button(html`${says}${icon("cross")}`, () => send({ type: "toggle_mark", target }), options);
  });

/**
 * @param {string} label
 * @param {string} value
 * @param {number} limit
 * @param {(text: string) => void} take
 */
const field = (label, value, limit, take) =>
  html`
    <input class="input" aria-label="${label}" placeholder="${label}" maxlength="${limit}" .value="${live(value)}"
      @input="${(/** @type {{target: HTMLInputElement}} */ { target }) =>
        take(target.value.replaceAll(/\p{Cc}/gu, " "))}">
  `;

/**
 * Draw the field of a note's text. It has no limit, because a long text is saved as several notes.
 * @param {string} label
 * @param {string} value
 * @param {Change} change
 */
const textField = (label, value, change) =>
  html`
    <textarea class="input" rows="2" aria-label="${label}" placeholder="${label}" aria-describedby="note-length"
      .value="${live(value)}" @input="${(/** @type {{target: HTMLTextAreaElement}} */ { target }) =>
        change({ says: target.value.replaceAll(/(?!\n)\p{Cc}/gu, " ") })}"></textarea>
  `;

/**
 * Say how much room a note has left, or into how many notes its text is split. Return "" for a short text.
 * @param {string} text
 */
function describeLength(text) {
  const parts = splitText(text);
  const left = NOTE_LIMITS.text - parts[0].length;
  if (parts.length > MAX_PARTS) return t("This text doesn't fit in {n:note|notes}. Shorten it.", { n: MAX_PARTS });
  if (parts.length > 1) return t("This text is saved as {n:note|notes}.", { n: parts.length });
  return left > COUNTED ? "" : t("{n:character|characters} left. More text goes into another note.", { n: left });
}

/**
 * Say at which moment a note's question is asked. The room decides that once the question is complete.
 * @param {SentNote} draft
 * @param {ViewModel} vm
 */
function describeMoment({ id, position }, vm) {
  const saved = vm.notes?.find((note) => note.id === id);
  if (!saved?.question) return t("Ask about what this note shows. The question comes before it happens.");
  if (saved.asked_at === position) return t("It's asked at this moment, before the note is shown.");
  const step = vm.steps.find((each) => each.position === saved.asked_at);
  return step?.action
    ? t("It's asked before the outcome, just after this: {action}", { action: tellAction(step, vm) })
    : t("It's asked {n:event|events} earlier, and the note then shows the outcome.", { n: position - saved.asked_at });
}

/**
 * Draw a question's fields. There is always an empty answer to fill in, up to the limit.
 * @param {SentNote} draft
 * @param {string} when
 * @param {Change} change
 */
function drawQuestion({ question, answers, right }, when, change) {
  const hasSpare = answers.length >= NOTE_LIMITS.answers || answers.some((answer) => !answer);
  const shown = hasSpare ? answers : [...answers, ""];
  const drawAnswer = (/** @type {string} */ answer, /** @type {number} */ at) =>
    html`
      <span class="note-answer">
        ${field(t("Answer {n}", { n: at + 1 }), answer, NOTE_LIMITS.answer, (text) =>
          change({ answers: shown.with(at, text) }))}
        ${button(tc("answer", "Right"), () =>
          change({ right: right === at ? null : at }), {
          look: "sm",
          icon: right === at && "check",
          "aria-label": t("Answer {n} is right", { n: at + 1 }),
          "aria-pressed": String(right === at),
          disabled: !answer,
        })}
      </span>
    `;
  return html`
    <div class="note-row">
      ${field(tc("note", "Question"), question, NOTE_LIMITS.text, (text) => change({ question: text }))}
    </div>
    <div class="note-row">${shown.map(drawAnswer)}</div>
    <p class="muted">${when}${" "}${right === null && t("No answer is marked as right, so it's a poll.")}</p>
  `;
}

/**
 * @param {SentNote} draft
 * @param {ViewModel} vm
 * @param {Send} send
 */
export function drawEditor(draft, vm, send) {
  /** @type {Change} */
  const change = (fields) => send({ type: "change_note", change: fields });
  /** @param {Event} event */
  function finish(event) {
    event.preventDefault();
    event.stopPropagation();
    send({ type: "finish_note" });
  }
  /** @param {{currentTarget: HTMLElement}} event */
  function addQuestion({ currentTarget }) {
    const [bar, answers] = [/** @type {HTMLElement} */ (currentTarget.closest(".note-bar")), ["", ""]];
    change({ answers });
    // The next key may come before the next frame.
    render(drawEditor({ ...draft, answers }, vm, send), bar);
    bar.querySelector("input")?.focus();
  }
  const removeQuestion = () => change({ question: "", answers: [], right: null });
  /** @param {KeyboardEvent & {currentTarget: HTMLElement}} event */
  function onKey(event) {
    if (event.isComposing) return;
    if (event.key === "Escape") return finish(event);
    const fields = /** @type {HTMLElement[]} */ ([...event.currentTarget.querySelectorAll("textarea, input")]);
    const at = fields.indexOf(/** @type {HTMLElement} */ (event.target));
    // A student may write paragraphs, and keys that follow a closed note would act on the run.
    if (event.key !== "Enter" || at < 0 || (at === 0 && (vm.puzzle || event.shiftKey))) return;
    // Until the question is complete, Enter goes to the next field.
    const next = questionProblem(draft) && fields[at + 1];
    if (!next) return finish(event);
    event.preventDefault();
    next.focus();
  }
  const [hasQuestion, length] = [draft.answers.length > 0, describeLength(draft.says)];
  // A class would get the answer together with the question, and a lecture has its own polls.
  const mayAsk = !vm.puzzle && !hasQuestion && !vm.lesson && !vm.inAssignment;
  return keyed(
    draft.id,
    html`
      <form class="note-editor" aria-label="${tc("note", "Note")}" @submit="${finish}" @keydown="${onKey}">
        <div class="note-row">
          ${textField(vm.puzzle?.explain || t("What should the reader notice?"), draft.says, change)}
          ${button(tc("note", "Done"), null, { look: "primary", type: "submit" })}
        </div>
        <p class="muted" id="note-length" ?hidden="${!length}">${length}</p>
        ${hasQuestion && drawQuestion(draft, describeMoment(draft, vm), change)}
        <div class="note-row">
          ${drawMarks(draft.targets, send)}
          <span class="muted note-hint">${t("Press entries, servers, messages or the client to mark them.")}</span>
          ${mayAsk && button(t("Add a question"), addQuestion, { look: "sm", icon: "plus" })}
          ${hasQuestion && button(t("Remove the question"), removeQuestion, { look: "sm ghost" })}
          ${button(tc("note", "Delete"), () => send({ type: "delete_note" }), { look: "sm ghost" })}
        </div>
      </form>
    `,
  );
}
