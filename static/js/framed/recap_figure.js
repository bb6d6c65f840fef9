// Entry point of a figure in a lesson's recap. It shows one moment of a recording, so it opens no room.

import { landmark, openLab } from "../lab/main.js";
import { Recording } from "../offline/recording.js";
import { at } from "../page/base.js";
import { html, mount } from "../page/html.js";
import { pointedAt } from "../views/figure/targets.js";
import { t } from "../words/translate.js";
import { arrange } from "./compact_lab.js";

/** @import { StepFigure } from "../types/frames.js" */

/** @param {{figure: StepFigure, views: string[], subjects: string[], recording: string}} shown */
function show({ figure, views, subjects, recording: lines }) {
  const recording = new Recording(lines);
  const lab = openLab((lab, listeners) => recording.playedTo(lab, listeners), recording.about);
  const targets = pointedAt(figure);
  const isTimed = targets.includes("leadership");
  document.body.toggleAttribute("data-timeline", isTimed);
  lab.send({ type: "seek", position: figure.position });
  arrange(lab, { views: views.filter((view) => isTimed || view !== "timeline"), targets, subjects }, figure);
}

mount(html`<h1 class="vh">${document.body.dataset.title}</h1>`, landmark("bar"));
const response = await fetch(at(`/api/recap/${document.body.dataset.run}`)).catch(() => null);
const shown = response?.ok ? await response.json() : null;
if (shown?.figure) show(shown);
else {
  const says = t("The figure could not be loaded. Reload the page to try again.");
  mount(html`<div class="empty noroom" role="alert">${says}</div>`, landmark("stage"));
}
// The recap loads its next figure now.
frameElement?.dispatchEvent(new Event("shown"));
