// Converts between real time and the clock of a server, whose rate may change during a run.

/** @import { Step } from "../../generated/state.js" */

/**
 * A clock's reading at a real time, and the real time of a reading. All are in milliseconds. Each of the `periods`
 * begins with a change of the rate.
 * @typedef {object} ServerClock
 * @property {(real_ms: number) => number} reading
 * @property {(reading_ms: number) => number} realTime
 * @property {{real_ms: number, rate: number}[]} periods
 */

/**
 * Return a server's clock, which reads 0 at the start of the run.
 * @param {string} id
 * @param {Step[]} steps the run up to the present
 * @param {number} firstRate in percent
 * @returns {ServerClock}
 */
export function clockOf(id, steps, firstRate) {
  const periods = [{ real_ms: 0, reading_ms: 0, rate: firstRate / 100 }];

  /** @param {number} real_ms */
  function reading(real_ms) {
    const period = periods.findLast((each) => each.real_ms <= real_ms) ?? periods[0];
    return period.reading_ms + (real_ms - period.real_ms) * period.rate;
  }

  /** @param {number} reading_ms */
  function realTime(reading_ms) {
    const period = periods.findLast((each) => each.reading_ms <= reading_ms) ?? periods[0];
    return period.real_ms + (reading_ms - period.reading_ms) / period.rate;
  }

  for (const { events, time_us } of steps) {
    for (const event of events) {
      if (event.kind !== "ClockChanged" || event.server !== id) continue;
      periods.push({ real_ms: time_us / 1000, reading_ms: reading(time_us / 1000), rate: event.percent / 100 });
    }
  }
  return { reading, realTime, periods };
}
