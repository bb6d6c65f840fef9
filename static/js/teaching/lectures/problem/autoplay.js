// Starts a demonstration in exactly one of the presenter's labs. If two played it, the class would follow both.

const KEY = "orbital-raft.autoplay";
/** The time for the students' pages to load. A lab without the focus waits longer, so that one with the focus plays. */
const DELAY_MS = { focused: 2500, other: 3500 };

/**
 * Ask this browser's labs to play the lecture's next demonstration.
 * @param {string} id of the lecture
 */
export function requestAutoplay(id) {
  try {
    localStorage.setItem(KEY, id);
  } catch {
    // Without storage, the presenter presses the button.
  }
}

/**
 * Call `play` after a delay, if that was requested and no other lab has done it.
 * @param {string} id of the lecture
 * @param {() => void} play
 */
export function autoplay(id, play) {
  setTimeout(() => {
    try {
      if (document.hidden || localStorage.getItem(KEY) !== id) return;
      localStorage.removeItem(KEY);
    } catch {
      return;
    }
    play();
  }, document.hasFocus() ? DELAY_MS.focused : DELAY_MS.other);
}
