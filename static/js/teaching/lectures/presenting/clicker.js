// Runs a lecture with a clicker, whose two buttons send PageDown and PageUp.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */
/** @import { Lab } from "../../../room/lab.js" */
/** @import { ViewModel } from "../../../types/view.js" */
/** @import { Move, Situation } from "./moves.js" */

import { ApiError } from "../../../api/client.js";
import { button } from "../../../page/buttons.js";
import { html, mount, render } from "../../../page/html.js";
import { sync } from "../../../room/actions/requests.js";
import { viewModel } from "../../../state/view_model.js";
import { t } from "../../../words/translate.js";
import { backward, forward, skip, wait } from "./moves.js";
import { stepsOf } from "./script.js";

/** A press this soon after another one is a stray double press. */
const BOUNCE_MS = 350;
/** A press this soon after an animation has ended was meant to finish it. */
const LATE_MS = 500;
/**
 * The time for which these moves are ignored after they become the next one.
 * @type {Partial<Record<Move["kind"], number>>}
 */
const DUE_MS = { close: 2000, split: 1000, outcome: 1000 };

/**
 * @typedef {object} Lecture
 * @property {() => LectureDocument} known
 * @property {() => boolean} isPresenting whether this user runs the lecture now
 * @property {import("../student/view_sharing.js").ViewSharing} sharing
 * @property {(path: string, body: Record<string, unknown>) => Promise<unknown>} post send a request to a path of the
 *   lecture
 * @property {() => void} chooseScenario
 * @property {() => Promise<boolean>} hasExamples whether any are waiting to be presented
 */

export class Clicker {
  /** A line in the presenter's lab that says what the next press does. */
  node = mount(html`<p class="clicker" hidden></p>`);
  #pressed_ms = 0;
  /** The next move, and the time since which it has been that. */
  #due = { key: "", since_ms: 0, followsAnimation: false };
  #isAnimating = false;
  /** The move whose requests were sent last, until the lecture's state shows their effect. */
  #requested = "";
  #isPosting = false;
  /** The lesson action that was started last, until it has ended. */
  #started = "";
  /** The last attempt to restore the lesson's run, unless it has succeeded. */
  #restored = "";

  /**
   * @param {Lab} lab
   * @param {Lecture} lecture
   */
  constructor(lab, lecture) {
    this.lab = lab;
    this.lecture = lecture;
    // Capture the keys, because the timeline and the logs use them when they have the focus.
    addEventListener("keydown", (event) => this.#onKey(event), true);
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.node.toggleAttribute("hidden", !this.lecture.isPresenting() || !vm.lesson);
    const { kind, says } = this.#next(vm);
    const skipping = skip(this.#situation(vm));
    const options = { look: "sm ghost", title: t("Shift+Page Down") };
    const skipButton = skipping && button(skipping.says, () => this.#press("skip"), options);
    render(html`<kbd>${t("Page Down")}</kbd><span>${says}</span>${skipButton}`, this.node);
    if (this.node.dataset.move !== kind) this.node.dataset.move = kind;
  }

  /**
   * @param {ViewModel} vm
   * @returns {Situation}
   */
  #situation(vm) {
    const { uiState, rewound } = this.lab;
    const steps = stepsOf(vm.lesson);
    const at = Math.max(0, steps.findIndex(({ id }) => id === (uiState.reading ?? uiState.needs?.step)));
    return {
      vm,
      known: this.lecture.known(),
      steps,
      at,
      isRewound: rewound?.branch === vm.branch,
      failed: this.lecture.sharing.failed,
      restored: this.#restored,
    };
  }

  /** @param {ViewModel} vm */
  #next(vm) {
    if (this.#started && !vm.pending && !vm.rests) {
      if (!vm.acted?.has(this.#started)) this.lecture.sharing.failed = this.#started;
      this.#started = "";
      this.lab.changed();
    }
    if (!vm.unexpected?.length) this.#restored = "";
    const isReady = this.lecture.sharing.isInStep && vm.connection.state === "open" && !this.#isPosting;
    const move = isReady ? forward(this.#situation(vm)) : wait();
    const key = JSON.stringify(move);
    if (key !== this.#due.key) {
      this.#due = { key, since_ms: Date.now(), followsAnimation: this.#isAnimating };
      this.#isAnimating = move.kind === "wait" && (Boolean(move.actions) || this.#isAnimating);
      if (move.kind !== "wait" && key !== this.#requested) this.#requested = "";
    }
    return key === this.#requested ? wait() : move;
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const isForward = event.key === "PageDown";
    const isModified = event.ctrlKey || event.metaKey || event.altKey;
    if (!(isForward || event.key === "PageUp") || isModified || !this.lecture.isPresenting()) return;
    const dialog = document.querySelector("dialog[open]:not(.problem-overlay)");
    const destination = /** @type {HTMLSelectElement|null|undefined} */ (dialog?.querySelector("#move-to"));
    // Other dialogs, such as Help, scroll with these keys.
    if (dialog && !destination) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.repeat || Date.now() - this.#pressed_ms < BOUNCE_MS) return;
    this.#pressed_ms = Date.now();
    if (!destination) this.#press(!isForward ? "back" : event.shiftKey ? "skip" : "forward");
    else if (!isForward) destination.closest("dialog")?.close();
    // The empty value is the sandbox, which is proposed after the last scenario. A move there can't be undone.
    else if (destination.value) destination.form?.requestSubmit();
  }

  /** @param {"forward"|"back"|"skip"} direction */
  #press(direction) {
    const { lab } = this;
    const vm = viewModel(lab.store, lab.playhead, lab.uiState, performance.now());
    const next = this.#next(vm);
    const other = direction === "back" ? backward : skip;
    const move = direction === "forward" ? next : this.lecture.sharing.isInStep ? other(this.#situation(vm)) : null;
    const isLate = direction === "forward" && this.#due.followsAnimation && !this.#isAnimating;
    if (!move || Date.now() - this.#due.since_ms < (DUE_MS[move.kind] ?? (isLate ? LATE_MS : 0))) return;
    if (move.kind === "begin") return void this.#begin(move);
    if (move.kind === "leave") this.lecture.chooseScenario();
    this.#restored = move.restores ?? this.#restored;
    for (const action of move.actions ?? []) {
      if (action.type === "act") [this.#started, this.lecture.sharing.failed] = [action.id, null];
      lab.send(action);
    }
    if (move.requests) void this.#request(move.requests);
    this.update(viewModel(lab.store, lab.playhead, lab.uiState, performance.now()));
  }

  /**
   * Leave an empty sandbox if examples are waiting, which another tab may have added just now. Otherwise make the move.
   * @param {Move} move
   */
  async #begin({ actions = [] }) {
    if (await this.lecture.hasExamples()) this.lecture.chooseScenario();
    else for (const action of actions) this.lab.send(action);
  }

  /** @param {NonNullable<Move["requests"]>} requests */
  async #request(requests) {
    [this.#requested, this.#isPosting] = [this.#due.key, true];
    try {
      for (const [path, body] of requests) await this.lecture.post(path, body);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      this.#requested = "";
      this.lab.notify({ says: error.message });
    } finally {
      // A request can fork the run. Until all frames of the new branch have arrived, its step would seem to be lost.
      sync(this.lab);
      this.#isPosting = false;
      this.lab.changed();
    }
  }
}
