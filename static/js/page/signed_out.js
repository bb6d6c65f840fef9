// Takes a user's work off the screen when they sign out: in every tab, and in the pages that Back restores.

import { readText, writeText } from "./storage.js";
import { forgetInTab, readFromTab, saveInTab } from "./tab_storage.js";

const KEY = "orbital-raft.signed-out";
/** @type {BroadcastChannel|undefined} reaches the open pages even if the storage is full or turned off */
let channel;

/** Return whether the page shows something of a course, a lecture or homework. */
const isPersonal = () =>
  document.body.matches(".teaching, :has(#graded)") || /[?&](class|homework|assignment|watch)=/.test(location.search);

/** Delete the tab's unsent answers to graded problems if somebody has signed out since they were typed. */
function forgetDrafts() {
  if (readFromTab("signed out") === readText(KEY)) return;
  forgetInTab("draft.");
  saveInTab("signed out", readText(KEY));
}

/** Load the page again. It is emptied first, because a page with unsaved changes may refuse to unload. */
export function clearAndReload() {
  document.body.replaceChildren();
  location.reload();
}

/** Tell the browser's other pages that its user has signed out. */
export function announceSignOut() {
  writeText(KEY, String(Date.now()));
  channel?.postMessage(null);
}

export function listenToSignOut() {
  const last = readText(KEY);
  if (!isPersonal()) return;
  forgetDrafts();
  channel = new BroadcastChannel(KEY);
  channel.onmessage = clearAndReload;
  addEventListener("pageshow", () => readText(KEY) !== last && clearAndReload());
}
