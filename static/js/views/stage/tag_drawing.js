// Draws a server's tag into the space that the layout has reserved for it. From the server outwards, the rows are the role with the
// value, the strip or the subjects' figures, and the lines for the meter and notes.

/** @import { Box } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Side, Spot } from "./seating.js" */
/** @import { Column } from "./strips.js" */
/** @import { Line, Tag } from "./tags.js" */

import { render, svg } from "../../page/html.js";
import { clamp, overlaps, shifted, touches } from "./geometry.js";
import { longestFitting, textWidth } from "./measure.js";
import { drawMeter } from "./meter.js";
import { TAG_MARGIN } from "./seating.js";
import { BASELINE, rowHeights, tagHeight } from "./sizes.js";
import { drawStrip } from "./strips.js";

/** @typedef {{width: number, height: number, content: unknown, isFigure?: boolean, line?: Line}} Row */

const BOLD = 650;
const PLAIN = 500;
/** The distance of a row without reserved space from the server's center, in radii of its body. */
const UNRESERVED_TOP = 0.9;
/** The tolerance for rows that fill their space exactly, in pixels. */
const ROUNDING = 0.01;

/**
 * Return the row with the role, and whether the value fits into it too. "Follower" gives way to the value.
 * @param {Tag} tag
 * @param {Ring} ring
 */
function roleRow({ role: roles, isPlain, values, lines }, ring) {
  const size = ring.fonts.role;
  const [gap, weight] = [0.55 * size, isPlain ? PLAIN : BOLD];
  const valueBeside = (/** @type {string} */ role) => {
    const x = role ? textWidth(role, size, weight) + gap : 0;
    return { role, x, value: longestFitting(values, ring.tagWidth - x, size, BOLD) };
  };
  const isCrowded = ring.lines < 1 && values.length + lines.length > 0;
  const both = valueBeside(isPlain && isCrowded ? "" : longestFitting(roles, ring.tagWidth, size, weight));
  const { role, x, value } = isPlain && !both.value && valueBeside("").value ? valueBeside("") : both;
  const content = [
    role ? svg`<text class="lrole" y="${BASELINE * size}">${role}</text>` : null,
    value ? svg`<text class="value" x="${x}" y="${BASELINE * size}">${value}</text>` : null,
  ];
  const width = value ? x + textWidth(value, size, BOLD) : textWidth(role, size, weight);
  return { width, height: rowHeights(ring).role, content, hasValue: value !== "" };
}

/**
 * Return the row with the role, and beside it a line that has found no row of its own, if that fits.
 * @param {Row} role
 * @param {string[]} wordings
 * @param {Ring} ring
 * @returns {Row}
 */
function withAside(role, wordings, { fonts, tagWidth }) {
  const x = role.width + 0.4 * fonts.line;
  const text = longestFitting(wordings, tagWidth + TAG_MARGIN - x, fonts.line, PLAIN);
  if (!text) return role;
  const aside = svg`<text class="tag-line note" x="${x}" y="${BASELINE * fonts.role}">${text}</text>`;
  return { ...role, width: x + textWidth(text, fonts.line, PLAIN), content: [role.content, aside] };
}

/**
 * Return the ways to break a text into two lines, the most even one first.
 * @param {string} text
 */
function breaksOf(text) {
  const unevenness = (/** @type {string[]} */ [first, second]) => Math.abs(first.length - second.length);
  return [...text.matchAll(/ /g)].map(({ index }) => [text.slice(0, index), text.slice(index + 1)])
    .sort((one, two) => unevenness(one) - unevenness(two));
}

/**
 * Return the rows of as many lines as fit. A text that is too wide in all its wordings takes two.
 * @param {Line[]} lines
 * @param {Ring} ring
 * @param {number} free the height that they may take
 * @param {Side} side
 * @param {number} [spare] a further height for the lines about the past
 */
function lineRows(lines, ring, free, side, spare = 0) {
  const [heights, size] = [rowHeights(ring), ring.fonts.line];
  /** @type {Row[]} */
  const rows = [];
  for (const line of lines) {
    const left = free + ROUNDING - heightOf(rows);
    if (line.look === "meter") {
      if (left < heights.line && rows.length > 0) continue;
      const height = ring.lines < 0 ? heights.meter : Math.min(heights.meter, left);
      rows.push({ height, ...drawMeter(line, ring, height) });
      continue;
    }
    const figure = line.look === "figure" && line.draw(ring, left, side);
    if (figure) {
      rows.push({ ...figure, isFigure: true });
      continue;
    }
    const weight = line.look === "value" || line.look === "culprit" ? BOLD : PLAIN;
    const widthOf = (/** @type {string} */ text) => textWidth(text, size, weight);
    const room = "isPast" in line ? left + spare : left;
    const fitting = [...line.wordings.map((wording) => [wording]), ...line.wordings.flatMap(breaksOf)]
      .find((texts) => texts.length * heights.line <= room && texts.every((text) => widthOf(text) <= ring.tagWidth));
    for (const text of fitting ?? []) {
      const content = svg`<text class="tag-line ${line.look}" y="${BASELINE * size}">${text}</text>`;
      rows.push({ width: widthOf(text), height: heights.line, content, line });
    }
  }
  return rows;
}

/** @param {Row[]} rows */
const heightOf = (rows) => rows.reduce((sum, { height }) => sum + height, 0);

/**
 * Return whether any server's row would cover another server or its row, if no space is reserved for tags.
 * @param {Ring} ring
 * @param {Row} row
 */
function isCrowded(ring, { width, height }) {
  const [spots, top] = [[...ring.spots.values()], UNRESERVED_TOP * ring.body];
  // Ignore the padding above and below the text.
  const row = { left: -width / 2, right: width / 2, top: top + 2, bottom: top + height - 2 };
  return spots.some((one) => {
    const box = shifted(row, one);
    return spots.some((two) => two !== one && (touches(box, two, ring.timer) || overlaps(box, shifted(row, two))));
  });
}

/**
 * Return the rows from top to bottom, and where they begin.
 * @param {Tag} tag
 * @param {Column[]} columns
 * @param {Spot} spot
 * @param {Ring} ring
 */
export function arrangeTag(tag, columns, { id, side, tag: space, spare }, ring) {
  // Without reserved space, one row is shown at the body's lower edge: the commit index, what the server did wrong, the
  // role of a leader or of a removed server, or a thin meter.
  if (ring.lines < 0) {
    const isNoted = tag.lines.some((line) => line.look === "meter" && line.isNoted);
    const urgent = tag.lines.filter(({ look }) => look === "commit" || look === "culprit");
    const first = lineRows(isNoted ? [] : urgent, ring, rowHeights(ring).line, side)
      .filter((row) => !(row.line && "isOptional" in row.line && row.line.isOptional && isCrowded(ring, row)));
    const rows = first.length > 0
      ? first
      : (tag.isLeader || tag.isRemoved) && !isNoted
      ? [roleRow({ ...tag, values: [] }, ring)]
      : lineRows(tag.lines, { ...ring, tagWidth: 2.2 * ring.timer }, 0, side)
        .filter((row) => isNoted || !isCrowded(ring, row));
    return { rows, top: UNRESERVED_TOP * ring.body };
  }
  // As a subject, the values take a line of their own before any of them is left out.
  const role = roleRow(ring.room > 0 && tag.values[0]?.includes(",") ? { ...tag, values: [] } : tag, ring);
  const head = tag.role.length > 0 ? [role] : [];
  const strip = tag.log && columns.length > 0
    ? [{ height: rowHeights(ring).strip, ...drawStrip(id, tag.log, columns, ring) }]
    : [];
  const wanted = tag.lines.filter(({ look }) => look !== "value" || !role.hasValue);
  const free = tagHeight(ring) - heightOf([...head, ...strip]);
  const all = lineRows(wanted, ring, free, side, spare ? spare.bottom - spare.top : 0);
  const dropped = wanted.find((line) => "isPast" in line && !all.some((row) => row.line === line));
  const named = dropped && "wordings" in dropped ? head.map((row) => withAside(row, dropped.wordings, ring)) : head;
  const near = [...named, ...strip, ...all.filter(({ isFigure }) => isFigure)];
  const lines = all.filter(({ isFigure }) => !isFigure);
  if (side === "above") {
    const rows = [...lines, ...near.toReversed()];
    return { rows, top: space.bottom - heightOf(rows) };
  }
  const excess = spare && spare.top < space.top ? Math.max(0, heightOf(all) - free) : 0;
  return { rows: [...near, ...lines], top: space.top - excess };
}

/**
 * @param {SVGGElement} node
 * @param {Tag} tag
 * @param {Column[]} columns
 * @param {Spot} spot
 * @param {Ring} ring
 * @returns {Box[]} the boxes of the rows, relative to the server
 */
export function drawTag(node, tag, columns, spot, ring) {
  const { rows, top } = arrangeTag(tag, columns, spot, ring);
  const space = ring.lines < 0 ? { left: -spot.x, right: ring.width - spot.x } : spot.tag;
  const boxes = rows.map(({ width, height }, i) => {
    // Each row is as near to the server as its space allows.
    const left = clamp(-width / 2, space.left, space.right - width);
    const y = top + heightOf(rows.slice(0, i));
    return { left, right: left + width, top: y, bottom: y + height };
  });
  const placed = boxes.map(({ left, top }, i) =>
    svg`<g transform="translate(${left.toFixed(1)},${top.toFixed(1)})">${rows[i].content}</g>`
  );
  // Rows come and go at the far end, so starting at the server keeps the elements and animations of the others.
  render(spot.side === "above" ? placed.reverse() : placed, node);
  return boxes.filter(({ left, right }) => right > left);
}
