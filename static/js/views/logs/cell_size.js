// Chooses the size of the log cells. They are large while the logs are short, and shrink in a few steps before the logs have to scroll.

/**
 * @typedef {object} Space
 * @property {number} room the width available for the columns
 * @property {number} rowHeight
 * @property {number} scale the size of the text, relative to the usual one
 */

/**
 * The content of a cell: its command above "term 1", its command above "1", both on one line, or only its term.
 * @typedef {"wide"|"narrow"|"line"|"term"} CellLook
 */

/** The part of the spare column after the last entry that is kept in view, for the nextIndex marks. */
export const SPARE_SHARE = .4;
/** The minimum row heights for the two lines of a wide and of a narrow cell. */
const WIDE_ROW_PX = 44;
const NARROW_ROW_PX = 32;
const TERM_PX = 20;
const MAX_TERM_PX = 48;
const FULL_CHARS = 14;

/**
 * @param {Space & {columns: number, chars: number, size: import("./bar.js").Size, prefersTerms: boolean}} wanted
 * `chars` is the length of the longest command, and `prefersTerms` leaves the commands out if the logs fit only without them.
 * @returns {{width: number, look: CellLook}}
 */
export function cellSize({ room, rowHeight, scale, columns, chars, size, prefersTerms }) {
  const length = size === "full" ? FULL_CHARS : chars;
  const each = room / (columns - 1 + SPARE_SHARE) / scale;
  const height = rowHeight / scale;
  /** @type {[CellLook, number][]} */
  const steps = height < NARROW_ROW_PX
    ? [["line", length * 6.4 + 28]]
    : [["narrow", length * 6.6 + 18], ["narrow", length * 6.4 + 12]];
  if (height >= WIDE_ROW_PX) steps.unshift(["wide", length * 8 + 26], ["wide", length * 9 + 9]);
  const fitting = steps.find(([, width]) => width <= each);
  const termsOnly = size === "term" || (size === "command" && !fitting && prefersTerms);
  const [look, width] = termsOnly
    ? /** @type {const} */ (["term", Math.max(TERM_PX, Math.min(MAX_TERM_PX, each))])
    : fitting ?? steps[steps.length - 1];
  return { width: Math.floor(width * scale), look };
}
