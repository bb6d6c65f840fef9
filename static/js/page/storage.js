// The browser's local storage. It may be full or turned off, as in a frame of a learning platform, so nothing here throws.

/** The changes that storage has refused. They last as long as the page, so that its work can still be saved as a file. */
const refused = /** @type {Map<string, string|null>} */ (new Map());
const troubleListeners = /** @type {Set<() => void>} */ (new Set());
const writeListeners = /** @type {Set<(key: string) => void>} */ (new Set());
let isFull = false;

/** Return whether the page may use storage at all. */
export function hasStorage() {
  try {
    return Boolean(localStorage);
  } catch {
    return false;
  }
}

/**
 * @param {string} key
 * @returns {string|null}
 */
export function readText(key) {
  if (refused.has(key)) return refused.get(key) ?? null;
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/**
 * Store a text, or remove it with null. Return whether it will outlast the page.
 * @param {string} key
 * @param {string|null} text
 */
export function writeText(key, text) {
  try {
    if (text === null) localStorage.removeItem(key);
    else localStorage.setItem(key, text);
    refused.delete(key);
    return true;
  } catch (error) {
    refused.set(key, text);
    isFull = error instanceof DOMException && error.name === "QuotaExceededError";
    for (const listener of troubleListeners) listener();
    return false;
  } finally {
    for (const listener of writeListeners) listener(key);
  }
}

/**
 * Call a function whenever this page has changed an item.
 * @param {(key: string) => void} listener
 */
export const listenToWrites = (listener) => void writeListeners.add(listener);

/**
 * Return a stored value, or null if it is missing or damaged.
 * @param {string} key
 * @returns {any}
 */
export function readJson(key) {
  try {
    return JSON.parse(readText(key) ?? "null");
  } catch {
    return null;
  }
}

/**
 * Store a value, and return whether it will outlast the page.
 * @param {string} key
 * @param {unknown} value
 */
export const writeJson = (key, value) => writeText(key, JSON.stringify(value));

/**
 * Return the keys that start with a prefix.
 * @param {string} prefix
 */
export function storedKeys(prefix) {
  const keys = new Set([...refused.keys(), ...hasStorage() ? Object.keys(localStorage) : []]);
  return [...keys].filter((key) => key.startsWith(prefix) && readText(key) !== null);
}

/**
 * Return why something under a prefix has not been stored, or null if all of it has.
 * @param {string} prefix
 * @returns {"full"|"unavailable"|null}
 */
export function storageTrouble(prefix) {
  if (![...refused].some(([key, text]) => key.startsWith(prefix) && text !== null)) return null;
  return isFull ? "full" : "unavailable";
}

/**
 * Call a function whenever storage refuses a change.
 * @param {() => void} listener
 */
export const listenToTrouble = (listener) => void troubleListeners.add(listener);
