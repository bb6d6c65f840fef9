// Entry point of the lab in an offline page, which embeds its recording.

/** @import { Lab } from "../room/lab.js" */

import { openLab } from "../lab/main.js";
import { resolveStep, scenarioOf } from "../views/lesson/scenario.js";
import { Recording } from "./recording.js";

/**
 * Parse the initial branch, position and lesson step from a URL fragment such as #event=412 or #branch=A&event=31.
 * @param {string} fragment
 */
export function placeIn(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const event = fields.get("event") ?? "";
  const position = /^\d{1,9}$/.test(event) ? Number(event) : null;
  return { branch: fields.get("branch"), position, step: fields.get("step") };
}

/** @param {string} text the recording embedded in the page */
export function open(text) {
  const recording = new Recording(text);
  const lab = openLab((lab, listeners) => recording.playedTo(lab, listeners), recording.about);
  const place = placeIn(location.hash);
  // The log of a failed test opens at the mistake, unless the address names an event.
  goTo(lab, { ...place, position: place.position ?? recording.about.imported?.mistake ?? null });
  addEventListener("hashchange", () => goTo(lab, placeIn(location.hash)));
}

/**
 * @param {Lab} lab
 * @param {ReturnType<typeof placeIn>} place
 */
function goTo(lab, { branch, position, step }) {
  if (step) lab.send({ type: "read", step: resolveStep(scenarioOf(lab.uiState.lesson), step), turned: false });
  if (branch && lab.store.branches.some(({ id }) => id === branch)) lab.send({ type: "branch", branch });
  const at = Math.min(position ?? 0, lab.playhead.edge.position);
  lab.send(at > 0 ? { type: "seek", position: at } : { type: "start_example" });
  if (at > 0) lab.send({ type: "select", selection: { kind: "event", id: String(at), position: at } });
}
