// The lease and the followers' promises in the learner's own run, at the playhead.

import { html, render } from "../../page/html.js";
import { leadersOf } from "../../raft/members.js";
import { isAsking } from "../../state/view_model.js";
import { t, tc } from "../../words/translate.js";
import { countUpTo } from "../fold.js";
import { currentHarm } from "../harm.js";
import { leaseBars } from "./lease_bars.js";

/**
 * @import { Server, State } from "../../types/state.js"
 * @import { ViewModel } from "../../types/view.js"
 * @import { Clock } from "./lease_bars.js"
 */

/** The part of the axis that follows the longest bar. */
const MARGIN = 1.25;
/** The number of steps that are searched for a follower's last heartbeat. */
const MAX_STEPS = 400;

/**
 * Return a bar that ends at `until_ms`, and lasts `lasts_ms` on a server's clock. It is cut off at the start of the
 * axis.
 * @param {string} id
 * @param {Server} server
 * @param {number} lasts_ms
 * @param {number|null} until_ms
 * @returns {Clock}
 */
function bar(id, { clock_rate_percent: rate }, lasts_ms, until_ms) {
  const clock = { server: id, rate, lasts_ms, round_trip_ms: 0, from_ms: null, until_ms: null, ticks_ms: [] };
  if (until_ms === null || until_ms <= 0) return clock;
  const start = until_ms - lasts_ms * 100 / rate;
  const ticks = Array.from({ length: Math.floor(lasts_ms / 1000) }, (_, i) => start + (i + 1) * 100_000 / rate);
  return { ...clock, from_ms: Math.max(0, start), until_ms, ticks_ms: ticks.map((ms) => Math.max(0, ms)) };
}

/**
 * Return the bars of the oldest leader that has a lease, in real time since that lease began.
 * @param {State} state
 * @param {Map<string, number>} promised when each follower's promise to a leader ends. It is updated here, because a
 *   follower forgets that time when it moves on to a newer term.
 * @returns {{clocks: Clock[], now_ms: number}|null}
 */
export function leaseClocks(state, promised) {
  const [id, leader] = leadersOf(state).filter(([, one]) => one.lease_until_us !== null)
    .sort(([, one], [, two]) => one.term - two.term)[0] ?? [];
  if (!id || !leader?.lease_until_us) return null;
  const timeout_ms = state.settings.election_timeout[0] / 1000;
  const lease_ms = timeout_ms * 100 / (100 + (state.settings.clock_drift_bound ?? 0));
  const origin_ms = leader.lease_until_us / 1000 - lease_ms * 100 / leader.clock_rate_percent;
  const followers = Object.entries(state.servers).filter(([other]) => other !== id).map(([other, server]) => {
    const key = `${other} ${leader.term}`;
    if (server.leader_id === id && server.leader_heard_at_us !== null) {
      promised.set(key, server.leader_heard_at_us / 1000 + timeout_ms * 100 / server.clock_rate_percent);
    }
    const until_ms = promised.get(key);
    return bar(other, server, timeout_ms, until_ms === undefined ? null : until_ms - origin_ms);
  });
  const own = bar(id, leader, lease_ms, leader.lease_until_us / 1000 - origin_ms);
  return { clocks: [own, ...followers], now_ms: state.time_us / 1000 - origin_ms };
}

/**
 * Return when each follower's promise to the leader of each term ends, from the last request that it had from that leader.
 * @param {ViewModel} vm
 * @param {State} state
 */
function promisesIn({ steps, position }, { servers, settings }) {
  /** @type {Map<string, number>} */
  const promised = new Map();
  const end = countUpTo(steps, position, (step) => step.position);
  for (const { cause: { message }, time_us } of steps.slice(Math.max(0, end - MAX_STEPS), end)) {
    const server = message?.type === "AppendEntries" && servers[message.to];
    if (!server) continue;
    const lasts_us = settings.election_timeout[0] * 100 / server.clock_rate_percent;
    promised.set(`${message.to} ${message.term}`, (time_us + lasts_us) / 1000);
  }
  return promised;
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
  const found = leaseClocks(state, promisesIn(vm, state));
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
