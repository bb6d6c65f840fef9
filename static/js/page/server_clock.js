// The server's clock, which decides every deadline. The browser's own may be wrong by any amount.

let ahead_ms = 0;

/** @param {number|undefined} now_ms the server's time, from a document that has just arrived */
export function setClock(now_ms) {
  if (now_ms) ahead_ms = now_ms - Date.now();
}

/** Return the time on the server's clock, in milliseconds. */
export const serverNow = () => Date.now() + ahead_ms;

/**
 * Return the number of whole seconds until a time.
 * @param {number} until_ms by the server's clock
 */
export const secondsTo = (until_ms) => Math.max(0, Math.ceil((until_ms - serverNow()) / 1000));
