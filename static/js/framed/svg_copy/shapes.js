// Draws the shapes and texts of the page's own SVG elements, with their computed styles as attributes.

/** @import { Attributes } from "./markup.js" */

import { escapeText, paint, parseColor, round, tag } from "./markup.js";
import { fontOf } from "./texts.js";

const COPIED = ["stroke-linecap", "stroke-linejoin", "paint-order", "text-anchor", "fill-rule"];
const INITIAL = ["butt", "miter", "normal", "start", "nonzero"];

/** @param {DOMMatrix} matrix */
export const transformOf = ({ a, b, c, d, e, f }) => `matrix(${[a, b, c, d, e, f].map(round).join(" ")})`;

/**
 * @param {SVGElement} node
 * @param {CSSStyleDeclaration} style
 * @returns {Attributes}
 */
function lookOf(node, style) {
  // librsvg ignores `pathLength`.
  const planned = Number(node.getAttribute("pathLength"));
  const unit = planned ? /** @type {SVGGeometryElement} */ (node).getTotalLength() / planned : 1;
  const lengths = (/** @type {string} */ list) =>
    list.match(/-?[\d.]+(e-\d+)?/g)?.map((one) => round(+one * unit)).join(" ");
  const copied = COPIED.map((name) => [name, style.getPropertyValue(name)]);
  return {
    ...paint("fill", style.fill, Number(style.fillOpacity)),
    ...paint("stroke", style.stroke, Number(style.strokeOpacity)),
    "stroke-width": parseFloat(style.strokeWidth.replace("calc(", "")),
    "stroke-dasharray": lengths(style.strokeDasharray),
    "stroke-dashoffset": parseFloat(style.strokeDashoffset) ? lengths(style.strokeDashoffset) : null,
    ...Object.fromEntries(copied.filter(([, value]) => !INITIAL.includes(value))),
  };
}

/**
 * Return the attributes of these names that an element has, with lengths in its own units instead of percent or em.
 * @param {SVGElement} node
 * @param {string[]} names
 * @returns {Attributes}
 */
const geometryOf = (node, names) =>
  Object.fromEntries(
    names.filter((name) => node.hasAttribute(name)).map((name) => {
      const length = Reflect.get(node, name)?.baseVal;
      return [name, (length?.[0] ?? length)?.value ?? node.getAttribute(name)];
    }),
  );

/**
 * @param {Node} node a text, or a part of one
 * @returns {string}
 */
function drawSpan(node) {
  if (!(node instanceof SVGElement)) return node instanceof Text ? escapeText(node.data) : "";
  const style = getComputedStyle(node);
  if (style.display === "none" || style.visibility !== "visible") return "";
  const attributes = { ...geometryOf(node, ["x", "y", "dx", "dy"]), ...fontOf(style), ...lookOf(node, style) };
  const content = [...node.childNodes].map(drawSpan).join("");
  return content && tag(node.localName, attributes, content);
}

/**
 * @param {SVGUseElement} node
 * @param {Attributes} look
 */
function drawIcon(node, look) {
  const symbol = document.querySelector(node.href.baseVal);
  const { clientWidth: width = 0, clientHeight: height = 0 } = node.ownerSVGElement ?? {};
  const place = { width, height, ...geometryOf(node, ["x", "y", "width", "height"]) };
  return tag("svg", { ...place, viewBox: symbol?.getAttribute("viewBox"), ...look }, symbol?.innerHTML);
}

/**
 * Return the markup of an element in its own coordinates, or "" if it draws nothing.
 * @param {SVGGraphicsElement} node
 * @param {CSSStyleDeclaration} style
 */
function drawOwn(node, style) {
  if (node instanceof SVGTextElement) return drawSpan(node);
  const look = lookOf(node, style);
  if (look.fill === "none" && look.stroke === "none") return "";
  if (node instanceof SVGUseElement) return drawIcon(node, { ...look, color: parseColor(style.color).hex });
  const geometry = geometryOf(node, ["d", "points", "x1", "y1", "x2", "y2", "cx", "cy", "r", "rx", "ry"]);
  if (node instanceof SVGRectElement) {
    // A style sheet may set these.
    const { x, y, width, height } = node.getBBox();
    Object.assign(geometry, { x, y, width, height, rx: parseFloat(style.getPropertyValue("rx")) || geometry.rx });
  }
  // A glow becomes a wider line behind the shape.
  const glow = style.filter.match(/drop-shadow\((\w+\([^)]*\))/)?.[1];
  const halo = glow && { fill: "none", ...paint("stroke", glow), "stroke-width": Number(look["stroke-width"]) + 4 };
  return (halo ? tag(node.localName, { ...geometry, ...halo }) : "") + tag(node.localName, { ...geometry, ...look });
}

/**
 * Return the markup of an element in the window's coordinates, or "" if it draws nothing.
 * @param {SVGGraphicsElement} node
 * @param {CSSStyleDeclaration} style
 * @param {DOMMatrix} matrix
 */
export function drawShape(node, style, matrix) {
  if (style.vectorEffect === "non-scaling-stroke") {
    // A chart stretches its paths, but not the width of their lines.
    const d = node.getAttribute("d")?.replace(
      /([MLH])([^,A-Za-z]+)(?:,([^A-Za-z]+))?/g,
      (_, verb, x, y) => verb + round(matrix.a * x + matrix.e) + (y ? `,${round(matrix.d * y + matrix.f)}` : ""),
    );
    return tag("path", { d, ...lookOf(node, style) });
  }
  const markup = drawOwn(node, style);
  return markup && tag("g", { transform: transformOf(matrix) }, markup);
}
