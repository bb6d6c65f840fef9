// The real lab in a frame of the editor.

/** @import { Seat } from "../../room/session.js" */
/** @import { Send, ViewModel } from "../../types/view.js" */

import { html, keyed, mount, render } from "../../page/html.js";
import { coursePath } from "../courses/page.js";
import { at } from "../../page/base.js";
import { windowIs } from "../../page/window.js";
import { releaseRoom, seatIn } from "../../room/session.js";

/** A narrower frame is scaled down, so that the author sees the lab's wide layout. On a phone, that would be too small. */
const LAB_WIDTH = 1080;

export class LabFrame {
  node = mount(html`<div class="editor-frame"></div>`);
  /**
   * The source of the room, which is only replaced when that changes.
   * @type {string|null}
   */
  source = null;
  /**
   * The view model that the lab drew last.
   * @type {ViewModel|null}
   */
  vm = null;
  #onDraw;
  #title;
  #restart;
  /** @type {Seat|null} */
  #opened = null;
  #openings = 0;

  /**
   * @param {string} title
   * @param {() => unknown} restart called when the author starts over inside the lab
   * @param {() => void} [onDraw] called when `vm` has changed
   */
  constructor(title, restart, onDraw) {
    this.#onDraw = onDraw;
    this.#restart = restart;
    this.#title = title;
    new ResizeObserver(([{ contentRect: { width } }]) =>
      this.node.style.setProperty("--scale", String(windowIs("narrow") ? 1 : Math.min(1, width / LAB_WIDTH)))
    ).observe(this.node);
    for (const type of ["pointermove", "pointerdown"]) {
      this.node.addEventListener(type, () => this.#frame?.removeAttribute("inert"));
    }
    addEventListener("focusout", () => this.#frame?.removeAttribute("inert"));
    addEventListener("pagehide", () => this.#release());
  }

  get #frame() {
    return this.node.querySelector("iframe");
  }

  /** The room on show. It changes if the author sets up another cluster in the lab. */
  get seat() {
    try {
      return seatIn(this.#frame?.contentWindow?.location.hash ?? "");
    } catch {
      // The frame shows the browser's own error page.
      return null;
    }
  }

  /**
   * Replace the room with a new one.
   * @param {string} source
   * @param {() => Promise<Seat>} open
   * @param {string} [step] the ID of the lesson step to show
   */
  async show(source, open, step) {
    const own = ++this.#openings;
    const seat = await open();
    if (own !== this.#openings) return releaseRoom(seat);
    this.#release();
    this.source = source;
    this.#opened = seat;
    // A lab that is loading takes the focus, unless it is inert.
    const inert = document.activeElement?.matches("input, textarea, select");
    const src = at(`${coursePath}/lab#${new URLSearchParams({ room: seat.room, key: seat.key })}`);
    const onLoad = () => this.#frame?.contentDocument?.addEventListener("click", keepInLab);
    const onDraw = (/** @type {CustomEvent<{vm: ViewModel, send: Send}>} */ { detail: { vm, send } }) => {
      const isFirst = this.vm === null;
      this.vm = vm.lessonStep ? vm : null;
      if (step && isFirst && this.vm) send({ type: "read", step, turned: false });
      this.#onDraw?.();
    };
    const frame = html`
      <iframe title="${this.#title}" ?inert="${inert}" src="${src}" @restart="${this.#restart}" @load="${onLoad}"
        @draw="${onDraw}"></iframe>
    `;
    render(keyed(own, frame), this.node);
  }

  close() {
    this.#release();
    this.source = null;
    render(null, this.node);
  }

  #release() {
    const seat = this.seat ?? this.#opened;
    this.#opened = this.vm = null;
    if (seat) releaseRoom(seat);
  }
}

/**
 * Ignore links to other pages, which refuse to be framed.
 * @param {MouseEvent} event
 */
function keepInLab(event) {
  if (
    /** @type {Element} */ (event.target).closest(
      `a[href]:not([download], [target], [href^='#'], [href^='${at("/api/")}'])`,
    )
  ) event.preventDefault();
}
