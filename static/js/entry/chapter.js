// Entry point of a lesson's chapter: its figures, and the button that prints it with all of them.

import "./home.js";
import { connectFigures } from "../framed/chapter_figures.js";
import { drawAhead, drawPictures, printWithPictures } from "../framed/page_pictures.js";
import { showSectionEndings } from "../practice/page/section_endings.js";
import { fetchTrials } from "../room/election_trials.js";
import { showDrawings } from "../views/drawings/drawings.js";
import { showAdjustablePicture } from "../views/pictures/adjustable.js";

/**
 * Draw an adjustable picture when the reader comes near, because one of them runs an experiment on the server.
 * @param {HTMLElement} root
 * @returns {() => Promise<void>} a function that draws it before it returns, and then waits for its experiment
 */
function drawWhenNear(root) {
  /** @type {Promise<unknown>|undefined} */
  let trials;
  let isDrawn = false;
  async function draw() {
    observer.disconnect();
    if (!isDrawn) showAdjustablePicture(root, (minimum, spread) => trials = fetchTrials(minimum, spread));
    isDrawn = true;
    await trials;
  }
  const observer = new IntersectionObserver((entries) => entries.some((each) => each.isIntersecting) && draw(), {
    rootMargin: "100%",
  });
  observer.observe(root);
  return draw;
}

/** Unfold the optional part that the address points at or into. */
function unfoldTarget() {
  const target = document.getElementById(location.hash.slice(1));
  const part = target?.closest("details");
  if (!part || part.open) return;
  part.open = true;
  target?.scrollIntoView();
}

function unfoldAll() {
  for (const part of document.querySelectorAll(".hb-optional")) part.toggleAttribute("open", true);
}

const printButton = /** @type {HTMLElement} */ (document.getElementById("print"));
const adjustable = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".hb-picture > *")]).map(drawWhenNear);
showDrawings(document);
showSectionEndings(document);
connectFigures();
unfoldTarget();
addEventListener("hashchange", unfoldTarget);
// These come before the listeners that draw the pictures for printing, which skip hidden ones.
printButton.addEventListener("click", unfoldAll);
addEventListener("beforeprint", unfoldAll);
const drawPicture = drawPictures();
printWithPictures(printButton, drawPicture, adjustable);
void drawAhead(drawPicture, adjustable);
