// Ranks the handbook's pages and questions, the lessons and the variants for a query.

/** @import { Token, Vocabulary } from "./terms.js" */

// @ts-types="../vendor/minisearch/types.d.ts"
import MiniSearch from "../vendor/minisearch/index.js";
import { createTokenizer, isChinese, SYNONYM } from "./terms.js";
import { createCorrector } from "./typos.js";

/**
 * @typedef {object} Entry something that can be found, as app/learning/handbook/search.py describes
 * @property {"idea"|"question"|"scenario"|"variant"} kind
 * @property {string} title
 * @property {string} path
 * @property {string} keywords
 * @property {[anchor: string, text: string][]} passages
 * @property {string} hidden
 * @property {string} script
 *
 * @typedef {{entries: Entry[], edition: number} & Vocabulary} Corpus
 * @typedef {{entry: Entry, anchor: string, excerpt: string[]}} Hit every second piece of `excerpt` is a match
 */

const MAX_HITS = 12;
/** Results that score less than this share of the best one match only a common word. */
const MIN_SHARE = 0.12;
const FIELD_BOOSTS = { title: 2, keywords: 1.5, text: 1, hidden: 0.5 };
/** A reader with a question wants its answer before an exercise or a bug about it. */
const KIND_BOOSTS = { question: 1, idea: 1.1, scenario: 0.7, variant: 0.5 };

/** Cut a text at the edges of its matches. @param {string} text @param {Token[]} matches */
function markMatches(text, matches) {
  const pieces = [];
  let at = 0;
  for (const { start, end } of matches.toSorted((one, other) => one.start - other.start || other.end - one.end)) {
    if (start < at) continue;
    pieces.push(text.slice(at, start), text.slice(start, end));
    at = end;
  }
  return [...pieces, text.slice(at)];
}

/** Index a corpus, and return the function that searches it. @param {Corpus} corpus */
export function createSearch(corpus) {
  const { entries } = corpus;
  const tokenize = createTokenizer(corpus);
  /** @type {Set<string>} */
  const known = new Set();
  const index = new MiniSearch({
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (text) => tokenize(text).map(({ term }) => (known.add(term), term)),
  });
  const documents = entries.map((entry, id) => ({
    ...entry,
    id,
    text: entry.passages.map(([, text]) => text).join(" "),
  }));
  index.addAll(documents);
  const correct = createCorrector(
    [...documents.flatMap(({ title, keywords, text }) => [title, keywords, text]), ...corpus.synonyms.flat()].join(" "),
    (word) => tokenize(word).every(({ term }) => known.has(term)),
  );
  const mayBeUnfinished = (/** @type {string} */ term) =>
    !known.has(term) && term.length > 3 && !term.startsWith(SYNONYM) && !isChinese(term);

  /** Return an entry's passage with the most matching terms. @param {Entry} entry @param {string[]} terms @returns {Hit} */
  function createHit(entry, terms) {
    const passages = entry.passages.map(([anchor, text]) => {
      const matches = tokenize(text).filter(({ term }) => terms.includes(term));
      return { anchor, text, matches, count: new Set(matches.map(({ term }) => term)).size };
    });
    const best = passages.reduce((one, other) => other.count > one.count ? other : one);
    return { entry, anchor: best.anchor, excerpt: markMatches(best.text, best.matches) };
  }

  /** @param {string} query @returns {Hit[]} */
  return (query) => {
    const results = index.search(correct(query), {
      tokenize: (text) => [...new Set(tokenize(text).map(({ term }) => term))],
      boost: FIELD_BOOSTS,
      boostDocument: (id) => KIND_BOOSTS[entries[id].kind],
      prefix: (term, at, terms) => at === terms.length - 1 && mayBeUnfinished(term),
    });
    const relevant = results.filter(({ score }) => score >= MIN_SHARE * results[0].score);
    const hits = relevant.slice(0, MAX_HITS).map(({ id, terms }) => createHit(entries[id], terms));
    // A variant describes a bug, which a reader must not take for the answer.
    return hits.toSorted((one, other) => Number(one.entry.kind === "variant") - Number(other.entry.kind === "variant"));
  };
}
