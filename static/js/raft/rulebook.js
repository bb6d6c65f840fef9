// The sheet of rules, with the variants that replace each one. Fetched on first use and cached.

/**
 * @typedef {object} Variant
 * @property {string} name
 * @property {string} title
 * @property {string} story
 * @property {string[]} violates empty if the variant only makes the cluster slower
 * @property {string|null} harm the kind of harm that its demonstration shows, or null if it has none
 */

/**
 * @typedef {object} Rule
 * @property {string} id
 * @property {string} says
 * @property {string} source
 * @property {string[]} variants
 * @property {{title: string, variants: string[]}[]} folded the groups of further variants
 */

/**
 * @typedef {object} Rulebook
 * @property {{title: string, rules: Rule[]}[]} sections
 * @property {Record<string, Variant>} variants
 * @property {string} suggested the variant to try first
 */

/**
 * The function that fetches the rules. Offline pages do not set one.
 * @type {() => Promise<Rulebook>}
 */
let ask = () => Promise.reject(new Error("there is no server to ask"));
/** @type {Promise<Rulebook>|null} */
let coming = null;
/** @type {Map<string, Variant>} */
let variants = new Map();

/** @param {() => Promise<Rulebook>} from */
export function setRulesLoader(from) {
  ask = from;
}

/** @returns {Promise<Rulebook>} rejects when the server cannot be reached; the next call tries again */
export function rulebook() {
  coming ??= ask().then((book) => {
    variants = new Map(Object.entries(book.variants));
    return book;
  }).catch((error) => {
    coming = null;
    throw error;
  });
  return coming;
}

/** Return whether the rules have been loaded. */
export const hasRulebook = () => variants.size > 0;

/**
 * Return a variant by name, or null if the rules have not been loaded yet.
 * @param {string} name
 */
export const knownVariant = (name) => variants.get(name) ?? null;

/**
 * Return the titles of variants, or their names if the rules have not been loaded yet.
 * @param {string[]} names
 */
export const variantTitles = (names) => names.map((name) => knownVariant(name)?.title ?? name).join(" · ");
