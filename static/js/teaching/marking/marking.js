// The view in which an instructor marks the explanations of a puzzle, one student at a time.

/** @import { ExplanationMark, MarkingSheet, MarkingStudent } from "../../generated/marking.js" */
/** @import { TypedMark } from "./sheet.js" */

import { ApiError } from "../../api/client.js";
import { button } from "../../page/buttons.js";
import { html, icon, keyed, mount, render } from "../../page/html.js";
import { fetchSheet } from "../../page/load_stylesheet.js";
import { t, tc } from "../../words/translate.js";
import { control } from "../shared/fields.js";
import { muted } from "../shared/templates.js";
import { RunFrames } from "./runs.js";
import { MarkSaver } from "./saving.js";
import { markFields, POINTS_FIELD, pointsIn, workView } from "./sheet.js";

/**
 * @typedef {object} MarkingOptions
 * @property {string} title
 * @property {string} name identifies the assignment in the browser's storage, which keeps marks until they're saved
 * @property {MarkingStudent[]} students at least one
 * @property {(id: string) => Promise<MarkingSheet>} load
 * @property {(id: string, mark: ExplanationMark) => Promise<unknown>} save
 * @property {string} [first] the student to start with, instead of the first unmarked one
 * @property {(id: string) => unknown} [onStudent] called when another student is shown
 * @property {() => unknown} onDone called when the user leaves the view, after their marks have been sent
 */

/** The students whose sheets and runs are loaded in advance, relative to the current one and in that order. */
const NEIGHBORS = [1, 2, -1];
/** @type {Record<string, number>} */
const STEPS = { PageDown: 1, PageUp: -1 };

/** Without a mouse, the focus would open a keyboard on the screen, which covers the student's work. */
const canHover = () => matchMedia("(hover: hover)").matches;

let styles = /** @type {Promise<void>|undefined} */ (undefined);

/**
 * Show the marking view at the end of a container. Return a function that removes it.
 * @param {Element} container
 * @param {MarkingOptions} options
 */
export function openMarking(container, options) {
  const view = new MarkingView(container, options);
  return () => view.close();
}

class MarkingView {
  #options;
  #root;
  #saver;
  #runs = new RunFrames((event) => this.#onKey(event));
  #listeners = new AbortController();
  #index = 0;
  /** @type {Map<string, Promise<void>>} */
  #requests = new Map();
  /** @type {Map<string, MarkingSheet|ApiError>} */
  #sheets = new Map();
  /** @type {Map<string, TypedMark>} */
  #typed = new Map();
  #unmarked;

  /**
   * @param {Element} container
   * @param {MarkingOptions} options
   */
  constructor(container, options) {
    const { name, students, save, first } = this.#options = options;
    this.#root = mount(
      html`<section class="marking" aria-label="${tc("marking", "Marking")}" hidden></section>`,
      container,
    );
    this.#saver = new MarkSaver(name, students.map(({ id }) => id), save, () => this.#draw());
    this.#unmarked = new Set(students.filter((each) => each.is_unmarked).map(({ id }) => id));
    for (const [id, mark] of this.#saver.unsaved) {
      this.#typed.set(id, typedMark(mark));
      if (mark.points !== null) this.#unmarked.delete(id);
    }
    const { signal } = this.#listeners;
    addEventListener("keydown", (event) => this.#onKey(event), { signal });
    addEventListener("beforeunload", (event) => this.#saver.error && event.preventDefault(), { signal });
    document.addEventListener("visibilitychange", () => this.#saver.flush(), { signal });
    const wanted = students.findIndex(({ id }) => id === first);
    this.#index = Math.max(0, wanted >= 0 ? wanted : students.findIndex(({ id }) => this.#unmarked.has(id)));
    void (styles ??= fetchSheet("marking")).then(() => {
      this.#root.hidden = false;
      return this.#show(this.#index);
    });
  }

  close() {
    this.#listeners.abort();
    this.#root.remove();
    return this.#saver.flush();
  }

  get #student() {
    return this.#options.students[this.#index];
  }

  get #sheet() {
    const sheet = this.#sheets.get(this.#student.id);
    return sheet instanceof ApiError ? undefined : sheet;
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const isEnter = event.key === "Enter" && /** @type {Element} */ (event.target).id === POINTS_FIELD;
    const step = isEnter ? (event.shiftKey ? -1 : 1) : STEPS[event.key];
    if (!this.#root.isConnected) return void this.close();
    if (!step || event.isComposing || event.ctrlKey || event.metaKey || document.querySelector("dialog[open]")) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    this.#go(this.#index + step, true);
  }

  get #hasInvalidPoints() {
    const [sheet, typed] = [this.#sheet, this.#typed.get(this.#student.id)];
    return Boolean(sheet && typed && Number.isNaN(pointsIn(typed, sheet.maximum)));
  }

  /** Return whether the typed points are valid. If they aren't, return the focus to them. */
  #mayLeave() {
    if (!this.#hasInvalidPoints) return true;
    this.#draw();
    this.#focusMark();
    return false;
  }

  /**
   * @param {number} index
   * @param {boolean} [movesFocus]
   */
  #go(index, movesFocus = canHover()) {
    if (!this.#options.students[index] || !this.#mayLeave()) return;
    void this.#saver.flush();
    void this.#show(index, movesFocus);
  }

  /**
   * @param {number} index
   * @param {boolean} [movesFocus]
   */
  async #show(index, movesFocus = canHover()) {
    this.#index = index;
    const { students, onStudent } = this.#options;
    const [student, neighbors] = [students[index], NEIGHBORS.flatMap((by) => students[index + by] ?? [])];
    const kept = [student, ...neighbors].map(({ id }) => id);
    for (const id of this.#requests.keys()) {
      if (kept.includes(id) && !(this.#sheets.get(id) instanceof ApiError)) continue;
      this.#requests.delete(id);
      this.#sheets.delete(id);
    }
    this.#runs.show(student.id, kept);
    onStudent?.(student.id);
    this.#draw();
    for (const each of [student, ...neighbors]) {
      await this.#load(each.id);
      if (this.#student !== student || this.#listeners.signal.aborted) return;
      const sheet = this.#sheets.get(each.id);
      if (sheet && !(sheet instanceof ApiError) && sheet.recording) {
        this.#runs.load(each, sheet.recording, { position: sheet.solved_at });
      }
      if (each !== student) continue;
      this.#draw();
      if (movesFocus) this.#focusMark();
    }
  }

  /** @param {string} id */
  #load(id) {
    const request = this.#requests.get(id) ?? this.#options.load(id).then((sheet) => {
      this.#sheets.set(id, sheet);
      if (!this.#typed.has(id)) this.#typed.set(id, typedMark(sheet.mark));
    }, (error) => {
      if (!(error instanceof ApiError)) throw error;
      this.#sheets.set(id, error);
    });
    this.#requests.set(id, request);
    return request;
  }

  #focusMark() {
    const first = this.#root.querySelector(".marking-mark :is(input, textarea)");
    if (first instanceof HTMLElement) first.focus({ preventScroll: true });
    if (first instanceof HTMLInputElement) first.select();
  }

  /**
   * @param {MarkingSheet} sheet
   * @param {TypedMark} typed
   */
  #edit({ maximum, may_mark, notes }, typed) {
    const [{ id }, typedPoints] = [this.#student, pointsIn(typed, maximum)];
    // On the way to an invalid 55, the field had a 5, which must not stay as the mark.
    const points = Number.isNaN(typedPoints) ? null : typedPoints;
    this.#saver.change(id, { points, comment: typed.comment });
    if (points === null && may_mark && maximum > 0 && notes.length > 0) this.#unmarked.add(id);
    else this.#unmarked.delete(id);
    this.#draw();
  }

  async #finish() {
    if (!this.#mayLeave()) return;
    await this.#saver.flush();
    // The grades would lack a mark. But if the assignment is gone, there is nothing to wait for.
    if (this.#saver.error && this.#saver.error.status !== 404) return;
    await this.close();
    this.#options.onDone();
  }

  #drawHeader() {
    const { title, students } = this.#options;
    const index = this.#index;
    const open = students.flatMap(({ id }, at) => this.#unmarked.has(id) && at !== index ? at : []);
    const chosen = { index: String(index) };
    const menu = control(chosen, "index", {
      id: "marking-student",
      "aria-label": t("Student"),
      choices: students.map(({ id, name }, at) => [
        String(at),
        this.#unmarked.has(id) ? t("{name} (not marked)", { name }) : name,
      ]),
      onInput: () => this.#go(Number(chosen.index), false),
    });
    /** @param {unknown} label @param {number} to @param {Record<string, unknown>} [more] */
    const move = (label, to, more) =>
      button(label, () => this.#go(to), { "aria-disabled": !students[to] && "true", ...more });
    const count = this.#unmarked.size;
    return html`
      <header class="marking-head">
        <div class="marking-title">
          <h2>${title}</h2>
          <p class="muted">${count > 0 ? t("{count} still to mark", { count }) : t("Nothing left to mark")}</p>
        </div>
        ${menu}
        <div class="marking-moves">
          ${move(tc("marking", "Previous"), index - 1, {
            icon: "chevl",
            title: t("Page Up"),
            "aria-keyshortcuts": "PageUp",
          })}
          ${move(html`${tc("marking", "Next")}${icon("chevr")}`, index + 1, {
            title: t("Page Down"),
            "aria-keyshortcuts": "PageDown",
          })}
          ${move(t("Next unmarked"), open.find((at) => at > index) ?? open[0] ?? -1)}
          ${button(tc("marking", "Done"), () => this.#finish(), { look: count === 0 && "primary" })}
        </div>
      </header>
    `;
  }

  #drawStatus() {
    const { error, unsaved } = this.#saver;
    if (error) {
      const says = t("Not saved yet, but this browser keeps your marks. {reason}", { reason: error.fullMessage });
      return html`<p class="field-h status-failed" role="alert">${says}</p>`;
    }
    const saving = unsaved.size > 0 ? t("Saving…") : t("All marks are saved.");
    return html`
      <p class="field-h marking-status">
        <span>${this.#hasInvalidPoints ? t("These points aren't saved.") : saving}</span>${" "}
        <span class="marking-keys">${t("Page Down goes to the next student, and Page Up goes back.")}</span>
      </p>
    `;
  }

  #draw() {
    const { id, name } = this.#student;
    const [sheet, found, typed] = [this.#sheet, this.#sheets.get(id), this.#typed.get(id)];
    const place = t("{number} of {count}", { number: this.#index + 1, count: this.#options.students.length });
    const retry = () => this.#show(this.#index);
    const work = sheet
      ? workView(sheet, (moment) => {
        this.#runs.goTo(moment);
        this.#runs.node.scrollIntoView({ block: "nearest" });
      })
      : found instanceof ApiError
      ? html`<p class="status-failed" role="alert">${found.fullMessage}</p>${button(t("Try again"), retry)}`
      : muted(t("Loading…"));
    render(
      html`
        ${this.#drawHeader()}
        <div class="marking-work">
          <h3 class="marking-name" aria-live="polite" aria-atomic="true">${name}${" "}<span class="faint num">${place}</span></h3>
          ${keyed(id, html`<div class="marking-sheet">${work}</div>`)}
        </div>
        <div class="marking-mark">
          ${sheet && typed && keyed(id, markFields(sheet, typed, () => this.#edit(sheet, typed)))}
          ${this.#drawStatus()}
        </div>
        ${this.#runs.node}
      `,
      this.#root,
    );
  }
}

/**
 * @param {ExplanationMark} mark
 * @returns {TypedMark}
 */
const typedMark = ({ points, comment }) => ({ points: String(points ?? ""), comment });
