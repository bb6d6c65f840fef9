// Initials for members' names.

const SPLIT = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/** @param {string} word */
const first = (word) => SPLIT.segment(word)[Symbol.iterator]().next().value?.segment ?? "";

/**
 * Return the first letters of a name's first and last words.
 * @param {string} name such as "Rosa Jiménez", "Student 12" or "李雷"
 */
export function initials(name) {
  // Remove the suffix that distinguishes namesakes, as in "Ben (2)".
  const words = name.replace(/\s*\(\d+\)$/, "").split(/[\s\-–_.]+/u).filter((word) => /[\p{L}\p{N}]/u.test(word));
  const last = words.at(-1) ?? "";
  // Keep all digits of a number, so that Student 12 differs from Student 1.
  if (words.length > 1 && /^\d{1,3}$/.test(last)) return last;
  const letters = words.length > 1 ? first(words[0]) + first(last) : first(last);
  return letters.toLocaleUpperCase();
}
