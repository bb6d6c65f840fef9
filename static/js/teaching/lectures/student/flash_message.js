// A flash message: a notice that is saved before a navigation and shown by the next page.

const KEY = "orbital-raft.word";

/** @param {string} says */
export function saveFlashMessage(says) {
  try {
    sessionStorage.setItem(KEY, says);
  } catch {
    // Without storage, the message is not shown.
  }
}

/**
 * Return the saved message and delete it.
 * @returns {string|null}
 */
export function takeFlashMessage() {
  try {
    const says = sessionStorage.getItem(KEY);
    sessionStorage.removeItem(KEY);
    return says;
  } catch {
    return null;
  }
}
