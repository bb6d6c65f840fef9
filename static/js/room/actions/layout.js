// Actions that open and fold the panels of a lesson step.

/** @import { Needs, Tab } from "../../view_types.js" */
/** @import { Lab } from "../../lab.js" */

import { foldPanel, showLayout, showParts } from "../../page/shell.js";
import { layoutOf, TABS } from "../../state/layout.js";

/**
 * Show the parts that the lesson has introduced and the views that its current step needs.
 * @param {Lab} lab @param {string[]|null} parts @param {Needs} needs
 */
export function showStep({ uiState }, parts, needs) {
  const before = uiState.needs;
  uiState.shown = parts && new Set(parts);
  uiState.needs = needs;
  showParts(parts);
  showLayout(layoutOf(uiState));
  if (before?.step === needs.step) return;
  // A student who joins a class late already has the presenter's choices.
  const tab = TABS.find((name) => needs.views.includes(name));
  if (tab && !uiState.opened.includes("inspector")) uiState.tab = tab;
  if (uiState.opened.includes("stage")) return;
  if (needs.views.includes("spacetime")) uiState.view = "spacetime";
  else if (before?.views.includes("spacetime")) uiState.view = "ring";
}

/** Set the panels that the user has opened in this step. @param {Lab} lab @param {readonly string[]} panels */
export function setOpened({ uiState }, panels) {
  uiState.opened = panels;
  // Apply it at once, so that the caller can move the focus into a panel.
  if (uiState.needs) showLayout(layoutOf(uiState));
}

/** @param {Lab} lab @param {string} panel @param {boolean} [open] */
export function openPanel(lab, panel, open = true) {
  const others = lab.uiState.opened.filter((one) => one !== panel);
  setOpened(lab, open ? [...others, panel].sort() : others);
}

/** @param {Lab} lab @param {Tab} tab */
export function openTab(lab, tab) {
  lab.uiState.tab = tab;
  openPanel(lab, "inspector");
}

/** Fold or unfold a side panel. @param {Lab} lab @param {"lesson"|"inspector"} side */
export function toggleSide(lab, side) {
  const layout = layoutOf(lab.uiState);
  if (layout?.optional.includes(side)) openPanel(lab, side, layout.folded.includes(side));
  else foldPanel(side);
}
