// Checks that each number in the pasted rows is an entry, and that its index is certain.

/** @import { Line } from "./line.js" */

import { countsUp } from "./layout.js";
import { entriesOf, numbersOf, piecesOf, Unreadable } from "./line.js";
import { enumeration } from "../../../words/punctuation.js";

/**
 * Return the number of empty cells and dashes before a row's first entry.
 * @param {Line} row
 */
const indentOf = (row) =>
  row.pieces.slice(0, row.pieces.indexOf(entriesOf(row)[0])).filter(({ kind }) => kind === "gap").length;

/**
 * Throw if a remark or a command may stand for an entry, because skipping it would move the later ones.
 * @param {Line} row
 */
function checkRemarks(row) {
  const entries = entriesOf(row);
  const others = row.pieces.filter(({ kind }) => kind === "remark" || kind === "command");
  for (const piece of others) {
    const before = entries.filter((entry) => row.pieces.indexOf(entry) < row.pieces.indexOf(piece));
    const previous = before.at(-1);
    if (before.length === entries.length) return;
    const isAttached = previous && /^[:/]?$/.test(row.text.slice(previous.offset + previous.text.length, piece.offset));
    const isDoubtful = /snapshot|empty|missing|^no-?op/i.test(piece.text);
    if (previous ? !isAttached && (isDoubtful || others.length < entries.length) : isDoubtful) {
      throw new Unreadable("word", row, piece.text, before.length + 1);
    }
  }
}

/**
 * Throw if the notation shows that some of a row's numbers are not entries, as in "1*3", "1 1 → 1 2" or "1 2, T=3".
 * @param {Line} row
 */
function checkNotation(row) {
  const entries = entriesOf(row).filter(({ offset }) => offset >= 0);
  const neighbours = entries.slice(1).map((right, at) => {
    const left = entries[at];
    return {
      left: left.text,
      between: row.text.slice(left.offset + left.text.length, right.offset),
      right: right.text,
    };
  });
  const hasArrows = neighbours.every(({ between }) => /[←→]|[-=]>/.test(between));
  for (const [at, { left, between, right }] of neighbours.entries()) {
    const isJoined = /^(?: *[:=] *|\*| \* )$/.test(between) || (!hasArrows && /^\W*(?:[←→]|[-=]>)\W*$/.test(between));
    if (isJoined || /^t/i.test(left) !== /^t/i.test(right)) {
      throw new Unreadable("pair", row, left + between + right, at + 1);
    }
  }
}

/**
 * Throw if a row has a hole, or anything else that leaves the index of an entry in doubt.
 * @param {Line} row
 * @param {number} indent the gaps that all rows begin with, which are bullets or empty columns
 * @param {number[]} columns the offsets of the indices, if spaces align the rows
 */
function checkCells(row, indent, columns) {
  const entries = entriesOf(row);
  const cells = row.pieces.filter(({ kind }) => ["entry", "gap", "word"].includes(kind)).slice(
    entries.length && indent,
  );
  for (const [at, { kind, text, cell }] of cells.entries()) {
    const isInside = at < cells.indexOf(entries[entries.length - 1]);
    const isRemark = !isInside && entries.length > 0 && /^\p{L}{2}\D*$/u.test(text);
    if (kind === "gap" && isInside) throw new Unreadable("hole", row, text, at + 1);
    if ((kind === "word" && !isRemark) || (kind === "gap" && /^[?.]/.test(text))) {
      throw new Unreadable("word", row, /\d/.test(text) ? text.split(" ")[0] : text, at + 1);
    }
    const shared = entries.filter((entry) => entry.cell === cell && numbersOf(entry).length === 1);
    if (shared.length > 1 && entries.some((entry) => entry.cell !== cell)) {
      throw new Unreadable("several", row, shared.map(({ text }) => text).join(" "), at + 1);
    }
  }
  checkRemarks(row);
  const [command] = piecesOf(row, "command");
  if (command && entries.length === 0) throw new Unreadable("word", row, command.text, 1);
  const places = entries.map(({ offset }) => columns.indexOf(offset));
  const hole = places.includes(-1) ? -1 : places.findIndex((place, at) => place !== at);
  if (hole >= 0 && row.text.slice(columns[hole], entries[hole].offset).trim() === "") {
    throw new Unreadable("hole", row, "", hole + 1);
  }
}

/**
 * Throw if a row has several logs side by side: with "or" between them, or a wide space after which the terms restart.
 * @param {Line} row
 */
function checkSingleCase(row) {
  const entries = entriesOf(row);
  const gaps = entries.slice(1).map(({ offset }, at) => offset - entries[at].offset - entries[at].text.length);
  const restarts = gaps.some((gap, at) =>
    gap > 2 * Math.min(...gaps) + 1 && Number(entries[at + 1].text) < Number(entries[at].text)
  );
  const hasOr = piecesOf(row, "word").some(({ text }) => /^(?:(?:or|vs|versus)\b|或)(?:\W*$|.*\d)/i.test(text));
  if (restarts || hasOr) throw new Unreadable("cases", { number: row.number });
}

/**
 * Throw if brackets allow two readings, as in "[1] 3", or in "(1,2)" when no other row shows a whole log that way.
 * @param {Line} row
 * @param {Line[]} rows
 */
function checkBrackets(row, rows) {
  const bracketsOf = (/** @type {Line} */ line) =>
    entriesOf(line).filter((entry) => entry.offset >= 0 && numbersOf(entry).length === 1).map(({ offset }) =>
      /([(\[{<⟨])[^()\[\]{}<>⟨⟩]*$/.exec(line.text.slice(0, offset))?.[1] ?? ""
    );
  const [entries, brackets] = [entriesOf(row), bracketsOf(row)];
  if (brackets.includes("") && brackets.some(Boolean)) {
    throw new Unreadable("brackets", row, entries[brackets.indexOf("")].text);
  }
  const [pair] = /[(<⟨] *\d+ *, *t?\d+ *[)>⟩]/i.exec(row.text) ?? [];
  const hasList = rows.some((other) => entriesOf(other).length !== 2 && bracketsOf(other)[0] === brackets[0]);
  if (pair && entries.length === 2 && brackets[0] === pair[0] && !hasList) throw new Unreadable("lone", row, pair);
}

/**
 * Check each row against the others and against the row of indices.
 * @param {Line[]} rows
 * @param {Line|null} header
 * @param {number} width the number of indices in the header
 */
export function checkRows(rows, header, width) {
  rows.forEach(checkSingleCase);
  const filled = rows.filter((row) => entriesOf(row).length > 0);
  const [longest] = filled.toSorted((one, two) => entriesOf(two).length - entriesOf(one).length);
  const indents = filled.map((row) => /: *[-–—_?]/.test(row.text) ? 0 : indentOf(row));
  // A header's empty first cell is above the names.
  if (header && /[|\t,;]/.test(header.text)) indents.push(indentOf(header) - Number(!header.name && !!longest?.name));
  const indent = Math.max(0, Math.min(...indents));
  for (const row of rows) {
    for (const line of [header, longest]) {
      checkCells(
        row,
        indent,
        line ? entriesOf(line).map(({ offset }) => offset) : [],
      );
    }
    checkNotation(row);
    checkBrackets(row, rows);
    const extra = header && !header.text.includes("...") && entriesOf(row)[width];
    if (extra) throw new Unreadable("beyond", row, extra.text, width + 1);
  }
}

/**
 * Throw if the numbers are more likely to be something else: terms without spaces, or the numbers of the servers.
 * @param {Line[]} rows
 * @param {number[][]} logs
 */
export function checkNumbers(rows, logs) {
  const joined = rows.find((row) => /^(?=\d\d)1*2*3*4*5*6*7*8*9*$/.test(entriesOf(row)[0]?.text ?? ""));
  if (joined && logs.every((log) => log.length < 2)) {
    throw new Unreadable("digits", joined, entriesOf(joined)[0].text, 1);
  }
  const alike = logs.filter((_, at) => rows[at].name.toLowerCase() === rows[rows.length - 1].name.toLowerCase());
  if (alike.length > 1 && countsUp(alike.map(([first]) => first)) && alike.some(([first, second]) => second < first)) {
    throw new Unreadable("numbering", rows[logs.indexOf(alike[0])], enumeration(alike.map(([first]) => String(first))));
  }
}
