// The notes of the branch on the screen, and the stop among them at which the reader is.

/** @import { RunNotes, SentNote, StepFigure } from "../generated/frames.js" */
/** @import { Playhead } from "./playhead.js" */
/** @import { Store } from "./store.js" */
/** @import { UiState } from "./view_model.js" */

import { NOTE_LIMITS } from "../generated/frames.js";

/** @typedef {{note: SentNote, position: number, isQuestion: boolean}} NoteStop a note, or the question before it */

/**
 * @typedef {object} Reading
 * @property {string} branch the branch whose notes were shown last
 * @property {string} id the ID of the note, or "" if the reader has closed the notes at `position`
 * @property {number} position
 * @property {boolean} isQuestion
 */

/** @type {RunNotes} */
export const NO_NOTES = { title: "", marks: [], notes: [] };
/** More lines than this would hide the picture. The other targets still have their frames. */
const MAX_LINES = 4;

/** @type {{notebook: RunNotes, branch: string, notes: SentNote[]}|undefined} */
let latest;

/**
 * Return the notes of a branch. The array keeps its identity while they stay the same.
 * @param {Store} store
 * @param {RunNotes} notebook
 * @param {string} branch
 */
export function notesOn(store, notebook, branch) {
  if (notebook.notes.length === 0) return NO_NOTES.notes;
  if (latest?.notebook !== notebook || latest.branch !== branch) {
    const isKnown = (/** @type {string} */ id) => store.branches.some((each) => each.id === id);
    const notes = notebook.notes.filter((note) =>
      isKnown(note.branch) && store.isShared(branch, note.branch, note.position)
    );
    latest = { notebook, branch, notes };
  }
  return latest.notes;
}

/**
 * @param {readonly SentNote[]} notes
 * @returns {NoteStop[]}
 */
export const stopsOf = (notes) =>
  notes.flatMap((note) => [
    ...note.question ? [{ note, position: note.asked_at, isQuestion: true }] : [],
    { note, position: note.position, isQuestion: false },
  ]);

/**
 * Return the stop at a position: the one that the reader has gone to, or else the first note there.
 * @param {readonly SentNote[]} notes
 * @param {Reading|null|undefined} reading
 * @param {number} position
 */
export function stopAt(notes, reading, position) {
  if (notes.length === 0 || (reading?.id === "" && reading.position === position)) return null;
  const here = stopsOf(notes).filter((stop) => stop.position === position);
  const chosen = here.find(({ note, isQuestion }) => note.id === reading?.id && isQuestion === reading.isQuestion);
  return chosen ?? here.find(({ isQuestion }) => !isQuestion) ?? null;
}

/** @type {WeakMap<SentNote, StepFigure>} */
const figures = new WeakMap();

/**
 * Return a note's figure, which keeps its identity.
 * @param {SentNote} note
 */
export function figureOfNote(note) {
  const { branch, position, says, targets } = note;
  // A draft may be longer than a note.
  const notes = says.trim() ? [{ says: says.slice(0, NOTE_LIMITS.text), targets: targets.slice(0, MAX_LINES) }] : [];
  if (!figures.has(note)) figures.set(note, { step: "", branch, position, focus: [], notes });
  return figures.get(note) ?? null;
}

/**
 * Return the fields of the view model that are about notes.
 * @param {Store} store
 * @param {Playhead} playhead
 * @param {UiState} uiState
 */
export function notesModel(store, { branch, position, live, replaying }, uiState) {
  const { notebook = NO_NOTES, noteReading: reading, draft = null, givenAnswers = {}, isMarking = false } = uiState;
  const notes = notesOn(store, notebook, branch);
  const rests = !(live ? uiState.pace.playing : replaying);
  const stop = rests ? stopAt(notes, reading, position) : null;
  const isDraftHere = draft?.position === position && store.isShared(branch, draft.branch, position);
  const left = reading && reading.branch !== branch && store.branches.some(({ id }) => id === reading.branch)
    ? notebook.notes.some((note) => !notes.includes(note) && store.isShared(reading.branch, note.branch, note.position))
    : false;
  return {
    exampleTitle: notebook.title,
    marks: notebook.marks,
    notes,
    noteStop: draft ? null : stop,
    note: draft ? (isDraftHere ? draft : null) : stop && !stop.isQuestion ? stop.note : null,
    draft,
    isMarking,
    givenAnswers,
    hasLeftExample: left && !uiState.puzzle?.student,
    hidesLater: !uiState.isAuthor && notes.some((note) => note.question && note.position > position),
  };
}
