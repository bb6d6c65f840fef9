// The script of the Set up panel and the values of its form. The server writes each change into the script. No DOM access.

/** @import { Settings } from "../../generated/state.js" */
/** @import { Row } from "../start_logs/draft.js" */

import { ask, onRejection } from "../../api/client.js";

/**
 * @typedef {object} Form the values that app/lab/routes/setups.py reads from a script
 * @property {string[]} servers
 * @property {Settings} settings
 * @property {boolean} is_whiteboard
 * @property {Record<string, string>} times the servers' own election timeouts and the links' own delays
 * @property {Record<string, Row & {has_snapshot: boolean}>} starts
 * @property {{verdict: string, says: string, reason: string}} stability
 */

/** The limit of app/lab/routes/setups.py. */
const MAX_SCRIPT = 8_000;

export const randomSeed = () => 1 + Math.floor(Math.random() * 1_000_000);

/**
 * Return a setting's value in script syntax.
 * @param {string} key
 * @param {unknown} value
 */
function settingText(key, value) {
  if (Array.isArray(value)) return `${value[0]}us..${value[1]}us`;
  if (typeof value === "boolean") return value ? "on" : "off";
  if (key === "heartbeat") return `${value}us`;
  if (key === "snapshot_every") return String(value || "off");
  return key === "loss" || key === "duplicate" ? `${value}%` : String(value);
}

export class SetupDraft {
  script = `cluster S1 S2 S3 S4 S5 seed=${randomSeed()} timing=classroom\n`;
  /**
   * The form of the last valid script.
   * @type {Form|null}
   */
  form = null;
  /**
   * The fields' new values that are not in the script yet.
   * @type {Map<string, unknown>}
   */
  changes = new Map();
  /**
   * The fields whose text was refused.
   * @type {Map<string, {value: unknown, says: string}>}
   */
  problems = new Map();
  /** Why the last changes could not be made. */
  error = "";
  /** Whether the script is valid, as far as is known. */
  isValid = true;
  /** @type {Promise<void>|null} */
  #syncing = null;

  /** @param {() => void} changed */
  constructor(changed) {
    this.changed = changed;
  }

  /** The first lines of the script, which the server reads, and the rest. */
  get parts() {
    const end = this.script.length > MAX_SCRIPT ? this.script.lastIndexOf("\n", MAX_SCRIPT - 1) + 1 : MAX_SCRIPT;
    return [this.script.slice(0, end), this.script.slice(end)];
  }

  /** @param {Record<string, unknown>} changes */
  change(changes) {
    for (const [field, value] of Object.entries(changes)) {
      // Order matters, because a pace replaces the times that were chosen before it.
      this.changes.delete(field);
      this.changes.set(field, value);
      this.problems.delete(field);
    }
    this.sync();
  }

  /** @param {string} script */
  replace(script) {
    this.script = script;
    this.changes.clear();
    this.problems.clear();
    this.sync();
  }

  /** Bring the script and the form up to date. While a slider is dragged, only one request is under way. */
  sync() {
    this.error = "";
    this.changed();
    return this.#syncing ??= this.#send().finally(() => {
      this.#syncing = null;
      this.changed();
    });
  }

  /** Wait until the script has every change. */
  settled() {
    return this.#syncing;
  }

  /** @returns {Promise<void>} */
  async #send() {
    const [script, [head, tail], sent] = [this.script, this.parts, [...this.changes]];
    const changes = Object.fromEntries(sent.map(([field, value]) => [field, settingText(field, value)]));
    /** @type {{script: string, form?: Form, problems?: Record<string, string>, mistake?: string}} */
    let answer = { script: head };
    await onRejection(async () => {
      answer = await ask("POST", "/setups", { script: head, changes });
    }, (error) => answer.mistake = error.fullMessage);
    if (script !== this.script) return this.#send();
    this.script = answer.script + tail;
    this.form = answer.form ?? this.form;
    this.isValid = Boolean(answer.form);
    // A script that is still being typed is not reported.
    if (answer.mistake && (sent.length > 0 || !this.form)) this.error = answer.mistake;
    for (const [field, value] of sent.filter(([field, value]) => this.changes.get(field) === value)) {
      this.changes.delete(field);
      if (answer.problems?.[field]) this.problems.set(field, { value, says: answer.problems[field] });
    }
    for (const field of this.problems.keys()) {
      if (field !== "servers" && !field.split("-").every((id) => this.form?.servers.includes(id))) {
        this.problems.delete(field);
      }
    }
    this.changed();
    if (this.changes.size > 0) await this.#send();
  }
}
