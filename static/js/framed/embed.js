// Entry point of a figure in another site. Its URL fragment has the run, and each reader gets a room of their own.

import { landmark } from "../lab/main.js";
import { button } from "../page/buttons.js";
import { guard, html, mount, render } from "../page/html.js";
import { parseFigure } from "../room/figure.js";
import { NoRoom, openRoom, releaseRoom } from "../room/session.js";
import { BadLink, decodeShareLink, fragmentOf, LINK_ERRORS } from "../room/share.js";
import { t, tc } from "../words/translate.js";
import { arrange, linkToLab, openCompactLab } from "./compact_lab.js";

/**
 * @import { Figure } from "../room/figure.js"
 * @import { Seat } from "../room/session.js"
 */

/**
 * Draw the bar above the figure.
 * @param {Figure} figure
 * @param {string} [fragment] of the link to the lab
 * @param {(() => void)|null} [step] shows the next event
 */
function drawBar({ title }, fragment, step) {
  const reload = () => location.reload();
  const bar = () =>
    html`
      <h1>${title || "Orbital Raft"}</h1>
      ${step && button(html`<span>${tc("puzzle", "Next event")}</span>`, step, { look: "sm primary", icon: "stepf" })}
      ${button(html`<span>${tc("puzzle", "Start again")}</span>`, reload, { look: "sm ghost", icon: "restart" })}
      ${fragment && linkToLab(fragment)}
    `;
  render(guard([fragment, step], bar), landmark("bar"));
}

/**
 * @param {Seat} seat
 * @param {Figure} figure
 * @param {string} fragment
 */
function showFigure(seat, figure, fragment) {
  let isReady = false;
  let hasEnded = false;
  const step = () => lab.send({ type: "step", by: 1 });
  const lab = openCompactLab(seat, [{
    update({ state, edge, position, playing, branch, notes = [] }) {
      if (!state || (!isReady && (lab.requestedPosition !== null || edge.position < lab.joined))) return;
      if (!isReady) {
        isReady = true;
        // The rest of the run is not news, so the lab must not offer to skip it.
        lab.uiState.seen = lab.joined;
        lab.send({ type: "speed", value: figure.speed });
        hasEnded = position >= Math.min(figure.to, lab.joined);
      }
      // Messages that were delivered by hand take no time, so Play would show them all at once.
      const mayStep = state.settings.network === "manual" && position < edge.position && notes.length === 0;
      drawBar(figure, fragment, mayStep ? step : null);
      if (hasEnded || branch !== "main") return;
      // Pause once at the end of the figure. After that, Play lets the cluster run on.
      if (playing) lab.resumeAtEdge = false;
      hasEnded = position >= Math.min(figure.to, lab.joined);
      if (hasEnded && playing) lab.send({ type: "pause" });
    },
  }]);
  arrange(lab, figure);
}

async function start() {
  const figure = parseFigure(location.hash);
  drawBar(figure);
  const shared = await decodeShareLink(location.hash);
  if (!shared) throw new NoRoom(t("There's no figure at this address. Use Embed in the lab to get one."));
  const { script, edition } = shared;
  const fragment = await fragmentOf(script, edition, shared.at);
  drawBar(figure, fragment);
  const seat = await openRoom({ script, edition });
  addEventListener("pagehide", () => releaseRoom(seat));
  // A page that Back restores has lost its room.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  showFigure({ ...seat, at: shared.at }, figure, fragment);
}

addEventListener("hashchange", () => location.reload());
try {
  await start();
} catch (error) {
  if (!(error instanceof NoRoom || error instanceof BadLink)) throw error;
  const says = error instanceof BadLink ? LINK_ERRORS[error.why] : error.message;
  const title = t("This lab couldn't be opened");
  mount(html`<div class="empty noroom" role="alert"><b>${title}</b><span>${says}</span></div>`, landmark("stage"));
}
