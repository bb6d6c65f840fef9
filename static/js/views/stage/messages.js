// Messages in flight, and replies that are waiting for a disk write. During playback the browser animates them from departure to arrival
// where possible; otherwise their transforms are set on each frame.

/** @import { Message, State } from "../../types/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Ring } from "./layout.js" */
/** @import { MessageStyle } from "./motion.js" */
/** @import { Passage } from "./outlook.js" */
/** @import { Box } from "./geometry.js" */

import { AHEAD_US } from "../../state/playhead.js";
import { flightPoint, wayBetween } from "./ways.js";
import { canMoveLinearly, isRoutine, messageStyleOf, placeMessages } from "./motion.js";
import { t } from "../../words/translate.js";
import { setAttribute, svg, termClass } from "../../page/elements.js";
import { MessageSprite } from "./flying.js";
import { passagesOf } from "./outlook.js";
import { classOf, clockBadge, describeMessage, diskBadge, payloadLabel, shapeParts } from "./shapes.js";
import { spread } from "./spread.js";

const LAND_MS = 240;
/** A flight that exceeds the link's maximum latency by this factor was delayed by the user. */
const LATE = 1.05;
const SELECTED_SCALE = 1.12;
/** The maximum number of sprites kept for reuse. */
const MAX_PARKED = 12;

/** @param {Message} message @param {State} state */
function isLate({ from, to, sent_at_us, deliver_at_us }, state) {
  if (deliver_at_us === null) return false;
  const link = state.links.find((one) => one.from === from && one.to === to);
  const longest = (link?.latency ?? state.settings.latency)[1];
  return deliver_at_us - sent_at_us > longest * LATE + 1000;
}

/** Return whether the user points at a message, or at a log entry that it carries. @param {Message} message @param {ViewModel["hover"]} hover */
function isPointedAt({ id, entries, from, to }, hover) {
  if (hover?.kind === "message") return hover.id === String(id);
  return hover?.kind === "entry" && [from, to].includes(hover.server) &&
    Boolean(entries?.some(({ index }) => index === hover.index));
}

/** @param {Message} message */
const ariaLabel = (message) =>
  `${message.type}, ${t("{a} to {b}", { a: message.from, b: message.to })}, ${
    t("term {term}", { term: message.term })
  }, ${describeMessage(message)}`;

/**
 * Return the replies that are waiting for a disk write, as unsent messages.
 * @param {State} state
 */
function heldMessages(state) {
  return Object.entries(state.servers).flatMap(([id, server]) =>
    server.waiting.map((reply, i) => ({
      key: `held ${id} ${reply.write} ${reply.to} ${reply.type}`,
      place: server.waiting.slice(0, i).filter(({ to }) => to === reply.to).length,
      message: /** @type {Message} */ ({
        id: -1,
        type: reply.type,
        from: id,
        to: reply.to,
        term: reply.term,
        vote_granted: reply.accepted ?? undefined,
        sent_at_us: 0,
        deliver_at_us: null,
        sent_at_position: 0,
      }),
    }))
  );
}

/** Animate a manually delivered message to its receiver. @param {MessageSprite} one @param {Ring} ring */
function land({ node, message }, ring) {
  const way = wayBetween(ring, message.from, message.to);
  if (!way) return node.remove();
  const { x, y } = flightPoint(way, 1);
  node.removeAttribute("data-message");
  const there = [{ transform: node.style.transform }, { transform: `translate(${x}px,${y}px)` }];
  const gone = () => node.remove();
  node.animate(there, { duration: LAND_MS, easing: "ease-in" }).finished.then(gone, gone);
}

export class Messages {
  /** @type {Map<string, MessageSprite>} */
  #sprites = new Map();
  #layer;
  #position = -1;
  /** @type {State|null} */
  #state = null;
  /** @type {Ring|null} */
  #ring = null;
  #chosen = "";
  #before = "";
  #manner = "";
  #drawnAs = "";
  /** @type {ViewModel["hover"]} */
  #hover = null;
  /** Off-screen sprites of delivered messages, kept for reuse. @type {MessageSprite[]} */
  #parked = [];
  #entered = false;
  /** Whether messages are positioned by script during playback, which requires an update on every frame. */
  needsEveryFrame = false;

  /** @param {SVGGElement} layer */
  constructor(layer) {
    this.#layer = layer;
  }

  /** @param {ViewModel} vm @param {State} state @param {Ring} ring @param {Box[]} labels to keep clear @returns {MessageStyle} */
  update(vm, state, ring, labels) {
    const manner = messageStyleOf(state, vm.playing, vm.speed);
    const chosen = vm.selection?.kind === "message" ? vm.selection.id : "";
    const animated = Boolean(vm.rate) && !manner.flow && canMoveLinearly(state);
    const now = `${manner.flow} ${manner.small} ${manner.quiet} ${animated} ${vm.hover?.id}`;
    const passages = manner.flow
      ? []
      : passagesOf(state, vm.steps, vm.time_us, animated ? vm.time_us + AHEAD_US * (vm.rate ?? 0) : -1);
    if (animated || state !== this.#state || ring !== this.#ring || chosen !== this.#chosen || now !== this.#manner) {
      this.#chosen = chosen;
      this.#join(vm, state, ring, manner, passages);
      this.#state = state;
      this.#ring = ring;
      this.#manner = now;
    }
    this.needsEveryFrame = Boolean(vm.rate) && !animated && !manner.flow;
    if (animated) this.#animate(passages, ring, vm, manner);
    else if (!manner.flow) this.#place(state, ring, vm, manner, labels);
    this.#position = vm.position;
    return manner;
  }

  /** @param {string} key @param {Message} message @param {string} [look] @returns {MessageSprite} */
  #enter(key, message, look) {
    const like = this.#parked.findIndex((one) => one.look === look);
    const one = like < 0 ? new MessageSprite(message) : this.#parked.splice(like, 1)[0];
    if (like < 0) this.#layer.append(one.node);
    one.setMessage(message, ariaLabel(message));
    this.#sprites.set(key, one);
    this.#entered = true;
    return one;
  }

  /** @param {string} key @param {Message} message @param {Ring} ring @param {{small: boolean, selected: boolean, held: boolean, late: boolean}} how @returns {MessageSprite} */
  #updateSprite(key, message, ring, { small, selected, held, late }) {
    const classes = [
      "msg",
      classOf(message),
      termClass(message.term),
      small && "small",
      selected && "selected",
      held && "held",
      isPointedAt(message, this.#hover) && "pointed",
    ].filter(Boolean).join(" ");
    const look = [classes, late, ring.scale, message.term, payloadLabel(message)].join();
    const one = this.#sprites.get(key) ?? this.#enter(key, message, look);
    if (one.message !== message) one.setMessage(message, ariaLabel(message));
    if (one.look === look) return one;
    Object.assign(one, { look, hasTail: !small });
    one.invalidateTail();
    setAttribute(one.node, "class", classes);
    setAttribute(one.hit, "aria-pressed", String(selected));
    const scale = selected ? ring.scale * SELECTED_SCALE : ring.scale;
    const shape = svg("g", scale === 1 ? {} : { transform: `scale(${scale})` }, ...shapeParts(message, small));
    const parts = held ? [shape, diskBadge()] : small ? [shape] : [one.tail, shape];
    if (late) parts.push(clockBadge());
    one.art.replaceChildren(...parts);
    return one;
  }

  /** @param {ViewModel} vm @param {State} state @param {Ring} ring @param {MessageStyle} manner @param {Passage[]} passages */
  #join(vm, state, ring, manner, passages) {
    /** @type {Set<string>} */
    const present = new Set();
    const drawnAs = `${manner.small} ${manner.quiet} ${vm.hover?.id}`;
    const restyle = ring.scale !== this.#ring?.scale || drawnAs !== this.#drawnAs ||
      state.links !== this.#state?.links ||
      this.#chosen !== this.#before;
    this.#drawnAs = drawnAs;
    this.#hover = vm.hover;
    this.#before = this.#chosen;
    for (const { message } of passages) {
      const key = String(message.id);
      present.add(key);
      const selected = key === this.#chosen;
      const known = this.#sprites.get(key);
      if (known?.message === message && !restyle && !selected) continue;
      this.#updateSprite(key, message, ring, {
        small: (manner.small || (manner.quiet && isRoutine(message))) && !selected,
        selected,
        held: false,
        late: isLate(message, state),
      });
    }
    for (const held of manner.flow ? [] : heldMessages(state)) {
      // An acknowledgement that waits for the disk would answer a question about when it is sent.
      if (vm.held && held.message.type === "AppendEntriesReply") continue;
      present.add(held.key);
      this.#hold(held, ring);
    }
    for (const [key, one] of this.#sprites) {
      if (present.has(key)) continue;
      this.#sprites.delete(key);
      if (this.#landed(one, vm)) land(one, ring);
      else if (vm.rate && this.#parked.length < MAX_PARKED && one.park(vm.time_us)) this.#parked.push(one);
      else one.remove();
    }
  }

  /** @param {ReturnType<typeof heldMessages>[number]} held @param {Ring} ring */
  #hold({ key, message, place }, ring) {
    const one = this.#updateSprite(key, message, ring, { small: false, selected: false, held: true, late: false });
    const way = wayBetween(ring, message.from, message.to);
    if (way) one.move(flightPoint(way, 0, place % 2 ? -9 : 9));
  }

  /** Return whether a message has just been delivered manually. @param {MessageSprite} one @param {ViewModel} vm */
  #landed({ message }, vm) {
    if (vm.calm || message.id < 0 || message.deliver_at_us !== null || vm.position !== this.#position + 1) return false;
    return vm.step?.events.some((event) => event.kind === "MessageDelivered" && event.message.id === message.id) ??
      false;
  }

  /** @param {State} state @param {Ring} ring @param {ViewModel} vm @param {MessageStyle} manner @param {Box[]} labels */
  #place(state, ring, vm, manner, labels) {
    for (const one of this.#parked.splice(0)) one.remove();
    const placed = placeMessages(state, ring, vm.time_us, vm.calm);
    // Moving messages would jump about if they gave way to each other.
    const isMoving = vm.calm ? vm.playing : vm.rate !== 0;
    const rests = !isMoving || state.settings.network === "manual";
    for (const { message, way, part, aside } of rests ? spread(placed, ring, manner.small, labels) : placed) {
      const key = String(message.id);
      const one = this.#sprites.get(key);
      if (!one) continue;
      const at = flightPoint(way, part, aside);
      one.move(at);
      one.stretchTail(way, part * way.length, manner.tail);
    }
  }

  /** Remove all messages while the stage is hidden. */
  rest() {
    this.needsEveryFrame = false;
    if (!this.#state) return;
    this.#state = null;
    for (const one of [...this.#sprites.values(), ...this.#parked.splice(0)]) one.remove();
    this.#sprites.clear();
  }

  /**
   * Start or resynchronize the browser animations of the messages.
   * @param {Passage[]} passages @param {Ring} ring @param {ViewModel} vm @param {MessageStyle} manner
   */
  #animate(passages, ring, vm, manner) {
    for (const { message, until_us } of passages) {
      const key = String(message.id);
      const one = this.#sprites.get(key);
      const way = wayBetween(ring, message.from, message.to);
      if (!one || !way) continue;
      one.animate(way, until_us, manner.tail, vm);
    }
    // Each change to an animation costs an extra frame, so pause finished ones only when a new one starts.
    if (this.#entered) { for (const one of this.#parked) one.rest(); }
    this.#entered = false;
  }
}
