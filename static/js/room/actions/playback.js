// Playback actions: play, pause, step, seek and speed.

/** @import { Lab } from "../lab.js" */

import { ask, NO_STOP } from "../lab.js";
import { shownCause } from "../../state/answers.js";
import { isAheadOfWhatIf, openQuestion } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { mayAct, mayAdvance, notifyUnavailable, sendOrNotify } from "./guards.js";
import { sync } from "./requests.js";

/**
 * Pause a running cluster when its controller seeks into the past, because the live edge is then off screen.
 * @param {Lab} lab
 */
export function leaveEdge(lab) {
  lab.resumeAtEdge = false;
  if (!lab.playhead.live || !lab.uiState.pace.playing || lab.uiState.role !== "control") return;
  lab.uiState.pace = { ...lab.uiState.pace, playing: false };
  ask(lab, { type: "pause" });
}

/**
 * @param {Lab} lab
 * @param {number} position
 * @param {boolean} [glide]
 */
export function seek(lab, position, glide = false) {
  const { playhead } = lab;
  lab.requestedTime_us = null;
  if (position < playhead.edge.position) leaveEdge(lab);
  // A viewer who just joined can seek back before the rest of the run has arrived.
  const how = { glide: glide && !lab.uiState.calm, past: position < lab.joined };
  // An outline has some steps without their states.
  const isOutlined = lab.store.stepAt(playhead.branch, position) && !lab.store.stateAt(playhead.branch, position);
  if (!isOutlined && playhead.seek(position, how)) return;
  lab.requestedPosition = position;
  sendOrNotify(lab, { type: "seek", branch: playhead.branch, position });
}

/**
 * Show one of an answer's moments, or with null return to where the first was selected.
 * @param {Lab} lab
 * @param {import("../../generated/frames.js").StepFigure|null} figure
 */
export function showCause(lab, figure) {
  const { playhead, uiState } = lab;
  const from = shownCause(uiState, playhead) && uiState.cause ? uiState.cause.from : playhead.position;
  uiState.followedAnswer &&= { ...uiState.followedAnswer, moment: -1 };
  uiState.cause = figure && { figure, from };
  seek(lab, figure?.position ?? from);
}

/**
 * Seek to a time. If its history has not been received, request it and seek when it arrives.
 * @param {Lab} lab
 * @param {number} time_us
 */
export function seekTime(lab, time_us) {
  const { playhead } = lab;
  if (time_us < playhead.edge.time_us) leaveEdge(lab);
  const fetching = lab.requestedTime_us !== null;
  lab.requestedTime_us = null;
  if (playhead.seekTime(time_us)) return;
  const { branch } = playhead;
  const before = lab.store.positionAt(branch, time_us);
  if (lab.store.isOutlined(branch, before + 1)) return seek(lab, before);
  if (fetching || loadHistory(lab)) lab.requestedTime_us = time_us;
}

/**
 * Request all steps of the current branch, and return whether that was possible.
 * @param {Lab} lab
 */
export function loadHistory(lab) {
  const { branch } = lab.playhead;
  const isAsked = ask(lab, { type: "seek", branch, position: 0 }) && ask(lab, { type: "resume", branch, position: 0 });
  if (!isAsked) notifyUnavailable(lab);
  return isAsked;
}

/** @param {Lab} lab */
export function play(lab) {
  const { playhead, uiState } = lab;
  // At the end of a recording, restart from the beginning.
  if (uiState.recorded && playhead.live) playhead.seek(0);
  if (!playhead.live) {
    // A replayed lesson action stops at its own end.
    if (!playhead.showing) lab.resumeAtEdge = uiState.role === "control";
    playhead.replay();
    return;
  }
  if (!mayAct(lab)) return;
  const open = openQuestion(uiState, playhead.branch);
  if (open && isAheadOfWhatIf(uiState, open)) ask(lab, { type: "skip_question", question: open.id });
  else if (open) return lab.notify({ says: t("Answer the question first, or skip it. Then the run continues.") });
  uiState.pace = { ...uiState.pace, playing: true };
  sendOrNotify(lab, { type: "play", ...speedFields(lab), starts: true });
}

/** @param {Lab} lab */
export function pause(lab) {
  lab.resumeAtEdge = false;
  if (!lab.playhead.live) return lab.playhead.hold();
  if (!mayAct(lab)) return;
  lab.uiState.pace = { ...lab.uiState.pace, playing: false };
  sendOrNotify(lab, { type: "pause" });
  sync(lab);
}

/**
 * Stop the screen while a menu is open, so that its items stay as they are. Only a user with control pauses the room.
 * @param {Lab} lab
 * @param {boolean} isExact whether the run continues from the moment on screen, where a message is still in flight. The
 *   room is a little ahead of it, so acting there takes a branch.
 * @param {number} [time_us]
 */
export function hold(lab, isExact, time_us = lab.playhead.time_us) {
  const { playhead, uiState } = lab;
  const isWatching = uiState.role !== "control" && !uiState.recorded;
  // Somebody else may start or step a watched room at any time.
  if (!(playhead.live ? uiState.pace.playing || isWatching : playhead.replaying)) return;
  const skipsToEdge = isWatching ? playhead.live : !isExact && (playhead.live || playhead.isHeldBack);
  lab.heldFor = { skipsToEdge, resumesRoom: !isWatching && (playhead.live || lab.resumeAtEdge) };
  leaveEdge(lab);
  if (playhead.showing) playhead.hold();
  else playhead.holdBack(time_us);
}

/**
 * Continue the playback that a menu has stopped.
 * @param {Lab} lab
 * @param {boolean} [stays] leave it paused instead
 */
export function release(lab, stays = false) {
  const { playhead, heldFor } = lab;
  lab.heldFor = null;
  if (!heldFor) return;
  if (heldFor.skipsToEdge && playhead.isHeldBack) playhead.toEdge();
  if (stays) return;
  if (playhead.live) return heldFor.resumesRoom ? play(lab) : undefined;
  lab.resumeAtEdge = heldFor.resumesRoom;
  // An action on a message is about to replace the steps that a replay would show.
  const isActedOn = [...lab.interventions.values()].some(({ isHeldBack }) => isHeldBack);
  if (!(playhead.isHeldBack && isActedOn)) playhead.replay();
}

/**
 * @param {Lab} lab
 * @param {1|-1} by
 */
export function step(lab, by) {
  const { playhead } = lab;
  if (lab.uiState.followed) return stepToStop(lab, by);
  // Stepping forward while live advances the run, even if the display is still catching up.
  const position = (by > 0 && playhead.live ? playhead.edge.position : playhead.target) + by;
  if (position < 0) return lab.notify({ says: t("This is the start of the run.") });
  if (position <= playhead.edge.position) return seek(lab, position, true);
  if (isWhiteboard(lab)) return stepToStop(lab, by);
  playhead.toEdge();
  if (mayAdvance(lab)) sendOrNotify(lab, { type: "step", count: 1 });
}

/**
 * Return whether nothing happens by itself at the end of the user's own run.
 * @param {Lab} lab
 */
function isWhiteboard({ store, playhead, uiState }) {
  const settings = store.stateAt(playhead.branch, playhead.edge.position)?.settings;
  return !uiState.lesson && !uiState.verbs && settings?.network === "manual" && settings.timers === "manual";
}

/**
 * Go to the previous or next step that changes something, among those that are followed.
 * @param {Lab} lab
 * @param {1|-1} by
 */
export function stepToStop(lab, by) {
  const { playhead, store, uiState } = lab;
  const topic = uiState.followed?.id ?? "";
  const from = by > 0 && playhead.live ? playhead.edge.position : playhead.target;
  const stops = store.stepsOf(playhead.branch).filter(({ stop }) => stop && (!topic || stop.includes(topic)));
  const found = by > 0 ? stops.find((one) => one.position > from) : stops.findLast((one) => one.position < from);
  lab.dismiss(NO_STOP);
  if (found) return seek(lab, found.position);
  if (by < 0 && topic) {
    return lab.notify({ says: t("Nothing earlier happens to what you're following."), about: NO_STOP });
  }
  if (by < 0) return from > 0 ? seek(lab, 0) : lab.notify({ says: t("This is the start of the run."), about: NO_STOP });
  if (!mayAdvance(lab)) return;
  playhead.toEdge();
  lab.jumpsToStop = true;
  sendOrNotify(lab, { type: "next_stop", topic });
}

/**
 * Choose what stepping follows, and pause the run so that it can be stepped through.
 * @param {Lab} lab
 * @param {import("../../types/view.js").Topic|null} topic
 */
export function follow(lab, topic) {
  const { uiState, playhead } = lab;
  uiState.followed = topic;
  lab.dismiss(NO_STOP);
  if (!topic) return;
  if (lab.heldFor) release(lab, true);
  if (playhead.replaying || (uiState.pace.playing && uiState.role === "control")) pause(lab);
}

/**
 * @param {Lab} lab
 * @param {1|-1} by
 */
export function interesting(lab, by) {
  const { playhead, store } = lab;
  const from = playhead.target;
  const steps = store.stepsOf(playhead.branch);
  const found = by > 0
    ? steps.find((one) => one.interesting && one.position > from)
    : steps.findLast((one) => one.interesting && one.position < from);
  if (found) return seek(lab, found.position);
  if (by < 0) return seek(lab, 0);
  playhead.toEdge();
  if (mayAdvance(lab)) sendOrNotify(lab, { type: "next_interesting" });
}

/**
 * Return the fields of a frame that ask for the chosen speed, and for pauses at a lesson's texts.
 * @param {Lab} lab
 */
export const speedFields = ({ uiState: { pace } }) => ({ speed: pace.speed, auto: pace.auto ?? false, pauses: true });

/**
 * @param {Lab} lab
 * @param {number|"auto"} speed
 */
export function setSpeed(lab, speed) {
  const { uiState, playhead } = lab;
  uiState.pace = { ...uiState.pace, speed: speed === "auto" ? 1 : speed, auto: speed === "auto" };
  if (uiState.role !== "control") return;
  lab.isSpeedUnsent = !(uiState.pace.playing && playhead.live);
  if (!lab.isSpeedUnsent) sendSpeed(lab);
}

/** @param {Lab} lab */
function sendSpeed(lab) {
  // A lesson's action may end while the frame is on its way, and playback must not start again then.
  sendOrNotify(lab, { type: "play", ...speedFields(lab), starts: false });
}

/**
 * Adopt the room's pace, but keep a speed that was chosen during a pause. Send that speed if the room resumes without
 * it, as it does after an answer.
 * @param {Lab} lab
 * @param {Lab["uiState"]["pace"]} pace
 */
export function adoptPace(lab, { playing, speed, auto }) {
  const chosen = lab.uiState.pace;
  const keepsSpeed = lab.isSpeedUnsent && (chosen.speed !== speed || chosen.auto !== auto);
  lab.uiState.pace = keepsSpeed ? { ...chosen, playing } : { playing, speed, auto };
  lab.isSpeedUnsent = keepsSpeed && !playing;
  if (keepsSpeed && playing) sendSpeed(lab);
}
