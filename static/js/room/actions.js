// Dispatches the actions of views to their handlers in actions/.

/** @import { Action } from "../types/view.js" */
/** @import { Lab } from "./lab.js" */

import { remember, showPanel } from "../page/shell.js";
import { shownCause, subjectAt } from "../state/answers.js";
import { ownMove, previewedEnd } from "../state/timing.js";
import { openQuestion } from "../state/view_model.js";
import { compare, goTo, showDifference, undo } from "./actions/branches.js";
import { notifyUnavailable, sendOrNotify } from "./actions/guards.js";
import {
  openPanel,
  openTab,
  pinSubject,
  setFull,
  setOpened,
  showInspector,
  showStep,
  toggleSide,
} from "./actions/layout.js";
import {
  act,
  actByHand,
  answer,
  hurry,
  openStep,
  recall,
  showEnd,
  showExample,
  showLatest,
  showMoment,
} from "./actions/lesson.js";
import {
  askAboutNewest,
  changeMotion,
  changeProjector,
  changeTheme,
  describeCluster,
  dismissHarm,
  download,
  openSide,
  select,
  showDiagnosis,
  showView,
  showViewpoint,
} from "./actions/page.js";
import { keepOtherRun, keepPreview, playOtherRun, showOtherRun } from "./actions/other_run.js";
import { becomeAuthor, closeNote, goToNote, returnToExample, showNote, startExample } from "./actions/notes.js";
import {
  addNote,
  changeNote,
  deleteNote,
  editNote,
  finishNote,
  renameRun,
  setMarks,
  toggleMark,
} from "./actions/note_editing.js";
import { moveNote } from "./actions/note_moving.js";
import { intervene } from "./actions/interventions.js";
import {
  follow,
  hold,
  interesting,
  loadHistory,
  pause,
  play,
  release,
  seek,
  seekTime,
  setSpeed,
  showCause,
  step,
  stepToStop,
} from "./actions/playback.js";
import { diagnose, explain, findBreak, fork, switchBranch, watchHarm } from "./actions/requests.js";
import { chooseSubject, moveAction, openTiming, playMovedRun, revealBands, showKeptRun } from "./actions/timing.js";

const STEPPING = new Set(["step", "interesting", "stop"]);
const PLAYBACK = new Set(["play", "pause", ...STEPPING]);
/** These actions open panels that no single server could see. */
const SHOWS_EVERYTHING = new Set(["tab", "inspect", "view", "compare", "show_break"]);
/** These actions, like those that move the playhead, are about the user's own run. */
const LEAVES_OTHER_RUN = new Set([
  "select",
  "menu",
  "request",
  "view",
  "viewpoint",
  "branch",
  "undo",
  "fork",
  "compare",
]);
/** These actions, like those that move the playhead, first save and close the note that is being edited. */
const ENDS_NOTE = new Set([
  "undo",
  "branch",
  "export",
  "copy_link",
  "embed",
  "add_to_lecture",
  "save_picture",
  "projector",
]);
const MOVES_PLAYHEAD = new Set([
  "play_branch",
  "show_break",
  "show_cause",
  "show_difference",
  "choose_question",
  "show_moment",
  "watch_again",
  "go_to_note",
  "show_note",
  "return_to_example",
  "start_example",
  ...PLAYBACK,
  "act",
  "answer",
  "directive",
  "seek",
  "seek_time",
  "live",
  "latest",
  "open_step",
  "read",
]);

/**
 * Return whether an action ends a preview. Its servers can be inspected, and a line of script may be only a query.
 * @param {Action} action
 */
function leavesPreview(action) {
  if (action.type === "select") return Boolean(action.selection && action.selection.kind !== "server");
  return action.type !== "directive" && (MOVES_PLAYHEAD.has(action.type) || LEAVES_OTHER_RUN.has(action.type));
}

/**
 * Return whether an action closes *Earlier or later?*. A run that has become a branch can be inspected while it is open.
 * @param {Lab} lab
 * @param {Action} action
 */
function leavesTiming({ uiState: { timing }, playhead }, action) {
  const { type } = action;
  if (!timing || timing.isFollowed || (type === "undo" && timing.kept)) return false;
  const isInspecting = type === "select" && !previewedEnd(timing, playhead.branch);
  return type === "other_run" || (leavesPreview(action) && !isInspecting);
}

/**
 * Check whether an action would be refused only because the answer to a question is not confirmed yet.
 * @param {Lab} lab
 * @param {Action} action
 */
function mustWait({ uiState, playhead }, { type }) {
  return uiState.syncRequest !== null && PLAYBACK.has(type) && openQuestion(uiState, playhead.branch) !== null;
}

/**
 * Return whether Play and Page Down stop at the notes. A lesson has its own stops, and so has something that is followed.
 * @param {Lab} lab
 */
const readsNotes = ({ uiState }) => !uiState.lesson && !uiState.followed;

/**
 * @param {Lab} lab
 * @returns {(action: Action) => void}
 */
export function createSend(lab) {
  const { uiState, playhead } = lab;
  /** @type {{[Type in Action["type"]]: (action: Extract<Action, {type: Type}>) => void}} */
  const handlers = {
    directive: (action) => {
      if (/(^|;)\s*(note|title)\s/i.test(action.text)) becomeAuthor(lab);
      intervene(lab, action);
    },
    hold: ({ isExact, time_us }) => hold(lab, isExact, time_us),
    release: ({ stays }) => release(lab, stays),
    act: (wanted) => act(lab, wanted),
    act_by_hand: (wanted) => actByHand(lab, wanted),
    recall: ({ step, acts }) => recall(lab, step, acts),
    show_end: ({ step }) => showEnd(lab, step),
    open_step: ({ step, isFromAddress }) => openStep(lab, step, isFromAddress),
    skip_question: (frame) => hurry(lab, frame),
    finish: (frame) => hurry(lab, frame),
    latest: () => showLatest(lab),
    watch_again: ({ from, to }) => void playhead.showAgain("figure", from, to),
    show_example: ({ text }) => showExample(lab, text),
    show_cause: ({ figure }) => showCause(lab, figure),
    show_moment: ({ branch, position }) => showMoment(lab, branch, position),
    shows: ({ parts, needs }) => showStep(lab, parts, needs),
    unfold: ({ panel, open }) => openPanel(lab, panel, open),
    pin: ({ subject, on }) => pinSubject(lab, subject, on),
    full: ({ on }) => setFull(lab, on),
    select: ({ selection }) => select(lab, selection),
    read: ({ step, turned }) => {
      if (step !== uiState.needs?.step) setOpened(lab, []);
      uiState.reading = step;
      if (!turned) return;
      lab.dismiss();
      // Otherwise Why would keep explaining the evidence of the previous step.
      if (uiState.selection?.kind === "event" && uiState.selection.position === lab.evidence) uiState.selection = null;
    },
    hover: ({ selection }) => void (uiState.hover = selection),
    seek: ({ position, evidence }) => {
      lab.evidence = evidence ? position : null;
      seek(lab, position);
    },
    seek_time: ({ time_us }) => seekTime(lab, time_us),
    load_history: () => void loadHistory(lab),
    play: () => (readsNotes(lab) && !playhead.live && goToNote(lab, 1)) || play(lab),
    pause: () => pause(lab),
    step: ({ by }) => step(lab, by),
    interesting: ({ by }) => interesting(lab, by),
    stop: ({ by }) => (readsNotes(lab) && goToNote(lab, by)) || stepToStop(lab, by),
    go_to_note: ({ by }) => goToNote(lab, by) || (by < 0 && startExample(lab)),
    show_note: ({ id, isQuestion }) => showNote(lab, id, isQuestion),
    close_note: () => closeNote(lab),
    answer_note: ({ id, answer }) => {
      uiState.givenAnswers = { ...uiState.givenAnswers, [id]: answer };
      goToNote(lab, 1);
    },
    return_to_example: () => returnToExample(lab),
    start_example: () => startExample(lab),
    add_note: () => addNote(lab),
    edit_note: ({ id }) => editNote(lab, id),
    change_note: ({ change }) => changeNote(lab, change),
    move_note: ({ id }) => moveNote(lab, id),
    finish_note: () => finishNote(lab),
    delete_note: () => deleteNote(lab),
    toggle_mark: ({ target }) => toggleMark(lab, target),
    clear_marks: () => setMarks(lab, []),
    marking: ({ on }) => void (uiState.isMarking = on),
    rename_run: ({ title }) => renameRun(lab, title),
    follow: ({ topic }) => follow(lab, topic),
    speed: ({ value }) => setSpeed(lab, value),
    live: () => playhead.toEdge(),
    branch: ({ branch }) => switchBranch(lab, branch),
    rename: ({ branch, name }) => sendOrNotify(lab, { type: "rename_branch", branch, name }),
    fork: ({ position }) => fork(lab, position ?? playhead.target),
    undo: () => uiState.timing?.sweep ? moveAction(lab, ownMove(uiState.timing.sweep), true) : undo(lab),
    tab: ({ tab }) => openTab(lab, tab),
    view: ({ view }) => showView(lab, view),
    dismiss_harm: () => dismissHarm(lab),
    viewpoint: ({ server }) => showViewpoint(lab, server),
    compare: ({ branch }) => compare(lab, branch),
    show_difference: () => showDifference(lab),
    explain: ({ type: _, ...subject }) => explain(lab, { ...subjectAt(subject.position), ...subject }),
    other_run: ({ change }) => showOtherRun(lab, change),
    play_other_run: ({ plays }) => playOtherRun(lab, plays),
    keep_other_run: ({ compares }) => keepOtherRun(lab, compares),
    open_timing: (action) => openTiming(lab, action),
    close_timing: () => void (uiState.timing = null),
    choose_subject: ({ subject }) => chooseSubject(lab, subject),
    move_action: ({ move, keeps }) => moveAction(lab, move, keeps),
    reveal_bands: () => revealBands(lab),
    show_kept_run: ({ move }) => showKeptRun(lab, move),
    play_moved_run: () => playMovedRun(lab),
    show_inspector: () => showInspector(lab),
    ask_why: () => askAboutNewest(lab),
    choose_question: ({ question }) => {
      if (shownCause(uiState, playhead)) showCause(lab, null);
      Object.assign(uiState, { chosenQuestion: question, followedAnswer: null });
    },
    show_diagnosis: ({ on }) => {
      if (on && uiState.role === "control") pause(lab);
      showDiagnosis(lab, on);
    },
    diagnose: ({ branch, position }) => diagnose(lab, branch, position),
    draw_attempt: ({ attempt }) => void (uiState.diagnosis &&= { ...uiState.diagnosis, drawn: attempt }),
    answer: ({ question, choice }) => answer(lab, question, choice),
    menu: ({ target, at, isFull }) => lab.openMenu(target, at, isFull),
    inspect: () => {
      showPanel("why");
      openTab(lab, "why");
    },
    export: ({ format }) => download(lab, format),
    theme: () => changeTheme(lab),
    help: () => lab.openHelp(),
    palette: () => (uiState.recorded ? notifyUnavailable(lab) : lab.openPalette()),
    describe: () => describeCluster(lab),
    projector: () => changeProjector(lab),
    keys: ({ on }) => remember("keys", on ? null : "off"),
    sound: ({ on }) => remember("sound", on ? "on" : null),
    motion: ({ calm }) => changeMotion(lab, calm),
    toast: ({ says, at }) => lab.notify(at ? { says, at } : { says }),
    client: ({ client, key }) => void Object.assign(uiState, { client, requestKey: key }),
    request: ({ request, at }) => lab.sendRequest(request, at),
    panel: ({ panel }) => {
      if (panel === "lesson") uiState.otherRun = null;
      showPanel(panel);
      if (panel !== "lesson" && panel !== "logs") openTab(lab, panel);
    },
    rail: ({ side }) => toggleSide(lab, side),
    retry: () => lab.source.retry(),
    copy_link: () => void lab.source.pageActions?.copyLink(lab),
    embed: () => void lab.source.pageActions?.embed(lab),
    save_picture: ({ stateFrom }) => void lab.source.pageActions?.savePicture(lab, stateFrom),
    save_work: () => void lab.source.pageActions?.saveWork(lab),
    open_work: ({ file, failed }) => void lab.source.pageActions?.openWork(file, failed),
    add_to_lecture: () => void lab.source.pageActions?.addToLecture(lab),
    make_puzzle: () => void lab.source.pageActions?.makePuzzle(lab),
    begin_anew: () => lab.source.pageActions?.beginAnew(),
    pick_file: () => lab.source.pageActions?.pickFile(lab.send),
    open: ({ wanted, failed }) => void lab.source.pageActions?.open(wanted, failed),
    open_log: ({ file, failed }) => void lab.source.pageActions?.openLog(file, failed),
    side: ({ side }) => (uiState.recorded ? notifyUnavailable(lab) : openSide(lab, side)),
    find_break: ({ variant, seed }) => findBreak(lab, variant, seed),
    cancel_search: () => sendOrNotify(lab, { type: "cancel_search" }),
    start_challenge: ({ variant }) => void lab.source.pageActions?.openChallenge(lab, variant),
    watch_harm: ({ variant }) => watchHarm(lab, variant),
    play_branch: ({ branch, position }) => {
      goTo(lab, branch, position);
      playhead.replay();
    },
    show_break: ({ branch, position }) => {
      goTo(lab, branch, position);
      openTab(lab, "safety");
    },
  };
  return (action) => {
    const handle = /** @type {(action: any) => void} */ (handlers[action.type]);
    if (uiState.draft && (MOVES_PLAYHEAD.has(action.type) || ENDS_NOTE.has(action.type)) && !finishNote(lab)) return;
    if (MOVES_PLAYHEAD.has(action.type)) [uiState.stepping, lab.jumpsToStop] = [STEPPING.has(action.type), false];
    // Only a branch has the history that the space-time view draws.
    if (action.type === "view" && action.view !== "ring") keepPreview(lab);
    if (leavesPreview(action)) uiState.otherRun = null;
    if (leavesTiming(lab, action)) uiState.timing = null;
    if (SHOWS_EVERYTHING.has(action.type)) uiState.viewpoint = null;
    if (mustWait(lab, action)) lab.deferred.push(action);
    else handle(action);
    lab.changed();
  };
}
