// Entry point of the lab in which a puzzle is played. practice/fields/moves.js opens it in a frame, and owns its room.

import { objectionTo } from "../input/gestures.js";
import { landmark } from "../lab/main.js";
import { at } from "../page/base.js";
import { limitsOf } from "../state/view_model.js";
import { t } from "../words/translate.js";
import { openCompactLab } from "./compact_lab.js";
import { createPuzzleBar } from "./puzzle_bar.js";
import { electedAt, movesOf, scriptOf } from "./puzzle_run.js";

/**
 * @import { ServerFrame } from "../generated/frames.js"
 * @import { Preview, PuzzleHost } from "../practice/fields/moves.js"
 * @import { Action, ViewModel } from "../types/view.js"
 */

class PuzzleLab {
  #host;
  #lab;
  #bar;
  /** The end of the run that the host was last told about. */
  #reported = "";
  /**
   * The server's latest preview, and the end of the run that it is about.
   * @type {Preview & {branch: string, position: number}|null}
   */
  #preview = null;
  #isPreviewing = false;

  /** @param {PuzzleHost} host */
  constructor(host) {
    this.#host = host;
    const lab = this.#lab = openCompactLab(host.seat, [this], (frame) => this.#adapt(frame));
    lab.uiState.verbs = host.field.verbs;
    lab.uiState.setUpEnd = host.start;
    // Keys, gestures and the command palette act through `send` too, so the rules are enforced here.
    const send = lab.send;
    lab.send = (action) => {
      const allowed = this.#restrict(action);
      if (allowed) send(allowed);
    };
    const check = () => host.check(scriptOf(this.#steps, host.start));
    this.#bar = createPuzzleBar({ bar: landmark("bar"), moves: landmark("moves") }, host, lab.send, check);
    this.#bar.focus();
  }

  get #steps() {
    return this.#lab.store.stepsOf(this.#lab.playhead.branch);
  }

  /** The preview, unless the run that it is about was undone. */
  get #outcome() {
    const { store, playhead } = this.#lab;
    const preview = this.#preview;
    return preview && store.isShared(playhead.branch, preview.branch, preview.position) ? preview : null;
  }

  /**
   * Hide branches from the student, who only undoes moves.
   * @param {ServerFrame} frame
   * @returns {ServerFrame}
   */
  #adapt(frame) {
    if (frame.type === "error" && frame.code === "branches_limit") this.#host.reopen();
    return frame.type === "branches" || (frame.type === "pace" && frame.because === "violation")
      ? { ...frame, because: null }
      : frame;
  }

  /**
   * Return the action to carry out in place of the requested one, or null for none.
   * @param {Action} action
   * @returns {Action|null}
   */
  #restrict(action) {
    const { start } = this.#host;
    if (action.type === "begin_anew") return { type: "fork", position: start };
    if (action.type === "undo") {
      const last = movesOf(this.#steps, start).at(-1);
      return last ? { type: "fork", position: last.position - 1 } : null;
    }
    if (action.type === "directive") {
      const says = this.#objection(action.text);
      if (!says) return action;
      this.#lab.notify({ says, at: action.at });
      action.refused?.();
      return null;
    }
    return ["side", "projector", "compare", "rail"].includes(action.type) ? null : action;
  }

  /**
   * Return the reason why a line of script cannot be the next move, or null if it can.
   * @param {string} text
   */
  #objection(text) {
    const { uiState, playhead: { live, target } } = this.#lab;
    const isSpent = this.#countMoves() >= this.#host.field.limit;
    return objectionTo(limitsOf(uiState), text, live ? Infinity : target) ??
      (isSpent ? t("No moves left. Undo one or start again.") : null);
  }

  /** Count the moves up to the position on screen. */
  #countMoves() {
    const { live, target } = this.#lab.playhead;
    return movesOf(this.#steps, this.#host.start).filter(({ position }) => live || position <= target).length;
  }

  /**
   * Ask the server whether the goal is reached. During playback, only an interesting step is worth a request.
   * @param {ViewModel} vm
   */
  async #refreshPreview({ branch, edge: { position }, playing, steps }) {
    const { start, preview } = this.#host;
    const known = this.#outcome;
    const since = known?.position ?? start;
    if (!preview || this.#isPreviewing || known?.solved || known?.lost || position <= since) return;
    if (playing && !steps.some((step) => step.position > since && step.interesting)) return;
    this.#isPreviewing = true;
    // Without a preview, the student can still play and check. The next step tries again.
    const result = await preview(scriptOf(steps, start)).catch(() => ({ moves: 0, solved: false, lost: false }));
    this.#preview = { ...result, branch, position };
    this.#isPreviewing = false;
    if (this.#outcome && (result.solved || result.lost) && this.#lab.uiState.pace.playing) {
      this.#lab.send({ type: "pause" });
    }
    if (this.#outcome && result.lost) this.#lab.send({ type: "seek", position: electedAt(steps, start) });
    this.#lab.changed();
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const { start, hasTimers, field, report } = this.#host;
    const { state, edge, steps, branch, live, playing } = vm;
    if (!state || edge.position < this.#lab.joined) return;
    // The set-up is not part of the student's run.
    if (!live && vm.position < start) return this.#lab.send({ type: "seek", position: start });
    const inFlight = state.messages.length;
    if (!hasTimers && playing && live && inFlight === 0 && vm.position === edge.position) {
      this.#lab.send({ type: "pause" });
    }
    if (this.#reported !== `${branch} ${edge.position}`) report(scriptOf(steps, start));
    this.#reported = `${branch} ${edge.position}`;
    this.#refreshPreview(vm);
    const outcome = this.#outcome;
    // A student who steps back can make another move there.
    const isLost = outcome?.lost && vm.position >= electedAt(steps, start);
    const moves = outcome?.solved ? outcome.moves : this.#countMoves();
    const atRest = moves >= field.limit && !hasTimers ? "spent" : "idle";
    const now = outcome?.solved ? "solved" : isLost ? "lost" : playing ? "running" : inFlight > 0 ? "waiting" : atRest;
    this.#bar.update({
      moves,
      inFlight,
      state: now,
      hasBegun: edge.position > start,
      canUndo: movesOf(steps, start).length > 0,
    });
  }
}

const host = /** @type {{puzzle?: PuzzleHost}|null} */ (frameElement)?.puzzle;
if (host) new PuzzleLab(host);
else location.replace(at("/practice/puzzle"));
