// Actions in a lesson: the buttons in its text, answers, and restarting a step.

/** @import { Lab } from "../lab.js" */

import { ask, WAIT } from "../lab.js";
import { fixedActs } from "../../state/fixed_run.js";
import { openQuestion, pausedAct } from "../../state/view_model.js";
import { t } from "../../words/translate.js";
import { countDone, doneBefore, withAct } from "../acted.js";
import { confirmJump, isGradedAlone } from "../jumps.js";
import { interventionLines } from "../lines.js";
import { goTo, lastIntervention } from "./branches.js";
import { mayAct, notifyUnavailable } from "./guards.js";
import { leaveEdge, play, seek, speedFields } from "./playback.js";
import { switchBranch, sync } from "./requests.js";

/**
 * Run a lesson action at the latest moment, or where the action before it has rewound to.
 * @param {Lab} lab
 * @param {{text: string, step: string, id: string, isOnce?: boolean}} act
 */
export function act(lab, { text, step: id, id: done, isOnce }) {
  if (!mayAct(lab)) return;
  const { uiState, playhead } = lab;
  const fixed = fixedActs(uiState, playhead.edge.position);
  const played = fixed?.done.find(({ id }) => id === done);
  if (played) return lab.send({ type: "watch_again", from: played.from, to: played.to });
  if (!fixed && (resumePaused(lab, done) || showAgain(lab, done))) return;
  playhead.stopShowing();
  lab.dismiss(WAIT);
  backToNewest(lab);
  // Ignore the second click of a double click.
  if (done && [...lab.pendingActions.values()].some(({ id }) => id === done)) return;
  if (text === "rewind") return done ? rewind(lab, id, done) : restartStep(lab, id);
  const position = takeRewound(lab);
  const atEdge = position === null || text.startsWith("play");
  // An open question does not block actions in the past, which fork a new branch.
  if (atEdge && openQuestion(uiState, playhead.branch)) {
    return lab.notify({ says: t("Answer the question first, or skip it. Then the run continues.") });
  }
  if (atEdge) playhead.toEdge();
  else seek(lab, position);
  const request = lab.source.send({
    type: "act",
    text,
    ...speedFields(lab),
    branch: playhead.branch,
    position: atEdge ? null : position,
    ...isOnce && { only_first: true },
  });
  if (request === null) return notifyUnavailable(lab);
  const lines = interventionLines(text).length;
  lab.pendingActions.set(request, { id: done, tries: /(^|; )try /.test(text), lines });
  sync(lab);
}

/**
 * Let the lab play an example on a branch, from the moment on the screen.
 * @param {Lab} lab
 * @param {string} text
 */
export function showExample(lab, text) {
  const { branch, target: position } = lab.playhead;
  if (!mayAct(lab)) return;
  lab.playhead.toEdge();
  if (lab.source.send({ type: "act", text, ...speedFields(lab), branch, position }) === null) notifyUnavailable(lab);
}

/**
 * Finish a lesson action whose gestures the learner has made. An open question does not block it, because one of those
 * gestures may have opened it.
 * @param {Lab} lab
 * @param {{rest: string, id: string, from: number}} act `rest` is what follows the gestures, which began after the
 *   position `from`
 */
export function actByHand(lab, { rest, id, from }) {
  const { uiState, playhead } = lab;
  const { branch, edge } = playhead;
  if (!rest) {
    uiState.acted = withAct(uiState.acted, id);
    uiState.actedAt = edge.position;
    lab.done.set(id, { branch, from, to: edge.position });
  } else {
    const request = lab.source.send({
      type: "act",
      text: rest,
      ...speedFields(lab),
      branch,
      position: null,
      began: from,
    });
    if (request === null) return notifyUnavailable(lab);
    lab.pendingActions.set(request, { id, tries: false, lines: interventionLines(rest).length + edge.position - from });
  }
  sync(lab);
}

/**
 * @param {Lab} lab
 * @param {string} question
 * @param {string|null} choice
 */
export function answer(lab, question, choice) {
  if (ask(lab, { type: "answer", question, choice })) sync(lab);
  else notifyUnavailable(lab);
}

/**
 * Resume a paused lesson action.
 * @param {Lab} lab
 * @param {string} id
 * @returns {boolean} whether it was paused
 */
function resumePaused(lab, id) {
  if (id !== pausedAct(lab.uiState, lab.playhead.branch)) return false;
  lab.playhead.toEdge();
  play(lab);
  return true;
}

/**
 * Return the position that "Go back in time" led to, even if the user has pressed Play since, or null.
 * @param {Lab} lab
 */
function takeRewound(lab) {
  const { rewound, playhead, store } = lab;
  lab.rewound = null;
  const isCurrent = rewound?.branch === playhead.branch &&
    rewound.intervention === lastIntervention(store, playhead.branch);
  return isCurrent ? rewound.position : null;
}

/**
 * Switch beginners to the branch on which the lesson continues. They can view older branches, but not act on them.
 * @param {Lab} lab
 */
function backToNewest(lab) {
  const { playhead, uiState } = lab;
  const newest = uiState.latest?.branch ?? playhead.branch;
  if (!isBeginner(lab) || newest === playhead.branch) return;
  switchBranch(lab, newest);
  playhead.switchTo(newest);
  playhead.toEdge();
}

/**
 * Return whether the lesson has not introduced the lab's tools yet.
 * @param {Lab} lab
 */
export const isBeginner = ({ uiState }) => Boolean(uiState.shown && !uiState.shown.has("tools"));

/**
 * Replay the result of a completed action instead of running it twice.
 * @param {Lab} lab
 * @param {string} id
 * @returns {boolean} whether the action was handled
 */
function showAgain(lab, id) {
  const { uiState, playhead, store } = lab;
  const done = uiState.acted.has(id) ? lab.done.get(id) : undefined;
  if (!done) return false;
  if ("says" in done) {
    lab.notify(done);
    return true;
  }
  if (playhead.showing === id) return true;
  if (!store.isShared(playhead.branch, done.branch, done.from + 1)) {
    lab.notify({ says: t("You already did this before you went back in time. To repeat it, restart this step.") });
    return true;
  }
  const ran = playhead.live && uiState.pace.playing;
  leaveEdge(lab);
  const later = [...lab.done.values()].flatMap((one) =>
    "from" in one && one.branch === done.branch && one.from > done.from ? one.from : []
  );
  playhead.showAgain(id, done.from, Math.min(done.to ?? Infinity, ...later));
  lab.resumeAtEdge = ran;
  return true;
}

/**
 * Tick the actions of a step that were done before the page loaded, and those that precede them in the text.
 * @param {Lab} lab
 * @param {string} step
 * @param {{id: string, text: string, ticked?: boolean}[]} acts
 */
export function recall(lab, step, acts) {
  const { uiState, playhead, store } = lab;
  const place = stepIndex(lab, step);
  const [began = 0, ended = Infinity] = uiState.began.slice(place);
  const found = doneBefore(
    acts,
    store.stepsOf(playhead.branch).filter(({ position }) => position > began && position <= ended),
  );
  const done = countDone(acts, found.at(-1)?.id);
  if (done === 0) return;
  for (const { id, from, lines, to } of found) {
    lab.done.set(id, { branch: playhead.branch, from, to });
    lab.acceptedActions.set(`${playhead.branch} ${from + lines}`, { id, tries: false, lines });
  }
  uiState.acted = new Set([...uiState.acted, ...acts.slice(0, done).map(({ id }) => id)]);
  const [{ id, text }, { branch }] = [acts[done - 1], playhead];
  const last = found.at(-1);
  const isLatest = (lastIntervention(store, branch) ?? 0) <= ended;
  if (!uiState.rests || !isLatest || last?.id !== id || !/\bplay\b/.test(text)) return;
  // The room hasn't reached the action's stopping point, so the next action must wait.
  lab.done.set(id, { branch, from: last.from });
  if (!uiState.pace.playing && !openQuestion(uiState, branch)) uiState.paused = { id, branch };
}

/**
 * Return the index of a lesson step.
 * @param {Lab} lab
 * @param {string} step
 */
function stepIndex({ uiState }, step) {
  const steps = /** @type {{steps: {id: string}[]}|undefined} */ (uiState.lesson?.scenario)?.steps ?? [];
  return steps.findIndex(({ id }) => id === step);
}

/**
 * Seek to the start of a lesson step.
 * @param {Lab} lab
 * @param {string} step
 * @param {string} id the `rewind` action
 */
function rewind(lab, step, id) {
  const { uiState, playhead, store } = lab;
  const position = uiState.began[stepIndex(lab, step)] ?? 0;
  lab.rewound = { branch: playhead.branch, position, intervention: lastIntervention(store, playhead.branch) };
  seek(lab, position);
  uiState.acted = withAct(uiState.acted, id);
}

/**
 * Ask the room for a new branch that ends where a lesson step begins.
 * @param {Lab} lab
 * @param {string} step
 */
function restartStep(lab, step) {
  const index = stepIndex(lab, step);
  if (!ask(lab, { type: "restart_step", step: index })) return notifyUnavailable(lab);
  forgetActsFrom(lab, index);
  sync(lab);
}

/**
 * Ask the room to open any lesson step. The lesson turns to it when the room has got there.
 * @param {Lab} lab
 * @param {string} step
 * @param {boolean} [isFromAddress]
 */
export function openStep(lab, step, isFromAddress = false) {
  const open = (/** @type {string} */ step) => {
    lab.dismiss();
    if (ask(lab, { type: "open_step", step })) sync(lab);
    else notifyUnavailable(lab);
    lab.changed();
  };
  if (!mayAct(lab)) return;
  if (isFromAddress) {
    // The room has yet to say which questions the learner's other runs have settled.
    lab.deferred.push({ type: "open_step", step });
    return sync(lab);
  }
  const confirm = isGradedAlone(lab) ? confirmJump : lab.uiState.inAssignment?.confirmJump;
  if (confirm) confirm(lab, step, open);
  else open(step);
}

/**
 * Show the start of a lesson step that the room has opened, with none of its actions done.
 * @param {Lab} lab
 * @param {number} index
 */
export function forgetActsFrom(lab, index) {
  const { uiState } = lab;
  // The earlier steps are done again at other positions, which `recall` finds.
  lab.done.clear();
  lab.rewound = null;
  uiState.acted = new Set([...uiState.acted].filter((id) => stepIndex(lab, id.slice(0, id.lastIndexOf("/"))) < index));
  uiState.actedAt = 0;
  uiState.paused = null;
  lab.playhead.toEdge();
}

/**
 * Send a request that ends a wait, and show where the run then stops.
 * @param {Lab} lab
 * @param {Parameters<typeof ask>[1]} frame
 */
export function hurry(lab, frame) {
  if (!mayAct(lab)) return;
  if (!ask(lab, frame)) return notifyUnavailable(lab);
  lab.deferred.push({ type: "live" });
  sync(lab);
}

/**
 * Return from an earlier figure to the end of the branch on which the lesson continues.
 * @param {Lab} lab
 */
export function showLatest(lab) {
  const { playhead, uiState: { latest, role } } = lab;
  if (latest && role === "control") {
    playhead.switchTo(latest.branch);
    switchBranch(lab, latest.branch);
    sync(lab);
  }
  playhead.toEdge();
}

/**
 * Seek to the end of a lesson step.
 * @param {Lab} lab
 * @param {string} step
 */
export function showEnd(lab, step) {
  const own = actsHere(lab).filter((act) => act.step === step).map(({ to }) => to);
  seek(lab, Math.max(lab.uiState.began[stepIndex(lab, step) + 1] ?? 0, ...own));
}

/**
 * Seek to the moment that a verdict or a conclusion describes. It may be on a branch that the learner has left.
 * @param {Lab} lab
 * @param {string} branch
 * @param {number} position
 */
export function showMoment(lab, branch, position) {
  if (lab.store.isShared(lab.playhead.branch, branch, position)) return seek(lab, position);
  if (!lab.uiState.recorded && !mayAct(lab)) return;
  leaveEdge(lab);
  goTo(lab, branch, position);
  if (!lab.uiState.recorded) sync(lab);
}

/**
 * Return the completed lesson actions in the current branch's history.
 * @param {Lab} lab
 */
function actsHere({ done, playhead, store }) {
  return [...done].flatMap(([id, one]) => {
    if (!("from" in one) || !store.isShared(playhead.branch, one.branch, one.from + 1)) return [];
    return { step: id.slice(0, id.lastIndexOf("/")), from: one.from, to: one.to ?? one.from };
  });
}
