// Entry point of a figure in another site. Its URL fragment has the run, and each reader gets a room of their own.

import { landmark } from "../lab/main.js";
import { el, icon, setHidden } from "../page/elements.js";
import { parseFigure } from "../room/figure.js";
import { NoRoom, openRoom, releaseRoom } from "../room/session.js";
import { BadLink, fragmentOf, LINK_ERRORS, sharedIn } from "../room/share.js";
import { t, tc } from "../words/translate.js";
import { arrange, linkToLab, openCompactLab } from "./compact_lab.js";

/**
 * @import { Figure } from "../room/figure.js"
 * @import { Seat } from "../room/session.js"
 */

/** @param {Seat} seat @param {Figure} figure */
function showFigure(seat, figure) {
  let isReady = false;
  let hasEnded = false;
  const next = el(
    "button",
    { class: "btn sm primary", type: "button", hidden: true },
    icon("stepf"),
    el("span", {}, tc("puzzle", "Next event")),
  );
  next.addEventListener("click", () => lab.send({ type: "step", by: 1 }));
  landmark("bar").querySelector("h1")?.after(next);
  const lab = openCompactLab(seat, [{
    update({ state, edge, position, playing, branch }) {
      if (!state || (!isReady && (lab.requestedPosition !== null || edge.position < lab.joined))) return;
      if (!isReady) {
        isReady = true;
        // The rest of the run is not news, so the lab must not offer to skip it.
        lab.uiState.seen = lab.joined;
        lab.send({ type: "speed", value: figure.speed });
        hasEnded = position >= Math.min(figure.to, lab.joined);
      }
      // Messages that were delivered by hand take no time, so Play would show them all at once.
      setHidden(next, state.settings.network !== "manual" || position >= edge.position);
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
  const again = el(
    "button",
    { class: "btn sm ghost", type: "button", on: { click: () => location.reload() } },
    icon("restart"),
    el("span", {}, tc("puzzle", "Start again")),
  );
  landmark("bar").append(el("h1", {}, figure.title || "Orbital Raft"), again);
  const shared = await sharedIn(location.hash);
  if (!shared) throw new NoRoom(t("This address has no figure. Get one with Embed in the lab."));
  const { script, edition } = shared;
  landmark("bar").append(linkToLab(await fragmentOf(script, edition, shared.at)));
  const seat = await openRoom({ script, edition });
  addEventListener("pagehide", () => releaseRoom(seat));
  // A page that Back restores has lost its room.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  showFigure({ ...seat, at: shared.at }, figure);
}

addEventListener("hashchange", () => location.reload());
try {
  await start();
} catch (error) {
  if (!(error instanceof NoRoom || error instanceof BadLink)) throw error;
  const says = error instanceof BadLink ? LINK_ERRORS[error.why] : error.message;
  landmark("stage").append(
    el(
      "div",
      { class: "empty noroom", role: "alert" },
      el("b", {}, t("This lab could not be opened")),
      el("span", {}, says),
    ),
  );
}
