// Pointer and keyboard input on the stage. A click on a server or a message opens its card, a click on a link cuts or heals it, a
// right-click or a long press opens all actions, and dragging a server or a client changes the partition.

/** @import { Anchor, Selection, Send, ViewModel } from "../../types/view.js" */
/** @import { Point } from "./geometry.js" */

import { canSend, isOneClick } from "../../input/gestures.js";
import { groupsOf, pairsOf } from "../../raft/links.js";
import { distance, nearestOnSegment } from "./geometry.js";
import { neighbour } from "./navigation.js";

const LONG_PRESS_MS = 450;
/** A press that moves further than this many pixels is a drag. */
const MAX_PRESS_MOVE = 8;

const MESSAGE_RADIUS = 24;

/** @typedef {{selection: Selection, node: SVGElement}} Item */
/** @typedef {import("./trail.js").Trail} Trail */

/**
 * The stage, as its input sees it. Points are in the coordinates of the drawing.
 * @typedef {object} Surface
 * @property {() => ViewModel|null} model
 * @property {Trail} trail
 * @property {(id: string, by: Point) => void} drag show a server or a client moved by an offset
 * @property {(at: Anchor|null) => void} release end the drag, or cancel it for null
 * @property {(script: string, at: Anchor) => void} act send a script, and show its effect on the links at once
 * @property {(script: string, at?: Point) => void} offer show what a click on a link would do, or nothing for ""
 */

/**
 * @param {EventTarget|null} target
 * @returns {Item|null}
 */
function itemByShortcut(target) {
  const node = target instanceof Element ? target.closest("[data-server], [data-link], [data-message]") : null;
  if (!(node instanceof SVGElement)) return null;
  const { server, link, message } = node.dataset;
  if (server) return { selection: { kind: "server", id: server }, node };
  if (link) return { selection: { kind: "link", id: link }, node };
  return { selection: { kind: "message", id: String(message) }, node };
}

/**
 * Return the client's chip that is an event's target, if the user may act on it.
 * @param {Event} event
 */
function chipOf({ target }) {
  const node = target instanceof Element ? target.closest("[data-chip][role=button]") : null;
  return node instanceof SVGElement ? node : null;
}

/** @param {MouseEvent} event */
const point = ({ clientX, clientY }) => ({ x: clientX, y: clientY });

/**
 * Return the centre and radius of a server or message in the window.
 * @param {Item} item
 */
function discOf({ node }) {
  const { left, top, width, height } = node.children[0].getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2, radius: width / 2 };
}

/**
 * Return the two ends of a link.
 * @param {Item} item
 */
function endsOf({ node }) {
  const { x1, y1, x2, y2 } = /** @type {SVGLineElement} */ (node.children[0]);
  return /** @type {const} */ ([{ x: x1.baseVal.value, y: y1.baseVal.value }, {
    x: x2.baseVal.value,
    y: y2.baseVal.value,
  }]);
}

/**
 * Return the script of a click on a link, or "" if a click opens its menu instead.
 * @param {Item|null} item
 * @param {ViewModel|null} vm
 */
function clickScript(item, vm) {
  const pair = item?.selection.kind === "link" && vm?.state &&
    pairsOf(vm.state).find(({ id }) => id === item.selection.id);
  if (!pair) return "";
  const script = `${pair.look === "cut" || pair.look === "oneway" ? "heal" : "cut"} ${pair.id}`;
  return isOneClick(vm, script) ? script : "";
}

/**
 * @param {Selection} selection
 * @param {Selection|null} other
 */
const isSame = (selection, other) => selection.kind === other?.kind && selection.id === other.id;

/**
 * @param {Selection} selection
 * @param {ViewModel["steps"][number]} step
 */
function concerns(selection, step) {
  const { message, server } = step.cause;
  if (selection.kind === "server") return server === selection.id;
  if (selection.kind === "message") return String(message?.id) === selection.id;
  return message !== null && selection.id.split("-").every((end) => end === message.from || end === message.to);
}

const RELEASED_MS = 500;

/** Ignore the click that ends the current press, so that it does not activate a menu that has just opened. */
function ignoreRelease() {
  const stop = (/** @type {Event} */ event) => {
    event.preventDefault();
    event.stopPropagation();
  };
  // The mousedown emulated for a touch would take focus away from the menu.
  const presses = ["mousedown", "click"];
  const end = () => {
    for (const name of presses) document.removeEventListener(name, stop, true);
    for (const name of ["pointerdown", "keydown"]) document.removeEventListener(name, end, true);
  };
  for (const name of presses) document.addEventListener(name, stop, true);
  for (const name of ["pointerdown", "keydown"]) document.addEventListener(name, end, true);
  for (const name of ["pointerup", "pointercancel"]) {
    document.addEventListener(name, () => setTimeout(end, RELEASED_MS), { capture: true, once: true });
  }
}

export class StageTouch {
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #longPress;
  /**
   * The current or last press. `isUsed` is set once it has opened a menu or dragged.
   * @type {{item: Item|null, client?: string, at: Point, pointer: number, closesMenu: boolean, isUsed: boolean}|null}
   */
  #press = null;
  #isDown = false;
  #isDragging = false;

  /**
   * @param {SVGSVGElement} drawing
   * @param {Send} send
   * @param {Surface} surface
   */
  constructor(drawing, send, surface) {
    this.drawing = drawing;
    this.send = send;
    this.surface = surface;
    // Listen before the menus do, because a press closes them.
    addEventListener("pointerdown", (event) => this.#down(event), { capture: true });
    addEventListener("keydown", (event) => this.#escape(event), { capture: true });
    drawing.addEventListener("pointerdown", (event) => this.#openPressedMessage(event));
    drawing.addEventListener("pointermove", (event) => this.#move(event));
    addEventListener("pointerup", (event) => this.#up({ ...point(event), radius: 0 }));
    addEventListener("pointercancel", () => this.#up(null));
    // Not all browsers apply `touch-action` to the parts of an SVG.
    drawing.addEventListener("touchmove", (event) => this.#draggable && event.preventDefault(), { passive: false });
    drawing.addEventListener("click", (event) => this.#click(event));
    drawing.addEventListener("dblclick", (event) => this.#toNextEvent(event));
    drawing.addEventListener("contextmenu", (event) => this.#contextMenu(event));
    drawing.addEventListener("pointerleave", () => this.#hover(null));
    drawing.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /**
   * Convert a point of the window to the drawing's coordinates.
   * @param {Point} at
   * @returns {Point}
   */
  #inDrawing({ x, y }) {
    const { left, top, width, height } = this.drawing.getBoundingClientRect();
    const view = this.drawing.viewBox.baseVal;
    return { x: view.x + (x - left) * view.width / width, y: view.y + (y - top) * view.height / height };
  }

  /**
   * Return the item under the pointer. Targets are generous and overlap, so take the nearest one of the topmost kind.
   * @param {MouseEvent} event
   */
  #itemAt(event) {
    const top = itemByShortcut(event.target);
    if (!top || top.selection.kind === "server") return top;
    const [at, inDrawing] = [point(event), this.#inDrawing(point(event))];
    const away = (/** @type {Item} */ item) =>
      item.selection.kind === "link"
        ? distance(inDrawing, nearestOnSegment(inDrawing, ...endsOf(item)))
        : distance(at, discOf(item));
    return document.elementsFromPoint(at.x, at.y).flatMap((node) => itemByShortcut(node) ?? [])
      .filter(({ selection }) => selection.kind === top.selection.kind)
      .reduce((best, item) => away(item) < away(best) ? item : best, top);
  }

  /** The pressed server or client, if it may be dragged. */
  get #draggable() {
    const [selection, vm] = [this.#press?.item?.selection, this.surface.model()];
    if (!this.#isDown || !vm?.state || vm.picking) return null;
    if (this.#press?.client) return groupsOf(vm.state).length > 1 ? this.#press.client : null;
    if (selection?.kind !== "server") return null;
    return Object.keys(vm.state.servers).length > 1 && canSend(vm, `isolate ${selection.id}`) ? selection.id : null;
  }

  /**
   * @param {{selection: Selection, node: SVGElement|null}} item
   * @param {Point} pointer
   * @param {boolean} [isFull]
   */
  #openMenu({ selection, node }, pointer, isFull = false) {
    const vm = this.surface.model();
    const radius = selection.kind === "link" ? 0 : MESSAGE_RADIUS;
    const disc = node && selection.kind !== "link" ? discOf({ selection, node }) : { ...pointer, radius };
    this.surface.offer("");
    this.send({ type: "select", selection });
    if (!isFull && selection.kind !== "message" && (vm?.picking || vm?.role !== "control")) return;
    this.send({ type: "menu", target: selection, at: { ...disc, byPointer: !isFull }, isFull });
  }

  /**
   * Open the menu of the client that is an event's target.
   * @param {Event} event
   * @returns {boolean} whether the target is a client
   */
  #openClientMenu(event) {
    const chip = chipOf(event);
    if (!chip) return false;
    event.preventDefault();
    const { left, top, width, height } = chip.getBoundingClientRect();
    const at = { x: left + width / 2, y: top + height / 2, radius: width / 2, byPointer: event.type !== "keydown" };
    this.send({ type: "menu", target: { kind: "client", id: String(chip.dataset.chip) }, at });
    return true;
  }

  /** @param {PointerEvent} event */
  #down(event) {
    // A second finger begins a pinch.
    this.#up(null);
    this.#press = null;
    if (
      !(event.target instanceof Node) || !this.drawing.contains(event.target) || !event.isPrimary || event.button !== 0
    ) return;
    const closesMenu = document.querySelector(".menu:not([hidden])") !== null;
    const press = this.#press = {
      item: this.#itemAt(event),
      client: chipOf(event)?.dataset.chip,
      at: point(event),
      pointer: event.pointerId,
      closesMenu,
      isUsed: false,
    };
    this.#isDown = true;
    const { item } = press;
    if (!item || event.pointerType === "mouse" || item.selection.kind === "message") return;
    this.#longPress = setTimeout(() => {
      this.#openEarly(item, true);
      this.#isDown = false;
    }, LONG_PRESS_MS);
  }

  /**
   * Open a message when it is pressed, because it may be gone when the click ends.
   * @param {PointerEvent} event
   */
  #openPressedMessage(event) {
    if (!this.#press || this.#press.client) return;
    const { item, closesMenu } = this.#press;
    const mayBeLate = !closesMenu && item?.selection.kind !== "server";
    const seen = mayBeLate && this.surface.trail.find(this.#inDrawing(point(event)), event.timeStamp);
    if (seen) {
      clearTimeout(this.#longPress);
      // Go back to the moment at which the message was at the pointer.
      this.send({ type: "hold", isExact: true, time_us: seen.time_us });
      this.#openEarly({ selection: { kind: "message", id: seen.id }, node: null }, false);
    } else if (item?.selection.kind === "message") this.#openEarly(item, false);
  }

  /**
   * Open a menu before the press has ended.
   * @param {{selection: Selection, node: SVGElement|null}} item
   * @param {boolean} isFull
   */
  #openEarly(item, isFull) {
    if (!this.#press) return;
    this.#press.isUsed = true;
    ignoreRelease();
    this.#openMenu(item, this.#press.at, isFull);
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const press = this.#press;
    if (!this.#isDown || !press) return event.pointerType === "touch" ? undefined : this.#hover(event);
    if (event.pointerId !== press.pointer) return;
    if (!this.#isDragging && distance(point(event), press.at) <= MAX_PRESS_MOVE) return;
    clearTimeout(this.#longPress);
    const id = this.#draggable;
    // A press that slips off a link must not cut it.
    press.isUsed = true;
    if (!id) return;
    const [from, to] = [this.#inDrawing(press.at), this.#inDrawing(point(event))];
    this.surface.drag(id, { x: to.x - from.x, y: to.y - from.y });
    if (this.#isDragging) return;
    this.#isDragging = true;
    this.drawing.setPointerCapture(event.pointerId);
    this.send({ type: "select", selection: null });
    if (!press.client) this.send({ type: "hover", selection: { kind: "server", id } });
  }

  /**
   * End the press, or cancel it for null.
   * @param {Anchor|null} at
   */
  #up(at) {
    clearTimeout(this.#longPress);
    this.#isDown = false;
    if (!this.#isDragging) return;
    this.#isDragging = false;
    this.surface.release(at);
    this.send({ type: "hover", selection: null });
  }

  /** @param {KeyboardEvent} event */
  #escape(event) {
    if (event.key !== "Escape" || !this.#isDragging) return;
    event.preventDefault();
    this.#up(null);
  }

  /** @param {MouseEvent} event */
  #click(event) {
    // A screen reader clicks without pressing.
    const { item, closesMenu, isUsed } = this.#press ??
      { item: itemByShortcut(event.target), closesMenu: false, isUsed: false };
    this.#press = null;
    if (isUsed || event.detail > 1 || (!closesMenu && this.#openClientMenu(event))) return;
    const vm = this.surface.model();
    const at = { ...point(event), radius: 0, byPointer: true };
    const script = clickScript(item, vm);
    const region = event.target instanceof SVGElement &&
      event.target.closest("[data-region]")?.getAttribute("data-region");
    const isAgain = item !== null && isSame(item.selection, vm?.selection ?? null);
    // The click that closes a card does nothing else, unless it is on another server.
    if (closesMenu && (item?.selection.kind !== "server" || isAgain)) this.send({ type: "select", selection: null });
    else if (script) {
      // The next key would otherwise show a focus ring on the link.
      if (document.activeElement instanceof SVGElement) document.activeElement.blur();
      this.surface.offer("");
      this.surface.act(script, at);
    } else if (item) this.#openMenu(item, at);
    else if (region && vm?.role === "control") this.send({ type: "menu", target: { kind: "region", id: region }, at });
    else this.send({ type: "select", selection: null });
  }

  /** @param {MouseEvent} event */
  #contextMenu(event) {
    const item = this.#itemAt(event);
    if (this.#openClientMenu(event) || !item) return;
    event.preventDefault();
    clearTimeout(this.#longPress);
    if (!this.#press?.isUsed) this.#openMenu(item, point(event), true);
  }

  /**
   * Jump to the next event of the double-clicked item, unless the first click has acted on it.
   * @param {MouseEvent} event
   */
  #toNextEvent(event) {
    const item = itemByShortcut(event.target);
    const vm = this.surface.model();
    if (!item || !vm || clickScript(item, vm)) return;
    const next = vm.steps.find((step) => step.position > vm.position && concerns(item.selection, step));
    this.send(next ? { type: "seek", position: next.position } : { type: "step", by: 1 });
  }

  /** @param {PointerEvent|null} event */
  #hover(event) {
    if (this.#isDragging) return;
    const vm = this.surface.model();
    const item = event && this.#itemAt(event);
    const script = clickScript(item, vm);
    this.surface.offer(
      script,
      event && item && script ? nearestOnSegment(this.#inDrawing(point(event)), ...endsOf(item)) : undefined,
    );
    const [selection, before] = [item?.selection ?? null, vm?.hover ?? null];
    if (selection ? !isSame(selection, before) : before !== null) this.send({ type: "hover", selection });
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (["Enter", " "].includes(event.key) && this.#openClientMenu(event)) return event.stopPropagation();
    const next = neighbour(this.drawing, event.key);
    if (next) {
      event.preventDefault();
      const hit = /** @type {SVGElement|null} */ (next.querySelector("[role=button]"));
      hit?.focus();
    }
    // Enter opens the menu of the selection, so select what Tab has focused.
    const item = itemByShortcut(
      next ?? (event.key === "Enter" && !this.surface.model()?.selection ? event.target : null),
    );
    if (item) this.send({ type: "select", selection: item.selection });
  }
}
