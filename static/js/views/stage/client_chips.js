// The clients' chips. A client on one side of a partition has its chip there. While the user could move one to a side,
// the next clients that reach every server have theirs on the client's card.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Surroundings } from "./chip_places.js" */
/** @import { Box, Point } from "./geometry.js" */

import { clientNames } from "../../input/next_request.js";
import { setAttribute, setText, svg } from "../../page/elements.js";
import { describeReach, placedClients, sideWith } from "../../raft/client_sides.js";
import { offersRequests } from "../../input/gestures.js";
import { groupsOf } from "../../raft/links.js";
import { isFreePlay } from "../../state/view_model.js";
import { clauses, enumeration } from "../../words/punctuation.js";
import { tc } from "../../words/translate.js";
import { createJoin } from "../keyed.js";
import { placeOnCard, placeOnSide } from "./chip_places.js";
import { overlaps, shifted } from "./geometry.js";
import { textWidth } from "./measure.js";

const MAX_PLACED = 9;
/** The height of a chip, in font sizes, and its least height in pixels. */
const [HEIGHT, MIN_HEIGHT] = [1.9, 24];

/** @typedef {{id: string, text: string, says: string, look: string, box: Box, size: number, isButton: boolean}} Chip */

/**
 * Return the clients to offer for a side: the one that the card's buttons use, and enough others to have one per side.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {string[]} placed
 * @param {number} sides
 */
function listOffered({ client }, state, placed, sides) {
  const free = [...new Set([client, ...clientNames(state)])].filter((id) => !state.clients[id]?.unreached);
  return free.filter((id, i) => id === client || placed.length + i < sides);
}

/**
 * Return the text of a chip. It names the client's servers unless they are exactly one side.
 * @param {string} id
 * @param {string[]|undefined} reached
 * @param {string[]|undefined} side
 */
function textOf(id, reached, side) {
  if (!reached || `${side?.toSorted()}` === `${reached}`) return id;
  return `${id} · ${reached.length > 0 ? enumeration(reached) : tc("region", "Cut off")}`;
}

/**
 * @param {SVGGElement} node
 * @param {Chip} chip
 */
function draw(node, { id, text, says, look, box, size, isButton }) {
  const [face, icon, label, title] = node.children;
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  /** @type {[Element, Record<string, number|string|null>][]} */
  const parts = [
    [node, { class: `client-chip ${look}`, "data-chip": id, transform: `translate(${box.left},${box.top})` }],
    [node, { role: isButton ? "button" : "img", tabindex: isButton ? 0 : null, "aria-label": says }],
    [face, { width, height, rx: 0.45 * size }],
    [icon, { x: 0.4 * size, y: height / 2 - 0.65 * size, width: 1.3 * size, height: 1.3 * size }],
    [label, { x: 1.95 * size, y: height / 2, "font-size": size }],
  ];
  for (const [part, attributes] of parts) {
    for (const [name, value] of Object.entries(attributes)) setAttribute(part, name, value?.toString() ?? null);
  }
  setText(label, text);
  setText(title, says);
}

export class ClientChips {
  /**
   * The chips at rest.
   * @type {Chip[]}
   */
  chips = [];
  #join;
  /** @type {unknown[]} */
  #shown = [];

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#join = createJoin(layer, {
      key: (/** @type {Chip} */ { id }) => id,
      enter: () =>
        svg("g", {}, svg("rect"), svg("use", { href: "#i-laptop" }), svg("text", { dy: "0.35em" }), svg("title")),
      update: draw,
    });
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Box|null} card the client's card, if it is drawn
   * @param {Omit<Surroundings, "controls">} around
   */
  update(vm, state, card, around) {
    const { ring } = around;
    const [sides, placed] = [groupsOf(state), placedClients(state)];
    const isButton = isFreePlay(vm) && !vm.viewpoint && (!vm.puzzle || offersRequests(vm));
    const ids = [...placed.keys()].slice(0, MAX_PLACED);
    if (isButton && card && sides.length > 1) ids.push(...listOffered(vm, state, ids, sides.length));
    const now = ids.length > 0 ? [ring, card?.top, isButton, JSON.stringify([ids, ...placed])] : [];
    if (now.length === this.#shown.length && now.every((one, i) => one === this.#shown[i])) return;
    this.#shown = now;
    const size = ring.fonts.label + 1;
    const height = Math.round(Math.max(MIN_HEIGHT, HEIGHT * size));
    // The space that is kept above the card is free until the card grows.
    const controls = ring.obstacles.map((box) => card && overlaps(box, card) ? { ...box, top: card.top } : box);
    const floor = card ?? { left: 0, right: ring.width, top: ring.height, bottom: ring.height };
    this.chips = ids.map((id) => {
      const reached = placed.get(id);
      const side = reached && sideWith(reached, sides);
      const text = textOf(id, reached, side);
      const extent = { width: Math.round(textWidth(text, size, 650) + 2.5 * size), height };
      const box = side
        ? placeOnSide(extent, side.filter((one) => reached.includes(one)), { ...around, controls })
        : placeOnCard(extent, floor, { ...around, controls });
      controls.push(box);
      const look = side ? "placed" : reached ? "alone" : "unplaced";
      return { id, text, says: clauses([id, describeReach(reached)]), look, box, size, isButton };
    });
    this.#join(this.chips);
  }

  /**
   * Draw one chip away from its place, and all others at rest.
   * @param {string} id
   * @param {Point} by
   */
  lift(id, by) {
    this.#join(this.chips.map((chip) => chip.id === id ? { ...chip, box: shifted(chip.box, by) } : chip));
  }
}
