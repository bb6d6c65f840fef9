// Layout and scrolling of a step's text. A question appears at the point where it is asked, and automatic scrolling never cuts a line in
// half.

/**
 * The maximum height of a line or button. Taller blocks, such as paragraphs and questions, may be cut by the panel's
 * edge.
 */
const LINE = 60;
const MARGIN = 6;

/**
 * @param {Element} node
 * @returns {Element[]} the node and its following siblings
 */
function from(node) {
  const rest = [];
  for (let at = /** @type {Element|null} */ (node); at; at = at.nextElementSibling) rest.push(at);
  return rest;
}

/**
 * Move the remaining actions, and the text after them, below the question.
 * @param {Element} text the narrative of the step
 * @param {Element} rest an empty container after the question
 * @param {Element} next the button of the first remaining action
 */
export function moveRest(text, rest, next) {
  let half = next.closest("li, p");
  // Never split a sentence, even if only some of its actions are done.
  if (half?.querySelector(".act") !== next) half = half?.nextElementSibling ?? null;
  if (!half || !text.contains(half)) return;
  while (half.parentElement && half.parentElement !== text) {
    const whole = half.parentElement;
    const copy = /** @type {HTMLElement} */ (whole.cloneNode(false));
    copy.append(...from(half));
    if (whole.matches("ol")) copy.style.counterReset = `act ${whole.childElementCount}`;
    whole.after(copy);
    if (!whole.firstElementChild) whole.remove();
    half = copy;
  }
  rest.replaceChildren(...from(half));
}

/**
 * Scroll the minimum distance that shows a node completely, without cutting a line at the top.
 * @param {Element|null|undefined} node
 * @param {boolean} calm
 * @param {Element} [last] a later node to show as well, if both fit
 */
export function bringIntoView(node, calm, last) {
  const text = node?.closest(".lesson-body");
  if (!node || !text) return;
  glide(text, () => (node.isConnected ? distanceTo(text, node, last?.isConnected ? last : node) : 0), calm);
}

/**
 * Return the scroll distance that shows everything from `first` to `last`, or at least `first`.
 * @param {Element} text
 * @param {Element} first
 * @param {Element} last
 */
function distanceTo(text, first, last) {
  const view = text.getBoundingClientRect();
  const top = first.getBoundingClientRect().top - view.top - MARGIN;
  const margin = parseFloat(getComputedStyle(last).scrollMarginBottom) || MARGIN;
  const below = last.getBoundingClientRect().bottom - view.bottom + margin;
  return top < 0 ? top : Math.min(top, wholeLine(text, Math.max(0, below)));
}

/**
 * For each panel that is scrolling automatically, a function that returns the remaining distance.
 * @type {WeakMap<Element, () => number>}
 */
const gliding = new WeakMap();
const GLIDES = "glides";

/**
 * Scroll a panel automatically, replacing any scroll in progress.
 * @param {Element} text
 * @param {() => number} left
 * @param {boolean} calm
 */
function glide(text, left, calm) {
  gliding.set(text, left);
  text.scrollTo({ top: text.scrollTop + left(), behavior: calm ? "instant" : "smooth" });
  text.dispatchEvent(new Event(GLIDES));
}

/**
 * Reset a panel to the top for new text.
 * @param {HTMLElement} text
 */
export function toTop(text) {
  gliding.delete(text);
  text.style.paddingBottom = "";
  text.scrollTo({ top: 0 });
}

/**
 * Return how far `end` extends below the bottom of its panel.
 * @param {Element} text
 * @param {Element} end
 */
export function hiddenBelow(text, end) {
  const below = end.getBoundingClientRect().bottom - text.getBoundingClientRect().bottom;
  return end.getBoundingClientRect().height > 0 && below > TOLERANCE ? below : 0;
}

/**
 * Scroll towards `end`, by at most one page.
 * @param {Element} text
 * @param {Element} end
 * @param {boolean} calm
 */
export function scrollTowards(text, end, calm) {
  const left = hiddenBelow(text, end) + MARGIN;
  // A little less overlap with the previous page is better than a last line that is still cut off.
  const to = text.scrollTop + (left <= text.clientHeight - LINE / 2 ? left : text.clientHeight - LINE);
  glide(text, () => to - text.scrollTop, calm);
}

/**
 * Return the rectangles of a text's lines and buttons, from top to bottom. Collapsed parts are left out: they are
 * invisible, but their lines still have rectangles.
 * @param {Element} text
 */
function linesOf(text) {
  const isVisible = (/** @type {Element|null} */ part) => part && getComputedStyle(part).visibility === "visible";
  const blocks = [...text.querySelectorAll(":scope > *, li, .opt")].filter(isVisible);
  const boxes = blocks.map((block) => block.getBoundingClientRect());
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    range.selectNode(walker.currentNode);
    if (isVisible(walker.currentNode.parentElement)) boxes.push(...range.getClientRects());
  }
  return boxes.filter(({ height }) => height > 0 && height < LINE).sort((a, b) => a.top - b.top);
}

/** The time without changes after which scrolling counts as finished. */
const SETTLE_MS = 150;
/** The number of pixels of a line that may be cut off. */
const TOLERANCE = 2;

/**
 * Scroll by less than a line, so that the top line is either fully visible or hidden.
 * @param {HTMLElement} text
 * @param {Element} end stays visible if it is visible now
 */
function settle(text, end) {
  const edge = text.getBoundingClientRect().top;
  const cut = linesOf(text).find(({ top, bottom }) => top < edge - TOLERANCE && bottom > edge + TOLERANCE);
  if (!cut) return;
  const left = text.scrollHeight - text.clientHeight - text.scrollTop;
  const [up, down] = [edge - cut.top + TOLERANCE, cut.bottom - edge + 3];
  const room = text.getBoundingClientRect().bottom - end.getBoundingClientRect().bottom;
  const hides = room >= -TOLERANCE && room < up;
  if (hides && down > left) {
    text.style.paddingBottom = `${parseFloat(getComputedStyle(text).paddingBottom) + down - left}px`;
  }
  text.scrollBy({ top: !hides && (up <= down || down > left) ? -up : down, behavior: "instant" });
}

/**
 * Realign a panel to a whole line whenever scrolling or resizing ends. Content can change height after a scroll, for
 * example when an answer is marked. A position that the user scrolled to is left alone.
 * @param {HTMLElement} text
 * @param {() => Element} end
 * @param {() => void} onSettled called each time the panel settles
 */
export function keepLinesWhole(text, end, onSettled) {
  let userScrolled = false;
  /**
   * The position after the last realignment. Realigning it again could alternate between two adjacent options forever.
   */
  let settledAt = 0;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let waiting;
  const later = () => {
    clearTimeout(waiting);
    waiting = setTimeout(() => {
      // Finish the scroll: a busy browser may have stalled, or the panel may have been resized.
      const left = gliding.get(text);
      gliding.delete(text);
      if (left && !userScrolled) text.scrollBy({ top: left(), behavior: "instant" });
      if (!userScrolled && text.scrollTop > 0 && text.scrollTop !== settledAt) settle(text, end());
      settledAt = text.scrollTop;
      onSettled();
    }, SETTLE_MS);
  };
  for (const type of ["wheel", "touchmove"]) {
    text.addEventListener(type, () => void (userScrolled = true), { passive: true });
  }
  text.addEventListener("click", () => void (userScrolled = false));
  for (const type of ["scroll", GLIDES]) text.addEventListener(type, later, { passive: true });
  const height = new ResizeObserver(() => {
    settledAt = 0;
    later();
  });
  for (const part of [text, ...text.children]) height.observe(part);
}

/**
 * Round a scroll distance up, so that the panel's top edge does not cut a line.
 * @param {Element} text
 * @param {number} by
 */
function wholeLine(text, by) {
  if (by === 0) return 0;
  const edge = text.getBoundingClientRect().top;
  let at = by;
  for (const { top, bottom } of linesOf(text)) if (top - edge < at && bottom - edge > at) at = bottom - edge + 1;
  return at;
}

const EQUATION = /(\w) = (?=\S)/g;

/**
 * Keep equations such as "x = 1" on one line.
 * @param {Node} text
 */
export function keepEquations(text) {
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = /** @type {Text} */ (walker.currentNode);
    if (node.data.includes(" = ")) node.data = node.data.replace(EQUATION, "$1\u00a0=\u00a0");
  }
}
