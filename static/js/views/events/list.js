// The list *What happened*, below the logs or in the Why tab. Pressing a line goes to its moment.

/** @import { Send, View, ViewModel } from "../../types/view.js" */
/** @import { SentNote } from "../../generated/frames.js" */
/** @import { Line } from "./lines.js" */

import { html, mount, render, repeat } from "../../page/html.js";
import { isCompactLab, setData } from "../../page/shell.js";
import { windowIs } from "../../page/window.js";
import { unbroken } from "../../raft/commands.js";
import { mayMove } from "../../state/timing.js";
import { isVoting, mayAnnotate } from "../../state/view_model.js";
import { runSeconds, timeDecimals } from "../../raft/times.js";
import { t, tc } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { timingLink } from "../timing/link.js";
import { createLineFinder, textOf } from "./lines.js";

/** The number of lines in a page. A long run has only the pages around the playhead in the document. */
const PAGE = 50;
const FAULTS = ["crash", "pause", "cut"];

/**
 * Return whether the lab has the list. A lesson's step must ask for it.
 * @param {ViewModel} vm
 */
export const hasEventList = (vm) =>
  (!vm.lesson || Boolean(vm.listsEvents)) && !vm.verbs && !vm.viewpoint && !vm.dashboard?.hides.length &&
  !isCompactLab();

/**
 * Draw the buttons of the line that the user has pressed.
 * @param {Line} line
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawLineButtons(line, vm, send) {
  const [{ position }, isAction] = [line.step, line.kind === "action"];
  const link = (/** @type {string} */ label, /** @type {(event: MouseEvent) => void} */ act) =>
    html`<button type="button" class="cause-link" aria-label="${label} ${
      textOf(line)
    }" @click="${act}">${label}</button>`;
  const askWhy = (/** @type {MouseEvent} */ { detail: clicks }) => {
    if (vm.shown) send({ type: "show_inspector" });
    send({ type: "select", selection: { kind: "event", id: String(position), position, asksEffects: isAction } });
    send({ type: "panel", panel: "why" });
    // The answer takes the place of the list, so the keyboard needs a new one.
    if (clicks === 0) requestAnimationFrame(() => document.getElementById("to-events")?.focus());
  };
  return [link(t("Why?"), askWhy)];
}

/**
 * Draw the line of one of the author's notes.
 * @param {SentNote} note
 * @param {ViewModel} vm
 * @param {Send} send
 */
function drawNote(note, vm, send) {
  const { id, position } = note;
  const [says, isShown] = [note.says || note.question || note.targets.join(" "), id === vm.note?.id];
  return html`
    <li data-kind="note" ?data-later="${position > vm.position}" ?data-pressed="${isShown}">
      <button type="button" class="event-line" tabindex="-1" @click="${() => send({ type: "show_note", id })}">
        <span class="num">${t("Note {number}", { number: (vm.notes?.indexOf(note) ?? 0) + 1 })}</span>${" "}
        <span>${says}</span>
      </button>
      ${mayAnnotate(vm) && html`
        <button type="button" class="${isShown ? "cause-link" : "cause-link on-hover"}"
          aria-label="${tc("note", "Edit")} ${says}" @click="${() => send({ type: "edit_note", id })}">${tc(
            "note",
            "Edit",
          )}</button>
      `}
    </li>
  `;
}

/**
 * Move the focus between the lines, which together are one stop for the Tab key.
 * @param {KeyboardEvent} event
 */
function moveFocus(event) {
  const list = /** @type {HTMLElement} */ (event.currentTarget);
  const lines = /** @type {HTMLElement[]} */ ([...list.querySelectorAll(".event-line")]);
  const at = lines.findIndex((line) => line.parentElement?.contains(document.activeElement));
  const to = { ArrowUp: Math.max(0, at - 1), ArrowDown: at + 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  lines.at(to)?.focus();
}

export class EventList {
  #findLines = createLineFinder();
  /** @type {ViewModel|null} */
  #vm = null;
  /** @type {Line|null} the line that the user has pressed */
  #pressed = null;
  /** @type {Line|undefined} the newest fault, or else action, which offers to be moved without being pressed first */
  #lastFault;
  /** The number of pages on each side of the playhead's. */
  #reach = 1;
  /** @type {unknown[]} the values from which the list was drawn */
  #inputs = [];
  /** Whether the user has scrolled away from the playhead's line, to read others while the run plays. */
  #isReading = false;

  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.root = root;
    this.send = send;
    new ResizeObserver(() => this.#revealCurrent()).observe(root);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#vm = vm;
    const isWithheld = Boolean(vm.held || vm.awaitsAnswer || isVoting(vm));
    const all = isWithheld ? [] : this.#findLines(vm);
    const past = countUpTo(all, vm.position, ({ step }) => step.position);
    // A playing room is a little ahead of the screen.
    const total = vm.live || vm.hidesLater ? past : all.length;
    const page = Math.floor(past / PAGE);
    const from = Math.max(0, (page - this.#reach) * PAGE);
    const lines = all.slice(from, Math.min(total, (page + this.#reach + 1) * PAGE));
    const isPressed = (/** @type {Line} */ { step, says }) =>
      step === this.#pressed?.step && says === this.#pressed.says && step.position === vm.position;
    const [pressed, before] = [lines.find(isPressed), this.#inputs[0]];
    const current = pressed ?? all[past - 1];
    const [after, next] = [all[from - 1], all[from + lines.length]].map((line) => line?.step.position);
    const end = vm.hidesLater ? vm.position : next ?? Infinity;
    const notes = (isWithheld ? [] : vm.notes ?? []).filter(({ position }) =>
      position > (after ?? -1) && position <= end
    );
    const isPartial = !isWithheld && !vm.isLoading && vm.steps.length < (vm.steps.at(-1)?.position ?? 0);
    const repeats = lines.map(({ count, elections }) => count + (elections?.last ?? "")).join();
    const inputs = [
      current,
      pressed,
      all,
      lines.at(-1),
      from,
      total,
      repeats,
      isPartial,
      isWithheld,
      vm.role,
      vm.notes,
      notes.length,
      vm.note,
      timeDecimals(),
    ];
    if (inputs.every((input, at) => input === this.#inputs[at])) return;
    this.#inputs = inputs;
    const actions = lines.filter(({ kind, step }) => kind === "action" && step.position <= vm.position);
    this.#lastFault = actions.findLast(({ step }) => FAULTS.includes(step.action?.kind ?? "")) ?? actions.at(-1);
    const positionOf = (/** @type {Line|SentNote} */ row) => "step" in row ? row.step.position : row.position;
    const rows = [...lines, ...notes].sort((one, other) => positionOf(one) - positionOf(other));
    const draw = (/** @type {Line|SentNote} */ row) =>
      "step" in row ? this.#line(row, vm, current ?? lines[0], row === pressed) : drawNote(row, vm, this.send);
    const hint = isWithheld ? t("Answer the question first.") : t("Nothing has happened yet.");
    render(
      html`
        <h2>${tc("heading", "What happened")}</h2>
        <div class="event-lines" @scroll="${() => this.#isReading = this.#offsetOfCurrent() !== 0}">
          ${(from > 0 || isPartial) && this.#more(t("Show earlier events"), from === 0)}
          ${rows.length === 0 ? html`<p class="muted">${hint}</p>` : html`
            <ol aria-label="${tc("heading", "What happened")}" @keydown="${moveFocus}">${repeat(
              rows,
              (row) => "step" in row ? row : row.id,
              draw,
            )}</ol>
          `}
          ${from + lines.length < total && this.#more(t("Show later events"), false)}
        </div>
      `,
      this.root,
    );
    if (current !== before && !(this.#isReading && vm.playing)) this.#revealCurrent();
  }

  /**
   * @param {Line} line
   * @param {ViewModel} vm
   * @param {Line} current
   * @param {boolean} isPressed
   */
  #line(line, vm, current, isPressed) {
    const { position, time_us } = line.step;
    const isLater = position > vm.position;
    const look = isPressed || line === this.#lastFault ? "cause-link" : "cause-link on-hover";
    const press = () => {
      this.#pressed = line;
      this.send({ type: "seek", position });
    };
    return html`
      <li data-kind="${line.kind}" ?data-later="${isLater}" ?data-pressed="${isPressed}">
        <button type="button" class="event-line" tabindex="${line === current ? 0 : -1}"
          aria-current="${line === current && !isLater && "step"}" @click="${press}">
          <span class="num">${t("{seconds} s", { seconds: runSeconds(time_us) })}</span>${" "}
          <span>${unbroken(textOf(line))}${isLater && html`<span class="vh">${" "}${t("(later)")}</span>`}</span>
        </button>
        ${isPressed && drawLineButtons(line, vm, this.send)}
        ${line.kind === "action" && mayMove(vm, line.step) && timingLink(this.send, position, { look })}
      </li>
    `;
  }

  /**
   * @param {string} label
   * @param {boolean} loads whether the steps have to be requested. A viewer who joins a long run gets only its end.
   */
  #more(label, loads) {
    const show = () => {
      if (loads) return this.send({ type: "load_history" });
      this.#reach++;
      if (this.#vm) this.update(this.#vm);
    };
    return html`<button type="button" class="cause-link" @click="${show}">${label}</button>`;
  }

  /** Return how far the list has to scroll to show the playhead's line. */
  #offsetOfCurrent() {
    const [box, line] = [".event-lines", "li:has(> [tabindex='0'])"]
      .map((selector) => this.root.querySelector(selector)?.getBoundingClientRect());
    if (!box || !line) return 0;
    return Math.trunc(Math.min(line.top - box.top, Math.max(0, line.bottom - box.bottom)));
  }

  #revealCurrent() {
    this.root.querySelector(".event-lines")?.scrollBy(0, this.#offsetOfCurrent());
  }
}

/**
 * Create the list below the logs. It has the space that they leave while nothing else is open in their column.
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createEventPanel(root, send) {
  root.setAttribute("aria-label", tc("heading", "What happened"));
  const openTab = () => send({ type: "tab", tab: "why" });
  const label = t("What happened is in the Why tab");
  mount(html`<button type="button" class="cause-link in-why-tab" @click="${openTab}">${label}</button>`, root);
  const list = new EventList(root, send);
  return {
    update(vm) {
      const { folded = [], picture, full } = vm.layout ?? {};
      const hasRoom = windowIs("wide") && !vm.projector && !picture && !full && folded.includes("inspector") &&
        !folded.includes("logs");
      const isShown = vm.state && hasRoom && hasEventList(vm);
      setData(document.body, "events", isShown ? "" : null);
      if (isShown) list.update(vm);
    },
  };
}
