// The lab without its lesson and top bar, for a frame in another page. It saves no progress and joins no class.

import { openLab } from "../lab/main.js";
import { at } from "../page/base.js";
import { linkButton } from "../page/buttons.js";
import { html } from "../page/html.js";
import { downloadUrl, fetchRules, socketUrl } from "../room/session.js";
import { setRulesLoader } from "../raft/rulebook.js";
import { pauseWhileHidden } from "../room/hidden_tab.js";
import { fetchTrials } from "../room/election_trials.js";
import { setTrialsLoader } from "../views/pictures/election_times.js";
import { Socket } from "../room/socket.js";
import { TABS } from "../state/layout.js";
import { isSubject } from "../views/stage/subjects.js";
import { isPicture } from "../views/pictures/pictures.js";
import { t } from "../words/translate.js";

/**
 * @import { ServerFrame } from "../generated/frames.js"
 * @import { Lab, Listeners, Source } from "../room/lab.js"
 * @import { Seat } from "../room/session.js"
 * @import { View } from "../types/view.js"
 */

/**
 * Return a source that connects to a room.
 * @param {Seat} seat
 * @param {Lab} lab
 * @param {Listeners} listeners
 * @returns {Source}
 */
export function roomSource(seat, lab, listeners) {
  const socket = new Socket(() => socketUrl(seat, lab.resumeFrom, lab.uiState.life), listeners);
  return {
    connect: () => socket.connect(),
    retry: () => socket.retry(),
    send: (frame) => socket.send(frame),
    file: (format, run) => ({ href: downloadUrl(seat, format, run), name: "" }),
    begins: seat.at ?? null,
    pageActions: null,
  };
}

/**
 * @param {Seat} seat
 * @param {View[]} views
 * @param {(frame: ServerFrame) => ServerFrame} [adapt] change a frame before the lab receives it
 */
export function openCompactLab(seat, views, adapt = (frame) => frame) {
  setRulesLoader(fetchRules);
  setTrialsLoader(fetchTrials);
  const opened = openLab(
    (lab, listeners) => roomSource(seat, lab, { ...listeners, frame: (frame) => listeners.frame(adapt(frame)) }),
    null,
    views,
  );
  pauseWhileHidden(opened);
  return opened;
}

/**
 * Show the cluster, and beside it the most important other view that needs a panel.
 * @param {Lab} lab
 * @param {{views: string[], targets: string[], subjects?: string[]}} shown
 */
export function arrange(lab, { views, targets, subjects = [] }) {
  const side = views.find((view) => view === "logs" || TABS.some((tab) => tab === view) || isPicture(view)) ?? "logs";
  const stage = views.includes("spacetime") ? "spacetime" : "stage";
  const strips = views.filter((view) => ["clients", "actions"].includes(view));
  document.body.toggleAttribute("data-wide", side === views[0] || isPicture(side));
  const needs = { step: "figure", views: [stage, side, ...strips], targets, subjects: subjects.filter(isSubject) };
  lab.send({ type: "shows", parts: null, needs });
}

/**
 * Create the link that opens a figure's run in the full lab.
 * @param {string} fragment the fragment of a share link
 */
export function linkToLab(fragment) {
  const options = { look: "sm ghost", icon: "export", target: "_blank", rel: "noopener" };
  return linkButton(html`<span>${t("Open in the lab")}</span>`, at("/lab") + fragment, options);
}
