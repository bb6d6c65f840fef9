// Fills a text page's places for step pictures with images. One unseen frame draws them as they come into view.

import { at } from "../page/base.js";
import { html, mount, render } from "../page/html.js";
import { t } from "../words/translate.js";

/**
 * @typedef {{src: string, alt: string, width: number, height: number}} Picture
 * @typedef {(step: string, moment: string) => Promise<Picture>} Capture `moment` is "asked" or "figure"
 */

/** A frame whose page fails to load sends no event, and must not block the other pictures or the printing. */
const FRAME_TIMEOUT_MS = 60_000;
/** The distance from the window at which a picture is drawn, so that it is usually ready when the reader arrives. */
const MARGIN_PX = 200;
/** How long a reader must stay before the pictures that are out of view are drawn. */
const STAY_MS = 3_000;

/**
 * Open the frame for a run. Without `step`, it is ready with a `Capture`, and otherwise with the step's `StepPlayer`.
 * @param {string} run as for `fetchSteps`, or "" for a frame that is ready with the `DrawScenes` of scenes.js
 * @param {HTMLElement} [parent]
 * @param {string} [step]
 */
export function openFrame(run, parent = document.body, step = undefined) {
  const node = mount(html`
    <iframe class="picture-frame" src="${at("/picture")}" data-run="${run}" data-plays="${step}" inert
      aria-hidden="true"></iframe>
  `);
  /** @type {Promise<unknown>} */
  const ready = new Promise((resolve) => {
    node.addEventListener("ready", (event) => resolve(/** @type {CustomEvent} */ (event).detail));
    setTimeout(() => resolve(null), FRAME_TIMEOUT_MS);
  });
  parent.append(node);
  return { run, node, ready };
}

const listPlaces = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".step-picture")]);

/**
 * Return how far a place is from the window, or Infinity if it is hidden.
 * @param {Element} place
 */
function distanceOf(place) {
  const { top, bottom, width } = place.getBoundingClientRect();
  return width === 0 ? Infinity : Math.max(0, -bottom, top - innerHeight);
}

/**
 * Draw the page's pictures as they come into view.
 * @returns {(place: Element) => Promise<void>} a function that draws a picture wherever it is, and waits for it
 */
export function drawPictures() {
  const empty = new Set(listPlaces());
  /** @type {Set<Element>} */
  const requested = new Set();
  /** @type {Set<Element>} */
  const near = new Set();
  /** @type {Map<Element, PromiseWithResolvers<void>>} */
  const filled = new Map([...empty].map((place) => [place, Promise.withResolvers()]));
  /** @type {ReturnType<typeof openFrame>|null} */
  let frame = null;
  let isDrawing = false;

  /** @param {HTMLElement} place */
  async function fill(place) {
    const { run = "", step = "", moment = "" } = place.dataset;
    if (frame?.run !== run) {
      frame?.node.remove();
      frame = openFrame(run);
    }
    const capture = /** @type {Capture|null} */ (await frame.ready);
    const picture = await capture?.(step, moment).catch(reportError);
    const content = picture
      ? html`<img src="${picture.src}" alt="${picture.alt}" width="${picture.width}" height="${picture.height}">`
      : t("The figure couldn't be loaded. Reload the page to try again.");
    const { bottom, height } = place.getBoundingClientRect();
    render(content, place);
    // Safari does not keep the reader's place when something above it changes its height.
    if (bottom < 0 && !CSS.supports("overflow-anchor", "auto")) {
      scrollBy({ top: place.getBoundingClientRect().height - height, behavior: "instant" });
    }
    empty.delete(place);
    filled.get(place)?.resolve();
  }

  function findNext() {
    const wanted = [...empty].filter((place) => near.has(place) || requested.has(place));
    return wanted.sort((one, other) => distanceOf(one) - distanceOf(other)).at(0);
  }

  async function drawWanted() {
    if (isDrawing) return;
    isDrawing = true;
    for (let place = findNext(); place; place = findNext()) await fill(place);
    isDrawing = false;
    if (empty.size === 0) frame?.node.remove();
  }

  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (isIntersecting) near.add(target);
      else near.delete(target);
    }
    void drawWanted();
  }, { rootMargin: `${MARGIN_PX}px` });
  const placeholder = html`
    <span class="on-screen">${t("Drawing the picture…")}</span>
    <span class="on-paper">${t(
      "This picture wasn't ready. Use the page's print button, which waits for all pictures.",
    )}</span>
  `;
  for (const place of empty) {
    render(placeholder, place);
    observer.observe(place);
  }

  return async (place) => {
    requested.add(place);
    void drawWanted();
    await filled.get(place)?.promise;
  };
}

/**
 * Draw the remaining pictures while the page is being read, because the browser's print menu cannot wait for them.
 * Only one is requested at a time, so that a picture which comes into view is drawn next.
 * @param {ReturnType<typeof drawPictures>} draw
 * @param {(() => Promise<void>)[]} others the functions that draw the page's other figures
 */
export async function drawAhead(draw, others) {
  if (/** @type {{connection?: {saveData: boolean}}} */ (navigator).connection?.saveData) return;
  await new Promise((resolve) => setTimeout(resolve, STAY_MS));
  for (const drawNext of [...listPlaces().map((place) => () => draw(place)), ...others]) {
    // This waits while the tab is hidden.
    await new Promise(requestAnimationFrame);
    await drawNext();
  }
}

/**
 * Make a button and the browser's shortcut print the page, once all the pictures that it shows are there.
 * @param {HTMLElement} button
 * @param {ReturnType<typeof drawPictures>} draw
 * @param {(() => Promise<void>)[]} [others] the functions that draw the page's other figures
 */
export function printWithPictures(button, draw, others = []) {
  const listShown = () => listPlaces().filter((place) => distanceOf(place) < Infinity);
  const drawShown = () => Promise.allSettled([...listShown().map(draw), ...others.map((drawOther) => drawOther())]);
  button.addEventListener("click", async () => {
    if (button.ariaBusy) return;
    button.ariaBusy = "true";
    await drawShown();
    await Promise.allSettled([...document.images].map((image) => image.decode()));
    button.ariaBusy = null;
    print();
  });
  addEventListener("keydown", (event) => {
    if (event.key !== "p" || !(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey) return;
    event.preventDefault();
    // The button shows that the page is busy.
    button.focus();
    button.click();
  });
  // The browser's menu does not wait for the pictures, but a second attempt then has them.
  addEventListener("beforeprint", drawShown);
}
