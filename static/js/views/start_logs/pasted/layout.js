// The layout of pasted logs. Markup, headers and named columns are resolved here, which leaves one line for each server.

import { NUMBERED, Unreadable } from "./line.js";

/** @typedef {{number: number, text: string}} Source a line, with its number in the pasted text */

const MAX_LINE_LENGTH = 1000;

const { raw } = String;
const INDEX =
  raw`(?:log[ _]?)?(?:ind(?:ex|exes|ices)|idx|pos(?:ition)?s?|slots?|entry|i|#|no\.)(?: ?#| number)?|(?:日志)?索引|下标`;
const CORNER = raw`(?:${INDEX}|servers?|nodes?|peer|replica|name|id|服务器|节点)`;
const IS_CORNER = new RegExp(raw`^(?:${CORNER}(?: ?[\\/]? ?${CORNER})?)?[ :→]*$`, "iu");
const INDEX_ROW = new RegExp(raw`^[\s|,;]*${CORNER}(?: ?[\\/] ?${CORNER})?\s*[:=→|,;\s][\s|,;\[]*(?=\d)`, "iu");
const INDEX_LAST = /^([\d\s]+)\s(?:log )?index\s*$/i;
const INDEX_CELL = new RegExp(raw`^(?:(?:${INDEX}|e|log) ?=?)?\[?(\d+)(?:\.0+)?\]?$`, "iu");
const LOG_CELL = /^(?:(?:raft )?logs?|entries|terms|日志)(?! ?(?:index|length|size))(?![\p{L}_])/iu;
const FIELD_CELL = /^(?:(?:current[ _]?)?term|commit(?:[ _]?index)?|vote(?:d[ _]?for)?|任期)$/iu;
const SERVER_CELL = new RegExp(raw`^(?:${NUMBERED}|\(?[a-h]\)?|leader)(?: ?\(.*\))?$`, "iu");
const NEXT_SERVER = new RegExp(raw`(?<=[\d\])] *)[,;/ ] *(?=${NUMBERED} *(?:\([^()]*\) *)?(?:[:=\[]| \d))`, "iu");
const AND = /(?: *, *(?:and )?| and | *\/ *)/;
const NAMES = raw`[\s•*-]*${NUMBERED}(?:${AND.source}${NUMBERED}){0,8}`;
const ONLY_NAMES = new RegExp(`^${NAMES} *$`, "iu");
const SHARED_LOG = new RegExp(raw`^(${NAMES})( *(?:\([^()]*\) *)?(?:[:=\[]| \d).*)`, "iu");
const TWO_WORD_FIELD = /current term|voted for|(?:commit|log) index/;
const SPACED_CELL = new RegExp(
  raw`(?:${NUMBERED}(?! 2 3 )|${TWO_WORD_FIELD.source}|\[.*?\]|[^\s:]+)(?: \(\D*?\))?`,
  "giu",
);
const CASE_TITLES = /^[\s|]*(?:(?:case|scenario|example|情况) ?\(?\w\b[\s|:.)]*){2,}$/iu;
/** A rule between the rows of a table, a code fence, or a bracket around all logs. */
const DECORATION = /^(?:[\s|:+=_─-╿-]*[-=_─-╿]{2}[\s|:+=_─-╿-]*|\|?(?::?-:?\|)+-?| *|\s*[[\]{}]\s*|\\hline)$/u;

/**
 * Replace the markup and the typography of documents with plain characters.
 * @param {string} line
 */
function plain(line) {
  const text = line.replaceAll(/(?<=\d)(?=[⁰¹²³⁴-⁹₀-₉])/g, "^").replaceAll(/[①-⑳]/g, " $& ").normalize("NFKC")
    .replaceAll(/^\s*```.*|\p{Cf}|\*\*|[`$]|\\\\\s*(?:\\hline)?\s*$/gu, "").replaceAll(/[│┃║¦]|(?<= )&(?= )/g, "|")
    .replaceAll("、", ",").replaceAll("’", "'").replaceAll(/_\{(\d+)\}/g, "$1")
    .replaceAll(/"(\d+(?:, ?\d+)+)"/g, "[$1]").replaceAll(/["“”]|'(?!s\b)/g, "");
  return text.includes("|") ? text.replaceAll("\t", " ") : text;
}

/**
 * Return a line for each server that a line has. In "S1, S2: 1 1", both have the same log.
 * @param {string} text
 */
function splitServers(text) {
  if (/^\s*\[\s*\[/.test(text)) return text.split(/(?<=\]) *,/);
  const parts = text.split(NEXT_SERVER);
  for (let at = parts.length - 2; at >= 0; at--) {
    // A list of names is split before its last one.
    if (ONLY_NAMES.test(parts[at])) parts.splice(at, 2, `${parts[at]}, ${parts[at + 1]}`);
  }
  return parts.flatMap((part) => {
    const [, names, log] = SHARED_LOG.exec(part) ?? [];
    return names ? names.split(AND).map((name) => name + log) : part;
  });
}

/**
 * Return the lines that have content. A line with several servers is split.
 * @param {string} text
 * @returns {Source[]}
 */
function sourcesOf(text) {
  // The paper's Figure 7 has this name on two lines.
  const joined = text.replace(
    /(leader for)(\s+)(?=term)/i,
    (all, words, space) => space.includes("\n") ? `${space}${words} ` : all,
  );
  return joined.split(/\r\n|[\n\r\v\f\u2028\u2029]/).flatMap((line, at) => {
    if (line.length > MAX_LINE_LENGTH) throw new Unreadable("size", { number: at + 1 });
    const parts = splitServers(plain(line).replace(INDEX_LAST, "index $1"));
    return parts.filter((part) => !DECORATION.test(part)).map((part) => ({ number: at + 1, text: part }));
  });
}

/**
 * Return the character between the cells of a line, or " ".
 * @param {string} text
 */
const delimiterOf = (text) => [..."|\t;,"].find((each) => text.includes(each)) ?? " ";

/**
 * Split a line into cells. Brackets keep their content together.
 * @param {string} text
 * @param {string} delimiter
 */
function cellsOf(text, delimiter) {
  if (delimiter === " ") return [...text.match(SPACED_CELL) ?? [""]];
  const inner = text.replace(/^ *\|/, "").replace(/\| *$/, "");
  return inner.split(new RegExp(raw`[${delimiter}](?![^(\[]*[)\]])`)).map((cell) => cell.trim());
}

/**
 * Return the indices in a row of indices, or null for any other line.
 * @param {string} text
 * @param {Source[]} others
 */
function indicesIn(text, others) {
  const corner = INDEX_ROW.exec(text)?.[0] ?? "";
  const cells = cellsOf(text, delimiterOf(text)).filter((cell) => !IS_CORNER.test(cell));
  if (cells.length > 1 && cells.every((cell) => INDEX_CELL.test(cell) && /^[\p{L}#]/u.test(cell))) {
    return cells.map((cell) => Number(INDEX_CELL.exec(cell)?.[1]));
  }
  const numbers = text.slice(corner.length).split(/[\s|,;[\]]+/).filter((word) => !/^\.*$/.test(word)).map(Number);
  if (!corner || numbers.some(Number.isNaN)) return null;
  // "Server 1 2 3" is a header only if the other servers are not named that way.
  const mayBeName = /^[\s|,;]*(?:server|node|peer|replica|服务器|节点) $/i.test(corner);
  const isHeader = countsUp(numbers) && others.length > 0 && !others.some((other) => other.text.includes(corner));
  return mayBeName && !isHeader ? null : numbers;
}

/** @param {number[]} numbers */
export const areConsecutive = (numbers) => numbers.every((number, at) => number === numbers[0] + at);

/**
 * Return whether numbers count up from 0 or 1.
 * @param {number[]} numbers
 */
export const countsUp = (numbers) => numbers[0] <= 1 && areConsecutive(numbers);

/**
 * Return the indices and a line for each column of a table with a server in each column, or null for any other header.
 * @param {Source} header
 * @param {Source[]} below
 */
function transpose(header, below) {
  const delimiter = delimiterOf(header.text);
  const titles = cellsOf(header.text, delimiter);
  const names = titles.slice(IS_CORNER.test(titles[0]) ? 1 : 0);
  if (names.length < 2 || !names.every((name) => SERVER_CELL.test(name))) return null;
  const end = below.findIndex(({ text }) => !/^[\s|,;-]*t?\d/i.test(text));
  const body = end < 0 ? below : below.slice(0, end);
  if (body.length === 0) return null;
  const rows = body.map(({ text }) => cellsOf(text, delimiter));
  const hasIndex = titles.length > names.length || rows[0].length > names.length;
  const indices = rows.map(([first]) => Number(first));
  const terms = rows.map((cells) => cells.slice(hasIndex ? 1 : 0));
  // Spaces do not tell which server a short row leaves out.
  const odd = terms.findIndex(({ length }) => length > names.length || (delimiter === " " && length < names.length));
  if (odd >= 0) throw new Unreadable("columns", body[odd]);
  const lines = names.map((name, at) => ({
    ...header,
    text: `${name}: ${terms.map((row) => row[at] || "-").join("|")}`,
  }));
  return { lines: [...lines, ...below.slice(body.length)], indices: hasIndex ? indices : [] };
}

/**
 * Rewrite the rows below a header such as "Server | Term | Log", with the other columns as remarks. Return null for any
 * other header.
 * @param {Source} header
 * @param {Source[]} below
 */
function applyColumns(header, below) {
  const delimiter = delimiterOf(header.text);
  const [corner, ...titles] = cellsOf(header.text, delimiter);
  const isLog = titles.map((title) => LOG_CELL.test(title) || INDEX_CELL.test(title));
  const hasCorner = IS_CORNER.test(corner) && (corner !== "" || titles.some((title) => /^\p{L}{2}/u.test(title)));
  if (!hasCorner || !titles.some((title, at) => delimiter === " " ? FIELD_CELL.test(title) : title && !isLog[at])) {
    return null;
  }
  const [first, last] = [isLog.indexOf(true), isLog.lastIndexOf(true)];
  if (first < 0 && titles.length === 1) return null;
  if (first < 0) throw new Unreadable("columns", header);
  const indices = titles.flatMap((title) => INDEX_CELL.exec(title)?.[1] ?? []).map(Number);
  const lines = below.map((source) => {
    const [name, ...cells] = cellsOf(source.text, delimiter);
    if (cells.length === 0 || name === "" || (delimiter === " " && !SERVER_CELL.test(name) && !/^\d+$/.test(name))) {
      return source;
    }
    // The log takes the cells that the other columns leave.
    const surplus = cells.length - titles.length;
    const end = last + 1 + (delimiter === " " || surplus > 0 ? surplus : 0);
    if (end < first) throw new Unreadable("columns", { ...source, name });
    const values = [...cells.slice(0, first), ...cells.slice(end)];
    const remarks = titles.toSpliced(first, last + 1 - first).flatMap((title, at) => {
      if (/^[-–—]?$/.test(values[at] ?? "")) return [];
      const isPlain = /^(?:role|state|status|notes?|remarks?|comments?|状态|角色|备注)?$/i.test(title);
      return `(${
        `${isPlain && /^\D/.test(values[at]) ? "" : `${title || "?"} `}${values[at]}`.replaceAll(/[()]/g, "")
      })`;
    });
    const log = cells.slice(first, end).map((cell) => cell || "-").join(delimiter === " " ? " " : "|");
    return { ...source, text: `${name.replace(/:$/, "")}: ${log} ${remarks.join(" ")}` };
  });
  return { lines, indices };
}

/**
 * Return the lines that may be servers, the headers among the others, and the indices that the headers list.
 * @param {string} text
 * @throws {Unreadable}
 */
export function readLayout(text) {
  const [sources, headers] = /** @type {Source[][]} */ ([[], []]);
  /** @type {number[]} */
  let indices = [];
  /** @type {number|undefined} */
  let firstIndex;
  for (let rest = sourcesOf(text), source; (source = rest.shift());) {
    const listed = indicesIn(source.text, [...sources, ...rest]);
    if (CASE_TITLES.test(source.text)) throw new Unreadable("cases", source);
    const rewritten = listed ? null : transpose(source, rest) ?? applyColumns(source, rest);
    const numbers = listed ?? rewritten?.indices ?? [];
    firstIndex ??= numbers[0];
    if (numbers.length > 0 && !(areConsecutive(numbers) && numbers[0] === firstIndex)) {
      const restarts = numbers.lastIndexOf(numbers[0]) > 1;
      throw new Unreadable(restarts ? "cases" : "header", source, numbers.join(" "));
    }
    (listed || rewritten ? headers : sources).push(source);
    if (listed && listed.length > indices.length) indices = listed;
    rest = rewritten?.lines ?? rest;
    // Below a header that begins with "Server", a number in the first cell is a name.
    if (listed && /^[\s|]*(?:server|node|id)\b[^|\t,;\d]*[|\t,;]/i.test(source.text)) {
      rest = rest.map((row) => ({ ...row, text: row.text.replace(/^[ |]*(\d+) *(?=[|\t,;])/, "$1: ") }));
    }
  }
  return { sources, headers, indices, firstIndex };
}
