// Writes SVG as text, with only what Inkscape and librsvg understand too.

/** @import { Box } from "../../views/stage/geometry.js" */

/** @typedef {Record<string, string|number|false|null|undefined>} Attributes */

let lastId = 0;

/**
 * Escape a text, and remove the characters that XML does not allow.
 * @param {string} text
 */
export const escapeText = (text) =>
  text.replace(/[^\t\n -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "")
    .replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {number} value */
export const round = (value) => Math.round(value * 1000) / 1000;

/**
 * @param {string} name
 * @param {Attributes} attributes those without a value are left out
 * @param {string} [content] markup
 */
export function tag(name, attributes, content = "") {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    typeof value === "number" ? ` ${key}="${round(value)}"` : value ? ` ${key}="${escapeText(value)}"` : []
  );
  return `<${name}${written.join("")}${content ? `>${content}</${name}>` : "/>"}`;
}

/**
 * Return a definition, such as a gradient, and the value that refers to it.
 * @param {string} name
 * @param {Attributes} attributes
 * @param {string} content
 */
export function define(name, attributes, content) {
  const id = `d${++lastId}`;
  return { markup: tag(name, { id, ...attributes }, content), url: `url(#${id})` };
}

/**
 * @param {string} content
 * @param {string} path
 */
export function clipped(content, path) {
  const { markup, url } = define("clipPath", {}, tag("path", { d: path }));
  return markup + tag("g", { "clip-path": url }, content);
}

/**
 * Split a computed color into a hexadecimal one and its opacity. "none" has the opacity 0.
 * @param {string} color
 */
export function parseColor(color) {
  const [red, green, blue, alpha = 1] = color.match(/[\d.]+(e-\d+)?/g)?.map(Number) ?? [0, 0, 0, 0];
  const scale = color.startsWith("color(") ? 255 : 1;
  const digits = [red, green, blue].map((part) => Math.round(part * scale).toString(16).padStart(2, "0"));
  return { hex: `#${digits.join("")}`, alpha };
}

/**
 * @param {"fill"|"stroke"} name
 * @param {string} color
 * @returns {Attributes}
 */
export function paint(name, color, opacity = 1) {
  const { hex, alpha } = parseColor(color);
  return alpha * opacity === 0
    ? { [name]: "none" }
    : { [name]: hex, [`${name}-opacity`]: alpha * opacity < 1 && alpha * opacity };
}

/**
 * Return the path of a box with round corners.
 * @param {Box} box
 * @param {number[][]} [radii] both radii of each corner, clockwise from the top left one
 * @param {number} [inset] by which the path lies inside the box
 */
export function boxPath(box, radii = [[0, 0], [0, 0], [0, 0], [0, 0]], inset = 0) {
  const [left, top, right, bottom] = [box.left + inset, box.top + inset, box.right - inset, box.bottom - inset];
  const [a, b, c, d] = radii.map((corner) => corner.map((radius) => radius && Math.max(0, radius - inset)));
  const at = (/** @type {number[]} */ ...numbers) => numbers.map(round).join();
  const arc = (/** @type {number[]} */ corner, /** @type {string} */ end) =>
    corner[0] && corner[1] ? `A${at(...corner)} 0 0 1 ${end}` : `L${end}`;
  return `M${at(left + a[0], top)}H${at(right - b[0])}${arc(b, at(right, top + b[1]))}` +
    `V${at(bottom - c[1])}${arc(c, at(right - c[0], bottom))}H${at(left + d[0])}${arc(d, at(left, bottom - d[1]))}` +
    `V${at(top + a[1])}${arc(a, at(left + a[0], top))}Z`;
}
