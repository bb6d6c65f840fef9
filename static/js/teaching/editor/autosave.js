// Saves the material shortly after each change. Until the server has a change, the browser's storage keeps it.

/** @import { Draft, LessonFolder, MaterialDocument, MaterialSummary } from "../../generated/material.js" */

import { ApiError } from "../../api/client.js";
import { api } from "../courses/page.js";
import { readJson, writeJson, writeText } from "../../page/storage.js";

const DELAY_MS = 600;
const RETRY_MS = 5_000;

/**
 * @typedef {object} Listeners
 * @property {(summary: MaterialSummary) => void} saved
 * @property {(error: ApiError) => void} failed
 */

export class Autosave {
  #path;
  #key;
  #listeners;
  /** The version that the next save will have. It is chosen early, so that a backup can name it. */
  #next = newVersion();
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  #queue = Promise.resolve();
  #edits = 0;
  #savedEdits = 0;

  /**
   * @param {string} path of the material's route
   * @param {MaterialDocument} stored
   * @param {Listeners} listeners
   */
  constructor(path, stored, listeners) {
    this.#path = path;
    this.#key = `orbital-raft.draft.${stored.summary.id}`;
    this.#listeners = listeners;
    this.version = stored.version;
    const backup = this.#readBackup();
    /** @type {Draft|LessonFolder} */
    this.content = backup ?? stored.content;
    if (backup) this.changed();
  }

  get isDirty() {
    return this.#edits !== this.#savedEdits;
  }

  /** Note that `content` was modified. */
  changed() {
    this.#edits += 1;
    this.#writeBackup();
    this.#saveIn(DELAY_MS);
  }

  /**
   * Save now, after any save that is in progress.
   * @throws {ApiError}
   */
  flush() {
    const saving = this.#queue.then(() => this.#save());
    this.#queue = saving.catch(() => {});
    return saving;
  }

  /** @param {number} delayMs */
  #saveIn(delayMs) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() =>
      this.flush().catch((error) => {
        if (!(error instanceof ApiError)) throw error;
        this.#listeners.failed(error);
        if (error.code === "unreachable" || error.status >= 500) this.#saveIn(RETRY_MS);
      }), delayMs);
  }

  async #save() {
    if (!this.isDirty) return;
    const edits = this.#edits;
    const summary = await api("PUT", this.#path, { base: this.version, version: this.#next, content: this.content });
    [this.version, this.#next, this.#savedEdits] = [this.#next, newVersion(), edits];
    this.#writeBackup();
    this.#listeners.saved(summary);
  }

  /** Return unsaved contents from an earlier visit, unless somebody has saved others since. */
  #readBackup() {
    const { versions, content } = readJson(this.#key) ?? {};
    return Array.isArray(versions) && versions.includes(this.version)
      ? /** @type {Draft|LessonFolder} */ (content)
      : null;
  }

  /** A frame of a learning platform may have no storage. The page warns before it is left with unsaved changes. */
  #writeBackup() {
    if (this.isDirty) writeJson(this.#key, { versions: [this.version, this.#next], content: this.content });
    else writeText(this.#key, null);
  }
}

const newVersion = () => crypto.getRandomValues(new Uint32Array(2)).join("-");
