// The editor's starting point: the running cluster, or the cluster that Set up describes. No DOM access.

/** @import { State } from "../../generated/state.js" */
/** @import { Form } from "../side/setup_draft.js" */

import { SWITCHES } from "../../generated/settings.js";
import { pairsOf } from "../../raft/links.js";
import { createRow, rowsOf } from "./draft.js";

/** @param {number[]} range */
const exactRange = ([low, high]) => `${low}us..${high}us`;

/** @param {State} state */
export const rowsOfRun = ({ servers }) =>
  rowsOf(
    Object.entries(servers).map(([id, { log, term, voted_for, commit_index: commit, up, role }]) => {
      const row = createRow(log.entries.map((entry) => entry.term), { term, voted_for, commit, up });
      return [id, { ...row, leads: up && role === "leader", has_snapshot: log.snapshot.index > 0 }];
    }),
  );

/** @param {Form} form */
export const rowsOfForm = ({ servers, starts }) =>
  rowsOf(servers.map((id) => [id, starts[id] ?? createRow([], { term: 0 })]));

/**
 * Return a script with a run's options, times and rules, in which the timers wait.
 * @param {State} state
 */
export function setupOfRun(state) {
  const { settings, servers } = state;
  const options = [
    `timing=${settings.timing} heartbeat=${settings.heartbeat}us timers=manual network=${settings.network}`,
    .../** @type {const} */ (["election_timeout", "latency", "fsync"]).map((key) =>
      `${key}=${exactRange(settings[key])}`
    ),
    ...Object.entries(settings).filter(([key]) => key in SWITCHES).map(([key, on]) => `${key}=${on ? "on" : "off"}`),
    `variant=${settings.variant.join(",") || "none"}`,
  ];
  const timeouts = Object.entries(servers).flatMap(([id, { election_timeout_us: own }]) =>
    own ? [["server", id, `election_timeout=${exactRange(own)}`].join(" ")] : []
  );
  const delays = pairsOf(state).flatMap(({ id, there, back }) => {
    if (there.latency && `${there.latency}` === `${back.latency}`) {
      return [`link ${id} latency=${exactRange(there.latency)}`];
    }
    return [there, back].flatMap(({ from, to, latency }) =>
      latency ? [`link ${from}>${to} latency=${exactRange(latency)}`] : []
    );
  });
  return [["cluster", ...Object.keys(servers), ...options].join(" "), ...timeouts, ...delays, ""].join("\n");
}
