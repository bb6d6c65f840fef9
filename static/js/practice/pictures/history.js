// The picture of client operations: one row each, with a bar from the request to the response.

import { historyChart } from "../../views/pictures/history_chart.js";
import { t } from "../../words/translate.js";

/**
 * @import { Mark, PictureView } from "../types.js"
 * @typedef {{client: string, op: "put"|"get", value: number, start: number, end: number,
 *   timeout: number|null}} Operation
 */

/**
 * @param {{operations: Operation[]}} picture
 * @param {{marks: Mark[]}} context
 * @returns {PictureView}
 */
export function drawHistory({ operations }, { marks }) {
  const slots = Math.max(...operations.map(({ end }) => end));
  const summary = (/** @type {Operation} */ each) => ({
    name: `${each.client} ${describe(each)}`,
    isUnknown: each.timeout !== null,
  });
  return {
    slots,
    operations: new Map(operations.map((each) => [each.client, summary(each)])),
    draw: (controls) =>
      historyChart(
        operations.map((each) => ({
          ...each,
          says: describe(each),
          mark: marks.find(({ server }) => server === each.client)?.says,
          onTrack: controls.track?.(each.client),
          onRow: controls.operation?.(each.client),
        })),
        slots,
      ),
  };
}

/** @param {Operation} operation */
const describe = ({ op, value }) => op === "put" ? t("writes {value}", { value }) : t("reads {value}", { value });
