// What each action of a view does: to the playhead, to the desk, or to the room.

/** @import { Action, FileFormat, Selection } from "../view_types.js" */
/** @import { Lab } from "../lab.js" */

import { copy } from "../input/clipboard.js";
import { describe } from "../raft/describe.js";
import { ask, WAIT } from "../lab.js";
import { countDone, doneBefore, withAct } from "./acted.js";
import { deedsOf, linesOf } from "./lines.js";
import { pickedBy, pickingOf } from "../raft/picking.js";
import { isProjecting, mayProject, project } from "../page/projector.js";
import { calmWanted, foldPanel, remember, rememberTheme, showPanel, showParts } from "../page/shell.js";
import { mayAnswer, openQuestion, pausedAct } from "../state/view_model.js";
import { toast as words } from "../words/en.js";
import { share } from "../words/en_side.js";

const PLAYBACK = new Set(["play", "pause", "step", "interesting"]);

/**
 * Return whether the user has control, and show a notice if not.
 * @param {Lab} lab
 * @returns {boolean}
 */
function mayAct(lab) {
  if (lab.desk.role === "control") return true;
  lab.notify({ says: lab.desk.recorded ? words.recorded : lab.desk.inClass?.whyNot || words.watching });
  return false;
}

/** Return whether the run can advance beyond its edge, and show a notice if not. @param {Lab} lab */
function mayGoOn(lab) {
  const { desk, playhead } = lab;
  if (desk.recorded) lab.notify({ says: words.recordedEnd });
  if (desk.recorded || !mayAct(lab)) return false;
  const asked = openQuestion(desk, playhead.branch);
  if (asked) lab.notify({ says: words.held });
  return !asked;
}

/** @param {Lab} lab */
const sayUnasked = (lab) => lab.notify({ says: lab.desk.recorded ? words.recorded : words.offline });

/** @param {Lab} lab @param {Parameters<typeof ask>[1]} frame */
function askOrSay(lab, frame) {
  if (!ask(lab, frame)) sayUnasked(lab);
}

/** Pause a running cluster when its controller seeks into the past, because the live edge is then off screen. @param {Lab} lab */
function leaveEdge(lab) {
  lab.playOn = false;
  if (!lab.playhead.live || !lab.desk.pace.playing || lab.desk.role !== "control") return;
  lab.desk.pace = { ...lab.desk.pace, playing: false };
  ask(lab, { type: "pause" });
}

/** @param {Lab} lab @param {number} position @param {boolean} [glide] */
function seek(lab, position, glide = false) {
  const { playhead } = lab;
  lab.soughtTime_us = null;
  if (position < playhead.edge.position) leaveEdge(lab);
  // A viewer who just joined can seek back before the rest of the run has arrived.
  if (playhead.seek(position, { glide: glide && !lab.desk.calm, past: position < lab.joined })) return;
  lab.sought = position;
  askOrSay(lab, { type: "seek", branch: playhead.branch, position });
}

/** Seek to a time. If its history has not been received, request it and seek when it arrives. @param {Lab} lab @param {number} time_us */
function seekTime(lab, time_us) {
  const { playhead } = lab;
  if (time_us < playhead.edge.time_us) leaveEdge(lab);
  const fetching = lab.soughtTime_us !== null;
  lab.soughtTime_us = null;
  if (playhead.seekTime(time_us)) return;
  const { branch } = playhead;
  if (!fetching && !(ask(lab, { type: "seek", branch, position: 0 }) && ask(lab, { type: "resume", branch, position: 0 }))) return sayUnasked(lab);
  lab.soughtTime_us = time_us;
}

/** @param {Lab} lab */
function play(lab) {
  const { playhead, desk } = lab;
  // At the end of a recording, restart from the beginning.
  if (desk.recorded && playhead.live) playhead.seek(0);
  if (!playhead.live && playhead.target === lab.newRunFrom && mayAct(lab)) {
    fork(lab, playhead.target);
    lab.playOn = true;
    return;
  }
  if (!playhead.live) {
    // A replayed lesson action stops at its own end.
    if (!playhead.showing) lab.playOn = desk.role === "control";
    playhead.replay();
    return;
  }
  if (!mayAct(lab)) return;
  if (openQuestion(desk, playhead.branch)) return lab.notify({ says: words.held });
  desk.pace = { ...desk.pace, playing: true };
  askOrSay(lab, { type: "play", speed: desk.pace.speed });
}

/** @param {Lab} lab */
function pause(lab) {
  lab.playOn = false;
  if (!lab.playhead.live) return lab.playhead.hold();
  if (!mayAct(lab)) return;
  lab.desk.pace = { ...lab.desk.pace, playing: false };
  askOrSay(lab, { type: "pause" });
  sync(lab);
}

/** @param {Lab} lab @param {1|-1} by */
function step(lab, by) {
  const { playhead } = lab;
  // Stepping forward while live advances the run, even if the display is still catching up.
  const position = (by > 0 && playhead.live ? playhead.edge.position : playhead.target) + by;
  if (position < 0) return lab.notify({ says: words.nothingBefore });
  if (position <= playhead.edge.position) return seek(lab, position, true);
  playhead.toEdge();
  if (mayGoOn(lab)) askOrSay(lab, { type: "step", count: 1 });
}

/** @param {Lab} lab @param {1|-1} by */
function interesting(lab, by) {
  const { playhead, store } = lab;
  const from = playhead.target;
  const steps = store.stepsOf(playhead.branch);
  const found = by > 0
    ? steps.find((one) => one.interesting && one.position > from)
    : steps.findLast((one) => one.interesting && one.position < from);
  if (found) return seek(lab, found.position);
  if (by < 0) return seek(lab, 0);
  playhead.toEdge();
  if (mayGoOn(lab)) askOrSay(lab, { type: "next_interesting" });
}

/** @param {Lab} lab @param {number} speed */
function setSpeed(lab, speed) {
  const { desk, playhead } = lab;
  desk.pace = { ...desk.pace, speed };
  if (desk.pace.playing && playhead.live && desk.role === "control") askOrSay(lab, { type: "play", speed });
}

/** Send script lines one at a time, each after the previous one was accepted. @param {Lab} lab @param {string} text */
function intervene(lab, text) {
  if (!mayAct(lab)) return;
  const { playhead } = lab;
  const position = playhead.target;
  const atEdge = playhead.live || position === playhead.edge.position;
  interveneAt(lab, linesOf(text), playhead.branch, atEdge ? null : position);
}

/**
 * @param {Lab} lab
 * @param {string[]} lines
 * @param {string} branch
 * @param {number|null} position null is the live edge
 */
export function interveneAt(lab, [directive, ...rest], branch, position) {
  const request = lab.source.send({ type: "intervene", directive, branch, position });
  if (request === null) return sayUnasked(lab);
  if (rest.length > 0) lab.toFollow.set(request, rest);
}

/**
 * Run a lesson action at the displayed position, like any other intervention.
 * @param {Lab} lab
 * @param {{text: string, step: string, id: string}} act
 */
function act(lab, { text, step: id, id: done }) {
  if (!mayAct(lab)) return;
  const { desk, playhead } = lab;
  if (goOn(lab, done) || showAgain(lab, done)) return;
  playhead.stopShowing();
  lab.dismiss(WAIT);
  backToNewest(lab);
  // Ignore the second click of a double click.
  if (done && [...lab.acting.values()].some(({ id }) => id === done)) return;
  if (text === "rewind") return rewind(lab, id, done);
  backToRewound(lab);
  const position = playhead.target;
  const atEdge = playhead.live || position === playhead.edge.position || text.startsWith("play") || isBefore(lab, id) || position === lab.evidence;
  // An open question does not block actions in the past, which fork a new branch.
  if (atEdge && openQuestion(desk, playhead.branch)) return lab.notify({ says: words.held });
  if (atEdge) playhead.toEdge();
  const request = lab.source.send({ type: "act", text, speed: desk.pace.speed, branch: playhead.branch, position: atEdge ? null : position });
  if (request === null) return sayUnasked(lab);
  const lines = deedsOf(text).length;
  lab.acting.set(request, { id: done, tries: /(^|; )try /.test(text), lines });
  sync(lab);
}

/** @param {Lab} lab @param {string} question @param {string|null} choice */
function answer(lab, question, choice) {
  if (ask(lab, { type: "answer", question, choice })) sync(lab);
  else sayUnasked(lab);
}

/** Mark the lab as pending until all effects of the last request have arrived. @param {Lab} lab */
function sync(lab) {
  lab.desk.syncRequest = lab.source.send({ type: "sync" });
}

/** Check whether an action would be refused only because the answer to a question is not confirmed yet. @param {Lab} lab @param {Action} action */
function mustWait({ desk, playhead }, { type }) {
  return desk.syncRequest !== null && PLAYBACK.has(type) && openQuestion(desk, playhead.branch) !== null;
}

/**
 * Resume a paused lesson action.
 * @param {Lab} lab @param {string} id
 * @returns {boolean} whether it was paused
 */
function goOn(lab, id) {
  if (id !== pausedAct(lab.desk, lab.playhead.branch)) return false;
  lab.playhead.toEdge();
  play(lab);
  return true;
}

/** Return to the position that "Go back in time" led to, even if the user has pressed Play since. @param {Lab} lab */
function backToRewound(lab) {
  const { rewound, playhead, store } = lab;
  lab.rewound = null;
  if (rewound?.branch === playhead.branch && rewound.deed === lastDeed(store, playhead.branch)) seek(lab, rewound.position);
}

/** Return the position of the last intervention on a branch. @param {import("../state/store.js").Store} store @param {string} branch */
const lastDeed = (store, branch) => store.stepsOf(branch).findLast(({ cause }) => cause.kind === "intervention")?.position;

/** Switch beginners to the newest branch. They can view older branches, but not act on them. @param {Lab} lab */
function backToNewest(lab) {
  const { playhead, store } = lab;
  const newest = store.branches.at(-1)?.id ?? playhead.branch;
  if (!isBeginner(lab) || newest === playhead.branch) return;
  switchBranch(lab, newest);
  playhead.switchTo(newest);
  playhead.toEdge();
}

/** Return whether the lesson has not introduced the lab's tools yet. @param {Lab} lab */
export const isBeginner = ({ desk }) => Boolean(desk.shown && !desk.shown.has("tools"));

/**
 * Return whether the playhead is before the start of a lesson step. The step's actions then apply at the live edge.
 * @param {Lab} lab @param {string} step
 */
function isBefore(lab, step) {
  return lab.playhead.target < (lab.desk.began[placeOf(lab, step)] ?? 0);
}

/**
 * Replay the result of a completed action instead of running it twice. If the user has sought back to before the action, it runs again
 * there.
 * @param {Lab} lab @param {string} id
 * @returns {boolean} whether the action was handled
 */
function showAgain(lab, id) {
  const { desk, playhead, store } = lab;
  const done = desk.acted.has(id) ? lab.done.get(id) : undefined;
  if (!done) return false;
  if ("says" in done) {
    lab.notify(done);
    return true;
  }
  if (playhead.showing === id) return true;
  const at = playhead.showing ? Infinity : playhead.target;
  const goesBack = at <= done.from && !(isBeginner(lab) && isBefore(lab, id.slice(0, id.lastIndexOf("/"))));
  if (goesBack || !store.isShared(playhead.branch, done.branch, done.from + 1)) return false;
  const ran = playhead.live && desk.pace.playing;
  leaveEdge(lab);
  const later = [...lab.done.values()].flatMap((one) => "from" in one && one.branch === done.branch && one.from > done.from ? one.from : []);
  playhead.showAgain(id, done.from, Math.min(done.to ?? Infinity, ...later));
  lab.playOn = ran;
  return true;
}

/**
 * Tick the actions of a step that were done before the page loaded, and those that precede them in the text.
 * @param {Lab} lab @param {string} step @param {{id: string, text: string, ticked?: boolean}[]} acts
 */
function recall(lab, step, acts) {
  const { desk, playhead, store } = lab;
  const place = placeOf(lab, step);
  const [began = 0, ended = Infinity] = desk.began.slice(place);
  const found = doneBefore(acts, store.stepsOf(playhead.branch).filter(({ position }) => position > began && position <= ended));
  const done = countDone(acts, found.at(-1)?.id);
  if (done === 0) return;
  for (const { id, from, to } of found) lab.done.set(id, { branch: playhead.branch, from, to });
  desk.acted = new Set([...desk.acted, ...acts.slice(0, done).map(({ id }) => id)]);
}

/** Return the index of a lesson step. @param {Lab} lab @param {string} step */
function placeOf({ desk }, step) {
  const steps = /** @type {{steps: {id: string}[]}|undefined} */ (desk.lesson?.scenario)?.steps ?? [];
  return steps.findIndex(({ id }) => id === step);
}

/**
 * Seek to the start of a lesson step, either to restart the step or for a `rewind` action.
 * @param {Lab} lab @param {string} step @param {string} done the ID of the `rewind` action, or "" to restart the step
 */
function rewind(lab, step, done) {
  const { desk, playhead, store } = lab;
  const began = desk.began[placeOf(lab, step)] ?? 0;
  if (done) lab.rewound = { branch: playhead.branch, position: began, deed: lastDeed(store, playhead.branch) };
  // Keep the previous step's actions: they may have run after this step began, for example if that step had no goals.
  const acts = actsHere(lab);
  const first = Math.min(...acts.filter((act) => act.step === step).map(({ from }) => from));
  const before = acts.filter((act) => act.step !== step && act.from < first).map(({ to }) => Math.min(to, first));
  const position = done ? began : Math.max(began, ...before);
  seek(lab, position);
  lab.newRunFrom = done ? null : position;
  // Restarting a step unmarks all of its actions.
  desk.acted = done ? withAct(desk.acted, done) : new Set([...desk.acted].filter((one) => !one.startsWith(`${step}/`)));
}

/** Seek to the end of a lesson step. @param {Lab} lab @param {string} step */
function showEnd(lab, step) {
  const own = actsHere(lab).filter((act) => act.step === step).map(({ to }) => to);
  seek(lab, Math.max(lab.desk.began[placeOf(lab, step) + 1] ?? 0, ...own));
}

/** Return the completed lesson actions in the current branch's history. @param {Lab} lab */
function actsHere({ done, playhead, store }) {
  return [...done].flatMap(([id, one]) => {
    if (!("from" in one) || !store.isShared(playhead.branch, one.branch, one.from + 1)) return [];
    return { step: id.slice(0, id.lastIndexOf("/")), from: one.from, to: one.to ?? one.from };
  });
}

/** @param {Lab} lab @param {Selection|null} selection */
function select(lab, selection) {
  const { desk, playhead } = lab;
  desk.selection = selection;
  // Selecting a candidate also picks it as the answer to the open question.
  if (mayAnswer(desk)) desk.pick = pickedBy(pickingOf(openQuestion(desk, playhead.branch), desk.pick), selection) ?? desk.pick;
  if (selection?.kind !== "event") return;
  desk.tab = "why";
  explain(lab, selection.position, null);
}

/** @param {Lab} lab @param {number} position @param {string|null} server */
function explain(lab, position, server) {
  ask(lab, { type: "explain", branch: lab.playhead.branch, position, server });
}

/** @param {Lab} lab @param {string} branch */
function switchBranch(lab, branch) {
  // In a room, switching branches affects all viewers and needs control. In a recording, it is local.
  if (lab.desk.recorded || mayAct(lab)) askOrSay(lab, { type: "select_branch", branch });
}

/** Create an empty branch at a position. @param {Lab} lab @param {number} position */
function fork(lab, position) {
  if (mayAct(lab)) askOrSay(lab, { type: "fork", branch: lab.playhead.branch, position });
}

/**
 * Undo the last intervention, even if time has passed since. Its results remain on the old branch.
 * @param {Lab} lab
 */
function undo(lab) {
  const { playhead, store, desk } = lab;
  const { branch } = playhead;
  const last = lastDeed(store, branch);
  if (last === undefined) return lab.notify({ says: words.nothingToUndo });
  if (!mayAct(lab)) return;
  if (desk.pace.playing) pause(lab);
  // Undo all lines of a lesson action together, and let its button be pressed again.
  const deed = lab.deeds.get(`${branch} ${last}`);
  if (deed) desk.acted = new Set([...desk.acted].filter((id) => id !== deed.id));
  const before = last - (deed?.lines ?? 1);
  lab.undoing = true;
  const here = store.branches.find(({ id }) => id === branch);
  if (here?.parent && before === here.fork_position) goTo(lab, here.parent, before);
  else fork(lab, before);
}

/** @param {Lab} lab @param {FileFormat} format */
function download(lab, format) {
  const link = document.createElement("a");
  const { href, name } = lab.source.file(format, lab.playhead.branch);
  link.href = href;
  link.download = name;
  document.body.append(link);
  link.click();
  link.remove();
  if (format === "offline") lab.notify({ says: words.makingPage });
}

/**
 * Compare the current branch with another one, or with its parent for "previous". Null ends the comparison.
 * @param {Lab} lab
 * @param {string|"previous"|null} branch
 */
function compare(lab, branch) {
  const { desk, playhead, store } = lab;
  const { branches } = store;
  const here = branches.find(({ id }) => id === playhead.branch);
  const before = here?.parent ?? branches.findLast(({ id }) => id !== playhead.branch)?.id;
  const ends = branch === null || (branch === "previous" && desk.compared.includes(playhead.branch));
  const other = ends ? null : branch === "previous" ? before : branch;
  if (!ends && !other) return lab.notify({ says: words.nothingToCompare });
  desk.compared = other ? [playhead.branch, other] : [];
  if (!other) {
    if (desk.tab === "compare") desk.tab = "state";
    return;
  }
  desk.tab = "compare";
  desk.view = "spacetime";
  // Viewers who joined later have only received the current branch.
  const known = store.edge(other).position;
  const last = branches.find(({ id }) => id === other)?.last_position ?? 0;
  if (known < last) ask(lab, { type: "resume", branch: other, position: known });
}

/** Switch to a branch and seek to a position. @param {Lab} lab @param {string} branch @param {number} position */
function goTo(lab, branch, position) {
  lab.playhead.switchTo(branch);
  switchBranch(lab, branch);
  seek(lab, position);
}

/**
 * Replace the lesson panel with a side panel, or restore it for null.
 * @param {Lab} lab @param {import("../view_types.js").Side|null} side
 */
function openSide(lab, side) {
  lab.desk.side = side;
  if (side === null) return;
  showPanel("lesson");
  if ((document.body.dataset.fold ?? "").includes("lesson")) foldPanel("lesson");
}

/** @param {Lab} lab @param {string} variant @param {number} seed */
function findBreak(lab, variant, seed) {
  if (mayAct(lab)) askOrSay(lab, { type: "find_break", variant, seed });
}

/**
 * Switch the stage's view. Only the space-time view can compare branches, so the ring shows the State tab instead.
 * @param {Lab} lab @param {"ring"|"spacetime"|"other"} view
 */
function showView({ desk }, view) {
  desk.view = view !== "other" ? view : desk.view === "ring" ? "spacetime" : "ring";
  if (desk.view === "ring" && desk.tab === "compare") desk.tab = "state";
}

/** @param {Lab} lab */
function changeTheme(lab) {
  lab.desk.theme = lab.desk.theme === "dark" ? "light" : "dark";
  rememberTheme(lab.desk.theme);
}

/** @param {Lab} lab */
function tellAll(lab) {
  const state = lab.store.stateAt(lab.playhead.branch, lab.playhead.position);
  if (state) lab.notify({ says: describe(state), stays: true });
}

/** @param {Lab} lab */
function changeProjector(lab) {
  if (!lab.desk.projector && !mayProject()) return lab.notify({ says: words.tooNarrow });
  project(!lab.desk.projector);
  lab.desk.projector = isProjecting();
}

/** @param {Lab} lab @param {boolean} calm */
function changeMotion(lab, calm) {
  remember("motion", calm ? "reduce" : null);
  lab.desk.calm = calmWanted();
}

/**
 * @param {Lab} lab
 * @returns {(action: Action) => void}
 */
export function createSend(lab) {
  const { desk, playhead } = lab;
  /** @type {{[Type in Action["type"]]: (action: Extract<Action, {type: Type}>) => void}} */
  const doings = {
    directive: ({ text }) => intervene(lab, text),
    act: (wanted) => act(lab, wanted),
    recall: ({ step, acts }) => recall(lab, step, acts),
    show_end: ({ step }) => showEnd(lab, step),
    shows: ({ parts }) => {
      desk.shown = parts && new Set(parts);
      showParts(parts);
    },
    select: ({ selection }) => select(lab, selection),
    read: ({ step, turned }) => {
      desk.reading = step;
      if (!turned) return;
      lab.dismiss();
      // Otherwise Why would keep explaining the evidence of the previous step.
      if (desk.selection?.kind === "event" && desk.selection.position === lab.evidence) desk.selection = null;
    },
    hover: ({ selection }) => void (desk.hover = selection),
    seek: ({ position, evidence }) => {
      lab.evidence = evidence ? position : null;
      seek(lab, position);
    },
    seek_time: ({ time_us }) => seekTime(lab, time_us),
    play: () => play(lab),
    pause: () => pause(lab),
    step: ({ by }) => step(lab, by),
    interesting: ({ by }) => interesting(lab, by),
    speed: ({ value }) => setSpeed(lab, value),
    live: () => playhead.toEdge(),
    branch: ({ branch }) => switchBranch(lab, branch),
    rename: ({ branch, name }) => askOrSay(lab, { type: "rename_branch", branch, name }),
    fork: ({ position }) => fork(lab, position ?? playhead.target),
    undo: () => undo(lab),
    tab: ({ tab }) => void (desk.tab = tab),
    view: ({ view }) => showView(lab, view),
    tool: ({ tool }) => void (desk.tool = tool),
    compare: ({ branch }) => compare(lab, branch),
    explain: ({ position, server }) => explain(lab, position, server),
    answer: ({ question, choice }) => answer(lab, question, choice),
    menu: ({ target, at }) => lab.openMenu(target, at),
    export: ({ format }) => download(lab, format),
    theme: () => changeTheme(lab),
    help: () => lab.openHelp(),
    palette: () => (desk.recorded ? sayUnasked(lab) : lab.openPalette()),
    describe: () => tellAll(lab),
    projector: () => changeProjector(lab),
    keys: ({ on }) => remember("keys", on ? null : "off"),
    sound: ({ on }) => remember("sound", on ? "on" : null),
    motion: ({ calm }) => changeMotion(lab, calm),
    toast: ({ says }) => lab.notify({ says }),
    client: ({ client }) => void (desk.client = client),
    panel: ({ panel }) => {
      showPanel(panel);
      if (panel === "state" || panel === "why" || panel === "safety") desk.tab = panel;
    },
    rail: ({ side }) => foldPanel(side),
    retry: () => lab.source.retry(),
    copy: ({ text }) => void copy(lab, text, share.copied),
    copy_script: () => void lab.source.doors?.copyScript(lab),
    copy_link: () => void lab.source.doors?.copyLink(lab),
    begin_anew: () => lab.source.doors?.beginAnew(),
    pick_file: () => lab.source.doors?.pickFile(lab.send),
    open: ({ wanted, failed }) => void lab.source.doors?.open(wanted, failed),
    open_log: ({ file, failed }) => void lab.source.doors?.openLog(file, failed),
    side: ({ side }) => (desk.recorded ? sayUnasked(lab) : openSide(lab, side)),
    find_break: ({ variant, seed }) => findBreak(lab, variant, seed),
    cancel_search: () => askOrSay(lab, { type: "cancel_search" }),
    play_branch: ({ branch }) => {
      goTo(lab, branch, 0);
      playhead.replay();
    },
    show_break: ({ branch, position }) => {
      goTo(lab, branch, position);
      desk.tab = "safety";
    },
  };
  return (action) => {
    if (mustWait(lab, action)) lab.deferred.push(action);
    else /** @type {(action: any) => void} */ (doings[action.type])(action);
    lab.changed();
  };
}
