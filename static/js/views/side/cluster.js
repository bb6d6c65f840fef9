// Converts cluster settings to a line of script. No DOM access.

import { SWITCHES, TIMINGS } from "../../generated/settings.js";

/**
 * @typedef {object} Cluster
 * @property {number} servers
 * @property {number} seed
 * @property {string} timing
 * @property {[number, number]} election_timeout in microseconds, like all times here
 * @property {number} heartbeat
 * @property {[number, number]} latency
 * @property {[number, number]} fsync
 * @property {number} loss percent
 * @property {number} duplicate percent
 * @property {Record<string, boolean>} on
 * @property {number} snapshot_every 0 disables snapshots
 */

/** @returns {Cluster} */
export const sandbox = () => ({
  servers: 5,
  seed: 1 + Math.floor(Math.random() * 1_000_000),
  timing: "classroom",
  ...TIMINGS.classroom,
  loss: 0,
  duplicate: 0,
  on: Object.fromEntries(Object.entries(SWITCHES).map(([key, { isOn }]) => [key, isOn])),
  snapshot_every: 0,
});

/** @param {number} us */
function duration(us) {
  if (us % 1_000_000 === 0 && us > 0) return `${us / 1_000_000}s`;
  return us % 1_000 === 0 && us > 0 ? `${us / 1_000}ms` : `${us}us`;
}

/** @param {[number, number]} range */
const range = ([low, high]) => (low === high ? duration(low) : `${duration(low)}..${duration(high)}`);

/**
 * @param {unknown} one
 * @param {unknown} other
 */
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/**
 * Return the `cluster` line of script, omitting values that match the preset or the defaults.
 * @param {Cluster} cluster
 */
export function clusterLine(cluster) {
  const preset = TIMINGS[cluster.timing];
  const words = ["cluster", ...Array.from({ length: cluster.servers }, (_, i) => `S${i + 1}`), `seed=${cluster.seed}`];
  if (cluster.timing !== "lan") words.push(`timing=${cluster.timing}`);
  for (const key of /** @type {const} */ (["election_timeout", "latency", "fsync"])) {
    if (!same(cluster[key], preset[key])) words.push(`${key}=${range(cluster[key])}`);
  }
  if (cluster.heartbeat !== preset.heartbeat) words.push(`heartbeat=${duration(cluster.heartbeat)}`);
  for (const key of /** @type {const} */ (["loss", "duplicate"])) {
    if (cluster[key] > 0) words.push(`${key}=${cluster[key]}%`);
  }
  for (const [key, { isOn }] of Object.entries(SWITCHES)) {
    if (cluster.on[key] !== isOn) words.push(`${key}=${isOn ? "off" : "on"}`);
  }
  if (cluster.snapshot_every > 0) words.push(`snapshot_every=${cluster.snapshot_every}`);
  return words.join(" ");
}

/**
 * Return a pattern for a server's line of script, with the text before its election timeout, and the value.
 * @param {string} id
 */
const serverLine = (id) =>
  new RegExp(`((?:^|;) *server +${id}\\b[^;#\\n]*?)(?: election_timeout=([^\\s;#]*)|(?= *(?:[;#]|$)))`, "m");

/**
 * Return a server's own election timeout in a script, or "".
 * @param {string} script
 * @param {string} id
 */
export const ownTimeout = (script, id) => script.match(serverLine(id))?.[2] ?? "";

/**
 * Return a script in which a server has its own election timeout. A number alone is in milliseconds, and "" removes the
 * timeout.
 * @param {string} script
 * @param {string} id
 * @param {string} typed
 */
export function withOwnTimeout(script, id, typed) {
  const value = typed.replaceAll(/[\s;#]/g, "").replace(/[-–]/, "..").replaceAll(/\d(?=\.\.|$)/g, "$&ms");
  const withLine = serverLine(id).test(script) ? script : script.replace(/^cluster.*/m, `$&\nserver ${id}`);
  const changed = withLine.replace(
    serverLine(id),
    (_, before) => value ? `${before} election_timeout=${value}` : before,
  );
  return changed.replace(new RegExp(`\\nserver ${id}$`, "m"), "");
}
