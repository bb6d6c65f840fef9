// The row below the logs that shows a log as it was before it last lost entries, so that a figure can compare the two.

import { classes, html, mount, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { captionOf } from "./captions.js";
import { entryAt, isSameEntry, lastIndex } from "./model.js";

/**
 * @import { State } from "../../types/state.js"
 * @import { ViewModel } from "../../types/view.js"
 */

const TARGET = /^(?:(S\d+)\.)?removed$/;

/**
 * Return the server that a figure's target `removed` is about, and the state before it last lost entries.
 * @param {ViewModel} vm
 */
function lastRemoval({ targets, steps, position, stateAt }) {
  const found = targets?.map((target) => TARGET.exec(target)).find(Boolean);
  for (let i = found ? countUpTo(steps, position, (step) => step.position) - 1 : -1; i >= 0; i--) {
    for (const event of steps[i].events) {
      if (event.kind !== "EntriesTruncated" && event.kind !== "ServerCrashed" && event.kind !== "DiskWiped") continue;
      const [id, before, after] = [event.server, stateAt?.(steps[i].position - 1), stateAt?.(steps[i].position)];
      if (before && after && (found?.[1] ?? id) === id && lostEntries(id, before, after).length > 0) {
        return { id, before, lost: lostEntries(id, before, after) };
      }
    }
  }
  return null;
}

/**
 * @param {string} id
 * @param {State} before
 * @param {State} after
 */
const lostEntries = (id, before, after) =>
  before.servers[id].log.entries.filter((entry) => {
    const kept = entryAt(after.servers[id], entry.index);
    return entry.index > lastIndex(after.servers[id]) || (kept && !isSameEntry(entry, kept));
  });

/**
 * Return the last index in the row, which may lie beyond all logs, or 0 if there is no row.
 * @param {ViewModel} vm
 */
export const lastRemoved = (vm) => lastRemoval(vm)?.lost.at(-1)?.index ?? 0;

/** Create the row. Screen readers get the same facts from the figure's notes. */
export function createRemoved() {
  const node = mount(html`<div class="mx-row mx-removed" aria-hidden="true"></div>`);
  return {
    /**
     * @param {HTMLElement} matrix
     * @param {ViewModel} vm
     * @param {{base: number, whole: [number, number]}} columns
     */
    update(matrix, vm, { base, whole: [first, last] }) {
      const removal = lastRemoval(vm);
      if (!removal) return node.remove();
      const { id, before, lost } = removal;
      const cells = lost.filter(({ index }) => index > base && index >= first && index <= last).map((entry) =>
        html`
          <span class="${classes("cell stored conflict", termClass(entry.term))}" .style="--i: ${entry.index -
            base - 1}">
            <b data-word="${t("term")}">${entry.term}</b><i>${captionOf(before, before.servers[id], entry).text}</i>
          </span>
        `
      );
      render(html`<span class="mx-g">${t("{id} before", { id })}</span>${cells}`, node);
      if (!node.isConnected) matrix.append(node);
    },
  };
}
