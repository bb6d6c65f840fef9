// Summary statistics of a branch after a fork, for side-by-side comparison. No DOM access.

/** @import { Step } from "../../generated/state.js" */

/**
 * @typedef {object} BranchStats
 * @property {string|null} leader the leader at the end of the compared period
 * @property {number} term
 * @property {number} leaderless_us since the fork
 * @property {number} elections started since the fork
 * @property {number} committed the highest committed index
 * @property {Map<number, number>} commits the time at which each index was first committed after the fork
 * @property {number} removed entries that were truncated since the fork
 * @property {number} answered client requests that succeeded since the fork
 * @property {number} unknown client requests that timed out
 * @property {string[]} violated
 */

/** Tracks the current leaders from their events. */
class Leaders {
  /** @type {Map<string, number>} */
  #terms = new Map();
  #lastWonTerm = 0;

  /** @param {Step} step */
  take({ events }) {
    for (const event of events) {
      if (event.kind === "BecameLeader") {
        this.#terms.set(event.server, event.term);
        this.#lastWonTerm = Math.max(this.#lastWonTerm, event.term);
      } else if (event.kind === "SteppedDown" || event.kind === "ServerCrashed") this.#terms.delete(event.server);
    }
  }

  /** @returns {[string|null, number]} the leader and its term. One that has had a successor does not count. */
  get newest() {
    return [...this.#terms].find(([, term]) => term === this.#lastWonTerm) ?? [null, 0];
  }
}

/**
 * @param {Step[]} steps all steps of one branch
 * @param {number} shared the number of steps that both branches share
 * @param {number} until_us the latest time that both branches have reached
 * @returns {BranchStats}
 */
export function branchStats(steps, shared, until_us) {
  const leaders = new Leaders();
  /** @type {BranchStats} */
  const all = {
    leader: null,
    term: 0,
    leaderless_us: 0,
    elections: 0,
    committed: 0,
    commits: new Map(),
    removed: 0,
    answered: 0,
    unknown: 0,
    violated: [],
  };
  let at_us = steps[shared - 1]?.time_us ?? 0;
  for (const [i, step] of steps.entries()) {
    if (step.time_us > until_us) break;
    if (i >= shared) {
      if (leaders.newest[0] === null) all.leaderless_us += step.time_us - at_us;
      at_us = step.time_us;
    }
    leaders.take(step);
    take(all, step, i >= shared);
  }
  if (leaders.newest[0] === null) all.leaderless_us += until_us - at_us;
  [all.leader, all.term] = leaders.newest;
  return all;
}

/**
 * @param {BranchStats} all
 * @param {Step} step
 * @param {boolean} own whether the step is after the fork
 */
function take(all, step, own) {
  for (const event of step.events) {
    if (event.kind === "CommitAdvanced") {
      for (let index = all.committed + 1; own && index <= event.new; index++) all.commits.set(index, step.time_us);
      all.committed = Math.max(all.committed, event.new);
    }
    if (!own) continue;
    if (event.kind === "ElectionStarted") all.elections++;
    else if (event.kind === "EntriesTruncated") all.removed += event.last_index - event.first_index + 1;
    else if (event.kind === "ClientCompleted" && event.outcome === "ok") all.answered++;
    else if (event.kind === "ClientCompleted" && event.outcome === "timeout") all.unknown++;
  }
  if (step.delta.violations) all.violated = [...new Set(step.delta.violations.map(({ property }) => property))];
}

/**
 * Return a branch's interventions after the fork.
 * @param {Step[]} steps
 * @param {number} shared
 */
export const changesIn = (steps, shared) =>
  steps.slice(shared).filter(({ action }, at, own) => action && action.first !== own[at + 1]?.action?.first);
