// Compares two branches: their shared steps, and the first difference.

/** @import { Event, Step } from "../generated/state.js" */

/** Fields that only identify something within one branch, and are ignored in comparisons. */
const ID_FIELDS = new Set(["id", "write", "copy", "serial", "round"]);

/**
 * Count the steps that two branches share. Shared steps are the same objects, so identity is enough.
 * @param {Step[]} one
 * @param {Step[]} two
 */
export function sharedSteps(one, two) {
  let low = 0;
  let high = Math.min(one.length, two.length);
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (one[middle - 1] === two[middle - 1]) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** @param {Event[]} events */
const serialize = (events) => JSON.stringify(events, (key, value) => (ID_FIELDS.has(key) ? undefined : value));

/**
 * Return the earliest step that differs between two branches. An intervention that only one of them has is skipped,
 * because it causes the difference.
 * @param {Step[]} one
 * @param {Step[]} two
 * @param {number} shared
 * @returns {Step[]} one step per branch, or a single step if only one branch has it
 */
export function firstDifference(one, two, shared) {
  const keyOf = (/** @type {Step} */ { time_us, cause }) => `${time_us} ${cause.directive}`;
  const isAction = (/** @type {Step} */ { cause }) => cause.kind === "intervention";
  /**
   * @param {Step[]} steps
   * @param {Step[]} others
   */
  function comparable(steps, others) {
    const repeated = new Set(others.slice(shared).filter(isAction).map(keyOf));
    return steps.slice(shared).filter((step) => !isAction(step) || repeated.has(keyOf(step)));
  }
  const [left, right] = [comparable(one, two), comparable(two, one)];
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    if (left[i].time_us !== right[i].time_us) return [left[i].time_us < right[i].time_us ? left[i] : right[i]];
    if (serialize(left[i].events) !== serialize(right[i].events)) return [left[i], right[i]];
  }
  return [];
}
