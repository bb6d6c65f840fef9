// The editor for starting logs. The server checks each change, answers questions about the logs, and writes the script that Start opens.

/** @import { State } from "../../generated/state.js" */
/** @import { Send } from "../../types/view.js" */
/** @import { Form } from "../side/setup_draft.js" */
/** @import { Answer, AnswerActions, Question, Run } from "./answers.js" */
/** @import { Reading, Row } from "./draft.js" */

import { ask, onRejection } from "../../api/client.js";
import { button, iconButton } from "../../page/buttons.js";
import { html, live, render } from "../../page/html.js";
import { readFromTab, saveInTab } from "../../page/tab_storage.js";
import { t } from "../../words/translate.js";
import { answerAboutCommands, answerTemplate, hasWarning, QUESTIONS } from "./answers.js";
import { createRow, figure7, figure8, formatLogs, MAX_SERVERS, parseLogs, withoutLast } from "./draft.js";
import { rowsOfForm, rowsOfRun, setupOfRun } from "./origin.js";
import { describeProblem, readingTemplate } from "./reading.js";
import { stateOfRows } from "./state.js";
import { tableTemplate } from "./table.js";

/**
 * @typedef {object} Draft what the learner has entered. It is kept in the tab, so that it survives watching a run
 * @property {string} origin the rows and the script that the draft started from, as JSON
 * @property {Row[]} rows
 * @property {number} size the minimum size of the cluster
 * @property {boolean} noop
 * @property {boolean} [whiteboard]
 * @property {Question|null} question
 */

/**
 * @typedef {(title: string, run: Run, failed: (says: string) => void) => Promise<void>} Watch plays a run in the lab
 */

const STORAGE_KEY = "starting-logs";
/** An exam that shows two logs seldom means a cluster of two. */
const DEFAULT_SIZE = 3;
/** The pause in typing after which the state is checked. */
const CHECK_DELAY_MS = 250;

export class StartEditor {
  /** @type {Draft} */
  #draft = readFromTab(STORAGE_KEY) ?? { origin: "", rows: [], size: DEFAULT_SIZE, noop: false, question: null };
  /** The script whose settings, timeouts and delays the new cluster keeps. */
  #setup = "";
  /**
   * Takes the script in place of a new run, while the editor is open for Set up.
   * @type {((script: string) => void)|null}
   */
  #use = null;
  /**
   * The answer for the current draft, once it has arrived.
   * @type {Answer|null}
   */
  #answer = null;
  /** Why the typed rows or the last request failed. */
  #error = "";
  #isTextWrong = false;
  /**
   * Reads the refused text again with its logs numbered from 1, if that would help.
   * @type {(() => void)|null}
   */
  #renumber = null;
  /**
   * The reading of the current rows, if they come from a text.
   * @type {Reading|null}
   */
  #reading = null;
  #isStarting = false;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   * @param {() => void} close
   * @param {Watch|null} watch
   */
  constructor(root, send, close, watch) {
    this.root = root;
    this.send = send;
    this.close = close;
    this.watch = watch;
  }

  get #rows() {
    return this.#draft.rows;
  }

  get #size() {
    return Math.max(this.#draft.size, this.#rows.length);
  }

  /**
   * Show the editor. It starts from the cluster's state, or from the draft that was closed at that state.
   * @param {State} state
   * @param {boolean} resumes whether to show the last draft at any state
   */
  open(state, resumes) {
    const { timers, network } = state.settings;
    const whiteboard = timers === "manual" && network === "manual";
    this.#begin(
      rowsOfRun(state),
      setupOfRun(state),
      whiteboard ? { whiteboard, noop: state.settings.noop } : { whiteboard },
      resumes,
    );
  }

  /**
   * Show the editor for the cluster that Set up describes.
   * @param {Form} form
   * @param {string} setup its script
   * @param {(script: string) => void} use
   */
  openForSetup(form, setup, use) {
    this.#use = use;
    this.#begin(rowsOfForm(form), setup, { whiteboard: form.is_whiteboard, noop: form.settings.noop }, false);
  }

  /**
   * @param {Row[]} rows
   * @param {string} setup
   * @param {Partial<Draft>} options
   * @param {boolean} resumes
   */
  #begin(rows, setup, options, resumes) {
    this.#setup = setup;
    const origin = JSON.stringify([rows, setup]);
    const keepsDraft = origin === this.#draft.origin || (resumes && this.#rows.length > 0);
    const size = Math.min(DEFAULT_SIZE, rows.length);
    this.#change(keepsDraft ? { ...this.#draft, origin } : { origin, rows, size, ...options });
    this.#find("h2")?.focus();
  }

  /** @param {string} selector */
  #find(selector) {
    return /** @type {HTMLElement|null} */ (this.root.querySelector(selector));
  }

  /**
   * Replace the draft, and discard its answer, even one that is still on its way.
   * @param {Partial<Draft>} changes
   */
  #setDraft(changes) {
    clearTimeout(this.#timer);
    this.#draft = { ...this.#draft, question: null, ...changes };
    this.#answer = null;
    saveInTab(STORAGE_KEY, this.#draft);
  }

  /**
   * Change the draft, and check it.
   * @param {Partial<Draft>} changes
   * @param {Reading|null} [reading] how the new rows were read from a text
   * @param {boolean} [keepsText] whether the text still describes the rows. It must not change under the caret
   */
  #change(changes, reading = null, keepsText = !changes.rows && !this.#isTextWrong) {
    this.#setDraft(changes);
    if (changes.rows) this.#reading = reading;
    this.#error = "";
    this.#isTextWrong = false;
    this.#draw();
    if (!keepsText) /** @type {HTMLTextAreaElement} */ (this.#find("textarea")).value = formatLogs(this.#rows);
    this.#timer = setTimeout(() => this.#check(), changes.question ? 0 : CHECK_DELAY_MS);
  }

  /**
   * @param {string} says
   * @param {boolean} [isInText] whether the text has a mistake, and so differs from the table
   * @param {(() => void)|null} [renumber]
   */
  #fail(says, isInText = false, renumber = null) {
    this.#renumber = renumber;
    this.#setDraft({});
    if (isInText) this.#reading = null;
    this.#error = says;
    this.#isTextWrong = isInText;
    this.#isStarting = false;
    this.#draw();
  }

  /**
   * Say why a text cannot be read, and offer to renumber logs that begin above index 1.
   * @param {Parameters<typeof describeProblem>[0]} problem
   * @param {boolean} isInText
   * @param {() => void} readRenumbered
   */
  #refuse(problem, isInText, readRenumbered) {
    const renumber = () => {
      readRenumbered();
      this.#find(".start-questions button")?.focus();
    };
    this.#fail(describeProblem(problem), isInText, problem.kind === "excerpt" ? renumber : null);
  }

  /** Check the draft, and ask its question. */
  async #check() {
    clearTimeout(this.#timer);
    const draft = this.#draft;
    const { rows, noop, whiteboard, question } = draft;
    const servers = rows.map(({ commands: _, ...row }) => row);
    const body = {
      servers,
      cluster_size: this.#size,
      noop,
      whiteboard,
      setup: this.#setup,
      ...(question && { [question]: true }),
    };
    await onRejection(async () => {
      const answer = answerAboutCommands(rows) ?? await ask("POST", "/starting-states", body);
      if (draft !== this.#draft) return;
      this.#answer = answer;
      this.#error = "";
      this.#draw();
      // On a narrow screen, the answer is below the form.
      if (question) this.#find(".start-questions")?.scrollIntoView();
    }, (error) => draft === this.#draft && this.#fail(error.fullMessage));
  }

  async #start() {
    // A learner who is quicker than the check must still see its result first.
    const wasWarned = hasWarning(this.#answer);
    if (!this.#answer) await this.#check();
    const script = this.#answer?.script;
    if (!script || this.#isStarting || (hasWarning(this.#answer) && !wasWarned)) return;
    if (this.#use) {
      this.#use(script);
      return this.close();
    }
    this.#isStarting = true;
    this.#draw();
    this.send({ type: "open", wanted: { script }, failed: (says) => this.#fail(says) });
  }

  /**
   * Replace all logs with those of the text.
   * @param {string} text
   * @param {boolean} [renumbers]
   */
  #typeRows(text, renumbers = false) {
    const reading = parseLogs(text, 0, renumbers);
    if (reading.error) return this.#refuse(reading.error, true, () => this.#typeRows(text, true));
    if (reading.rows.length > 0) this.#change({ rows: reading.rows }, reading, true);
  }

  /**
   * Replace the logs from a row of the table on.
   * @param {number} place
   * @param {string} text
   * @param {boolean} [renumbers]
   */
  #paste(place, text, renumbers = false) {
    const whole = parseLogs(text, 0, true);
    // Several rows are a whole cluster if they have names, or start at the top.
    const isCluster = !whole.error && whole.rows.length > 1 && (place === 0 || whole.servers[0].name !== "");
    const reading = parseLogs(text, isCluster ? 0 : place, renumbers);
    if (reading.error) return this.#refuse(reading.error, false, () => this.#paste(place, text, true));
    const { rows } = reading;
    this.#change({ rows: isCluster ? rows : this.#rows.toSpliced(place, rows.length, ...rows) }, reading);
  }

  /** @type {AnswerActions} */
  #answerActions = {
    watch: async (run) => {
      if (this.#isStarting || !this.#draft.question) return;
      this.#isStarting = true;
      await this.watch?.(QUESTIONS[this.#draft.question], run, (says) => this.#fail(says));
      this.#isStarting = false;
    },
    follow: ({ term, cluster_size: size = this.#draft.size }) => {
      this.#change({ rows: this.#rows.map((row) => ({ ...row, term: term ?? row.term })), size, question: "find_run" });
      this.#find(".start-questions button")?.focus();
    },
  };

  /** @type {import("./table.js").TableActions} */
  #actions = {
    change: (place, change) => this.#change({ rows: this.#rows.with(place, { ...this.#rows[place], ...change }) }),
    setLog: (place, log, focus) => {
      // The table has no commands, so they would end up at the wrong entries.
      this.#actions.change(place, { log, commands: undefined });
      const row = `[data-place="${place}"]`;
      const field = this.#find(`${row} [data-index="${focus}"]`) ?? this.#find(`${row} .start-add`);
      field?.focus();
      if (field instanceof HTMLInputElement) field.select();
    },
    paste: (place, text) => this.#paste(place, text),
  };

  #formTemplate() {
    const rows = this.#rows;
    const edit = (/** @type {string} */ label, /** @type {Partial<Draft>} */ changes, disabled = false) =>
      button(label, () => this.#change(changes), { look: "sm", disabled });
    const sizes = Array.from({ length: MAX_SERVERS - rows.length + 1 }, (_, more) => rows.length + more)
      .map((size) => html`<option .selected=${live(size === this.#size)}>${size}</option>`);
    const setSize = (/** @type {{target: HTMLSelectElement}} */ { target }) =>
      this.#change({ size: Number(target.value) });
    const fewer = { rows: withoutLast(rows), size: Math.min(this.#draft.size, this.#size - 1) };
    const savePicture = async () => {
      if (!this.#answer) await this.#check();
      this.send({ type: "save_picture", stateFrom: (run) => stateOfRows(run, rows, this.#size, this.#answer?.terms) });
    };
    return html`
      <div class="start-bar">
        ${edit(t("Figure 7"), { rows: figure7(), size: DEFAULT_SIZE })}
        ${edit(t("Figure 8 (c)"), { rows: figure8(), size: DEFAULT_SIZE })}
        ${edit(t("Empty logs"), { rows: rows.map(() => createRow([])) })}
        <span class="spacer"></span>
        ${button(t("Save a picture…"), savePicture, { look: "sm", icon: "camera", disabled: this.#isTextWrong })}
      </div>
      ${tableTemplate(rows, this.#size, this.#answer, this.#actions)}
      <div class="start-bar">
        ${edit(t("Add a server"), { rows: [...rows, createRow([])] }, rows.length === MAX_SERVERS)}
        ${edit(t("Remove the last server"), fewer, rows.length === 1)}
        <label class="start-option">${t(
          "Cluster size",
        )}<select class="input" @change=${setSize}>${sizes}</select></label>
      </div>
        <label class="start-text">
        <span>${t("Or paste one row of terms for each server, such as")}${" "}<code>1 1 2 3</code></span>
        <textarea class="input mono" rows="3" spellcheck="false"
          @focus=${(/** @type {Event} */ event) => /** @type {HTMLTextAreaElement} */ (event.target).select()}
          @input=${(/** @type {Event} */ event) =>
            this.#typeRows(/** @type {HTMLTextAreaElement} */ (event.target).value)}></textarea>
      </label>
      <div class="start-reading" aria-live="polite">${this.#reading && readingTemplate(this.#reading)}</div>
    `;
  }

  #questionsTemplate() {
    const asked = this.#draft.question;
    const buttons = /** @type {Question[]} */ (Object.keys(QUESTIONS)).map((question) =>
      button(QUESTIONS[question], () => this.#change({ question }), {
        "aria-pressed": String(question === asked),
        disabled: this.#isTextWrong,
      })
    );
    const isIdle = !asked && !this.#error && !hasWarning(this.#answer);
    return html`
      <div class="start-questions">${buttons}</div>
      <div class="start-verdict" role="status">
        ${this.#error !== "" && html`<p class="start-no"><b>${this.#error}</b></p>`}
        ${this.#error !== "" && this.#renumber &&
          html`<p>${button(t("Renumber from 1"), this.#renumber, { look: "primary" })}</p>`}
        ${this.#answer
          ? answerTemplate(this.#answer, { ...this.#answerActions, ...!this.watch && { watch: null } })
          : asked && html`<p class="muted">${t("Searching…")}</p>`}
      </div>
      ${isIdle &&
        html`<p class="muted">${
          t("Enter the logs from an exam question, or choose a figure from the paper. Then ask one of these questions.")
        }</p>`}
    `;
  }

  #draw() {
    const script = this.#answer?.script;
    const { noop, whiteboard = false } = this.#draft;
    const labels = this.#use ? [t("Use these logs"), t("Use them anyway")] : [t("Start from here"), t("Start anyway")];
    const toggleWhiteboard = () => this.#change({ whiteboard: !whiteboard, noop: noop && whiteboard });
    const start = button(labels[hasWarning(this.#answer) && script ? 1 : 0], () => this.#start(), {
      icon: this.#use ? "check" : "play",
      disabled: this.#isStarting || this.#isTextWrong || script === null,
    });
    const template = html`
      <div class="start-bar start-top">
        <h2 tabindex="-1">${t("Start from any logs")}</h2>
        ${iconButton("cross", t("Close"), this.close)}
      </div>
      <div class="start-body">
        <div class="start-form">${this.#formTemplate()}</div>
        <div class="start-answers">${this.#questionsTemplate()}</div>
      </div>
      <div class="start-bar start-foot">
        ${start}
        <label class="start-option" title=${t("Timers and messages wait for you.")}>
          <input type="checkbox" .checked=${live(whiteboard)} @change=${toggleWhiteboard}>
          ${t("Whiteboard")}
        </label>
        <label class="start-option">
          <input type="checkbox" .checked=${live(noop)} @change=${() => this.#change({ noop: !noop })}>
          ${t("A new leader appends a no-op")}
        </label>
        <span class="faint">${!this.#use && t("Your current run is kept. Use Back to return to it.")}</span>
      </div>
    `;
    render(template, this.root);
  }
}
