// Actions of *Earlier or later?*. Only one request is on its way at a time, so a drag never queues up old moments.

/** @import { ServerFrame } from "../../generated/frames.js" */
/** @import { Move, Timing } from "../../state/timing.js" */
/** @import { Action } from "../../types/view.js" */
/** @import { Lab } from "../lab.js" */

import { showPanel } from "../../page/shell.js";
import { shownCause } from "../../state/answers.js";
import { stateOfKeyframe } from "../../state/store.js";
import { isSameMove, ownMove } from "../../state/timing.js";
import { isFreePlay } from "../../state/view_model.js";
import { notifyUnavailable } from "./guards.js";
import { pause, seek, showCause } from "./playback.js";
import { sync } from "./requests.js";

/**
 * @param {Lab} lab
 * @param {Partial<Timing>} changes
 */
function update(lab, changes) {
  lab.uiState.timing &&= { ...lab.uiState.timing, ...changes };
}

/**
 * Send the most urgent request: for the first bands, the run to show, its branch, or else more bands.
 * @param {Lab} lab
 */
function askNext(lab) {
  const { timing } = lab.uiState;
  if (!timing || timing.pending) return;
  const { asked, sweep, move, end, wantsBranch, isPredicting } = timing;
  const isMoved = sweep && move && !isPredicting && (wantsBranch || !isSameMove(move, end?.move));
  if (!isMoved && sweep?.is_complete) return;
  const keeps = isSameMove(move, end?.move);
  const request = lab.source.send(
    isMoved ? { type: keeps ? "move_action" : "preview_move", ...asked, ...move } : { type: "sweep", ...asked },
  );
  if (request !== null) return update(lab, { pending: isMoved ? { request, move, keeps } : { request } });
  lab.uiState.timing = null;
  notifyUnavailable(lab);
}

/**
 * Open the strip for the action at a position of the branch on the screen.
 * @param {Lab} lab
 * @param {Extract<Action, {type: "open_timing"}>} action
 */
export function openTiming(lab, { position, subject = null, isRemoved, isPredicting }) {
  const { uiState, playhead } = lab;
  if (shownCause(uiState, playhead)) showCause(lab, null);
  if (uiState.role === "control" && (uiState.pace.playing || playhead.replaying)) pause(lab);
  if (!uiState.lesson) showPanel("logs");
  const asked = { branch: playhead.branch, action: position, subject, now: playhead.edge.position };
  const move = isRemoved ? { time_us: null, with_raft: false } : null;
  Object.assign(uiState, { view: "ring", viewpoint: null, otherRun: null });
  uiState.timing = { asked, sweep: null, move, pending: null, isPredicting };
  askNext(lab);
}

/**
 * Show what a lecture's presenter shows.
 * @param {Lab} lab
 * @param {Pick<Timing, "asked"|"move"|"isPredicting">|null} shown
 */
export function followTiming(lab, shown) {
  const { timing } = lab.uiState;
  if (!shown) return void (lab.uiState.timing = null);
  const isSame = JSON.stringify(timing?.asked) === JSON.stringify(shown.asked);
  const known = timing && isSame ? timing : { sweep: null, pending: null };
  lab.uiState.timing = { ...known, ...shown, isFollowed: true };
  askNext(lab);
}

/**
 * Sweep the same action for another subject. Its range differs, so the action goes back to its own time.
 * @param {Lab} lab
 * @param {number} subject
 */
export function chooseSubject(lab, subject) {
  const { timing } = lab.uiState;
  if (!timing) return;
  const wantsBranch = Boolean(timing.kept) || timing.wantsBranch;
  update(lab, { asked: { ...timing.asked, subject }, sweep: null, move: null, end: undefined, pending: null });
  update(lab, { wantsBranch, predicted_us: undefined });
  askNext(lab);
}

/**
 * Show the run with the action at another moment. If the user `keeps` it, it also becomes a branch.
 * @param {Lab} lab
 * @param {Move} move
 * @param {boolean} [keeps]
 */
export function moveAction(lab, move, keeps = false) {
  const { role, lesson, verbs, standing, timing } = lab.uiState;
  // A lesson would judge a new branch as the learner's own work.
  const mayKeep = isFreePlay({ role, lesson, verbs, standing });
  update(lab, { move, wantsBranch: keeps && mayKeep && !isSameMove(move, timing?.kept?.move) });
  askNext(lab);
}

/**
 * Take the moment of the handle as the learner's prediction, and show the bands.
 * @param {Lab} lab
 */
export function revealBands(lab) {
  update(lab, { isPredicting: false, predicted_us: lab.uiState.timing?.move?.time_us ?? undefined });
  askNext(lab);
}

/**
 * Close the strip, and play the kept run from where it begins to differ.
 * @param {Lab} lab
 */
export function playMovedRun(lab) {
  const { uiState, store, playhead } = lab;
  const start_us = uiState.timing?.sweep?.rows[0].bands[0]?.start_us ?? 0;
  uiState.timing = null;
  seek(lab, store.positionAt(playhead.branch, start_us));
  playhead.replay();
}

/**
 * Show the branch that a move has become, now that its steps have arrived.
 * @param {Lab} lab
 * @param {Move} move
 */
export function showKeptRun(lab, move) {
  const { uiState: { timing }, playhead } = lab;
  playhead.toEdge();
  if (timing) update(lab, { kept: playhead.branch === timing.asked.branch ? null : { branch: playhead.branch, move } });
}

/**
 * Handle the reply to the strip's pending request, and return whether the frame needs nothing else.
 * @param {Lab} lab
 * @param {ServerFrame} frame
 */
export function receiveTiming(lab, frame) {
  const { timing } = lab.uiState;
  if (!timing?.pending || !("request" in frame) || frame.request !== timing.pending.request) return false;
  const { request, move, keeps } = timing.pending;
  const wantsBranch = timing.wantsBranch && !(keeps && isSameMove(move, timing.move));
  update(lab, { pending: null, wantsBranch });
  if (frame.type === "timing") update(lab, { sweep: frame, move: timing.move ?? ownMove(frame) });
  else if (frame.type === "other_run" && move) {
    const { state, status, committed, lamps, time_us } = frame.end;
    const end = {
      says: frame.says,
      notes: frame.notes,
      state: stateOfKeyframe({ ...state, status }, committed, lamps),
      time_us,
    };
    update(lab, { end: { ...end, move, request, preview: { type: "preview_move", ...timing.asked, ...move } } });
  } else if (frame.type === "alternative" && move) {
    // The new branch arrives after this reply.
    lab.deferred.push({ type: "show_kept_run", move });
    sync(lab);
  } else if (!keeps) lab.uiState.timing = null;
  askNext(lab);
  return frame.type !== "error";
}
