// A WebSocket to the worker, with the members that page/watched_socket.js uses.
//
// While Python loads, a recording can answer instead. Python then repeats the recorded requests in a real room, and the
// connection continues from there.

/** @import { Python } from "./python.js" */
/** @import { Frame, Recording } from "./recorded_room.js" */

import { RecordedRoom } from "./recorded_room.js";

const HEARTBEAT = '{"type":"heartbeat"}';
const HEARTBEAT_MS = 4000;
const ABNORMAL = 1006;
/** The read-only requests. A recording continues while they wait for Python. */
const READING = new Set(["explain", "find_decision", "preview", "diagnose", "cancel_request", "seek", "resume"]);
const EARLIER = "earlier_answers";

export class WorkerSocket {
  static OPEN = 1;
  readyState = WorkerSocket.OPEN;
  /** @type {((event: {data: string}) => void)|null} */
  onmessage = null;
  /** @type {((event: {code: number}) => void)|null} */
  onclose = null;
  /**
   * The recording, until the real room has taken over.
   * @type {RecordedRoom|null}
   */
  #recorded = null;
  /**
   * The frames that wait for the real room.
   * @type {Frame[]}
   */
  #held = [];
  #python;
  #url;
  /** The ID of the call to Python, once it is made. */
  #id = "";
  // Python sends no heartbeats while it loads or works on a long job, but the connection cannot be lost.
  #timer = setInterval(() => this.onmessage?.({ data: HEARTBEAT }), HEARTBEAT_MS);
  #onPageHide = () => this.close();

  /**
   * @param {Python} python
   * @param {string} url from the application's root
   * @param {Recording} [recording]
   */
  constructor(python, url, recording) {
    this.#python = python;
    this.#url = url;
    addEventListener("pagehide", this.#onPageHide);
    if (!recording) {
      this.#connect();
      return;
    }
    const deliver = (/** @type {Frame} */ frame) => this.onmessage?.({ data: JSON.stringify(frame) });
    const recorded = this.#recorded = new RecordedRoom(recording.exchanges, deliver, () => this.#waitForPython());
    queueMicrotask(() => {
      recording.frames.forEach((frame) => recorded.emit(frame));
      python.whenStarted(() => this.#connect());
    });
  }

  /** @param {string} text */
  send(text) {
    // A page expects no answer before `send` has returned.
    if (this.#recorded) queueMicrotask(() => this.#answer(JSON.parse(text)));
    else this.#python.post({ type: "send", id: this.#id, text });
  }

  close() {
    // A shared worker outlives the page, and keeps what was played for a reload or the next page.
    if (this.#recorded?.played.length) this.#connect();
    this.readyState = 3;
    clearInterval(this.#timer);
    removeEventListener("pagehide", this.#onPageHide);
    this.#python.forget(this.#id);
    this.#python.post({ type: "close", id: this.#id });
  }

  /** @param {Frame} frame */
  #answer(frame) {
    if (!this.#recorded) return this.send(JSON.stringify(frame));
    const isBlocked = this.#id !== "" || this.#held.some(({ type }) => !READING.has(type) && type !== EARLIER);
    // This frame has no reply, and matters only for answers, which no recording has.
    if (frame.type === EARLIER) return void this.#held.push(frame);
    if (!isBlocked && this.#recorded.answer(frame)) return;
    if (READING.has(frame.type)) this.#python.wait();
    else if (!isBlocked) this.#waitForPython();
    this.#held.push(frame);
  }

  #waitForPython() {
    this.#holdPlayback();
    this.#recorded?.pause();
    this.#python.wait();
  }

  /** Have the real room play on if the recording does, because it takes over paused. */
  #holdPlayback() {
    const { playing, speed, auto } = this.#recorded?.pace ?? {};
    if (playing) this.#held.push({ type: "play", speed, auto, pauses: true });
  }

  #connect() {
    if (this.#id || this.readyState !== WorkerSocket.OPEN) return;
    const [path, query] = this.#url.split("?");
    const fields = new URLSearchParams(query);
    this.#recorded?.stop();
    this.#holdPlayback();
    for (const [name, value] of Object.entries(this.#recorded?.edge ?? {})) fields.set(name, String(value));
    const played = this.#recorded?.played.map(({ frame, time_us }) => [JSON.stringify(frame), time_us]) ?? [];
    this.#id = this.#python.call(
      { type: "connect", url: `${path}?${fields}`, played },
      (reply) => this.#receive(reply),
    );
  }

  /** @param {{type: string, text: string, code?: number}} reply */
  #receive({ type, text, code = ABNORMAL }) {
    if (type !== "text") {
      this.close();
      this.onclose?.({ code });
    } else if (this.#recorded && JSON.parse(text).type === "welcome") {
      // The page has had its welcome. A second one would move its playhead.
      this.#recorded = null;
      this.#held.splice(0).forEach((frame) => this.send(JSON.stringify(frame)));
    } else this.onmessage?.({ data: text });
  }
}
