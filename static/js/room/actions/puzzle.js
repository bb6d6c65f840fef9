// Actions of a student who solves a puzzle in the lab: starting again, and saving the work.

/** @import { Lab } from "../lab.js" */
/** @import { Seat } from "../session.js" */

import { workFileName } from "../../input/work_file.js";
import { at } from "../../page/base.js";
import { saveFile } from "../../page/download.js";
import { t } from "../../words/translate.js";
import { readBrowserId } from "../saved_work.js";
import { goTo } from "./branches.js";
import { notifyUnavailable } from "./guards.js";
import { shownNotes } from "./notes.js";
import { fork, sync } from "./requests.js";

const POLL_MS = 10;

/**
 * Close the open note, and wait until the room has it and has sent what follows from it.
 * @param {Lab} lab
 */
export async function finishWriting(lab) {
  lab.send({ type: "finish_note" });
  sync(lab);
  while (lab.uiState.syncRequest !== null) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
}

/**
 * Continue on a branch that has only the puzzle's start. The attempt so far stays on its own branch.
 * @param {Lab} lab
 * @param {number} start
 */
export function startAgain(lab, start) {
  const { store, playhead } = lab;
  lab.send({ type: "finish_note" });
  if (store.edge(playhead.branch).position === start) goTo(lab, playhead.branch, start);
  else fork(lab, start);
  lab.changed();
}

/**
 * Download the file to hand in, and say what it lacks.
 * @param {Lab} lab
 * @param {Seat} seat
 */
export async function savePuzzleWork(lab, { room, key }) {
  await finishWriting(lab);
  const fields = new URLSearchParams({ key, browser: readBrowserId() });
  const answer = await fetch(at(`/api/rooms/${encodeURIComponent(room)}/puzzle-work?${fields}`)).catch(() => null);
  const { puzzle, notebook } = lab.uiState;
  if (!answer || !puzzle) return notifyUnavailable(lab);
  if (!answer.ok) return lab.notify({ says: (await answer.json()).says });
  const file = workFileName(puzzle.student, notebook?.title || t("Puzzle"), []);
  saveFile(file, await answer.blob());
  const says = !puzzle.best_branch
    ? t("“{file}” is saved, but it doesn't reach the goal yet.", { file })
    : puzzle.explain && shownNotes(lab, puzzle.best_branch).length === 0
    ? t("“{file}” is saved, but it has no explanation yet.", { file })
    : t("“{file}” is saved. Hand it in as is.", { file });
  lab.notify({ says, about: "puzzle" });
}
