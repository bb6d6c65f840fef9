// Remembers whom each server has refused its vote, because its state shows only the vote that it has given.

/** @import { Step } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { refusalReason } from "../../raft/refusals.js";
import { isRemoved } from "../../raft/status.js";
import { createFold } from "../fold.js";

/**
 * The refusals by server and term, such as "S2 4".
 * @typedef {Map<string, {position: number, candidate: string, reason?: string|null}[]>} Refusals
 */

/**
 * @param {Refusals} refusals
 * @param {Step} step
 */
function take(refusals, { events, position, delta }) {
  for (const event of events) {
    if (event.kind !== "VoteRefused") continue;
    const key = `${event.server} ${event.term}`;
    refusals.set(key, [...refusals.get(key) ?? [], { position, candidate: event.candidate }]);
  }
  // The reason is on the reply, which may have waited for the disk.
  for (const reply of delta.messages?.add ?? []) {
    if (reply.type !== "RequestVoteReply" || reply.vote_granted) continue;
    const refusal = refusals.get(`${reply.from} ${reply.term}`)?.findLast(({ candidate }) => candidate === reply.to);
    if (refusal) refusal.reason ??= refusalReason(reply);
  }
}

const fold = createFold(() => /** @type {Refusals} */ (new Map()), take);

/**
 * Return the candidates that a server has refused in a term, and the reason if it is the same for all.
 * @param {ViewModel} vm
 * @param {string} id
 * @param {number} term
 */
export function refusedBy(vm, id, term) {
  const all = fold.sync(vm.branch, vm.steps).get(`${id} ${term}`) ?? [];
  // Every voter refuses a removed server in every term. In the sandbox, that server's own label says enough.
  const isNews = (/** @type {string} */ candidate) => vm.lesson || !vm.state || !isRemoved(vm.state, candidate);
  // Beside a candidate's new request, the answer to its old one would read as the answer to this one.
  const asksAgain = (/** @type {string} */ candidate) =>
    vm.state?.servers[candidate]?.role === "candidate" && vm.state.servers[candidate].term > term;
  const past = all.filter(({ position, candidate }) =>
    position <= vm.position && isNews(candidate) && !asksAgain(candidate)
  );
  const [reason, ...others] = new Set(past.map((refusal) => refusal.reason));
  return {
    ids: [...new Set(past.map(({ candidate }) => candidate))].sort(),
    reason: others.length === 0 ? reason : null,
  };
}
