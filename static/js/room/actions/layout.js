// Actions that open and fold panels.

/** @import { Needs, Subject, Tab } from "../../types/view.js" */
/** @import { Lab } from "../lab.js" */

import { foldLesson, isCompactLab, loadPreference, save, showLayout, showParts } from "../../page/shell.js";
import { layoutOf, PANELS, TABS } from "../../state/layout.js";

/**
 * Show the parts that the lesson has introduced and the views that its current step needs.
 * @param {Lab} lab
 * @param {string[]|null} introduced
 * @param {Needs} needs
 */
export function showStep({ uiState }, introduced, needs) {
  const parts = introduced && uiState.inspectedStep === needs.step ? [...introduced, "inspector"] : introduced;
  const before = uiState.needs;
  uiState.shown = parts && new Set(parts);
  uiState.needs = needs;
  showParts(parts);
  // The server that was picked as an answer would stand out in the figure. One that Why is about stays selected,
  // because the figure also comes back after a look at one of the answer's moments.
  const isAskedAbout = uiState.selection?.kind === "event" ||
    (uiState.tab === "why" && uiState.opened.includes("inspector"));
  if (needs.figure && !before?.figure && !isAskedAbout) uiState.selection = null;
  if (before?.step === needs.step) return;
  uiState.closed = [];
  uiState.viewpoint = needs.viewpoint ?? null;
  // A student who joins a class late already has the presenter's choices.
  const tab = TABS.find((name) => needs.views.includes(name));
  if (tab && !uiState.opened.includes("inspector")) uiState.tab = tab;
  if (uiState.opened.includes("stage")) return;
  if (needs.views.includes("spacetime")) uiState.view = "spacetime";
  else if (before?.views.includes("spacetime")) uiState.view = "ring";
}

/**
 * Add the inspector to a lesson that has not introduced it, for the current step.
 * @param {Lab} lab
 */
export function showInspector(lab) {
  const { needs, shown } = lab.uiState;
  if (!needs || !shown) return;
  lab.uiState.inspectedStep = needs.step;
  showStep(lab, [...shown], needs);
}

/**
 * Set the panels that the user has opened.
 * @param {Lab} lab
 * @param {readonly string[]} panels
 */
export function setOpened({ uiState }, panels) {
  uiState.opened = panels;
  uiState.closed = uiState.closed.filter((panel) => !panels.includes(panel));
  // Apply it at once, so that the caller can move the focus into a panel.
  if (globalThis.document) showLayout(layoutOf(uiState));
}

/**
 * Return whether the panels are the user's own, which are remembered. A lesson, class or frame arranges them itself.
 * @param {Lab} lab
 */
const isOwnLayout = ({ uiState }) =>
  !uiState.lesson && !uiState.inAssignment && !uiState.needs && !uiState.verbs && !isCompactLab();

/**
 * Open the panels that the user left open in the last sandbox.
 * @param {Lab} lab
 */
export function restorePanels(lab) {
  if (!isOwnLayout(lab)) return;
  lab.uiState.tab = TABS.find((tab) => tab === loadPreference("tab")) ?? lab.uiState.tab;
  setOpened(lab, loadPreference("panels")?.split(" ").filter((panel) => PANELS.includes(panel)) ?? []);
}

/**
 * @param {Lab} lab
 * @param {string} panel
 * @param {boolean} [open]
 */
export function openPanel(lab, panel, open = true) {
  const { uiState } = lab;
  const others = uiState.opened.filter((one) => one !== panel);
  if (!open) uiState.closed = [...uiState.closed, panel];
  setOpened(lab, open ? [...others, panel].sort() : others);
  if (!isOwnLayout(lab)) return;
  save("panels", uiState.opened.join(" "));
  save("tab", uiState.tab);
}

/**
 * @param {Lab} lab
 * @param {Tab} tab
 */
export function openTab(lab, tab) {
  lab.uiState.tab = tab;
  openPanel(lab, "inspector");
}

/**
 * Switch the expert's full view on or off.
 * @param {Lab} lab
 * @param {boolean} on
 */
export function setFull(lab, on) {
  Object.assign(lab.uiState, { full: on, closed: [] });
  save("full", on ? "on" : null);
  save("panels", null);
  setOpened(lab, []);
}

/**
 * Pin or unpin a subject of the stage. There is room for two, so a third replaces the oldest.
 * @param {Lab} lab
 * @param {Subject} subject
 * @param {boolean} on
 */
export function pinSubject({ uiState }, subject, on) {
  const others = uiState.pinned?.filter((one) => one !== subject) ?? [];
  uiState.pinned = on ? [subject, ...others.slice(0, 1)] : others;
}

/**
 * Fold or unfold a side panel.
 * @param {Lab} lab
 * @param {"lesson"|"inspector"} side
 */
export function toggleSide(lab, side) {
  if (side === "inspector") openPanel(lab, side, layoutOf(lab.uiState).folded.includes(side));
  else foldLesson();
}
