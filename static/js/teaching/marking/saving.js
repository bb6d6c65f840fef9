// Saves marks shortly after each change. Until the server has a mark, the browser's storage keeps it.

/** @import { ExplanationMark } from "../../generated/marking.js" */

import { ApiError } from "../../api/client.js";
import { readJson, writeJson, writeText } from "../../page/storage.js";
import { UNSAVED_MARKS } from "../shared/stored_marks.js";

const DELAY_MS = 400;
const RETRY_MS = 3_000;

export class MarkSaver {
  /**
   * Why the last attempt has failed, as long as a mark is unsaved.
   * @type {ApiError|null}
   */
  error = null;
  /**
   * The marks that the server doesn't have yet, by student.
   * @type {Map<string, ExplanationMark>}
   */
  unsaved;
  #key;
  #save;
  #onChange;
  #queue = Promise.resolve();
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;

  /**
   * Continue with the marks that an earlier visit couldn't save.
   * @param {string} name tells this assignment's marks from those of others
   * @param {string[]} students
   * @param {(id: string, mark: ExplanationMark) => Promise<unknown>} save
   * @param {() => void} onChange
   */
  constructor(name, students, save, onChange) {
    this.#key = UNSAVED_MARKS + name;
    this.#save = save;
    this.#onChange = onChange;
    this.unsaved = new Map(Object.entries(readJson(this.#key) ?? {}).filter(([id]) => students.includes(id)));
    this.#store();
    this.#saveIn(0);
  }

  /**
   * @param {string} id
   * @param {ExplanationMark} mark
   */
  change(id, mark) {
    this.unsaved.set(id, mark);
    this.#store();
    this.#saveIn(DELAY_MS);
  }

  /** Save now, after any save that is in progress. */
  flush() {
    clearTimeout(this.#timer);
    const saving = this.#queue.then(() => this.#saveAll());
    this.#queue = saving.catch(() => {});
    return saving;
  }

  /** @param {number} delayMs */
  #saveIn(delayMs) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.flush(), delayMs);
  }

  async #saveAll() {
    /** @type {ApiError|null} */
    let failure = null;
    for (const [id, mark] of [...this.unsaved]) {
      try {
        await this.#save(id, mark);
        if (this.unsaved.get(id) === mark) this.unsaved.delete(id);
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        failure = error;
        if (error.code === "unreachable" || error.status === 429 || error.status >= 500) this.#saveIn(RETRY_MS);
      }
    }
    this.error = failure;
    this.#store();
    this.#onChange();
  }

  #store() {
    if (this.unsaved.size > 0) writeJson(this.#key, Object.fromEntries(this.unsaved));
    else writeText(this.#key, null);
  }
}
