// Chooses between the full and the short spellings in a cell: "x = 2" or "x=2", and "term 1" or "T1".

/** @import { Entry, State } from "../../generated/state.js" */
/** @import { Caption } from "./captions.js" */

import { spaced } from "../../raft/commands.js";
import { t } from "../../words/translate.js";

/** The size of a wide cell's first line, relative to its other lines. */
export const WIDE_TEXT = 14.5 / 11;
/** A cell's border, the least padding, and the gap to the next cell. */
const FRAME_PX = 8;
/** A row of this height has room for three lines in a cell. */
const THREE_LINES_PX = 50;

/**
 * @typedef {object} Spelling
 * @property {number} lines the number of lines that a cell has room for
 * @property {(text: string) => boolean} fitsFirstLine
 * @property {boolean} [mayWrap] whether a command that is too long takes the lines of its term and its detail
 */

/**
 * Return whether a cell needs its detail. Of a configuration's details, that is true only of those about a learner:
 * without its word, "+S6" would read as a new voter.
 * @param {Entry} entry
 * @param {Caption} caption
 */
export const needsDetail = (entry, { detail }) =>
  entry.kind === "configuration" ? [t("learner"), t("voter")].includes(detail) : detail !== "";

/**
 * Return the texts of a cell, apart from its term.
 * @param {Entry} entry
 * @param {Caption} caption
 * @param {Spelling} spelling
 * @returns {{text: string, detail: string, isWrapped?: boolean}}
 */
export function spell(entry, caption, { lines, fitsFirstLine, mayWrap }) {
  const { text, detail } = caption;
  const hasDetail = needsDetail(entry, caption);
  if (entry.kind === "configuration") return { text, detail: hasDetail && lines > 1 ? detail : "" };
  // In a cell of two lines, a detail moves the term up beside the text.
  const beside = !hasDetail || lines > 2 ? "" : lines === 2 ? ` T${entry.term}` : ` ${detail}`;
  // A line may also end after an arrow, as in "open→commit".
  if (mayWrap && !fitsFirstLine(text + beside)) return { text: text.replace("→", "→\u200b"), detail, isWrapped: true };
  return { text: fitsFirstLine(spaced(text) + beside) ? spaced(text) : text, detail };
}

/** Create the holder of the current spelling. That keeps its identity until the cells change, so rows can compare it. */
export function createSpeller() {
  let key = "";
  return {
    /** @type {Spelling} */
    current: { lines: 1, fitsFirstLine: () => false },
    /** Whether the cells have room for the word "term". */
    spellsTerms: false,
    /**
     * @param {State} state
     * @param {{width: number, look: import("./cell_size.js").CellLook, scale: number, rowHeight: number,
     *   isTight?: boolean}} cell
     * @param {(text: string) => number} measure
     */
    update(state, { width, look, scale, rowHeight, isTight }, measure) {
      const lines = look === "line" || look === "term" ? 1 : rowHeight < THREE_LINES_PX * scale ? 2 : 3;
      const term = Math.max(0, ...Object.values(state.servers).map(({ log }) => log.entries.at(-1)?.term ?? 0));
      const now = String([width, look, scale, lines, term, isTight]);
      if (now === key) return;
      key = now;
      const room = (width - FRAME_PX) / scale;
      const first = look === "wide" ? room / WIDE_TEXT : look === "line" ? room - measure(` T${term}`) : room;
      this.spellsTerms = look !== "line" && measure(t("term {term}", { term })) <= room + 1;
      this.current = {
        lines,
        mayWrap: isTight && lines > 1,
        fitsFirstLine: (text) => measure(text) <= first,
      };
    },
  };
}
