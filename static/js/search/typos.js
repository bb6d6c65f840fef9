// Corrects slips of the fingers in a query. There is no dictionary, so it allows only changes that rarely lead from one real word to another.

const MIN_LENGTH = 5;
/** Shorter words that differ by one letter are often both real, such as "leave" and "lease". */
const MIN_LENGTH_FOR_ANY_LETTER = 8;
const MIN_LENGTH_FOR_MISSING_LETTER = 6;
const MIN_LENGTH_FOR_VOWEL = 6;
const VOWELS = [..."aeiou"];
const LETTERS = [..."abcdefghijklmnopqrstuvwxyz"];

/**
 * Yield the words that may have been meant. The first letter is taken to be right.
 * @param {string} word
 */
function* candidates(word) {
  for (let at = 1; at < word.length; at++) {
    const [before, letter, after] = [word.slice(0, at), word[at], word.slice(at + 1)];
    yield before + after.slice(0, 1) + letter + after.slice(1);
    if (before.endsWith(letter)) yield before + after;
    yield before + letter + letter + after;
    if (word.length >= MIN_LENGTH_FOR_MISSING_LETTER) yield* LETTERS.map((other) => before + other + letter + after);
    if (word.length >= MIN_LENGTH_FOR_VOWEL && VOWELS.includes(letter)) {
      yield* VOWELS.map((other) => before + other + after);
    }
    if (word.length >= MIN_LENGTH_FOR_ANY_LETTER) yield* ["", ...LETTERS].map((other) => before + other + after);
  }
}

/**
 * Create the function that corrects a query.
 * @param {string} text has all words that a correction may produce
 * @param {(word: string) => boolean} isKnown whether a word can be searched for as it is
 */
export function createCorrector(text, isKnown) {
  const words = new Set(text.toLowerCase().match(/[a-z]+/g));
  return (/** @type {string} */ query) =>
    query.replaceAll(/[a-z]+/gi, (word) => {
      if (word.length < MIN_LENGTH || words.has(word.toLowerCase()) || isKnown(word)) return word;
      return [...candidates(word.toLowerCase())].find((each) => words.has(each)) ?? word;
    });
}
