// Keyboard shortcuts for playback, selection, and actions on the selected object.

/** @import { Action, Anchor, MenuTarget, Selection, Tab } from "../types/view.js" */
/** @import { Menu } from "./menus.js" */
/** @import { Lab } from "../room/lab.js" */

import { clusterMenu } from "./cluster_menus.js";
import { matchesShortcut, menuFor } from "./menus.js";
import { isTyping, NEXT_ACTION_EVENT, shortcutsEnabled } from "../page/shell.js";
import { viewModel } from "../state/view_model.js";

export const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10, 20];
/** @type {MenuTarget} */
const SEAT = { kind: "cluster", id: "seat" };
const TABS = /** @type {Tab[]} */ (["state", "why", "safety", "metrics"]);

/**
 * @param {Lab} lab
 * @param {1|-1} by
 * @returns {Action}
 */
function nextSpeed(lab, by) {
  const { speed } = lab.uiState.pace;
  const faster = SPEEDS.find((one) => one > speed) ?? speed;
  const slower = SPEEDS.findLast((one) => one < speed) ?? speed;
  return { type: "speed", value: by > 0 ? faster : slower };
}

/**
 * @param {Lab} lab
 * @returns {Action}
 */
function playOrPause(lab) {
  const { playhead, uiState } = lab;
  return { type: (playhead.live ? uiState.pace.playing : playhead.replaying) ? "pause" : "play" };
}

/**
 * Return the shortcuts that work regardless of focus.
 * @param {Lab} lab
 * @returns {Record<string, () => Action>}
 */
function everywhere(lab) {
  return {
    " ": () => playOrPause(lab),
    ArrowLeft: () => ({ type: "step", by: -1 }),
    ArrowRight: () => ({ type: "step", by: 1 }),
    "Shift+ArrowLeft": () => ({ type: "interesting", by: -1 }),
    "Shift+ArrowRight": () => ({ type: "interesting", by: 1 }),
    Home: () => ({ type: "seek", position: 0 }),
    End: () => ({ type: "live" }),
    "-": () => nextSpeed(lab, -1),
    "=": () => nextSpeed(lab, 1),
    "+": () => nextSpeed(lab, 1),
    "0": () => ({ type: "speed", value: "auto" }),
    "?": () => ({ type: "help" }),
    "[": () => ({ type: "rail", side: "lesson" }),
    "]": () => ({ type: "rail", side: "inspector" }),
    "Shift+H": () => ({ type: "directive", text: "heal" }),
    "Shift+P": () => ({ type: "projector" }),
    "Shift+N": () => ({ type: "add_note" }),
    "Shift+X": () => ({ type: "clear_marks" }),
    y: () => why(lab),
    z: () => ({ type: "view", view: "other" }),
    v: () => ({ type: "select", selection: null }),
    a: () => ({ type: "menu", target: SEAT, at: middleOf(null) }),
    b: () => ({ type: "menu", target: { kind: "cluster", id: "partition" }, at: middleOf(null) }),
    f: () => ({ type: "fork" }),
    m: () => ({ type: "compare", branch: "previous" }),
    Escape: () => leave(lab),
  };
}

/**
 * Return the action for Escape: close the editor, the side panel, the strip, the other run or the diagnosis, else clear
 * the selection, else close the note or leave projector mode.
 * @param {Lab} lab
 * @returns {Action}
 */
function leave(lab) {
  const { side, projector, selection, viewpoint } = lab.uiState;
  if (lab.uiState.draft) return { type: "finish_note" };
  if (lab.uiState.isMarking) return { type: "marking", on: false };
  if (side) return { type: "side", side: null };
  if (lab.uiState.timing) return { type: "close_timing" };
  if (lab.uiState.otherRun?.isShown) return { type: "other_run", change: null };
  if (lab.uiState.isDiagnosing) return { type: "show_diagnosis", on: false };
  if (viewpoint && !selection) return { type: "viewpoint", server: null };
  if (!projector && !selection && currentModel(lab).note) return { type: "close_note" };
  return projector && !selection ? { type: "projector" } : { type: "select", selection: null };
}

/**
 * Return the action that explains what is selected, or else the current step.
 * @param {Lab} lab
 * @returns {Action}
 */
function why(lab) {
  const { selection } = lab.uiState;
  if (selection && selection.kind !== "event" && selection.kind !== "link") return { type: "inspect" };
  const position = selection?.kind === "event" ? selection.position : lab.playhead.position;
  return { type: "select", selection: { kind: "event", id: String(position), position } };
}

/** @param {KeyboardEvent} event */
function nameOf(event) {
  const arrow = event.key.startsWith("Arrow");
  if (event.shiftKey && arrow) return `Shift+${event.key}`;
  if (event.shiftKey && /^[HNPX]$/.test(event.key)) return `Shift+${event.key}`;
  return /^[A-Z]$/.test(event.key) ? event.key.toLowerCase() : event.key;
}

/**
 * The button last clicked with a pointer. Reset when Tab moves the focus.
 * @type {HTMLButtonElement|null}
 */
let clicked = null;

/**
 * Return whether the focused control should handle a key. After a pointer click on a button, Space controls playback
 * instead.
 * @param {KeyboardEvent} event
 */
function belongsToControl(event) {
  // A control that was just disabled or hidden, such as a locked answer, keeps the focus until the browser next draws.
  if (!(event.target instanceof Element) || event.target.matches(":disabled, dialog:not([open]) *")) return false;
  if (event.key === " " && event.target === clicked && event.target instanceof HTMLButtonElement) {
    event.target.blur();
    return false;
  }
  if (event.key === " " || event.key === "Enter") {
    return event.target.closest("button, a, summary, input, [role=menuitem], [role=option]") !== null;
  }
  const arrows = event.key.startsWith("Arrow") || event.key === "Home" || event.key === "End";
  return arrows && event.target.closest("[role=slider], [role=tab], [role=radio], input, dialog") !== null;
}

/**
 * @param {Selection|null} selection
 * @returns {Anchor}
 */
function middleOf(selection) {
  const attribute = selection?.kind === "link"
    ? "data-link"
    : selection?.kind === "message"
    ? "data-message"
    : "data-server";
  const node = selection && document.querySelector(`#stage [${attribute}="${CSS.escape(selection.id)}"] > .hit`);
  const box = node?.getBoundingClientRect();
  if (!box?.width && !box?.height) return { x: innerWidth / 3, y: innerHeight / 3 };
  const radius = selection?.kind === "link" ? 0 : box.width / 2;
  return { x: box.left + box.width / 2, y: box.top + box.height / 2, radius };
}

/**
 * Select the server whose name has a key's number.
 * @param {Lab} lab
 * @param {string} key
 * @returns {Action|null}
 */
function pickServer(lab, key) {
  const { store, playhead } = lab;
  const id = `S${key}`;
  return store.stateAt(playhead.branch, playhead.position)?.servers[id]
    ? { type: "select", selection: { kind: "server", id } }
    : null;
}

/** @param {Lab} lab */
const currentModel = (lab) => viewModel(lab.store, lab.playhead, lab.uiState, performance.now());

/**
 * Run the item of a menu that has this shortcut.
 * @param {Lab} lab
 * @param {KeyboardEvent} event
 * @param {Menu|null} menu
 * @param {MenuTarget} target
 * @param {Anchor} at
 * @returns {boolean} whether there is such an item
 */
function runShortcut(lab, event, menu, target, at) {
  const item = menu?.groups.flat().find((one) => matchesShortcut(one.key, event));
  if (!item) return false;
  if (item.why) lab.notify({ says: `${item.why}.`, at });
  else if (item.prompt) lab.openPrompt(target, at, item.prompt);
  else if (item.action) lab.send(item.action);
  else if (item.request) lab.send({ type: "request", request: item.request, at });
  else if (item.script) lab.send({ type: "directive", text: item.script, at });
  return true;
}

/**
 * Run the item of the selection's menu that has this shortcut.
 * @param {Lab} lab
 * @param {KeyboardEvent} event
 */
function doToSelection(lab, event) {
  const { selection } = lab.uiState;
  if (!selection) return false;
  if (event.key === "Enter" && selection.kind !== "event" && selection.kind !== "entry") {
    lab.openMenu(selection, middleOf(selection));
    return true;
  }
  return runShortcut(lab, event, menuFor(selection, currentModel(lab)), selection, middleOf(selection));
}

/**
 * Handle a key while shortcuts are turned off. Only Escape, and Enter on a focused stage element, still work.
 * @param {Lab} lab
 * @param {KeyboardEvent} event
 */
function handleFocused(lab, event) {
  if (event.key === "Escape") lab.send({ type: "select", selection: null });
  const onStage = event.target instanceof Element && event.target.closest(".stage-svg .hit") !== null;
  return onStage && event.key === "Enter" && doToSelection(lab, event);
}

/**
 * @param {Lab} lab
 * @param {KeyboardEvent} event
 * @returns {boolean} whether the key was handled
 */
function handle(lab, event) {
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k") {
    lab.send({ type: "palette" });
    return true;
  }
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "z" && !event.shiftKey) {
    lab.send({ type: "undo" });
    return true;
  }
  if (!shortcutsEnabled()) return handleFocused(lab, event);
  if (event.ctrlKey || event.metaKey) return false;
  // Text that misses the fields of an open note must not act on the cluster.
  if (lab.uiState.draft && event.key.length === 1 && nameOf(event) !== "Shift+X") return false;
  if (event.altKey) {
    const comparing = lab.uiState.view === "spacetime" && lab.uiState.compared.includes(lab.playhead.branch);
    const tab = event.key === "1" && comparing ? "compare" : TABS[Number(event.key) - 1];
    if (tab) lab.send({ type: "tab", tab });
    return tab !== undefined;
  }
  if (nameOf(event) === "n") {
    lab.send({ type: "unfold", panel: "clients", open: true });
    document.getElementById("client")?.dispatchEvent(new CustomEvent("wanted"));
    return true;
  }
  if (nameOf(event) === "q") {
    if (!event.repeat) document.dispatchEvent(new Event(NEXT_ACTION_EVENT));
    return true;
  }
  if (doToSelection(lab, event)) return true;
  if (nameOf(event) === "j") {
    return runShortcut(lab, event, clusterMenu("seat", currentModel(lab)), SEAT, middleOf(null));
  }
  const action = /^[1-9]$/.test(event.key) ? pickServer(lab, event.key) : everywhere(lab)[nameOf(event)]?.();
  // A clicked button that kept the focus would take the Enter that is meant for the selected server.
  if (action?.type === "select" && action.selection?.kind === "server") clicked?.blur();
  if (action) lab.send(action);
  return Boolean(action);
}

/**
 * Whether the focus is where a pointer has put it. Only a user who moves it with the keyboard expects the focused
 * element to take the keys that step.
 */
let isFocusFromPointer = false;

/**
 * Return the step that a key asks for, if it must not reach the focused element.
 * @param {Lab} lab
 * @param {KeyboardEvent} event
 * @returns {Action|undefined}
 */
function steppingAction(lab, event) {
  const { key, target } = event;
  if (!(target instanceof Element) || event.ctrlKey || event.metaKey || event.altKey) return;
  if (key === "ArrowLeft" || key === "ArrowRight") {
    return isFocusFromPointer && target.closest(".stage-svg") ? everywhere(lab)[nameOf(event)]() : undefined;
  }
  if (key !== "PageDown" && key !== "PageUp") return;
  // In a lesson, these keys scroll the text.
  const { lesson, recorded, verbs, timing } = lab.uiState;
  if ((lesson && !recorded) || verbs || timing || document.querySelector("dialog[open]")) return;
  if (target.closest(isFocusFromPointer ? ".menu, textarea" : ".menu, textarea, #lesson, #column")) return;
  return { type: "stop", by: key === "PageDown" ? 1 : -1 };
}

/** @param {Lab} lab */
export function listenToKeys(lab) {
  document.addEventListener("pointerdown", () => (isFocusFromPointer = true), true);
  document.addEventListener("keydown", (event) => {
    const isInMenu = event.target instanceof Element && event.target.closest(".menu");
    if (["Tab", "ArrowUp", "ArrowDown"].includes(event.key) && !isInMenu) isFocusFromPointer = false;
    const action = shortcutsEnabled() && steppingAction(lab, event);
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    lab.send(action);
  }, true);
  // Clicks triggered by the keyboard have `detail` 0.
  document.addEventListener("click", ({ detail, target }) => {
    // A menu gives the focus back to the button that opened it.
    if (target instanceof Element && target.closest(".menu")) return;
    clicked = detail > 0 && target instanceof Element ? target.closest("button") : null;
  }, true);
  document.addEventListener("keydown", (event) => {
    if (event.key === "Tab") clicked = null;
    if (event.defaultPrevented || event.isComposing) return;
    if (isTyping(event.target)) {
      if (event.key === "Escape" && event.target instanceof HTMLElement) event.target.blur();
      return;
    }
    if (belongsToControl(event) || document.querySelector("dialog[open]")) return;
    if (handle(lab, event)) event.preventDefault();
  });
}
