// Saves the material shortly after each change. Until the server has a change, the browser's storage keeps it.
// Changes that conflict with another window's are set aside there, until the author saves or discards them.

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
  #hasConflict = false;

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
    const backup = this.#readBackup(stored.content);
    /** @type {Draft|LessonFolder} */
    this.content = backup ?? stored.content;
    if (backup) this.changed();
  }

  get isDirty() {
    return this.#edits !== this.#savedEdits;
  }

  /** @returns {Draft|LessonFolder|null} the contents that a conflict kept from being saved */
  get rejected() {
    return this.#hasConflict ? this.content : readJson(`${this.#key}.rejected`);
  }

  discardRejected() {
    writeText(`${this.#key}.rejected`, null);
    if (this.#hasConflict) this.#savedEdits = this.#edits;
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
    const change = { base: this.version, version: this.#next, content: this.content };
    const summary = await api("PUT", this.#path, change).catch((error) => {
      this.#hasConflict ||= error.code === "material_changed";
      this.#writeBackup();
      throw error;
    });
    [this.version, this.#next, this.#savedEdits] = [this.#next, newVersion(), edits];
    this.#writeBackup();
    this.#listeners.saved(summary);
  }

  /**
   * Return unsaved contents from an earlier visit. If somebody has saved others since, set them aside instead.
   * @param {Draft|LessonFolder} saved
   * @returns {Draft|LessonFolder|null}
   */
  #readBackup(saved) {
    const { versions, content } = readJson(this.#key) ?? {};
    if (!Array.isArray(versions)) return null;
    if (versions.includes(this.version)) return content;
    if (JSON.stringify(content) !== JSON.stringify(saved)) writeJson(`${this.#key}.rejected`, content);
    writeText(this.#key, null);
    return null;
  }

  /** A frame of a learning platform may have no storage. The page warns before it is left with unsaved changes. */
  #writeBackup() {
    const backup = { versions: [this.version, this.#next], content: this.content };
    if (this.#hasConflict) writeJson(`${this.#key}.rejected`, this.content);
    if (this.isDirty && !this.#hasConflict) writeJson(this.#key, backup);
    else if (!this.#hasConflict || readJson(this.#key)?.versions?.includes(this.#next)) writeText(this.#key, null);
  }
}

const newVersion = () => crypto.getRandomValues(new Uint32Array(2)).join("-");
