// Actions that only send a request to the room: forks, explanations and searches.

/** @import { Lab } from "../lab.js" */

import { mayAct, notifyUnavailable, sendOrNotify } from "./guards.js";

/**
 * @param {Lab} lab
 * @param {import("../../types/view.js").WhySubject} subject
 */
export function explain(lab, subject) {
  // These requests are delayed, so the user may have moved to a shorter branch since.
  if (Math.max(subject.position, subject.now) > lab.playhead.edge.position) return;
  lab.uiState.whySubject = subject;
  for (const earlier of lab.askedSubjects.keys()) cancelRequest(lab, earlier);
  lab.askedSubjects.clear();
  const request = lab.source.send({ type: "explain", branch: lab.playhead.branch, ...subject });
  if (request) lab.askedSubjects.set(request, subject);
}

/**
 * @param {Lab} lab
 * @param {string} branch
 * @param {number} position
 */
export function diagnose(lab, branch, position) {
  const request = lab.source.send({ type: "diagnose", branch, position });
  if (request === null) notifyUnavailable(lab);
  else lab.uiState.askedDiagnosis = { request, branch, position };
}

/**
 * Stop the analysis that a request has asked for, if there is one. Its reply will not arrive.
 * @param {Lab} lab
 * @param {number|null|undefined} number
 */
export function cancelRequest(lab, number) {
  if (number) lab.source.send({ type: "cancel_request", number });
}

/**
 * @param {Lab} lab
 * @param {string} branch
 */
export function switchBranch(lab, branch) {
  // In a room, switching branches affects all viewers and needs control. In a recording, it is local.
  if (lab.uiState.recorded || mayAct(lab)) sendOrNotify(lab, { type: "select_branch", branch });
}

/**
 * Create an empty branch at a position.
 * @param {Lab} lab
 * @param {number} position
 */
export function fork(lab, position) {
  if (mayAct(lab)) sendOrNotify(lab, { type: "fork", branch: lab.playhead.branch, position });
}

/**
 * @param {Lab} lab
 * @param {string} variant
 * @param {number} seed
 */
export function findBreak(lab, variant, seed) {
  if (mayAct(lab)) sendOrNotify(lab, { type: "find_break", variant, seed, any_cluster: false });
}

/**
 * Open a variant's demonstration. A lab in a frame cannot go to another page, so it searches its own cluster.
 * @param {Lab} lab
 * @param {string} variant
 */
export function watchHarm(lab, variant) {
  const { pageActions } = lab.source;
  if (pageActions && !document.body.dataset.inEditor) void pageActions.playHarm(lab, variant);
  else findBreak(lab, variant, 1);
}

/**
 * Mark the lab as pending until all effects of the last request have arrived.
 * @param {Lab} lab
 */
export function sync(lab) {
  lab.uiState.syncRequest = lab.source.send({ type: "sync" });
}
