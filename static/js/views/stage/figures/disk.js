// A server's disk, and beside it what the server has only in memory and would lose in a crash.

/** @import { Server, State } from "../../../generated/state.js" */
/** @import { Figure } from "../tags.js" */

import { keyed, svg } from "../../../page/html.js";
import { termClass } from "../../../page/term_hues.js";
import { spaced } from "../../../raft/commands.js";
import { clauses } from "../../../words/punctuation.js";
import { t, tc } from "../../../words/translate.js";
import { captionOf } from "../../logs/captions.js";
import { entryAt, lastIndex } from "../../logs/model.js";
import { clamp } from "../geometry.js";
import { longestFitting, textWidth } from "../measure.js";
import { drawStrip, lastColumns } from "../strips.js";

/** The least height of what is only in memory, relative to the font size. */
const MIN_MEMORY = 1.5;

/**
 * Return what a restart would begin from.
 * @param {Server} server
 */
const savedBy = ({ survives, durable_term, durable_voted_for, durable_index }) =>
  survives ?? { term: durable_term, voted_for: durable_voted_for, last_index: durable_index };

/** @param {{term: number, voted_for: string|null}} ballot */
function ballotWordings({ term, voted_for: who }) {
  if (who) {
    return [
      t("term {term}, voted {who}", { term, who }),
      t("T{term}, voted {who}", { term, who }),
      t("voted {who}", { who }),
    ];
  }
  if (term === 0) return [t("no term, not voted"), t("no term")];
  return [t("term {term}, not voted", { term }), t("T{term}, not voted", { term }), `T${term}`];
}

/**
 * @param {State} state
 * @param {Server} server
 * @param {number} index
 */
function describeEntry(state, server, index) {
  const entry = entryAt(server, index);
  return (entry && spaced(captionOf(state, server, entry).text)) || t("entry {index}", { index });
}

/**
 * @param {string} id
 * @param {State} state
 * @param {boolean} hasTerms whether the lesson has introduced terms and votes
 * @returns {Figure}
 */
export function diskFigure(id, state, hasTerms) {
  const server = state.servers[id];
  const saved = savedBy(server);
  const hasUnsaved = unsavedWordings(server, state, hasTerms).length > 0;
  const ballot = hasTerms ? ballotWordings(saved) : [];
  const last = saved.last_index > 0 ? describeEntry(state, server, saved.last_index) : t("empty log");
  const says = t("disk: {contents}", { contents: clauses([...ballot.slice(0, 1), last]) });
  return {
    look: "figure",
    wordings: [
      says,
      ...ballot.map((text) => t("disk: {contents}", { contents: clauses([text, last]) })),
      t("disk: {contents}", { contents: last }),
    ],
    draw(size, free, side) {
      const [font, width] = [size.fonts.line, size.tagWidth];
      const height = Math.min(free - (hasUnsaved ? MIN_MEMORY * font : 0), 3.8 * font);
      if (height < 3.15 * font) return null;
      // The symbol gives up its margin before the ballot loses its term.
      const isRoomy = width - 2.7 * font - 3 >= Math.max(5 * font, textWidth(ballot[1] ?? "", font, 600));
      const left = (isRoomy ? 2.7 : 2.4) * font;
      const inner = { ...size, tagWidth: width - left - 3 };
      const columns = lastColumns(state, inner, saved.last_index);
      const log = columns.length > 0
        ? drawStrip(id, server, columns, inner, "none").content
        : svg`<text y="${1.2 * font}">${longestFitting([last], inner.tagWidth, font, 500)}</text>`;
      const middle = height / 2;
      const arrival = svg`<rect class="arrival ${side}" y="1" width="${width}" height="${height - 2}" rx="8" />`;
      const content = svg`
        <g class="disk ${termClass(saved.term)}">
          <rect class="plate" y="1" width="${width}" height="${height - 2}" rx="8" />
          <rect class="side" x="1" y="2" width="${left - 4}" height="${height - 4}" rx="7" />
          ${keyed(says, arrival)}
          <use href="#i-drive" x="${left / 2 - 1 - 0.8 * font}" y="${middle - 1.45 * font}" width="${1.6 *
            font}" height="${1.6 * font}" />
          <text class="caption" x="${left / 2 - 1}" y="${middle + 1.1 * font}">${tc("figure", "disk")}</text>
          <text class="ballot" x="${left}" y="${middle - 0.45 * font}">${longestFitting(
            ballot,
            inner.tagWidth,
            font,
            600,
          )}</text>
          <g transform="translate(${left},${middle - (hasTerms ? 0.2 : 0.85) * font})">${log}</g>
        </g>
      `;
      return { width, height, content };
    },
  };
}

/**
 * Return the wordings of what a crash would lose, or none.
 * @param {Server} server
 * @param {State} state
 * @param {boolean} hasTerms
 */
function unsavedWordings(server, state, hasTerms) {
  const saved = savedBy(server);
  const n = lastIndex(server) - saved.last_index;
  const count = t("{n:entry|entries}", { n });
  const entries = n <= 0 ? [] : n === 1 ? [describeEntry(state, server, lastIndex(server)), count] : [count];
  if (!hasTerms || (saved.term === server.term && saved.voted_for === server.voted_for)) return entries;
  const isVoteSaved = saved.voted_for !== null && saved.voted_for === server.voted_for &&
    saved.term < server.durable_term;
  const ballots = isVoteSaved ? [t("term {term}", { term: server.term })] : ballotWordings(server);
  return ballots.map((ballot) => clauses([ballot, ...entries.slice(0, 1)]));
}

/**
 * Return the figure of what is not on disk, if there is anything. It fills while the disk writes.
 * @param {Server} server
 * @param {State} state
 * @param {boolean} hasTerms
 * @param {number} time_us
 * @returns {Figure[]}
 */
export function memoryFigures(server, state, hasTerms, time_us) {
  const unsaved = server.up ? unsavedWordings(server, state, hasTerms) : [];
  if (unsaved.length === 0) return [];
  const wordings = unsaved.flatMap((what) => [t("only in memory: {what}", { what }), t("memory: {what}", { what })]);
  const [{ started_at_us = 0, done_at_us = null } = {}] = server.writes;
  const written = done_at_us ? clamp((time_us - started_at_us) / (done_at_us - started_at_us || 1), 0, 1) : 0;
  return [{
    look: "figure",
    wordings,
    draw({ fonts: { line: font }, tagWidth: width }, free) {
      const fitting = (/** @type {string[]} */ texts) => longestFitting(texts, width - 6, font, 600);
      const texts = textWidth(wordings[0], font, 600) > width - 6 && free >= 2.9 * font
        ? [fitting([t("only in memory:"), t("memory:")]), fitting(unsaved)]
        : [fitting([...wordings, t("not on disk yet")])];
      const height = Math.min(free, (0.7 + 1.15 * texts.length) * font);
      if (height < MIN_MEMORY * font - 1) return null;
      const first = height / 2 + (0.35 - 0.575 * (texts.length - 1)) * font;
      const content = svg`
        <g class="memory">
          <rect class="written" y="2" width="${(written * width).toFixed(0)}" height="${height - 3}" rx="6" />
          <rect y="2" width="${width}" height="${height - 3}" rx="6" />
          ${texts.map((text, i) => svg`<text x="${width / 2}" y="${first + 1.15 * i * font}">${text}</text>`)}
        </g>
      `;
      return { width, height, content };
    },
  }];
}
