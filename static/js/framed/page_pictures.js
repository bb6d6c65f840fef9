// Fills a text page's places for step pictures with images. One unseen frame draws them, one after another.

import { at } from "../page/base.js";
import { html, mount, render } from "../page/html.js";
import { t } from "../words/translate.js";

/**
 * @typedef {{src: string, alt: string, width: number, height: number}} Picture
 * @typedef {(step: string, moment: string) => Promise<Picture>} Capture `moment` is "asked" or "figure"
 */

/** A frame whose page fails to load sends no event, and must not block the other pictures or the printing. */
const FRAME_TIMEOUT_MS = 60_000;

/**
 * Open the frame for a scenario.
 * @param {string} run the lesson and the scenario, as in the path of its recording
 */
function openFrame(run) {
  const node = mount(
    html`<iframe class="picture-frame" src="${at("/picture")}" data-run="${run}" inert aria-hidden="true"></iframe>`,
  );
  /** @type {Promise<Capture|null>} */
  const ready = new Promise((resolve) => {
    node.addEventListener("ready", (event) => resolve(/** @type {CustomEvent} */ (event).detail));
    setTimeout(() => resolve(null), FRAME_TIMEOUT_MS);
  });
  document.body.append(node);
  return { run, node, ready };
}

/**
 * Return a sort key that puts the pictures in the window first, and the hidden ones last.
 * @param {Element} place
 * @returns {number}
 */
function rank(place) {
  const { top, bottom, width } = place.getBoundingClientRect();
  return width === 0 ? 3 : bottom < 0 ? 2 : top > innerHeight ? 1 : 0;
}

/**
 * Start to draw all pictures of the page.
 * @returns {(place: Element) => Promise<void>|undefined} a function that waits until a place is filled
 */
export function drawPictures() {
  const waiting = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".step-picture")]);
  /** @type {Map<Element, PromiseWithResolvers<void>>} */
  const filled = new Map(waiting.map((place) => [place, Promise.withResolvers()]));
  for (const place of waiting) render(t("Drawing the picture…"), place);

  async function drawAll() {
    let frame = null;
    while (waiting.length > 0) {
      const ranks = waiting.map(rank);
      const [place] = waiting.splice(ranks.indexOf(Math.min(...ranks)), 1);
      const { run = "", step = "", moment = "" } = place.dataset;
      if (frame?.run !== run) {
        frame?.node.remove();
        frame = openFrame(run);
      }
      const picture = await (await frame.ready)?.(step, moment).catch(reportError);
      const content = picture
        ? html`<img src="${picture.src}" alt="${picture.alt}" width="${picture.width}" height="${picture.height}">`
        : t("The figure could not be loaded. Reload the page to try again.");
      render(content, place);
      filled.get(place)?.resolve();
    }
    frame?.node.remove();
  }

  void drawAll();
  return (place) => filled.get(place)?.promise;
}

/**
 * Make a button print the page, once the pictures that it shows are there.
 * @param {HTMLElement} button
 * @param {ReturnType<typeof drawPictures>} whenDrawn
 */
export function printWithPictures(button, whenDrawn) {
  button.addEventListener("click", async () => {
    if (button.ariaBusy) return;
    button.ariaBusy = "true";
    const shown = [...document.querySelectorAll(".step-picture")].filter((place) => place.getClientRects().length > 0);
    await Promise.all(shown.map(whenDrawn));
    await Promise.allSettled([...document.images].map((image) => image.decode()));
    button.ariaBusy = null;
    print();
  });
}
