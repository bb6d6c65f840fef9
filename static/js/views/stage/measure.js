// Measures text on a canvas, which avoids forcing a page layout.

/** @type {CanvasRenderingContext2D|null} */
let context = null;
let family = "";
/** @type {Map<string, number>} */
const cache = new Map();
// Widths that were measured with a fallback font are wrong once the page's own has loaded.
globalThis.document?.fonts?.addEventListener("loadingdone", () => cache.clear());

/**
 * @param {string} text
 * @param {number} size in pixels
 * @param {number} [weight]
 */
export function textWidth(text, size, weight = 400) {
  const key = `${weight} ${size} ${text}`;
  const before = cache.get(key);
  if (before !== undefined) return before;
  context ??= globalThis.document?.createElement("canvas").getContext("2d") ?? null;
  if (!context) return text.length * size * 0.55;
  // Reading a computed style makes the browser restyle the page, so it is done only once.
  family ||= getComputedStyle(document.body).fontFamily;
  context.font = `${weight} ${size}px ${family}`;
  const { width } = context.measureText(text);
  if (cache.size > 2000) cache.clear();
  cache.set(key, width);
  return width;
}

/**
 * Return the first of some wordings that fits a width, or "" if none does. A label is never cut or set smaller.
 * @param {string[]} wordings the longest one first
 * @param {number} maxWidth
 * @param {number} size
 * @param {number} weight
 */
export const longestFitting = (wordings, maxWidth, size, weight) =>
  wordings.find((text) => textWidth(text, size, weight) <= maxWidth) ?? "";
