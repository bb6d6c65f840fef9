// One write as a waterfall: a lane for the client, for each server and for each disk, with time running to the right.

import { html } from "../../page/html.js";
import { t, tc } from "../../words/translate.js";

/**
 * Times count from the client's request. A span without `until_us` is still in progress, and one that `isLost` was
 * interrupted.
 * @typedef {{owner: string, kind: keyof typeof SPAN_LABELS, from_us: number, until_us: number|null,
 *   isLost?: boolean}} Span
 * @typedef {{owner: string, kind: keyof typeof MARK_LABELS, at_us: number}} Mark
 * @typedef {{client: string, leader: string|null, spans: Span[], commit_us: number|null, marks?: Mark[]}} Waterfall
 */

const SPAN_LABELS = {
  request: tc("waterfall", "waits for the reply"),
  quorum: tc("waterfall", "counting"),
  append: "AppendEntries",
  disk: tc("waterfall", "disk write"),
  ack: tc("waterfall", "acknowledgement"),
};

const MARK_LABELS = {
  ok: tc("waterfall", "OK"),
  refused: tc("waterfall", "refused"),
  timeout: tc("waterfall", "timed out"),
  apply: tc("waterfall", "applied"),
  crash: tc("waterfall", "crash"),
};

const MAX_TICKS = 5;
/** The factor by which the axis extends beyond the last event, to leave room for its label. */
const MARGIN = 1.12;

/**
 * Return a round distance between ticks.
 * @param {number} length
 */
function tickDistance(length) {
  const power = 10 ** Math.floor(Math.log10(length / MAX_TICKS));
  return power * ([1, 2, 5].find((factor) => length / (factor * power) <= MAX_TICKS) ?? 10);
}

/** @param {number} us */
const formatTime = (us) =>
  us < 1_000_000
    ? t("{ms} ms", { ms: Number((us / 1000).toFixed(1)) })
    : t("{seconds} s", { seconds: Number((us / 1e6).toFixed(2)) });

/** @param {Span} span */
function describeSpan({ kind, from_us, until_us, isLost }) {
  const [what, from] = [SPAN_LABELS[kind], formatTime(from_us)];
  if (until_us === null) return t("{what}: since {from}", { what, from });
  return isLost
    ? t("{what}: interrupted at {until}", { what, until: formatTime(until_us) })
    : t("{what}: from {from} to {until}", { what, from, until: formatTime(until_us) });
}

/**
 * @param {Waterfall} waterfall
 * @param {object} options
 * @param {{id: string, isDown: boolean}[]} options.servers
 * @param {number} [options.now_us] the end of the spans in progress
 * @param {number} [options.least_us] the minimum length of the axis
 * @param {number} [options.crash_us] the time of a supposed crash, drawn as a line through all lanes
 * @param {string} [options.title]
 */
export function waterfallChart(
  { client, leader, spans, commit_us, marks = [] },
  { servers, now_us = 0, least_us = 1000, crash_us, title },
) {
  const length = MARGIN *
    Math.max(least_us, ...spans.map(({ until_us }) => until_us ?? now_us), ...marks.map(({ at_us }) => at_us));

  /**
   * Return the style that places an element on the axis.
   * @param {number} from
   * @param {number} [until]
   */
  const place = (from, until = from) =>
    `--from: ${(from / length).toFixed(4)}; --length: ${((until - from) / length).toFixed(4)}`;

  /** @param {Span} span */
  const bar = (span) =>
    html`
      <span class="fall-bar" data-kind="${span.kind}" ?data-open="${span.until_us === null}" ?data-lost="${span.isLost}"
        role="img" title="${describeSpan(span)}" .style="${place(span.from_us, span.until_us ?? now_us)}">
        <span>${SPAN_LABELS[span.kind]}</span>
      </span>
    `;

  /** @param {Mark} mark */
  const pin = ({ kind, at_us }) =>
    html`
      <span class="fall-mark" data-kind="${kind}" title="${t("{what} at {time}", {
        what: MARK_LABELS[kind],
        time: formatTime(at_us),
      })}"
        .style="${place(at_us)}">${MARK_LABELS[kind]}</span>
    `;

  /**
   * @param {string} owner
   * @param {string|false} role
   * @param {boolean} [isDisk]
   */
  function lane(owner, role, isDisk = false) {
    const bars = spans.filter((span) => span.owner === owner && (span.kind === "disk") === isDisk).map(bar);
    const pins = marks.filter((mark) => mark.owner === owner && !isDisk).map(pin);
    return html`
      <div class="fall-lane" data-owner="${owner}" ?data-disk="${isDisk}" role="group"
        aria-label="${isDisk ? t("{server}'s disk", { server: owner }) : owner}">
        <span class="fall-name">${isDisk ? tc("lane", "disk") : html`<b>${owner}</b>`}${role && ` ${role}`}</span>
        <div class="fall-track" data-target="${isDisk ? `disk-${owner}` : owner}">${bars}${pins}</div>
      </div>
    `;
  }

  /**
   * @param {"commit"|"crash"} kind
   * @param {string} says
   * @param {number} at_us
   * @param {number|null|undefined} other_us
   */
  function line(kind, says, at_us, other_us) {
    // Of two labels, the earlier one extends to the left and the later one is raised, so that neither crosses the other's line.
    const isEarlier = typeof other_us === "number" && at_us < other_us;
    const isRaised = typeof other_us === "number" && !isEarlier;
    return html`
      <span class="fall-line" data-kind="${kind}" data-target="${kind}" ?data-left="${isEarlier || at_us > length / 2}"
        ?data-raised="${isRaised}" .style="${place(at_us)}"><span>${t("{what} at {time}", {
          what: says,
          time: formatTime(at_us),
        })}</span></span>
    `;
  }

  const lanes = servers.flatMap(({ id, isDown }) => [
    lane(id, isDown ? tc("lane", "down") : id === leader && tc("lane", "leader")),
    lane(id, false, true),
  ]);
  const distance = tickDistance(length);
  const ticks = Array.from(
    { length: Math.floor(length * 0.96 / distance) + 1 },
    (_, i) => html`<span .style="${place(i * distance)}">${i ? formatTime(i * distance) : "0"}</span>`,
  );
  const key = /** @type {const} */ (["append", "disk", "ack"]).map((kind) =>
    html`<span><i data-kind="${kind}"></i>${SPAN_LABELS[kind]}</span>`
  );
  if (spans.some(({ isLost }) => isLost)) key.push(html`<span><i data-lost></i>${tc("waterfall", "lost")}</span>`);
  return html`
    <div class="fall" ?data-crash="${crash_us !== undefined}" role="group" aria-label="${t(
      "The path of one write over time",
    )}">
      <div class="fall-lanes">
        ${lane(client, tc("lane", "client"))}
        ${lanes}
        <div class="fall-lines">
          ${commit_us !== null && line("commit", tc("waterfall", "commit"), commit_us, crash_us)}
          ${crash_us !== undefined && line("crash", MARK_LABELS.crash, crash_us, commit_us)}
        </div>
      </div>
      <div class="fall-axis num" aria-hidden="true">${ticks}</div>
      <p class="fall-key">${title && html`<b class="mono">${title}</b>`}${key}</p>
    </div>
  `;
}
