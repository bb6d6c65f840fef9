// Large charts of the metrics on one time axis, with a shared cursor and a mark for each change to the cluster.

import { el, setAttribute, setProperty, setText } from "../../page/elements.js";
import { CLUSTER_DESCRIPTIONS, formatMilliseconds, formatSeconds, SERVER_LABELS } from "./metric_labels.js";
import { currentLeader } from "../logs/model.js";
import { t } from "../../words/translate.js";
import { chart, format, formatHealthy, leaderBar, serverScale, topOf } from "./metric_drawing.js";
import { groupChanges, leaderBands, nearest, roundUp, ticksOf, xOf } from "./metric_model.js";

/**
 * @import { Reading, State } from "../../types/state.js"
 * @import { ServerMetric } from "./metric_drawing.js"
 * @import { Change, Span } from "./metric_model.js"
 *
 * @typedef {object} Charted
 * @property {Reading[]} readings oldest first, at least one
 * @property {Span} span
 * @property {Change[]} changes
 * @property {boolean} namesChanges whether a mark says what was changed
 * @property {ServerMetric[]} enlarged the metrics that have a chart for each server
 *
 * @typedef {{node: HTMLElement, read: (reading: Reading, now: State|null) => void}} Row `read` shows the values of a reading, and
 * gets the current state unless the user points at another moment
 */

/** The four readings of the course. Each has the lowest top of its scale, and a second line of text below its value. */
const READINGS = /** @type {const} */ ([
  {
    name: "led_percent",
    least: 100,
    title: t("Leader stability"),
    // The latest reading can be older than a crash or an election.
    detail: (/** @type {Reading} */ reading, /** @type {State|null} */ now) => {
      const server = now ? currentLeader(now) : leaderBands([reading])[0].server;
      if (now) return server ? t("{server} leads", { server }) : t("no leader now");
      return server ? t("{server} led", { server }) : t("no leader");
    },
  },
  {
    name: "commit_p99_ms",
    least: 1,
    title: t("Commit latency"),
    detail: (/** @type {Reading} */ { cluster }) =>
      cluster.commit_p50_ms === null
        ? t("no commits")
        : t("p99; median {time}", { time: formatMilliseconds(cluster.commit_p50_ms) }),
  },
  {
    name: "elections",
    least: 4,
    title: t("Election frequency"),
    detail: (/** @type {Reading} */ { cluster }) => t("started; {count} won", { count: cluster.new_leaders }),
  },
  {
    name: "snapshots",
    least: 10,
    title: t("Snapshot rate"),
    detail: (/** @type {Reading} */ { cluster }) => t("for {count:commit|commits}", { count: cluster.commits }),
  },
]);

export class MetricCharts {
  #marks = el("div", { class: "mc-marks" });
  #rows = el("div", { class: "mc-rows" });
  #ticks = el("div", { class: "mc-ticks", "aria-hidden": "true" });
  #lines = el("div");
  #cursorTime = el("span");
  #plot = el(
    "div",
    { class: "mc-plot", role: "slider", tabindex: 0, "aria-label": t("Time in the charts") },
    this.#lines,
    el("i", { class: "mc-later" }),
    el("i", { class: "mc-cursor" }, this.#cursorTime),
  );
  node = el("div", { class: "mcharts" }, this.#marks, this.#rows, this.#ticks, this.#plot);
  /** @type {Charted|null} */
  #charted = null;
  /** @type {Row[]} */
  #drawn = [];
  /** The index of the reading at the playhead. */
  #current = 0;
  /** @type {State|null} */
  #state = null;
  /** The pointer's position, as a share of the plot's width. @type {number|null} */
  #pointer = null;
  #listeners;

  /**
   * @param {object} listeners
   * @param {(time_us: number) => void} listeners.seek the user has chosen a moment
   * @param {(index: number) => void} listeners.cursor the cursor is on another reading
   */
  constructor(listeners) {
    this.#listeners = listeners;
    this.#plot.addEventListener("pointermove", (event) => this.#point(event));
    this.#plot.addEventListener("pointerleave", () => this.#point(null));
    this.#plot.addEventListener("click", (event) => this.#seek(this.#indexAt(this.#shareOf(event))));
    this.#plot.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /** @param {Charted} charted */
  draw(charted) {
    const { readings, span, enlarged } = this.#charted = charted;
    this.#drawn = [
      ...READINGS.map((each) => clusterRow(each, charted)),
      ...enlarged.map((name) => serverRow(name, charted)),
    ];
    this.#rows.replaceChildren(...this.#drawn.map((row) => row.node));
    this.#ticks.replaceChildren(
      ...ticksOf(span).map((time_us) => placed(el("span", {}, formatSeconds(time_us)), span, time_us)),
    );
    this.#drawChanges(charted);
    setAttribute(this.#plot, "aria-valuemin", "0");
    setAttribute(this.#plot, "aria-valuemax", String(readings.length - 1));
  }

  /** Put the cursor on the reading at the playhead, unless the pointer is over the charts. @param {number} index @param {State|null} state */
  moveTo(index, state) {
    this.#state = state;
    this.#current = index;
    this.#read();
  }

  /** @param {Charted} charted */
  #drawChanges({ span, changes, namesChanges }) {
    const groups = groupChanges(changes, span);
    this.#lines.replaceChildren(...groups.map(({ time_us }) => placed(el("i", { class: "mc-change" }), span, time_us)));
    this.#marks.replaceChildren(...groups.map(({ time_us, directives, width }) => {
      const text = namesChanges ? directives.join("; ") : t("change");
      const mark = el("span", { title: `${formatSeconds(time_us)}: ${text}` }, text);
      mark.style.maxWidth = `${width}%`;
      return placed(mark, span, time_us);
    }));
  }

  #read() {
    if (!this.#charted) return;
    const { readings, span } = this.#charted;
    const index = this.#pointer === null ? this.#current : this.#indexAt(this.#pointer);
    const [reading, current] = [readings[index], readings[this.#current]];
    for (const row of this.#drawn) row.read(reading, this.#pointer === null ? this.#state : null);
    setProperty(this.#plot, "--cursor", `${xOf(span, reading.time_us)}%`);
    setProperty(this.#plot, "--playhead", `${xOf(span, current.time_us)}%`);
    setText(this.#cursorTime, formatSeconds(reading.time_us));
    const values = READINGS.map(({ name, title }) => `${title} ${format(name, current.cluster[name])}`);
    setAttribute(this.#plot, "aria-valuenow", String(this.#current));
    setAttribute(this.#plot, "aria-valuetext", `${formatSeconds(current.time_us)}: ${values.join(", ")}`);
    this.#listeners.cursor(index);
  }

  /** @param {MouseEvent} event */
  #shareOf({ clientX }) {
    const { left, width } = this.#plot.getBoundingClientRect();
    return (clientX - left) / width;
  }

  /** Return the index of the reading nearest to a share of the plot's width. @param {number} share */
  #indexAt(share) {
    if (!this.#charted) return 0;
    const { readings, span } = this.#charted;
    return nearest(readings, span.from_us + share * (span.to_us - span.from_us));
  }

  /** @param {PointerEvent|null} event */
  #point(event) {
    this.#pointer = event && this.#shareOf(event);
    this.#read();
  }

  /** @param {number} index */
  #seek(index) {
    const reading = this.#charted?.readings[index];
    if (reading) this.#listeners.seek(reading.time_us);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const last = (this.#charted?.readings.length ?? 0) - 1;
    const index = { ArrowLeft: this.#current - 1, ArrowRight: this.#current + 1, Home: 0, End: last }[event.key];
    if (index === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    this.#seek(index);
  }
}

/** @template {HTMLElement} T @param {T} node @param {Span} span @param {number} time_us */
function placed(node, span, time_us) {
  node.style.left = `${xOf(span, time_us)}%`;
  return node;
}

/** @param {typeof READINGS[number]} reading @param {Charted} charted @returns {Row} */
function clusterRow({ name, least, title, detail }, { readings, span }) {
  const points = readings.map((reading) => ({ time_us: reading.time_us, value: reading.cluster[name] }));
  const { healthy } = readings[readings.length - 1];
  const well = healthy?.cluster[name] ?? null;
  const top = roundUp(topOf(name, points, well, least));
  const [value, more] = [el("b", { "data-reading": name }), el("span")];
  const label = el(
    "div",
    { class: "mc-label", title: CLUSTER_DESCRIPTIONS[name] },
    el("h3", {}, title),
    el("p", {}, value, more),
    healthy && well !== null && el("small", {}, t("Healthy: {value}", { value: formatHealthy(name, well) })),
  );
  const drawing = el(
    "div",
    { class: "mc-drawing" },
    name === "led_percent" && leaderBar(readings, span),
    el(
      "div",
      { class: "mc-scale", "data-top": name !== "led_percent" && format(name, top) },
      chart(points, span, [0, top], well),
    ),
  );
  return {
    node: el("section", { class: "mc-row" }, label, drawing),
    read(reading, now) {
      setText(value, format(name, reading.cluster[name]));
      setText(more, detail(reading, now));
    },
  };
}

/** Draw one strip for each server, all on the same scale. @param {ServerMetric} name @param {Charted} charted @returns {Row} */
function serverRow(name, { readings, span }) {
  const { lines, range, well } = serverScale(name, readings);
  const values = new Map([...lines.keys()].map((id) => [id, el("b")]));
  const strips = [...lines].map(([id, points]) =>
    el(
      "div",
      { class: "mc-row mc-strip" },
      el("p", { class: "mc-label" }, el("span", {}, id), values.get(id)),
      el("div", { class: "mc-drawing" }, chart(points, span, range, well)),
    )
  );
  return {
    node: el("section", { class: "mc-servers" }, el("h3", {}, SERVER_LABELS[name]), ...strips),
    read({ servers }) {
      for (const [id, value] of values) setText(value, format(name, servers[id]?.[name] ?? null));
    },
  };
}
