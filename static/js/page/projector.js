// Projector mode: a layout for lecture halls, designed for 1280×720 and scaled up to the window.

const KEY = "orbital-raft.mode";
const WIDTH = 1280;
const HEIGHT = 720;

const root = () => document.documentElement;

/** Return whether the window is wide enough for projector mode. */
export const mayProject = () => matchMedia("(min-width: 1001px)").matches;

export const isProjecting = () => root().dataset.mode === "projector" && mayProject();

/**
 * Turn projector mode on or off. The choice applies to this tab only, so that other labs open in the normal layout.
 * @param {boolean} on
 */
export function project(on) {
  if (on) root().dataset.mode = "projector";
  else delete root().dataset.mode;
  try {
    if (on) sessionStorage.setItem(KEY, "projector");
    else sessionStorage.removeItem(KEY);
  } catch {
    // Without storage, the change still applies to this page.
  }
  fit();
}

/** Return the number of screen pixels per layout pixel. */
export const scale = () => Number(root().style.getPropertyValue("--z")) || 1;

/** Scale the layout to fit the window. */
export function fit() {
  const z = isProjecting() ? Math.max(1, Math.min(innerWidth / WIDTH, innerHeight / HEIGHT)) : 1;
  if (z !== scale()) root().style.setProperty("--z", String(z));
}
