// The recent path of the messages. A person clicks about a quarter of a second after seeing a message, when it has moved on or arrived.

/** @import { ViewModel } from "../../types/view.js" */
/** @import { Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Placed } from "./motion.js" */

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

/**
 * A drawing of the stage. `placed` has its messages, or is null if the browser animates them until the next drawing.
 * @typedef {{vm: ViewModel, ring: Ring, placed: Placed[]|null, at_ms: number, areMoving: boolean}} Drawing
 */

/**
 * Return the messages of a drawing at a page clock time, and the simulated time that was on screen then.
 * @param {Drawing} drawing
 * @param {number} seen_ms
 */
function shownAt({ vm, ring, placed, at_ms }, seen_ms) {
  if (placed) return { placed, time_us: vm.time_us };
  const time_us = vm.time_us + (seen_ms - at_ms) * 1000 * (vm.rate ?? 0);
  const step = vm.steps[countUpTo(vm.steps, time_us, (one) => one.time_us) - 1];
  const state = step && vm.stateAt?.(step.position);
  return { placed: state ? placeMessages(state, ring, time_us) : [], time_us };
}

export class Trail {
  /**
   * The recent drawings, oldest first.
   * @type {Drawing[]}
   */
  #drawings = [];

  /**
   * Record a drawing of the stage.
   * @param {ViewModel} vm
   * @param {Ring} ring
   * @param {Placed[]|null} placed
   * @param {boolean} areMoving whether messages move by themselves
   */
  record(vm, ring, placed, areMoving) {
    const { at_ms = 0 } = vm;
    this.#drawings.push({ vm, ring, placed, at_ms, areMoving });
    while (this.#drawings[1]?.at_ms < at_ms - 2 * MAX_LAG_MS) this.#drawings.shift();
  }

  /**
   * Return the message at which a press was most likely aimed, or null if none has just passed. A press near a
   * heartbeat or its reply is aimed at the link.
   * @param {Point} at in the drawing's coordinates
   * @param {number} now_ms the page clock time of the press
   * @returns {Sighting|null}
   */
  find(at, now_ms) {
    let [best, lowest] = [/** @type {Sighting|null} */ (null), Infinity];
    for (const [drawing, seen_ms] of this.#moments(now_ms)) {
      const { placed, time_us } = shownAt(drawing, seen_ms);
      for (const { message, way, part, aside } of placed) {
        const miss = distance(at, flightPoint(way, part, aside));
        if (miss > REACH_PX || message.id < 0 || isRoutine(message)) continue;
        const cost = miss + Math.abs(now_ms - seen_ms - USUAL_LAG_MS) / MS_PER_PX;
        if (cost < lowest) [best, lowest] = [{ id: String(message.id), time_us }, cost];
      }
    }
    return best;
  }

  /**
   * Yield the page clock times at which a press may have been aimed, each with the drawing that was on screen.
   * @param {number} now_ms
   * @returns {Generator<[Drawing, number]>}
   */
  *#moments(now_ms) {
    for (const [i, drawing] of this.#drawings.entries()) {
      const next = this.#drawings[i + 1];
      // A message that rests gets the press itself, unless playback has carried it away since.
      if (!drawing.areMoving && !next?.areMoving) continue;
      const [from_ms, to_ms] = [Math.max(drawing.at_ms, now_ms - MAX_LAG_MS), Math.min(next?.at_ms ?? now_ms, now_ms)];
      for (let seen_ms = from_ms; seen_ms <= to_ms; seen_ms += SAMPLE_MS) yield [drawing, seen_ms];
    }
  }
}
