// The Metrics tab: the four readings of the course as charts, the other metrics on request, and the background load.

import { el, setAttribute, setHidden, setText } from "../../page/elements.js";
import { SERVER_LABELS } from "./metric_labels.js";
import { lasting } from "../../words/numbers.js";
import { t, tc } from "../../words/translate.js";
import { countUpTo, createFold } from "../fold.js";
import { MetricBoard } from "./metric_board.js";
import { MetricCharts } from "./metric_charts.js";
import { SERVER_METRICS } from "./metric_drawing.js";
import { emptyHistory, recentAt, spanOf, takeStep } from "./metric_model.js";

/**
 * @import { Reading, Settings } from "../../types/state.js"
 * @import { ServerMetric } from "./metric_drawing.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 */

const REFRESH_MS = 250;
/**
 * The writes per second that the switch turns on, by timing preset: about one per heartbeat.
 * @type {Record<string, number>}
 */
const LOADS = { lan: 20, wan: 5, classroom: 1 };

/** @param {Settings} settings */
const timeoutsOf = ({ election_timeout: [low, high], heartbeat }) =>
  t("{low} to {high}, with a heartbeat every {heartbeat}", {
    low: lasting(low),
    high: lasting(high),
    heartbeat: lasting(heartbeat),
  });

export class MetricsTab {
  #charts = new MetricCharts({ seek: (time_us) => this.#seek(time_us), cursor: (index) => this.#showTable(index) });
  /** The button of each row in the table, which adds the row's chart. */
  #toggles = new Map([...SERVER_METRICS.keys()].map((name) => [name, this.#createToggle(name)]));
  #board = new MetricBoard((name) => this.#toggles.get(name) ?? el("span"));
  #more = el(
    "details",
    { class: "mmore", on: { toggle: () => this.#onToggle() } },
    el("summary", {}, t("Each server, and more metrics")),
    this.#board.node,
  );
  #window = el("p", { class: "mwindow" });
  #body = el("div", { class: "mbody" }, el("div", {}, this.#charts.node, this.#window), this.#more);
  #none = el("p", { class: "mnone" }, t("No metrics yet. They appear once some time has passed."));
  #rate = el("span");
  #switch = el("button", { type: "button", class: "btn sm", role: "switch" }, t("Background load"));
  #load = el("p", { class: "mload" }, this.#switch, this.#rate);
  #fold = createFold(emptyHistory, takeStep);
  /** @type {ViewModel|null} */
  #vm = null;
  /** The furthest position that the playhead has reached on the branch. */
  #furthest = 0;
  #shown = recentAt(emptyHistory(), 0);
  #cursor = 0;
  /** @type {{reading: Reading, timeouts: string}|null} */
  #inTable = null;
  #drawn_ms = -Infinity;
  #toggled = "";
  #send;

  /** @param {HTMLElement} node @param {Send} send */
  constructor(node, send) {
    this.#send = send;
    this.node = node;
    node.append(this.#load, this.#none, this.#body);
    this.#switch.addEventListener("click", () => send({ type: "directive", text: `set load=${this.#toggled}` }));
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const before = this.#vm;
    this.#vm = vm;
    this.#furthest = before?.branch === vm.branch ? Math.max(this.#furthest, vm.position) : vm.position;
    // The questions of a lesson ask about single servers.
    if (vm.lesson && !before?.lesson) this.#more.open = true;
    this.#updateLoad(vm);
    const now = performance.now();
    if (vm.playing && now - this.#drawn_ms < REFRESH_MS) return;
    this.#drawn_ms = now;
    const shown = this.#shown;
    const { readings, changes, current } = this.#shown = recentAt(
      this.#fold.sync(vm.branch, vm.steps),
      vm.position,
      this.#furthest,
    );
    setHidden(this.#none, readings.length > 0);
    setHidden(this.#body, readings.length === 0);
    if (readings.length === 0) return;
    const isSame = shown.readings.at(-1) === readings.at(-1) && shown.readings.length === readings.length &&
      shown.changes.length === changes.length;
    if (isSame) this.#charts.moveTo(current, vm.state);
    else this.#drawCharts();
  }

  #drawCharts() {
    const { readings, changes, current } = this.#shown;
    const enlarged = [...this.#toggles].filter(([, button]) => button.ariaPressed === "true").map(([name]) => name);
    // In a lesson, the learner has to find out what was changed.
    this.#charts.draw({ readings, changes, span: spanOf(readings), namesChanges: !this.#vm?.lesson, enlarged });
    this.#charts.moveTo(current, this.#vm?.state ?? null);
    const time = lasting(readings[0].window_us);
    setText(this.#window, t("Each value covers the {time} before it. Click a moment to go there.", { time }));
  }

  #onToggle() {
    this.#body.classList.toggle("with-table", this.#more.open);
    this.#showTable(this.#cursor);
  }

  /** Show the values of the reading under the cursor, if the table is open. @param {number} index */
  #showTable(index) {
    this.#cursor = index;
    const reading = this.#shown.readings[index];
    const timeouts = this.#vm?.state ? timeoutsOf(this.#vm.state.settings) : "";
    if (!this.#more.open || !reading) return;
    if (this.#inTable?.reading === reading && this.#inTable.timeouts === timeouts) return;
    this.#inTable = { reading, timeouts };
    // An imported log does not reveal its settings.
    this.#board.show({ readings: this.#shown.readings.slice(0, index + 1), timeouts: reading.healthy ? timeouts : "" });
  }

  /** @param {ServerMetric} name */
  #createToggle(name) {
    const button = el("button", { type: "button", class: "mtoggle", "aria-pressed": "false" }, SERVER_LABELS[name]);
    button.addEventListener("click", () => {
      button.ariaPressed = String(button.ariaPressed !== "true");
      this.#drawCharts();
    });
    return button;
  }

  /** Go to the step that took a reading. @param {number} time_us the time of the reading */
  #seek(time_us) {
    if (!this.#vm) return;
    const { readings } = this.#fold.sync(this.#vm.branch, this.#vm.steps);
    const { position } = readings[countUpTo(readings, time_us, ({ reading }) => reading.time_us) - 1];
    this.#send({ type: "seek", position, evidence: true });
  }

  /** @param {ViewModel} vm */
  #updateLoad({ state, recorded, lesson, role }) {
    const load = state?.settings.load ?? 0;
    // A lesson sets the load that its texts describe.
    const isFixed = Boolean(recorded || lesson) || role !== "control";
    this.#toggled = load ? "off" : String(LOADS[state?.settings.timing ?? "lan"]);
    setHidden(this.#load, isFixed);
    setAttribute(this.#switch, "aria-checked", String(load > 0));
    setText(this.#rate, load ? t("{n:write|writes} per second", { n: load }) : tc("load", "off"));
  }
}
