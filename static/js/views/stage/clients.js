// The wires between the client's figure and the servers that it talks to. An arrow points at the server for a request,
// and at the client for the answer. Both take no simulated time, so a dot runs along the wire once, in real time.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { ActiveClient } from "./client_model.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Box, Point } from "./geometry.js" */

import { svg } from "../../page/elements.js";
import { outcomeOf } from "../../raft/outcomes.js";
import { shownOutcomes } from "../harm.js";
import { clientsOnShow } from "./client_model.js";
import { routeWire } from "./client_route.js";
import { crosses } from "./geometry.js";
import { clientPresence } from "./subjects.js";

const TRAVEL_MS = 450;

/**
 * @param {ActiveClient} client
 * @param {Point[]} route from the client to the server
 * @param {Box[]} texts at which the wire is interrupted
 * @param {number} scale
 * @param {boolean} moves
 */
function drawWire({ id, server, kind, isAnswered }, route, texts, scale, moves) {
  const points = isAnswered ? route.toReversed() : route;
  const [before, end] = points.slice(-2);
  const degrees = Math.atan2(end.y - before.y, end.x - before.x) * 180 / Math.PI;
  const parts = points.map((point, i) => {
    const isHidden = i === 0 || texts.some((text) => crosses(points[i - 1], point, text));
    return `${isHidden ? "M" : "L"}${point.x.toFixed(1)},${point.y.toFixed(1)}`;
  });
  const dot = moves && svg("circle", { r: 6 * scale, opacity: 0 });
  if (dot) dot.animate(points.map(({ x, y }) => ({ transform: `translate(${x}px,${y}px)`, opacity: 1 })), TRAVEL_MS);
  return svg(
    "g",
    { class: "client-wire", "data-client": id, "data-at": server, "data-kind": kind, "aria-hidden": "true" },
    svg("path", { class: "wire", d: parts.join("") }),
    svg("path", { d: "M1,0l-10,-5v10z", transform: `translate(${end.x},${end.y}) rotate(${degrees}) scale(${scale})` }),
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

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#layer = layer;
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {Box|null} figure the client's figure
   * @param {{reserved: Box[], texts: Box[]}} labels the spaces to avoid, and the texts that they have now
   */
  update(vm, state, ring, figure, { reserved, texts }) {
    if (!figure || clientPresence(vm) !== "drawn") return this.clear();
    const isSameRing = ring === this.#ring && figure.top === this.#top;
    this.#top = figure.top;
    if (isSameRing && state === this.#state && vm.figure === this.#stepFigure) return;
    [this.#state, this.#stepFigure] = [state, vm.figure];
    const moves = ring === this.#ring && !vm.calm;
    if (!isSameRing) this.clear();
    this.#ring = ring;
    // Each server has one wire, which shows its latest request.
    const latest = new Map(
      clientsOnShow(vm, state).filter(({ id, kind }) => kind !== "unk" && isListed(id, vm, state)).map((
        one,
      ) => [one.server, one]),
    );
    const wanted = new Map([...latest.values()].map((client) => [JSON.stringify(client), client]));
    for (const [key, wire] of this.#wires) {
      if (wanted.has(key)) continue;
      wire.remove();
      this.#wires.delete(key);
    }
    for (const [key, client] of wanted) {
      const spot = ring.spots.get(client.server ?? "");
      if (!spot || this.#wires.has(key)) continue;
      const wire = drawWire(client, routeWire(figure, spot, reserved, ring), texts, ring.scale, moves);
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
