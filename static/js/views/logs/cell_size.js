// Chooses the size of the log cells. They are large while the logs are short, and shrink in a few steps before the logs have to scroll.

/** @import { State } from "../../generated/state.js" */

import { captionOf } from "./captions.js";
import { fullText, heldEntry, lastIndex } from "./model.js";
import { needsDetail, WIDE_TEXT } from "./spelling.js";

/**
 * @typedef {object} Space
 * @property {number} room the width available for the columns
 * @property {number} rowHeight
 * @property {number} scale the size of the text, relative to `TEXT_PX`
 */

/**
 * The widths of the longest labels, at `TEXT_PX`.
 * @typedef {object} LabelWidths
 * @property {number} command
 * @property {number} detail the other line of a cell with two
 * @property {number} line both side by side
 */

/**
 * The content of a cell: its command in large or in small letters above its term, both on one line, or only its term.
 * @typedef {"wide"|"narrow"|"line"|"term"} CellLook
 */

export const TEXT_PX = 11;
/** The part of the spare column after the last entry that is kept in view, for the nextIndex marks. */
export const SPARE_SHARE = .4;
/** A row of this height has room for wide cells. */
export const TALL_ROW_PX = 44;
/**
 * Enough for "no-op" and "T1", so that the first entries do not resize the cells.
 * @type {LabelWidths}
 */
export const MIN_WIDTHS = { command: 33, detail: 14, line: 50 };
/** Longer commands are truncated. */
const MAX_COMMAND_PX = { short: 110, full: 200 };
/** A cell's border and padding, and the gap to the next one. */
const FRAME_PX = 11;
/** The panel has room for at least this many entries. */
const MIN_ENTRIES = 4;
/** The words of a script that append an entry. A new leader appends a no-op. */
const APPENDING =
  /\b(put|append|cas|fence|delete|read=log|add|remove|promote|reconfigure|lead|timeout|transfer|leaders = 2)\b/g;
const CHANGING = /\b(add|remove|promote|reconfigure)\b/g;
const MIN_COMMANDS = 2;
const TERM_PX = 22;
const TIGHT_TERM_PX = 15;
/** The width of a label from "T1" to "T9". */
const ONE_DIGIT_PX = 17;
const MAX_TERM_PX = 48;
/** The word "learner" may use a cell's padding, so that it costs no column. */
const LEARNER_PADDING_PX = 3;

/**
 * Return the height that a row needs for two lines in its header and its cells.
 * @param {number} scale
 */
export const twoLinesPx = (scale) => Math.ceil(2 * TEXT_PX * scale + 8);

/**
 * Measure the labels between two indices.
 * @param {State} state
 * @param {[number, number]} range
 * @param {{least: LabelWidths, isFull: boolean, measure: (text: string) => number}} options
 * @returns {LabelWidths}
 */
export function labelWidths(state, [first, last], { least, isFull, measure }) {
  const widths = { ...least };
  for (const server of Object.values(state.servers)) {
    for (let index = first; index <= Math.min(last, lastIndex(server)); index++) {
      const entry = heldEntry(server, index);
      if (!entry) continue;
      const caption = captionOf(state, server, entry);
      const { text } = caption;
      const detail = needsDetail(entry, caption) ? caption.detail : "";
      const command = Math.min(measure(isFull ? fullText(entry) : text), MAX_COMMAND_PX[isFull ? "full" : "short"]);
      const [term, isCommand] = [`T${entry.term}`, entry.kind === "command"];
      const withTerm = command + measure(` ${term}`);
      widths.command = Math.max(widths.command, command);
      widths.detail = Math.max(
        widths.detail,
        measure(detail || term) - (isCommand ? 0 : LEARNER_PADDING_PX),
        isCommand && detail ? withTerm : 0,
      );
      widths.line = Math.max(widths.line, withTerm + (isCommand && detail ? measure(` ${detail}`) : 0));
    }
  }
  return widths;
}

/**
 * @param {Space & {columns: number, labels: LabelWidths, size: import("./bar.js").Size, prefersTerms: boolean,
 *   hasManyVoters?: boolean}} wanted `prefersTerms` leaves the commands out if the logs fit only without them.
 * @returns {{width: number, look: CellLook}}
 */
export function cellSize({ room, rowHeight, scale, columns, labels, size, prefersTerms, hasManyVoters }) {
  const each = room / (columns - 1 + SPARE_SHARE);
  const framed = (/** @type {number} */ width) => Math.ceil(width * scale + FRAME_PX);
  const narrow = framed(Math.max(labels.command, labels.detail + 2));
  const wide = Math.max(narrow, framed(labels.command * WIDE_TEXT));
  /** @type {[CellLook, number][]} */
  const steps = rowHeight < twoLinesPx(scale)
    ? [["line", framed(labels.line)]]
    : [["narrow", narrow + 6], ["narrow", narrow]];
  if (rowHeight >= TALL_ROW_PX * scale) steps.unshift(["wide", wide + 11], ["wide", wide]);
  const fitting = steps.find(([, width]) => width <= each);
  // Beside several columns of voters, a phone may have no room for even two commands.
  const narrowest = hasManyVoters ? steps[steps.length - 1][1] : framed(MIN_WIDTHS.command);
  const isCramped = room < (MIN_COMMANDS + SPARE_SHARE) * narrowest;
  const termsOnly = size === "term" || (size === "command" && !fitting && (prefersTerms || isCramped));
  // Cells that show a term of one digit can be narrower, if that keeps the logs whole.
  const tight = labels.detail <= ONE_DIGIT_PX && each >= TIGHT_TERM_PX * scale ? each : Infinity;
  const least = Math.min(TERM_PX * Math.sqrt(scale), tight);
  const [look, width] = termsOnly
    ? /** @type {const} */ (["term", Math.max(least, Math.min(MAX_TERM_PX * scale, each))])
    : fitting ?? steps[steps.length - 1];
  // Logs that scroll show a whole number of columns.
  const inView = Math.floor(room / width - SPARE_SHARE);
  return { width: Math.floor(width > each && inView > 0 ? room / (inView + SPARE_SHARE) : width), look };
}

/**
 * Return whether the entries of a range can be in view together, with no label cut short.
 * @param {Parameters<typeof cellSize>[0]} wanted
 * @param {[number, number]} range
 * @param {(range: [number, number]) => LabelWidths} measure
 */
export function fitsWhole(wanted, range, measure) {
  const count = range[1] - range[0] + 1;
  const { width } = cellSize({ ...wanted, columns: count + 1, labels: measure(range), prefersTerms: false });
  return (count + SPARE_SHARE) * width <= wanted.room;
}

/**
 * Return a size with which all the entries that a figure's notes point at are in view together.
 * @param {ReturnType<typeof cellSize>} usual
 * @param {Parameters<typeof cellSize>[0]} wanted
 * @param {[number, number]|null} range the first and the last of their indices
 * @param {number} base the index before the first column
 * @param {(range: [number, number]) => LabelWidths} measure
 * @returns {{width: number, look: CellLook, isTight?: boolean}} `isTight` if their commands do not fit on one line
 */
export function sizeForNotes(usual, wanted, range, base, measure) {
  const count = range ? range[1] - Math.max(base, range[0] - 1) : 0;
  if (!range || (count + SPARE_SHARE) * usual.width <= wanted.room) return usual;
  const needed = { ...wanted, columns: count + 1, labels: measure(range) };
  // A command that is wrapped or cut short says more than a term, unless nothing of it is left.
  const each = Math.floor(wanted.room / (count + SPARE_SHARE));
  const { width, look } = cellSize({ ...needed, prefersTerms: each < MIN_WIDTHS.line * wanted.scale });
  return { width: Math.min(width, each), look, isTight: each < width };
}

/**
 * Return a size that shows the commands instead of only the terms, if a figure's entries are still in view together.
 * @param {ReturnType<typeof cellSize>} usual
 * @param {Parameters<typeof cellSize>[0]} wanted
 * @param {[number, number]} range the first and the last index that the figure names
 * @param {(range: [number, number]) => LabelWidths} measure
 */
export function sizeForCommands(usual, wanted, range, measure) {
  const wider = cellSize({ ...wanted, labels: measure(range), prefersTerms: false });
  return (range[1] - range[0] + 1 + SPARE_SHARE) * wider.width <= wanted.room ? wider : usual;
}

/**
 * Estimate how many entries a scenario's actions append, so that the panel can keep one width from the start.
 * @param {import("../../generated/frames.js").Lesson} lesson
 */
export function plannedEntries(lesson) {
  const steps = /** @type {import("../lesson/scenario.js").Scenario|undefined} */ (lesson.scenario)?.steps ?? [];
  const scripts = steps.flatMap(({ html, solution }) => `${html}${solution?.html}`.match(/data-do="[^"]*/g) ?? []);
  // The cell of a configuration is wider than that of a write.
  return [APPENDING, CHANGING].reduce((sum, words) => sum + (scripts.join().match(words)?.length ?? 0), 0);
}

/**
 * Return the width that the columns of this many entries need to show their commands.
 * @param {number} entries
 * @param {LabelWidths} labels
 * @param {number} scale
 */
export const neededWidth = (entries, labels, scale) =>
  Math.ceil((Math.max(MIN_ENTRIES, entries) + SPARE_SHARE) * (labels.command * scale + FRAME_PX + 6));
