// The wires between the client's figure and the servers that it talks to. An arrow points at the server for a request,
// and at the client for the answer. Both take no simulated time, so a dot runs along the wire once, in real time. A client
// on one side of a partition has its wire from its chip, and one whose message was lost ends early, in a cross.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Chip } from "./client_chips.js" */
/** @import { ActiveClient } from "./client_model.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Box, Point } from "./geometry.js" */

import { svg } from "../../page/elements.js";
import { outcomeOf } from "../../raft/outcomes.js";
import { shownOutcomes } from "../harm.js";
import { clientsOnShow } from "./client_model.js";
import { routeWire, straightWire } from "./client_route.js";
import { crosses, touches } from "./geometry.js";
import { clientPresence } from "./subjects.js";

const TRAVEL_MS = 450;
/** The share of its route that a lost message covers. */
const LOST_AT = 0.6;
const [ARROW, CROSS] = ["M1,0l-10,-5v10z", "M-5,-5l10,10m0,-10l-10,10"];

/**
 * Return the points that a request or a reply passes, in order. A lost one ends early, where nothing covers it.
 * @param {ActiveClient} client
 * @param {Point[]} route from the client to the server
 * @param {Box[]} labels
 */
function travelled({ isAnswered, lost }, route, labels) {
  const points = isAnswered || lost === "reply" ? route.toReversed() : route;
  if (!lost) return points;
  const most = points.slice(0, Math.round(LOST_AT * points.length));
  const last = most.findLastIndex((point) => !labels.some((label) => touches(label, point, 8)));
  return last > 0 ? most.slice(0, last + 1) : most;
}

/**
 * @param {ActiveClient} client
 * @param {Point[]} points
 * @param {Box[]} texts at which the wire is interrupted
 * @param {number} scale
 * @param {boolean} moves
 */
function drawWire({ id, server, kind, lost }, points, texts, scale, moves) {
  const [before, end] = points.slice(-2);
  const degrees = lost ? 0 : Math.atan2(end.y - before.y, end.x - before.x) * 180 / Math.PI;
  const parts = points.map((point, i) => {
    const isHidden = i === 0 || texts.some((text) => crosses(points[i - 1], point, text));
    return `${isHidden ? "M" : "L"}${point.x.toFixed(1)},${point.y.toFixed(1)}`;
  });
  const dot = moves && svg("circle", { r: 6 * scale, opacity: 0 });
  if (dot) dot.animate(points.map(({ x, y }) => ({ transform: `translate(${x}px,${y}px)`, opacity: 1 })), TRAVEL_MS);
  return svg(
    "g",
    {
      class: lost ? "client-wire lost" : "client-wire",
      "data-client": id,
      "data-at": server,
      "data-kind": kind,
      "aria-hidden": "true",
    },
    svg("path", { class: "wire", d: parts.join("") }),
    svg("path", {
      d: lost ? CROSS : ARROW,
      transform: `translate(${end.x},${end.y}) rotate(${degrees}) scale(${scale})`,
    }),
    dot,
  );
}

/**
 * Return whether the client's figure lists a client's latest request. A wire without it would point at another one.
 * @param {string} id
 * @param {ViewModel} vm
 * @param {State} state
 */
function isListed(id, vm, state) {
  const { operation } = state.clients[id];
  return !vm.lesson || !operation || shownOutcomes(vm, [outcomeOf(id, operation, state)]).length > 0;
}

export class Clients {
  #layer;
  /**
   * The wires of the previous drawing, by everything that they show.
   * @type {Map<string, SVGElement>}
   */
  #wires = new Map();
  /** @type {Ring|null} */
  #ring = null;
  /** @type {State|null} */
  #state = null;
  /** @type {ViewModel["figure"]} */
  #stepFigure = null;
  /** The upper edge of the client's figure, at which the wires start. */
  #top = 0;
  /** @type {Chip[]} */
  #chips = [];

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#layer = layer;
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {Box|null} figure the client's figure
   * @param {{reserved: Box[], texts: Box[], chips: Chip[]}} labels the spaces to avoid, the texts that they have now, and
   *   the clients' chips
   */
  update(vm, state, ring, figure, { reserved, texts, chips }) {
    if (!figure || clientPresence(vm) !== "drawn") return this.clear();
    const isSameRing = ring === this.#ring && figure.top === this.#top && chips === this.#chips;
    [this.#top, this.#chips] = [figure.top, chips];
    if (isSameRing && state === this.#state && vm.figure === this.#stepFigure) return;
    [this.#state, this.#stepFigure] = [state, vm.figure];
    const moves = ring === this.#ring && !vm.calm;
    if (!isSameRing) this.clear();
    this.#ring = ring;
    // Each server has one wire that reaches it, which shows its latest request.
    const latest = new Map(
      clientsOnShow(vm, state).filter(({ id, kind }) => kind !== "unk" && isListed(id, vm, state)).map((
        one,
      ) => [one.lost ? one.id : one.server, one]),
    );
    const wanted = new Map([...latest.values()].map((client) => [JSON.stringify(client), client]));
    for (const [key, wire] of this.#wires) {
      if (wanted.has(key)) continue;
      wire.remove();
      this.#wires.delete(key);
    }
    // A wire that passes behind a chip would seem to come from that client.
    const obstacles = [...reserved, ...chips.map(({ box }) => box)];
    for (const [key, client] of wanted) {
      const spot = ring.spots.get(client.server ?? "");
      if (!spot || this.#wires.has(key)) continue;
      const chip = chips.find(({ id, look }) => id === client.id && look !== "unplaced");
      const route = chip ? straightWire(chip.box, spot, ring) : routeWire(figure, spot, obstacles, ring);
      const points = travelled(client, route, obstacles);
      const wire = drawWire(client, points, texts, ring.scale, moves);
      this.#wires.set(key, this.#layer.appendChild(wire));
    }
  }

  /** Remove the wires, as while the servers move, because finding their routes is slow. */
  clear() {
    this.#ring = null;
    this.#wires.clear();
    if (this.#layer.firstChild) this.#layer.replaceChildren();
  }
}
