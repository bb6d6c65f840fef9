// Entry point of a student's run in the marking view. The page around this frame has the recording.

/** @import { Moment, RunControls } from "../teaching/marking/runs.js" */

import { openLab } from "../lab/main.js";
import { Recording } from "../offline/recording.js";
import { showNote } from "../room/actions/notes.js";
import { arrange } from "./compact_lab.js";

/** @type {RunControls["open"]} */
function open(text) {
  const recording = new Recording(text);
  const lab = openLab((lab, listeners) => recording.playedTo(lab, listeners), recording.about);
  // Otherwise a note with a question would hide the rest of the run.
  lab.uiState.isAuthor = true;
  arrange(lab, { views: ["stage", "logs"], targets: [] });
  return (/** @type {Moment} */ { position, note }) => {
    lab.send({ type: "seek", position: Math.min(position ?? Infinity, lab.playhead.edge.position) });
    if (note) showNote(lab, note);
    lab.changed();
  };
}

frameElement?.dispatchEvent(new CustomEvent("ready", { detail: { open } }));
