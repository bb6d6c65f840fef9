// A leader's lease and its followers' promises as bars, each divided into the seconds of its server's clock.

import { html } from "../../page/html.js";
import { clauses } from "../../words/punctuation.js";
import { t, tc } from "../../words/translate.js";

/**
 * A `Clock` of raft_core/practice/leases.py. The first one is the leader's. In a run, `earlier` is the rate
 * before a change that falls within the bar.
 * @typedef {{server: string, rate: number, lasts_ms: number, round_trip_ms: number, from_ms: number|null,
 *   until_ms: number|null, ticks_ms: number[], earlier?: {rate: number, until_ms: number}}} Clock
 * @typedef {{server: string, at_ms: number, says: string, isHarm: boolean}} Pin an event in a server's row
 */

/** @param {number} ms */
const toSeconds = (ms) => Number((ms / 1000).toFixed(2));

/**
 * Return the bars.
 * @param {{clocks: Clock[], is_real_time: boolean}} picture
 * @param {{axisMs?: number, pins?: Pin[], control?: (server: string) => unknown}} [options] `axisMs` fixes the length
 *   of the axis, and `control` returns what goes before a server's name
 */
export function leaseBars({ clocks, is_real_time }, { axisMs, pins = [], control } = {}) {
  const length = axisMs ?? Math.max(...clocks.map(({ until_ms }) => until_ms ?? 0));
  const leaseEnd = clocks[0].until_ms ?? 0;
  const endsEarly = (/** @type {Clock} */ { until_ms }) => is_real_time && until_ms !== null && until_ms < leaseEnd;
  // If a promise on a correct clock ends before the lease, the leader's slow clock is to blame.
  const isOutlasting = clocks[0].rate < 100 && clocks.some((clock) => clock.rate <= 100 && endsEarly(clock));

  /**
   * Return the style that places an element on the axis.
   * @param {number} from
   * @param {number} [until]
   */
  const place = (from, until = from) => `--from: ${from / length}; --length: ${(until - from) / length}`;

  /** @param {Pin} pin */
  const pin = ({ at_ms, says, isHarm }) =>
    html`
      <span class="lease-pin" ?data-harm="${isHarm}" ?data-late="${at_ms > length / 2}" .style="${place(at_ms)}">
        <span>${says}</span>
      </span>
    `;

  /**
   * @param {Clock} clock
   * @param {boolean} isLeader
   */
  function track(clock, isLeader) {
    const { server, rate, lasts_ms, from_ms, until_ms, ticks_ms, earlier } = clock;
    if (from_ms === null || until_ms === null) return html`<p>${t("no promises to this leader remain")}</p>`;
    const own = pins.filter((each) => each.server === server);
    const isEarly = endsEarly(clock);
    const remark = isLeader
      ? isOutlasting && tc("lease", "too late")
      : isEarly && rate > 100 && tc("promise", "too early");
    // In a problem, a promise starts half a round trip late, and the explanation compares durations.
    const realTime = clocks.some(({ round_trip_ms }) => round_trip_ms > 0)
      ? t("{seconds} s in real time", { seconds: toSeconds(until_ms - from_ms) })
      : t("ends at {seconds} s", { seconds: toSeconds(until_ms) });
    const caption = clauses([
      isLeader
        ? t("lease: {seconds} s on its clock", { seconds: toSeconds(lasts_ms) })
        : t("promise: {seconds} s on its clock", { seconds: toSeconds(lasts_ms) }),
      earlier &&
      t("which ran at ×{rate} until {seconds} s", { rate: earlier.rate, seconds: toSeconds(earlier.until_ms) }),
      is_real_time && realTime,
      isEarly && rate <= 100 && !isOutlasting && tc("promise", "not renewed"),
    ]);
    const seconds = ticks_ms.map((ms, i) =>
      html`<span class="lease-second num" .style="${place(ticks_ms[i - 1] ?? from_ms, ms)}">${
        i === 0 ? t("{seconds} s", { seconds: 1 }) : i + 1
      }</span>`
    );
    return html`
      <p>${caption}${remark && html`<b>${` ${remark}`}</b>`}</p>
      <div class="lease-lane" aria-hidden="true">
        ${isEarly && html`<span class="lease-gap" .style="${place(until_ms, leaseEnd)}"></span>`}
        <span class="lease-bar" data-target="${server}" ?data-leader="${isLeader}" .style="${place(
          from_ms,
          until_ms,
        )}"></span>
        ${seconds}
      </div>
      ${own.length > 0 && html`<div class="lease-pins">${own.map(pin)}</div>`}
    `;
  }

  const end = is_real_time && html`<span class="lease-end" .style="${place(leaseEnd)}"></span>`;
  const rows = clocks.map((clock, i) => {
    const trip = i > 0 && axisMs === undefined &&
      html`<small>${t("round trip {ms} ms", { ms: clock.round_trip_ms })}</small>`;
    return html`
      <div class="lease-row" data-server="${clock.server}">
        <div class="lease-server">
          ${control?.(clock.server)}
          <span class="lease-name"><b>${clock.server}</b>${" "}<span>${t("clock ×{rate}", {
            rate: clock.rate / 100,
          })}</span>${trip}</span>
        </div>
        <div class="lease-track">${track(clock, i === 0)}${end}</div>
      </div>
    `;
  });
  const step = length > 16_000 ? 5000 : length > 8000 ? 2000 : 1000;
  const ticks = Array.from(
    { length: Math.floor(length / step) + 1 },
    (_, i) =>
      html`<span class="num" .style="${place(i * step)}">${t("{seconds} s", { seconds: toSeconds(i * step) })}</span>`,
  );
  const axis =
    html`<div class="lease-row" aria-hidden="true"><span></span><div class="lease-axis">${ticks}</div></div>`;
  const key = is_real_time
    ? t("Real time since {leader}'s lease was last renewed. The numbers in a bar are seconds on that server's clock.", {
      leader: clocks[0].server,
    })
    : t(
      "After each heartbeat, a follower promises to ignore candidates for a while. A ×2 clock runs twice as fast as real time. Round trips are measured to S1.",
    );
  return html`<div class="lease-bars">${rows}${is_real_time && axis}<p class="lease-key">${key}</p></div>`;
}
