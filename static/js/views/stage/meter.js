// Draws a tally as a meter. It has one slot for each voter, fills from the left, and has a mark after the last slot that is needed.

/** @import { Circle, Question } from "../../raft/quorum.js" */
/** @import { Size } from "./sizes.js" */

import { svg } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { longestFitting, textWidth } from "./measure.js";

/**
 * `isAsked` hides the mark and the result, which would answer a question.
 * @typedef {{tally: Question, subject: string[], isAsked: boolean, isNoted?: boolean}} Meter
 */

const GAP = 2;
const MARK = 5;
const WEIGHT = 620;
/** The widest slot, and the narrowest for which a caption is worth its space, relative to the font size. */
const MAX_SLOT = 1.75;
const MIN_SLOT = 0.9;

/**
 * Return the slots of one group of voters: those who agree, the unanswered ones, and those who refused. A server that
 * is down or cut off is merely unanswered, because the counting server knows no more.
 * @param {Circle} circle
 * @param {string} asker
 */
export function slotsOf({ stands, yes }, asker) {
  const voters = [...stands.keys()].sort((one, two) => Number(two === asker) - Number(one === asker));
  const agreed = voters.filter((id) => stands.get(id) === "yes");
  const refused = voters.filter((id) => stands.get(id) === "no").length;
  // A variant may count a server twice, so a filled slot can be without a name.
  return voters.map((_, i) => ({
    stand: i < yes ? "yes" : i < voters.length - refused ? "wait" : "no",
    id: agreed[i] ?? "",
  }));
}

/**
 * @param {Meter} meter
 * @param {Circle} circle
 * @param {{left: number, step: number, height: number, font: number}} row
 */
function drawSlots({ tally, isAsked }, circle, { left, step, height, font }) {
  const width = step - GAP;
  const nameOf = (/** @type {string} */ id) =>
    height < 1.1 * font ? "" : textWidth("S4", font, WEIGHT) < width ? id : id && 0.8 * font < width ? "✓" : "";
  const arm = Math.min(width, height) / 4;
  const cross = `M${width / 2 - arm},${-arm}l${2 * arm},${2 * arm}m0,${-2 * arm}l${-2 * arm},${2 * arm}`;
  const slots = slotsOf(circle, tally.asker).map(({ stand, id }, i) => {
    const x = left + i * step + (i >= circle.needed && !isAsked ? MARK : 0);
    return svg`
      <g class="meter-slot" data-stand="${stand}" transform="translate(${x.toFixed(1)},0)">
        <rect y="${-height / 2}" width="${width}" height="${height}" rx="${Math.min(3, arm)}" />
        <text x="${width / 2}" y="${0.36 * font}">${nameOf(id)}</text>
        <path d="${stand === "no" && cross}" />
      </g>
    `;
  });
  const mark = `M${left + circle.needed * step + (MARK - GAP) / 2},${-height / 2 - 2}v${height + 4}`;
  return [slots, isAsked ? null : svg`<path class="meter-mark" d="${mark}" />`];
}

/**
 * Return a meter and its width. It shows one group of voters: the table of logs has those of a joint configuration.
 * @param {Meter} meter
 * @param {Size} size
 * @param {number} height
 */
export function drawMeter(meter, { tagWidth, fonts }, height) {
  const { circles: [circle], term, kind, decided } = meter.tally;
  const [font, count] = [fonts.line, circle.stands.size];
  // The voters' names say more than a caption that repeats the candidate's role.
  const named = textWidth("S4", font, WEIGHT) + GAP + 1;
  const slot = kind === "vote" && count * named + MARK <= tagWidth ? named : MIN_SLOT * font;
  const free = height < 1.2 * font ? 0 : tagWidth - count * slot - 2 * MARK;
  const caption = longestFitting(meter.subject, free, font, 500);
  const left = caption ? textWidth(caption, font, 500) + MARK : 0;
  const step = Math.min(MAX_SLOT * font, (tagWidth - left - MARK + GAP) / count);
  const content = svg`
    <g class="meter ${termClass(term)}" data-target="majority" data-kind="${kind}" ?data-decided="${decided}"
      ?data-blocked="${meter.tally.blocked && !meter.isAsked}" transform="translate(0,${height / 2})">
      <text class="note" y="${0.36 * font}">${caption}</text>
      ${drawSlots(meter, circle, { left, step, height: 0.76 * height, font })}
    </g>
  `;
  return { width: left + count * step + MARK - GAP, content };
}
