// Actions of an example's author: writing notes, marking things, and giving the run a title. They show immediately,
// and the room's reply confirms them.

/** @import { RunNotes, SentNote } from "../../generated/frames.js" */
/** @import { Lab } from "../lab.js" */

import { NOTE_LIMITS } from "../../generated/frames.js";
import { MAX_PARTS, questionProblem, splitText, toggled } from "../../raft/notes.js";
import { pointedTargets } from "../../state/decision.js";
import { NO_NOTES } from "../../state/notes.js";
import { mayAnnotate, viewModel } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { ask } from "../lab.js";
import { mayAct, notifyUnavailable } from "./guards.js";
import { becomeAuthor, showNote } from "./notes.js";
import { hold, release } from "./playback.js";

/** The pause in typing after which a note is saved. */
const SAVE_AFTER_MS = 400;
/** @type {ReturnType<typeof setTimeout>|undefined} */
let timer;
/** @type {Map<string, string[]>} the IDs of the notes that have the rest of a long text, by the ID of its draft */
const continuations = new Map();

const newId = () => Math.random().toString(36).slice(2, 12);
/** @param {Lab} lab */
const allNotes = ({ uiState }) => (uiState.notebook ?? NO_NOTES).notes;

/**
 * Send a change to the room, and return whether that was possible.
 * @param {Lab} lab
 * @param {import("../../generated/frames.js").BrowserFrame} frame
 * @param {(notebook: RunNotes) => Partial<RunNotes>} change
 */
function write(lab, frame, change) {
  const { uiState } = lab;
  if (!mayAct(lab)) return false;
  if (!ask(lab, frame)) return notifyUnavailable(lab), false;
  const notebook = uiState.notebook ?? NO_NOTES;
  uiState.notebook = { ...notebook, ...change(notebook) };
  if (frame.type !== "mark") becomeAuthor(lab);
  return true;
}

/**
 * Save a note, without a question that is not complete yet. A long text continues in further notes.
 * @param {Lab} lab
 * @param {SentNote} draft
 */
function save(lab, draft) {
  clearTimeout(timer);
  const answers = questionProblem(draft) ? [] : draft.answers.filter((answer) => answer.trim());
  const right = answers.indexOf(draft.answers[draft.right ?? -1]);
  const [says, ...rest] = splitText(draft.says);
  const note = {
    ...draft,
    says,
    question: answers.length > 0 ? draft.question : "",
    answers,
    right: right < 0 ? null : right,
  };
  const isEmpty = !says && !note.question && note.targets.length === 0;
  return (isEmpty ? remove(lab, note.id) : put(lab, note)) && saveRest(lab, draft, rest);
}

/**
 * Save the further parts of a draft's text, as far as there is room for them.
 * @param {Lab} lab
 * @param {SentNote} draft
 * @param {string[]} parts
 */
function saveRest(lab, draft, parts) {
  const before = continuations.get(draft.id) ?? [];
  const ids = parts.slice(0, roomFor(lab, draft) - 1).map((_, at) => before[at] ?? newId());
  continuations.set(draft.id, ids);
  // The notes of a moment are in the order in which they were added, so later ones are added again after a new part.
  const here = allNotes(lab).filter(({ position }) => position === draft.position);
  const later = here.slice(here.findIndex(({ id }) => id === draft.id) + 1).filter(({ id }) => !before.includes(id));
  const moved = ids.length > before.length ? later : [];
  const changed = ids
    .map((id, at) => ({ ...draft, id, says: parts[at], targets: [], question: "", answers: [], right: null }))
    .filter(({ id, says }) => !here.some((note) => note.id === id && note.says === says));
  return [...before.slice(ids.length), ...moved.map(({ id }) => id)].every((id) => remove(lab, id)) &&
    [...changed, ...moved].every((note) => put(lab, note));
}

/**
 * Return how many notes a draft's text may take.
 * @param {Lab} lab
 * @param {SentNote} draft
 */
function roomFor(lab, draft) {
  const own = [draft.id, ...continuations.get(draft.id) ?? []];
  const free = NOTE_LIMITS.notes - allNotes(lab).filter(({ id }) => !own.includes(id)).length;
  return Math.max(1, Math.min(MAX_PARTS, free));
}

/**
 * @param {Lab} lab
 * @param {SentNote} note
 */
function put(lab, note) {
  const { asked_at: _, ...fields } = note;
  return write(lab, { type: "save_note", ...fields }, ({ notes }) => {
    const at = notes.findIndex(({ id }) => id === note.id);
    return { notes: (at < 0 ? [...notes, note] : notes.with(at, note)).toSorted((a, b) => a.position - b.position) };
  });
}

/**
 * @param {Lab} lab
 * @param {string} id
 */
const remove = (lab, id) =>
  write(lab, { type: "delete_note", id }, ({ notes }) => ({ notes: notes.filter((note) => note.id !== id) }));

/**
 * Put a note on the moment on the screen, with its headline and its marks, and open it.
 * @param {Lab} lab
 */
export function addNote(lab) {
  const { store, playhead, uiState } = lab;
  const vm = viewModel(store, playhead, uiState, performance.now());
  if (!mayAct(lab) || !mayAnnotate(vm) || !finishNote(lab)) return;
  if ((uiState.notebook?.notes.length ?? 0) >= NOTE_LIMITS.notes) {
    return lab.notify({ says: t("A run can have at most {n} notes.", { n: NOTE_LIMITS.notes }) });
  }
  if (vm.playing) {
    hold(lab, true);
    release(lab, true);
  }
  const { branch, target: position } = playhead;
  const isFirstHere = !vm.notes?.some((note) => note.position === position);
  // A student's explanation must have only their own words and marks.
  const headline =
    (isFirstHere && position > 0 && !vm.puzzle && document.querySelector("#headline > p")?.textContent) || "";
  const targets = vm.marks?.length ? vm.marks : vm.decision && !vm.puzzle ? pointedTargets(vm) : [];
  uiState.draft = {
    id: newId(),
    branch,
    position,
    asked_at: position,
    says: headline.slice(0, NOTE_LIMITS.text).toWellFormed(),
    targets: targets.slice(0, NOTE_LIMITS.targets),
    question: "",
    answers: [],
    right: null,
  };
  uiState.isMarking = false;
  if (save(lab, uiState.draft) && vm.marks?.length) setMarks(lab, []);
}

/**
 * @param {Lab} lab
 * @param {string} id
 */
export function editNote(lab, id) {
  if (!mayAct(lab) || !finishNote(lab)) return;
  showNote(lab, id);
  continuations.delete(id);
  Object.assign(lab.uiState, { draft: lab.uiState.notebook?.notes.find((note) => note.id === id), isMarking: false });
}

/**
 * @param {Lab} lab
 * @param {Partial<SentNote>} change
 */
export function changeNote(lab, change) {
  const { uiState } = lab;
  if (!uiState.draft) return;
  const draft = uiState.draft = { ...uiState.draft, ...change };
  clearTimeout(timer);
  timer = setTimeout(() => uiState.connection.state === "open" && save(lab, draft), SAVE_AFTER_MS);
}

/**
 * Save and close the open note, if there is one. Return false if it has to stay open.
 * @param {Lab} lab
 */
export function finishNote(lab) {
  const { uiState } = lab;
  const { draft } = uiState;
  if (!draft) return true;
  const room = roomFor(lab, draft);
  const problem = splitText(draft.says).length > room
    ? t("This text doesn't fit in {n:note|notes}. Shorten it.", { n: room })
    : questionProblem(draft);
  if (problem) lab.notify({ says: problem, about: "note" });
  if (problem || !save(lab, draft)) return false;
  lab.dismiss("note");
  uiState.draft = null;
  uiState.noteReading = { branch: lab.playhead.branch, id: draft.id, position: draft.position, isQuestion: false };
  return true;
}

/**
 * Delete the open note, and offer to bring it back.
 * @param {Lab} lab
 */
export function deleteNote(lab) {
  const { draft } = lab.uiState;
  clearTimeout(timer);
  if (!draft || !remove(lab, draft.id) || !saveRest(lab, draft, [])) return;
  lab.uiState.draft = null;
  lab.notify({ says: t("Note deleted."), action: { says: t("Undo"), does: () => save(lab, draft) }, about: "note" });
}

/**
 * @param {Lab} lab
 * @param {string[]} targets
 */
export function setMarks(lab, targets) {
  if (lab.uiState.draft) return changeNote(lab, { targets });
  write(lab, { type: "mark", targets }, () => ({ marks: targets }));
}

/**
 * Add or remove a mark: of the open note, or else one of those without a note.
 * @param {Lab} lab
 * @param {string} target
 */
export function toggleMark(lab, target) {
  const { draft, notebook } = lab.uiState;
  const targets = toggled(draft?.targets ?? notebook?.marks ?? [], target);
  if (targets.length <= NOTE_LIMITS.targets) return setMarks(lab, targets);
  lab.notify({ says: t("At most {n} things can be marked together.", { n: NOTE_LIMITS.targets }), about: "note" });
}

/**
 * @param {Lab} lab
 * @param {string} title
 */
export const renameRun = (lab, title) =>
  void write(lab, { type: "rename_run", title }, () => ({ title: title.trim() }));
