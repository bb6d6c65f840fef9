// The row below the logs that shows where a harmed request belongs. A lost entry is struck out.

/** @import { Harm } from "../../raft/harm.js" */

import { classes, html, mount, render } from "../../page/html.js";
import { spaced } from "../../raft/commands.js";

/** Create the row. Screen readers get the same facts from the headline. */
export function createTrace() {
  const node = mount(html`<div class="mx-trace" aria-hidden="true"></div>`);
  return {
    /**
     * @param {HTMLElement} matrix
     * @param {Harm["trace"]} trace
     * @param {{base: number, whole: [number, number], fits: (text: string) => boolean}} columns
     */
    update(matrix, trace, { base, whole: [first, last], fits }) {
      const indices = trace?.indices.filter((index) => index > base && index >= first && index <= last) ?? [];
      if (!trace || indices.length === 0) return node.remove();
      const text = [spaced(trace.text), trace.text].find(fits) ?? "!";
      const cells = indices.map((index) =>
        html`<span class="${classes(trace.isLost && "lost")}" .style="--i: ${index - base - 1}">${text}</span>`
      );
      // The long label reaches under the first column.
      const label = (indices[0] > first && trace.longLabel) || trace.label;
      render(html`<b>${label}</b>${cells}`, node);
      if (!node.isConnected) matrix.append(node);
    },
  };
}
