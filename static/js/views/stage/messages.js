// Messages in flight, and replies that are waiting for a disk write. While there are only dots, the browser animates them from departure
// to arrival. Messages with words are placed on each frame, because their wordings depend on the room around them.

/** @import { Message, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Box } from "./geometry.js" */
/** @import { Ring } from "./layout.js" */
/** @import { Placed } from "./motion.js" */
/** @import { Passage } from "./outlook.js" */
/** @import { Way } from "./ways.js" */

import { MANUAL_FAILOVER } from "../../raft/members.js";
import { setAttribute } from "../../page/elements.js";
import { classes } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { AHEAD_US } from "../../state/playhead.js";
import { hidesAnswer, hidesCounts } from "../../state/view_model.js";
import { clauses } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { isStepFigure } from "../figure/contents.js";
import { createDotBatch } from "./dot_batch.js";
import { MessageSprite } from "./flying.js";
import { canMoveLinearly, isReply, placeMessages } from "./motion.js";
import { passagesOf } from "./outlook.js";
import { classOf, describeMessage, shapeParts } from "./shapes.js";
import { spread } from "./spread.js";
import { flightPoint, wayBetween } from "./ways.js";
import { wordingsOf } from "./wordings.js";

const LAND_MS = 240;
/** The maximum number of sprites kept for reuse. */
const MAX_PARKED = 12;
/** With more moving messages than this, heartbeats have no elements of their own. */
const MAX_SPRITES = 24;

/**
 * Return whether the user points at a message, or at a log entry that it carries.
 * @param {Message} message
 * @param {ViewModel["hover"]} hover
 */
function isPointedAt({ id, entries, from, to }, hover) {
  if (hover?.kind === "message") return hover.id === String(id);
  return hover?.kind === "entry" && [from, to].includes(hover.server) &&
    Boolean(entries?.some(({ index }) => index === hover.index));
}

/**
 * @param {Message} message
 * @param {ViewModel["state"]} state
 */
function ariaLabel(message, state) {
  const { type, from, to, term } = message;
  const route = clauses([t("{a} to {b}", { a: from, b: to }), t("term {term}", { term })]);
  // Where a person names the leader, these messages only announce it.
  return type.startsWith("RequestVote") && state?.settings.variant.includes(MANUAL_FAILOVER)
    ? clauses([wordingsOf(message, state)[0], route])
    : clauses([type, route, describeMessage(message)]);
}

/**
 * Return the messages that wait for a disk write, at the start of their links. They have negative IDs.
 * @param {State} state
 * @param {Ring} ring
 * @returns {Placed[]}
 */
function heldMessages(state, ring) {
  const waiting = Object.entries(state.servers).flatMap(([from, server]) =>
    server.waiting.map((reply) => ({ from, ...reply }))
  );
  return waiting.flatMap(({ from, to, type, term, accepted }, i) => {
    const way = wayBetween(ring, from, to);
    const unsent = { sent_at_us: 0, deliver_at_us: null, sent_at_position: 0 };
    const message = { id: -1 - i, type, from, to, term, vote_granted: accepted ?? undefined, ...unsent };
    return way ? { message, way, part: 0, aside: 0 } : [];
  });
}

/**
 * Animate a manually delivered message to its receiver, as a dot that passes beneath the others.
 * @param {MessageSprite} one
 * @param {Ring} ring
 */
function land({ node, art, message }, ring) {
  const way = wayBetween(ring, message.from, message.to);
  if (!way) return node.remove();
  const { x, y } = flightPoint(way, 1);
  node.removeAttribute("data-message");
  node.parentElement?.prepend(node);
  art.replaceChildren(...shapeParts("", way, ring));
  const there = [{ transform: node.style.transform }, { transform: `translate(${x}px,${y}px)` }];
  const gone = () => node.remove();
  node.animate(there, { duration: LAND_MS, easing: "ease-in" }).finished.then(gone, gone);
}

/**
 * @param {Message} message
 * @param {ViewModel} vm
 */
const isSelected = ({ id }, { selection }) => selection?.kind === "message" && selection.id === String(id);

/**
 * Return whether a message may have words. A figure labels only the newest one on each way that it names.
 * @param {Message} message
 * @param {ViewModel} vm
 */
function isLabelled({ id, from, to }, vm) {
  if (!vm.figure || vm.note) return true;
  const hasNewer = isStepFigure(vm) &&
    vm.state?.messages.some((one) => one.from === from && one.to === to && one.id > id);
  return Boolean(vm.targets?.includes(`${from}>${to}`)) && !hasNewer;
}

export class Messages {
  /** @type {Map<number, MessageSprite>} */
  #sprites = new Map();
  #dots;
  #pills;
  #drawBatch;
  #position = -1;
  /**
   * Off-screen sprites of delivered messages, kept for reuse.
   * @type {MessageSprite[]}
   */
  #parked = [];
  #entered = false;
  /** Whether messages are positioned by script during playback, which requires an update on every frame. */
  needsEveryFrame = false;
  /**
   * The places at which the messages are drawn, or null while the browser animates them.
   * @type {Placed[]|null}
   */
  placed = [];

  /**
   * @param {SVGGElement} dots
   * @param {SVGGElement} pills a layer above the dots
   */
  constructor(dots, pills) {
    this.#dots = dots;
    this.#pills = pills;
    this.#drawBatch = createDotBatch(dots);
  }

  /**
   * @param {ViewModel} vm
   * @param {State} state
   * @param {Ring} ring
   * @param {Box[]} labels to keep clear
   */
  update(vm, state, ring, labels) {
    const context = {
      isAsked: hidesCounts(vm),
      awaitsAnswer: vm.awaitsAnswer,
      hidesTerms: vm.shown?.has("terms") === false,
    };
    const allWordings = (/** @type {Message} */ message) =>
      isLabelled(message, vm)
        ? wordingsOf(message, state, { ...context, isNamed: Boolean(vm.figure && !vm.note) })
        : [];
    // More than one label would fill a ring that has no room for the servers' own.
    const only = ring.lines < 0 && (!vm.figure || vm.note)
      ? state.messages.find((one) => allWordings(one).length > 0)
      : null;
    const wordings = (/** @type {Message} */ message) => only && only.id !== message.id ? [] : allWordings(message);
    // A question may ask when the acknowledgement is sent, so one that waits for the disk is hidden meanwhile.
    const held = heldMessages(state, ring).filter(({ message }) =>
      !hidesAnswer(vm) || message.type !== "AppendEntriesReply"
    );
    const passages = vm.rate && held.length === 0 && canMoveLinearly(state)
      ? passagesOf(state, vm.steps, vm.time_us, vm.time_us + AHEAD_US * vm.rate)
      : null;
    const areDots = passages?.every(({ message }) => wordings(message).length === 0);
    this.needsEveryFrame = Boolean(vm.rate) && !areDots;
    if (passages && areDots) this.#animate(passages, ring, vm);
    else this.#place([...placeMessages(state, ring, vm.time_us, vm.calm), ...held], wordings, state, ring, vm, labels);
    this.#position = vm.position;
  }

  /**
   * Return a message's sprite, drawn with a text or as a dot.
   * @param {Message} message
   * @param {string} text
   * @param {Way} way
   * @param {Ring} ring
   * @param {ViewModel} vm
   */
  #draw(message, text, way, ring, vm) {
    const selected = isSelected(message, vm);
    const names = classes(
      "msg",
      classOf(message),
      termClass(message.term),
      isReply(message) && "reply",
      selected && "selected",
      message.id < 0 && "unsent",
      isPointedAt(message, vm.hover) && "pointed",
    );
    const look = `${names} ${ring.scale} ${text && `${text} ${ring.fonts.label} ${Math.round(way.degrees / 5)}`}`;
    const one = this.#sprites.get(message.id) ?? this.#enter(message, look, vm);
    if (one.message !== message) one.setMessage(message, ariaLabel(message, vm.state));
    if (one.look === look) return one;
    one.look = look;
    setAttribute(one.node, "class", names);
    setAttribute(one.hit, "aria-pressed", String(selected));
    one.art.replaceChildren(...shapeParts(text, way, ring));
    const layer = text ? this.#pills : this.#dots;
    // Moving an element takes the focus from it.
    if (one.node.parentNode !== layer && document.activeElement !== one.hit) layer.append(one.node);
    return one;
  }

  /**
   * @param {Message} message
   * @param {string} look
   * @param {ViewModel} vm
   */
  #enter(message, look, vm) {
    const like = this.#parked.findIndex((one) => one.look === look);
    const one = like < 0 ? new MessageSprite(message) : this.#parked.splice(like, 1)[0];
    one.setMessage(message, ariaLabel(message, vm.state));
    this.#sprites.set(message.id, one);
    this.#entered = true;
    return one;
  }

  /**
   * Remove the sprites of all other messages.
   * @param {{message: Message}[]} present
   * @param {Ring} ring
   * @param {ViewModel} vm
   */
  #keepOnly(present, ring, vm) {
    const ids = new Set(present.map(({ message }) => message.id));
    for (const [id, one] of this.#sprites) {
      if (ids.has(id)) continue;
      this.#sprites.delete(id);
      if (this.#landed(one, vm)) land(one, ring);
      else if (vm.rate && this.#parked.length < MAX_PARKED && one.park(vm.time_us)) this.#parked.push(one);
      else one.remove();
    }
  }

  /**
   * Return whether a message has just been delivered manually.
   * @param {MessageSprite} one
   * @param {ViewModel} vm
   */
  #landed({ message }, vm) {
    if (vm.calm || message.id < 0 || message.deliver_at_us !== null || vm.position !== this.#position + 1) return false;
    return vm.step?.events.some((event) => event.kind === "MessageDelivered" && event.message.id === message.id) ??
      false;
  }

  /**
   * @param {Placed[]} placed
   * @param {(message: Message) => string[]} wordings
   * @param {State} state
   * @param {Ring} ring
   * @param {ViewModel} vm
   * @param {Box[]} labels
   */
  #place(placed, wordings, state, ring, vm, labels) {
    const rests = (!vm.playing && !vm.rate) || state.settings.network === "manual";
    /**
     * An ordinary disk write is over before its words could be read.
     * @param {Message} message
     */
    const heldWordings = (message) => {
      const { fsync_us, disk } = state.servers[message.from];
      if (!(rests || fsync_us || disk === "hangs") || hidesCounts(vm) || !isLabelled(message, vm)) return [];
      return [message.vote_granted === false ? t("Reply waits for disk") : t("Waiting for disk"), ""];
    };
    const texts = new Map(placed.map((one) => [one, (one.message.id < 0 ? heldWordings : wordings)(one.message)]));
    const isBatched = (/** @type {Placed} */ one) =>
      !rests && placed.length > MAX_SPRITES && !texts.get(one)?.length && !isSelected(one.message, vm);
    const single = spread(placed.filter((one) => !isBatched(one)), (one) => texts.get(one) ?? [], ring, labels, rests);
    const batched = placed.filter(isBatched);
    this.placed = [...single, ...batched];
    this.#drawBatch(batched, ring);
    this.#keepOnly(single, ring, vm);
    for (const one of this.#parked.splice(0)) one.remove();
    for (const { message, text, way, part, aside } of single) {
      this.#draw(message, text, way, ring, vm).move(flightPoint(way, part, aside));
    }
  }

  /** Remove all messages, while the stage is hidden or shows a flow. */
  clear() {
    this.needsEveryFrame = false;
    this.placed = [];
    for (const one of [...this.#sprites.values(), ...this.#parked.splice(0)]) one.remove();
    this.#sprites.clear();
    this.#drawBatch([]);
  }

  /**
   * Start or resynchronize the browser animations of the messages.
   * @param {Passage[]} passages
   * @param {Ring} ring
   * @param {ViewModel} vm
   */
  #animate(passages, ring, vm) {
    this.placed = null;
    this.#drawBatch([]);
    this.#keepOnly(passages, ring, vm);
    for (const { message, until_us } of passages) {
      const way = wayBetween(ring, message.from, message.to);
      if (way) this.#draw(message, "", way, ring, vm).animate(way, until_us, vm);
    }
    // Each change to an animation costs an extra frame, so pause finished ones only when a new one starts.
    if (this.#entered) { for (const one of this.#parked) one.rest(); }
    this.#entered = false;
  }
}
