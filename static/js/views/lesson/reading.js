// The text of a step as it is read: a question stands where it is asked, and a text that moves by itself stops at a whole line.

/** What is higher than two lines or a button may be cut: a paragraph, a question. */
const LINE = 60;
const MARGIN = 6;

/** @param {Element} node @returns {Element[]} the node and all after it */
function from(node) {
  const rest = [];
  for (let at = /** @type {Element|null} */ (node); at; at = at.nextElementSibling) rest.push(at);
  return rest;
}

/**
 * Moves what is left to do, and the text that follows it, behind the question that was asked before it.
 * @param {Element} text the narrative of the step
 * @param {Element} rest an empty place behind the question
 * @param {Element} next the button of the first action that is left
 */
export function moveRest(text, rest, next) {
  let half = next.closest("li, p");
  // a sentence stays whole, also when only half of what it asks for is done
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
 * Scrolls a text as little as it takes to show something whole, so that no line is cut at the top.
 * @param {Element|null|undefined} node
 * @param {boolean} calm
 * @param {Element} [last] what is to be seen with it, if there is room for both
 */
export function bring(node, calm, last) {
  const text = node?.closest(".lesson-body");
  if (!node || !text) return;
  glide(text, () => (node.isConnected ? distanceTo(text, node, last?.isConnected ? last : node) : 0), calm);
}

/** How far a text has to move to show all from one node to another, or else the first. @param {Element} text @param {Element} first @param {Element} last */
function distanceTo(text, first, last) {
  const view = text.getBoundingClientRect();
  const top = first.getBoundingClientRect().top - view.top - MARGIN;
  const below = last.getBoundingClientRect().bottom - view.bottom + MARGIN;
  return top < 0 ? top : Math.min(top, wholeLine(text, Math.max(0, below)));
}

/** Texts that are moving by themselves, and how far they still have to go. @type {WeakMap<Element, () => number>} */
const gliding = new WeakMap();
const GLIDES = "glides";

/** The newest wish counts, even while the text is on its way to an earlier one. @param {Element} text @param {() => number} left @param {boolean} calm */
function glide(text, left, calm) {
  gliding.set(text, left);
  text.scrollTo({ top: text.scrollTop + left(), behavior: calm ? "instant" : "smooth" });
  text.dispatchEvent(new Event(GLIDES));
}

/** Another text begins at its first line. @param {HTMLElement} text */
export function toTop(text) {
  gliding.delete(text);
  text.style.paddingBottom = "";
  text.scrollTo({ top: 0 });
}

/** How much of the end of a text lies below the edge of its panel. @param {Element} text @param {Element} end */
export function hiddenBelow(text, end) {
  const below = end.getBoundingClientRect().bottom - text.getBoundingClientRect().bottom;
  return end.getBoundingClientRect().height > 0 && below > TRIFLE ? below : 0;
}

/** Moves a text on towards its end, by a page at most. @param {Element} text @param {Element} end @param {boolean} calm */
export function goOn(text, end, calm) {
  const to = text.scrollTop + Math.min(hiddenBelow(text, end) + MARGIN, text.clientHeight - LINE);
  glide(text, () => to - text.scrollTop, calm);
}

/** The lines of a text, and its buttons. @param {Element} text */
function linesOf(text) {
  const all = document.createRange();
  all.selectNodeContents(text);
  const buttons = [...text.querySelectorAll("li, .opt")].map((one) => one.getBoundingClientRect());
  return [...all.getClientRects(), ...buttons].filter(({ height }) => height > 0 && height < LINE).sort((a, b) => a.top - b.top);
}

/** So long after its last change a text has come to rest. */
const REST_MS = 150;
/** So little of a line may be missing. */
const TRIFLE = 2;

/**
 * Moves a text by less than a line, so that its first one is whole or gone.
 * @param {HTMLElement} text
 * @param {Element} end if it is in sight, it stays there
 */
function settle(text, end) {
  const edge = text.getBoundingClientRect().top;
  const cut = linesOf(text).find(({ top, bottom }) => top < edge - TRIFLE && bottom > edge + TRIFLE);
  if (!cut) return;
  const left = text.scrollHeight - text.clientHeight - text.scrollTop;
  const [up, down] = [edge - cut.top + TRIFLE, cut.bottom - edge + 3];
  const room = text.getBoundingClientRect().bottom - end.getBoundingClientRect().bottom;
  const hides = room >= -TRIFLE && room < up;
  if (hides && down > left) text.style.paddingBottom = `${parseFloat(getComputedStyle(text).paddingBottom) + down - left}px`;
  text.scrollBy({ top: !hides && (up <= down || down > left) ? -up : down, behavior: "instant" });
}

/**
 * What is above a line may change its height after the text was moved there: an answer is judged, a panel comes in. So a text
 * that comes to rest is looked at again. Where readers have scrolled to themselves, it stays.
 * @param {HTMLElement} text
 * @param {() => Element} end
 * @param {() => void} rests is called each time
 */
export function keepLinesWhole(text, end, rests) {
  let byHand = false;
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  let waiting;
  const later = () => {
    clearTimeout(waiting);
    waiting = setTimeout(() => {
      // a busy browser may stand still on the way, and the panel may have changed its size meanwhile
      const left = gliding.get(text);
      gliding.delete(text);
      if (left && !byHand) text.scrollBy({ top: left(), behavior: "instant" });
      if (!byHand && text.scrollTop > 0) settle(text, end());
      rests();
    }, REST_MS);
  };
  for (const type of ["wheel", "touchmove"]) text.addEventListener(type, () => void (byHand = true), { passive: true });
  text.addEventListener("click", () => void (byHand = false));
  for (const type of ["scroll", GLIDES]) text.addEventListener(type, later, { passive: true });
  const height = new ResizeObserver(later);
  for (const part of [text, ...text.children]) height.observe(part);
}

/** The next place at or after the wanted one at which the text can begin without cutting a line. @param {Element} text @param {number} by */
function wholeLine(text, by) {
  if (by === 0) return 0;
  const edge = text.getBoundingClientRect().top;
  let at = by;
  for (const { top, bottom } of linesOf(text)) if (top - edge < at && bottom - edge > at) at = bottom - edge + 1;
  return at;
}

const EQUATION = /(\w) = (?=\S)/g;

/** Keeps "x = 1" on one line. @param {Node} text */
export function keepEquations(text) {
  const walker = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = /** @type {Text} */ (walker.currentNode);
    if (node.data.includes(" = ")) node.data = node.data.replace(EQUATION, "$1\u00a0=\u00a0");
  }
}
