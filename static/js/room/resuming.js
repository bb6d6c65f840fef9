// Resumes a lesson in its original room if that still exists, or else in a new room that replays the saved trace.

/** @import { Seat } from "./session.js" */

import { at } from "../page/base.js";
import { isUnderWay, readProgress } from "./progress.js";
import { traceToResume } from "./saved_work.js";

/** The URL fragment that restarts a scenario instead of resuming it. */
export const ANEW = "#anew";

/**
 * @param {Record<string, string>} wanted the lesson and scenario from the URL
 * @param {(wanted: Record<string, unknown>) => Promise<Seat>} openRoom
 * @returns {Promise<Seat|null>} null when there is nothing to resume
 */
export async function findSeatToResume(wanted, openRoom) {
  const scenario = `${wanted.lesson}/${wanted.scenario}`;
  const taken = readProgress().scenarios[scenario];
  if (!wanted.lesson || !wanted.scenario || !isUnderWay(taken)) return null;
  if (taken.seat?.key && await roomExists(taken.seat, scenario)) return taken.seat;
  const trace = traceToResume(scenario, taken.seat?.room ?? "");
  // If the lesson has changed since the trace was saved, start over.
  return trace ? await openRoom({ trace, resume: true }).catch(() => null) : null;
}

/**
 * @param {Seat} seat
 * @param {string} scenario
 */
async function roomExists({ room, key }, scenario) {
  const address = at(`/api/rooms/${encodeURIComponent(room)}?${new URLSearchParams({ key })}`);
  const answer = await fetch(address).catch(() => null);
  const found = answer?.ok ? await answer.json().catch(() => null) : null;
  return found?.role === "control" && found.lesson === scenario;
}
