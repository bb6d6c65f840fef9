// Durations in the syntax of Raft script, for the items of menus.

/** @import { Range } from "../generated/state.js" */

/**
 * Format a duration in script syntax, rounded to two significant digits.
 * @param {number} us
 */
export function scriptTime(us) {
  const size = 10 ** Math.max(0, Math.floor(Math.log10(us)) - 1);
  const rounded = Math.round(us / size) * size;
  if (rounded >= 1e6 && rounded % 1e5 === 0) return `${rounded / 1e6}s`.replace(/(\.\d)s/, "$1s");
  return rounded >= 1000 && rounded % 1000 === 0 ? `${rounded / 1000}ms` : `${rounded}us`;
}

/** @param {Range} range */
export const scriptRange = (
  [low, high],
) => (low === high ? scriptTime(low) : `${scriptTime(low)}..${scriptTime(high)}`);

/**
 * @param {Range} usual
 * @param {number[]} factors
 * @param {(time: string) => string} script
 */
export function timePresets(usual, factors, script) {
  const base = usual[1] || 1000;
  return factors.map((factor) => {
    const time = scriptTime(base * factor);
    return { says: time, script: script(time) };
  });
}
