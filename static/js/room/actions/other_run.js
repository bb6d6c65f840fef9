// Actions on the run with Raft's rule.

/** @import { Change } from "../../state/other_run.js" */
/** @import { OtherRun } from "../../generated/frames.js" */
/** @import { Lab } from "../lab.js" */

import { chosenAnswer, shownCause } from "../../state/answers.js";
import { isSameChange, openOtherRun, shownRun } from "../../state/other_run.js";
import { createPlayer } from "../../state/other_run_player.js";
import { stateOfKeyframe } from "../../state/store.js";
import { isFreePlay } from "../../state/view_model.js";
import { mayAct, notifyUnavailable, sendOrNotify } from "./guards.js";
import { pause, showCause } from "./playback.js";

const FRAME_MS = 33;

/**
 * Show the run with a change that the open answer names, or the user's own for null.
 * @param {Lab} lab
 * @param {Change|null} change
 */
export function showOtherRun(lab, change) {
  const { uiState, playhead } = lab;
  const answer = chosenAnswer(uiState, playhead.branch);
  const known = openOtherRun(uiState, answer);
  if (change && shownCause(uiState, playhead)) showCause(lab, null);
  if (change && uiState.role === "control" && (uiState.pace.playing || playhead.replaying)) pause(lab);
  if (change) uiState.view = "ring";
  uiState.followedAnswer &&= { ...uiState.followedAnswer, change };
  if (!change || isSameChange(known?.change, change)) {
    // A presenter's choice arrives again and again, and must not interrupt the playback.
    if (change && known?.isShown) return;
    uiState.otherRun = known && { ...known, isShown: change !== null, playing: null };
  } else if (answer && uiState.answeredSubject) {
    const asked = { ...uiState.answeredSubject, answer: uiState.why?.answers?.indexOf(answer) ?? 0 };
    const preview = { type: /** @type {const} */ ("preview"), branch: playhead.branch, ...asked, ...change };
    const request = lab.source.send(preview);
    if (request === null) notifyUnavailable(lab);
    else uiState.otherRun = { change, answer, asked, preview, request, isShown: true };
  }
}

/**
 * Show what the presenter shows, once the presenter's answer has arrived here.
 * @param {Lab} lab
 */
export function followOtherRun(lab) {
  const { followedAnswer, answeredSubject } = lab.uiState;
  if (followedAnswer && JSON.stringify(followedAnswer.subject) === JSON.stringify(answeredSubject)) {
    showOtherRun(lab, followedAnswer.change ?? null);
  }
}

/**
 * @param {Lab} lab
 * @param {OtherRun} frame
 */
export function receiveOtherRun(lab, { request, says, notes, end, playback }) {
  const { uiState } = lab;
  if (uiState.otherRun?.request !== request) return;
  const state = stateOfKeyframe({ ...end.state, status: end.status }, end.committed, end.lamps);
  const player = playback && createPlayer(playback);
  uiState.otherRun = { ...uiState.otherRun, end: { says, notes, state, time_us: end.time_us }, player };
  // With reduced motion, the run plays only on request.
  playOtherRun(lab, !uiState.calm);
}

/**
 * Play the other run from its start, or else show its end.
 * @param {Lab} lab
 * @param {boolean} plays
 */
export function playOtherRun(lab, plays) {
  const { uiState } = lab;
  const began_ms = performance.now();
  /** @type {unknown} */
  let shown = uiState.otherRun;

  function advance() {
    const other = uiState.otherRun;
    // Any other change of the run ends this playback.
    if (!other || other !== shown) return;
    const playing = plays && other.isShown ? other.player?.(performance.now() - began_ms) : null;
    shown = uiState.otherRun = { ...other, playing };
    lab.changed();
    if (playing) setTimeout(advance, FRAME_MS);
  }
  advance();
}

/**
 * Make a preview of either kind a branch, if one is on the screen and the user may keep it.
 * @param {Lab} lab
 */
export function keepPreview(lab) {
  const { preview } = shownRun(lab);
  const { role, lesson, verbs, standing } = lab.uiState;
  if (!preview || !isFreePlay({ role, lesson, verbs, standing })) return;
  if (preview.type === "preview") keepOtherRun(lab, false);
  else sendOrNotify(lab, { ...preview, type: "move_action" });
}

/**
 * Make the other run a branch, to continue in it or to compare it with the user's own.
 * @param {Lab} lab
 * @param {boolean} compares
 */
export function keepOtherRun(lab, compares) {
  const { uiState, playhead: { branch } } = lab;
  if (!uiState.otherRun || !mayAct(lab)) return;
  const { asked, change } = uiState.otherRun;
  Object.assign(uiState, { otherRun: null, cause: null, isDiagnosing: false, comparesOtherRun: compares });
  sendOrNotify(lab, { type: "what_if", branch, ...asked, ...change, as_previewed: true });
}
