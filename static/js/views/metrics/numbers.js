// The dashboard's times and values as text: on the axis, at the cursor, and in a table.

import { html } from "../../page/html.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { formatValue, STATE_NAMES, STATES } from "./charts.js";
import { valueAt } from "./geometry.js";

/**
 * @import { Sample } from "../../generated/state.js"
 * @import { Chart } from "./charts.js"
 * @typedef {{origin_us: number, format: (time_us: number) => string}} Clock the labels of the time axis
 */

/** @param {number} us */
export const formatSeconds = (us) => t("{seconds} s", { seconds: Number(seconds(us, 1)) });

/** @type {Clock} */
export const RUN_CLOCK = { origin_us: 0, format: formatSeconds };

/**
 * Return a clock that counts from a moment.
 * @param {number} origin_us
 * @param {boolean} isNow
 * @returns {Clock}
 */
export const relativeClock = (origin_us, isNow) => ({
  origin_us,
  format: (time_us) =>
    time_us === origin_us
      ? (isNow ? t("now") : formatSeconds(0))
      : `${time_us < origin_us ? "−" : "+"}${formatSeconds(Math.abs(time_us - origin_us))}`,
});

/**
 * @param {Chart} chart
 * @param {Sample} sample
 * @param {string} server
 */
function textAt(chart, sample, server) {
  if (chart.name === STATES) return STATE_NAMES[sample.servers[server]?.state];
  const value = valueAt(sample, server, chart.name);
  return value === undefined ? undefined : formatValue(chart, value);
}

/**
 * Return the different values of a sample, each with the servers that have it.
 * @param {Chart} chart
 * @param {Sample} sample
 */
export function readout(chart, sample) {
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const server of Object.keys(sample.servers)) {
    const text = textAt(chart, sample, server);
    if (text !== undefined) found.set(text, [...found.get(text) ?? [], server]);
  }
  return [...found];
}

/**
 * Draw a chart's values, the newest first.
 * @param {Chart} chart
 * @param {{samples: Sample[], servers: string[]}} data
 * @param {Clock} clock
 */
export function drawTable(chart, { samples, servers }, clock) {
  const rows = samples.toReversed().map((sample) => {
    const cells = servers.map((server) => html`<td>${textAt(chart, sample, server) ?? "–"}</td>`);
    return html`<tr><th scope="row">${clock.format(sample.time_us)}</th>${cells}</tr>`;
  });
  return html`
    <div class="dash-table" tabindex="0" role="region" aria-label="${chart.title}">
      <table>
        <thead>
          <tr><th scope="col">${t("Time")}</th>${servers.map((server) => html`<th scope="col">${server}</th>`)}</tr>
        </thead>
        <tbody>${rows}</tbody>
      </table>
    </div>
  `;
}
