// The received steps of each branch, and the states computed from them.
// States are immutable and share structure, so seeking only has to apply the steps since the nearest checkpoint.

/** @import { Branch } from "../generated/frames.js" */
/**
 * @import {
 *   Committed, Delta, Entry, Link, Log, LogChange, Server, ServerChange, State, Step
 * } from "../generated/state.js"
 */

import { carryCommitted, committedIn, setCommitted } from "../raft/committed.js";
import { lampsIn, setLamps } from "../raft/lamps.js";
import { statusOf } from "../raft/status.js";
import { withoutReplaced } from "./branches.js";
import { carryChangeMarker } from "./unchanged.js";

const CHECKPOINT_EVERY = 256;
const RECENT_STATES = 96;

/**
 * @param {Log} log
 * @param {Log|LogChange} change
 * @returns {Log}
 */
function appliedLog(log, change) {
  if (!("from" in change)) return visibleLog(change);
  const kept = [...keptEntries(log), ...log.entries].filter(({ index }) => index > change.base && index < change.from);
  return visibleLog({ snapshot: change.snapshot, entries: kept.concat(change.entries) });
}

/**
 * The entries that a server keeps although its snapshot covers them.
 * @type {WeakMap<Log, Entry[]>}
 */
const covered = new WeakMap();

/**
 * Return the entries that a log keeps behind its snapshot, for followers that are slightly behind.
 * @param {Log} log
 */
export const keptEntries = (log) => covered.get(log) ?? [];

/**
 * Set aside the entries that the snapshot covers, so that `entries` always starts after it.
 * @param {Log} log
 * @returns {Log}
 */
function visibleLog(log) {
  const { snapshot, entries } = log;
  if (entries.length === 0 || entries[0].index > snapshot.index) return log;
  const visible = { snapshot, entries: entries.filter((entry) => entry.index > snapshot.index) };
  covered.set(visible, entries.filter((entry) => entry.index <= snapshot.index));
  return visible;
}

/**
 * Return a keyframe's state as the views need it.
 * @param {State} state
 * @param {Committed|null} [committed]
 * @param {import("../generated/state.js").Lamps} [lamps]
 * @returns {State}
 */
export function stateOfKeyframe(state, committed, lamps) {
  const servers = Object.entries(state.servers).map(([id, server]) => [id, { ...server, log: visibleLog(server.log) }]);
  const visible = { ...state, servers: Object.fromEntries(servers) };
  if (committed) setCommitted(visible, committed);
  setLamps(visible, lamps);
  return visible;
}

/**
 * Return the arguments from which `stateOfKeyframe` restores a state, also in another frame.
 * @param {State} state
 * @returns {Parameters<typeof stateOfKeyframe>}
 */
export function keyframeOf(state) {
  const servers = Object.entries(state.servers).map(([id, { log, ...server }]) => {
    return [id, { ...server, log: { ...log, entries: [...keptEntries(log), ...log.entries] } }];
  });
  const known = committedIn(state);
  const committed = known && { ...known, entries: known.entries.slice(0, known.index - known.base) };
  return [{ ...state, servers: Object.fromEntries(servers) }, committed, lampsIn(state)];
}

/**
 * @param {Server|undefined} server undefined for a new server, whose change contains all fields
 * @param {ServerChange} change
 * @returns {Server}
 */
function appliedServer(server, change) {
  if (!server) return { .../** @type {Server} */ (change), log: visibleLog(/** @type {Log} */ (change.log)) };
  const { log, ...rest } = change;
  return { ...server, ...rest, log: log ? appliedLog(server.log, log) : server.log };
}

/**
 * @param {Link[]} links
 * @param {Link[]} changed
 */
function appliedLinks(links, changed) {
  const byEnds = new Map(changed.map((link) => [`${link.from}>${link.to}`, link]));
  const kept = links.map((link) => {
    const ends = `${link.from}>${link.to}`;
    const now = byEnds.get(ends);
    byEnds.delete(ends);
    return now ?? link;
  });
  return byEnds.size ? [...kept, ...byEnds.values()] : kept;
}

/**
 * Return the state after a step. Unchanged parts are shared with the previous state.
 * @param {State} state
 * @param {number} position
 * @param {number} time_us
 * @param {Delta} delta
 * @returns {State}
 */
export function applyDelta(state, position, time_us, delta) {
  /** @type {State} */
  const next = { ...state, position, time_us: delta.time_us ?? time_us };
  if (delta.settings) next.settings = { ...state.settings, ...delta.settings };
  if (delta.servers) {
    next.servers = { ...state.servers };
    for (const [id, change] of Object.entries(delta.servers)) {
      next.servers[id] = appliedServer(state.servers[id], change);
    }
    carryChangeMarker(state.servers, next.servers, delta.servers);
  }
  if (delta.links) next.links = appliedLinks(state.links, delta.links);
  if (delta.messages) {
    const gone = new Set(delta.messages.remove ?? []);
    const kept = gone.size ? state.messages.filter((message) => !gone.has(message.id)) : state.messages;
    next.messages = kept.concat(delta.messages.add ?? []);
  }
  if (delta.clients) next.clients = { ...state.clients, ...delta.clients };
  if (delta.violations?.length) next.violations = state.violations.concat(delta.violations);
  if (delta.linearizable) next.linearizable = delta.linearizable;
  return next;
}

/**
 * @param {State} state
 * @param {Step} step
 */
function applyStep(state, step) {
  const next = applyDelta(state, step.position, step.time_us, step.delta);
  if (step.status) next.status = { ...statusOf(state), ...step.status };
  carryCommitted(state, next, step.committed);
  setLamps(next, step.lamps);
  return next;
}

/**
 * The received part of one branch after its fork.
 * @typedef {object} History
 * @property {Branch} branch
 * @property {Map<number, Step>} steps
 * @property {Step[]|null} inOrder all steps in order, including those of ancestors; null until built
 * @property {Map<number, State>} checkpoints keyframes and every 256th state
 * @property {Map<number, State>} recent
 * @property {[first: number, last: number][]} outlined the ranges of which only some steps have been requested
 * @property {number} lastPosition highest position received
 * @property {number} time_us simulated time reached
 * @property {number} reported_us the latest time that the server has reported, which `time_us` may be ahead of
 * @property {number} quiet_us nothing happens before this time unless a user intervenes
 */

/**
 * @param {Branch} branch
 * @returns {History}
 */
function emptyHistory(branch) {
  return {
    branch,
    steps: new Map(),
    inOrder: null,
    checkpoints: new Map(),
    recent: new Map(),
    outlined: [],
    lastPosition: branch.parent ? branch.fork_position : 0,
    time_us: 0,
    reported_us: 0,
    quiet_us: 0,
  };
}

/**
 * @param {History} history
 * @param {State} state
 */
function remember(history, state) {
  if (state.position % CHECKPOINT_EVERY === 0) history.checkpoints.set(state.position, state);
  history.recent.set(state.position, state);
  if (history.recent.size > RECENT_STATES) {
    const [oldest] = history.recent.keys();
    if (oldest !== undefined) history.recent.delete(oldest);
  }
}

export class Store {
  /** @type {Map<string, History>} */
  #histories = new Map();
  /** @type {Branch[]} */
  branches = [];
  /** @type {Branch[]} */
  #visible = [];

  /** @param {Branch[]} branches */
  setBranches(branches) {
    for (const branch of branches) {
      const known = this.#histories.get(branch.id);
      if (!known) this.#histories.set(branch.id, emptyHistory(branch));
      else {
        if (known.branch.parent !== branch.parent || known.branch.fork_position !== branch.fork_position) {
          known.inOrder = null;
        }
        known.branch = branch;
      }
    }
    this.branches = branches;
    this.#visible = withoutReplaced(branches);
  }

  /**
   * Return the branches to show. Those that were replaced appear only if one is open, as for a question's evidence.
   * @param {string} branch
   */
  branchesSeenFrom(branch) {
    return this.#visible.some(({ id }) => id === branch) ? this.#visible : this.branches;
  }

  /**
   * Drop what the server did not save: the steps after the given positions, and all branches that are not listed.
   * @param {Record<string, number>} kept
   */
  cut(kept) {
    for (const id of this.#histories.keys()) {
      const last = kept[id];
      // The server's next frame provides the current time.
      if (last !== undefined) this.#truncate(id, last, this.timeOf(id, last) ?? 0);
      else this.#histories.delete(id);
    }
  }

  /**
   * Drop a branch's steps after a position, and set its time back if it had reached that position.
   * @param {string} branch
   * @param {number} last
   * @param {number} time_us
   */
  #truncate(branch, last, time_us) {
    const history = this.#history(branch);
    for (const known of [history.steps, history.checkpoints, history.recent]) {
      for (const position of known.keys()) if (position > last) known.delete(position);
    }
    if (history.lastPosition >= last) {
      Object.assign(history, { lastPosition: last, time_us, reported_us: time_us, quiet_us: 0 });
    }
    for (const each of this.#histories.values()) each.inOrder = null;
  }

  /**
   * @param {string} id
   * @returns {History}
   */
  #history(id) {
    const known = this.#histories.get(id);
    if (known) return known;
    const made = emptyHistory({ id, name: id, parent: null, fork_position: 0, last_position: 0, time_us: 0 });
    this.#histories.set(id, made);
    return made;
  }

  /**
   * Return the history that stores a position: that of the branch itself or of an ancestor.
   * @param {string} id
   * @param {number} position
   * @returns {History}
   */
  #holder(id, position) {
    let history = this.#history(id);
    while (history.branch.parent && position <= history.branch.fork_position) {
      history = this.#history(history.branch.parent);
    }
    return history;
  }

  /**
   * @param {string} branch
   * @param {State} state
   * @param {number} time_us
   * @param {Committed|null} [committed]
   * @param {import("../generated/state.js").Lamps} [lamps]
   */
  addKeyframe(branch, state, time_us, committed, lamps) {
    const holder = this.#holder(branch, state.position);
    holder.checkpoints.set(state.position, stateOfKeyframe(state, committed, lamps));
    const history = this.#history(branch);
    history.lastPosition = Math.max(history.lastPosition, state.position);
    history.time_us = Math.max(history.time_us, time_us);
    history.reported_us = Math.max(history.reported_us, time_us);
    holder.lastPosition = Math.max(holder.lastPosition, state.position);
    holder.time_us = Math.max(holder.time_us, state.time_us);
  }

  /**
   * Add steps to a branch. Known steps are skipped, because the server may resend them after a reconnect.
   * @param {string} branch
   * @param {Step[]} steps
   * @param {number} time_us
   * @param {number|null} [quiet_us]
   * @returns {Step[]} the new steps
   */
  addSteps(branch, steps, time_us, quiet_us) {
    const history = this.#history(branch);
    const fresh = steps.filter((step) => !this.#holder(branch, step.position).steps.has(step.position));
    for (const step of fresh) {
      const holder = this.#holder(branch, step.position);
      const before = this.#known(holder, step.position - 1);
      holder.steps.set(step.position, step);
      if (before) remember(holder, applyStep(before, step));
      this.#append(holder, step);
      holder.lastPosition = Math.max(holder.lastPosition, step.position);
      holder.time_us = Math.max(holder.time_us, step.time_us);
    }
    history.lastPosition = Math.max(history.lastPosition, steps.at(-1)?.position ?? 0);
    history.time_us = Math.max(history.time_us, time_us);
    history.reported_us = Math.max(history.reported_us, time_us);
    history.quiet_us = quiet_us ?? 0;
    return fresh;
  }

  /**
   * Add the notable steps of a part of a branch whose other steps come only on request.
   * @param {string} branch
   * @param {import("../generated/frames.js").Outline} outline
   * @param {number} last
   */
  addOutline(branch, { first, steps }, last) {
    this.addSteps(branch, steps, 0);
    this.#history(branch).outlined.push([first, last]);
  }

  /**
   * Return whether some steps in a range have to be requested.
   * @param {string} branch
   * @param {number} from
   * @param {number} [to]
   */
  isOutlined(branch, from, to = from) {
    return this.#outlinedIn(branch, from, to).length > 0;
  }

  /**
   * Return the outlined parts of a range, which the caller must request. They no longer count as outlined.
   * @param {string} branch
   * @param {number} from
   * @param {number} to
   * @returns {[first: number, last: number][]}
   */
  takeOutlined(branch, from, to) {
    return this.#outlinedIn(branch, from, to).map(({ history, range, first, last }) => {
      /** @type {History["outlined"]} */
      const rest = [[range[0], first - 1], [last + 1, range[1]]];
      history.outlined = history.outlined.filter((each) => each !== range).concat(rest.filter(([a, b]) => a <= b));
      return [first, last];
    });
  }

  /**
   * @param {string} branch
   * @param {number} from
   * @param {number} to
   * @returns {{history: History, range: History["outlined"][0], first: number, last: number}[]}
   */
  #outlinedIn(branch, from, to) {
    const history = this.#history(branch);
    const { parent, fork_position } = history.branch;
    const own = history.outlined
      .map((range) => ({ history, range, first: Math.max(range[0], from), last: Math.min(range[1], to) }))
      .filter(({ first, last }) => first <= last);
    return parent ? [...this.#outlinedIn(parent, from, Math.min(to, fork_position)), ...own] : own;
  }

  /**
   * Advance time locally through a period in which the server has announced that nothing happens.
   * @param {string} branch
   * @param {number} passed_us
   */
  advanceQuietTime(branch, passed_us) {
    const history = this.#history(branch);
    history.time_us = Math.max(history.time_us, Math.min(history.time_us + passed_us, history.quiet_us - 1));
  }

  /**
   * Undo the local advance, because the server has stopped before it.
   * @param {string} branch
   */
  takeBackQuietTime(branch) {
    const history = this.#history(branch);
    if (history.reported_us > 0) history.time_us = history.reported_us;
  }

  /**
   * Return whether time can advance without frames from the server.
   * @param {string} branch
   */
  isQuiet(branch) {
    const history = this.#history(branch);
    return history.time_us < history.quiet_us - 1;
  }

  /**
   * @param {History} holder
   * @param {Step} step
   */
  #append(holder, step) {
    const last = holder.inOrder?.at(-1);
    const isNext = !last || last.position < step.position;
    if (isNext) holder.inOrder?.push(step);
    for (const [id, history] of this.#histories) {
      // Branches that forked later contain this step too.
      const inherits = history !== holder && this.#holder(id, step.position) === holder;
      if (inherits || !isNext) history.inOrder = null;
    }
  }

  /**
   * @param {History} history
   * @param {number} position
   * @returns {State|undefined}
   */
  #known(history, position) {
    if (history.branch.parent && position <= history.branch.fork_position) {
      return this.stateAt(history.branch.id, position) ?? undefined;
    }
    return history.recent.get(position) ?? history.checkpoints.get(position);
  }

  /**
   * @param {string} branch
   * @param {number} position
   * @returns {State|null} null if the position has not been received
   */
  stateAt(branch, position) {
    const history = this.#holder(branch, position);
    /** @type {Step[]} */
    const pending = [];
    let state = this.#known(history, position);
    while (!state) {
      const step = history.steps.get(position - pending.length);
      if (!step) return null;
      pending.push(step);
      state = this.#known(history, position - pending.length);
    }
    for (const step of pending.reverse()) {
      state = applyStep(state, step);
      remember(history, state);
    }
    return state;
  }

  /**
   * Return whether two branches share their history up to a position.
   * @param {string} branch
   * @param {string} other
   * @param {number} position
   */
  isShared(branch, other, position) {
    return this.#holder(branch, position) === this.#holder(other, position);
  }

  /**
   * @param {string} branch
   * @param {number} position
   * @returns {Step|null}
   */
  stepAt(branch, position) {
    return this.#holder(branch, position).steps.get(position) ?? null;
  }

  /**
   * Return the received steps of a branch in order, including those inherited from its ancestors.
   * @param {string} branch
   * @returns {Step[]}
   */
  stepsOf(branch) {
    const history = this.#history(branch);
    if (!history.inOrder) {
      const own = [...history.steps.values()].sort((a, b) => a.position - b.position);
      const { parent, fork_position } = history.branch;
      const inherited = parent ? this.stepsOf(parent).filter((step) => step.position <= fork_position) : [];
      history.inOrder = inherited.concat(own);
    }
    return history.inOrder;
  }

  /** @param {string} branch */
  edge(branch) {
    const history = this.#history(branch);
    const { parent, fork_position } = history.branch;
    if (parent && history.lastPosition === fork_position) {
      return {
        position: history.lastPosition,
        time_us: Math.max(history.time_us, this.timeOf(parent, fork_position) ?? 0),
      };
    }
    return { position: history.lastPosition, time_us: history.time_us };
  }

  /**
   * Return the last known position at or before a time.
   * @param {string} branch
   * @param {number} time_us
   */
  positionAt(branch, time_us) {
    const steps = this.stepsOf(branch);
    let low = 0;
    let high = steps.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (/** @type {Step} */ (steps[middle]).time_us <= time_us) low = middle + 1;
      else high = middle;
    }
    const step = steps[low - 1];
    if (step) return step.position;
    return steps.length ? /** @type {Step} */ (steps[0]).position - 1 : this.edge(branch).position;
  }

  /**
   * @param {string} branch
   * @param {number} position
   * @returns {number|null}
   */
  timeOf(branch, position) {
    return this.stepAt(branch, position)?.time_us ?? this.stateAt(branch, position)?.time_us ?? null;
  }
}
