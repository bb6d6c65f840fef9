// The timeline's axis: the visible range of simulated time, and conversion between times and pixels.

import { seconds } from "../../words/numbers.js";

const MIN_SPAN_US = 4_000;
const ZOOM_STEP = 1.0016; // zoom factor per pixel of wheel movement
const GROW_MS = 300; // duration of the expansion animation

export class Axis {
  width = 1;
  from_us = 0;
  to_us = 2_000_000;
  /** The time at which the run begins. An excerpt of a real cluster's record begins after 0. */
  #start_us = 0;
  #reach_us = 2_000_000;
  /** The target of `#reach_us` during an expansion. */
  #target_us = 2_000_000;
  /** The reach and the real time at the start of the expansion. */
  #from = { reach_us: 2_000_000, ms: 0 };
  /** Whether the whole run is visible. If so, the view expands with the run. */
  #whole = true;
  /** Incremented whenever the visible range or the width changes. */
  changes = 0;

  get span_us() {
    return this.to_us - this.from_us;
  }

  get isWhole() {
    return this.#whole;
  }

  /** Whether the axis is still expanding. */
  get isGrowing() {
    return this.#reach_us !== this.#target_us;
  }

  /**
   * @param {number} time_us
   * @returns {number} pixels from the left
   */
  x(time_us) {
    return (time_us - this.from_us) / this.span_us * this.width;
  }

  /**
   * @param {number} x
   * @returns {number}
   */
  time(x) {
    return this.from_us + x / this.width * this.span_us;
  }

  /** @param {number} width */
  resize(width) {
    if (width === this.width || width <= 0) return;
    this.width = width;
    this.changes++;
  }

  /**
   * Expand the axis to include the live edge. A zoomed view that was following the edge pages forward.
   * @param {number} edge_us
   * @param {boolean} live
   * @param {boolean} animate whether to animate the expansion
   * @param {number} [now_ms]
   * @param {number} [live_us] the edge of the branch on show, if another branch is longer
   */
  grow(edge_us, live, animate, now_ms = 0, live_us = edge_us) {
    const target_us = axisReach(edge_us, this.#target_us);
    if (target_us !== this.#target_us) this.#from = { reach_us: this.#reach_us, ms: now_ms };
    this.#target_us = target_us;
    if (this.isGrowing) {
      const part = (now_ms - this.#from.ms) / GROW_MS;
      const there = !animate || part >= 1 || target_us < this.#reach_us || edge_us > this.#reach_us;
      this.#reach_us = there ? target_us : target_us - (target_us - this.#from.reach_us) * (1 - part) ** 3;
      if (this.#whole) this.#view(0, this.#reach_us);
    }
    if (this.#whole || !live || live_us <= this.to_us || live_us - this.to_us > this.span_us) return;
    this.#view(live_us - this.span_us * .6, live_us + this.span_us * .4);
  }

  /**
   * End the axis just after a recording that will not grow, however short it is.
   * @param {number} end_us
   * @param {number} [start_us]
   */
  fit(end_us, start_us = 0) {
    const reach_us = start_us + Math.max(MIN_SPAN_US, (end_us - start_us) * 1.05);
    if (reach_us === this.#reach_us) return;
    this.#start_us = start_us;
    this.#reach_us = this.#target_us = reach_us;
    this.#view(0, reach_us);
  }

  /**
   * @param {number} x the pointer position
   * @param {number} pixels the wheel movement; positive zooms out
   */
  zoom(x, pixels) {
    const at = this.time(x);
    const span = Math.max(MIN_SPAN_US, Math.min(this.#reach_us - this.#start_us, this.span_us * ZOOM_STEP ** pixels));
    const from = at - x / this.width * span;
    this.#view(from, from + span);
  }

  /** @param {number} pixels */
  pan(pixels) {
    const by = pixels / this.width * this.span_us;
    this.#view(this.from_us + by, this.to_us + by);
  }

  /**
   * @param {number} from_us
   * @param {number} to_us
   */
  show(from_us, to_us) {
    this.#view(from_us, to_us);
  }

  showWhole() {
    this.#view(0, this.#reach_us);
  }

  /**
   * Scroll a time into view.
   * @param {number} time_us
   */
  reveal(time_us) {
    if (time_us >= this.from_us && time_us <= this.to_us) return;
    this.#view(time_us - this.span_us / 2, time_us + this.span_us / 2);
  }

  /**
   * @param {number} from_us
   * @param {number} to_us
   */
  #view(from_us, to_us) {
    const length_us = this.#reach_us - this.#start_us;
    const span = Math.min(to_us - from_us, length_us);
    const from = Math.max(this.#start_us, Math.min(this.#reach_us - span, from_us));
    if (from === this.from_us && from + span === this.to_us) return;
    this.from_us = from;
    this.to_us = from + span;
    this.#whole = span >= length_us;
    this.changes++;
  }
}

/**
 * Return the end of the axis. It moves ahead of the live edge in jumps, so that the scale is stable during playback.
 * @param {number} edge_us
 * @param {number} reach_us the current end
 */
export function axisReach(edge_us, reach_us) {
  const least = 2_000_000;
  if (edge_us <= reach_us * .97 && reach_us <= Math.max(least, edge_us * 3)) return Math.max(least, reach_us);
  return Math.max(least, edge_us * 1.18);
}

const STEPS = [1, 2, 5];

/**
 * Return a round interval between ruler marks, in microseconds.
 * @param {number} span_us
 * @param {number} marks the approximate number of marks that fit
 */
export function rulerStep(span_us, marks) {
  const least = Math.max(1, span_us / Math.max(1, marks));
  for (let power = 1;; power *= 10) {
    for (const step of STEPS) if (step * power >= least) return step * power;
  }
}

/**
 * Format a ruler label with as many decimals as the interval requires.
 * @param {number} time_us
 * @param {number} step_us
 */
export function rulerText(time_us, step_us) {
  const decimals = Math.max(0, Math.min(6, 6 - Math.floor(Math.log10(step_us) + 1e-9)));
  return seconds(time_us, decimals);
}
