// Encodes the presenter's view for the class, and applies it for students who follow.

/** @import { Looked } from "../../../generated/lecture_frames.js" */
/** @import { Lab } from "../../../room/lab.js" */
/** @import { Selection, Tab, ViewModel } from "../../../types/view.js" */

import { lastIntervention } from "../../../room/actions/branches.js";
import { isShown } from "../../../state/answers.js";
import { followOtherRun } from "../../../room/actions/other_run.js";
import { followTiming } from "../../../room/actions/timing.js";
import { setOpened } from "../../../room/actions/layout.js";

const TABS = ["compare", "state", "why", "safety", "metrics"];
/** The panels that the presenter opens to operate the lab. They would only take room from the class's cluster. */
const CONTROLS = ["timeline", "clients", "actions"];

/**
 * @param {Selection|null} selection
 * @returns {string|null}
 */
export function nameOf(selection) {
  if (!selection) return null;
  if (selection.kind === "entry") return `entry:${selection.server}:${selection.index}`;
  return selection.kind === "event" ? `event:${selection.position}` : `${selection.kind}:${selection.id}`;
}

/**
 * @param {string|null} name
 * @returns {Selection|null} null for no selection or an unknown kind
 */
export function selectionOf(name) {
  const [, kind, id] = /^(server|link|message|entry|event):(.+)$/.exec(name ?? "") ?? [];
  if (kind === "server" || kind === "link" || kind === "message") return { kind, id };
  if (kind === "event") return /^\d+$/.test(id) ? { kind, id, position: Number(id) } : null;
  const [server, index] = (id ?? "").split(":");
  return kind === "entry" && /^\d+$/.test(index) ? { kind, id, server, index: Number(index) } : null;
}

/**
 * Name the open answer, its moment and its other run by numbers, because followers can have other languages.
 * @param {ViewModel} vm
 */
function nameAnswer(vm) {
  const { answer, why, whySubject, playing, isDiagnosing } = vm;
  if (!answer || !whySubject || playing || isDiagnosing) return null;
  const { position, server, index, now, client } = whySubject;
  const moment = answer.moments.findIndex((each) => isShown(each, vm));
  const change = vm.otherRun?.isShown ? [`+${vm.otherRun.change.action}`] : [];
  return [position, server ?? "-", index, now, why?.answers?.indexOf(answer), moment, client, ...change].join(" ");
}

/**
 * @param {string|null} name
 * @returns {import("../../../state/answers.js").FollowedAnswer|null}
 */
function parseAnswer(name) {
  const found = /^(\d+) (S\d|-) (\d+) (\d+) (\d+) (-?\d+) (\S*)(?: \+(\d+))?$/.exec(name ?? "");
  if (!found) return null;
  const [position, , index, now, answer, moment] = found.slice(1).map(Number);
  return {
    subject: { position, server: found[2] === "-" ? null : found[2], index, now, is_stall: false, client: found[7] },
    answer,
    moment,
    change: found[8] ? { action: Number(found[8]), with_raft: true } : null,
  };
}

/**
 * Name the action that is being moved, and its moment. "-" stands for no subject, and for the run without the action.
 * @param {ViewModel} vm
 */
function nameTiming({ timing }) {
  if (!timing?.move) return null;
  const { asked: { branch, action, subject, now }, move, isPredicting } = timing;
  const row = isPredicting ? "hidden" : move.with_raft ? "raft" : "own";
  return [branch, action, subject ?? "-", now, move.time_us ?? "-", row].join(" ");
}

/** @param {string|null} [name] */
function parseTiming(name) {
  const found = /^(\S+) (\d+) (\d+|-) (\d+) (\d+|-) (\w+)$/.exec(name ?? "");
  if (!found) return null;
  const [action, subject, now, time_us] = found.slice(2, 6).map((each) => each === "-" ? null : Number(each));
  return {
    asked: { branch: found[1], action: action ?? 0, subject, now: now ?? 0 },
    move: { time_us, with_raft: found[6] === "raft" },
    isPredicting: found[6] === "hidden",
  };
}

/**
 * @param {Lab} lab
 * @param {ViewModel} vm
 * @returns {Omit<Looked, "turn"|"failed">}
 */
export function currentView({ uiState, rewound }, vm) {
  const { branch, position, live, selection, tab, view, opened = [] } = vm;
  return {
    branch,
    position: live ? null : position,
    selection: nameOf(selection),
    tab,
    view: view ?? null,
    step: uiState.needs?.step ?? null,
    opened: opened.filter((panel) => !CONTROLS.includes(panel)),
    acted: [...uiState.acted],
    rewound: rewound?.branch === branch ? rewound.position : null,
    why: nameAnswer(vm),
    timing: nameTiming(vm),
  };
}

/**
 * Go to another member's place in the lesson and in the run, changing only what differs.
 * @param {Lab} lab
 * @param {Lab["send"]} send
 * @param {Looked} looked
 */
export function applyPlace(lab, send, { step, acted, branch, position }) {
  const { uiState, playhead } = lab;
  if (step && step !== uiState.reading) send({ type: "read", step, turned: false });
  if (acted && acted.join() !== [...uiState.acted].join()) {
    uiState.acted = new Set(acted);
    lab.changed();
  }
  if (branch !== playhead.branch) {
    playhead.switchTo(branch);
    lab.changed();
  }
  // An open menu stops the picture, and a requested position is still on its way.
  if (lab.heldFor || lab.requestedPosition !== null) return;
  if (position === null) {
    if (!playhead.live) send({ type: "live" });
    return;
  }
  // While live, the playhead may still be catching up with the edge.
  if (position === (playhead.live ? playhead.edge.position : playhead.target)) return;
  // The action `seek` would pause the run if this is one of the presenter's windows.
  if (playhead.seek(position, { past: position < lab.joined })) lab.changed();
  else send({ type: "seek", position });
}

/**
 * Apply another member's whole view.
 * @param {Lab} lab
 * @param {Lab["send"]} send
 * @param {Looked} looked
 */
export function applyView(lab, send, looked) {
  const { uiState, store } = lab;
  const { branch, rewound = null } = looked;
  applyPlace(lab, send, looked);
  lab.rewound = rewound === null ? null : { branch, position: rewound, intervention: lastIntervention(store, branch) };
  // Another selection would close an open menu.
  if (!lab.heldFor && nameOf(uiState.selection) !== looked.selection) {
    send({ type: "select", selection: selectionOf(looked.selection) });
  }
  uiState.followedAnswer = parseAnswer(looked.why);
  if (!uiState.followedAnswer) uiState.otherRun = null;
  if (looked.tab && TABS.includes(looked.tab) && looked.tab !== "compare" && looked.tab !== uiState.tab) {
    send({ type: "tab", tab: /** @type {Tab} */ (looked.tab) });
  }
  if ((looked.view === "ring" || looked.view === "spacetime") && looked.view !== uiState.view) {
    send({ type: "view", view: looked.view });
  }
  // This comes last, because selecting an event or a tab opens the inspector.
  if (looked.opened) setOpened(lab, looked.opened);
  followOtherRun(lab);
  followTiming(lab, parseTiming(looked.timing));
  lab.changed();
}
