// The sandbox's suggestions, and what each one asks for in the cluster as it is.

/** @import { State } from "../../generated/state.js" */

import { breaksRule } from "../../raft/whiteboard.js";
import { groupsOf } from "../../raft/links.js";
import { changeInProgress, leaderOf, leadersOf, membershipStatus } from "../../raft/members.js";
import { quorumsOf } from "../../raft/quorum.js";
import { statusOf } from "../../raft/status.js";
import { isStalled } from "../../state/diagnosis.js";
import { t } from "../../words/translate.js";

/** The suggestions, in an order in which each one prepares the next. */
export const SUGGESTIONS = [
  { id: "elect", title: t("See a leader elected"), how: t("Try: press Play and watch the timers.") },
  { id: "write", title: t("Get a write acknowledged"), how: t("Try: press Write and watch the logs.") },
  { id: "stale", title: t("Make a leader stale"), how: t("Try: drag the leader away from the others.") },
  { id: "heal", title: t("Heal the network"), how: t("Try: drag the old leader back.") },
  { id: "crash", title: t("Replace a crashed leader"), how: t("Try: click the leader and crash it.") },
  { id: "why", title: t("Ask why"), how: t("Try: click “Why?” next to the sentence above.") },
  {
    id: "move",
    title: t("Move a fault in time"),
    how: t("Try: click a fault in the timeline, then “Earlier or later?”."),
  },
  { id: "split", title: t("Split a vote"), how: t("Try: pause, time out two followers, and play.") },
  { id: "fork", title: t("Change the past"), how: t("Try: rewind and do something different.") },
  { id: "compare", title: t("Compare two branches"), how: t("Try: press Compare to see both histories.") },
  { id: "break", title: t("Break a rule"), how: t("Try: break a rule and see what goes wrong.") },
];

/**
 * The suggestions that need a working cluster, with the number of servers that each one needs.
 * @type {Record<string, number>}
 */
const SERVERS_NEEDED = { elect: 1, write: 1, stale: 3, heal: 2, crash: 3, split: 3 };

/**
 * Return what to do first, if a suggestion does not fit the cluster as it is.
 * @param {string} id
 * @param {State} state
 * @param {boolean} isBegun
 * @returns {string|null}
 */
function prerequisiteOf(id, state, isBegun) {
  if (id === "why" && isStalled(state)) return t("Try: ask why there is no progress.");
  if (["why", "fork", "compare"].includes(id) && state.position === 0) return SUGGESTIONS[0].how;
  if (!(id in SERVERS_NEEDED)) return null;
  if (Object.keys(state.servers).length < SERVERS_NEEDED[id]) return t("Try: add servers until there are three.");
  const isSplit = groupsOf(state).length > 1;
  if (id === "heal" && isSplit) {
    const isLeaderAway = leadersOf(state).some(([leader]) => !groupsOf(state)[0].includes(leader));
    return isLeaderAway ? null : t("Try: drag the servers back together.");
  }
  const { availability } = statusOf(state);
  // A leader that has just been dragged away is stalled on purpose.
  if (availability?.verdict === "stuck" || (isStalled(state) && !isBegun)) {
    return t("Try: ask why there is no progress.");
  }
  if (isBegun) return null;
  if (id === "heal") return t("Try: drag a server away and then back.");
  if (!["stale", "crash"].includes(id)) return null;
  if (!leaderOf(state)) return t("Try: play until there is a leader.");
  // The other servers must be able to elect a successor.
  const [{ voters = [], needed = 0 } = {}] = quorumsOf(state);
  if (voters.filter((one) => availability?.group.includes(one)).length > needed) return null;
  if (voters.length < SERVERS_NEEDED[id]) return t("Try: add servers until there are three.");
  return t("Try: bring back the servers that are down or cut off.");
}

/**
 * Return what to do next for a suggestion, or null if it would distract from what is going on.
 * @param {typeof SUGGESTIONS[number]} suggestion
 * @param {State} state
 * @param {boolean} isBegun
 * @param {boolean} isPlaying
 */
export function instruction({ id, how }, state, isBegun, isPlaying) {
  // The suggestions promise what unchanged Raft does with fixed members.
  const isJoint = Object.keys(state.servers).some((one) =>
    ["joining", "leaving"].includes(membershipStatus(state, one))
  );
  if (breaksRule(state.settings) || state.violations.length > 0 || isJoint || changeInProgress(state)) {
    return null;
  }
  const first = prerequisiteOf(id, state, isBegun);
  if (first) return first;
  if (id === "elect" && leaderOf(state)) return t("Try: click the leader and crash it.");
  if (!isPlaying) return isBegun ? t("Now press Play and watch what happens.") : how;
  if (id === "elect") return t("Now watch what the servers do.");
  return !isBegun ? how : id === "heal" ? t("Now watch its log.") : t("Now watch what the servers do.");
}
