// The WebSocket of a room. It reconnects with backoff.

/** @import { BrowserFrame, ServerFrame } from "../generated/frames.js" */
/** @import { Connection } from "../types/view.js" */

import { KNOWN, NUMBERED } from "../generated/frames.js";
import { Backoff } from "../page/backoff.js";
import { WatchedSocket } from "../page/watched_socket.js";

/** Close codes that are not retried: the room no longer exists, or the key is wrong. */
const FINAL = new Set([1008, 4401, 4404, 4410]);
/** The close code for a server restart. */
const RESTARTS = 1012;
/** Maximum random delay after a restart, so that clients do not all reconnect at once. */
const SPREAD_MS = 1000;
/** The longest delay while the server restarts. */
const MAX_RESTART_DELAY_S = 4;
const MAX_PENDING_REQUESTS = 200;

/**
 * @typedef {object} Listeners
 * @property {(frame: ServerFrame) => void} frame
 * @property {(connection: Connection) => void} connection
 * @property {(asked: {request: number, frame: BrowserFrame}) => void} [lost] called for a request that will never get a
 *   reply
 */

export class Socket {
  #socket = new WatchedSocket({ message: (text) => this.#receive(text), close: (code) => this.#closed(code) });
  #backoff = new Backoff(() => this.connect());
  #request = 0;
  #restarting = false;
  /** @type {Map<number, BrowserFrame>} */
  #asked = new Map();
  /**
   * The requests whose replies are dropped, since those may have been on their way.
   * @type {Set<number|null>}
   */
  #cancelled = new Set();

  /**
   * @param {() => string} url called for each attempt, because the URL contains the position to resume from
   * @param {Listeners} listeners
   */
  constructor(url, listeners) {
    this.url = url;
    this.listeners = listeners;
  }

  connect() {
    this.#socket.connect(this.url());
  }

  /** @param {string} text */
  #receive(text) {
    const frame = /** @type {ServerFrame} */ (JSON.parse(text));
    if (!KNOWN.has(frame.type)) throw new TypeError(`a frame of unknown type: ${text.slice(0, 80)}`);
    if ("request" in frame && this.#cancelled.delete(frame.request)) return;
    if (frame.type === "welcome") {
      this.#backoff.reset();
      this.#restarting = false;
      this.listeners.connection({ state: "open", retry_at_ms: null, caught_up: null });
    }
    this.listeners.frame(frame);
    if ("request" in frame && frame.request !== null) this.#asked.delete(frame.request);
  }

  /** @param {number} code */
  #closed(code) {
    for (const [request, frame] of this.#asked) this.listeners.lost?.({ request, frame });
    this.#asked.clear();
    if (FINAL.has(code)) {
      this.#backoff.reset();
      this.listeners.connection({ state: "ended", retry_at_ms: null, caught_up: null });
      return;
    }
    this.#restarting ||= code === RESTARTS;
    const wait_ms = this.#restarting
      ? this.#backoff.schedule(MAX_RESTART_DELAY_S, SPREAD_MS)
      : this.#backoff.schedule();
    this.listeners.connection({
      state: "lost",
      retry_at_ms: Date.now() + wait_ms,
      caught_up: null,
      restarting: this.#restarting,
    });
  }

  retry() {
    if (this.#socket.isClosed) this.#backoff.tryNow();
  }

  /**
   * Return the frame that was sent with a request number, if it has no reply yet.
   * @param {number|null} request
   */
  asked(request) {
    return request === null ? undefined : this.#asked.get(request);
  }

  /**
   * @param {BrowserFrame} frame
   * @returns {number|null} the request number, 0 for an unnumbered frame, or null while disconnected
   */
  send(frame) {
    if (!this.#socket.isOpen) return null;
    if (frame.type === "cancel_request") {
      if (!this.#asked.delete(frame.number)) return 0;
      this.#cancelled.add(frame.number);
    }
    if (!NUMBERED.has(frame.type)) {
      this.#socket.send(frame);
      return 0;
    }
    const request = ++this.#request;
    this.#asked.set(request, frame);
    this.#asked.delete(request - MAX_PENDING_REQUESTS);
    this.#cancelled.delete(request - MAX_PENDING_REQUESTS);
    this.#socket.send({ ...frame, request });
    return request;
  }
}
