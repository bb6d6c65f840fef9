// Draws the strip's rows of bands, each with the times and the events at its borders.

/** @import { Timing as Sweep, TimingRow } from "../../generated/frames.js" */
/** @import { Move } from "../../state/timing.js" */
/** @import { Send } from "../../types/view.js" */
/** @import { Scale } from "./scale.js" */

import { html } from "../../page/html.js";
import { unbroken } from "../../raft/commands.js";
import { bandAt } from "../../state/timing.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";

/** @param {number} place */
export const percent = (place) => `${(100 * place).toFixed(2)}%`;

/**
 * Return the style of something that spans the time between two borders.
 * @param {Scale} scale
 * @param {number} from_us
 * @param {number} to_us
 */
const spanning = ({ placeOf }, from_us, to_us) =>
  `left: ${percent(placeOf(from_us))}; width: ${percent(placeOf(to_us) - placeOf(from_us))}`;

/**
 * @param {TimingRow} row
 * @param {Sweep} sweep
 */
export const nameRow = ({ with_raft }, { rows }) =>
  rows.length > 1 && !with_raft ? t("Changed rule") : t("Raft's rules");

/**
 * @param {Sweep} sweep
 * @param {Scale} scale
 * @param {{move: Move, goal?: string}} chosen the handle's move, and the harm that a challenge asks for
 * @param {Send} send
 */
export const drawRows = (sweep, scale, { move, goal }, send) =>
  sweep.rows.map((row) => {
    const { with_raft } = row;
    const current = with_raft === move.with_raft && bandAt(row, move.time_us);
    const bands = row.bands.map((band, at) => {
      const { start_us, end_us, middle_us, kind } = band;
      const says = goal && band.harm === goal ? t("Goal: {goal}", { goal: band.says }) : band.says;
      const label = t("{from} s to {to} s: {outcome}", { from: seconds(start_us), to: seconds(end_us), outcome: says });
      // The track handles the pointer. This is for screen readers, which click without one.
      const jump = (/** @type {MouseEvent} */ { detail }) =>
        detail === 0 && send({ type: "move_action", move: { time_us: middle_us, with_raft }, keeps: true });
      return html`
        <button type="button" class="timing-band" tabindex="-1" data-kind="${kind}" title="${label}"
          aria-label="${label}" aria-pressed="${String(band === current)}" @click="${jump}"
          .style="${spanning(scale, start_us, row.bands[at + 1]?.start_us ?? Infinity)}"><span>${unbroken(
            says,
          )}</span></button>
      `;
    });
    return html`
      <div class="timing-row" role="group" aria-label="${nameRow(row, sweep)}" data-row="${with_raft ? "raft" : "own"}">
        ${sweep.rows.length > 1 && html`<span class="timing-rules" aria-hidden="true">${nameRow(row, sweep)}</span>`}
        ${bands}
      </div>
      ${drawBorders(row, scale)}
    `;
  });

/**
 * Draw the time at which each band starts, with the event that starts it.
 * @param {TimingRow} row
 * @param {Scale} scale
 */
function drawBorders({ bands }, scale) {
  const labels = bands.map(({ start_us, border }, at) =>
    html`
      <span title="${border}" .style="${spanning(scale, start_us, bands[at + 1]?.start_us ?? Infinity)}">
        <b>${t("{seconds} s", { seconds: seconds(start_us) })}</b> ${unbroken(border ?? "")}
      </span>
    `
  );
  return html`<div class="timing-borders">${labels}</div>`;
}
