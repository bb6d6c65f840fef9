// The actions in the text of a lesson, as buttons: which one is next, which one is running, which are done.

import { words } from "../../words/en_panels.js";
import { el, icon, setAttribute, setText } from "../elements.js";

/** @import { Send, ViewModel } from "../../view_types.js" */

/** The event, dispatched on the document, that presses the button of the next action. */
export const NEXT_ACTION_EVENT = "nextaction";

/** @typedef {{id: string, says: string, button: HTMLButtonElement, mark: Element, label: Element}} Act */

export class LessonActs {
  /** @type {Act[]} those of the text, in order, without those of hints */
  #acts = [];
  /** @type {Act[]} those of the hints that are open */
  #offered = [];
  #drawn = "";
  #position = 0;
  /** What was pressed, whether or not the room has confirmed it. @type {Set<string>} */
  #pressed = new Set();
  /** Whether the effects of the last press or answer are still to arrive. The buttons' states are out of date until then. */
  #pending = false;
  /** The button whose press is pending. @type {HTMLButtonElement|null} */
  #sent = null;
  /** Presses made while another was pending; null stands for the next action. @type {(HTMLButtonElement|null)[]} */
  #queue = [];
  /** The button of the next action, even if it has to wait. @type {HTMLButtonElement|null} */
  #nextButton = null;
  /** Another one is still playing. */
  #busy = false;
  /** Beginners press the buttons in order, because they cannot know which actions depend on each other. */
  #inOrder = false;
  /** Until the step has shown its point, anyone who skips a button is told so, once. */
  #open = false;
  /** What was pressed before its turn. */
  #told = "";
  /** @type {ReadonlySet<string>|undefined} */
  #acted;
  /** The one that somebody paused. It is not done, and its button lets it go on. @type {string|null} */
  #paused = null;
  /** What was ticked before the page was loaded. A button that only lets time run leaves no trace in the run. @type {{branch: string, ids: string[]}|undefined} */
  #ticked = history.state?.ticked;

  /** @param {Send} send */
  constructor(send) {
    this.send = send;
    document.addEventListener(NEXT_ACTION_EVENT, () => this.#press(null));
  }

  /** Press a button, or with null the next action's, once the previous press has taken effect. @param {HTMLButtonElement|null} button */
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
   * Makes buttons of the actions in the text of a step.
   * @param {Element} text
   * @param {{id: string, begins_ms?: number|null}} step
   */
  begin(text, { id: step, begins_ms }) {
    this.#offered = [];
    this.#pressed.clear();
    this.#queue = [];
    this.#acts = [...text.querySelectorAll("span.act")].map((place, number) => this.#dress(place, step, `${step}/${number}`));
    this.#drawn = "";
    if (begins_ms) setTimeout(() => this.#beginItself(), begins_ms);
  }

  /** Presses the first button for learners who have not found it, so that they see what it does. */
  #beginItself() {
    const first = this.#acts[0]?.button;
    if (first?.isConnected && first.classList.contains("next") && this.#position === 0) first.click();
  }

  /** Makes buttons of the actions in a hint. @param {Element} text @param {string} step */
  offer(text, step) {
    this.#offered = this.#offered.filter(({ button }) => button.isConnected);
    for (const place of text.querySelectorAll("span.act")) this.#offered.push(this.#dress(place, step, ""));
    this.#drawn = "";
  }

  /** @param {Element} place @param {string} step @param {string} id @returns {Act} */
  #dress(place, step, id) {
    const says = place.textContent ?? "";
    const does = place.getAttribute("data-do") ?? "";
    const mark = el("span", { class: "actmark" }, icon("play"));
    const label = el("span", {}, says);
    const button = el("button", { class: "act", type: "button", "data-do": does }, mark, label);
    button.addEventListener("click", () => {
      if (this.#pending) return this.#press(button);
      const first = id && !this.#isDone(id) ? this.#acts.find((act) => !this.#isDone(act.id)) : null;
      const skips = first && first.id !== id ? first.says : "";
      if (this.#busy) this.send({ type: "toast", says: words.lesson.acts.wait });
      else if (skips && this.#inOrder) this.send({ type: "toast", says: words.lesson.firstMissing(skips) });
      else if (skips && this.#open && this.#told !== id) {
        this.#told = id;
        this.send({ type: "toast", says: words.lesson.acts.skips(skips) });
      } else {
        this.#pressed.add(id);
        this.#pending = true;
        this.#sent = button;
        // Show the press at once, without waiting for the next animation frame.
        button.classList.replace("next", "sent");
        this.#drawn = "";
        this.send({ type: "act", text: does, step, id });
      }
    });
    place.replaceWith(button);
    return { id, says, button, mark, label };
  }

  /** @param {string} id */
  #isDone(id) {
    return id !== this.#paused && Boolean(this.#acted?.has(id));
  }

  /** Looks in the run for those that were done before the page was loaded. @param {string} step @param {string} branch */
  recall(step, branch) {
    const ticked = this.#ticked?.branch === branch ? this.#ticked.ids : [];
    const acts = this.#acts.map(({ id, button }) => ({ id, text: button.dataset.do ?? "", ticked: ticked.includes(id) }));
    if (acts.length > 0) this.send({ type: "recall", step, acts });
  }

  /** How many of them were pressed since the step came on show. */
  get pressed() {
    return this.#pressed.size;
  }

  /** Whether the text has any. */
  get some() {
    return this.#acts.length > 0;
  }

  /** Whether one of them was done. */
  get begun() {
    return this.#acts.some(({ id }) => this.#acted?.has(id));
  }

  /** Whether a beginner has one left. What the step comes to follows from all of them. */
  get unfinished() {
    return this.#inOrder && this.begun && this.next !== null;
  }

  /** The button of the first one that nobody has pressed; null when there is none. */
  get left() {
    return this.#acts.find(({ id }) => !this.#acted?.has(id) && !this.#pressed.has(id))?.button ?? null;
  }

  /** The button of the one that somebody paused; null when there is none. */
  get paused() {
    return this.#acts.find(({ id }) => id === this.#paused)?.button ?? null;
  }

  /** What the button of the next one says; null when all are done. @returns {string|null} */
  get next() {
    return this.#acts.find(({ id }) => !this.#acted?.has(id))?.says ?? null;
  }

  /**
   * @param {ViewModel} vm
   * @param {boolean} open whether the step is still to come to what it is about
   * @returns {Element|null} the button of the next one, when it has just become its turn
   */
  update({ acted, branch, playing, rests, paused, role, held, position, showing, shown, pending }, open) {
    this.#pending = pending === true;
    if (!pending) this.#sent = null;
    // A press sends actions, which must not happen in the middle of drawing.
    if (!pending && this.#queue.length > 0) queueMicrotask(() => this.#flush());
    this.#open = open;
    this.#inOrder = Boolean(shown && !shown.has("tools"));
    this.#position = position;
    if (acted?.size && acted !== this.#acted) history.replaceState({ ...history.state, ticked: { branch, ids: [...acted] } }, "");
    this.#acted = acted;
    this.#paused = paused ?? null;
    const mayAct = role === "control";
    const busy = playing && rests === true && !showing;
    this.#busy = busy;
    const waits = busy || held;
    const last = [...acted ?? []].at(-1);
    // what was left out on the way to the end is not offered any more
    const from = open ? 0 : this.#acts.findLastIndex(({ id }) => this.#isDone(id)) + 1;
    const resumes = this.#acts.findIndex(({ id }) => id === paused);
    const next = resumes >= 0 ? resumes : this.#acts.findIndex(({ id }, at) => at >= from && !this.#isDone(id));
    this.#nextButton = mayAct ? this.#acts[next]?.button ?? null : null;
    const key = JSON.stringify([next, resumes, last, busy, pending, mayAct, held, showing, this.#inOrder, this.#acts.map(({ id }) => acted?.has(id))]);
    if (key === this.#drawn) return null;
    this.#drawn = key;
    this.#acts.forEach(({ id, says, button, mark, label }, at) => {
      const done = this.#isDone(id);
      const goesOn = showing ? showing === id : busy && id === last;
      const state = goesOn ? "goes" : button === this.#sent ? "sent" : done ? "done" : at === next && mayAct && !waits && !pending ? "next" : "";
      button.className = `act ${state}`.trim();
      mark.replaceChildren(icon(done && !goesOn ? "check" : "play"));
      setAttribute(button, "aria-disabled", (waits || (this.#inOrder && at !== next)) && !done ? "true" : null);
      setText(label, id === paused ? words.lesson.acts.goOn(says) : says);
      setAttribute(button, "aria-label", done ? words.lesson.acts.done(says) : null);
      setAttribute(button, "title", state === "next" ? words.lesson.acts.key : done && mayAct ? words.lesson.acts.again : null);
    });
    for (const { button } of this.#offered) setAttribute(button, "aria-disabled", waits ? "true" : null);
    return this.#acts[next]?.button.matches(".next") ? this.#acts[next].button : null;
  }
}
