// Entry point of a figure in the handbook. It plays a recording, so it opens no room.

import { landmark, openLab } from "../lab/main.js";
import { Recording } from "../offline/recording.js";
import { at } from "../page/base.js";
import { html, mount } from "../page/html.js";
import { fragmentOf } from "../room/share.js";
import { t } from "../words/translate.js";
import { arrange, linkToLab } from "./compact_lab.js";

/** @param {{script: string, edition: number, opens: number, decides: number, recording: string}} run */
async function show({ script, edition, opens, decides, recording: lines }) {
  const recording = new Recording(lines);
  const lab = openLab((lab, listeners) => recording.playedTo(lab, listeners), recording.about);
  const isDeciding = location.hash === "#decides";
  arrange(lab, { views: ["stage", isDeciding ? "why" : "logs"], targets: [] });
  if (isDeciding) {
    lab.send({ type: "seek", position: decides });
    lab.send({ type: "select", selection: { kind: "event", id: String(decides), position: decides } });
  } else if (lab.uiState.calm) {
    lab.send({ type: "seek", position: lab.playhead.edge.position });
  } else {
    lab.send({ type: "seek", position: opens });
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      lab.send({ type: "play" });
    }, { threshold: 0.5 });
    observer.observe(document.body);
  }
  mount(linkToLab(await fragmentOf(script, edition, decides)), landmark("bar"));
}

mount(html`<h1>${document.body.dataset.title}</h1>`, landmark("bar"));
const response = await fetch(at(`/api/handbook/runs/${document.body.dataset.run}`)).catch(() => null);
if (response?.ok) await show(await response.json());
else {
  const says = t("The figure couldn't be loaded. Reload the page to try again.");
  mount(html`<div class="empty noroom" role="alert">${says}</div>`, landmark("stage"));
}
