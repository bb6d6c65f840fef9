// The Metrics tab: the dashboard of the run, and the switch for the background load.

import { button } from "../../page/buttons.js";
import { html, render } from "../../page/html.js";
import { setData } from "../../page/shell.js";
import { formatDuration } from "../../words/numbers.js";
import { t, tc } from "../../words/translate.js";
import { measuredCharts, SCALE } from "../metrics/charts.js";
import { Dashboard } from "../metrics/dashboard.js";
import { annotate } from "../metrics/figure.js";
import { countUpTo, createFold } from "../fold.js";
import { describeAction, emptyHistory, markersOf, spanOf, takeStep, visibleRange } from "./metric_history.js";

/**
 * @import { Reading, Sample, Settings } from "../../generated/state.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 */

const REFRESH_MS = 200;
/**
 * The writes per second that the switch turns on, by timing preset: about one per heartbeat.
 * @type {Record<string, number>}
 */
const LOADS = { lan: 20, wan: 5, classroom: 1 };

/** @param {Settings} settings */
const describeSettings = (
  { election_timeout, heartbeat, snapshot_every, snapshot_trailing = 0, pre_vote, blocking_disk },
) => [
  t("Election timeout: {low} to {high}", {
    low: formatDuration(election_timeout[0]),
    high: formatDuration(election_timeout[1]),
  }),
  t("Heartbeat: every {time}", { time: formatDuration(heartbeat) }),
  snapshot_every
    ? t("Snapshot: every {count:entry|entries}, keeping {kept}", { count: snapshot_every, kept: snapshot_trailing })
    : t("Snapshots: off"),
  pre_vote ? t("PreVote: on") : t("PreVote: off"),
  blocking_disk ? t("Servers wait for their disks") : t("Servers keep working while they write"),
];

/**
 * Return the times of a healthy cluster, as in a sample.
 * @param {NonNullable<Reading["healthy"]>} baseline
 */
function healthyTimes({ cluster, server }) {
  const times = { latency: cluster.commit_p50_ms, disk: server.fsync_ms, network: server.round_trip_ms };
  return Object.fromEntries(Object.entries(times).flatMap(([chart, ms]) => ms === null ? [] : [[chart, ms * SCALE]]));
}

/**
 * @param {ViewModel} vm
 * @param {Send} send
 */
function loadSwitch({ state, recorded, lesson, puzzle, role }, send) {
  const { load = 0, timing = "lan" } = state?.settings ?? {};
  const toggle = () => send({ type: "directive", text: `set load=${load ? "off" : LOADS[timing]}` });
  // A lesson sets the load that its texts describe.
  return html`
    <p class="mload" ?hidden="${recorded || lesson || role !== "control" || puzzle?.moves.includes("set") === false}">
      ${button(t("Background load"), toggle, { look: "sm", role: "switch", "aria-checked": String(Boolean(load)) })}
      <span>${load ? t("{n:write|writes} per second", { n: load }) : tc("load", "off")}</span>
    </p>
  `;
}

export class MetricsTab {
  #dashboard = new Dashboard((time_us) => this.#seek(time_us));
  #fold = createFold(emptyHistory, takeStep);
  /** @type {ViewModel|null} */
  #vm = null;
  /** The furthest position that the playhead has reached on the branch. */
  #furthest = 0;
  /** @type {Sample[]} */
  #samples = [];
  #drawn_ms = -Infinity;
  #send;

  /**
   * @param {HTMLElement} node
   * @param {Send} send
   */
  constructor(node, send) {
    this.#send = send;
    this.node = node;
  }

  /** @param {ViewModel} vm */
  update(vm) {
    const before = this.#vm;
    this.#vm = vm;
    // The picture of a lesson's step has nothing of later steps in it.
    const isContinued = before?.branch === vm.branch && before.lessonStep === vm.lessonStep && !vm.figure;
    this.#furthest = isContinued ? Math.max(this.#furthest, vm.position) : vm.position;
    const now = performance.now();
    if (vm.playing && now - this.#drawn_ms < REFRESH_MS && vm.state?.settings.load === before?.state?.settings.load) {
      return;
    }
    this.#drawn_ms = now;
    const none = html`<p class="mnone">${t("No metrics yet. They appear once some time has passed.")}</p>`;
    render([loadSwitch(vm, this.#send), this.#show(vm) ? this.#dashboard.node : none], this.node);
  }

  /**
   * Show the samples of the run or of a lesson step's recording, and return whether there are any.
   * @param {ViewModel} vm
   */
  #show(vm) {
    const setup = vm.dashboard;
    setData(document.body, "hidesFaults", setup?.hides.length ? "" : null);
    setData(document.body, "showsRecording", setup?.samples ? "" : null);
    if (setup?.samples) {
      const { samples, charts } = setup;
      this.#dashboard.show({
        samples,
        charts: measuredCharts(samples),
        ...annotate(vm.figure, samples, charts),
      });
      return true;
    }
    const { taken, changes } = this.#fold.sync(vm.branch, vm.steps);
    // The first election would look like part of a lesson's incident.
    const since = setup && (vm.figures?.find(({ step }) => step === setup.since)?.position ?? 1);
    const { first, end, current } = visibleRange(taken, vm.position, this.#furthest, since);
    if (end === first) return false;
    // The dashboard draws its lines again only for another array.
    if (this.#samples.at(-1) !== taken[end - 1].sample || this.#samples[0] !== taken[first].sample) {
      this.#samples = taken.slice(first, end).map(({ sample }) => sample);
    }
    const { healthy, window_us } = taken[end - 1].reading;
    // A step that does not say which changes are hidden faults may have some.
    const describe = setup ? describeAction : vm.lesson ? () => t("change") : String;
    this.#dashboard.show({
      samples: this.#samples,
      termAt: (server, index) => taken[first + index].reading.servers[server]?.term,
      span: spanOf(this.#samples, window_us),
      playhead: current < end - 1 ? current - first : undefined,
      ...annotate(vm.figure, this.#samples.slice(0, current + 1 - first), setup?.charts),
      markers: markersOf(changes.filter(({ position }) => position <= this.#furthest), setup?.hides, describe),
      // An incident in a lesson has the time before it as its baseline.
      healthy: healthy && !setup ? healthyTimes(healthy) : {},
      // An imported log has no baseline, and does not reveal its settings.
      settings: healthy && vm.state ? describeSettings(vm.state.settings) : [],
    });
    return true;
  }

  /**
   * Go to the step that took a sample.
   * @param {number} time_us
   */
  #seek(time_us) {
    if (!this.#vm || this.#vm.dashboard?.samples) return;
    const { taken } = this.#fold.sync(this.#vm.branch, this.#vm.steps);
    const { position } = taken[countUpTo(taken, time_us, ({ sample }) => sample.time_us) - 1];
    this.#send({ type: "seek", position, evidence: true });
  }
}
