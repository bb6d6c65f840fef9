// Chooses the rows under which the leader's matchIndex and nextIndex are written out.

/** @import { Server, State } from "../../generated/state.js" */
/** @import { ViewModel } from "../../types/view.js" */

import { statusOf } from "../../raft/status.js";
import { serverTopic } from "../../raft/topics.js";
import { hidesCounts } from "../../state/view_model.js";
import { currentLeader } from "./model.js";

/**
 * @param {Server} server
 * @param {number} index
 */
const termAt = ({ log: { entries, snapshot } }, index) =>
  index === snapshot.index ? snapshot.term : entries[index - snapshot.index - 1]?.term;

/**
 * Return whether a leader is looking for the place where a follower's log matches. A new leader probes every log, so
 * this leaves out a first probe that will succeed.
 * @param {State} state
 * @param {string} leaderId
 * @param {string} id
 */
function isUnderRepair(state, leaderId, id) {
  const [leader, follower] = [state.servers[leaderId], state.servers[id]];
  const progress = leader?.progress[id];
  if (!progress || progress.mode === "replicate" || !follower?.up) return false;
  if (statusOf(state).unreached[leaderId]?.includes(id)) return false;
  const { next_index, match_index } = progress;
  const nextTerm = termAt(leader, next_index);
  const hasGoneBack = nextTerm !== undefined && (nextTerm < leader.term || match_index > 0);
  return hasGoneBack || termAt(leader, next_index - 1) !== termAt(follower, next_index - 1);
}

/**
 * Return the follower that stepping follows, or else those whose logs the current leader is repairing. A paused run
 * also shows the repair that has just ended.
 * @param {ViewModel} vm
 * @param {State} state
 */
export function listRepairs(vm, state) {
  const leader = currentLeader(state);
  // A lesson points at what its step is about.
  if (!leader || (vm.lesson && !vm.stepping) || vm.figure || vm.viewpoint || hidesCounts(vm)) return [];
  const followers = Object.keys(state.servers[leader].progress);
  const followed = followers.filter((id) => serverTopic(id).id === vm.followed?.id);
  const states = vm.previous && !vm.playing ? [state, vm.previous] : [state];
  return followed.length > 0 ? followed : followers.filter((id) => states.some((at) => isUnderRepair(at, leader, id)));
}
