// The recent path of the messages. A person clicks about a quarter of a second after seeing a message, when it has moved on or arrived.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */

import { countUpTo } from "../fold.js";
import { distance } from "./geometry.js";
import { isRoutine, placeMessages } from "./motion.js";
import { flightPoint } from "./ways.js";

/** The longest and the most likely delay between seeing a message and clicking it. */
const MAX_LAG_MS = 600;
const USUAL_LAG_MS = 250;
const SAMPLE_MS = 15;
/** The radius of a message's click target. */
const REACH_PX = 24;
/** Missing by one pixel is as unlikely as being this much earlier or later than usual. */
const MS_PER_PX = 25;

/**
 * @typedef {{id: string, time_us: number}} Sighting a message, and the simulated time at which it was at the pointer
 */

export class Trail {
  /**
   * The clock at each recent drawing, oldest first.
   * @type {{at_ms: number, time_us: number, rate: number, areMoving: boolean}[]}
   */
  #readings = [];
  /** @type {{vm: ViewModel, ring: Ring}|null} */
  #shown = null;

  /**
   * Record a drawing of the stage.
   * @param {ViewModel} vm
   * @param {Ring} ring
   * @param {boolean} areMoving whether single messages are moving on screen
   */
  record(vm, ring, areMoving) {
    const { at_ms = 0, time_us, rate = 0 } = vm;
    this.#shown = { vm, ring };
    this.#readings.push({ at_ms, time_us, rate, areMoving });
    while (this.#readings[1]?.at_ms < at_ms - 2 * MAX_LAG_MS) this.#readings.shift();
  }

  /**
   * Return the message at which a press was most likely aimed, or null if none has just passed. A press near a
   * heartbeat or its reply is aimed at the link.
   * @param {Point} at in the drawing's coordinates
   * @param {number} now_ms the page clock time of the press
   * @returns {Sighting|null}
   */
  find(at, now_ms) {
    if (!this.#shown) return null;
    const { vm, ring } = this.#shown;
    let [best, lowest] = [/** @type {Sighting|null} */ (null), Infinity];
    for (let lag_ms = 0; lag_ms <= MAX_LAG_MS; lag_ms += SAMPLE_MS) {
      const time_us = this.#timeAt(now_ms - lag_ms);
      if (time_us === null) continue;
      const step = vm.steps[countUpTo(vm.steps, time_us, (one) => one.time_us) - 1];
      const state = step && vm.stateAt?.(step.position);
      for (const { message, way, part, aside } of state ? placeMessages(state, ring, time_us, vm.calm) : []) {
        const miss = distance(at, flightPoint(way, part, aside));
        if (miss > REACH_PX || isRoutine(message)) continue;
        const cost = miss + Math.abs(lag_ms - USUAL_LAG_MS) / MS_PER_PX;
        if (cost < lowest) [best, lowest] = [{ id: String(message.id), time_us }, cost];
      }
    }
    return best;
  }

  /**
   * Return the simulated time that was on screen at a page clock time, or null if no messages were moving then.
   * @param {number} at_ms
   */
  #timeAt(at_ms) {
    const reading = this.#readings[countUpTo(this.#readings, at_ms, (one) => one.at_ms) - 1];
    // Between drawings, the browser's animations run on at the rate of the last one.
    return reading?.areMoving ? reading.time_us + (at_ms - reading.at_ms) * 1000 * reading.rate : null;
  }
}
