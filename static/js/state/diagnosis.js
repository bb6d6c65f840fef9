// When the lab offers, and when it shows, the answer to “Why is there no progress?”.

/** @import { State } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */

import { isRunning } from "../raft/members.js";
import { statusOf } from "../raft/status.js";
import { hidesCounts, isInventing, usesPlainWords } from "./view_model.js";

/** The number of committed entries that a follower lacks before the lab offers to explain it. */
const FAR_BEHIND = 10;
/** The kinds of trouble in which no leader lasts. */
const DISRUPTIONS = ["will_disrupt", "disrupts", "late_heartbeats"];

/**
 * Return whether the user may ask. The answer needs a live room, and must not give away that of a question.
 * A watcher cannot pause the run, and in a class the presenter does the explaining.
 * @param {ViewModel} vm
 */
export const mayDiagnose = (vm) =>
  (vm.role === "control" || !(vm.inAssignment || vm.playing)) && !vm.recorded && !vm.standing && !vm.played &&
  !vm.viewpoint && !vm.projector &&
  !hidesCounts(vm) && !usesPlainWords(vm) && !isInventing(vm) && (vm.shown?.has("inspector") ?? true);

/**
 * Return whether the state gives a reason to ask. Only the room can tell for certain.
 * @param {State} state
 * @param {boolean} isPlaying during playback, entries are uncommitted too briefly to count
 */
export function looksStalled(state, isPlaying) {
  const { availability, trouble } = statusOf(state);
  if (!availability || availability.verdict === "commits") return false;
  const { verdict, informed, has_quorum } = availability;
  if (verdict !== "unknown" || !has_quorum || DISRUPTIONS.includes(trouble?.kind ?? "")) return true;
  const server = state.servers[informed];
  return !isPlaying && (Boolean(server.transfer) || (server.log.entries.at(-1)?.index ?? 0) > server.commit_index);
}

/**
 * Return whether the cluster has more trouble than an ordinary election, or a write that is on its way.
 * @param {State} state
 */
export function isStalled(state) {
  const { availability, trouble } = statusOf(state);
  if (!availability || !looksStalled(state, true)) return false;
  if (availability.verdict === "stuck" || (trouble && trouble.kind !== "unaware")) return true;
  const { up, role } = state.servers[availability.informed];
  return availability.verdict === "unknown" && up && role === "leader";
}

/**
 * Return a running follower that is far behind its leader, or undefined.
 * @param {State} state
 */
export function findLaggard(state) {
  const { progress = {}, commit_index } = state.servers[statusOf(state).availability?.informed ?? ""] ?? {};
  return Object.keys(progress).find((id) =>
    isRunning(state.servers[id]) && commit_index - state.servers[id].commit_index >= FAR_BEHIND
  );
}

/**
 * Return the diagnosis if the Why tab shows it and it describes the moment on the screen, or else null.
 * @param {ViewModel} vm
 */
export function currentDiagnosis(vm) {
  const { diagnosis, isDiagnosing, playing, branch, position } = vm;
  if (!diagnosis || !isDiagnosing || playing || !mayDiagnose(vm)) return null;
  return diagnosis.branch === branch && diagnosis.position === position ? diagnosis : null;
}
