// Joins and splits lists and sentences with the punctuation of the page's language.

import { t, tc } from "./translate.js";

/**
 * Join the items of an enumeration: "S1, S2, S3".
 * @param {string[]} items
 */
export const enumeration = (items) => items.join(tc("enumeration", ", "));

/** @param {string[]} names */
export const list = (names) =>
  names.length < 2
    ? names.join("")
    : t("{others} and {last}", { others: enumeration(names.slice(0, -1)), last: names.at(-1) });

/**
 * Join the parts of a sentence with commas, and skip the empty ones.
 * @param {unknown[]} parts
 */
export const clauses = (parts) => parts.filter(Boolean).join(tc("clauses", ", "));

/**
 * Join items that may contain commas themselves.
 * @param {string[]} items
 */
export const withSemicolons = (items) => items.join(tc("semicolons", "; "));

/** @param {string} sentence */
export const withoutFullStop = (sentence) => sentence.replace(/[.。]$/, "");

/** @param {string} says */
export const firstSentence = (says) => says.split(/。|\.(?: |$)/)[0];

/** @param {string} text */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);
