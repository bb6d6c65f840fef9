// The controls of a chapter's figures: Play, the slider and the switch. A figure rests on its picture, and gets a live
// frame only when the reader asks. The page has at most one such frame.

import { button } from "../page/buttons.js";
import { html, live, render } from "../page/html.js";
import { t, tc } from "../words/translate.js";
import { openFrame } from "./page_pictures.js";

/** @import { StepPlayer } from "./step_player.js" */

/** The slider's range until the frame has said how long the step is. */
const UNKNOWN_LENGTH = 100;

/**
 * The clip that has the live frame.
 * @type {Clip|null}
 */
let active = null;

/**
 * @param {Element} root
 * @param {string} selector
 */
const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));

/** A picture with the controls that play the step before it. */
class Clip {
  #root;
  #screen;
  /** @type {HTMLElement|null} */
  #frame = null;
  /** @type {StepPlayer|null} */
  #player = null;
  /** What the controls show. While the frame loads, this is what the reader has asked for. */
  #state = { value: UNKNOWN_LENGTH, length: UNKNOWN_LENGTH, isPlaying: false };
  #hasFailed = false;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.#root = root;
    this.#screen = find(root, ".clip-screen");
    new ResizeObserver(() => this.#fitFrame()).observe(this.#screen);
    new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || this.#pause()).observe(root);
    this.#draw();
  }

  /** Remove the frame, and rest on the picture. */
  close() {
    this.#player?.pause();
    this.#frame?.remove();
    this.#frame = this.#player = null;
    this.#update({ value: this.#state.length, isPlaying: false });
  }

  #play() {
    if (this.#player) return this.#player.play();
    this.#update({ isPlaying: true });
    void this.#open();
  }

  #pause() {
    if (this.#player) this.#player.pause();
    else this.#update({ isPlaying: false });
  }

  /** @param {number} value */
  #seek(value) {
    if (this.#player) return this.#player.seek(value);
    this.#update({ value, isPlaying: false });
    void this.#open();
  }

  async #open() {
    if (this.#frame) return;
    if (active !== this) active?.close();
    active = this;
    const { run = "", step = "" } = find(this.#root, ".step-picture").dataset;
    const { node, ready } = openFrame(run, this.#screen, step);
    this.#frame = node;
    this.#hasFailed = false;
    this.#fitFrame();
    this.#draw();
    const player = /** @type {StepPlayer|null} */ (await ready);
    if (this.#frame !== node) return;
    this.#hasFailed = !player;
    if (!player) return this.close();
    const { value, length, isPlaying } = this.#state;
    this.#player = player;
    player.addEventListener("change", () => {
      this.#update({ value: player.value, length: player.length, isPlaying: player.isPlaying });
    });
    player.seek(Math.floor(value / length * player.length));
    if (isPlaying) player.play();
  }

  /** Scale the frame like the picture, which was drawn in a frame of the same width. */
  #fitFrame() {
    this.#frame?.style.setProperty("scale", String(this.#screen.clientWidth / this.#frame.offsetWidth));
  }

  /** @param {{value?: number, length?: number, isPlaying?: boolean}} changes */
  #update(changes) {
    Object.assign(this.#state, changes);
    this.#draw();
  }

  #draw() {
    const { value, length, isPlaying } = this.#state;
    const isLoading = this.#frame !== null && this.#player === null;
    const toggle = () => isPlaying ? this.#pause() : this.#play();
    const seek = (/** @type {{target: HTMLInputElement}} */ { target }) => this.#seek(target.valueAsNumber);
    const label = isPlaying ? tc("demonstration", "Pause") : tc("demonstration", "Play");
    const caption = `${this.#root.id}-caption`;
    const controls = html`
      ${button(label, toggle, {
        look: "sm",
        icon: isPlaying ? "pause" : "play",
        "aria-busy": isLoading && "true",
        "aria-describedby": caption,
      })}
      <input class="slider" type="range" max="${length}" .value="${live(String(value))}" @input="${seek}"
        aria-label="${t("Moment in the run")}">
      <p role="alert">${this.#hasFailed && t("The figure couldn't be loaded. Reload the page to try again.")}</p>
    `;
    render(controls, find(this.#root, ".clip-controls"));
    this.#screen.toggleAttribute("data-live", this.#player !== null && value < length);
  }
}

/**
 * Show one of the two clips of a figure with a switch.
 * @param {HTMLElement} clip
 */
function chooseSide(clip) {
  active?.close();
  const figure = /** @type {HTMLElement} */ (clip.parentElement);
  for (const each of figure.querySelectorAll(".clip")) each.toggleAttribute("data-chosen", each === clip);
  for (const option of figure.querySelectorAll(".seg > button")) {
    option.ariaPressed = String(option.getAttribute("aria-controls") === clip.id);
  }
}

/** Add the controls to the page's figures, and show the clip that the address names. */
export function connectFigures() {
  for (const root of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".clip"))) {
    new Clip(root);
    document.querySelector(`[aria-controls="${root.id}"]`)?.addEventListener("click", () => chooseSide(root));
    if (location.hash === `#${root.id}`) chooseSide(root);
  }
}
