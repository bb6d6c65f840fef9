// The action buttons in a lesson's text. Tracks which action is next, which is running, and which are done.

import { NEXT_ACTION_EVENT } from "../../page/shell.js";
import { t } from "../../words/translate.js";
import { createActButton, resumeLabel } from "./act_button.js";
import { firstMissing, splitAction } from "./gestures.js";

/** @import { Send, ViewModel } from "../../types/view.js" */

/** @typedef {ReturnType<typeof createActButton> & {id: string, isByItself: boolean}} Act */

export class LessonActs {
  /** @type {Act[]} the actions in the step's text, in order, excluding those in hints */
  #acts = [];
  /** @type {Act[]} the actions in the open hints */
  #offered = [];
  /**
   * The action whose gestures the learner has been asked for, and the position at which that was.
   * @type {{act: Act, branch: string, from: number, gestures: string[], rest: string}|null}
   */
  #awaited = null;
  /**
   * The button that can be pressed next, and the gesture that is asked for instead.
   * @type {{button: HTMLButtonElement, gesture?: string}|null}
   */
  #ready = null;
  #position = 0;
  /**
   * Whether the lab does the step's actions itself. It starts to only in a run in which nothing has happened yet.
   * @type {"wanted"|"started"|null}
   */
  #automatic = null;
  /**
   * Whether the actions that only set the scene start by themselves. They wait for the learner to turn to the step, to
   * press a button or to be asked its question. After a reload, the lab may not know yet which of them are done.
   */
  #setsScene = false;
  /** In a lecture, the presenter starts every action, except for one that only fills the charts. */
  #isPresented = false;
  /**
   * The IDs of the pressed actions, whether or not the room has confirmed them.
   * @type {Set<string>}
   */
  #pressed = new Set();
  /**
   * Whether the effects of the last press or answer are still to arrive. The buttons' states are out of date until
   * then.
   */
  #pending = false;
  /**
   * The button whose press is pending.
   * @type {HTMLButtonElement|null}
   */
  #sent = null;
  /**
   * Presses made while another was pending; null stands for the next action.
   * @type {(HTMLButtonElement|null)[]}
   */
  #queue = [];
  /**
   * The button of the next action, even if it has to wait.
   * @type {HTMLButtonElement|null}
   */
  #nextButton = null;
  /** Whether an action is still playing. */
  #busy = false;
  /** Beginners press the buttons in order, because they cannot know which actions depend on each other. */
  #inOrder = false;
  /** Whether the step is unfinished. If so, skipping an action shows a warning once. */
  #open = false;
  /** The ID of the last action that was pressed out of order and warned about. */
  #warned = "";
  /** @type {ReadonlySet<string>|undefined} */
  #acted;
  /**
   * The ID of the paused action. It does not count as done, and its button resumes it.
   * @type {string|null}
   */
  #paused = null;
  /**
   * The actions completed before a reload. They are stored because an action that only advances time leaves no trace in
   * the run.
   * @type {{branch: string, ids: string[]}|undefined}
   */
  #ticked = history.state?.ticked;

  /** @param {Send} send */
  constructor(send) {
    this.send = send;
    document.addEventListener(NEXT_ACTION_EVENT, () => this.#press(null));
  }

  /**
   * Press a button, or with null the next action's, once the previous press has taken effect.
   * @param {HTMLButtonElement|null} button
   */
  #press(button) {
    if (!this.#pending) (button ?? this.#nextButton)?.click();
    // A double click counts once.
    else if (button === null || (button !== this.#sent && !this.#queue.includes(button))) this.#queue.push(button);
  }

  /** Replay the queued presses, up to one that is pending in turn. */
  #flush() {
    while (!this.#pending && this.#queue.length > 0) this.#press(this.#queue.shift() ?? null);
  }

  /**
   * Replace the actions in a step's text with buttons.
   * @param {Element} text
   * @param {{id: string, begins_ms?: number|null}} step
   */
  begin(text, { id: step, begins_ms }) {
    this.#offered = [];
    this.#awaited = null;
    this.#pressed.clear();
    this.#queue = [];
    this.#acts = [...text.querySelectorAll("span.act")].map((place, number) =>
      this.#createButton(place, step, `${step}/${number}`)
    );
    this.#setsScene = false;
    this.#automatic = begins_ms === 0 ? "wanted" : null;
    if (begins_ms) setTimeout(() => this.#autoStart(), begins_ms);
  }

  /** Let the actions that only set the scene start, because the learner has just come from the step before. */
  setScene() {
    this.#setsScene = true;
  }

  /** Press the first button for learners who have not found it, so that they see what it does. */
  #autoStart() {
    const first = this.#acts[0]?.button;
    if (this.#isPresented) return;
    if (first?.isConnected && first.classList.contains("next") && this.#position === 0) first.click();
  }

  /**
   * @param {Act|undefined} act the next action
   * @param {ViewModel} vm
   */
  #pressAutomatically(act, { edge, state }) {
    // Each of the presenter's windows sends the first action, and the room does it once.
    const isOnce = this.#isPresented;
    if (this.#automatic === "wanted" && state && (isOnce || edge.position === 0)) this.#automatic = "started";
    if (this.#automatic !== "started" || !act || this.#pressed.has(act.id) || (isOnce && act !== this.#acts[0])) return;
    this.#start(act, isOnce);
  }

  /**
   * @param {Act} act
   * @param {boolean} [isOnce]
   */
  #start(act, isOnce) {
    this.#markSent(act);
    // Actions must not be sent in the middle of drawing.
    queueMicrotask(() => this.send({ type: "act", text: act.does, step: act.id.split("/")[0], id: act.id, isOnce }));
  }

  /**
   * Replace the actions in a hint with buttons.
   * @param {Element} text
   * @param {string} step
   */
  offer(text, step) {
    for (const place of text.querySelectorAll("span.act")) this.#offered.push(this.#createButton(place, step, ""));
  }

  /**
   * @param {Element} place
   * @param {string} step
   * @param {string} id
   * @returns {Act}
   */
  #createButton(place, step, id) {
    const click = () => {
      if (this.#pending) return this.#press(act.button);
      const first = id && !this.#isDone(id) ? this.#acts.find((act) => !this.#isDone(act.id)) : null;
      const skips = first && first.id !== id ? first.says : "";
      if (this.#busy) {
        this.send({ type: "toast", says: t("The last action is still running. Press again once it stops.") });
      } else if (skips && this.#inOrder) this.send({ type: "toast", says: t("First: {act}", { act: skips }) });
      else if (skips && (this.#open || this.#paused) && this.#warned !== id) {
        this.#warned = id;
        this.send({
          type: "toast",
          says: t("“{act}” comes first. To do this one anyway, press it again.", { act: skips }),
        });
      } else {
        this.#markSent(act);
        this.send({ type: "act", text: act.does, step, id });
      }
    };
    /** @type {Act} */
    const act = {
      id,
      isByItself: place.hasAttribute("data-by-itself"),
      ...createActButton(place, id !== "" && place.hasAttribute("data-by-hand"), click),
    };
    return act;
  }

  /**
   * Show a press at once, without waiting for the next animation frame.
   * @param {Act} act
   */
  #markSent({ id, button, draw }) {
    if (button === this.ready) draw({ state: "sent" });
    this.#pressed.add(id);
    this.#setsScene = true;
    this.#awaited = null;
    this.#pending = true;
    this.#sent = button;
    this.#ready = null;
  }

  /**
   * Wait for the gestures of the next action, and let the lab do the rest of it once they are made. Gestures that are
   * in effect from the start are not asked for, because the action may be one that was done before a reload.
   * @param {Act|undefined} act the next action
   * @param {ViewModel} vm
   * @param {boolean} isReady whether the action could start now
   * @returns {string|undefined} the gesture to ask for
   */
  #awaitGestures(act, { state, branch, edge, position, movedAt = 0 }, isReady) {
    if (this.#awaited?.act !== act || this.#awaited?.branch !== branch) this.#awaited = null;
    if (!act?.isByHand || !state) return undefined;
    const awaited = this.#awaited;
    if (position < edge.position) return awaited ? firstMissing(awaited.gestures, state) : undefined;
    if (awaited && !firstMissing(awaited.gestures, state)) {
      // Another page may control the same room, and only the one where the gestures were made continues.
      if (movedAt <= awaited.from) return undefined;
      const { id } = act;
      this.#markSent(act);
      // Actions must not be sent in the middle of drawing.
      queueMicrotask(() => this.send({ type: "act_by_hand", rest: awaited.rest, id, from: awaited.from }));
      return undefined;
    }
    const parts = isReady ? splitAction(act.does, state) : null;
    if (parts && firstMissing(parts.gestures, state)) {
      this.#awaited = { act, branch, from: awaited?.from ?? position, ...parts };
    }
    return this.#awaited ? firstMissing(this.#awaited.gestures, state) : undefined;
  }

  /** @param {string} id */
  #isDone(id) {
    return id !== this.#paused && Boolean(this.#acted?.has(id));
  }

  /**
   * Search the run for the actions that were completed before a reload.
   * @param {string} step
   * @param {string} branch
   */
  recall(step, branch) {
    const ticked = this.#ticked?.branch === branch ? this.#ticked.ids : [];
    const acts = this.#acts.map(({ id, does }) => ({ id, text: does, ticked: ticked.includes(id) }));
    if (acts.length > 0) this.send({ type: "recall", step, acts });
  }

  /** The number of actions pressed since the step was shown. */
  get pressed() {
    return this.#pressed.size;
  }

  /** Whether the text contains any actions. */
  get some() {
    return this.#acts.length > 0;
  }

  /** Whether any action is done. */
  get begun() {
    return this.#acts.some(({ id }) => this.#acted?.has(id));
  }

  /** Whether nothing but the lab's own presses has happened in the step, so that the learner may still be reading. */
  get isSettingScene() {
    const isOwn = (/** @type {Act} */ { id, isByItself }) => !isByItself && this.#acted?.has(id);
    return this.#setsScene && !this.#isPresented && !this.#acts.some(isOwn);
  }

  /** Whether a beginner has started the actions but not finished them. The step's conclusion depends on all of them. */
  get unfinished() {
    return this.#inOrder && this.begun && this.next !== null;
  }

  /** The labels of the finished actions. */
  get finished() {
    return this.#acts.filter(({ button }) => button.classList.contains("done")).map(({ says }) => says);
  }

  /** The button of the first action that has not been pressed, or null. */
  get left() {
    return this.#acts.find(({ id }) => !this.#acted?.has(id) && !this.#pressed.has(id))?.button ?? null;
  }

  /** The button of the paused action, or null. */
  get paused() {
    return this.#acts.find(({ id }) => id === this.#paused)?.button ?? null;
  }

  /** The button that can be pressed next, or null while the learner has to wait. */
  get ready() {
    return this.#ready?.button ?? null;
  }

  /**
   * The label of the next action, or null if all are done.
   * @returns {string|null}
   */
  get next() {
    return this.#acts.find(({ id }) => !this.#acted?.has(id))?.says ?? null;
  }

  /**
   * Show a list's actions one at a time until the step's question is asked, because a later one could give its answer
   * away. A learner who has made other moves sees them all, and can skip one that no longer works.
   * @param {ViewModel} vm
   * @param {boolean} isBeforeQuestion
   * @param {number} start the position at which the step began
   */
  hideLater({ movedAt = 0, actedAt = 0 }, isBeforeQuestion, start) {
    const hasOwnMoves = movedAt > Math.max(actedAt, start) && !this.#awaited && !this.#pending;
    const last = this.#acts.findLastIndex(({ id, button }) => this.#acted?.has(id) || button === this.#sent);
    const isRunning = last >= 0 && (this.#busy || (this.#pending && /\bplay\b/.test(this.#acts[last].does)));
    const shown = isBeforeQuestion && !hasOwnMoves ? last + (isRunning ? 1 : 2) : Infinity;
    const items = this.#acts.map(({ button }) => button.closest("li"));
    // An item with several actions appears with its first.
    for (const item of items) item?.classList.toggle("upcoming", items.indexOf(item) >= shown);
  }

  /**
   * @param {ViewModel} vm
   * @param {boolean} open whether the step is still unfinished
   * @returns {Element|null} the next action's button, if it has just become available
   */
  update(vm, open) {
    const { acted, branch, playing, rests, paused, role, held, position, showing, shown, pending } = vm;
    this.#pending = pending === true;
    if (!pending) this.#sent = null;
    // A press sends actions, which must not happen in the middle of drawing.
    if (!pending && this.#queue.length > 0) queueMicrotask(() => this.#flush());
    this.#open = open;
    this.#isPresented = Boolean(vm.inAssignment?.hasSlide);
    this.#inOrder = Boolean(shown && !shown.has("tools"));
    this.#position = position;
    if (acted?.size && acted !== this.#acted) {
      history.replaceState({ ...history.state, ticked: { branch, ids: [...acted] } }, "");
    }
    this.#acted = acted;
    this.#paused = paused ?? null;
    const mayAct = role === "control";
    const busy = playing && rests === true && !showing;
    this.#busy = busy;
    const waits = busy || held;
    const last = [...acted ?? []].at(-1);
    // Once the step is finished, skipped actions are no longer suggested.
    const from = open ? 0 : this.#acts.findLastIndex(({ id }) => this.#isDone(id)) + 1;
    const resumes = this.#acts.findIndex(({ id }) => id === paused);
    const next = resumes >= 0 ? resumes : this.#acts.findIndex(({ id }, at) => at >= from && !this.#isDone(id));
    this.#nextButton = mayAct ? this.#acts[next]?.button ?? null : null;
    const isReady = mayAct && !waits && !pending && resumes < 0;
    if (isReady && open) this.#pressAutomatically(this.#acts[next], vm);
    this.#setsScene ||= Boolean(held);
    const due = isReady && this.#setsScene && !this.#isPresented ? this.#acts[next] : undefined;
    // An action that was refused or undone is left to the learner.
    if (due?.isByItself && !this.#pressed.has(due.id)) this.#start(due);
    const gesture = this.#awaitGestures(this.#acts[next], vm, isReady);
    const before = this.#ready;
    this.#ready = null;
    this.#acts.forEach(({ id, says, does, button, isByHand, draw }, at) => {
      const done = this.#isDone(id);
      const running = showing ? showing === id : busy && id === last;
      const state = running
        ? "goes"
        : button === this.#sent
        ? "sent"
        : done
        ? "done"
        : at === next && mayAct && !waits && !pending && (vm.state || !this.#automatic)
        ? "next"
        : "";
      const asked = state === "next" ? gesture : undefined;
      if (state === "next") this.#ready = { button, gesture };
      const label = id === paused ? resumeLabel({ says, does }, vm) : says;
      const isBlocked = (waits || (this.#inOrder && at !== next)) && !done;
      draw({ state, gesture: asked, label, isDone: done, isBlocked, mayAct });
      // An action inside a sentence stays with that sentence.
      const item = button.closest("li") ??
        (isByHand || button.parentElement?.textContent?.trim() === button.textContent ? button.parentElement : null);
      item?.classList.toggle("finished", item.querySelector(".act:not(.done)") === null);
    });
    for (const { draw } of this.#offered) draw({ isBlocked: waits });
    return this.ready === before?.button && gesture === before.gesture ? null : this.ready;
  }
}
