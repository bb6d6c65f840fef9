// The colour of each term on this page.

/** The hues of the usual cycle, and of the spare ones for when all of those are on screen. */
export const HUES = 6;
export const SPARE_HUES = 4;
/**
 * The hues chosen for the terms of the page's run.
 * @type {Map<number, number>}
 */
export const assignedHues = new Map();

/**
 * Return a term's place in the cycle of hues, from 1.
 * @param {number} term
 */
export const usualHue = (term) => (term - 1) % HUES + 1;

/**
 * Use a hue for a term on this page, instead of its usual one.
 * @param {number} term
 * @param {number} hue
 */
export const assignHue = (term, hue) => void assignedHues.set(term, hue);

/**
 * Return the CSS classes that colour a term. Six colours repeat, and every second cycle is dotted.
 * @param {number} term
 */
export function termClass(term) {
  if (term <= 0) return "tk0";
  return `tk${assignedHues.get(term) ?? usualHue(term)}${Math.floor((term - 1) / HUES) % 2 ? " dotted-term" : ""}`;
}
