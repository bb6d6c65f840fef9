// The lease and the followers' promises in the learner's own run, at the playhead.

import { html, render } from "../../page/html.js";
import { leadersOf } from "../../raft/members.js";
import { isAsking } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { currentHarm } from "../harm.js";
import { clockOf } from "./clocks.js";
import { leaseBars } from "./lease_bars.js";

/**
 * @import { Event, State } from "../../generated/state.js"
 * @import { ViewModel } from "../../types/view.js"
 * @import { ServerClock } from "./clocks.js"
 * @import { Clock } from "./lease_bars.js"
 */

/** The part of the axis that follows the longest bar. */
const MARGIN = 1.25;

/** @typedef {Pick<ViewModel, "steps"|"position"|"origin"|"stateAt">} Run */

/**
 * Return what a server's clock reads at a time that a state gives. A state converts such times at the clock's present
 * rate, even if the clock ran at another rate then.
 * @param {ServerClock} clock
 * @param {State} state
 * @param {string} id
 * @param {number} at_us
 */
const readingAt = (clock, { time_us, servers }, id, at_us) =>
  clock.reading(time_us / 1000) + (at_us - time_us) / 1000 * servers[id].clock_rate_percent / 100;

/**
 * Return the last state in which a follower was still in a leader's term. Afterwards, it may hear from another leader.
 * @param {string} id
 * @param {number} term
 * @param {Run} run
 * @param {State} state
 */
function lastStateInTerm(id, term, { steps, position, stateAt }, state) {
  const leaves = (/** @type {Event} */ event) =>
    (event.kind === "TermChanged" && event.server === id && event.new > term) ||
    (event.kind === "ElectionStarted" && event.server === id && event.term > term);
  const left = steps.find((step) => step.position <= position && step.events.some(leaves));
  return left ? stateAt?.(left.position - 1) ?? null : state;
}

/**
 * Return the bars of the oldest leader that has a lease, in real time since that lease began.
 * @param {Run} run
 * @param {State} state
 * @returns {{clocks: Clock[], now_ms: number}|null}
 */
export function leaseClocks(run, state) {
  const [id, leader] = leadersOf(state).filter(([, one]) => one.lease_until_us !== null)
    .sort(([, one], [, two]) => one.term - two.term)[0] ?? [];
  if (!id || !leader?.lease_until_us) return null;
  const past = run.steps.slice(0, countUpTo(run.steps, run.position, (step) => step.position));
  const clockOfServer = (/** @type {string} */ server) =>
    clockOf(server, past, run.origin?.servers[server]?.clock_rate_percent ?? 100);
  const timeout_ms = state.settings.election_timeout[0] / 1000;
  const lease_ms = timeout_ms * 100 / (100 + (state.settings.clock_drift_bound ?? 0));
  const leaderClock = clockOfServer(id);
  const renewed_ms = readingAt(leaderClock, state, id, leader.lease_until_us) - lease_ms;
  const origin_ms = leaderClock.realTime(renewed_ms);

  /**
   * Return the bar that begins at a reading of a server's clock. It is cut off at the start of the axis.
   * @param {string} server
   * @param {ServerClock} clock
   * @param {number|null} start_ms
   * @param {number} lasts_ms
   * @returns {Clock}
   */
  function bar(server, clock, start_ms, lasts_ms) {
    const rate = state.servers[server].clock_rate_percent;
    const empty = { server, rate, lasts_ms, round_trip_ms: 0, from_ms: null, until_ms: null, ticks_ms: [] };
    if (start_ms === null) return empty;
    const after = (/** @type {number} */ ms) => Math.max(0, clock.realTime(start_ms + ms) - origin_ms);
    const ticks_ms = Array.from({ length: Math.floor(lasts_ms / 1000) }, (_, i) => after((i + 1) * 1000));
    const [from_ms, until_ms] = [after(0), after(lasts_ms)];
    const [before, last] = clock.periods.slice(-2);
    const at_ms = last ? last.real_ms - origin_ms : 0;
    const change = at_ms > from_ms && at_ms < until_ms && { earlier: { rate: before.rate, until_ms: at_ms } };
    return until_ms > 0 ? { ...empty, from_ms, until_ms, ticks_ms, ...change } : empty;
  }

  const promises = Object.keys(state.servers).filter((other) => other !== id).map((other) => {
    const [clock, then] = [clockOfServer(other), lastStateInTerm(other, leader.term, run, state)];
    const heard_us = then?.servers[other]?.term === leader.term ? then.servers[other].leader_heard_at_us : null;
    return bar(other, clock, then && heard_us !== null ? readingAt(clock, then, other, heard_us) : null, timeout_ms);
  });
  return {
    clocks: [bar(id, leaderClock, renewed_ms, lease_ms), ...promises],
    now_ms: state.time_us / 1000 - origin_ms,
  };
}

/**
 * Return the marks of the present, and of a rival's election.
 * @param {NonNullable<ReturnType<typeof leaseClocks>>} found
 * @param {ViewModel} vm
 * @param {State} state
 * @returns {import("./lease_bars.js").Pin[]}
 */
function pinsOf({ clocks: [{ server, until_ms }], now_ms }, vm, state) {
  const isStale = currentHarm(vm)?.outcome.operation.read === "lease";
  const now = { server, at_ms: now_ms, says: isStale ? t("stale read") : tc("lease figure", "now"), isHarm: isStale };
  const [rival] = leadersOf(state).find(([, one]) => one.term > state.servers[server].term) ?? [];
  const won = vm.steps.findLast(({ position, events }) =>
    position <= vm.position && events.some((event) => event.kind === "BecameLeader" && event.server === rival)
  );
  if (!rival || !won) return [now];
  const at_ms = now_ms - (state.time_us - won.time_us) / 1000;
  return [now, { server: rival, at_ms, says: t("{id} is elected", { id: rival }), isHarm: at_ms < (until_ms ?? 0) }];
}

/**
 * @param {ViewModel} vm
 * @param {State} state
 */
function figure(vm, state) {
  const found = leaseClocks(vm, state);
  if (!found) return html`<p class="lease-key">${t("No server holds a lease now.")}</p>`;
  const { clocks, now_ms } = found;
  const axisMs = Math.max(now_ms, ...clocks.map(({ until_ms }) => (until_ms ?? 0) * MARGIN));
  const pins = pinsOf(found, vm, state).filter(({ at_ms }) => at_ms >= 0);
  return leaseBars({ clocks, is_real_time: true }, { axisMs, pins });
}

/**
 * @param {HTMLElement} root
 * @returns {import("../../types/view.js").View}
 */
export function createLiveLease(root) {
  return {
    update(vm) {
      // The bars reach into the future, so they would show the outcome that a question asks for.
      const content = isAsking(vm)
        ? html`<p class="lease-key">${t("The bars appear once the question is answered.")}</p>`
        : vm.state && figure(vm, vm.state);
      render(html`<div class="lease-figure">${content}</div>`, root);
    },
  };
}
