// A button on each visible fold, which summarizes the hidden events and expands the fold.

/** @import { Frame } from "./frame.js" */
/** @import { History } from "./history.js" */
/** @import { Piece } from "./time_scale.js" */

import { createJoin } from "../keyed.js";
import { seconds } from "../../words/numbers.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { el, setAttribute, setText } from "../../page/elements.js";
import { hiddenBy, nameOfFold } from "./time_scale.js";

/** @typedef {{elections: number, faults: number, commits: number, messages: number}} Hidden */

/** @param {Hidden} hidden */
export const describeFolded = ({ elections, faults, commits, messages }) =>
  clauses([
    elections && t("{elections:election|elections}", { elections }),
    faults && t("{faults:fault|faults}", { faults }),
    commits && t("{commits:commit|commits}", { commits }),
    messages && !elections && !faults && !commits && t("{messages:message|messages}", { messages }),
  ]) || t("nothing happened");

/** The minimum distance between two labels. */
const MIN_LABEL_SPACING = 118;

/** @typedef {{fold: Piece, name: number, bare: boolean, folded: string, hides: string}} Item */

export class FoldButtons {
  node = el("div", { class: "st-folds" });
  #join;
  /** @type {Frame|null} */
  #frame = null;

  /** @param {(name: number) => void} open */
  constructor(open) {
    this.#join = createJoin(this.node, {
      key: (/** @type {Item} */ { name }) => String(name),
      enter: ({ name }) =>
        el("button", { type: "button", on: { click: () => open(name) } }, el("span", {}, el("b"), " ", el("i"))),
      update: (node, item) => this.#place(node, item),
    });
  }

  /**
   * @param {History} history
   * @param {Frame} frame
   * @param {Piece[]} folds
   * @param {boolean} hidden
   */
  draw(history, frame, folds, hidden) {
    this.#frame = frame;
    let last = -Infinity;
    /** @type {Item[]} */
    const items = [];
    for (const fold of hidden ? [] : folds) {
      const middle = (fold.from + fold.to) / 2;
      const bare = !frame.turned && middle - last < MIN_LABEL_SPACING;
      if (!bare) last = middle;
      items.push({
        fold,
        name: nameOfFold(history, fold),
        bare,
        folded: t("{seconds} s folded", {
          seconds: seconds(fold.to_us - fold.from_us, (fold.to_us - fold.from_us) < 1e6 ? 2 : 1),
        }),
        hides: describeFolded(hiddenBy(history, fold)),
      });
    }
    this.#join(items);
  }

  /**
   * @param {HTMLElement} node
   * @param {Item} item
   */
  #place(node, { fold, bare, folded, hides }) {
    const frame = /** @type {Frame} */ (this.#frame);
    const ranges = frame.ranges(fold.from);
    const { x, y, width, height } = frame.box(
      fold.from + frame.lead,
      fold.to + frame.lead,
      ranges[0][0],
      ranges[ranges.length - 1][1],
    );
    Object.assign(node.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
    setAttribute(node, "aria-label", t("Open {folded}, {hides}", { folded, hides }));
    node.classList.toggle("bare", bare);
    const [bold, plain] = /** @type {HTMLElement} */ (node.firstElementChild).children;
    setText(bold, folded);
    setText(plain, hides);
  }
}
