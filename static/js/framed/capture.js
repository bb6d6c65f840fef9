// Turns the page into an image, by putting a copy of it and its style sheets into an SVG. Libraries for this copy every
// computed style of every element instead, which takes seconds for a lab.

const SCALE = 2;
const QUIET_MS = 80;
/** A page that never rests is captured as it is. */
const MAX_ROUNDS = 100;

const isMoving = () =>
  document.getAnimations().some((each) => each.playState === "running" && !(each instanceof CSSAnimation));

/**
 * Wait until nothing has been drawn for a moment.
 * @param {() => boolean} isReady whether the caller expects no further change
 */
export async function settle(isReady) {
  let hasChanged = true;
  const observer = new MutationObserver(() => hasChanged = true);
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  for (let round = 0; round < MAX_ROUNDS && (hasChanged || isMoving() || !isReady()); round++) {
    hasChanged = false;
    await new Promise(requestAnimationFrame);
    await document.fonts.ready;
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    await new Promise(requestAnimationFrame);
  }
  observer.disconnect();
}

/** @param {URL} url */
async function fetchDataUrl(url) {
  const [file, reader] = [await (await fetch(url)).blob(), new FileReader()];
  await new Promise((resolve) => Object.assign(reader, { onloadend: resolve }).readAsDataURL(file));
  return String(reader.result);
}

/**
 * Replace viewport units with pixels, because Firefox multiplies them by the scale at which an image is drawn.
 * @param {string} styles
 * @param {number} width of the viewport
 * @param {number} height
 */
export function resolveViewportUnits(styles, width, height) {
  /** @type {Record<string, number>} */
  const sizes = { w: width, h: height, min: Math.min(width, height), max: Math.max(width, height) };
  return styles.replace(/(\d*\.?\d+)[dsl]?v(w|h|min|max)\b/g, (_, percent, side) => `${percent * sizes[side] / 100}px`);
}

/**
 * Return a style sheet as an image needs it. An image cannot load a font, matches other media than the page, and has
 * its `svg` element as the root. The parsed rules would not do, because their text loses shorthands with variables.
 * @param {string} href
 */
async function fetchStyles(href) {
  let text = (await (await fetch(href)).text()).replace(/\/\*.*?\*\//gs, "");
  text = resolveViewportUnits(text, innerWidth, innerHeight);
  for (const [, path] of text.matchAll(/url\("([^"]*\.woff2)"\)/g)) {
    text = text.replace(path, await fetchDataUrl(new URL(path, href)));
  }
  return text.replaceAll(":root", ":where(html)[lang]")
    .replace(/@media ([^{]*)/g, (_, query) => `@media (min-width: ${matchMedia(query).matches ? 0 : 1e9}px) `);
}

/**
 * The style sheets, by their URL and the width for which their viewport units were replaced.
 * @type {Map<string, string>}
 */
const sheets = new Map();

async function pageStyles() {
  let styles = "";
  for (const { href } of document.styleSheets) {
    const key = `${href} ${innerWidth}`;
    if (href && !sheets.has(key)) sheets.set(key, await fetchStyles(href));
    styles += sheets.get(key) ?? "";
  }
  return styles;
}

/**
 * Remove the blurred shadows from a computed `box-shadow`, because WebKit misplaces them in a scaled image.
 * @param {string} shadows
 */
const sharpShadows = (shadows) => shadows.match(/\w+\([^)]*\) \S+ \S+ 0px[^,]*/g)?.join(", ") ?? "none";

/** Copy the page, with what its markup does not say: how far it is scrolled, and what its canvases and fields show. */
function copyPage() {
  const page = /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));
  const copies = /** @type {NodeListOf<HTMLElement>} */ (page.querySelectorAll("*"));
  for (const [i, node] of document.documentElement.querySelectorAll("*").entries()) {
    const [copy, content] = [copies[i], /** @type {HTMLElement|null} */ (copies[i].firstElementChild)];
    // Unlike a transform, a margin leaves sticky headings in view.
    if (node.scrollLeft) content?.style.setProperty("margin-left", `${-node.scrollLeft}px`);
    if (node.scrollTop) content?.style.setProperty("margin-top", `${-node.scrollTop}px`);
    const shadows = node instanceof HTMLElement ? getComputedStyle(node).boxShadow : "none";
    if (shadows !== "none") copy.style.boxShadow = sharpShadows(shadows);
    if (node instanceof HTMLInputElement) copy.setAttribute("value", node.value);
    if (node instanceof HTMLCanvasElement) copy.style.background = `url(${node.toDataURL()}) 0 0 / 100% 100%`;
  }
  for (const node of page.querySelectorAll("head, noscript")) node.remove();
  // lit-html's markers are comments, which are not always valid in XML.
  return new XMLSerializer().serializeToString(page).replace(/<!--.*?-->/gs, "");
}

/** Return the body's size, and its image as the data URL of a PNG. */
export async function capture() {
  const styles = await pageStyles();
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${innerWidth}" height="${innerHeight}">
    <style><![CDATA[${styles} *, ::before, ::after { animation: none !important; scrollbar-width: none; }]]></style>
    <foreignObject width="100%" height="100%">${copyPage()}</foreignObject></svg>`;
  const { offsetWidth: width, offsetHeight: height } = document.body;
  const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: width * SCALE, height: height * SCALE });
  canvas.getContext("2d")?.drawImage(image, 0, 0, innerWidth * SCALE, innerHeight * SCALE);
  return { src: canvas.toDataURL(), width, height };
}
