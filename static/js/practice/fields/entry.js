// The widget for one log entry, which is clicked in the picture.

import { el } from "../../page/elements.js";
import { t } from "../../words/translate.js";
import { outcomeOf, outcomeTag } from "./outcome.js";

/** @typedef {{server: string, index: number}} Entry */

/**
 * @param {{lengths: Record<string, number>}} field
 * @param {import("../types.js").WidgetContext} context
 * @returns {import("../types.js").Widget}
 */
export function createEntry({ lengths }, context) {
  const { id, disabled } = context;
  const status = el("p", { class: "problem-hint", hidden: disabled });
  const describe = (/** @type {Entry|undefined} */ entry) => {
    status.textContent = entry
      ? t("Selected: {names}", { names: t("{server}, index {index}", { server: entry.server, index: entry.index }) })
      : t("No entry is selected.");
  };
  describe(context.value);

  const rows = Object.entries(lengths).filter(([, length]) => length > 0).map(([server, length], row) =>
    (context.picture.entries?.get(server) ?? []).slice(0, length).map((cell, column) => {
      const entry = { server, index: column + 1 };
      const isThis = (/** @type {Entry|undefined} */ other) => other?.server === server && other.index === entry.index;
      const on = {
        change() {
          describe(entry);
          context.change(entry);
        },
        keydown: (/** @type {KeyboardEvent} */ event) => moveVertically(event, row, column),
      };
      const name = `${t("{server}, index {index}", { server, index: entry.index })}, ${cell.textContent}`;
      const input = el("input", {
        type: "radio",
        name: id,
        "aria-label": name,
        checked: isThis(context.value),
        disabled,
        on,
      });
      const outcome = outcomeOf(context, isThis);
      const pick = el("span", { class: "entry-pick", "data-outcome": outcome }, input, outcome && outcomeTag(outcome));
      cell.append(pick);
      return { pick, input };
    })
  );

  /** Move between logs. Browsers treat Up and Down like Left and Right. @param {KeyboardEvent} event @param {number} row @param {number} column */
  function moveVertically(event, row, column) {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const cells = rows[row + step];
    const input = cells?.[Math.min(column, cells.length - 1)].input;
    input?.focus();
    input?.click();
  }

  return {
    node: status,
    focus: () => rows[0][0].input.focus(),
    destroy: () => rows.flat().forEach(({ pick }) => pick.remove()),
  };
}
