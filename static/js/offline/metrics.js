// The page of imported metrics. It draws the embedded samples, and moves the cursor to a line of the summary.

import { measuredCharts, STATES } from "../views/metrics/charts.js";
import { Dashboard } from "../views/metrics/dashboard.js";
import { isFlat } from "../views/metrics/geometry.js";
import { html, mount } from "../page/html.js";
import { enumeration } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/** @type {import("../generated/state.js").Sample[]} */
const samples = JSON.parse(document.getElementById("samples")?.textContent ?? "");
const length_s = (samples[samples.length - 1].time_us - samples[0].time_us) / 1e6;
// The part of "2024-05-17T09:30:15" that tells the times apart.
const [start, end] = length_s > 86_400 ? [5, 16] : [11, 19];

const lines = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-time]"))];
const needed = [STATES, "commits", ...lines.map(({ dataset }) => dataset.about)];
// One event in a long step is a low rate, which the usual scale would hide.
const step_s = length_s / (samples.length - 1);
const charts = measuredCharts(samples).map((chart) =>
  ["elections", "snapshots", "transfers"].includes(chart.name) ? { ...chart, least: 2 / Math.max(1, step_s) } : chart
);
const flat = charts.filter((chart) => !needed.includes(chart.name) && isFlat(chart, samples));

const dashboard = new Dashboard();
dashboard.show({
  samples,
  charts,
  chosen: charts.filter((chart) => !flat.includes(chart)).map(({ name }) => name),
  clock: {
    origin_us: 0,
    format: (time_us) => new Date(time_us / 1000).toISOString().slice(start, end).replace("T", " "),
  },
});
const folded = t("Hidden because they're flat: {charts}.", {
  charts: enumeration(flat.map(({ title }) => title)),
});
document.getElementById("dashboard")?.append(
  dashboard.node,
  flat.length ? mount(html`<p class="muted">${folded}</p>`) : "",
);

for (const line of lines) {
  for (const event of ["pointerenter", "click"]) {
    line.addEventListener(event, () => dashboard.point(Number(line.dataset.time)));
  }
  line.addEventListener("pointerleave", ({ pointerType }) => pointerType !== "touch" && dashboard.point(null));
}
