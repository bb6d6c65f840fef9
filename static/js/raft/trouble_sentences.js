// Sentences about the cause of what keeps happening: elections that repeat, and entries that a follower refuses.

/** @import { Said, Trouble } from "../generated/state.js" */

import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";
import { say } from "./phrases.js";

/** @param {Trouble} trouble */
export function describeTrouble({ kind, servers, leader, term, reason }) {
  const [id] = servers;
  switch (kind) {
    case "unaware":
    case "will_disrupt":
    case "disrupts":
      return servers.length > 1
        ? t("{ids} were removed but don't know it.", { ids: list(servers) })
        : t("{id} was removed but doesn't know it.", { id });
    case "no_majority":
      return t("{id} keeps asking for votes but can't get answers from a majority.", { id });
    case "cannot_hear":
      return t("{id} keeps asking for votes because it can't hear from {leader}.", { id, leader });
    case "late_heartbeats":
      return t("Leaders keep changing because timers expire before a heartbeat arrives.");
    case "split_vote":
      return t("Term {term} had {n} candidates, and none got a majority.", { term, n: servers.length });
    case "refused": {
      const { key, values } = /** @type {Said} */ (reason);
      return t("{id} was refused earlier: {reason}", { id, reason: say(key, values) });
    }
    case "late_votes":
      return t("{id} asks again because too few votes arrived in time.", { id });
    case "log_repair":
      return t("{id} rejects entries until {leader} finds where their logs agree.", { id, leader });
  }
}

/**
 * Say what removed servers do to the cluster, or return null if the trouble is another.
 * @param {Trouble} trouble
 */
export function describeDisruption({ kind, servers }) {
  const isOne = servers.length === 1;
  if (kind === "disrupts") {
    return isOne ? t("Its elections keep deposing the leader.") : t("Their elections keep deposing the leader.");
  }
  if (kind !== "will_disrupt") return null;
  return isOne
    ? t("When it times out, it will force an election.")
    : t("When they time out, they will force an election.");
}
