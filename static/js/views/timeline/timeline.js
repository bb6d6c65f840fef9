// The timeline: playback controls and lanes, which act as one slider over simulated time. Until it is opened, it is one line that shows
// only the leaders and the faults.

import { scale } from "../../page/projector.js";
import { seconds } from "../../words/numbers.js";
import { t } from "../../words/translate.js";
import { el, setAttribute, setHidden } from "../../page/elements.js";
import { createFold } from "../fold.js";
import { markTargets } from "../pointing.js";
import { emptyLanes, takeStep } from "./lane_model.js";
import { LinearAnimation } from "../stage/message_animation.js";
import { figureStart, isStepFigure, omits } from "../figure/contents.js";
import { Axis } from "./axis.js";
import { BranchLane, Forks } from "./branches.js";
import { createCauseMarks } from "./cause_marks.js";
import { LookAhead } from "./future.js";
import { figureRange } from "./figure_lanes.js";
import { LaneDrawing } from "./lanes.js";
import { createTimingOffer } from "./timing_offer.js";
import { createTransport } from "./transport.js";

/**
 * @import { Send, View, ViewModel } from "../../types/view.js"
 * @import { Lanes } from "./lane_model.js"
 * @import { Waypoint } from "../stage/message_animation.js"
 */

const DRAG_PX = 3;
const SPOKEN_EVERY_MS = 250; // interval between updates of the slider's ARIA value during playback
const HOVER_FREEZE_MS = 2000; // a click is likely for this long after the pointer moves on the timeline
/** Other branches of a lesson are drawn at least up to this time. */
const MIN_LESSON_REACH_US = 10_000_000;

/** @param {number} x */
const shifted = (x) => `translateX(${x.toFixed(1)}px)`;

class Timeline {
  /** @type {ViewModel|null} */
  #vm = null;
  /** @type {Set<string>} */
  #servers = new Set();
  #fold = createFold(() => emptyLanes(this.#servers, this.#vm?.origin), takeStep);
  /** @type {Lanes|null} */
  #lanes = null;
  #axis = new Axis();
  #forks = new Forks();
  #drawing = new LaneDrawing();
  #branches = new BranchLane();
  #transport;
  #causeMarks;
  #timingOffer;
  #playhead = el("span", { class: "playhead" });
  #animation = new LinearAnimation(this.#playhead);
  /** @type {Waypoint[]} */
  #waypoints = [];
  #waypointsVersion = -1;
  #lookAhead = new LookAhead();
  #slider = el("div", { class: "lanes", role: "slider", tabindex: 0, "aria-label": t("Time"), "aria-valuemin": 0 });
  /** @type {{x: number, position: number|null, branch: string|null, moved: boolean}|null} */
  #press = null;
  #drawn = "";
  #textPx = 0;
  #spoken = 0;
  #zoomedTo = "null";
  #pointerMoved_ms = -HOVER_FREEZE_MS;
  /**
   * @param {HTMLElement} root
   * @param {Send} send
   */
  constructor(root, send) {
    this.send = send;
    this.#transport = createTransport(send);
    this.#causeMarks = createCauseMarks(send);
    this.#slider.append(...this.#drawing.nodes, this.#branches.node, this.#playhead, this.#causeMarks.node);
    const { start, end } = this.#transport;
    this.#timingOffer = createTimingOffer(root, send);
    root.prepend(start, this.#slider, end);
    this.#listen();
    new ResizeObserver(() => this.#resize()).observe(this.#drawing.ruler.track);
  }

  #listen() {
    const slider = this.#slider;
    slider.addEventListener("pointerdown", (event) => this.#pressed(event));
    slider.addEventListener("pointermove", (event) => {
      this.#pointerMoved_ms = performance.now();
      this.#dragged(event);
    });
    slider.addEventListener("pointerleave", () => {
      this.#pointerMoved_ms = -HOVER_FREEZE_MS;
    });
    slider.addEventListener("pointerup", (event) => this.#released(event));
    slider.addEventListener("pointercancel", () => {
      this.#press = null;
    });
    slider.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    slider.addEventListener("dblclick", () => {
      this.#axis.showWhole();
      this.#draw();
    });
    slider.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /** @param {ViewModel} vm */
  update(vm) {
    this.#vm = vm;
    for (const id of Object.keys(vm.state?.servers ?? {})) this.#servers.add(id);
    this.#lanes = this.#fold.sync(`${vm.branch} ${vm.origin?.position}`, vm.steps);
    this.#forks.learn(vm);
    this.#transport.update(vm, this.#forks);
    const now = performance.now();
    const start_us = vm.recorded?.imported ? vm.origin?.time_us : 0;
    if (vm.recorded?.imported?.failed || start_us) this.#axis.fit(this.#furthest(vm), start_us);
    else if (vm.recorded && isStepFigure(vm)) this.#axis.fit(vm.time_us);
    // Freeze the axis while the user is pointing at it, so that click targets do not move.
    else if (now - this.#pointerMoved_ms >= HOVER_FREEZE_MS) {
      this.#axis.grow(this.#furthest(vm), vm.live, vm.playing && !vm.calm, now, vm.edge.time_us);
    }
    this.#zoomToFigure(vm, this.#lanes);
    this.#draw();
    markTargets(this.#slider, vm);
  }

  /**
   * Zoom in once for a figure about elections, and out again when it is left.
   * @param {ViewModel} vm
   * @param {import("./lane_model.js").Lanes} lanes
   */
  #zoomToFigure(vm, { candidacies }) {
    const start = omits(vm, /^(leadership|candidates)$/) ? null : figureStart(vm);
    const range = start && figureRange(candidacies, start.time_us, vm.time_us);
    if (String(range) === this.#zoomedTo) return;
    this.#zoomedTo = String(range);
    if (range) this.#axis.show(...range);
    else this.#axis.showWhole();
  }

  /**
   * Return the latest time that a visible branch has reached. A search's run shares nothing with the others, so it gets
   * the whole width. In a lesson, a long abandoned branch is cut off, or it would leave the current one a sliver.
   * @param {ViewModel} vm
   */
  #furthest(vm) {
    const isAlone = !vm.compare && (vm.layout?.folded.includes("timeline") || vm.search?.branch === vm.branch);
    const times = (isAlone ? [] : vm.branches).map(({ time_us }) => time_us);
    const limit_us = vm.lesson && !vm.compare ? Math.max(2 * vm.edge.time_us, MIN_LESSON_REACH_US) : Infinity;
    return Math.max(vm.edge.time_us, Math.min(Math.max(0, ...times), limit_us));
  }

  #resize() {
    this.#textPx = Number.parseFloat(getComputedStyle(this.#slider).getPropertyValue("--fs-micro"));
    this.#axis.resize(this.#drawing.ruler.track.clientWidth);
    this.#draw();
  }

  #draw() {
    const vm = this.#vm;
    const lanes = this.#lanes;
    if (!vm || !lanes) return;
    const axis = this.#axis;
    const edge_us = vm.live ? Math.min(vm.time_us, vm.edge.time_us) : vm.edge.time_us;
    const edge = axis.x(edge_us);
    const key = `${vm.branch} ${lanes.changes} ${axis.changes}`;
    if (key !== this.#drawn) this.#drawing.draw(axis, lanes, this.#textPx);
    this.#drawn = key;
    const way = vm.rate && !axis.isGrowing ? this.#waypointsAlong(axis) : null;
    const ahead = vm.live ? way : null;
    const reach = ahead ? this.#lookAhead.beyond(key, axis, edge_us, vm.rate ?? 0) : Math.min(edge, axis.width);
    // Other branches may extend past this branch's live edge.
    const alone = vm.branches.length === 1;
    this.#drawing.stretch(reach, edge);
    this.#branches.draw(axis, vm, this.#forks, Math.round(alone ? reach : edge));
    // A step's figure has nothing of later steps in it, and the outcome of a note's question stays hidden.
    const shown = vm.hidesLater || (vm.figure && !vm.cause && !vm.note) ? axis.x(vm.time_us) : edge;
    if (vm.figure) this.#drawing.drawFigure(axis, lanes, vm.time_us, this.#textPx);
    this.#drawing.future.update(vm, ahead, shown);
    this.#branches.node.classList.toggle("alone", alone);
    setHidden(this.#branches.future.node, !alone);
    this.#branches.future.update(vm, ahead, shown);
    this.#drawPlayhead(vm, axis, way);
    this.#causeMarks.draw(vm, axis, this.#textPx);
    this.#timingOffer.draw(vm, this.#playhead);
    this.#updateAria(vm);
  }

  /**
   * Return the waypoints for following time along the axis. The array is reused until the axis changes.
   * @param {Axis} axis
   */
  #waypointsAlong(axis) {
    if (this.#waypointsVersion !== axis.changes) {
      this.#waypoints = [{ time_us: axis.from_us, transform: shifted(0) }, {
        time_us: axis.to_us,
        transform: shifted(axis.width),
      }];
    }
    this.#waypointsVersion = axis.changes;
    return this.#waypoints;
  }

  /**
   * @param {ViewModel} vm
   * @param {Axis} axis
   * @param {Waypoint[]|null} way
   */
  #drawPlayhead(vm, axis, way) {
    const x = axis.x(vm.time_us);
    const hidden = x < -1 || x > axis.width + 1;
    setHidden(this.#playhead, hidden);
    if (way && !hidden) return this.#animation.play(way, vm);
    this.#animation.stop();
    this.#playhead.style.transform = shifted(x);
  }

  /** @param {ViewModel} vm */
  #updateAria(vm) {
    const now = performance.now();
    if (vm.playing && now - this.#spoken < SPOKEN_EVERY_MS) return;
    this.#spoken = now;
    setAttribute(this.#slider, "aria-valuemax", seconds(vm.edge.time_us));
    setAttribute(this.#slider, "aria-valuenow", seconds(vm.time_us));
    setAttribute(
      this.#slider,
      "aria-valuetext",
      t("{seconds} seconds, event {position}", { seconds: seconds(vm.time_us), position: vm.position }),
    );
  }

  /** @param {MouseEvent} event */
  #x(event) {
    return (event.clientX - this.#drawing.ruler.track.getBoundingClientRect().left) / scale();
  }

  /** @param {PointerEvent} event */
  #pressed(event) {
    if (event.button !== 0) return;
    const target = /** @type {Element} */ (event.target);
    const mark = target.closest("[data-position]")?.getAttribute("data-position") ?? null;
    const branch = target.closest("[data-branch]")?.getAttribute("data-branch") ?? null;
    this.#press = { x: event.clientX, position: mark === null ? null : Number(mark), branch, moved: false };
    this.#slider.setPointerCapture(event.pointerId);
    if (mark === null && branch === null) this.#scrub(event);
  }

  /** @param {PointerEvent} event */
  #dragged(event) {
    const press = this.#press;
    if (!press) return;
    if (Math.abs(event.clientX - press.x) > DRAG_PX) press.moved = true;
    if (press.moved) this.#scrub(event);
  }

  /**
   * Handle a pointer release. Clicking a mark without dragging selects its event.
   * @param {PointerEvent} event
   */
  #released(event) {
    const press = this.#press;
    this.#press = null;
    this.#slider.releasePointerCapture(event.pointerId);
    if (!press || press.moved) return;
    if (press.position !== null) {
      this.send({ type: "seek", position: press.position });
      this.send({ type: "select", selection: { kind: "event", id: String(press.position), position: press.position } });
    } else if (press.branch !== null && press.branch !== this.#vm?.branch) {
      this.send({ type: "branch", branch: press.branch });
    } else if (press.branch !== null) this.#scrub(event);
  }

  /** @param {PointerEvent} event */
  #scrub(event) {
    const edge = this.#vm?.edge.time_us ?? 0;
    const time = Math.round(Math.max(0, Math.min(edge, this.#axis.time(this.#x(event)))));
    this.send({ type: "seek_time", time_us: time });
  }

  /** @param {WheelEvent} event */
  #wheel(event) {
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1;
    if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      this.#axis.pan((event.deltaX || event.deltaY) * unit);
    } else this.#axis.zoom(this.#x(event), event.deltaY * unit);
    this.#draw();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const by = event.key === "ArrowLeft" || event.key === "PageDown" ? -1 : 1;
    if (event.key === "ArrowLeft" || event.key === "ArrowRight") {
      this.send({ type: event.shiftKey ? "interesting" : "step", by });
    } else if (event.key === "PageUp" || event.key === "PageDown") this.send({ type: "interesting", by });
    else if (event.key === "Home") this.send({ type: "seek", position: 0 });
    else if (event.key === "End") this.send({ type: "live" });
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
}

/**
 * @param {HTMLElement} root
 * @param {Send} send
 * @returns {View}
 */
export function createTimeline(root, send) {
  return new Timeline(root, send);
}
