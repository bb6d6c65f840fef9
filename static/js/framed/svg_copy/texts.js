// Draws HTML text as SVG text, line by line where the browser has put it.

/** @import { Attributes } from "./markup.js" */

import { escapeText, paint, tag } from "./markup.js";

/** A text up to this length is centered on its place, so that it stays there in another font. */
const SHORT_TEXT = 8;
/** Few computers have Inter. The next fonts are no wider, so a text still fits its box. */
const SANS =
  "Inter, Helvetica, Arial, 'Liberation Sans', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/** @type {Map<string, number>} */
const ascents = new Map();

/**
 * Return the share of a line's height that is above its baseline.
 * @param {CSSStyleDeclaration} style
 */
function ascentOf({ fontSize, fontFamily }) {
  const font = `${fontSize} ${fontFamily}`;
  if (!ascents.has(font)) {
    const context = Object.assign(document.createElement("canvas").getContext("2d") ?? {}, { font });
    const metrics = /** @type {CanvasRenderingContext2D} */ (context).measureText("x");
    ascents.set(font, metrics.fontBoundingBoxAscent / (metrics.fontBoundingBoxAscent + metrics.fontBoundingBoxDescent));
  }
  return ascents.get(font) ?? 0;
}

/** The attributes that all texts of a picture inherit. */
export const DEFAULT_FONT = {
  "font-family": SANS,
  "text-rendering": "geometricPrecision",
  style: "font-feature-settings: 'cv11', 'ss03'",
};

/**
 * @param {CSSStyleDeclaration} style
 * @returns {Attributes}
 */
export const fontOf = (style) => ({
  "font-family": style.fontFamily.includes("monospace") && style.fontFamily,
  "font-size": parseFloat(style.fontSize),
  // Other programs know only the multiples of 100.
  "font-weight": 100 * Math.round((Number(style.fontWeight) - 1) / 100),
  "font-style": style.fontStyle !== "normal" && style.fontStyle,
  "letter-spacing": parseFloat(style.letterSpacing) || null,
  "text-decoration": style.textDecorationLine !== "none" && style.textDecorationLine,
  style: style.fontVariantNumeric !== "normal" && `font-variant-numeric: ${style.fontVariantNumeric}`,
});

/**
 * Split a text into its lines, without the spaces around them.
 * @param {Text} node
 * @param {number} end where an ellipsis cuts the text short
 */
function measureLines(node, end) {
  const range = document.createRange();
  const measure = (/** @type {number} */ from, /** @type {number} */ to) => {
    range.setStart(node, from);
    range.setEnd(node, to);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  };
  const [from, to] = [node.data.search(/\S/), node.data.trimEnd().length];
  const whole = measure(from, to);
  if (whole.length < 2 && end === Infinity) return whole.map((box) => ({ text: node.data.trim(), box }));
  /** @type {{from: number, text: string, box: DOMRect}[]} */
  const lines = [];
  for (const { 0: letter, index } of node.data.matchAll(/\S/gu)) {
    const [box, line] = [measure(index, index + letter.length).at(-1), lines.at(-1)];
    if (!box) continue;
    if (box.right > end) return line ? [{ ...line, text: `${line.text}…` }] : [];
    if (line && box.top < line.box.top + box.height / 2) {
      line.text = node.data.slice(line.from, index + letter.length);
      line.box.width = box.right - line.box.left;
    } else lines.push({ from: index, text: letter, box: DOMRect.fromRect(box) });
  }
  return lines;
}

/**
 * Return the markup and the box of each line of a text.
 * @param {Text} node
 * @param {CSSStyleDeclaration} style
 * @param {number} end where an ellipsis cuts the text short
 */
export function drawText(node, style, end) {
  const look = { ...fontOf(style), ...paint("fill", style.color) };
  if (!node.data.trim() || look.fill === "none") return [];
  return measureLines(node, end).map(({ text, box }) => {
    const isCentered = end === Infinity && (style.textAlign === "center" || node.length <= SHORT_TEXT);
    const [x, y] = [box.left + (isCentered ? box.width / 2 : 0), box.top + box.height * ascentOf(style)];
    const content = escapeText(text.replace(/[ \t\n]+/g, " "));
    return { markup: tag("text", { x, y, "text-anchor": isCentered && "middle", ...look }, content), box };
  });
}
