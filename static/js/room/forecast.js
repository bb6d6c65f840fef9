// Plays the server's forecast: steps that arrive early are passed on as ordinary `steps` frames when they become due.
// The rest of the lab never sees a step before its time.

/** @import { Forecast, ForecastEnd, ServerFrame } from "../frames.js" */
/** @import { Step } from "../state_types.js" */

/** The delay after a step is due, so that nearby steps share a frame. The playhead trails by more than this. */
const GATHER_MS = 50;
/** The maximum time between two frames, which keep the lab's clock in step. */
const MAX_WAIT_MS = 500;

export class ForecastPlayer {
  /** The steps that have not been passed on. @type {Step[]} */
  #steps = [];
  /** The newest frame, or null if there is no forecast. @type {Forecast|null} */
  #forecast = null;
  #received_ms = 0;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer;
  #deliver;

  /** @param {(frame: ServerFrame) => void} deliver */
  constructor(deliver) {
    this.#deliver = deliver;
  }

  /** Begin or continue a forecast. @param {Forecast} forecast */
  extend(forecast) {
    this.#steps.push(...forecast.steps);
    this.#forecast = forecast;
    this.#received_ms = performance.now();
    this.#play(forecast);
  }

  /** Pass on the steps that came true, and discard the others. @param {ForecastEnd} end */
  end({ branch, position, time_us }) {
    clearTimeout(this.#timer);
    const steps = this.#steps.splice(0).filter((step) => step.position <= position);
    this.#forecast = null;
    this.#deliver({ type: "steps", branch, steps, time_us, quiet_us: null });
    this.#deliver({ type: "forecast_end", branch, position, time_us });
  }

  /** Go back to the last confirmed step. Call this when the connection is lost, because someone may act meanwhile. */
  abandon() {
    if (this.#forecast) this.end(this.#forecast);
  }

  /** @param {Forecast} forecast */
  #play(forecast) {
    clearTimeout(this.#timer);
    const { branch, speed, until_us } = forecast;
    const passed_us = Math.floor((performance.now() - this.#received_ms) * 1000 * speed);
    const time_us = Math.min(forecast.time_us + passed_us, until_us);
    const steps = this.#steps.splice(0, this.#steps.findLastIndex((step) => step.time_us <= time_us) + 1);
    const quiet_us = Math.min(this.#steps[0]?.time_us ?? Infinity, until_us + 1);
    if (time_us < until_us) {
      const wait_ms = Math.min((quiet_us - time_us) / speed / 1000 + GATHER_MS, MAX_WAIT_MS);
      this.#timer = setTimeout(() => this.#play(forecast), wait_ms);
    }
    this.#deliver({ type: "steps", branch, steps, time_us, quiet_us });
  }
}
