// The editor's rows as a state to draw. An exam may show logs that Raft cannot reach, so no run has to start from them.

/** @import { Server, State } from "../../generated/state.js" */
/** @import { Row } from "./draft.js" */

import { healthyLinks, imagine } from "../viewpoint/knowledge.js";
import { highestTerm, nameOf } from "./draft.js";

/**
 * @param {State} run any state, for the settings
 * @param {Row[]} rows
 * @param {number} size of the cluster
 * @param {number[]} [terms] each row's term, as the server has completed it
 * @returns {State}
 */
export function stateOfRows(run, rows, size, terms = []) {
  const ids = Array.from({ length: size }, (_, place) => nameOf(place));
  const configuration = { voters: ids, outgoing_voters: [], learners: [] };
  const [any] = Object.values(run.servers);
  const blank = {
    ...any,
    up: false,
    configuration,
    quorums: [],
    progress: {},
    clock_rate_percent: 100,
    fsync_us: null,
  };
  const servers = ids.map((id, place) => {
    const notGiven = imagine({ ...blank, disk: "works", election_timeout_us: undefined }, id);
    if (!rows[place]) return [id, notGiven];
    const { log, term, voted_for, commit, up, leads } = rows[place];
    const entries = log.map((term, at) => ({
      index: at + 1,
      term,
      kind: /** @type {const} */ ("command"),
      data: null,
    }));
    /** @type {Partial<Server>} */
    const given = {
      up,
      role: leads ? "leader" : "follower",
      term: terms[place] ?? term ?? highestTerm(rows),
      voted_for,
      log: { snapshot: { index: 0, term: 0 }, entries },
      durable_index: log.length,
      commit_index: Math.min(commit, log.length),
      unknown: ["quorum"],
    };
    return [id, { ...notGiven, ...given, durable_term: given.term, durable_voted_for: voted_for }];
  });
  const others = { links: healthyLinks(ids), messages: [], clients: {}, violations: [], status: undefined };
  return { ...run, ...others, servers: Object.fromEntries(servers) };
}
