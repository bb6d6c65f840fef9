// The targets of notes and lesson texts that name log entries, such as S2:9, all:3 or leader:4..7.

const ENTRIES = /^(\w+):(\d+)(?:\.\.(\d+))?$/;

/**
 * Return the entries that a target names, or null if it names something else.
 * @param {string} target
 */
export function entriesOf(target) {
  const [, owner, first, last = first] = ENTRIES.exec(target) ?? [];
  return owner ? { owner, first: Number(first), last: Number(last) } : null;
}
