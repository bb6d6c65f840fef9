// Sends lines of script, and reports what became of them: a refusal where the user clicked, or a way to undo them.

/** @import { Intervention, Lab, Notice } from "../lab.js" */
/** @import { Action } from "../../types/view.js" */

import { isMove, objectionTo } from "../../input/gestures.js";
import { t } from "../../words/translate.js";
import { shownRun } from "../../state/other_run.js";
import { limitsOf } from "../../state/view_model.js";
import { PAUSED, REFUSAL } from "../lab.js";
import { linesOf } from "../lines.js";
import { mayAct, notifyUnavailable } from "./guards.js";

/** The subject of notices that offer to undo something. Only the newest of them can still be right. */
export const UNDO = "undo";

/** The verbs that start a new sandbox's run. The others change a link or a server, which may be part of setting up. */
const STARTING_VERBS = ["timeout", "client"];

/**
 * Send script lines. The room applies those of a gesture at one instant, and any others are sent when it has replied.
 * @param {Lab} lab
 * @param {Extract<Action, {type: "directive"}>} action
 */
export function intervene(lab, { text, at, accepted, refused, isWhole }) {
  if (!mayAct(lab, at)) return refused?.();
  const { playhead } = lab;
  const { branch } = playhead;
  const { preview } = shownRun(lab);
  const atEdge = playhead.live || playhead.target === playhead.edge.position;
  const objection = objectionTo(limitsOf(lab.uiState), text, atEdge ? Infinity : playhead.target);
  if (objection) {
    lab.notify({ says: objection, about: REFUSAL, at });
    return refused?.();
  }
  // Between the last step and the edge, acting starts no branch that would take the playhead along.
  if (atEdge && !playhead.live) playhead.toEdge();
  sendLine(
    lab,
    { text, lines: linesOf(text), at, accepted, refused, isWhole, preview, isHeldBack: playhead.isHeldBack },
    branch,
    atEdge ? null : playhead.target,
  );
}

/**
 * @param {Lab} lab
 * @param {Intervention} intervention
 * @param {string} branch
 * @param {number|null} position null is the live edge
 */
function sendLine(lab, intervention, branch, position) {
  const [directive, ...lines] = intervention.lines;
  const shown = position !== null && intervention.isHeldBack ? { shown_us: Math.floor(lab.playhead.time_us) } : {};
  const whole = intervention.isWhole ? { is_whole: true } : {};
  const then = lines.length > 0 ? { then: lines } : {};
  const preview = intervention.preview ? { preview: JSON.stringify(intervention.preview) } : {};
  const options = { ...shown, ...whole, ...then, ...preview };
  const request = lab.source.send({ type: "intervene", directive, branch, position, ...options });
  if (request !== null) {
    return void lab.interventions.set(request, { ...intervention, lines, branch: intervention.branch ?? branch });
  }
  intervention.refused?.();
  notifyUnavailable(lab);
}

/**
 * Show the answer to a line that has changed nothing, and send the next line at the same moment.
 * @param {Lab} lab
 * @param {import("../../generated/frames.js").Accepted} answer
 */
export function showAnswer(lab, { request, says = "", lines }) {
  const { playhead, interventions } = lab;
  const intervention = interventions.get(request);
  interventions.delete(request);
  lab.notify({ says, lines, stays: Boolean(lines?.length), about: REFUSAL });
  if (!intervention?.lines.length) return;
  const isAtEdge = playhead.live || intervention.first !== undefined;
  sendLine(lab, intervention, playhead.branch, isAtEdge ? null : playhead.target);
}

/**
 * Send the next line of an intervention, or offer to undo it after its last.
 * @param {Lab} lab
 * @param {{request: number, branch: string, position: number, followed?: number}} accepted
 */
export function continueIntervention(lab, { request, branch, position, followed = 0 }) {
  const intervention = lab.interventions.get(request);
  if (!intervention) return;
  lab.interventions.delete(request);
  const [lines, first] = [intervention.lines.slice(followed), intervention.first ?? position - followed];
  // The strip and the runs with Raft's rule were about the run before this line.
  Object.assign(lab.uiState, { otherRun: null, timing: null });
  if (lines.length > 0) return sendLine(lab, { ...intervention, lines, first }, branch, null);
  intervention.accepted?.({ branch, position });
  // The notice about a new branch has its own Undo. Beginners do not get that notice.
  const hasNotice = branch !== intervention.branch && !intervention.isHeldBack &&
    (lab.uiState.shown?.has("timeline") ?? true);
  if (!hasNotice) lab.dismiss(UNDO);
  // A typed line has no place on the screen, and may be the first of several that prepare a run.
  if (!intervention.at) return;
  const isNew = isNewSandbox(lab);
  if (isNew && first === 1 && isMove(intervention.text, STARTING_VERBS)) lab.send({ type: "play" });
  else if (isNew || lab.uiState.challenge || waitsForPlay(lab)) offerToPlay(lab);
}

/**
 * Return whether a student solves a puzzle in which messages only arrive during playback.
 * @param {Lab} lab
 */
const waitsForPlay = ({ uiState, store, playhead }) =>
  Boolean(uiState.puzzle?.student) && store.stateAt(playhead.branch, playhead.position)?.settings.network !== "manual";

/**
 * Say once that a new, a challenge's or a puzzle's cluster is paused. It does not start by itself, because some moves have to come before a
 * message arrives.
 * @param {Lab} lab
 */
function offerToPlay(lab) {
  if (lab.hasOfferedPlay || lab.uiState.pace.playing || lab.resumeAtEdge) return;
  lab.hasOfferedPlay = true;
  const action = { says: t("Play"), does: () => lab.send({ type: "play" }) };
  lab.notify({ says: t("The run is paused, so no messages arrive."), action, about: PAUSED, stays: true });
}

/**
 * Return whether a cluster has no history and waits for Play, without which a first action would seem to do nothing.
 * @param {Lab} lab
 */
function isNewSandbox({ store, playhead, uiState }) {
  const start = store.stateAt(playhead.branch, 0);
  if (!start || uiState.lesson || uiState.pace.playing || playhead.branch !== "main" || playhead.time_us > 0) {
    return false;
  }
  const { timers, network } = start.settings;
  return timers !== "manual" && network !== "manual" && Object.values(start.servers).every(({ term }) => term === 0);
}

/**
 * Show why a request failed, and drop the remaining lines of its intervention.
 * @param {Lab} lab
 * @param {number|null} request
 * @param {Notice} notice
 */
export function reportFailure(lab, request, notice) {
  const { at, refused } = lab.interventions.get(request ?? -1) ?? {};
  lab.interventions.delete(request ?? -1);
  if (lab.resumeAtEdge) lab.playhead.replay();
  refused?.();
  lab.notify(at ? { ...notice, at } : notice);
}
