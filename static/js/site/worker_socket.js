// A WebSocket to the worker, with the members that page/watched_socket.js uses.

/** @import { Python } from "./python.js" */

const HEARTBEAT = '{"type":"heartbeat"}';
const HEARTBEAT_MS = 4000;
const ABNORMAL = 1006;

export class WorkerSocket {
  static OPEN = 1;
  readyState = WorkerSocket.OPEN;
  /** @type {((event: {data: string}) => void)|null} */
  onmessage = null;
  /** @type {((event: {code: number}) => void)|null} */
  onclose = null;
  /** The texts that wait until the room has sent the frames that were played from a recording. @type {string[]} */
  #held = [];
  #toSkip;
  #python;
  #id;
  // Python sends no heartbeats while it loads or works on a long job, but the connection cannot be lost.
  #timer = setInterval(() => this.onmessage?.({ data: HEARTBEAT }), HEARTBEAT_MS);
  #onPageHide = () => this.close();

  /**
   * @param {Python} python
   * @param {string} url from the application's root
   * @param {string[]} opening the room's first frames, which are delivered at once
   */
  constructor(python, url, opening) {
    this.#python = python;
    this.#toSkip = opening.length;
    this.#id = python.call({ type: "connect", url }, (reply) => this.#receive(reply));
    queueMicrotask(() => opening.forEach((data) => this.onmessage?.({ data })));
    addEventListener("pagehide", this.#onPageHide);
  }

  /** @param {string} text */
  send(text) {
    if (this.#toSkip > 0) this.#held.push(text);
    else this.#python.post({ type: "send", id: this.#id, text });
  }

  close() {
    this.readyState = 3;
    clearInterval(this.#timer);
    removeEventListener("pagehide", this.#onPageHide);
    this.#python.forget(this.#id);
    this.#python.post({ type: "close", id: this.#id });
  }

  /** @param {{type: string, text: string, code?: number}} reply */
  #receive({ type, text, code = ABNORMAL }) {
    if (type !== "text") {
      this.close();
      this.onclose?.({ code });
    } else if (this.#toSkip === 0) this.onmessage?.({ data: text });
    else if (--this.#toSkip === 0) this.#held.splice(0).forEach((held) => this.send(held));
  }
}
