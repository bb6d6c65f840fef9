// The worker for a student's code. It runs in a sandboxed frame, so it has no network, cookies or storage.

/** @import { Files } from "../download.js" */

import { el } from "../../page/elements.js";
import { DOWNLOADED, downloadPython } from "../download.js";
import { Python } from "../python.js";

/** The silence after which the worker counts as stuck. It sends a heartbeat at least every second. */
const SILENCE_S = 10;

/** The worker's script and Python, which a restart reuses. @type {Promise<[string, Files]>|null} */
let downloaded = null;
/** @type {(percent: number) => void} */
let onProgress = () => {};

export class Sandbox extends Python {
  #frame;
  #abort = new AbortController();
  #silent_s = 0;
  #timer;

  /**
   * @param {string} folder the URL of the site's Python
   * @param {() => void} onStuck
   */
  constructor(folder, onStuck) {
    const frame = el("iframe", { sandbox: "allow-scripts", src: `${folder}sandbox.html`, hidden: true });
    const post = (/** @type {object} */ message) => frame.contentWindow?.postMessage(message, "*");
    const fetchScript = async () => await (await fetch(`${folder}worker.js`)).text();
    downloaded ??= Promise.all([fetchScript(), downloadPython(folder, (percent) => onProgress(percent))]);
    const started = Promise.all([downloaded, new Promise((resolve) => frame.addEventListener("load", resolve))])
      .then(([[script, files]]) => post({ type: "start", script, files }));
    super((message) => void started.then(() => post(message), () => {}));
    started.catch((error) => this.receive({ type: "failed", says: String(error) }));
    onProgress = (percent) => this.receive({ type: "loading", percent });
    addEventListener("message", ({ source, data }) => {
      if (source !== frame.contentWindow) return;
      this.#silent_s = 0;
      // The files are here already, so the worker does not begin at 0.
      this.receive(data.type === "loading" ? { ...data, percent: Math.max(data.percent, DOWNLOADED) } : data);
    }, { signal: this.#abort.signal });
    // Count seconds instead of reading a clock, which also runs while the computer sleeps.
    this.#timer = setInterval(() => this.isReady && ++this.#silent_s >= SILENCE_S && onStuck(), 1000);
    document.body.append(this.#frame = frame);
  }

  /** End the worker, whatever it is doing. */
  stop() {
    clearInterval(this.#timer);
    this.#abort.abort();
    this.onChange = () => {};
    this.#frame.remove();
  }
}
