// Moves a note to another moment of the run.

/** @import { SentNote } from "../../generated/frames.js" */
/** @import { Lab } from "../lab.js" */

import { t } from "../../words/translate.js";
import { finishNote } from "./note_editing.js";
import { showNote } from "./notes.js";

/**
 * Save a note at another moment, and return it as it was before. Return null if that was not possible.
 * @param {Lab} lab
 * @param {string} id
 * @param {Pick<SentNote, "branch"|"position">} moment
 */
function place(lab, id, { branch, position }) {
  const { uiState } = lab;
  const note = finishNote(lab) && uiState.notebook?.notes.find((each) => each.id === id);
  if (!note) return null;
  uiState.draft = { ...note, branch, position, asked_at: position };
  const isSaved = finishNote(lab);
  uiState.draft = null;
  return isSaved ? note : null;
}

/**
 * Move a note to the moment on the screen, and offer to move it back.
 * @param {Lab} lab
 * @param {string} id
 */
export function moveNote(lab, id) {
  const before = place(lab, id, { branch: lab.playhead.branch, position: lab.playhead.target });
  if (!before) return;
  const undo = () => void (place(lab, id, before) && showNote(lab, id));
  lab.notify({ says: t("Note moved."), action: { says: t("Undo"), does: undo }, about: "note" });
}
