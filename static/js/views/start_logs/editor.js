// The editor for starting logs. The server checks each change, and writes the script that Start opens.

/** @import { State } from "../../types/state.js" */
/** @import { Send } from "../../types/view.js" */
/** @import { Row } from "./draft.js" */

import { at } from "../../page/base.js";
import { button } from "../../page/buttons.js";
import { html, render } from "../../page/html.js";
import { t } from "../../words/translate.js";
import {
  createRow,
  figure7,
  figure8,
  formatLogs,
  highestTerm,
  MAX_ENTRIES,
  MAX_SERVERS,
  MAX_TERM,
  parseLogs,
  rowsOf,
  withoutLast,
} from "./draft.js";
import { tableTemplate } from "./table.js";

/** @typedef {{script: string|null, contradiction: {says: string, places: [string, string|number][]}|null}} Checked */

/** The pause in typing after which the state is checked. */
const CHECK_DELAY_MS = 250;

/** @param {NonNullable<ReturnType<typeof parseLogs>["error"]>} error */
function describeError({ kind, line, word }) {
  if (kind === "many") return t("A cluster has at most {count} servers.", { count: MAX_SERVERS });
  if (kind === "long") return t("Line {line} has more than {count} entries.", { line, count: MAX_ENTRIES });
  return t("Line {line}: “{word}” is no term from 1 to {highest}.", { line, word, highest: MAX_TERM });
}

export class StartEditor {
  /** @type {Row[]} */
  #rows = [];
  /** The rows that the draft started from, as JSON. */
  #origin = "";
  #noop = false;
  /** The variants of the current run, which the new one keeps. @type {string[]} */
  #variant = [];
  /** @type {Checked|null} */
  #checked = null;
  /** Why the typed rows or the last request failed. */
  #error = "";
  #isTextWrong = false;
  #isStarting = false;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;

  /** @param {HTMLElement} root @param {Send} send @param {() => void} close */
  constructor(root, send, close) {
    this.root = root;
    this.send = send;
    this.close = close;
  }

  /** Show the editor. It starts from the cluster's state, or from the draft that was closed at that state. @param {State} state */
  open(state) {
    this.#variant = state.settings.variant;
    const rows = rowsOf(state);
    if (JSON.stringify(rows) !== this.#origin) this.#setRows(rows);
    this.#origin = JSON.stringify(rows);
    this.#find("h2")?.focus();
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLElement|null} */ (this.root.querySelector(selector));
  }

  /** @param {Row[]} rows @param {boolean} [keepsText] whether the rows come from the text, which must not change under the caret */
  #setRows(rows, keepsText = false) {
    this.#rows = rows;
    this.#error = "";
    this.#isTextWrong = false;
    this.#draw();
    if (!keepsText) /** @type {HTMLTextAreaElement} */ (this.#find("textarea")).value = formatLogs(rows);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#check(), CHECK_DELAY_MS);
  }

  /** @param {string} says @param {boolean} [isInText] whether the text has a mistake, and so differs from the table */
  #fail(says, isInText = false) {
    this.#error = says;
    this.#isTextWrong = isInText;
    this.#isStarting = false;
    this.#draw();
  }

  /** Check the current state. Returns null if the request fails, or if the state has changed meanwhile. */
  async #check() {
    clearTimeout(this.#timer);
    const rows = this.#rows;
    const highest = highestTerm(rows);
    const servers = rows.map((row) => ({ ...row, term: row.term ?? highest }));
    const response = await fetch(at("/api/starting-states"), {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ servers, noop: this.#noop, variant: this.#variant }),
    }).catch(() => null);
    const body = await response?.json().catch(() => null);
    if (rows !== this.#rows) return null;
    this.#checked = response?.ok ? body : null;
    if (this.#checked) this.#draw();
    else this.#fail(body?.says ?? t("The server cannot be reached."));
    return this.#checked;
  }

  async #start() {
    // A learner who is quicker than the check must still see its result first.
    const wasWarned = Boolean(this.#checked?.contradiction);
    const checked = await this.#check();
    if (!checked?.script || this.#isStarting || (checked.contradiction && !wasWarned)) return;
    this.#isStarting = true;
    this.#draw();
    this.send({ type: "open", wanted: { script: checked.script }, failed: (says) => this.#fail(says) });
  }

  /** Replace all logs with those of the text. @param {string} text */
  #typeRows(text) {
    const { logs, error } = parseLogs(text);
    if (error) return this.#fail(describeError(error), true);
    if (logs.length === 0) return;
    // A server whose log is unchanged keeps its term and vote, as long as the cluster keeps its size.
    const kept = logs.length === this.#rows.length ? this.#rows : [];
    this.#setRows(logs.map((log, place) => `${kept[place]?.log}` === `${log}` ? kept[place] : createRow(log)), true);
  }

  /** @type {import("./table.js").TableActions} */
  #actions = {
    change: (place, change) => this.#setRows(this.#rows.with(place, { ...this.#rows[place], ...change })),
    setLog: (place, log, focus) => {
      this.#actions.change(place, { log });
      const row = `[data-place="${place}"]`;
      const field = this.#find(`${row} [data-index="${focus}"]`) ?? this.#find(`${row} .start-add`);
      field?.focus();
      if (field instanceof HTMLInputElement) field.select();
    },
    paste: (place, text) => {
      const { logs, error } = parseLogs(text);
      if (error) return this.#fail(describeError(error));
      if (place + logs.length > MAX_SERVERS) return this.#fail(describeError({ kind: "many", line: 0, word: "" }));
      const rows = logs.map((log) => createRow(log));
      // Several rows from the top are a whole cluster.
      this.#setRows(place === 0 && rows.length > 1 ? rows : this.#rows.toSpliced(place, rows.length, ...rows));
    },
  };

  #draw() {
    const rows = this.#rows;
    const contradiction = this.#checked?.contradiction;
    const preset = (/** @type {string} */ label, /** @type {() => Row[]} */ create, disabled = false) =>
      button(label, () => this.#setRows(create()), { look: "sm", disabled });
    const start = button(
      contradiction && this.#checked?.script ? t("Start anyway") : t("Start from here"),
      () => this.#start(),
      {
        look: "primary",
        icon: "play",
        disabled: this.#isStarting || this.#isTextWrong || this.#checked?.script === null,
      },
    );
    const template = html`
      <div class="start-bar">
        <h2 tabindex="-1">${t("Start from any logs")}</h2>
        ${preset(t("Figure 7"), figure7)}${preset(t("Figure 8 (c)"), figure8)}
        ${preset(t("Empty logs"), () => rows.map(() => createRow([])))}
      </div>
      <div class="start-body">
        ${tableTemplate(rows, contradiction?.places ?? [], this.#actions)}
        <div class="start-bar">
          ${preset(t("Add a server"), () => [...rows, createRow([])], rows.length === MAX_SERVERS)}
          ${preset(t("Remove the last server"), () => withoutLast(rows), rows.length === 1)}
          <label class="start-option">
            <input type="checkbox" @change=${() => this.#noop = !this.#noop}>${t("A new leader appends a no-op")}
          </label>
        </div>
        <p class="faint">${t(
          "Each box is an entry, with its term. Space adds the next one, and Backspace removes one.",
        )}</p>
        <label class="start-text">
          <span>${t("Or paste one row of terms for each server, such as")}${" "}<code>1 1 2 3</code></span>
          <textarea class="input mono" rows="3" spellcheck="false"
            @focus=${(/** @type {Event} */ event) => /** @type {HTMLTextAreaElement} */ (event.target).select()}
            @input=${(/** @type {Event} */ event) =>
              this.#typeRows(/** @type {HTMLTextAreaElement} */ (event.target).value)}></textarea>
        </label>
      </div>
      <div class="start-verdict" role="status">
        ${this.#error ? html`<p><b>${this.#error}</b></p>` : contradiction && html`
          <p><b>${t("Raft cannot reach this state.")}</b></p>
          <p>${contradiction.says}</p>
        `}
      </div>
      <div class="start-bar">
        ${start}${button(t("Cancel"), this.close)}
        <span class="faint">${t("Your current run is kept. Use Back to return to it.")}</span>
      </div>
    `;
    render(template, this.root);
  }
}
