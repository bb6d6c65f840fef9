// The WebSocket of a lecture. It receives lecture frames and sends the presenter's view.

/** @import { LectureFrame, Looked } from "../../generated/lecture_frames.js" */

import { Backoff } from "../../page/backoff.js";
import { at } from "../../page/base.js";
import { WatchedSocket } from "../../page/watched_socket.js";
import { setClock } from "../../page/server_clock.js";
import { KNOWN } from "../../generated/lecture_frames.js";

/** Close codes that are not retried: the user is not a member, or the lecture no longer exists. */
const FINAL = new Set([1008, 4401, 4404, 4410]);

/**
 * @typedef {object} Listeners
 * @property {(frame: LectureFrame) => void} frame
 * @property {(state: "open"|"lost"|"ended", code: number) => void} line
 */

export class LectureSocket {
  #socket = new WatchedSocket({ message: (text) => this.#receive(text), close: (code) => this.#closed(code) });
  #backoff = new Backoff(() => this.connect());
  #isOver = false;

  /**
   * @param {string} id
   * @param {Listeners} listeners
   */
  constructor(id, listeners) {
    this.id = id;
    this.listeners = listeners;
  }

  connect() {
    const scheme = location.protocol === "https:" ? "wss" : "ws";
    this.#socket.connect(`${scheme}://${location.host}${at(`/ws/classes/${encodeURIComponent(this.id)}`)}`);
  }

  /** @param {string} text */
  #receive(text) {
    const frame = /** @type {LectureFrame} */ (JSON.parse(text));
    // Fatal errors are followed by a close, and a rejected view update can be ignored.
    if (/** @type {{type: string}} */ (frame).type === "error") return;
    if (!KNOWN.has(frame.type)) throw new TypeError(`a frame of unknown type: ${text.slice(0, 80)}`);
    if (frame.type === "class") {
      this.#backoff.reset();
      setClock(frame.now_ms);
      this.listeners.line("open", 0);
    }
    // Reconnect if the server is only restarting.
    if (frame.type === "over") this.#isOver = frame.code !== "stopping";
    this.listeners.frame(frame);
  }

  /** @param {number} code */
  #closed(code) {
    const hasEnded = this.#isOver || FINAL.has(code);
    if (hasEnded) this.#backoff.reset();
    else this.#backoff.schedule();
    this.listeners.line(hasEnded ? "ended" : "lost", code);
  }

  /**
   * @param {Looked} view
   * @param {string} room the room that the view is of
   */
  show(view, room) {
    if (this.#socket.isOpen) this.#socket.send({ type: "view", ...view, room });
  }
}
