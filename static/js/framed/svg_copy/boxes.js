// Draws an HTML element's box: its shadows without blur, its background, its borders and its outline.

/** @import { Box } from "../../views/stage/geometry.js" */

import { boxPath, clipped, define, paint, parseColor, round, tag } from "./markup.js";

const SIDES = ["top", "right", "bottom", "left"];
const CORNERS = ["top-left", "top-right", "bottom-right", "bottom-left"];
const COLOR = /(?:rgba?|color)\([^)]*\)/.source;

/**
 * @param {string} length in pixels or percent
 * @param {number} whole
 */
export const toPixels = (length, whole) => parseFloat(length) * (length.endsWith("%") ? whole / 100 : 1);

/**
 * Return the radii of a box's corners, reduced until they fit.
 * @param {CSSStyleDeclaration} style
 * @param {DOMRect} box
 */
export function radiiOf(style, { width, height }) {
  const radii = CORNERS.map((corner) => {
    const [x, y = x] = style.getPropertyValue(`border-${corner}-radius`).split(" ");
    return [toPixels(x, width), toPixels(y, height)];
  });
  const shares = radii.map((one, i) => [width, height][i % 2] / (one[i % 2] + radii[(i + 1) % 4][i % 2]) || 1);
  return radii.map((corner) => corner.map((radius) => radius * Math.min(1, ...shares)));
}

/**
 * Define a linear gradient, or the pattern of dots that a tiled radial gradient is.
 * @param {string} image
 * @param {string} size its `background-size`
 * @param {DOMRect} box
 */
function defineGradient(image, size, { x, y, width, height }) {
  const angle = parseFloat(image.match(/\((-?[\d.]+)deg/)?.[1] ?? "180") * Math.PI / 180;
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const length = Math.abs(width * dx) + Math.abs(height * dy);
  const stops = [...image.matchAll(new RegExp(`(${COLOR}) ?([^,)]*)`, "g"))].flatMap(([, color, places], i, all) =>
    (places || `${100 * i / (all.length - 1)}%`).split(" ").map((place) => ({ color, at: toPixels(place, length) }))
  );
  if (image.startsWith("radial")) {
    const tile = parseFloat(size) || 0;
    const dot = tag("circle", { cx: tile / 2, cy: tile / 2, r: stops[0].at, ...paint("fill", stops[0].color) });
    return define("pattern", { x, y, width: tile, height: tile, patternUnits: "userSpaceOnUse" }, dot);
  }
  const repeats = image.startsWith("repeating");
  const period = repeats ? stops[stops.length - 1].at : length;
  const [x1, y1] = [x + (width - dx * length) / 2, y + (height - dy * length) / 2];
  const line = { x1, y1, x2: x1 + dx * period, y2: y1 + dy * period, gradientUnits: "userSpaceOnUse" };
  const content = stops.map(({ color, at }) => {
    const { hex, alpha } = parseColor(color);
    return tag("stop", { offset: at / period, "stop-color": hex, "stop-opacity": alpha });
  });
  return define("linearGradient", { ...line, spreadMethod: repeats && "repeat" }, content.join(""));
}

/**
 * Return a border's or an outline's width, style and color, with the width 0 if there is none.
 * @param {CSSStyleDeclaration} style
 * @param {string} name
 */
function lineOf(style, name) {
  const [width, look, color] = ["width", "style", "color"].map((part) => style.getPropertyValue(`${name}-${part}`));
  return { width: look === "none" ? 0 : parseFloat(width), look, color };
}

/**
 * Draw a line around a box, with its outer edge at an inset.
 * @param {ReturnType<typeof lineOf>} line
 * @param {Box} box
 * @param {number[][]} radii
 * @returns {string}
 */
function drawLine({ width, look, color }, box, radii, inset = 0) {
  if (width === 0 || parseColor(color).alpha === 0) return "";
  if (look === "double") {
    const third = { width: width / 3, look: "solid", color };
    return drawLine(third, box, radii, inset) + drawLine(third, box, radii, inset + 2 * third.width);
  }
  const dashes = { dashed: `${3 * width} ${2 * width}`, dotted: `${width} ${width}` }[look];
  const stroke = { ...paint("stroke", color), "stroke-width": width, "stroke-dasharray": dashes };
  return tag("path", { d: boxPath(box, radii, inset + width / 2), fill: "none", ...stroke });
}

/**
 * @param {CSSStyleDeclaration} style
 * @param {DOMRect} box
 * @param {number[][]} radii
 */
function drawBorders(style, box, radii) {
  const lines = SIDES.map((side) => lineOf(style, `border-${side}`));
  if (new Set(lines.map((line) => JSON.stringify(line))).size === 1) return drawLine(lines[0], box, radii);
  // Each side has the trapezoid between two corners of the box and those of its inside. This also draws triangles.
  const radius = Math.min(Math.max(...radii.flat()), box.width / 2, box.height / 2);
  const [top, right, bottom, left] = lines.map(({ width }) => width && Math.max(width, radius));
  const corners = (/** @type {number[]} */ ...edges) =>
    [[0, 1], [2, 1], [2, 3], [0, 3]].map(([x, y]) => `${round(edges[x])},${round(edges[y])}`);
  const outer = corners(box.left, box.top, box.right, box.bottom);
  const inner = corners(box.left + left, box.top + top, box.right - right, box.bottom - bottom);
  // A line must not turn into a side that has no border.
  const [up, after, down, before] = lines.map(({ width }) => width ? 0 : Math.max(top, right, bottom, left));
  const open = { left: box.left - before, top: box.top - up, right: box.right + after, bottom: box.bottom + down };
  return lines.map((line, i) => {
    if (line.width === 0 || parseColor(line.color).alpha === 0) return "";
    const d = `M${outer[i]} ${outer[(i + 1) % 4]} ${inner[(i + 1) % 4]} ${inner[i]}Z`;
    const isPlain = line.look === "solid" && radius === 0;
    return isPlain ? tag("path", { d, ...paint("fill", line.color) }) : clipped(drawLine(line, open, radii), d);
  }).join("");
}

/**
 * Return a box's markup, and how far that reaches beyond the box.
 * @param {CSSStyleDeclaration} style
 * @param {DOMRect} box
 */
export function drawBox(style, box) {
  const radii = radiiOf(style, box);
  const d = boxPath(box, radii);
  const parts = parseColor(style.backgroundColor).alpha
    ? [tag("path", { d, ...paint("fill", style.backgroundColor) })]
    : [];
  const images = style.backgroundImage.match(/[\w-]+gradient\((?:[^()]|\([^)]*\))*\)/g) ?? [];
  for (const image of images.toReversed()) {
    const { markup, url } = defineGradient(image, style.backgroundSize, box);
    parts.push(markup, tag("path", { d, fill: url }));
  }
  let reach = 0;
  const sharpShadows = new RegExp(`(${COLOR}) (\\S+)px (\\S+)px 0px (\\S+)px( inset)?`, "g");
  for (const [, color, ...lengths] of style.boxShadow.matchAll(sharpShadows)) {
    const [[x, y, spread], isInset] = [lengths.map(Number), Boolean(lengths[3])];
    const cast = boxPath(new DOMRect(box.x + x, box.y + y, box.width, box.height), radii, isInset ? spread : -spread);
    const ring = tag("path", { d: d + cast, "fill-rule": "evenodd", ...paint("fill", color) });
    if (isInset) parts.push(clipped(ring, d));
    else parts.unshift(ring);
    if (!isInset) reach = Math.max(reach, spread + Math.abs(x) + Math.abs(y));
  }
  const outline = lineOf(style, "outline");
  const offset = outline.width && outline.width + parseFloat(style.outlineOffset);
  parts.push(drawBorders(style, box, radii), drawLine(outline, box, radii, -offset));
  return { markup: parts.join(""), reach: Math.max(reach, offset) };
}
