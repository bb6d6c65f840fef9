// The drawing of one chart: its scale, its lines or lanes, their labels, and the places that notes point at.

import { classes, html, svg } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t } from "../../words/translate.js";
import { formatValue, STATE_NAMES, STATES } from "./charts.js";
import { groupEnds, lineOf, pathOf, periodsOf, topOf, xOf, yOf } from "./geometry.js";

/**
 * @import { Sample } from "../../generated/state.js"
 * @import { Chart } from "./charts.js"
 * @import { Point, Span, TermAt } from "./geometry.js"
 * @typedef {{samples: Sample[], span: Span, servers: string[], termAt?: TermAt}} Data
 * @typedef {{chart: string, server?: string|null, time_us?: number|null, says?: string, target?: string}} Note a ring on
 *   a server's line, or on the highest one, at the last value up to `time_us`, which is the end by default. The chart leaves
 *   room for what it `says`, and `figure/notes.js` finds it by its `target`.
 * @typedef {object} Plot
 * @property {unknown} scale the labels of the vertical axis
 * @property {unknown} drawing
 * @property {unknown} ends the labels at the ends of the lines
 * @property {(note: Note) => {x: number, y: number}} locate
 */

/**
 * Return the class that gives a server its colour and dashes.
 * @param {string[]} servers
 * @param {string} server
 */
export const lookOf = (servers, server) => `series-${servers.indexOf(server) + 1}`;

/**
 * Draw the names of some servers, each in its colour.
 * @param {string[]} servers all of them
 * @param {string[]} named
 */
export const namesOf = (servers, named) =>
  named.length === servers.length && named.length > 2
    ? html`<b>${t("all")}</b>`
    : named.map((server) => html`<b class="${lookOf(servers, server)}">${server}</b>${" "}`);

/**
 * @param {Chart} chart
 * @param {Data} data
 * @returns {Plot}
 */
export const plotOf = (chart, data) => chart.name === STATES ? plotStates(data) : plotValues(chart, data);

/**
 * @param {Chart} chart
 * @param {Data} data
 * @returns {Plot}
 */
function plotValues(chart, { samples, span, servers }) {
  const lines = servers.map((server) => lineOf(chart, samples, server)).filter(({ runs }) => runs.length > 0);
  const top = topOf(chart, lines);
  const place = (/** @type {Point} */ { time_us, value }) => ({ x: xOf(span, time_us), y: yOf(top, value) });
  const lasts = lines.map(({ server, runs }) => ({ server, ...place(runs.flat().at(-1) ?? runs[0][0]) }));
  // A line that stops early has its label there, where it shows that the values stop.
  const reached = xOf(span, samples[samples.length - 1].time_us);
  const hasStopped = (/** @type {{x: number}} */ { x }) => x < reached - 15;
  const stopped = lasts.filter(hasStopped);
  const courses = lines.map((line) => ({ look: lookOf(servers, line.server), d: pathOf(line, span, top) }));
  // A thin line under the dashes keeps a course in one piece.
  const paths = ["thin", ""].flatMap((kind) =>
    courses.map(({ look, d }) => svg`<path class="${look} ${kind}" d="${d}" />`)
  );
  const stops = stopped.map(({ server, x, y }, i) => {
    const together = stopped.filter((other) => Math.abs(other.x - x) < 25 && Math.abs(other.y - y) < 25);
    const label = together[0] === stopped[i] &&
      html`<span>${namesOf(servers, together.map((each) => each.server))}</span>`;
    return html`<i class="${
      classes("dash-stop", y < 25 && "high", lookOf(servers, server))
    }" .style="left: ${x}%; top: ${y}%">${label}</i>`;
  });
  const groups = groupEnds(lasts.filter((last) => !hasStopped(last)));
  // An outlier that has returned to the other lines gets a label at its peak too.
  const [peak, second] = lines.map(({ server, runs }) => ({
    server,
    ...place(runs.flat().reduce((a, b) => b.value > a.value ? b : a)),
  }))
    .sort((a, b) => a.y - b.y);
  const hasReturned = chart.name !== "latency" && second && second.y - peak.y > 25 && peak.x < 85 &&
    groups.some(({ y, servers: named }) => named.includes(peak.server) && named.length > 1 && y - peak.y > 25);
  const peakLabel = hasReturned &&
    html`<i class="dash-peak" .style="left: ${peak.x}%; top: ${peak.y}%">${namesOf(servers, [peak.server])}</i>`;
  return {
    scale: [top, top / 2, 0].map((value) => html`<span>${value ? formatValue(chart, value) : 0}</span>`),
    drawing: html`
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="dash-rules" d="M0,0H100M0,50H100M0,100H100" />${paths}
      </svg>
      ${stops}${peakLabel}${lines.length === 0 && html`<p>${t("no values")}</p>`}
    `,
    // The gaps share the free height, so labels stay near their lines and never overlap.
    ends: html`
      ${groups.map(({ y, servers: named }, i) =>
        html`<i .style="flex-grow: ${y - (groups[i - 1]?.y ?? 0)}"></i><span>${namesOf(servers, named)}</span>`
      )}
      <i .style="flex-grow: ${100 - (groups.at(-1)?.y ?? 0)}"></i>
    `,
    locate({ server, time_us }) {
      const candidates = lines.filter((line) => !server || line.server === server)
        .flatMap(({ runs }) => runs.flat().findLast((point) => point.time_us <= (time_us ?? Infinity)) ?? []);
      const [point] = candidates.sort((a, b) => b.time_us - a.time_us || b.value - a.value);
      return point ? place(point) : { x: reached, y: 100 };
    },
  };
}

/**
 * Draw a lane for each server.
 * @param {Data} data
 * @returns {Plot}
 */
function plotStates({ samples, span, servers, termAt }) {
  const lanes = servers.map((server) => {
    const periods = periodsOf(samples, server, termAt).map(({ from_us, to_us, state, term }) => {
      const [left, right] = [xOf(span, from_us), xOf(span, to_us)];
      const label = state !== "follower" && html`<span>${STATE_NAMES[state]}</span>`;
      const look = term ? termClass(term) : "";
      return html`<i class="is-${state} ${look}" .style="left: ${left}%; width: ${right - left}%">${label}</i>`;
    });
    return html`<div class="dash-lane ${lookOf(servers, server)}">${periods}</div>`;
  });
  return {
    scale: null,
    drawing: html`<div class="dash-lanes">${lanes}</div>`,
    ends: servers.map((server) => html`<span class="of-lane">${namesOf(servers, [server])}</span>`),
    locate({ server, time_us }) {
      const sample = samples.findLast((each) => each.time_us <= (time_us ?? Infinity)) ?? samples[0];
      const lane = servers.findIndex((each) => server ? each === server : sample.servers[each]?.state === "leader");
      return { x: xOf(span, sample.time_us), y: 100 * (Math.max(0, lane) + .5) / servers.length };
    },
  };
}
