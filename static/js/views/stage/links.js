// The links between servers. Line style shows a link's health, so no colour is needed. Links across a partition are hidden.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Pair } from "../../raft/links.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Way } from "./ways.js" */

import { linkNote } from "../../input/network_menus.js";
import { setAttribute, setText, svg } from "../../page/elements.js";
import { groupsOf, pairId, pairsOf } from "../../raft/links.js";
import { isRemoved } from "../../raft/status.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { formatDuration } from "../../words/numbers.js";
import { createJoin } from "../keyed.js";
import { boxAround, overlaps, shifted } from "./geometry.js";
import { textWidth } from "./measure.js";
import { isObstructed } from "./seating.js";
import { along, wayBetween } from "./ways.js";

/** The fractions of a link at which its mark or label may be, best first. */
const PLACES = [0.5, 0.38, 0.62, 0.27, 0.73, 0.16, 0.84];
const MARK = 9;

/** @typedef {{pair: Pair, way: Way, classes: string, selected: boolean, mark: Point|null, text: string}} Drawing */

/** @param {Pair} pair */
function labelOf({ odd, look }) {
  if (look === "cut" || look === "oneway") return "";
  if (odd.loss) return t("loses {percent}%", { percent: odd.loss });
  if (odd.latency_us !== null) return formatDuration(odd.latency_us);
  return odd.duplicate ? t("doubles {percent}%", { percent: odd.duplicate }) : "";
}

/**
 * Return the ID of the link to highlight: that of the selected message, or of the message that caused the selected event.
 * @param {ViewModel} vm
 * @param {State} state
 * @param {string[]} ids
 */
function highlightedLink(vm, state, ids) {
  const { selection } = vm;
  if (selection?.kind === "message") {
    const message = state.messages.find(({ id }) => String(id) === selection.id);
    return message ? pairId(message.from, message.to, ids) : "";
  }
  if (vm.playing || selection?.kind !== "event" || selection.position !== vm.position) return "";
  const carried = vm.step?.cause.message;
  return carried ? pairId(carried.from, carried.to, ids) : "";
}

/**
 * @param {Element} line
 * @param {Way} way
 * @param {number} [aside]
 */
function placeLine(line, way, aside = 0) {
  const [a, b] = [along(way, 0, aside), along(way, 1, aside)];
  for (const [name, value] of Object.entries({ x1: a.x, y1: a.y, x2: b.x, y2: b.y })) {
    setAttribute(line, name, value.toFixed(1));
  }
}

/** @param {Pair} pair */
function createParts({ look }) {
  if (look === "oneway") {
    const mark = svg(
      "g",
      {},
      svg("path", { class: "chev", d: "M-3.5,-8L2.5,-3L-3.5,2" }),
      svg("path", { class: "xmark", d: "M8,-1L16,7M16,-1L8,7" }),
    );
    return [svg("line", { class: "ln live" }), svg("line", { class: "ln dead" }), mark];
  }
  const gap = [
    svg("circle", { class: "gap", r: MARK + 2 }),
    svg("path", { class: "xmark", d: "M-7,8L-1,-8M1,8L7,-8" }),
  ];
  return [svg("line", { class: "ln" }), ...(look === "cut" ? [svg("g", {}, ...gap)] : [])];
}

/**
 * The last drawing of each link.
 * @type {WeakMap<Element, {pair: Pair, look: string}>}
 */
const drawn = new WeakMap();

/**
 * @param {SVGGElement} node
 * @param {Drawing} drawing
 */
function drawLink(node, { pair, way, classes, selected, mark }) {
  // A drag moves few of the links.
  const look = `${classes} ${way.x1} ${way.y1} ${way.x2} ${way.y2} ${mark?.x}`;
  const before = drawn.get(node);
  if (before?.pair === pair && before.look === look) return;
  drawn.set(node, { pair, look });
  const [hit, art] = node.children;
  setAttribute(node, "class", classes);
  setAttribute(hit, "aria-pressed", String(selected));
  if (before?.pair !== pair) {
    setAttribute(hit, "aria-label", clauses([t("{a} to {b}", { a: pair.a, b: pair.b }), linkNote(pair)]));
  }
  if (before?.pair.look !== pair.look) art.replaceChildren(...createParts(pair));
  const [first, second] = art.children;
  // Each direction of a one-way link has its own line.
  const aside = pair.look !== "oneway" ? 0 : pair.there.up ? -3 : 3;
  placeLine(hit, way);
  placeLine(first, way, aside);
  if (aside) placeLine(second, way, -aside);
  if (!mark || !second) return;
  const degrees = way.degrees + (aside > 0 ? 180 : 0);
  const transform = `translate(${mark.x.toFixed(1)},${mark.y.toFixed(1)}) rotate(${degrees.toFixed(1)})`;
  setAttribute(/** @type {Element} */ (art.lastElementChild), "transform", transform);
}

export class Links {
  /**
   * The boxes of the cut marks and labels.
   * @type {Box[]}
   */
  labels = [];
  #join;
  #joinLabels;
  /** @type {unknown[]} */
  #shown = [];

  /**
   * @param {SVGGElement} layer
   * @param {SVGGElement} labels a layer above the messages
   */
  constructor(layer, labels) {
    const key = (/** @type {Drawing} */ { pair }) => pair.id;
    const hit = () => svg("line", { class: "hit", role: "button", tabindex: -1 });
    this.#join = createJoin(layer, {
      key,
      enter: ({ pair }) => svg("g", { "data-link": pair.id }, hit(), svg("g")),
      update: drawLink,
    });
    this.#joinLabels = createJoin(labels, {
      key,
      enter: () => svg("text", { class: "linklabel", "aria-hidden": "true", dy: "0.35em" }),
      update: (node, { text, mark }) => {
        setAttribute(node, "x", String(mark?.x.toFixed(1)));
        setAttribute(node, "y", String(mark?.y.toFixed(1)));
        setText(node, text);
      },
    });
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   */
  update(vm, state, ring) {
    const ids = Object.keys(state.servers);
    const hot = highlightedLink(vm, state, ids);
    const watched = [vm.selection, vm.hover].flatMap((one) => one?.kind === "server" ? [one.id] : []);
    const sides = groupsOf(state);
    // The links of a server that sends requests stay strong between its messages, so that they do not blink.
    const senders = ids.filter((id) => state.servers[id].up && state.servers[id].role !== "follower");
    const carrying = state.messages.filter(({ from, to }) => !senders.includes(from) && !senders.includes(to))
      .map(({ from, to }) => pairId(from, to, ids));
    const removed = ids.filter((id) => isRemoved(state, id));
    const now = [ring, state.links, hot, vm.selection, vm.viewpoint, `${watched} ${senders} ${carrying} ${removed}`];
    if (now.every((one, i) => one === this.#shown[i])) return;
    this.#shown = now;
    const spots = [...ring.spots.values()];
    const taken = spots.flatMap((spot) => [boxAround(spot, 0.8 * ring.timer), shifted(spot.tag, spot)]);
    this.labels = [];
    const drawings = pairsOf(state).flatMap((pair) => {
      const { id, a, b, look } = pair;
      const way = wayBetween(ring, a, b);
      if (!way || (vm.viewpoint && ![a, b].includes(vm.viewpoint))) return [];
      const selected = vm.selection?.kind === "link" && vm.selection.id === id;
      const isSevered = !sides.some((side) => side.includes(a) && side.includes(b));
      const isWatched = watched.includes(a) || watched.includes(b);
      const sendsTo = (/** @type {string} */ from, /** @type {string} */ to) =>
        senders.includes(from) && !removed.includes(to);
      const isFaint = look === "up" && !isWatched && !sendsTo(a, b) && !sendsTo(b, a) && !carrying.includes(id);
      const [from, to] = spots.filter((spot) => spot.id === a || spot.id === b);
      const looks = [
        id === hot && "hot",
        selected && "selected",
        isSevered && "severed",
        isWatched && !(isSevered && isObstructed(from, to, spots, ring)) && "watched",
        isFaint && "faint",
      ];
      const text = labelOf(pair);
      const half = text ? textWidth(text, ring.fonts.label) / 2 : MARK;
      const boxAt = (/** @type {number} */ part) =>
        boxAround(along(way, part), half, Math.max(MARK, 0.65 * ring.fonts.label));
      const free = look === "up" || isSevered
        ? undefined
        : PLACES.find((part) => ![...taken, ...this.labels].some((box) => overlaps(box, boxAt(part))));
      if (free !== undefined) this.labels.push(boxAt(free));
      const mark = look === "up" ? null : along(way, free ?? 0.5);
      const classes = ["link", look, ...looks].filter(Boolean).join(" ");
      // A label without a free place is left out. The line's style and its menu still tell the fault.
      return [{ pair, way, classes, selected, mark, text: free === undefined ? "" : text }];
    });
    this.#join(drawings);
    this.#joinLabels(drawings.filter(({ text }) => text));
  }
}
