// Moves the strip's handle with the pointer and the keys.

/** @import { Timing as Sweep } from "../../generated/frames.js" */
/** @import { Move, Timing } from "../../state/timing.js" */
/** @import { Send } from "../../types/view.js" */

import { bandAt, rowOf } from "../../state/timing.js";
import { createScale } from "./scale.js";

const DRAG_PX = 4;

/**
 * Return the move to which a key leads: by event with the arrows, and by band with Page Up and Page Down.
 * @param {string} key
 * @param {Sweep} sweep
 * @param {Move} move
 * @returns {Move|null}
 */
export function moveForKey(key, sweep, move) {
  const { moments, bands } = rowOf(sweep, move);
  const now_us = move.time_us ?? sweep.time_us;
  const band = bands.findLastIndex(({ start_us }) => start_us <= now_us);
  if (key === "ArrowUp" || key === "ArrowDown") {
    return { ...move, with_raft: key === "ArrowDown" && sweep.rows.length > 1 };
  }
  /** @type {Record<string, number|undefined>} */
  const times = {
    ArrowLeft: moments.findLast((each) => each < now_us),
    ArrowRight: moments.find((each) => each > now_us),
    PageUp: bands[band - 1]?.middle_us,
    PageDown: bands[band + 1]?.middle_us,
    Home: moments[0],
    End: moments.at(-1),
  };
  return key in times ? { ...move, time_us: times[key] ?? now_us } : null;
}

/**
 * Return the listeners for the strip's track and for its handle.
 * @param {() => Timing|null|undefined} current
 * @param {Send} send
 */
export function createGestures(current, send) {
  /**
   * The scale stays as it was at the press, although more bands may arrive.
   * @type {{x: number, with_raft: boolean, sweep: Sweep, isDrag: boolean, isOnHandle: boolean}|null}
   */
  let press = null;

  /** @param {PointerEvent} event */
  function moveAt({ clientX, currentTarget }) {
    const { sweep, with_raft } = /** @type {NonNullable<typeof press>} */ (press);
    const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    return { time_us: createScale(sweep.rows).timeAt((clientX - left) / width), with_raft };
  }

  return {
    /** The bands to draw during a press, which must not move under the pointer. */
    get pressedSweep() {
      return press?.sweep;
    },

    /** @param {PointerEvent} event */
    down(event) {
      const { sweep, move } = current() ?? {};
      const [target, track] = /** @type {HTMLElement[]} */ ([event.target, event.currentTarget]);
      if (event.button !== 0 || !sweep || !move) return;
      const row = target.closest("[data-row]")?.getAttribute("data-row");
      const isOnHandle = target.closest(".timing-handle") !== null;
      press = { x: event.clientX, with_raft: row ? row === "raft" : move.with_raft, sweep, isDrag: false, isOnHandle };
      track.setPointerCapture(event.pointerId);
    },

    /** @param {PointerEvent} event */
    move(event) {
      if (!press) return;
      press.isDrag ||= Math.abs(event.clientX - press.x) > DRAG_PX;
      if (press.isDrag) send({ type: "move_action", move: moveAt(event) });
    },

    /** @param {PointerEvent} event */
    up(event) {
      if (!press) return;
      const [move, { sweep, isDrag, isOnHandle }] = [moveAt(event), press];
      press = null;
      /** @type {HTMLElement} */ (/** @type {Element} */ (event.currentTarget).querySelector("[role=slider]")).focus();
      if (isOnHandle && !isDrag) return;
      const band = isDrag || current()?.isPredicting ? undefined : bandAt(rowOf(sweep, move), move.time_us);
      send({ type: "move_action", move: { ...move, time_us: band?.middle_us ?? move.time_us }, keeps: true });
    },

    cancel: () => void (press = null),

    /** @param {KeyboardEvent} event */
    key(event) {
      const { sweep, move, isPredicting } = current() ?? {};
      if (!sweep || !move || event.ctrlKey || event.altKey || event.metaKey) return;
      // Going by band would show where the bands are.
      const next = isPredicting && event.key.startsWith("Page") ? move : moveForKey(event.key, sweep, move);
      if (next) send({ type: "move_action", move: next });
      else if (event.key !== "Enter") return;
      else send(isPredicting ? { type: "reveal_bands" } : { type: "move_action", move, keeps: true });
      event.preventDefault();
      event.stopPropagation();
    },
  };
}
