// Translates the server's sentences into the page's language. All viewers share the same steps, so each sentence arrives in English
// (`says`) and as a text key with its values (`said`). For events, the server sends only the key, and the browser fills in the
// event's fields.

import { counting } from "../words/numbers.js";
import { fill } from "../words/translate.js";
import { spellWrite } from "./commands.js";
import { knownVariant } from "./rulebook.js";

/** @typedef {{key: string, values: Record<string, string|number|Spoken>}} Said */
/** @typedef {{says: string, said?: Said|null}} Spoken */

/**
 * Templates in the page's language, by key.
 * @type {Record<string, string>}
 */
let known = {};
let counted = counting("en");

/**
 * Store the templates from a room's first frame.
 * @param {Record<string, string>} phrases
 * @param {string} [language] the page's language
 */
export function setPhrases(phrases, language = "en") {
  known = phrases;
  counted = counting(language);
}

/**
 * Format the template with the given key. Returns "" before the first frame.
 * @param {string} key
 * @param {Said["values"]} values
 */
export const say = (key, values) => translate({ says: "", said: { key, values } });

/**
 * Format a value. The server spells writes as a script does, because the command line shares its sentences.
 * @param {string} value
 */
const formatValue = (value) => /^(\S+ )?(put|append) /.test(value) ? spellWrite(value) : value;

/**
 * Return a sentence in the page's language, falling back to English.
 * @param {Spoken} spoken
 * @returns {string}
 */
export function translate({ says, said }) {
  const text = said ? known[said.key] : undefined;
  if (!said || text === undefined) return says;
  return fill(text, said.values, counted, (name) => {
    const value = (name === "title" && knownVariant(String(said.values.variant))?.title) || said.values[name];
    return typeof value === "object" ? translate(value) : formatValue(String(value));
  });
}
