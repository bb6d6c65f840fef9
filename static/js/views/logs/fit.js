// Fits the rows into the panel. The style sheets ask for a row height, which is lowered until every row is in view, and
// the row headers get the width that their texts need.

import { setProperty } from "../../page/elements.js";
import { TALL_ROW_PX, TEXT_PX, twoLinesPx } from "./cell_size.js";

/** The lowest row for text of the usual size, and relative to larger text. */
const [MIN_ROW_PX, MIN_SCALED_ROW_PX] = [18, 14];
/** Beside headers of one line, less room than this for the entries shortens "term 1" to "T1". */
const MIN_ENTRIES_PX = 220;
/**
 * The room for the logs of the paper's Figure 7, or for the entries that a step's figure compares. To keep it, a low
 * header takes two lines of small text.
 */
const WHOLE_LOGS_PX = 275;

/**
 * @param {Element} node
 * @param {string} name
 */
const numberOf = (node, name) => Number.parseFloat(getComputedStyle(node).getPropertyValue(name)) || 0;

/**
 * @param {HTMLElement} root
 * @param {HTMLElement} wrap the element that scrolls
 * @param {number} scale
 */
function fitHeight(root, wrap, scale) {
  const least = Math.max(MIN_ROW_PX, Math.ceil(MIN_SCALED_ROW_PX * scale));
  const rows = wrap.querySelectorAll(".mx-row:not(.mx-head)").length;
  let height = Math.floor(numberOf(root, "--row-h"));
  const apply = () => {
    setProperty(/** @type {HTMLElement} */ (wrap.parentElement), "--row-h", `${height}px`);
    root.classList.toggle("tall", height >= TALL_ROW_PX * scale);
    root.classList.toggle("low", height < twoLinesPx(scale));
  };
  const overflow = () => wrap.scrollHeight - wrap.clientHeight;
  root.classList.remove("cramped", "overflowing");
  apply();
  if (overflow() <= 0 || rows === 0) return;
  // The overview of long logs gives way before the rows lose their second line.
  root.classList.toggle("cramped", height - overflow() / rows < twoLinesPx(scale));
  height = Math.max(least, height - Math.ceil(overflow() / rows));
  apply();
  // If even the lowest rows are too high, the notes and controls below them have to be scrolled to.
  root.classList.toggle("overflowing", overflow() > 0);
}

/**
 * @param {HTMLElement} root
 * @param {HTMLElement} wrap
 */
function fitHeaders(root, wrap) {
  const headers = /** @type {HTMLElement[]} */ ([...wrap.querySelectorAll(".mx-g[data-server]")]);
  root.classList.add("measuring");
  const width = Math.max(0, ...headers.map(({ offsetWidth }) => offsetWidth + 1));
  root.classList.remove("measuring");
  setProperty(root, "--names-w", `${width}px`);
}

/**
 * Set the height of the rows and the width of their headers. This forces a layout, so call it only after a change.
 * @param {HTMLElement} root
 * @param {HTMLElement} wrap the element that scrolls
 */
export function fitRows(root, wrap) {
  if (wrap.clientWidth === 0) return;
  const scale = numberOf(root, "--cell-scale") || 1;
  fitHeight(root, wrap, scale);
  root.classList.remove("short-terms", "dense");
  fitHeaders(root, wrap);
  const is = (/** @type {string} */ name) => root.classList.contains(name);
  const keepsWhole = (is("about-terms") || is("in-figure")) && numberOf(wrap, "--row-h") >= 2 * TEXT_PX * scale;
  const wanted = (keepsWhole ? WHOLE_LOGS_PX : MIN_ENTRIES_PX) * scale;
  const mayShorten = is("low") || (is("about-terms") && is("in-figure"));
  if (!mayShorten || wrap.clientWidth - numberOf(root, "--g") >= wanted) return;
  root.classList.add("short-terms");
  root.classList.toggle("dense", keepsWhole && is("low"));
  fitHeaders(root, wrap);
}

/**
 * Return a text that changes whenever `fitRows` could have another result in a panel of the same size.
 * @param {HTMLElement} root
 * @param {HTMLElement} matrix
 */
export function contentKey(root, matrix) {
  const lengths = (/** @type {string} */ selector) =>
    [...root.querySelectorAll(selector)].map((node) => node.textContent?.length ?? 0);
  const columns = root.style.getPropertyValue("--voter-columns");
  const [header, paragraphs] = [Math.max(...lengths(".mx-g[data-server]")), lengths(":scope > p")];
  const modes = ["about-terms", "in-figure"].map((name) => root.classList.contains(name));
  const repairs = matrix.querySelectorAll(".repaired").length;
  return String([matrix.childElementCount, repairs, columns, modes, header, paragraphs]);
}

/**
 * Call a function whenever the panel or its matrix has another size.
 * @param {HTMLElement} root
 * @param {HTMLElement} wrap
 * @param {() => void} resized
 */
export function watchSize(root, wrap, resized) {
  const sizes = () => String([root, wrap].map((node) => [node.clientWidth, node.clientHeight]));
  let known = "";
  const observe = () => [root, wrap].forEach((node) => observer.observe(node));
  const observer = new ResizeObserver(() => {
    const reported = sizes();
    if (reported === known) return;
    resized();
    known = sizes();
    if (known === reported) return;
    // Browsers report an error if an observed element is resized by its observer, so it pauses for this frame.
    observer.disconnect();
    requestAnimationFrame(observe);
  });
  observe();
}
