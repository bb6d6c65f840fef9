// Keeps the keyboard's place when the focused control is removed, hidden or disabled. A browser would move the focus to
// the body, and a screen reader would start again at the top of the page.

/** A word of the glossary is left out, because its tooltip would open over the text. */
const CONTROLS = ":is(a[href], button, input, select, textarea, summary, [tabindex='0']):not([data-says])";
const PANELS = "main, header, nav, aside, dialog, section[id]";

/** @param {Element} node */
const isUsable = (node) =>
  node.checkVisibility({ visibilityProperty: true }) && !node.matches(":disabled") && !node.closest("[inert]");

/**
 * @param {Element} root
 * @param {string} selector
 */
const findUsable = (root, selector) => [...root.querySelectorAll(selector)].filter(isUsable);

/**
 * Return the element that takes the place of a lost one: a preferred one, a control near it, or the panel.
 * @param {Element[]} path the lost element, and the ancestors that it had
 * @param {string[]} preferred
 * @returns {Element|undefined}
 */
function findSuccessor([lost, ...ancestors], preferred) {
  const at = ancestors.findIndex((node) => node.matches(PANELS) && isUsable(node));
  if (at < 0) return undefined;
  const panel = ancestors[at];
  // Space and the arrow keys control the run from a drawing, and must not start to press a button.
  const groups = lost.matches("button, a, input, select, summary") ? ancestors.slice(0, at) : [];
  const near = groups.map((group) => findUsable(group, CONTROLS)).find(({ length }) => length > 0) ?? [];
  const follows = (/** @type {Element} */ node) =>
    !lost.isConnected || lost.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING;
  return preferred.flatMap((selector) => findUsable(panel, selector))[0] ?? near.find(follows) ?? near.at(-1) ?? panel;
}

/**
 * Watch the focus, and move it on whenever it is lost. A view that knows a better place can still move it there.
 * @param {string[]} preferred the selectors of the best successors in a panel, such as its next action
 * @param {Element} fallback takes the focus if a whole panel has gone
 */
export function keepFocus(preferred, fallback) {
  /** @type {Element[]} */
  let path = [];
  /** After a click, Space must play and pause, rather than press a button that the user has not chosen. */
  let usesPointer = false;
  let request = 0;

  function check() {
    request = 0;
    const [[last], active] = [path, document.activeElement];
    if (!last || isUsable(last) || (active && active !== document.body && isUsable(active))) return;
    const successor = /** @type {HTMLElement} */ (findSuccessor(path, preferred) ?? fallback);
    path = [];
    if (usesPointer) return;
    if (!successor.matches(`${CONTROLS}, [tabindex]`)) successor.tabIndex = -1;
    successor.focus({ preventScroll: true });
  }

  const checkSoon = () => void (request ||= requestAnimationFrame(check));
  // Observing whole subtrees would cost time on every frame of an animation.
  const observer = new MutationObserver(checkSoon);

  addEventListener("focusin", (event) => {
    // A menu returns the focus to the control that opened it, so that control is the one to watch.
    if (/** @type {Element} */ (event.target).closest(".menu")) return;
    path = event.composedPath().filter((node) => node instanceof Element);
    observer.disconnect();
    for (const node of path) observer.observe(node, { attributes: true, childList: true });
  });
  addEventListener("focusout", checkSoon);
  addEventListener("pointerdown", () => usesPointer = true, true);
  // A shortcut just after a click does not mean that the user navigates by keyboard.
  addEventListener("keydown", ({ key }) => usesPointer &&= !["Tab", "Enter", "Escape"].includes(key), true);
}
