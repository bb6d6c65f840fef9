// Keeps an anonymous copy of the learner's work on the server, and restores it when the browser has cleared its storage.

import { ApiError, ask, onRejection } from "../api/client.js";
import { staticSite } from "../page/base.js";
import { listenToWrites, readJson, readText, writeJson } from "../page/storage.js";
import { withoutNames } from "./saved_work.js";
import { addItem, clearWork, isWorkKey, workKeys } from "./stored_work.js";

/** Its value is `{unsent: string[], isRefused?: boolean}`. Without it, the server's copy hasn't been restored yet. */
const KEY = "orbital-raft.copy";
const SEND_AFTER_MS = 1000;

/** @type {ReturnType<typeof setTimeout>|undefined} */
let timer;
/** The last request, which the next one waits for. */
let sending = Promise.resolve();

/** @returns {string[]} */
const unsentKeys = () => readJson(KEY)?.unsent ?? [];
/** @param {string} key */
const copyOf = (key) => withoutNames(key, readText(key));

/** Return whether a server keeps a copy. It doesn't while it or the browser's cookie settings refuse one. */
export const hasServerCopy = () => Boolean(readJson(KEY)) && !readJson(KEY).isRefused;

/** Send the changed items, and then those that the server turns out to lack, as it does before it has set a cookie. */
async function send(isRepeated = false) {
  const items = Object.fromEntries(unsentKeys().map((key) => [key, copyOf(key)]));
  if (Object.keys(items).length === 0) return;
  try {
    const { keys } = await ask("PATCH", "/progress", { items });
    const lacking = workKeys().filter((key) => copyOf(key) !== null && !keys.includes(key));
    const changed = unsentKeys().filter((key) => items[key] !== copyOf(key));
    const isRefused = keys.length === 0 && lacking.length > 0 && (isRepeated || !hasServerCopy());
    writeJson(KEY, { unsent: [...new Set([...lacking, ...changed])], isRefused });
    if (lacking.length > 0 && !isRepeated && !isRefused) await send(true);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // Leaving the page ends a request without a status too.
    if (error.status > 0) writeJson(KEY, { unsent: unsentKeys(), isRefused: true });
  }
}

function sendSoon() {
  timer ??= setTimeout(() => {
    timer = undefined;
    sending = sending.then(() => send());
  }, SEND_AFTER_MS);
}

/** @param {string} key */
function noteChange(key) {
  // Sending anything before the copy is restored would overwrite it.
  if (!isWorkKey(key) || !readJson(KEY)) return;
  writeJson(KEY, { ...readJson(KEY), unsent: [...new Set([...unsentKeys(), key])] });
  sendSoon();
}

async function restore() {
  const { items } = await ask("GET", "/progress");
  const unsent = workKeys();
  for (const [key, text] of Object.entries(items ?? {})) if (isWorkKey(key)) addItem(key, text);
  writeJson(KEY, { unsent });
}

/** Restore the server's copy if this browser hasn't yet, and keep it current from now on. */
export async function keepServerCopy() {
  if (staticSite()) return;
  if (!readJson(KEY)) await onRejection(restore, () => {});
  listenToWrites(noteChange);
  if (unsentKeys().length > 0) sendSoon();
}

/**
 * Delete the learner's work from the server and this browser.
 * @throws {ApiError} and then deletes nothing
 */
export async function forgetWork() {
  if (staticSite()) return clearWork();
  // A change that was sent during the deletion would create the copy again.
  const forgetting = sending.then(async () => {
    await ask("DELETE", "/progress");
    clearWork();
    writeJson(KEY, { unsent: [] });
  });
  sending = forgetting.catch(() => {});
  await forgetting;
}
