// The SVG elements and the movement of one message on the stage.

/** @import { Message } from "../../generated/state.js" */
/** @import { Way } from "./ways.js" */
/** @import { Waypoint, ClockReading } from "./message_animation.js" */

import { flightPoint } from "./ways.js";
import { svg } from "../../page/elements.js";
import { LinearAnimation } from "./message_animation.js";
import { isRoutine } from "./motion.js";

/** The off-screen transform for a message that has not been sent yet or has arrived. */
const OFF_SCREEN = "translate(-9999px,0px)";

/** @param {{x: number, y: number}} at */
export const translateTo = ({ x, y }) => `translate(${x.toFixed(1)}px,${y.toFixed(1)}px)`;

/**
 * Return the waypoints of a message's animation, which keep it off screen before departure and after arrival. The first
 * waypoint is never in the future, because browsers only accelerate animations that have started.
 * @param {Message} message
 * @param {Way} way
 * @param {number} until_us
 * @param {number} now_us
 * @returns {Waypoint[]}
 */
function waypointsOf({ sent_at_us, deliver_at_us }, way, until_us, now_us) {
  const flight_us = Math.max(1, (deliver_at_us ?? 0) - sent_at_us);
  const end_us = Math.max(sent_at_us + 2, Math.min(until_us, sent_at_us + flight_us));
  const end = translateTo(flightPoint(way, Math.min(1, (end_us - sent_at_us) / flight_us)));
  const course = [
    { time_us: Math.min(now_us, sent_at_us) - 1, transform: OFF_SCREEN },
    { time_us: sent_at_us - 1, transform: OFF_SCREEN },
    { time_us: sent_at_us, transform: translateTo(flightPoint(way, 0)) },
    { time_us: end_us, transform: end },
  ];
  if (until_us === Infinity) return course;
  // A message that is queued at its receiver stays visible there.
  const gone_us = Math.max(end_us + 1, until_us);
  return [...course, { time_us: gone_us - 1, transform: end }, { time_us: gone_us, transform: OFF_SCREEN }];
}

export class MessageSprite {
  /** The click target, which also carries the accessible label. */
  hit = svg("circle", { class: "hit", r: 24, role: "button", tabindex: -1 });
  art = svg("g");
  node = svg("g", {}, this.hit, this.art);
  look = "";
  /**
   * The waypoints of the running animation; empty if there is none.
   * @type {Waypoint[]}
   */
  waypoints = [];
  /** @type {{message: Message|null, way: Way|null, until_us: number}} */
  #planned = { message: null, way: null, until_us: 0 };
  #animation = new LinearAnimation(this.node);

  /** @param {Message} message */
  constructor(message) {
    this.message = message;
  }

  /**
   * @param {Message} message
   * @param {string} name
   */
  setMessage(message, name) {
    this.message = message;
    if (message.id >= 0) this.node.dataset.message = String(message.id);
    Object.assign(this.node.dataset, { from: message.from, to: message.to });
    this.node.toggleAttribute("data-routine", isRoutine(message));
    this.hit.setAttribute("aria-label", name);
  }

  /**
   * Keep a finished sprite off screen for reuse by a similar message.
   * @param {number} time_us
   * @returns {boolean} whether it can be reused
   */
  park(time_us) {
    // A focused sprite must be removed instead, so that focus moves to the receiver.
    if (
      this.waypoints.length === 0 || this.#planned.until_us >= time_us || this.node.contains(document.activeElement)
    ) return false;
    delete this.node.dataset.message;
    this.hit.removeAttribute("aria-label");
    return true;
  }

  /** @param {{x: number, y: number}} at */
  move(at) {
    this.#animation.stop();
    this.waypoints = [];
    this.node.style.transform = translateTo(at);
  }

  /**
   * Start a browser animation that moves the message along `way` and hides it at `until_us`.
   * @param {Way} way
   * @param {number} until_us
   * @param {ClockReading} moment
   */
  animate(way, until_us, moment) {
    const { message } = this;
    const planned = this.#planned;
    if (
      this.waypoints.length === 0 || planned.message !== message || planned.way !== way || planned.until_us !== until_us
    ) {
      this.#planned = { message, way, until_us };
      this.waypoints = waypointsOf(message, way, until_us, moment.time_us);
    }
    this.#animation.play(this.waypoints, moment);
  }

  rest() {
    this.#animation.rest();
  }

  remove() {
    this.#animation.stop();
    this.node.remove();
  }
}
