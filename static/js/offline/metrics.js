// The page of imported metrics. It draws the embedded samples, and moves the cursor to a line of the summary.

import { measuredCharts } from "../views/dashboard/charts.js";
import { Dashboard } from "../views/dashboard/dashboard.js";

/** @type {import("../types/state.js").Sample[]} */
const samples = JSON.parse(document.getElementById("samples")?.textContent ?? "");
const length_s = (samples[samples.length - 1].time_us - samples[0].time_us) / 1e6;
// The part of "2024-05-17T09:30:15" that tells the times apart.
const [start, end] = length_s > 86_400 ? [5, 16] : [11, 19];

const dashboard = new Dashboard();
dashboard.show({
  samples,
  charts: measuredCharts(samples),
  clock: {
    origin_us: 0,
    format: (time_us) => new Date(time_us / 1000).toISOString().slice(start, end).replace("T", " "),
  },
});
document.getElementById("dashboard")?.append(dashboard.node);

for (const line of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-time]"))) {
  for (const event of ["pointerenter", "click"]) {
    line.addEventListener(event, () => dashboard.point(Number(line.dataset.time)));
  }
  line.addEventListener("pointerleave", ({ pointerType }) => pointerType !== "touch" && dashboard.point(null));
}
