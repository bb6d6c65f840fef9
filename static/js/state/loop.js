// The render loop. It draws immediately after a change, on every frame while scrubbing, and during playback only when there is something
// new to see. Between draws, browser animations move the messages and the playhead.

/** @import { Step } from "../generated/state.js" */
/** @import { View, ViewModel } from "../types/view.js" */
/** @import { Lab } from "../room/lab.js" */

import { shownCause } from "./answers.js";
import { AHEAD_US } from "./playhead.js";
import { isElectionImminent } from "../raft/timers.js";
import { viewModel } from "./view_model.js";

/** Maximum duration counted for one frame. Longer gaps occur in background tabs. */
const MAX_FRAME_MS = 250;
/** Redraw interval for timers and the clock while nothing happens. It is shorter at high playback speeds. */
const QUIET_MS = 250;
const QUIET_AT_SPEED_MS = 100;
/** Redraw interval while an election is imminent, when users watch the timers. */
const ELECTION_MS = 40;
/** Minimum interval between draws. Steps that are closer together share a draw. */
const MIN_INTERVAL_MS = 40;
/** A draw that is due within this time happens now. */
const SOON_MS = 2;

/**
 * Return whether a step only sends or delivers messages, which are animated without a redraw.
 * @param {Step} step
 */
const isQuiet = ({ events }) => events.every(({ kind }) => kind === "MessageSent" || kind === "MessageDelivered");

/**
 * Update a view. Errors are reported without affecting the other views.
 * @param {View} view
 * @param {ViewModel} vm
 */
function updateView(view, vm) {
  try {
    return view.update(vm) === true;
  } catch (error) {
    reportError(error);
    return false;
  }
}

/**
 * Clear the selection and its explanation if it names a server that the cluster on screen lacks, as after a rewind.
 * @param {Lab} lab
 */
function forgetAbsentSelection({ store, playhead, uiState }) {
  const { selection } = uiState;
  const state = selection && store.stateAt(playhead.branch, playhead.position);
  // An answer about a server may show a moment before it was added.
  if (!selection || !state || shownCause(uiState, playhead)) return;
  const ids = selection.kind === "entry"
    ? [selection.server]
    : ["server", "link"].includes(selection.kind)
    ? selection.id.split("-")
    : [];
  if (ids.some((id) => !state.servers[id])) Object.assign(uiState, { selection: null, why: null });
}

export class Loop {
  #frameRequest = 0;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  /** The page clock time up to which the playhead has been advanced. */
  #moved_ms = 0;
  #drawn = { ms: 0, position: -1, time_us: -1, ahead_us: -1, rate: 0 };
  #dirty = true;
  /** The current redraw interval for timers and the clock, at 1× speed. */
  #interval_ms = QUIET_MS;
  /**
   * Views that requested the next frame.
   * @type {View[]}
   */
  #animating = [];

  /**
   * @param {Lab} lab
   * @param {View[]} views
   */
  constructor(lab, views) {
    this.lab = lab;
    this.views = views;
  }

  /** Request a redraw after a visible change. */
  changed() {
    this.#dirty = true;
    this.#request();
  }

  /** Schedule a draw for newly received steps. */
  grown() {
    this.#schedule(performance.now());
  }

  /** Advance the playhead to the current time, so that the next action applies to what is on screen. */
  catchUp() {
    if (this.lab.playhead.rate > 0) this.#advance(performance.now());
  }

  #request() {
    if (this.#frameRequest) return;
    clearTimeout(this.#timer);
    // Avoid a jump when playback resumes.
    if (!this.lab.playhead.moving(this.lab.uiState.pace)) this.#moved_ms = performance.now();
    this.#frameRequest = requestAnimationFrame((now_ms) => this.#frame(now_ms));
  }

  /** @param {number} now_ms */
  #advance(now_ms) {
    const { playhead, uiState, store } = this.lab;
    const passed_ms = Math.max(0, Math.min(now_ms - this.#moved_ms, MAX_FRAME_MS));
    this.#moved_ms = Math.max(this.#moved_ms, now_ms);
    if (uiState.pace.playing) {
      const from_us = playhead.edge.time_us;
      const to_us = playhead.pacing(uiState.pace).timeAfter(from_us, passed_ms * 1000);
      store.advanceQuietTime(playhead.branch, to_us - from_us);
    }
    playhead.advance(passed_ms * 1000, uiState.pace);
  }

  /** @param {number} now_ms */
  #frame(now_ms) {
    this.#frameRequest = 0;
    const { lab } = this;
    this.#advance(now_ms);
    if (lab.resumeAtEdge && lab.playhead.live) {
      lab.resumeAtEdge = false;
      lab.send({ type: "play" });
    }
    if (this.#dirty || this.#isDue(now_ms)) this.#draw(now_ms);
    else this.#drawAnimating(now_ms);
    this.#schedule(now_ms);
  }

  /**
   * Return whether a redraw is due.
   * @param {number} now_ms
   */
  #isDue(now_ms) {
    const { position, time_us, rate } = this.lab.playhead;
    const drawn = this.#drawn;
    if (rate === 0) return position !== drawn.position || time_us !== drawn.time_us;
    return this.#left(now_ms) <= SOON_MS;
  }

  /** @param {number} now_ms */
  #draw(now_ms) {
    const { playhead, uiState } = this.lab;
    this.#dirty = false;
    const { position, time_us, rate, edge } = playhead;
    this.#drawn = { ms: now_ms, position, time_us, ahead_us: Math.min(edge.time_us, time_us + AHEAD_US * rate), rate };
    uiState.seen = Math.max(uiState.seen, playhead.live ? playhead.edge.position : playhead.position);
    forgetAbsentSelection(this.lab);
    const vm = viewModel(this.lab.store, playhead, uiState, this.#moved_ms);
    this.#interval_ms = vm.state && !uiState.calm && isElectionImminent(vm.state, time_us) ? ELECTION_MS : QUIET_MS;
    this.#animating = this.views.filter((view) => updateView(view, vm));
  }

  /** @param {number} now_ms */
  #drawAnimating(now_ms) {
    if (this.#animating.length === 0) return;
    const vm = viewModel(this.lab.store, this.lab.playhead, this.lab.uiState, now_ms);
    this.#animating = this.#animating.filter((view) => updateView(view, vm));
  }

  /**
   * Schedule the next draw.
   * @param {number} now_ms
   */
  #schedule(now_ms) {
    if (this.#frameRequest) return;
    clearTimeout(this.#timer);
    const left_ms = this.#dirty || this.#animating.length > 0 ? 0 : this.#left(now_ms);
    if (left_ms <= SOON_MS) this.#request();
    else if (left_ms < Infinity) this.#timer = setTimeout(() => this.#schedule(performance.now()), Math.ceil(left_ms));
  }

  /**
   * Return the number of milliseconds until the next draw is due.
   * @param {number} now_ms
   */
  #left(now_ms) {
    const { playhead, uiState } = this.lab;
    if (!playhead.moving(uiState.pace)) return Infinity;
    if (playhead.rate === 0) return this.#isStarved() ? Infinity : 0;
    const since_ms = now_ms - this.#drawn.ms;
    // The animations run at the rate of the last draw.
    if (uiState.pace.auto && playhead.rate !== this.#drawn.rate) return MIN_INTERVAL_MS - since_ms;
    const interval_ms = this.#interval_ms;
    const quiet_ms = Math.min(interval_ms, Math.max(QUIET_AT_SPEED_MS, interval_ms / Math.max(1, playhead.rate)));
    return Math.max(MIN_INTERVAL_MS - since_ms, Math.min(quiet_ms - since_ms, this.#untilStep(now_ms)));
  }

  /** Return whether playback has shown everything received and is waiting for the server. */
  #isStarved() {
    const { playhead, uiState, store } = this.lab;
    const { edge, live, time_us, position } = playhead;
    return live && uiState.pace.playing && !store.isQuiet(playhead.branch) && time_us >= edge.time_us &&
      position >= edge.position && position === this.#drawn.position;
  }

  /** @param {number} now_ms */
  #untilStep(now_ms) {
    const { rate, time_us, steadyUntil_us } = this.lab.playhead;
    const next_us = Math.min(this.#nextToShow()?.time_us ?? Infinity, steadyUntil_us);
    return (next_us - time_us) / rate / 1000 - (now_ms - this.#moved_ms);
  }

  /** Return the next step that needs a draw of its own. */
  #nextToShow() {
    const { playhead, store, uiState } = this.lab;
    const canSkip = !uiState.calm && this.#animating.length === 0;
    const { ahead_us } = this.#drawn;
    for (let position = this.#drawn.position + 1;; position++) {
      const step = store.stepAt(playhead.branch, position);
      if (!step || !canSkip || step.time_us > ahead_us || !isQuiet(step)) return step;
    }
  }
}
