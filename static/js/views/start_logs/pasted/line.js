// One line of pasted logs: the server's name, and the pieces after it. Every character belongs to a piece or separates two.

import { KNOWN } from "./remarks.js";

/**
 * @typedef {object} Piece
 * @property {"entry"|"term"|"gap"|"remark"|"command"|"word"} kind a "term" is "term 3", which is an entry or the
 *   server's own term
 * @property {string} text
 * @property {number} offset in the line
 * @property {number} cell counts the bars, tabs, semicolons and brackets before it
 * @typedef {object} Line
 * @property {number} number
 * @property {string} text
 * @property {string} name as written, or ""
 * @property {"numbered"|"letter"|"role"|"other"|"none"} naming
 * @property {Piece[]} pieces
 */

/** A reason why the text cannot be read. `name` and `index` identify the cell, as far as they are known. */
export class Unreadable extends Error {
  /**
   * @param {"word"|"hole"|"several"|"digits"|"pair"|"unnamed"|"indices"|"numbering"|"blank"|"twice"|"conflict"|"vote"|
   *   "header"|"beyond"|"columns"|"size"|"long"|"many"|"none"|"excerpt"|"cases"|"brackets"|"lone"} kind
   * @param {{number: number, name?: string}} line
   * @param {string} [word]
   * @param {number} [index]
   */
  constructor(kind, { number, name = "" }, word = "", index = 0) {
    super(kind);
    this.problem = { kind, line: number, name, word: word.trim(), index };
  }
}

const { raw } = String;
const ROLE = "leader|candidate|follower|领导者|跟随者";
const NOUN = "server|node|peer|replica|machine|process|服务器|节点";
export const NUMBERED = raw`(?:(?:(?:${NOUN}) ?)?[snprf][_-]?\d+|(?:${NOUN})[ _#-]*\d+|(?:${NOUN})[ _-][a-z])\b`;

/** The text that may precede a name: bullets, empty cells, the numbering of a list, and "The log of". */
const PREFIX = new RegExp(
  raw`^(?:[\s|,;{•◦▪‣·●○■□➢►>*+\p{Co}]|[-–—o#]+\s)*(?=(?!t=?\d|term\W*\d+\b(?![\s,|]+\d))\p{L}|\(\p{L}\d*\)|\d+[.)] )` +
    raw`(?:\(?\w[.)]\s+(?=${NUMBERED}|${ROLE}))?(?:(?:the )?log (?:of|at|on|for) )?|^\s*[•◦▪‣·●○■□➢►>*+\p{Co}]|^ +`,
  "iu",
);

/** @type {[Line["naming"], string][]} */
const NAMINGS = [
  ["numbered", raw`(?:(?<role>${ROLE})(?:\s*[:(=-]\s*| is | ))?(?<name>${NUMBERED})\)?`],
  ["numbered", raw`(?<name>(?<role>${ROLE})(?!s) ?(?:\d+|[a-z]))(?= *[:=|(\[\t])`],
  ["numbered", raw`(?<name>(?:[a-pr-z] ?|log ?)?\d+) *:(?!.*:)(?=\s|$)|(?<item>\d+)[.)](?=\s|$)`],
  [
    "none",
    raw`(?:log|terms?|entries)\s*[:=|]?(?=[\s\[]*\d+[\s,|]+\d)|(?=t=?\d|term\W*\d|[a-z](?: *←|<-|=\d+(?! *,? *\d)))`,
  ],
  ["letter", raw`(?<name>\([a-z]\)|[a-z]\)|[a-z](?=[\s:=|,;.]|$))\.?`],
  ["role", raw`(?=(?:the |new |current )*(?<name>${ROLE})(?![\p{L}-]))`],
  ["none", raw`(?=${KNOWN})`],
  ["other", raw`(?<name>\p{L}[\p{L}\d_-]*(?: [\p{L}\d]+(?= *:))?)`],
];
const NAME_PATTERNS = NAMINGS.map(([naming, source]) => ({ naming, pattern: new RegExp(source, "iuy") }));

const TERM = raw`(?:t[=_]?)?\d+(?:\.0+)?`;
const ENDS = raw`(?![\p{L}\d^×@+?]|[.-]\d)`;
/** An index and a term in brackets, in either order, perhaps with a command. */
export const PAIR = raw`[(\[<⟨] *(?:i=?)?\d+ *, *${TERM} *(?:, *\p{L}[^()\[\]<>⟨⟩]*)?[)\]>⟩]`;

/** @type {[Piece["kind"]|"delimiter"|"bracket"|"space", string][]} */
const TOKENS = [
  ["delimiter", raw`[|\t,;]`],
  [
    "gap",
    raw`\[ *\]|(?:[-–—_?∅□⊥]+|\.{2,}|null|nil|none|n/a)(?= *(?:$|[|\t,;\])])| +(?:[-–—_?(\[<⟨]|(?:t[=_]?|term\W*)?\d))`,
  ],
  ["remark", raw`(?:<-+|←|-+>|→|[-–—]+) *\p{L}[^|\t\d]*$|(?:# |//).*|[*†✓✗✘\p{Extended_Pictographic}]`],
  ["remark", raw`\((?! *t?\d(?!\d* (?:entr|point)))(?![^()]*, *t?\d+\))[^()]*\)`],
  ["remark", raw`\d+ entr(?:y|ies)(?= *(?:$|[|\t,;)\]]))`],
  ["entry", raw`\d+[.:@/](?!0+\b)t?\d+${ENDS}|${TERM}${ENDS}`],
  ["term", raw`term *[:=]? *\d+${ENDS}`],
  ["remark", KNOWN],
  ["command", raw`\p{L}\w* *(?:←|<-|:=|=) *\w+|(?<=\bt?\d+[:/])\p{L}[\w-]*(?![\w-]| *[←<=])`],
  ["command", raw`(?<=[(<⟨]t?\d+, *)(?!t\d)\p{L}[^()<>⟨⟩]*`],
  ["bracket", raw`[()\[\]{}<>⟨⟩]`],
  ["space", raw`\s|-+>|[←→:=]|[-–—]+(?= *\p{L})|(?<! )\.(?=\s|$|log)|(?<=\d)/(?=\p{L})`],
  ["remark", raw`(?<!\d.*)\p{L}[\p{L} -]*(?=:)|(?<=^\W*\w+ )\p{L}[\p{L} -]*(?=:)`],
  ["word", raw`\p{L}[^|\t,;()\[\]]*|[^\s|,;()\[\]]+`],
];
const TOKEN_PATTERNS = TOKENS.map(([kind, source]) => ({ kind, pattern: new RegExp(source, "iuy") }));
const PAIR_PATTERN = { kind: /** @type {const} */ ("entry"), pattern: new RegExp(PAIR, "iuy") };

/**
 * Return the first of some sticky patterns that matches at an offset, with its match.
 * @template {{pattern: RegExp}} T
 * @param {T[]} patterns
 * @param {string} text
 * @param {number} offset
 */
function firstMatch(patterns, text, offset) {
  for (const each of patterns) {
    each.pattern.lastIndex = offset;
    const found = each.pattern.exec(text);
    if (found) return { ...each, text: found[0], groups: found.groups ?? {} };
  }
  return null;
}

/**
 * Split a line into its name and its pieces.
 * @param {{number: number, text: string}} source
 * @param {boolean} hasPairs whether "(1, 2)" is one entry rather than a log
 * @returns {Line}
 */
export function readLine({ number, text }, hasPairs) {
  const start = PREFIX.exec(text)?.[0].length ?? 0;
  const label = firstMatch(NAME_PATTERNS, text, start);
  const { name = label?.groups.item ?? "", role } = label?.groups ?? {};
  const patterns = hasPairs ? [PAIR_PATTERN, ...TOKEN_PATTERNS] : TOKEN_PATTERNS;
  /** @type {Piece[]} */
  const pieces = role ? [{ kind: "remark", text: role, offset: start, cell: 0 }] : [];
  let [offset, cell] = [start + (label?.text.length ?? 0), 0];
  /** The delimiter that began the current cell, while that cell is empty. */
  let opened = offset === 0 && /^[\t,;]/.test(text) ? text[0] : "";
  for (let token; (token = firstMatch(patterns, text, offset)); offset += token.text.length) {
    const { kind } = token;
    if (kind === "bracket" || (kind === "delimiter" && token.text !== ",")) cell += 1;
    if (kind === "delimiter") {
      if (opened === token.text) pieces.push({ kind: "gap", text: "", offset, cell });
      opened = token.text;
    } else if (kind !== "space" && kind !== "bracket") {
      pieces.push({ kind, text: token.text.trim(), offset, cell });
      opened = "";
    }
  }
  return { number, text, name, naming: label?.naming ?? "none", pieces };
}

/**
 * @param {Line} line
 * @param {Piece["kind"]} kind
 */
export const piecesOf = (line, kind) => line.pieces.filter((piece) => piece.kind === kind);

/** @param {Line} line */
export const entriesOf = (line) => piecesOf(line, "entry");

/**
 * Return the term of an entry, or its term and its index in the order in which they are written.
 * @param {Piece} entry
 */
export const numbersOf = ({ text }) =>
  (text.replace(/\.0+$|, *(?!t[=_]?\d)\p{L}.*/iu, "").match(/\d+/g) ?? []).map(Number);
