// Actions of an example's reader: going from note to note, and returning from a branch of their own.

/** @import { RunNotes, Welcome } from "../../generated/frames.js" */
/** @import { NoteStop } from "../../state/notes.js" */
/** @import { Lab } from "../lab.js" */

import { readFromTab, saveInTab } from "../../page/tab_storage.js";
import { NO_NOTES, notesOn, stopAt, stopsOf } from "../../state/notes.js";
import { t } from "../../words/translate.js";
import { goTo } from "./branches.js";
import { seek } from "./playback.js";

/** @param {Lab} lab */
export const shownNotes = ({ store, uiState, playhead }, branch = playhead.branch) =>
  notesOn(store, uiState.notebook ?? NO_NOTES, branch);

/**
 * @param {Lab} lab
 * @param {NoteStop} stop
 */
function remember({ uiState, playhead }, { note, position, isQuestion }) {
  uiState.noteReading = { branch: playhead.branch, id: note.id, position, isQuestion };
  uiState.cause = null;
}

/**
 * Jump to a note, or to its question.
 * @param {Lab} lab
 * @param {string} id
 * @param {boolean} [isQuestion]
 */
export function showNote(lab, id, isQuestion = false) {
  const stop = stopsOf(shownNotes(lab)).find((each) => each.note.id === id && each.isQuestion === isQuestion);
  if (!stop) return;
  remember(lab, stop);
  seek(lab, stop.position);
}

/**
 * Play to the next note or question, or jump to the previous note. Return whether there is one.
 * @param {Lab} lab
 * @param {1|-1} by
 */
export function goToNote(lab, by) {
  const { playhead, store, uiState } = lab;
  const { branch, target, destination } = playhead;
  // A second press ends the playback.
  if (destination !== null && by > 0) return playhead.seek(destination);
  const notes = shownNotes(lab);
  const [stops, shown] = [stopsOf(notes), stopAt(notes, uiState.noteReading, target)];
  const at = stops.findIndex(({ note, isQuestion }) => note === shown?.note && isQuestion === shown.isQuestion);
  const isAhead = (/** @type {NoteStop} */ { position, isQuestion }) =>
    position > target || (position === target && isQuestion);
  const next = at >= 0 ? at + 1 : stops.findIndex(isAhead);
  const passed = at >= 0 ? stops.slice(0, at) : stops.filter(({ position }) => position < target);
  const stop = by > 0 ? stops[next] : passed.findLast(({ isQuestion }) => !isQuestion);
  if (!stop) return false;
  remember(lab, stop);
  const instants = store.stepsOf(branch).flatMap(({ action, stop, position, time_us }, at, steps) =>
    action || (stop && time_us === steps[at + 1]?.time_us) ? position : []
  );
  const isLoaded = store.stateAt(branch, target + 1) && store.stateAt(branch, stop.position);
  lab.resumeAtEdge = false;
  if (stop.position > target && isLoaded && !uiState.calm) playhead.playTo(stop.position, instants);
  else seek(lab, stop.position);
  return true;
}

/**
 * Go to the start of the run, and ask a question that is there.
 * @param {Lab} lab
 */
export function startExample(lab) {
  const [first] = stopsOf(shownNotes(lab));
  if (first) remember(lab, first);
  // The rest of the run is not news, so the lab must not offer to skip it.
  lab.uiState.seen = Math.max(lab.uiState.seen, lab.joined);
  seek(lab, 0);
}

/**
 * Return to the branch with the notes, at the stop that was shown last.
 * @param {Lab} lab
 */
export function returnToExample(lab) {
  const { noteReading: reading } = lab.uiState;
  if (!reading) return;
  const isFirst = stopsOf(shownNotes(lab, reading.branch))[0]?.position === reading.position;
  const fork = lab.store.branches.find(({ id }) => id === lab.playhead.branch)?.fork_position ?? 0;
  // A reader who has taken over before the first stop hasn't seen it yet.
  goTo(lab, reading.branch, isFirst ? Math.min(fork, reading.position) : reading.position);
}

/**
 * Hide the note on the screen, so that the picture shows the event's decision.
 * @param {Lab} lab
 */
export function closeNote(lab) {
  const { branch, position } = lab.playhead;
  lab.uiState.noteReading = { branch, id: "", position, isQuestion: false };
}

/**
 * Remember that the user has written in this room, so that nothing is hidden from them, also after a reload.
 * @param {Lab} lab
 */
export function becomeAuthor({ uiState }) {
  if (!uiState.isAuthor) saveInTab(`author ${uiState.room}`, true);
  uiState.isAuthor = true;
}

/**
 * Return whether a room that has just been opened starts at its beginning, as an example does for its readers.
 * @param {Lab} lab
 * @param {Welcome} welcome
 */
export function opensExample({ uiState, source }, { room, has_notes, has_puzzle, lesson }) {
  Object.assign(uiState, { room, isAuthor: Boolean(readFromTab(`author ${room}`)) });
  return uiState.startsExample = has_notes &&
    !(uiState.isAuthor || has_puzzle || lesson || uiState.inAssignment || source.begins);
}

/**
 * @param {Lab} lab
 * @param {RunNotes} frame
 */
export function receiveNotes(lab, frame) {
  const { uiState } = lab;
  const starts = uiState.startsExample;
  Object.assign(uiState, { notebook: frame, startsExample: false });
  const shown = shownNotes(lab);
  // After a reload on a branch of their own, the reader can still return.
  const missing = uiState.noteReading ? null : frame.notes.findLast((note) => !shown.includes(note));
  if (starts) startExample(lab);
  if (missing) uiState.noteReading = { branch: missing.branch, id: "", position: 0, isQuestion: false };
  if (starts) lab.speak(t("This example has {n:note|notes}. Page Down goes to the next one.", { n: shown.length }));
}
