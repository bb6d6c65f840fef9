// The layout and size of the window, as entry/window.js names them. They change only with a `resize` event.

/** @param {"wide"|"split"|"stacked"|"tabbed"|"dense"|"narrow"|"broad"|"low"} name */
export const windowIs = (name) =>
  globalThis.document?.documentElement.dataset.window?.split(" ").includes(name) ?? false;
