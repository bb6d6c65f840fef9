// The clients that have a wire on the stage: those that wait for a reply, or have just received one.

/** @import { State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */
/** @import { Outcome } from "../../raft/outcomes.js" */

import { foregroundClients, outcomeOf } from "../../raft/outcomes.js";
import { figureStart, isStepFigure } from "../figure/contents.js";
import { countUpTo } from "../fold.js";

/**
 * @typedef {object} ActiveClient
 * @property {string} id
 * @property {string|null} server null while the client pauses between attempts
 * @property {Outcome["kind"]} kind
 * @property {boolean} isAnswered
 * @property {number} serial
 * @property {"request"|"reply"} [lost]
 */

const MAX_CLIENTS = 3;

/**
 * Return whether a client had its latest reply in an earlier state already. A write that has been lost since then is a
 * change.
 * @param {string} id
 * @param {State} earlier
 * @param {State} state
 */
function isUnchanged(id, earlier, state) {
  const [before, now] = [earlier, state].map(({ clients }) => clients[id]?.operation);
  if (!before || !now || before.serial !== now.serial || before.completed_at_us === null) return false;
  return outcomeOf(id, before, earlier).kind === outcomeOf(id, now, state).kind;
}

/**
 * Return the state in which the running lesson step began, once one of its actions has started. Otherwise return null.
 * @param {Pick<ViewModel, "began"|"actedAt"|"position"|"stateAt"|"figure">} vm
 */
export function stepStart(vm) {
  if (isStepFigure(vm)) return figureStart(vm);
  const { began = [], actedAt = 0, position, stateAt } = vm;
  const start = actedAt > 0 && position >= actedAt ? began.findLast((each) => each < actedAt) : undefined;
  return start === undefined ? null : stateAt?.(start) ?? null;
}

/**
 * Return the state whose replies are outdated: that of a recent crash or cut, or else the start of the lesson step.
 * Beside a server that has just been cut off, an older reply would seem to have come after the cut.
 * @param {ViewModel} vm
 * @param {State} state
 */
function outdatedState(vm, state) {
  const [{ steps }, start] = [vm, stepStart(vm)];
  const since_us = state.time_us - state.settings.election_timeout[1];
  for (let i = countUpTo(steps, state.position, (step) => step.position) - 1; steps[i]?.time_us >= since_us; i--) {
    const { position, cause, events } = steps[i];
    if (start && position <= start.position) break;
    const isFault = cause.kind === "intervention" &&
      events.some(({ kind }) => kind === "LinkCut" || kind === "ServerCrashed");
    if (isFault) return vm.stateAt?.(position - 1) ?? start;
  }
  return start;
}

/**
 * Return the clients that the stage shows.
 * @param {ViewModel} vm
 * @param {State} state
 */
export const clientsOnShow = (vm, state) =>
  activeClients(state, state.time_us).length > 0 ? activeClients(state, state.time_us, outdatedState(vm, state)) : [];

/**
 * Return the clients that were active last, the latest one last. A reply stays for the longest election
 * timeout.
 * @param {State} state
 * @param {number} time_us
 * @param {State|null} [earlier] a state whose replies are left out
 * @returns {ActiveClient[]}
 */
export function activeClients(state, time_us, earlier = null) {
  const since_us = time_us - state.settings.election_timeout[1];
  const active = foregroundClients(state).flatMap(([id, { operation }]) =>
    operation && (operation.completed_at_us ?? time_us) >= since_us && !(earlier && isUnchanged(id, earlier, state))
      ? [{ id, operation, at_us: operation.completed_at_us ?? operation.invoked_at_us }]
      : []
  );
  return active.sort((one, two) => one.at_us - two.at_us).slice(-MAX_CLIENTS).map(({ id, operation }) => ({
    id,
    serial: operation.serial,
    server: operation.server,
    kind: outcomeOf(id, operation, state).kind,
    isAnswered: operation.outcome === "ok" || operation.outcome === "refused",
    ...operation.lost && { lost: operation.lost },
  }));
}
