// Values that survive a reload and a visit to the lab, but not the browser tab.

/**
 * Return a stored value, or null if it is missing or damaged.
 * @param {string} name
 * @returns {any}
 */
export function readFromTab(name) {
  try {
    return JSON.parse(sessionStorage.getItem(`orbital-raft.${name}`) ?? "null");
  } catch {
    return null;
  }
}

/** @param {string} prefix of the names to delete */
export function forgetInTab(prefix) {
  try {
    for (const key of Object.keys(sessionStorage)) {
      if (key.startsWith(`orbital-raft.${prefix}`)) sessionStorage.removeItem(key);
    }
  } catch {
    // Storage is disabled.
  }
}

/**
 * @param {string} name
 * @param {unknown} value
 */
export function saveInTab(name, value) {
  try {
    sessionStorage.setItem(`orbital-raft.${name}`, JSON.stringify(value));
  } catch {
    // Storage is full or disabled.
  }
}
