// The page around the panels: saved preferences, folded panels, and the tabs of small windows.

/** @import { Layout, Panel } from "../types/view.js" */

import { readText, writeText } from "./storage.js";

const root = () => document.documentElement;

/**
 * Set a data attribute of an element that no template draws. An unchanged value is not written, because that would
 * restyle the element.
 * @param {HTMLElement} node
 * @param {string} name
 * @param {string|null} value null removes the attribute
 */
export function setData({ dataset }, name, value) {
  if (value === null) delete dataset[name];
  else if (dataset[name] !== value) dataset[name] = value;
}

/**
 * Set a preference as an attribute of the page and save it for the next visit; null restores the default.
 * `entry/theme.js` reapplies saved preferences before the first paint.
 * @param {"theme"|"keys"|"motion"|"sound"} name
 * @param {string|null} value
 */
export function remember(name, value) {
  setData(root(), name, value);
  save(name, value);
}

/**
 * Return a saved preference, or null.
 * @param {string} name
 */
export function loadPreference(name) {
  return readText(`orbital-raft.${name}`);
}

/**
 * Save a preference for the next visit; null removes it.
 * @param {string} name
 * @param {string|null} value
 */
export function save(name, value) {
  writeText(`orbital-raft.${name}`, value);
}

/** Return whether the lab is part of another page, which decides what it shows. */
export const isCompactLab = () => globalThis.document?.body?.id === "compact";

/** @returns {"light"|"dark"} */
export function currentTheme() {
  const chosen = root().dataset.theme;
  if (chosen === "light" || chosen === "dark") return chosen;
  return matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
}

/** @param {"light"|"dark"} theme */
export const rememberTheme = (theme) => remember("theme", theme);

/**
 * Return whether global keyboard shortcuts are on. Users of speech input or with limited dexterity can turn them off.
 */
export const shortcutsEnabled = () => root().dataset.keys !== "off";

/** Return whether the system prefers reduced motion. The page's own setting cannot override this. */
export const systemReducesMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export const isMotionReduced = () => systemReducesMotion() || root().dataset.motion === "reduce";

/** Return whether sounds are on. They are off by default. */
export const soundEnabled = () => root().dataset.sound === "on";

/** @param {Panel} panel */
export function showPanel(panel) {
  document.body.dataset.panel = panel;
}

/**
 * Return the parts of the lab that the page shows, or null for all.
 * @returns {ReadonlySet<string>|null}
 */
export function partsShown() {
  const { shown } = document.body.dataset;
  return shown ? new Set(shown.split(" ")) : null;
}

/**
 * Show only the given parts of the lab, or all for null. Beginners' lessons introduce the parts one at a time.
 * @param {string[]|null} parts
 */
export function showParts(parts) {
  setData(document.body, "shown", parts?.join(" ") ?? null);
}

/**
 * Apply a layout to the page.
 * @param {Layout} layout
 */
export function showLayout({ folded, main, picture, full, keepsLogs }) {
  setData(document.body, "folded", folded.join(" "));
  setData(document.body, "main", main);
  setData(document.body, "pictured", picture);
  document.body.toggleAttribute("data-keeps-logs", Boolean(keepsLogs));
  setData(document.body, "full", full ? "" : null);
}

/**
 * Fold the lesson panel to a rail, or unfold it. By default, switch between the two.
 * @param {boolean} [folded]
 */
export function foldLesson(folded = !document.body.dataset.fold) {
  setData(document.body, "fold", folded ? "lesson" : null);
}

/**
 * Return whether an event target is a field that takes keyboard input.
 * @param {EventTarget|null} target
 */
export function isTyping(target) {
  // A field in a dialog that has just closed keeps the focus until the browser next draws.
  if (target instanceof Element && target.closest("dialog:not([open])")) return false;
  if (target instanceof HTMLInputElement) return !["radio", "checkbox", "range", "button"].includes(target.type);
  return target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement ||
    (target instanceof HTMLElement && target.isContentEditable);
}

/** The event, dispatched on the document, that presses the button of the next action. */
export const NEXT_ACTION_EVENT = "nextaction";
