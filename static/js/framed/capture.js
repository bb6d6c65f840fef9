// Turns a drawing from svg_copy/ into an SVG file or a PNG. All pictures of the lab are made this way.

/** @import { Box } from "../views/stage/geometry.js" */

import { escapeText, tag } from "./svg_copy/markup.js";
import { DEFAULT_FONT } from "./svg_copy/texts.js";

const QUIET_MS = 80;
/** A page that never rests is captured as it is. */
const MAX_ROUNDS = 100;

const isMoving = () =>
  document.getAnimations().some((each) => each.playState === "running" && !(each instanceof CSSAnimation));

/**
 * Wait until nothing has been drawn for a moment.
 * @param {() => boolean} isReady whether the caller expects no further change
 * @param {number} [quiet_ms]
 */
export async function settle(isReady, quiet_ms = QUIET_MS) {
  let hasChanged = true;
  const observer = new MutationObserver(() => hasChanged = true);
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  for (let round = 0; round < MAX_ROUNDS && (hasChanged || isMoving() || !isReady()); round++) {
    hasChanged = false;
    await new Promise(requestAnimationFrame);
    await document.fonts.ready;
    await new Promise((resolve) => setTimeout(resolve, quiet_ms));
    await new Promise(requestAnimationFrame);
  }
  observer.disconnect();
}

/** @type {Promise<string>|undefined} */
let fontRule;

/** Return the rule that gives an image the page's font, which it cannot load itself. */
async function fetchFontRule() {
  const [file, reader] = [await fetch(new URL("../../fonts/inter-latin.woff2", import.meta.url)), new FileReader()];
  const content = await file.blob();
  await new Promise((resolve) => Object.assign(reader, { onloadend: resolve }).readAsDataURL(content));
  return `@font-face { font-family: Inter; font-weight: 400 750; src: url("${reader.result}"); }`;
}

/**
 * Return an SVG document with a part of a drawing, on white.
 * @param {string} content
 * @param {Box} box
 * @param {string} [title]
 */
export function toSvg(content, { left: x, top: y, right, bottom }, title = "") {
  const [width, height] = [right - x, bottom - y];
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `${x} ${y} ${width} ${height}` };
  const paper = tag("rect", { x, y, width, height, fill: "#ffffff" });
  return tag("svg", { ...root, ...DEFAULT_FONT }, tag("title", {}, escapeText(title)) + paper + content);
}

/**
 * Return an SVG document with the page's font as a data URL, which the Content Security Policy allows for images.
 * @param {string} svg
 */
export async function toImageUrl(svg) {
  // The texts were measured with the page's fallback fonts.
  const family = `:root { font-family: ${escapeText(getComputedStyle(document.body).fontFamily)}; }`;
  const style = tag("style", {}, await (fontRule ??= fetchFontRule()) + family);
  return `data:image/svg+xml,${encodeURIComponent(svg.replace(/<\/svg>$/, `${style}</svg>`))}`;
}

/**
 * Draw an SVG document on a canvas of a given size.
 * @param {string} svg
 * @param {number} width
 * @param {number} height
 */
export async function toCanvas(svg, width, height) {
  const image = Object.assign(new Image(), { src: await toImageUrl(svg) });
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  canvas.getContext("2d")?.drawImage(image, 0, 0, width, height);
  return canvas;
}
