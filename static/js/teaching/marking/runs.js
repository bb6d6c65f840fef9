// The frames that show students' runs. Those of the neighboring students load out of sight, so that moving on is instant.

import { at } from "../../page/base.js";
import { html, mount } from "../../page/html.js";
import { t } from "../../words/translate.js";

/** @typedef {{position: number|null, note?: string}} Moment an event, or with null the last one, and a note on it */
/** @typedef {{open: (recording: string) => (moment: Moment) => void}} RunControls */
/** @typedef {{frame: HTMLElement, moment: Moment, seek?: (moment: Moment) => void}} FramedRun */

export class RunFrames {
  node = mount(html`<div class="marking-run"></div>`);
  /** @type {Map<string, FramedRun>} */
  #runs = new Map();
  #shown = "";
  #onKey;

  /** @param {(event: KeyboardEvent) => void} onKey sees the keys that are pressed in a frame, before the lab does */
  constructor(onKey) {
    this.#onKey = onKey;
  }

  /**
   * Load a student's run, unless it's loaded.
   * @param {{id: string, name: string}} student
   * @param {string} recording
   * @param {Moment} moment
   */
  load({ id, name }, recording, moment) {
    if (this.#runs.has(id)) return;
    const onReady = (/** @type {CustomEvent<RunControls>} */ { detail, target }) => {
      /** @type {HTMLIFrameElement} */ (target).contentWindow?.addEventListener("keydown", this.#onKey, true);
      run.seek = detail.open(recording);
      run.seek(run.moment);
      run.frame.dataset.ready = "";
    };
    const frame = html`
      <iframe title="${t("{name}'s run", { name })}" src="${at("/marked-run")}" ?inert="${id !== this.#shown}"
        @ready="${onReady}"></iframe>
    `;
    /** @type {FramedRun} */
    const run = { frame: mount(frame, this.node), moment };
    this.#runs.set(id, run);
  }

  /**
   * Show a student's run once it's loaded, and close all others but some.
   * @param {string} id
   * @param {string[]} kept
   */
  show(id, kept) {
    this.#shown = id;
    for (const [other, { frame }] of this.#runs) {
      frame.inert = other !== id;
      if (other === id || kept.includes(other)) continue;
      frame.remove();
      this.#runs.delete(other);
    }
  }

  /** @param {Moment} moment of the run on the screen */
  goTo(moment) {
    const run = this.#runs.get(this.#shown);
    if (run) run.moment = moment;
    run?.seek?.(moment);
  }
}
