// A figure that compares a few cells of several logs, one row for each.

import { html } from "../../page/html.js";

export const COLUMNS = 5;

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
  const indices = Array.from({ length: COLUMNS }, (_, i) => first + i);
  const row = (/** @type {Row} */ { server, does, cell }) =>
    html`
      <div class="cmprow">
        <span class="cmpl"><b>${server}</b><span class="faint">${does}</span></span>
        ${indices.map((index) => cell(index) ?? html`<span></span>`)}
      </div>
    `;
  return html`
    <figure class="cmp">
      <div class="tails" aria-hidden="true">
        <div class="cmprow hd">
          <span class="cmpl"></span>
          ${indices.map((index) => html`<span class="num">${index}</span>`)}
        </div>
        ${rows.map(row)}
      </div>
      <figcaption>${caption}</figcaption>
    </figure>
  `;
}
