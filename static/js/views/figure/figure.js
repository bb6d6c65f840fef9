// The figure on which a lesson step ends: it fades what the step is not about, and puts its notes on the picture.

import { setData } from "../../page/shell.js";
import { Notes } from "./notes.js";
import { fadeOthers, findTarget } from "./targets.js";

/**
 * @import { StepFigure } from "../../types/frames.js"
 * @import { View } from "../../types/view.js"
 */

const PANES = "#stage, #picture, #logs, #inspector, #time";

/**
 * @param {HTMLElement} root
 * @returns {View}
 */
export function createFigure(root) {
  /** @type {StepFigure|null} */
  let shown = null;
  const notes = new Notes(root, () => [...document.querySelectorAll(PANES)], findTarget, () => fadeOthers(shown));
  return {
    update({ figure = null }) {
      if (figure === shown || JSON.stringify(figure) === JSON.stringify(shown)) return;
      shown = figure;
      setData(document.body, "figure", figure && (figure.notes.length > 0 ? "noted" : "plain"));
      notes.show(figure && figure.notes);
    },
  };
}
