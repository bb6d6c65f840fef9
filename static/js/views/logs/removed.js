// The row below the logs that shows a log as it was before it last lost entries, so that a figure can compare the two.

import { pointedTargets } from "../../state/decision.js";
import { classes, html, mount, render } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { captionOf } from "./captions.js";
import { entryAt, isSameEntry, lastIndex } from "./model.js";

/**
 * @import { State } from "../../generated/state.js"
 * @import { ViewModel } from "../../types/view.js"
 */

const TARGET = /^(?:(S\d+)\.)?removed$/;

/**
 * Yield each loss of entries with the state before it, the latest first.
 * @param {ViewModel} vm
 */
function* removals({ steps, position, stateAt }) {
  for (let i = countUpTo(steps, position, (step) => step.position) - 1; i >= 0; i--) {
    for (const event of steps[i].events) {
      if (event.kind !== "EntriesTruncated" && event.kind !== "ServerCrashed" && event.kind !== "DiskWiped") continue;
      const [id, before, after] = [event.server, stateAt?.(steps[i].position - 1), stateAt?.(steps[i].position)];
      const lost = before && after ? lostEntries(id, before, after) : [];
      if (before && lost.length > 0) yield { id, before, lost };
    }
  }
}

/**
 * Return the loss that a figure's target `removed` is about, and all servers that have lost the same entries.
 * @param {ViewModel} vm
 */
function lastRemoval(vm) {
  const found = pointedTargets(vm).map((target) => TARGET.exec(target)).find(Boolean);
  const all = found ? [...removals(vm)] : [];
  const last = all.find(({ id }) => (found?.[1] ?? id) === id);
  if (!last) return null;
  const same = all.filter(({ lost }) =>
    last.lost.every((entry) => lost.some((other) => other.index === entry.index && isSameEntry(entry, other)))
  );
  return { ...last, servers: [...new Set(same.map(({ id }) => id))].sort() };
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

/**
 * Return the row's label. It may reach under the empty columns, each of which has room for one more server.
 * @param {string} id
 * @param {string[]} servers
 * @param {number} empty
 */
function labelOf(id, servers, empty) {
  if (empty < 1) return t("{id} before", { id });
  return servers.length > empty + 1
    ? t("was in {n} logs", { n: servers.length })
    : t("{id} before", { id: servers.join(" ") });
}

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
      const { id, before, lost, servers } = removal;
      const cells = lost.filter(({ index }) => index > base && index >= first && index <= last).map((entry) =>
        html`
          <span class="${classes("cell stored conflict", termClass(entry.term))}" .style="--i: ${entry.index -
            base - 1}">
            <b data-word="${t("term")}">${entry.term}</b><i>${captionOf(before, before.servers[id], entry).text}</i>
          </span>
        `
      );
      render(html`<span class="mx-g">${labelOf(id, servers, lost[0].index - first)}</span>${cells}`, node);
      if (!node.isConnected) matrix.append(node);
    },
  };
}
