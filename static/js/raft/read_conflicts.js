// Tells reads that are wrong alone from those that are wrong together. A write may take effect at any moment between its
// request and its response, or at any later one if it got no response (Herlihy and Wing).

/** @import { Operation, State } from "../types/state.js" */

/**
 * Return the recent operations on a key that may have had an effect or a result.
 * @param {string} key
 * @param {State} state
 */
const operationsOn = (key, { clients }) =>
  Object.values(clients).flatMap(({ operation, recent }) =>
    operation?.outcome === "pending" ? [operation, ...recent] : recent
  )
    .filter((one) => one.key === key && one.outcome !== "refused" && one.result !== false);

/**
 * Return whether one operation had its answer before another was requested.
 * @param {Operation} one
 * @param {Operation} other
 */
const precedes = (one, other) =>
  one !== other && one.outcome === "ok" && (one.completed_at_us ?? Infinity) <= other.invoked_at_us;

/**
 * Return the writes whose value a read may have returned. Null stands for the key's empty start.
 * @param {Operation} read
 * @param {Operation[]} operations
 * @returns {(Operation|null)[]}
 */
function sourcesOf(read, operations) {
  const writes = operations.filter(({ op }) => op !== "get");
  const gives = (/** @type {Operation} */ { op, value }) =>
    op === "delete" ? read.result === null : op !== "append" && value === read.result;
  return [...(read.result === null ? [null] : []), ...writes.filter((write) => gives(write) && !precedes(read, write))]
    .filter((source) => !writes.some((write) => (!source || precedes(source, write)) && precedes(write, read)));
}

/**
 * Return whether some order of the writes explains a read, if no other read is considered.
 * @param {Operation} read
 * @param {State} state
 */
export const isPossibleAlone = (read, state) => sourcesOf(read, operationsOn(read.key, state)).length > 0;

/**
 * Return the reads, in order, that are each possible alone, but not together with this one. They saw a value that was
 * in place already, and then gave way to another, come back. The list includes the read, or else it is empty.
 * @param {Operation} read
 * @param {State} state
 * @returns {Operation[]}
 */
export function conflictingReads(read, state) {
  const operations = operationsOn(read.key, state);
  const answered = operations.filter(({ op, outcome }) => op === "get" && outcome === "ok");
  if (state.linearizable !== "no" && !answered.some(({ stale }) => stale)) return [];
  const reads = answered.filter((one) => sourcesOf(one, operations).length > 0);
  for (const last of reads) {
    const sources = sourcesOf(last, operations);
    for (const middle of reads.filter((one) => one.result !== last.result && precedes(one, last))) {
      const isInPlace = sources.every((source) => !source || precedes(source, middle));
      const first = sources.length === 1 && reads.find((one) => one.result === last.result && precedes(one, middle));
      const group = isInPlace ? [middle, last] : first ? [first, middle, last] : [];
      if (group.some((one) => isSame(one, read))) return group;
    }
  }
  return [];
}

/**
 * A client's current operation and its latest one are separate objects.
 * @param {Operation} one
 * @param {Operation} other
 */
const isSame = (one, other) =>
  one.serial === other.serial && one.invoked_at_us === other.invoked_at_us && one.result === other.result;
