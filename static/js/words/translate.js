// Translates the browser's texts. As in gettext, the English template is the key, and `make translations` extracts it from the call.
// A page in another language first runs `words/TAG.js`, which the server generates from `locales/TAG.po`.

import { count, counting } from "./numbers.js";

/** @typedef {{language: string, messages: Record<string, string>}} Catalog */
/** @typedef {Record<string, unknown>} Values */

// Chinese has a space next to a Latin word or a number, but none between its own words. So a field includes the spaces
// that separate it from Chinese text, and its value decides whether they stay.
const FIELD = /((?<=\p{sc=Han}) )?\{(\w+)(?::([^{}]*))?\}( (?=\p{sc=Han}))?/gu;
const STARTS_IN_CHINESE = /^[\p{sc=Han}“（]/u;
const ENDS_IN_CHINESE = /[\p{sc=Han}”）]$/u;
const CONTEXT_SEPARATOR = "\x04";

const catalog = /** @type {{orbitalRaftCatalog?: Catalog}} */ (globalThis).orbitalRaftCatalog ??
  { language: "en", messages: {} };
const countInEnglish = counting("en");
const countInLanguage = counting(catalog.language);

/** The tag of the page's language. */
export const language = catalog.language;

/**
 * Translate a template and fill in its fields: `t("{id} lost {n:entry|entries}.", { id, n })`.
 * @param {string} english a string literal
 * @param {Values} [values]
 */
export const t = (english, values) => format(english, english, values);

/**
 * Translate like `t`, with a context for an English text that has several meanings.
 * @param {string} context a string literal without dots, which are reserved for the server's keys
 * @param {string} english a string literal
 * @param {Values} [values]
 */
export const tc = (context, english, values) => format(context + CONTEXT_SEPARATOR + english, english, values);

/**
 * @param {string} key
 * @param {string} english
 * @param {Values} [values]
 */
function format(key, english, values) {
  const isTranslated = Object.hasOwn(catalog.messages, key);
  const template = isTranslated ? catalog.messages[key] : english;
  if (values === undefined) return template;
  // A count keeps its digit grouping in a translation that needs no plural forms.
  const show = (/** @type {string} */ name) =>
    english.includes(`{${name}:`) ? count(Number(values[name])) : String(values[name]);
  return fill(template, values, isTranslated ? countInLanguage : countInEnglish, show);
}

/**
 * Fill in the fields of a template.
 * @param {string} template
 * @param {Values} values
 * @param {(n: number, ...forms: string[]) => string} counted formats a field that lists plural forms
 * @param {(name: string) => string} show formats any other field
 */
export const fill = (template, values, counted, show) =>
  template.replaceAll(FIELD, (_, before = "", name, forms, after = "") => {
    const value = forms === undefined ? show(name) : counted(Number(values[name]), ...forms.split("|"));
    return (STARTS_IN_CHINESE.test(value) ? "" : before) + value + (ENDS_IN_CHINESE.test(value) ? "" : after);
  });
