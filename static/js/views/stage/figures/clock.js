// A server's clock, and the time that it measures: a leader's lease, or a follower's promise not to vote (diss. 6.4.1).

/** @import { Server, Settings } from "../../../generated/state.js" */
/** @import { Figure } from "../tags.js" */

import { classes, svg } from "../../../page/html.js";
import { termClass } from "../../../page/term_hues.js";
import { formatDuration } from "../../../words/numbers.js";
import { clauses } from "../../../words/punctuation.js";
import { t } from "../../../words/translate.js";
import { longestFitting, textWidth } from "../measure.js";

/** @param {number} rate in percent */
function rateWordings(rate) {
  if (rate === 100) return [];
  const percent = rate / 100;
  const long = rate < 100 ? t("slow clock ×{percent}", { percent }) : t("fast clock ×{percent}", { percent });
  return [long, t("clock ×{percent}", { percent }), `×${percent}`];
}

/**
 * Return the wordings of a server's lease or promise and the share of it that is left, or null if it has neither.
 * @param {Server} server
 * @param {Settings} settings
 * @param {number} time_us
 */
function countdownOf(server, { election_timeout: [timeout_us], clock_drift_bound = 0, leader_stickiness }, time_us) {
  const { up, role, lease_until_us, leader_heard_at_us: heard_us, clock_rate_percent: rate } = server;
  const isLeader = role === "leader";
  const whole_us = timeout_us * (100 / rate) * (isLeader ? 100 / (100 + clock_drift_bound) : 1);
  const until_us = isLeader ? lease_until_us : leader_stickiness && heard_us !== null ? heard_us + whole_us : null;
  if (!up || until_us === null) return null;
  const left_us = until_us - time_us;
  if (left_us <= 0) return { share: 0, wordings: [isLeader ? t("lease over") : t("promise over")] };
  // Finer digits would change too fast to be read.
  const unit_us = timeout_us >= 1e6 ? 1e5 : 1e4;
  // A server knows only what its own clock says.
  const duration = formatDuration(Math.ceil(left_us * rate / 100 / unit_us) * unit_us);
  const wordings = isLeader
    ? [t("lease: {duration} left", { duration }), t("lease {duration}", { duration }), t("lease")]
    : [
      ...server.leader_id
        ? [
          t("promise to {id}: {duration}", { id: server.leader_id, duration }),
          t("promise to {id}", { id: server.leader_id }),
        ]
        : [],
      t("promise: {duration} left", { duration }),
      t("promise {duration}", { duration }),
      t("promise"),
    ];
  return { share: Math.min(1, left_us / whole_us), wordings };
}

/**
 * @param {Server} server
 * @param {Settings} settings
 * @param {number} time_us
 * @param {boolean} isAsked whether to leave out the countdown, which tells what the server is going to do
 * @returns {Figure}
 */
export function clockFigure(server, settings, time_us, isAsked) {
  const rate = rateWordings(server.clock_rate_percent);
  const countdown = isAsked ? null : countdownOf(server, settings, time_us);
  // A correct clock's hand turns once in two election timeouts.
  const degrees = Math.round(1.8 * server.clock_rate_percent * time_us / settings.election_timeout[0]) % 360;
  const left = countdown?.wordings ?? [];
  return {
    look: "figure",
    wordings: rate.length > 0 ? [...left.map((text, i) => clauses([text, rate[i] ?? rate.at(-1)])), ...rate] : left,
    draw({ fonts: { line: font }, tagWidth }, free) {
      const height = (countdown && rate.length > 0 ? 3.15 : 2.3) * font;
      if (height > free) return null;
      const [r, x] = [0.95 * font, 2.3 * font];
      const room = tagWidth - x;
      const text = longestFitting(rate, room, font, 600);
      const bar = countdown && svg`
        <text class="countdown" x="${x}" y="${1.05 * font}">${longestFitting(left, room, font, 600)}</text>
        <rect class="track" x="${x}" y="${1.4 * font}" width="${room}" height="${0.5 * font}" rx="3" />
        <rect class="left" x="${x}" y="${1.4 * font}" width="${(countdown.share * room).toFixed(0)}" height="${0.5 *
          font}" rx="3" />
      `;
      const content = svg`
        <g class="${classes("own-clock", termClass(server.term), text && "wrong")}">
          <g transform="translate(${r + 1},${height / 2})">
            <circle r="${r}" />
            <circle class="ticks" r="${0.78 * r}" pathLength="12" />
            <path d="M0,0V${-0.7 * r}" transform="rotate(${degrees})" />
          </g>
          ${bar}
          <text class="rate" x="${x}" y="${(countdown ? 2.9 : 1.5) * font}">${text}</text>
        </g>
      `;
      return { width: countdown ? tagWidth : text ? x + textWidth(text, font, 600) : 2 * r + 2, height, content };
    },
  };
}

/**
 * Return whether a follower's promise is still running.
 * @param {Server} server
 * @param {Settings} settings
 * @param {number} time_us
 */
export const isPromising = (server, settings, time_us) =>
  server.role === "follower" && Boolean(countdownOf(server, settings, time_us)?.share);
