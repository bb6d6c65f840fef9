// Copies what the page has drawn to plain SVG, from measured boxes and computed styles. The views and their style sheets
// stay the only owners of how things look. This folder covers only the CSS that they use.

/** @import { Box } from "../../views/stage/geometry.js" */

import { union } from "../../views/stage/geometry.js";
import { drawBox, radiiOf, toPixels } from "./boxes.js";
import { boxPath, clipped, parseColor, tag } from "./markup.js";
import { drawShape, transformOf } from "./shapes.js";
import { drawText } from "./texts.js";

/**
 * @typedef {{content: string, bounds: Box}} Drawing `bounds` are those of everything but the plain backgrounds
 * @typedef {{z: number, parts: string[]}} Layer
 * @typedef {object} Context where an element is drawn
 * @property {string[]} parts the markup of the nearest positioned ancestor
 * @property {Layer[]} layers the positioned elements of the stacking context
 * @property {Box} clip
 * @property {string} [roundClip] the path of the clip, if it has round corners
 * @property {number} end where an ellipsis cuts texts short
 * @property {Box[]} drawn
 */

const EVERYWHERE = { left: -1e6, top: -1e6, right: 1e6, bottom: 1e6 };
const PSEUDO_PROPERTIES =
  /^(align|background|border-(top|right|bottom|left)|bottom|box|clip-path|color$|display|flex|font|grid|height|justify|left|letter|line-h|margin-[trl]|margin-bo|opacity|order|outline|padding-[trl]|padding-bo|position|right|rotate|scale|text-align|top|trans(form|late)|vertical|visibility|white|text-wrap|width|z-index)/;

/** @param {Box} one @param {Box} other */
const intersection = (one, other) => ({
  left: Math.max(one.left, other.left),
  top: Math.max(one.top, other.top),
  right: Math.min(one.right, other.right),
  bottom: Math.min(one.bottom, other.bottom),
});

/**
 * Add markup, unless it is out of view.
 * @param {Context} context
 * @param {string} markup
 * @param {Box} box
 * @param {number} [reach] how far it may reach beyond the box
 */
function add({ parts, clip, drawn }, markup, { left, top, right, bottom }, reach = 0) {
  const whole = { left: left - reach, top: top - reach, right: right + reach, bottom: bottom + reach };
  const seen = intersection(whole, clip);
  if (!markup || seen.left >= seen.right || seen.top >= seen.bottom) return;
  const isCut = Object.entries(whole).some(([side, at]) => Math.abs(at - seen[/** @type {keyof Box} */ (side)]) > .5);
  parts.push(isCut ? clipped(markup, boxPath(clip)) : markup);
  drawn.push(seen);
}

/**
 * Draw an SVG element. Each shape gets its whole transform, so groups matter only for their opacity and clip.
 * @param {SVGGraphicsElement} node
 * @param {CSSStyleDeclaration} style
 * @param {Context} context
 */
function drawGraphics(node, style, context) {
  const matrix = node.getScreenCTM();
  if (!matrix || node instanceof SVGDefsElement || node instanceof SVGSymbolElement) return;
  if (node instanceof SVGGElement || node instanceof SVGSVGElement) {
    const window = style.clipPath.startsWith("url") &&
      document.querySelector(`${style.clipPath.match(/#[\w-]+/)} > rect`);
    if (window instanceof SVGRectElement) {
      const [x, y, width, height] = [window.x, window.y, window.width, window.height].map((one) => one.baseVal.value);
      const { a, d, e, f } = matrix;
      context = {
        ...context,
        clip: intersection(context.clip, new DOMRect(a * x + e, d * y + f, a * width, d * height)),
      };
    }
    for (const child of node.children) visit(child, context);
  } else if (style.visibility === "visible") {
    add(context, drawShape(node, style, matrix), node.getBoundingClientRect(), 1);
  }
}

/**
 * Draw an element's own box, and return the context of its content.
 * @param {Element} node
 * @param {CSSStyleDeclaration} style
 * @param {Context} context
 * @returns {Context}
 */
function drawElement(node, style, context) {
  for (const box of style.visibility === "visible" ? node.getClientRects() : []) {
    const { markup, reach } = drawBox(style, box);
    // A white panel is not part of the drawing.
    const isBlank = markup.endsWith('fill="#ffffff"/>') && parseColor(style.backgroundColor).hex === "#ffffff";
    const shown = markup && context.roundClip ? clipped(markup, context.roundClip) : markup;
    add(isBlank ? { ...context, drawn: [] } : context, shown, box, reach);
    if (node instanceof HTMLCanvasElement) {
      const { x, y, width, height } = box;
      add(context, tag("image", { x, y, width, height, href: node.toDataURL() }), box);
    }
  }
  const [clipsX, clipsY] = [style.overflowX, style.overflowY].map((overflow) => overflow !== "visible");
  if ((!clipsX && !clipsY) || style.display === "inline" || style.display === "contents") return context;
  const box = node.getBoundingClientRect();
  const { left, right, top, bottom } = box;
  const own = { ...EVERYWHERE, ...clipsX && { left, right }, ...clipsY && { top, bottom } };
  const isCutShort = style.textOverflow === "ellipsis" && node.scrollWidth > node.clientWidth;
  return {
    ...context,
    clip: intersection(context.clip, own),
    roundClip: style.borderRadius === "0px" ? undefined : boxPath(box, radiiOf(style, box)),
    end: isCutShort ? right - parseFloat(style.paddingRight) - parseFloat(style.fontSize) : context.end,
  };
}

/**
 * Draw an element, and return what belongs under all of its content.
 * @param {Element} node
 * @param {CSSStyleDeclaration} style
 * @param {Context} context
 * @param {string[]} [backdrop] takes the element's own box
 */
function drawWithContent(node, style, context, backdrop = context.parts) {
  const isHtmlBox = !(node.parentNode instanceof SVGElement);
  const inner = isHtmlBox
    ? { ...drawElement(node, style, { ...context, parts: backdrop }), parts: context.parts }
    : context;
  if (node instanceof SVGGraphicsElement) return drawGraphics(node, style, inner);
  const isClosed = node instanceof HTMLDetailsElement && !node.open;
  for (const child of isClosed ? node.querySelectorAll(":scope > summary") : node.childNodes) {
    if (child instanceof Element) visit(child, inner);
    else if (child instanceof Text && style.visibility === "visible") {
      for (const { markup, box } of drawText(child, style, inner.end)) add(inner, markup, box);
    }
  }
}

/**
 * Return the markup of an element that is a stacking context.
 * @param {Element} node
 * @param {CSSStyleDeclaration} style
 * @param {Context} outer
 */
function drawStack(node, style, outer) {
  const [backdrop, flow] = /** @type {Layer[]} */ ([{ z: -Infinity, parts: [] }, { z: -.5, parts: [] }]);
  const layers = [backdrop, flow];
  drawWithContent(node, style, { ...outer, parts: flow.parts, layers }, backdrop.parts);
  let markup = layers.sort((one, other) => one.z - other.z).flatMap(({ parts }) => parts).join("");
  if (markup && style.clipPath.startsWith("polygon")) {
    const { x, y, width, height } = node.getBoundingClientRect();
    const lengths = style.clipPath.match(/[\d.]+(%|px)/g) ?? [];
    markup = clipped(
      markup,
      `M${lengths.map((one, i) => i % 2 ? y + toPixels(one, height) : x + toPixels(one, width))}Z`,
    );
  }
  return markup && style.opacity !== "1" ? tag("g", { opacity: style.opacity }, markup) : markup;
}

/**
 * Return how an HTML element is rotated or scaled, or null if it is only moved. Its box shows that by itself.
 * @param {CSSStyleDeclaration} style
 */
function distortionOf({ rotate, scale, transform }) {
  const steps = [rotate !== "none" && `rotate(${rotate})`, scale !== "none" && `scale(${scale.replace(" ", ",")})`];
  const { a, b, c, d } = new DOMMatrix([...steps, transform !== "none" && transform].filter(Boolean).join(" "));
  return a === 1 && b === 0 && c === 0 && d === 1 ? null : new DOMMatrix([a, b, c, d, 0, 0]);
}

/**
 * Draw a rotated or scaled element, which is measured upright.
 * @param {HTMLElement} node
 * @param {DOMMatrix} distortion
 * @param {Context} context
 */
function drawDistorted(node, distortion, context) {
  const [box, { cssText }] = [node.getBoundingClientRect(), node.style];
  Object.assign(node.style, { transition: "none", transform: "none", rotate: "none", scale: "none" });
  const upright = node.getBoundingClientRect();
  const markup = drawStack(node, getComputedStyle(node), { ...context, clip: EVERYWHERE, drawn: [] });
  node.style.cssText = cssText;
  const matrix = new DOMMatrix().translate(box.x + box.width / 2, box.y + box.height / 2).multiply(distortion)
    .translate(-upright.x - upright.width / 2, -upright.y - upright.height / 2);
  add(context, markup && tag("g", { transform: transformOf(matrix) }, markup), box);
}

/**
 * Draw an element at its place in the order of painting.
 * @param {Element} node
 * @param {Context} context
 */
function visit(node, context) {
  const style = getComputedStyle(node);
  if (style.display === "none" || style.opacity === "0" || style.clipPath === "inset(50%)") return;
  const isInSvg = node.parentNode instanceof SVGElement;
  const distortion = node instanceof HTMLElement && distortionOf(style);
  const isStack = distortion || style.opacity !== "1" || style.zIndex !== "auto" || style.clipPath !== "none" ||
    style.isolation === "isolate" || /layout|paint|strict|content/.test(style.contain);
  if (!isInSvg && (isStack || style.position !== "static")) {
    context = { ...context, parts: [] };
    context.layers.push({ z: Number(style.zIndex) || 0, parts: context.parts });
  }
  if (distortion) drawDistorted(node, distortion, context);
  else if (isStack) context.parts.push(drawStack(node, style, context));
  else drawWithContent(node, style, context);
}

/**
 * Replace the pseudo-elements with elements, which can be measured, and return the function that undoes that.
 * @param {Element} root
 */
function replacePseudoElements(root) {
  const names = [...getComputedStyle(root)].filter((name) => PSEUDO_PROPERTIES.test(name));
  const hosts = [...root.querySelectorAll(":not(svg, svg *)")].filter((node) => node.getClientRects().length > 0);
  const copies = hosts.flatMap((host) =>
    ["before", "after"].flatMap((side) => {
      const style = getComputedStyle(host, `::${side}`);
      if (style.content === "none" || style.content === "normal") return [];
      const copy = document.createElement("pseudo-element");
      copy.style.cssText = `all: unset; ${names.map((name) => `${name}: ${style.getPropertyValue(name)}`).join(";")}`;
      copy.style.textDecorationLine = getComputedStyle(host).textDecorationLine;
      for (const [, text, attribute] of style.content.split('" / "')[0].matchAll(/"([^"]*)"?|attr\(([\w-]+)\)/g)) {
        copy.append(text?.replace(/\\a ?/gi, "\n") ?? host.getAttribute(attribute) ?? "");
      }
      return { host, side, copy };
    })
  );
  for (const { host, side, copy } of copies) {
    host.insertAdjacentElement(side === "before" ? "afterbegin" : "beforeend", copy);
  }
  root.classList.add("being-copied");
  return () => {
    root.classList.remove("being-copied");
    for (const { copy } of copies) copy.remove();
  };
}

/**
 * Copy an element of a page that has compact.css. The coordinates are those of the window.
 * @param {Element} root
 * @returns {Drawing}
 */
export function copyAsSvg(root) {
  const restore = replacePseudoElements(root);
  /** @type {Box[]} */
  const drawn = [];
  try {
    const content = drawStack(root, getComputedStyle(root), {
      parts: [],
      layers: [],
      clip: EVERYWHERE,
      end: Infinity,
      drawn,
    });
    return { content, bounds: drawn.reduce((all, box) => union([all, box])) };
  } finally {
    restore();
  }
}
