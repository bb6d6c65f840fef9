// The engine's verdicts on a state (`raft_core/analysis/status`). The browser draws and words them, and reaches none of its own.

/** @import { Operation, State, Status } from "../generated/state.js" */

/** @type {Status} */
const UNKNOWN = {
  availability: null,
  leaders: {},
  removed: [],
  trouble: null,
  wrong_answers: [],
  doomed_writes: [],
  harms: [],
  working: [],
  sides: [],
  unreached: {},
  lost_entries: {},
  cut_off_clients: [],
};

/**
 * Return a state's status. One server's view of the cluster has none.
 * @param {State} state
 */
export const statusOf = (state) => state.status ?? UNKNOWN;

/**
 * Return whether a server was a member and is none now, which it may not know.
 * @param {State} state
 * @param {string} id
 */
export const isRemoved = (state, id) => statusOf(state).removed.includes(id);

/**
 * Return whether a server can store and acknowledge an entry.
 * @param {State} state
 * @param {string} id
 */
export const isWorking = (state, id) => statusOf(state).working.includes(id);

/**
 * Return what keeps a leader from a quorum, with the servers that it does have, or null if it has one.
 * @param {State} state
 * @param {string} id
 */
export function shortReach(state, id) {
  const { lacks, reached } = statusOf(state).leaders[id] ?? {};
  return lacks ? { lacks, ids: reached } : null;
}

/**
 * Return what is wrong with the answer to a request, or undefined.
 * @param {State} state
 * @param {string} client
 * @param {Operation} operation
 */
export const wrongAnswerTo = (state, client, { serial }) =>
  statusOf(state).wrong_answers.find((one) => one.client === client && one.serial === serial);
