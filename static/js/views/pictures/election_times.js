// The picture of the paper's Figure 16: how long a cluster has no leader, for a range of election timeouts that the reader chooses.

/** @import { View } from "../../types/view.js" */

import { html, render, svg } from "../../page/html.js";
import { t } from "../../words/translate.js";

/** @typedef {(minimum: number, spread: number) => Promise<any>} TrialsLoader resolves to null if it fails */

/**
 * An offline page has no loader, because it must contain no request.
 * @type {TrialsLoader}
 */
let loadTrials = () => Promise.resolve(null);

/** @param {TrialsLoader} loader */
export const setTrialsLoader = (loader) => void (loadTrials = loader);

/** @typedef {{times_ms: (number|null)[], limit_ms: number}} Trials A trial without a time was given up at the limit. */

/** The choices that app/learning/handbook/election_times.py accepts. */
const MINIMUMS_MS = [12, 25, 50, 100, 150, 300];
const SPREADS_MS = [0, 1, 5, 12, 25, 50, 100, 150, 300];
const TICKS_MS = [10, 30, 100, 300, 1000, 3000];
const AXIS_MS = [10, 6000];

/**
 * The results that section 9.3 states, by range, each with its place on the chart.
 * @type {Record<string, [string, number[]|null]>}
 */
const PAPER = {
  "150–150": [t("The paper: always longer than 10 s."), null],
  "150–155": [t("The paper (ring): median 287 ms."), [287, 0.5]],
  "150–200": [t("The paper (ring): longest 513 ms."), [513, 1]],
  "12–24": [t("The paper (ring): longest 152 ms. Its mean is 35 ms."), [152, 1]],
};

/**
 * Return the place of a time on the logarithmic axis, in percent.
 * @param {number} ms
 */
const xOf = (ms) => 100 * Math.max(0, Math.log(ms / AXIS_MS[0]) / Math.log(AXIS_MS[1] / AXIS_MS[0]));
/** @param {number} share */
const yOf = (share) => 100 * (1 - share);
/** @param {Trials} trials */
const finished = ({ times_ms }) => times_ms.filter((ms) => ms !== null).sort((a, b) => a - b);

/**
 * Return the path of the share of trials that have a leader by each time.
 * @param {Trials} trials
 */
function curveOf(trials) {
  const steps = finished(trials).map((ms, i) => `H${xOf(ms)}V${yOf((i + 1) / trials.times_ms.length)}`);
  return `M0 100${steps.join("")}H${xOf(trials.limit_ms)}`;
}

/**
 * Describe the trials. Those that were given up count towards the median.
 * @param {Trials} trials
 */
export function summarize(trials) {
  const times = finished(trials).map(Math.round);
  const count = trials.times_ms.length;
  const values = { count, median: times[Math.floor(count / 2)], limit: trials.limit_ms, failed: count - times.length };
  if (values.median === undefined) {
    return t("{failed} of {count} trials still had no leader after {limit} ms.", values);
  }
  return values.failed
    ? t("{count} trials: median {median} ms. After {limit} ms, {failed} still had no leader.", values)
    : t("{count} trials: median {median} ms, longest {longest} ms.", { ...values, longest: times[count - 1] });
}

/**
 * @typedef {{curve?: string, earlier?: string, paper?: number[]|null}} Plot two paths, and the paper's time and share
 */

/** @param {Plot} plot */
function chart({ curve, earlier, paper }) {
  const columns = TICKS_MS.map((ms) =>
    svg`
      <line x1="${xOf(ms)}%" x2="${xOf(ms)}%" y2="100%" />
      <text x="${xOf(ms)}%" y="100%" dy="1.3em" text-anchor="middle">${ms}</text>
    `
  );
  const rows = [0, 0.5, 1].map((share) =>
    svg`
      <line x2="100%" y1="${yOf(share)}%" y2="${yOf(share)}%" />
      <text x="-6" y="${yOf(share)}%" dy=".3em" text-anchor="end">${`${share * 100}%`}</text>
    `
  );
  return html`
    <svg class="times-chart" aria-hidden="true">
      ${columns}${rows}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="times-earlier" d="${earlier}" />
        <path class="times-curve" d="${curve}" />
      </svg>
      ${paper && svg`<circle class="times-paper" r="6" cx="${xOf(paper[0])}%" cy="${yOf(paper[1])}%" />`}
    </svg>
  `;
}

/**
 * @param {HTMLElement} root
 * @returns {View}
 */
export function createElectionTimes(root) {
  const chosen = { minimum: 150, spread: 150 };
  const range = () => `${chosen.minimum}–${chosen.minimum + chosen.spread}`;
  /** @type {Plot} */
  let plot = {};
  let result = "";
  let isLoading = false;
  let isOffline = false;

  /**
   * @param {string} label
   * @param {keyof typeof chosen} name
   * @param {number[]} stops
   */
  function slider(label, name, stops) {
    const ms = chosen[name];
    const move = (/** @type {{target: HTMLInputElement}} */ { target }) => {
      chosen[name] = stops[target.valueAsNumber];
      draw();
    };
    return html`
      <label>
        <span>${label}</span>
        <input type="range" min="0" max="${stops.length - 1}" .value="${stops.indexOf(ms)}" aria-valuetext="${t(
          "{ms} ms",
          { ms },
        )}"
          ?disabled="${isOffline}" @input="${move}" @change="${load}">
      </label>
    `;
  }

  function draw() {
    const caption = t("Share of trials with a new leader, over time since the crash (ms). Gray: your previous range.");
    const content = html`
      <div class="times">
        <b>${t("Election timeout: {range} ms", { range: range() })}</b>
        ${slider(t("Shortest timeout"), "minimum", MINIMUMS_MS)}
        ${slider(t("Random spread"), "spread", SPREADS_MS)}
        <div class="times-plot">${chart(plot)}</div>
        <small>${caption}</small>
        <p class="times-result" role="status">${isLoading ? t("Running the elections…") : result}</p>
      </div>
    `;
    root.ariaBusy = isLoading ? "true" : null;
    render(content, root);
  }

  /** Load the chosen range. Only one request runs at a time, so that arrow keys do not queue up experiments. */
  async function load() {
    if (isLoading) return;
    const requested = range();
    isLoading = true;
    draw();
    const trials = await loadTrials(chosen.minimum, chosen.spread);
    isLoading = false;
    if (range() !== requested) return load();
    const [says, paper] = PAPER[requested] ?? ["", null];
    plot = { curve: trials && curveOf(trials), earlier: plot.curve ?? plot.earlier, paper };
    result = trials ? `${summarize(trials)} ${says}` : t("The server is busy. Move a slider to try again.");
    draw();
  }

  return {
    update({ recorded }) {
      if (result) return;
      if (!recorded) return void load();
      isOffline = true;
      result = t("This experiment needs the server, so an offline page can't run it.");
      draw();
    },
  };
}
