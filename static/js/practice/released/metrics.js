// The picture of an incident from the generators 1 to 4. The dashboard charts the metrics that these were posed with.

import { SCALE, STATES } from "../../views/metrics/charts.js";
import { formatDuration } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { drawDashboard } from "../pictures/dashboard.js";

/**
 * @import { ClusterMetrics, Reading, Report, ServerMetrics } from "../../generated/state.js"
 * @import { Chart } from "../../views/metrics/charts.js"
 * @typedef {{readings: Reading[], treated_at_us: number|null, evidence: string[]}} MetricsPicture
 */

/** @type {[name: string, title: string, least: number, unit?: Chart["unit"]][]} */
const METRICS = [
  ["commit_p50_ms", t("Commit latency"), 50, "ms"],
  ["elections", t("Elections started"), 4],
  ["snapshots", t("Snapshots taken"), 4],
  ["commits", t("Commits"), 10],
  ["lag", t("Entries behind"), 10],
  ["fsync_ms", t("Time to write to disk"), 10, "ms"],
  ["round_trip_ms", t("Network round trip"), 50, "ms"],
  ["lost_in_percent", t("Incoming messages lost"), 100, "%"],
  ["lost_out_percent", t("Outgoing messages lost"), 100, "%"],
  ["snapshots_installed", t("Snapshots received"), 4],
];
/** @type {Record<ServerMetrics["role"], Report["state"]>} */
const STATE_OF = {
  leader: "leader",
  follower: "follower",
  candidate: "leaderless",
  pre_candidate: "leaderless",
  down: "silent",
};

/**
 * Return a server's values as in a sample. Those that only the cluster has count for each server.
 * @param {ClusterMetrics} cluster
 * @param {ServerMetrics} server
 */
function valuesOf(cluster, server) {
  const numbers = Object.entries({ ...cluster, ...server });
  return Object.fromEntries(
    numbers.flatMap(([name, value]) => typeof value === "number" ? [[name, value * SCALE]] : []),
  );
}

/** @param {MetricsPicture} picture */
export function drawMetrics({ readings, treated_at_us, evidence }) {
  const { healthy, window_us } = readings[0];
  const now_us = readings.findLast(({ time_us }) => time_us <= (treated_at_us ?? Infinity))?.time_us ?? 0;
  const source = t("Last {time}", { time: formatDuration(window_us) });
  const usual = Object.entries(healthy ? valuesOf(healthy.cluster, healthy.server) : {});
  return drawDashboard({
    now_us,
    samples: readings.map(({ time_us, cluster, servers }) => ({
      time_us,
      servers: Object.fromEntries(
        Object.entries(servers).map((
          [name, own],
        ) => [name, { state: STATE_OF[own.role], values: valuesOf(cluster, own) }]),
      ),
    })),
    charts: [
      { name: STATES, title: t("Leader stability"), source: "", meaning: "" },
      ...METRICS.map(([name, title, least, unit]) => ({ name, title, source, meaning: "", least, unit })),
    ],
    // A healthy server may take snapshots, although the baseline has none.
    healthy: Object.fromEntries(usual.filter(([name]) => name !== "snapshots")),
    markers: treated_at_us === null ? [] : [{ time_us: now_us, says: t("Your treatment") }],
    notes: evidence.map((cell) => cell.split(".").toReversed()).map(([chart, server]) => ({
      chart,
      server,
      time_us: now_us,
    })),
  });
}
