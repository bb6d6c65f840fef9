// Places cards over the lab, so that they cover no server.

/** @import { Box } from "../page/placement.js" */
/** @import { Anchor } from "../types/view.js" */

import { place, SUBJECT_COST } from "../page/placement.js";

/**
 * The cost of covering each part of the lab. A card crosses the window to avoid a server, but moves only a little for a
 * panel.
 */
const COSTS = {
  "#stage .node": 100,
  "#headline > *, .cbuttons, .request": 0.5,
  // A server's menu opens together with the answer about that server.
  "#inspector .tabp:not([hidden]):has(.why-t)": 0.02,
  ".rule-list": 0.02,
  "#stage g:has(> [data-link])": 0.004,
  "#top, #time, #stage [data-keep-clear], #logs [role=grid]": 0.001,
};

/** The room that a card can leave beside its server, which is enough for a neighbour with its label. */
const SIDESTEP_PX = 90;

/** The controls with which a learner follows the advice of a notice. */
const CONTROLS = "#lesson button, #time button, #stage button";

/**
 * @param {string} selector
 * @param {number} cost
 * @param {Element} card
 */
const measure = (selector, cost, card) =>
  [...document.querySelectorAll(selector)]
    .filter((node) => node !== card)
    .map((node) => ({ box: node.getBoundingClientRect(), cost }))
    .filter(({ box }) => box.width > 0);

/** @param {HTMLElement} card */
const obstacles = (card) => Object.entries(COSTS).flatMap(([selector, cost]) => measure(selector, cost, card));

/**
 * @param {Anchor} anchor
 * @returns {Box}
 */
export const boxOf = ({ x, y, radius = 0 }) => ({
  left: x - radius,
  top: y - radius,
  right: x + radius,
  bottom: y + radius,
});

/**
 * Place a card near its subject. The card of a single server stays next to it, because elsewhere it would seem to be
 * another's.
 * @param {HTMLElement} card
 * @param {Box} subject
 * @param {string[]} [servers] those that the card describes, which stay visible even if others cannot
 * @param {boolean} [maySidestep] whether it may move past a neighbour that it would cover, as in a ring of nine
 */
export function placeCard(card, subject, servers = [], maySidestep = false) {
  const described = servers.flatMap((id) =>
    measure(`#stage .node[data-server="${CSS.escape(id)}"]`, SUBJECT_COST, card)
  );
  const others = obstacles(card);
  // A bottom sheet can't move out of the way, so it ends below the servers.
  const lowest = Math.max(0, ...measure("#stage .node", 0, card).map(({ box }) => box.bottom));
  card.style.setProperty("--below-servers", `${Math.floor(innerHeight - lowest)}px`);
  if (described.length !== 1) return place(card, subject, [...others, ...described]);
  const [{ box }] = described;
  place(card, box, others, true);
  if (!maySidestep || !coversServer(card)) return;
  const { top, bottom } = box;
  place(card, { top, bottom, left: box.left - SIDESTEP_PX, right: box.right + SIDESTEP_PX }, others, true);
  if (coversServer(card)) place(card, box, others, true);
}

/** @param {HTMLElement} card */
function coversServer(card) {
  const { left, top, right, bottom } = card.getBoundingClientRect();
  return measure("#stage .node", 0, card).some(({ box }) =>
    left < box.right && box.left < right && top < box.bottom && box.top < bottom
  );
}

/**
 * Place a notice near what the user clicked, where it covers no button.
 * @param {HTMLElement} notice
 * @param {Box} subject
 */
export function placeNotice(notice, subject) {
  place(notice, subject, [...obstacles(notice), ...measure(CONTROLS, SUBJECT_COST, notice)]);
}
