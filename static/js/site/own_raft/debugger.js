// The debugger below the editor. It follows the lab's playhead, and shows the handler that ran in that step.
//
// It sends the worker `trace`, with the run, the code and a `Request`. app/site/own_raft_debugger.py replies with a `View`.

/** @import { Python } from "../python.js" */
/** @import { Playhead, Remote } from "./cluster.js" */
/** @import { Trace } from "./trace.js" */

import { render } from "../../page/html.js";
import { debuggerPanel } from "./debugger_panel.js";
import { byId, editor, showFile } from "./source.js";
import { lastChange, linesOf, mainFunction, marksOf } from "./trace.js";

/**
 * A run, as the worker needs it: its code, and either the inputs of a failed test or the ID of a room.
 * @typedef {{source: string} & ({inputs: string} | {room: string})} Run
 */

/**
 * A request for a server's latest input at a step, or for the last among its first `count` that changed a `variable`.
 * @typedef {{branch: string, position: number, server?: string, variable?: string, count?: number}} Request
 */

/**
 * @typedef {object} View
 * @property {number} position
 * @property {string[]} servers
 * @property {string|null} server
 * @property {boolean} isActing whether the trace belongs to this step, and not to an earlier one
 * @property {Trace|null} trace
 * @property {number} count the number of the server's inputs up to this one
 * @property {boolean} differs whether the replay gave another answer than the run
 */

/** The time for which a trace stays while the cluster plays, so that it can be seen. */
const PLAYING_MS = 300;
/** In a lower pane, the debugger starts folded, so that the code stays usable. */
const MIN_PANE_PX = 400;

export class Debugger {
  #root = byId("debugger");
  /** @type {Run|null} */
  #run = null;
  /** @type {Remote|null} */
  #lab = null;
  /** @type {Playhead} */
  #playhead = { branch: "main", position: 0, isPlaying: false };
  /** @type {View|null} */
  #view = null;
  /**
   * The index of the current line in the trace, or null for the whole handler.
   * @type {number|null}
   */
  #cursor = null;
  /**
   * The request that waits for the one under way. Scrubbing replaces it, so the worker never falls behind.
   * @type {Request|null}
   */
  #next = null;
  /** @type {Request|null} */
  #underWay = null;
  /**
   * Whether the user has folded the panel, or undefined before their first choice.
   * @type {boolean|undefined}
   */
  #wantsFolded;
  #isFolded = false;
  #isWaiting = false;

  /** @param {() => Python} python return the current worker */
  constructor(python) {
    this.python = python;
    editor.addEventListener("edit", () => this.#drawPanel());
  }

  /**
   * Look into a run. Without a lab, show the input that it ended with.
   * @param {Run} run
   * @param {Remote|null} lab
   */
  open(run, lab) {
    this.close();
    [this.#run, this.#lab] = [run, lab];
    this.#isFolded = this.#wantsFolded ?? (editor.closest("section")?.clientHeight || Infinity) < MIN_PANE_PX;
    this.#drawPanel();
    if (!lab) this.follow({ branch: "main", position: 0, isPlaying: false });
  }

  close() {
    this.#run =
      this.#lab =
      this.#view =
      this.#next =
      this.#underWay =
        null;
    this.#playhead = { branch: "", position: 0, isPlaying: false };
    this.#draw();
  }

  /**
   * Show the step at the lab's playhead.
   * @param {Playhead} playhead
   */
  follow(playhead) {
    const { branch, position } = this.#playhead;
    this.#playhead = playhead;
    if (playhead.branch !== branch || playhead.position !== position) this.#request({});
  }

  /**
   * Hold requests back while the worker tests, and send the last one afterwards.
   * @param {boolean} isBusy
   */
  setBusy(isBusy) {
    this.#isWaiting = isBusy;
    this.#next ??= this.#underWay;
    this.#underWay = null;
    this.#send();
    this.#drawPanel();
  }

  /** @param {Partial<Request>} wanted */
  #request(wanted) {
    this.#next = { branch: this.#playhead.branch, position: this.#playhead.position, ...wanted };
    this.#send();
  }

  #send() {
    if (!this.#run || !this.#next || this.#underWay || this.#isWaiting) return;
    // Without a lab, only the trace tells whether there is anything to unfold.
    if (this.#isFolded && this.#lab) return;
    const [python, request] = [this.python(), this.#underWay = this.#next];
    this.#next = null;
    const id = python.call({ type: "trace", ...this.#run, ...request }, ({ type, text }) => {
      python.forget(id);
      if (request !== this.#underWay) return;
      const { isPlaying } = this.#playhead;
      if (type === "view" && (isPlaying || !this.#next)) this.#show(JSON.parse(text), request);
      const proceed = () => {
        if (request === this.#underWay) this.#underWay = null;
        this.#send();
      };
      if (isPlaying) setTimeout(proceed, PLAYING_MS);
      else proceed();
    });
  }

  /**
   * @param {View} view
   * @param {Request} request
   */
  #show(view, { variable }) {
    const { trace } = this.#view = view;
    this.#cursor = null;
    if (trace && variable !== undefined) {
      this.#cursor = lastChange(trace, variable, trace.lines.length);
      this.#playhead = { ...this.#playhead, position: view.position, isPlaying: false };
      this.#next = null;
      this.#lab?.show(view.position, [view.server ?? ""]);
    } else if (trace?.error && trace.lines.length > 0) this.#cursor = trace.lines.length - 1;
    this.#draw();
    // A playing cluster must not scroll the code away from someone who reads or edits it.
    if (trace && !(this.#playhead.isPlaying && editor.matches(":hover, :focus-within"))) this.#reveal();
  }

  /**
   * Scroll to the current line, or else to a function's lines.
   * @param {string} [name]
   */
  #reveal(name) {
    const trace = this.#view?.trace;
    if (!trace || trace.lines.length === 0) return;
    const isAtLine = this.#cursor !== null && !name;
    if (!this.#playhead.isPlaying) showFile("source");
    editor.reveal(
      this.#run?.source ?? "",
      isAtLine ? [trace.lines[this.#cursor ?? 0].number] : linesOf(trace, name ?? mainFunction(trace)),
    );
  }

  /** @param {number|null} cursor */
  #moveTo(cursor) {
    this.#lab?.pause();
    this.#cursor = cursor;
    this.#draw();
    this.#reveal();
  }

  /**
   * Go to the line that last changed a variable. From that line, go to the change before it.
   * @param {string} variable
   */
  #goToChange(variable) {
    const view = this.#view;
    if (!view?.trace) return;
    const found = lastChange(view.trace, variable, this.#cursor ?? view.trace.lines.length);
    if (found !== null) return this.#moveTo(found);
    this.#lab?.pause();
    const count = Math.max(1, view.count - 1);
    this.#request({ position: view.position, server: view.server ?? "", variable, count });
  }

  #draw() {
    const trace = this.#isFolded ? null : this.#view?.trace;
    editor.markRun(this.#run?.source ?? "", trace ? marksOf(trace, this.#cursor) : []);
    this.#drawPanel();
  }

  #drawPanel() {
    const view = this.#view;
    this.#root.hidden = !this.#run || (!this.#lab && !view?.trace?.lines.length);
    this.#root.classList.toggle("folded", this.#isFolded);
    const state = {
      view,
      cursor: this.#cursor,
      isFolded: this.#isFolded,
      isWaiting: this.#isWaiting,
      isEdited: this.#run !== null && editor.value !== this.#run.source,
    };
    const panel = debuggerPanel(state, {
      choose: (server) => {
        this.#lab?.pause();
        this.#request({ server });
      },
      moveTo: (cursor) => this.#moveTo(cursor),
      goToChange: (variable) => this.#goToChange(variable),
      reveal: (name) => this.#reveal(name),
      fold: () => {
        this.#isFolded = this.#wantsFolded = !this.#isFolded;
        this.#send();
        this.#draw();
      },
    });
    render(panel, this.#root);
  }
}
