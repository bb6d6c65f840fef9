// The dashboard: charts of a cluster's metrics on one time axis, with one cursor.
// It needs only samples and the style sheet `metrics`, so the lab, practice problems and imports share it.

import { button } from "../../page/buttons.js";
import { classes, guard, html, mount, render } from "../../page/html.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { CHARTS, formatValue, SCALE, STATE_NAMES, STATES } from "./charts.js";
import { nearest, serversOf, ticksOf, xOf } from "./geometry.js";
import { drawTable, readout, RUN_CLOCK } from "./numbers.js";
import { lookOf, namesOf, plotOf } from "./plot.js";

/**
 * @import { Sample } from "../../generated/state.js"
 * @import { Chart } from "./charts.js"
 * @import { Span, TermAt } from "./geometry.js"
 * @import { Clock } from "./numbers.js"
 * @import { Data, Note, Plot } from "./plot.js"
 * @typedef {{time_us: number, says: string}} Marker a change to the cluster
 */

/**
 * @typedef {object} Shown
 * @property {Sample[]} samples oldest first, at least one
 * @property {Span} [span] the times on the axis, if they should not follow the samples
 * @property {Clock} [clock]
 * @property {TermAt} [termAt] if terms are known, leaders have their colours, as on the timeline
 * @property {Chart[]} [charts] the charts that exist
 * @property {string[]} [chosen] the charts to show until the user asks for all
 * @property {Marker[]} [markers]
 * @property {Note[]} [notes]
 * @property {Record<string, number>} [healthy] the values of a healthy cluster, like those of a sample
 * @property {string[]} [settings] sentences about the cluster's settings, which are shown on request
 * @property {number} [playhead] the index of the current sample, if it is not the last
 */

/** The distance below which two markers share a letter, in percent of the plot. */
const MARKER_DISTANCE = 5;

/**
 * Return the letter of a marker. Numbers belong to a figure's notes.
 * @param {number} index
 */
const letterOf = (index) => String.fromCharCode("A".charCodeAt(0) + index);

export class Dashboard {
  node = mount(html`<div class="dash"></div>`);
  /** @type {Shown} */
  #shown = { samples: [] };
  /** @type {Data} */
  #data = { samples: [], span: { from_us: 0, to_us: 0 }, servers: [] };
  /** @type {Map<Chart, Plot>} */
  #plots = new Map();
  /** @type {number|null} the time that the user points at */
  #cursor_us = null;
  #showsAll = false;
  /** @type {"charts"|"table"} */
  #view = "charts";
  #showsSettings = false;
  /** @type {string|null} the server whose lines are highlighted */
  #singled = null;
  #seek;

  /** @param {(time_us: number) => void} [seek] go to the time of a sample that the user has chosen */
  constructor(seek) {
    this.#seek = seek;
  }

  /** @param {Shown} shown */
  show(shown) {
    const { samples, span = { from_us: samples[0].time_us, to_us: samples[samples.length - 1].time_us } } = shown;
    if (samples !== this.#data.samples) {
      this.#data = { samples, span, servers: serversOf(samples), termAt: shown.termAt };
      this.#plots.clear();
    }
    // A new choice of charts belongs to a new text, which is about those.
    if (String(shown.chosen) !== String(this.#shown.chosen)) this.#showsAll = false;
    this.#shown = shown;
    this.#draw();
  }

  /**
   * Move the cursor, or remove it.
   * @param {number|null} time_us
   */
  point(time_us) {
    this.#cursor_us = time_us;
    this.#draw();
  }

  /** @param {() => void} change */
  #redrawAfter = (change) => () => {
    change();
    this.#draw();
  };

  #draw() {
    const { samples, charts: all = CHARTS, chosen = [], playhead, clock = RUN_CLOCK, settings = [] } = this.#shown;
    const isChosen = (/** @type {Chart} */ { name }) => chosen.length === 0 || this.#showsAll || chosen.includes(name);
    const charts = all.filter(isChosen);
    const index = this.#cursor_us === null ? playhead : nearest(samples, this.#cursor_us);
    const markers = groupMarkers(this.#shown.markers ?? [], this.#data.span);
    const longest = Math.max(...this.#data.servers.map(({ length }) => length));
    const singled = this.#singled ? `--others: .15; --${lookOf(this.#data.servers, this.#singled)}: 1` : "";
    const figures = charts.map((chart) => this.#chart(chart, index === undefined ? null : samples[index], markers));
    const list = markers.map(({ time_us, says }, i) =>
      html`<li><i>${letterOf(i)}</i><span class="vh">${clock.format(time_us)}: </span>${says}</li>`
    );
    const content = html`
      <div class="dash-bar">
        ${this.#legend()}
        ${markers.length > 0 && html`<ol class="dash-markers">${list}</ol>`}
        ${this.#switches(chosen.length > 0 && chosen.length < all.length)}
      </div>
      ${this.#showsSettings && html`<ul class="dash-settings">${settings.map((each) => html`<li>${each}</li>`)}</ul>`}
      ${this.#view === "charts" && this.#slider(charts, index ?? samples.length - 1)}
      <div class="dash-grid" data-count="${charts.length}" .style="--name: ${Math.min(longest, 14)}; ${singled}">
        ${figures}
      </div>
    `;
    render(content, this.node);
  }

  /** Draw a button for each server, which highlights its lines, and the key to the lanes. */
  #legend() {
    const { servers, samples } = this.#data;
    const buttons = servers.map((server) => {
      const isOn = this.#singled === server;
      const toggle = this.#redrawAfter(() => this.#singled = isOn ? null : server);
      return html`
        <button type="button" class="${lookOf(servers, server)}" aria-pressed="${String(isOn)}" @click="${toggle}">
          <svg viewBox="0 0 20 2" aria-hidden="true"><path d="M0,1H20" /></svg>${server}
        </button>
      `;
    });
    const occurs = (/** @type {string} */ state) =>
      samples.some((sample) => Object.values(sample.servers).some((report) => report.state === state));
    const keys = /** @type {const} */ (["leaderless", "silent"]).filter(occurs).map((state) =>
      html`<span aria-hidden="true"><i class="is-${state}"></i>${STATE_NAMES[state]}</span>`
    );
    return html`<div class="dash-legend" role="group" aria-label="${t("Highlight a server")}">${buttons}${keys}</div>`;
  }

  /** @param {boolean} hasMore whether some charts are left out by default */
  #switches(hasMore) {
    const toggle = (/** @type {string} */ label, /** @type {boolean} */ isOn, /** @type {() => void} */ change) =>
      button(label, this.#redrawAfter(change), { look: "sm", "aria-pressed": String(isOn) });
    const isTable = this.#view === "table";
    return html`
      <div class="dash-switches">
        ${hasMore && toggle(t("All charts"), this.#showsAll, () => this.#showsAll = !this.#showsAll)}
        ${toggle(t("Numbers"), isTable, () => this.#view = isTable ? "charts" : "table")}
        ${Boolean(this.#shown.settings?.length) &&
          toggle(t("Settings"), this.#showsSettings, () => this.#showsSettings = !this.#showsSettings)}
      </div>
    `;
  }

  /**
   * Draw the invisible slider with which keys move the cursor, and screen readers read the values there.
   * @param {Chart[]} charts
   * @param {number} index
   */
  #slider(charts, index) {
    const { samples, clock = RUN_CLOCK } = this.#shown;
    const values = charts.map((chart) =>
      `${chart.title}: ${clauses(readout(chart, samples[index]).map(([text, named]) => `${named.join(" ")} ${text}`))}`
    );
    const onInput = (/** @type {{target: HTMLInputElement}} */ { target }) =>
      this.#choose(samples[target.valueAsNumber]);
    return html`
      <input type="range" class="vh" aria-label="${t("Time in the charts")}" min="0" max="${samples.length - 1}"
        .value="${String(index)}" aria-valuetext="${clock.format(samples[index].time_us)}. ${values.join(". ")}"
        @input="${onInput}" @blur="${() => this.point(null)}">
    `;
  }

  /** @param {Sample} sample */
  #choose({ time_us }) {
    this.point(time_us);
    this.#seek?.(time_us);
  }

  /**
   * Return the sample under the pointer.
   * @param {MouseEvent} event
   */
  #sampleAt({ clientX, currentTarget }) {
    const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    const { samples, span } = this.#data;
    return samples[nearest(samples, span.from_us + (clientX - left) / width * (span.to_us - span.from_us))];
  }

  /**
   * @param {Chart} chart
   * @param {Sample|null} current the sample at the cursor
   * @param {Marker[]} markers
   */
  #chart(chart, current, markers) {
    const { healthy = {}, clock = RUN_CLOCK } = this.#shown;
    const isTable = this.#view === "table";
    const values = current && !isTable && readout(chart, current).filter(([text]) => text !== STATE_NAMES.follower)
      .map(([text, named]) => html`<span>${namesOf(this.#data.servers, named)} ${text}</span>`);
    const usual = chart.name in healthy &&
      html`<small>${t("Healthy: {value}", { value: formatValue(chart, healthy[chart.name] / SCALE) })}</small>`;
    return html`
      <section class="${classes("dash-chart", chart.name === STATES && "of-states")}" data-chart="${chart.name}">
        <header title="${chart.meaning}">
          <h3>${chart.title}</h3>${usual}
          ${values
            ? html`<p class="dash-readout" aria-hidden="true">${values}</p>`
            : html`<code>${chart.source}</code>`}
        </header>
        ${isTable
          ? guard([chart, this.#data], () => drawTable(chart, this.#data, clock))
          : this.#plot(chart, current, markers)}
      </section>
    `;
  }

  /**
   * @param {Chart} chart
   * @param {Sample|null} current
   * @param {Marker[]} markers
   */
  #plot(chart, current, markers) {
    const [{ span }, { notes = [], clock = RUN_CLOCK }] = [this.#data, this.#shown];
    const plot = this.#plots.get(chart) ?? plotOf(chart, this.#data);
    this.#plots.set(chart, plot);
    const at = (/** @type {number} */ time_us) => `--x: ${xOf(span, time_us)}%`;
    const placed = notes.filter((note) => note.chart === chart.name).map((note) => ({ ...note, ...plot.locate(note) }));
    const ticks = current
      ? html`<b .style="${at(current.time_us)}">${clock.format(current.time_us)}</b>`
      : ticksOf(span, clock.origin_us, clock.format(span.from_us).length > 7 ? 3 : 4).map((time_us) =>
        html`<span .style="${at(time_us)}">${clock.format(time_us)}</span>`
      );
    const onMove = (/** @type {MouseEvent} */ event) => this.point(this.#sampleAt(event).time_us);
    const onLeave = (/** @type {PointerEvent} */ { pointerType }) => pointerType !== "touch" && this.point(null);
    return html`
      <div class="dash-notes">${placed.map(({ says }) => says && html`<p></p>`)}</div>
      <div class="dash-scale" aria-hidden="true">${guard([plot], () => plot.scale)}</div>
      <div class="dash-plot" aria-hidden="true" @pointermove="${onMove}" @pointerleave="${onLeave}"
        @click="${(/** @type {MouseEvent} */ event) => this.#choose(this.#sampleAt(event))}">
        ${guard([plot], () => plot.drawing)}
        ${markers.map(({ time_us }, i) =>
          html`<i class="dash-marker" data-letter="${letterOf(i)}" .style="${at(time_us)}"></i>`
        )}
        ${placed.map(({ x, y, target }) =>
          html`<i class="dash-ring" data-target="${target}" .style="--x: ${x}%; --y: ${y}%"></i>`
        )}
        ${current && html`<i class="dash-cursor" .style="${at(current.time_us)}"></i>`}
      </div>
      <div class="dash-ends" aria-hidden="true">${guard([plot], () => plot.ends)}</div>
      <div class="dash-ticks" aria-hidden="true">${ticks}</div>
    `;
  }
}

/**
 * Return the markers in a span. Those that would overlap are merged.
 * @param {Marker[]} markers in order of time
 * @param {Span} span
 */
export function groupMarkers(markers, span) {
  /** @type {Marker[]} */
  const groups = [];
  for (const { says, ...marker } of markers) {
    // A change can be newer than the last sample.
    const [last, time_us] = [groups.at(-1), Math.min(marker.time_us, span.to_us)];
    if (time_us < span.from_us) continue;
    if (!last || xOf(span, time_us) - xOf(span, last.time_us) >= MARKER_DISTANCE) groups.push({ time_us, says });
    else if (!last.says.split("; ").includes(says)) last.says += `; ${says}`;
  }
  return groups;
}
