// The charts of the dashboard. raft_core/metrics/sample.py has the same names.

import { formatDuration } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

/**
 * @typedef {object} Chart
 * @property {string} name
 * @property {string} title
 * @property {string} source etcd's name for the metric, or else Consul's
 * @property {string} meaning
 * @property {"ms"|"%"|""} [unit]
 * @property {number} [least] the lowest top of the scale, which keeps normal variation from looking like a fault
 * @property {boolean} [isSparse] whether a line continues over a few samples without a value
 * @property {boolean} [clipsPeaks] whether a short peak may leave the scale, so that the usual level stays legible
 */

/** The chart that shows states instead of values. */
export const STATES = "leader";
const CANDIDACIES = "candidacies";

/**
 * The four metrics of the course come first.
 * @type {Chart[]}
 */
export const CHARTS = [
  {
    name: STATES,
    title: t("Leader stability"),
    source: "etcd_server_is_leader, _has_leader",
    meaning: t("Each server's status: leader, follower, no known leader, or not responding."),
  },
  {
    name: "latency",
    title: t("Commit latency"),
    source: "grpc_server_handling_seconds",
    meaning: t("The mean time a server took to commit a write."),
    unit: "ms",
    least: 50,
  },
  {
    name: CANDIDACIES,
    title: t("Elections started per second"),
    source: "consul.raft.state.candidate",
    meaning: t("How often the server became a candidate, whether or not it won."),
    least: 2,
  },
  {
    name: "elections",
    title: t("Leader changes per second"),
    source: "etcd_server_leader_changes_seen_total",
    meaning: t("How often the server learned of a new leader. An election without a winner doesn't count."),
    least: 2,
  },
  {
    name: "snapshots",
    title: t("Snapshots per second"),
    source: "etcd_snap_fsync_duration_seconds_count",
    meaning: t("How often the server compacted its own log."),
    least: 2,
  },
  {
    name: "commits",
    title: t("Commits per second"),
    source: "etcd_server_proposals_committed_total",
    meaning: t("How fast the server's commitIndex grows."),
    least: 2,
    clipsPeaks: true,
  },
  {
    name: "lag",
    title: t("Entries behind"),
    source: "etcd_server_proposals_applied_total",
    meaning: t("Committed entries that the server hasn't stored and applied yet."),
    least: 20,
  },
  {
    name: "disk",
    title: t("Time to write to disk"),
    source: "etcd_disk_wal_fsync_duration_seconds",
    meaning: t("The mean duration of completed writes. The line stops if none complete."),
    unit: "ms",
    least: 50,
    isSparse: true,
  },
  {
    name: "heartbeats",
    title: t("Late heartbeats per second"),
    source: "etcd_server_heartbeat_send_failures_total",
    meaning: t("Heartbeats that a leader sent more than two intervals after the previous one."),
    least: 4,
  },
  {
    name: "network",
    title: t("Network round trip"),
    source: "etcd_network_peer_round_trip_time_seconds",
    meaning: t("The mean time for a message to reach the server, plus the mean time for its own messages to arrive."),
    unit: "ms",
    least: 50,
    isSparse: true,
  },
  {
    name: "failures",
    title: t("Failed sends per second"),
    source: "etcd_network_peer_sent_failures_total",
    meaning: t("Messages that this server couldn't deliver to a peer."),
    least: 10,
  },
  {
    name: "transfers",
    title: t("Snapshots received per second"),
    source: "etcd_network_snapshot_receive_success",
    meaning: t("How often the server installed a leader's snapshot (InstallSnapshot)."),
    least: 2,
  },
];

/** The charts for which etcd has a metric. */
export const ETCD_CHARTS = CHARTS.filter(({ name }) => name !== CANDIDACIES);

/**
 * The charts that only a real etcd has values for.
 * @type {Chart[]}
 */
const IMPORTED_CHARTS = [
  {
    name: "errors",
    title: t("Failed writes per second"),
    source: "grpc_server_handled_total",
    meaning: t("Writes that the server answered with an error."),
    least: 2,
  },
  {
    name: "quota",
    title: t("Database size"),
    source: "etcd_mvcc_db_total_size_in_bytes",
    meaning: t("How much of its quota the database uses. When the quota is full, etcd refuses writes."),
    unit: "%",
  },
];

/**
 * Return the charts for which a recording has values.
 * @param {import("../../generated/state.js").Sample[]} samples
 */
export const measuredCharts = (samples) =>
  [...CHARTS, ...IMPORTED_CHARTS].filter(({ name }) =>
    name === STATES || samples.some(({ servers }) => Object.values(servers).some(({ values }) => name in values))
  );

export const STATE_NAMES = {
  leader: t("leads"),
  follower: t("follows"),
  leaderless: t("no known leader"),
  silent: t("no answer"),
};

/** A sample's units in one unit of a chart. */
export const SCALE = 1000;

/**
 * Format a value with two significant digits, or as a whole number if it has more.
 * @param {Chart} chart
 * @param {number} value in the chart's unit
 */
export function formatValue({ unit }, value) {
  const short = (/** @type {number} */ n) => n >= 10 ? Math.round(n) : Number(n.toPrecision(2));
  if (unit === "ms" && value > 0) {
    return formatDuration(value >= 1000 ? short(value / 1000) * 1e6 : Math.round(short(value) * 1000));
  }
  return value >= 10_000 ? `${short(value / 1000)}k` : `${short(value)}${unit === "%" ? unit : ""}`;
}
