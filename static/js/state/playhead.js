// The playhead: the branch and simulated time on screen, advanced by real time.
// A live viewer trails the server by about a tenth of a second, so that motion stays smooth between frames. In the past, the playhead
// replays locally until it reaches the live edge. Its rate is constant between changes, so animations can extrapolate from it.

/** @import { Pace } from "./pacing.js" */

import { Pacing, speedAfter } from "./pacing.js";

/** The delay of a live viewer behind the server, in real microseconds. */
export const TRAIL_US = 130_000;
/** The look-ahead for message animations, in real time. It must extend past the next update. */
export const AHEAD_US = 290_000;
/** A viewer that is further behind than this, such as a background tab, jumps ahead. */
const JUMP_US = 2_500_000;
/** After a pause, the playhead reaches the edge in about this time. */
const RUN_OUT_US = 180_000;
const GLIDE_US = 260_000;
const FRAME_US = 16_667;
/** Rate corrections for a live viewer: a fraction for small drift, and a factor when it is far behind. */
const CORRECTION = 0.12;
const CATCH_UP_FACTOR = 3;
/** Correction starts when the drift exceeds the first fraction of `TRAIL_US`, and stops below the second. */
const MAX_DRIFT = 0.5;
const SETTLED_DRIFT = 0.1;
/** The multiple of `TRAIL_US` beyond which a viewer counts as far behind. */
const FAR_BEHIND = 3;
/** Pauses before and after a replayed segment. */
const LEAD_IN_US = 600_000;
const LEAD_OUT_US = 1_200_000;
/** The pause after an instant step on the way to a position, and the limit of all those pauses together. */
const [INSTANT_US, ALL_INSTANTS_US] = [600_000, 4_000_000];

/**
 * The queries that the playhead makes on the history.
 * @typedef {object} Track
 * @property {(branch: string) => {position: number, time_us: number}} edge
 * @property {(branch: string, time_us: number) => number} positionAt
 * @property {(branch: string, position: number) => number|null} timeOf
 * @property {import("./pacing.js").Steps["stepAt"]} stepAt
 */

/**
 * A segment of the past that is being replayed. Afterwards, the playhead returns to `back`.
 * @typedef {object} Showing
 * @property {string} what
 * @property {number} to
 * @property {{position: number, live: boolean}} back
 * @property {number} waits_us the remaining pause before playback continues
 */

export class Playhead {
  branch = "main";
  time_us = 0;
  position = 0;
  /** Whether the playhead is at the live edge rather than in the past. */
  live = true;
  /** Whether received steps are being replayed. Only true in the past. */
  replaying = false;
  /** Whether the playhead is behind the edge only because a menu was opened, and not because the user went back. */
  isHeldBack = false;
  /** Simulated time per real time during playback; 0 while paused or scrubbing. */
  rate = 0;
  /** The simulated time at which the pace may change next. */
  steadyUntil_us = Infinity;
  /** The simulated time at which playback was last paused. */
  #paused_us = 0;
  /** Whether the live playhead was still behind the edge after the last advance. */
  #underWay = false;
  /** The speed factor that corrects drift from the trailing distance. */
  #correction = 1;
  /**
   * @type {{from_us: number, to_us: number, position: number, done_us: number, length_us: number, live: boolean}|null}
   */
  #glide = null;
  /** @type {Showing|null} */
  #showing = null;
  /**
   * The positions at which a replay is still to pause. It ends at the last.
   * @type {{positions: number[], pause_us: number, waits_us: number}|null}
   */
  #way = null;

  /** @param {Track} track */
  constructor(track) {
    this.track = track;
  }

  /** The position that stepping counts from: the destination of the current glide, if there is one. */
  get target() {
    return this.#glide?.position ?? this.position;
  }

  get edge() {
    return this.track.edge(this.branch);
  }

  /**
   * Advance by the real time elapsed since the last call, at the rate that call set.
   * @param {number} passed_us
   * @param {Pace} pace
   * @returns {boolean} whether anything moved
   */
  advance(passed_us, pace) {
    const { position, time_us, live } = this;
    if (live ? !pace.playing : !this.replaying) this.#paused_us = live ? this.edge.time_us : time_us;
    if (this.#glide) this.#glideOn(passed_us);
    else if (this.live) this.#follow(passed_us, pace);
    else if (this.replaying && this.#showing) this.#showOn(this.#showing, passed_us, pace);
    else if (this.replaying && this.#way) this.#playOn(this.#way, passed_us, pace);
    else if (this.replaying) this.#replay(passed_us, pace);
    else this.rate = 0;
    return position !== this.position || time_us !== this.time_us || live !== this.live;
  }

  /**
   * Return the conversion between real and simulated time on this branch.
   * @param {Pace} pace
   */
  pacing(pace) {
    return new Pacing(this.track, this.branch, pace, this.#paused_us);
  }

  /**
   * Set the rate for the current time.
   * @param {Pacing} pacing
   * @param {number} [factor]
   */
  #setRate(pacing, factor = 1) {
    const { speed, until_us } = pacing.stretchAt(this.time_us);
    this.rate = factor * speed;
    this.steadyUntil_us = until_us;
  }

  /**
   * Return whether the playhead can move without further frames from the server.
   * @param {Pace} pace
   */
  moving(pace) {
    if (this.#glide || this.replaying) return true;
    return this.live && (pace.playing || this.time_us < this.edge.time_us || this.position < this.edge.position);
  }

  /**
   * @param {number} passed_us
   * @param {Pace} pace
   */
  #follow(passed_us, pace) {
    const { edge } = this;
    const pacing = this.pacing(pace);
    const behind = pacing.realBetween(this.time_us, edge.time_us, JUMP_US);
    if (behind <= 0 || behind > JUMP_US) {
      this.rate = 0;
      this.#underWay = false;
      const trail = pace.playing && behind > 0 ? TRAIL_US * this.#speedAt(edge.position, pace) : 0;
      return this.#place(Math.max(edge.time_us - trail, Math.min(this.time_us, edge.time_us)), edge);
    }
    // Time spent waiting for the server is not made up.
    if (!this.#underWay) passed_us = Math.min(passed_us, FRAME_US);
    if (this.rate === 0) this.#correct(behind);
    const next = pace.playing ? this.#timeAfter(passed_us, pace, this.#correction) : this.#runOut(passed_us, pace);
    this.#place(Math.min(next, edge.time_us), edge);
    const left = pacing.realBetween(this.time_us, edge.time_us, JUMP_US);
    this.#underWay = left > 0;
    if (pace.playing && left > 0) this.#setRate(pacing, this.#correct(left));
    else this.rate = 0;
  }

  /**
   * @param {number} position
   * @param {Pace} pace
   */
  #speedAt(position, pace) {
    return pace.auto ? speedAfter(pace, this.track.stepAt(this.branch, position)) : pace.speed;
  }

  /**
   * Return the time after some playback. A fixed speed that has just changed applies only from now on.
   * @param {number} passed_us
   * @param {Pace} pace
   * @param {number} [factor]
   */
  #timeAfter(passed_us, pace, factor = 1) {
    if (!pace.auto && this.rate > 0) return this.time_us + passed_us * this.rate;
    return this.pacing(pace).timeAfter(this.time_us, passed_us * factor);
  }

  /**
   * Return the next time on the way to the edge after a pause.
   * @param {number} passed_us
   * @param {Pace} pace
   */
  #runOut(passed_us, pace) {
    const { edge } = this;
    const rate = this.rate || this.#correction * this.#speedAt(this.position, pace);
    const next = this.time_us + passed_us * Math.max(rate, (edge.time_us - this.time_us) / RUN_OUT_US);
    return edge.time_us - next < 200 ? edge.time_us : next;
  }

  /**
   * Update and return the speed factor. It changes as rarely as possible, so that bursts of frames do not make playback
   * jerky.
   * @param {number} behind the real time that playback needs to reach the edge
   */
  #correct(behind) {
    const off = (behind - TRAIL_US) / TRAIL_US;
    const over = Math.sign(off) !== Math.sign(this.#correction - 1);
    if (off > FAR_BEHIND - 1) this.#correction = CATCH_UP_FACTOR;
    else if (Math.abs(off) > MAX_DRIFT || this.#correction === CATCH_UP_FACTOR) {
      this.#correction = 1 + CORRECTION * Math.sign(off);
    } else if (Math.abs(off) < SETTLED_DRIFT || over) this.#correction = 1;
    return this.#correction;
  }

  /**
   * @param {number} time_us
   * @param {{position: number, time_us: number}} edge
   */
  #place(time_us, edge) {
    this.time_us = time_us;
    this.position = time_us >= edge.time_us ? edge.position : this.track.positionAt(this.branch, time_us);
  }

  /**
   * @param {number} passed_us
   * @param {Pace} pace
   */
  #replay(passed_us, pace) {
    const edge = this.edge;
    this.time_us = Math.min(this.#timeAfter(passed_us, pace), edge.time_us);
    this.#setRate(this.pacing(pace));
    // Several steps can have the same time, and the position must not move backwards.
    this.position = Math.max(this.position, this.track.positionAt(this.branch, this.time_us));
    if (this.time_us >= edge.time_us) {
      this.position = edge.position;
      this.live = true;
      this.replaying = this.isHeldBack = false;
      this.rate = 0;
    }
  }

  /** The position at which the replay will end, or null if it continues to the edge or there is none. */
  get destination() {
    return this.replaying ? this.#way?.positions.at(-1) ?? null : null;
  }

  /**
   * Replay up to a position. It pauses at the steps that take no simulated time, because they would not be seen.
   * @param {number} position
   * @param {number[]} instants their positions
   */
  playTo(position, instants) {
    this.seek(this.target, { past: true });
    const positions = [...instants.filter((each) => this.position < each && each < position), position];
    this.replay();
    this.#way = { positions, pause_us: Math.min(INSTANT_US, ALL_INSTANTS_US / positions.length), waits_us: 0 };
  }

  /**
   * @param {{positions: number[], pause_us: number, waits_us: number}} way
   * @param {number} passed_us
   * @param {Pace} pace
   */
  #playOn(way, passed_us, pace) {
    way.waits_us -= passed_us;
    if (way.waits_us > 0) return;
    const [next] = way.positions;
    const end_us = this.track.timeOf(this.branch, next) ?? this.time_us;
    this.time_us = Math.min(this.#timeAfter(passed_us, pace), end_us);
    this.position = Math.min(next, Math.max(this.position, this.track.positionAt(this.branch, this.time_us)));
    this.#setRate(this.pacing(pace));
    if (this.time_us < end_us) return;
    if (way.positions.length === 1) return void this.seek(next);
    Object.assign(way, { positions: way.positions.slice(1), waits_us: way.pause_us });
    [this.position, this.rate] = [next, 0];
  }

  /** The ID of the segment that is being replayed, or null. */
  get showing() {
    return this.#showing?.what ?? null;
  }

  /**
   * Replay a segment of the past, then return to the current position.
   * @param {string} what
   * @param {number} from
   * @param {number} to
   * @returns {boolean} false if the segment has not been received
   */
  showAgain(what, from, to) {
    const back = this.#showing?.back ?? { position: this.target, live: this.live };
    if (!this.seek(from)) return false;
    this.#showing = { what, to: Math.min(to, this.edge.position), back, waits_us: LEAD_IN_US };
    this.live = false;
    this.replaying = true;
    return true;
  }

  /** Stop replaying a segment and return to the previous position. */
  stopShowing() {
    const back = this.#showing?.back;
    if (back?.live) this.toEdge();
    else if (back) this.seek(back.position);
  }

  /**
   * @param {Showing} showing
   * @param {number} passed_us
   * @param {Pace} pace
   */
  #showOn(showing, passed_us, pace) {
    if (showing.waits_us > 0) {
      showing.waits_us -= passed_us;
      this.rate = 0;
      if (showing.waits_us <= 0 && this.position >= showing.to) this.stopShowing();
      return;
    }
    const { edge, branch } = this;
    const isLast = showing.to >= edge.position;
    const end_us = isLast ? edge.time_us : this.track.timeOf(branch, showing.to + 1) ?? edge.time_us;
    this.time_us = Math.min(this.#timeAfter(passed_us, pace), end_us);
    this.position = Math.min(showing.to, Math.max(this.position, this.track.positionAt(branch, this.time_us)));
    this.#setRate(this.pacing(pace));
    if (this.time_us < end_us) return;
    this.position = showing.to;
    this.rate = 0;
    if (isLast && showing.back.live) this.stopShowing();
    else showing.waits_us = LEAD_OUT_US;
  }

  /** @param {number} passed_us */
  #glideOn(passed_us) {
    const glide = this.#glide;
    if (!glide) return;
    this.rate = 0;
    glide.done_us += passed_us;
    const part = Math.min(1, glide.done_us / glide.length_us);
    if (part >= 1) {
      this.#glide = null;
      this.time_us = glide.to_us;
      this.position = glide.position;
      this.live = glide.live;
      return;
    }
    const eased = part * part * (3 - 2 * part);
    this.time_us = glide.from_us + (glide.to_us - glide.from_us) * eased;
    const here = this.track.positionAt(this.branch, this.time_us);
    this.position = glide.to_us >= glide.from_us ? Math.min(Math.max(here, this.position), glide.position) : here;
  }

  /**
   * Move to a position, optionally with a short animation.
   * @param {number} position
   * @param {{glide?: boolean, past?: boolean}} [how] `past`: the run continues beyond the steps received so far
   * @returns {boolean} false if the position has not been received
   */
  seek(position, how = {}) {
    const edge = this.edge;
    const at = Math.max(0, Math.min(position, edge.position));
    const time_us = this.track.timeOf(this.branch, at);
    if (time_us === null) return false;
    this.#showing = this.#way = null;
    this.replaying = false;
    this.rate = 0;
    const live = at === edge.position && !how.past;
    this.isHeldBack &&= !live && at >= this.position;
    if (how.glide && time_us !== this.time_us) {
      this.live = false;
      this.#glide = {
        from_us: this.time_us,
        to_us: live ? edge.time_us : time_us,
        position: at,
        done_us: 0,
        length_us: GLIDE_US,
        live,
      };
      return true;
    }
    this.#glide = null;
    this.live = live;
    this.position = at;
    this.time_us = this.#paused_us = live ? Math.max(time_us, Math.min(this.time_us, edge.time_us)) : time_us;
    return true;
  }

  /**
   * Move to a simulated time, which may lie between two steps.
   * @param {number} time_us
   * @returns {boolean} false if the steps around that time have not been received
   */
  seekTime(time_us) {
    const edge = this.edge;
    const at = Math.max(this.track.timeOf(this.branch, 0) ?? 0, Math.min(time_us, edge.time_us));
    const position = at >= edge.time_us ? edge.position : this.track.positionAt(this.branch, at);
    // The steps directly before and after that time must both be known.
    const before_us = this.track.timeOf(this.branch, position);
    if (before_us === null || before_us > at) return false;
    if (position < edge.position && this.track.timeOf(this.branch, position + 1) === null) return false;
    this.hold();
    this.#showing = null;
    this.time_us = at;
    this.position = position;
    this.live = at >= edge.time_us;
    this.isHeldBack = false;
    return true;
  }

  /**
   * Stop at a moment that has just been on the screen, although the room has run on.
   * @param {number} time_us
   */
  holdBack(time_us) {
    const wasCurrent = this.live || this.isHeldBack;
    if (!this.seekTime(time_us)) return;
    // Even at the edge, the playhead must not follow the steps that are still on their way from the room.
    this.live = false;
    this.isHeldBack = wasCurrent;
  }

  /** Replay the received steps from the current position. */
  replay() {
    this.hold();
    if (!this.live) this.replaying = true;
  }

  /** Stop at the current position. */
  hold() {
    this.#glide = this.#way = null;
    this.replaying = false;
    this.rate = 0;
  }

  toEdge() {
    this.hold();
    this.#showing = null;
    this.live = true;
    this.isHeldBack = false;
    this.#place(this.edge.time_us, this.edge);
  }

  /** @param {string} branch */
  switchTo(branch) {
    this.branch = branch;
    this.toEdge();
  }
}
