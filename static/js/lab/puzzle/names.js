// The names in a puzzle's condition, with their meanings.

import { html } from "../../page/html.js";

/** @param {Record<string, string>} names */
export const drawNames = (names) =>
  html`
    <dl class="puzzle-names">
      ${Object.entries(names).map(([name, says]) =>
        html`<div><dt><code>${name}</code></dt>${" "}<dd>${says}</dd></div>`
      )}
    </dl>
  `;
