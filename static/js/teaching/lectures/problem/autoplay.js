// Starts a demonstration in exactly one of the presenter's labs. If two played it, the class would follow both.

import { readText, writeText } from "../../../page/storage.js";

const KEY = "orbital-raft.autoplay";
/** The time for the students' pages to load. A lab without the focus waits longer, so that one with the focus plays. */
const DELAY_MS = { focused: 2500, other: 3500 };

/**
 * Ask this browser's labs to play the lecture's next demonstration.
 * @param {string} id of the lecture
 */
export function requestAutoplay(id) {
  writeText(KEY, id);
}

/**
 * Call `play` after a delay, if that was requested and no other lab has done it.
 * @param {string} id of the lecture
 * @param {() => void} play
 */
export function autoplay(id, play) {
  setTimeout(() => {
    if (document.hidden || readText(KEY) !== id) return;
    writeText(KEY, null);
    play();
  }, document.hasFocus() ? DELAY_MS.focused : DELAY_MS.other);
}
