// Projector mode: a layout for lecture halls. entry/window.js scales it to the window.

import { windowIs } from "./window.js";

const KEY = "orbital-raft.mode";

const root = () => document.documentElement;

/** Return whether the window is wide enough for projector mode. */
export const mayProject = () => !windowIs("narrow");

export const isProjecting = () => root().dataset.mode === "projector";

/**
 * Turn projector mode on or off for this page only.
 * @param {boolean} on
 */
export function projectPage(on) {
  root().toggleAttribute("data-wants-projector", on);
  dispatchEvent(new Event("resize"));
}

/**
 * Turn projector mode on or off. The choice applies to this tab only, so that other labs open in the normal layout.
 * @param {boolean} on
 */
export function project(on) {
  try {
    if (on) sessionStorage.setItem(KEY, "projector");
    else sessionStorage.removeItem(KEY);
  } catch {
    // Without storage, the change still applies to this page.
  }
  projectPage(on);
}

/** Return the number of screen pixels per layout pixel. */
export const scale = () => Number(root().style.getPropertyValue("--z")) || 1;
