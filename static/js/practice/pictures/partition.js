// The picture of a partitioned cluster: the logs, with a box around each side.

import { html, icon } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { drawGrid, drawRow, placesIn } from "./logs.js";

/**
 * @param {{sides: import("./logs.js").LogRow[][]}} picture
 * @param {{marks: import("../types.js").Mark[]}} context
 * @returns {import("../types.js").PictureView}
 */
export function drawPartition({ sides }, { marks }) {
  const { servers, columns } = placesIn(sides.flat());
  /** @param {import("../types.js").Controls} controls */
  function draw(controls) {
    const boxes = sides.map((rows, i) => {
      const server = (/** @type {string} */ name) =>
        html`${name === rows[0].name && controls.side?.(i)}${controls.server?.(name)}`;
      const spoken = t("side {number}", { number: i + 1 });
      return html`
        ${i > 0 && html`<div class="partition-cut" aria-hidden="true">${icon("scissors")}</div>`}
        <div class="partition-side" role="rowgroup">
          ${rows.map((row) => drawRow(row, columns, marks, { ...controls, server }, spoken))}
        </div>
      `;
    });
    return html`<div class="logs-picture partition">${drawGrid(boxes, columns, controls)}</div>`;
  }
  return { servers, columns, sides: sides.length, draw };
}
