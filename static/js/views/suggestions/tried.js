// Detects which of the sandbox's suggestions the user has carried out.

/** @import { State, Step } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { groupsOf } from "../../raft/links.js";
import { leaderOf, leadersOf } from "../../raft/members.js";
import { isRemoved, shortReach } from "../../raft/status.js";
import { readFromTab } from "../../page/tab_storage.js";
import { createFold } from "../fold.js";

/** @typedef {"elect"|"write"|"crash"|"split"|"stale"|"break"} Activity */

/**
 * @typedef {object} Tried
 * @property {Map<Activity, number>} done the position at which each was first done
 * @property {Map<string, number>} leaders the term of each server that considers itself leader
 * @property {Map<number, Set<string>>} candidates the candidates of each term
 * @property {Set<number>} led terms that had a leader
 * @property {Set<string>} reading the clients whose last request is a read
 * @property {boolean} leaderCrashed whether a leader has crashed
 * @property {boolean} cut
 * @property {number|null} healed the position at which a cut link was first healed
 */

/** @returns {Tried} */
const begin = () => ({
  done: new Map(),
  leaders: new Map(),
  candidates: new Map(),
  led: new Set(),
  reading: new Set(),
  leaderCrashed: false,
  cut: false,
  healed: null,
});

/** @type {{[Kind in import("../../generated/state.js").Event["kind"]]?: (tried: Tried, event: any) => Activity[]}} */
const detectors = {
  BecameLeader: (tried, { server, term }) => {
    const stale = [...tried.leaders.values()].some((older) => older < term);
    tried.leaders.set(server, term);
    tried.led.add(term);
    return [
      "elect",
      ...(tried.leaderCrashed ? /** @type {const} */ (["crash"]) : []),
      ...(stale ? /** @type {const} */ (["stale"]) : []),
    ];
  },
  SteppedDown: (tried, { server }) => {
    tried.leaders.delete(server);
    return [];
  },
  ServerCrashed: (tried, { server }) => {
    if (tried.leaders.delete(server)) tried.leaderCrashed = true;
    return [];
  },
  ElectionStarted: (tried, { server, term }) => {
    const candidates = tried.candidates.get(term) ?? new Set();
    tried.candidates.set(term, candidates.add(server));
    // A split vote is an earlier term with several candidates and no winner.
    const split = [...tried.candidates].some(([earlier, servers]) =>
      earlier < term && servers.size > 1 && !tried.led.has(earlier)
    );
    return split ? ["split"] : [];
  },
  ClientInvoked: ({ reading }, { client, words: request }) => {
    if (request?.startsWith("get ")) reading.add(client);
    else reading.delete(client);
    return [];
  },
  ClientCompleted: ({ reading }, { client, outcome }) => (outcome === "ok" && !reading.has(client) ? ["write"] : []),
  LinkCut: (tried) => {
    tried.cut = true;
    return [];
  },
  SettingChanged: (_, { key }) => (key === "variant" ? ["break"] : []),
};

/**
 * @param {Tried} tried
 * @param {Step} step
 */
function take(tried, step) {
  for (const event of step.events) {
    if (event.kind === "LinkHealed" && tried.cut) tried.healed ??= step.position;
    for (const activity of detectors[event.kind]?.(tried, event) ?? []) {
      if (!tried.done.has(activity)) tried.done.set(activity, step.position);
    }
  }
}

/**
 * Return whether there is one leader, and every running member has its log.
 * @param {State} state
 */
function isRepaired(state) {
  const members = Object.entries(state.servers).filter(([id, { up }]) => up && !isRemoved(state, id));
  const ends = members.map(([, { log }]) => log.entries.at(-1) ?? log.snapshot);
  return leadersOf(state).length === 1 &&
    ends.every(({ index, term }) => index === ends[0].index && term === ends[0].term);
}

/** Create a function that returns the suggestions carried out so far, on any branch. */
export function createTriedFinder() {
  const fold = createFold(begin, take);
  // A demonstration plays on a page of its own.
  const met = new Set(readFromTab("watched harm") ? ["break"] : []);
  /**
   * @param {ViewModel} vm
   * @returns {{met: ReadonlySet<string>, begun: Record<string, boolean>}} `begun` has those that only need time
   */
  return (vm) => {
    const { done, cut, healed, leaderCrashed } = fold.sync(vm.branch, vm.steps);
    for (const [activity, position] of done) {
      // A run that the search has found opens before its rule is broken.
      if (position <= vm.position || activity === "break") met.add(activity);
    }
    if (vm.selection?.kind === "event" || vm.isDiagnosing) met.add("why");
    if (vm.timing) met.add("move");
    if (vm.branches.length > 1) met.add("fork");
    if (vm.compare) met.add("compare");
    const { state } = vm;
    // The point of healing is the repair of the logs, which takes a while.
    const isHealed = state !== null && healed !== null && healed <= vm.position && groupsOf(state).length === 1;
    if (isHealed && isRepaired(state)) met.add("heal");
    const isWriting = Object.values(state?.clients ?? {}).some(({ last }) => last === "pending");
    const leader = state && leaderOf(state)?.[0];
    const isAway = cut && state && leader && shortReach(state, leader) !== null;
    const isLeaderDown = leaderCrashed && !leader && Object.values(state?.servers ?? {}).some(({ up }) => !up);
    return { met, begun: { write: isWriting, stale: Boolean(isAway), heal: isHealed, crash: isLeaderDown } };
  };
}
