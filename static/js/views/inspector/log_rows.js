// A figure that compares a few cells of several logs, one row for each.

import { html } from "../../page/html.js";
import { drawLogRow, drawLogTable } from "../../page/log_table.js";

const COLUMNS = 5;

/**
 * @typedef {object} Row
 * @property {string} server
 * @property {string} does
 * @property {(index: number) => unknown} cell
 */

/**
 * @param {number} first the index of the first column
 * @param {Row[]} rows
 * @param {unknown} caption
 */
export function drawLogRows(first, rows, caption) {
  const drawn = rows.map(({ server, does, cell }) =>
    drawLogRow({ name: server, role: does }, Array.from({ length: COLUMNS }, (_, i) => ({ content: cell(first + i) })))
  );
  return html`
    <figure class="cmp">
      <div aria-hidden="true">${drawLogTable(drawn, { first, columns: COLUMNS })}</div>
      <figcaption>${caption}</figcaption>
    </figure>
  `;
}
