// Client operations as bars in time, each from its request to its response. Lessons and practice problems share it.

import { html } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";

/**
 * One operation. Times are slots, which give only the order. A write that got no response has a `timeout`, and may
 * take effect until `end`.
 * @typedef {object} Bar
 * @property {string} client
 * @property {"put"|"get"|"wait"} op the look of the bar: it changes something, changes nothing, or is a pause
 * @property {string} says
 * @property {number} start
 * @property {number} end
 * @property {number|null} timeout
 * @property {unknown} [result] shown under its label
 * @property {string} [unknownLabel] why it has no response, unless it timed out
 * @property {boolean} [hasBand] whether its time is shaded behind all rows
 * @property {string} [group] the heading of the rows that it belongs to
 * @property {string} [mark] what is wrong with it
 * @property {boolean} [isMarked] whether it is part of a combination that is impossible
 * @property {string} [target] its name for the notes of a figure
 * @property {unknown} [onTrack] a control over its track
 * @property {unknown} [onRow] a control over its row
 */

const describeKey = () =>
  t("Each bar runs from a client's request to its response. Time runs to the right and isn't to scale.");

/**
 * @param {Bar[]} bars
 * @param {number} slots
 * @param {string} [key] how to read the chart
 */
export function historyChart(bars, slots, key = describeKey()) {
  // A line at each response shows which requests came after it.
  const guides = bars.filter(({ timeout, end }) => timeout === null && end < slots)
    .map(({ end }) => span("history-guide", end, end));
  const bands = bars.filter(({ hasBand }) => hasBand).map(({ start, end }) => span("history-band", start, end));
  const rows = bars.map((bar, row) => drawRow(bar, bar.group !== bars[row - 1]?.group));
  return html`
    <div class="history-picture">
      <div class="history-grid" role="list" .style="--slots: ${slots}">
        <div class="history-guides">${bands}${guides}</div>
        ${rows}
      </div>
      <p class="history-key">${key}</p>
    </div>
  `;
}

/**
 * @param {Bar} bar
 * @param {boolean} beginsGroup
 */
function drawRow(bar, beginsGroup) {
  const { client, op, says, start, end, timeout, result, group, mark, isMarked, target, onTrack, onRow } = bar;
  const spoken = timeout === null
    ? t("from time {start} to time {end}", { start, end })
    : t("from time {start}; timed out at time {end}", { start, end: timeout });
  return html`
    <div class="history-row" role="listitem" data-client="${client}" data-op="${op}" ?data-marked="${isMarked}">
      ${beginsGroup && group && html`<p class="history-group"><span>${group}</span></p>`}
      <span class="history-label">
        <small>${client}</small>${" "}<b>${says}</b>
        ${timeout !== null && html`<i>${bar.unknownLabel ?? tc("operation", "timed out")}</i>`}
        ${result && html`<em>${result}</em>`}
      </span>
      <div class="history-track">
        <span class="vh">${spoken}</span>
        ${span("history-bar", start, timeout ?? end, target)}
        ${timeout !== null && span("history-unknown", timeout, end)}
        ${onTrack}
      </div>
      ${mark && html`<p class="history-mark">${mark}</p>`}
      ${onRow}
    </div>
  `;
}

/**
 * @param {string} name
 * @param {number} start
 * @param {number} end
 * @param {string} [target]
 */
const span = (name, start, end, target) =>
  html`
    <span class="${name}" data-target="${target}" ?data-solid="${name !== "history-guide"}"
      .style="--start: ${start}; --end: ${end}"></span>
  `;
