// The instruction for a sandbox in which nothing can happen without the learner.

/** @import { State } from "../../generated/state.js" */

import { isRunning, leaderToAsk } from "../../raft/members.js";
import { statusOf } from "../../raft/status.js";
import { t } from "../../words/translate.js";

/**
 * Return an instruction, or null if the cluster will continue by itself.
 * @param {State} state
 */
export function describePrompt(state) {
  const { messages, settings } = state;
  const servers = Object.values(state.servers);
  if (!servers.some(isRunning)) {
    return servers.some(({ up }) => up) ? t("Click a paused server to resume it.") : t("Click a server to restart it.");
  }
  const isBusy = messages.some(({ deliver_at_us }) => deliver_at_us !== null) ||
    statusOf(state).working.some((id) => state.servers[id].writes.length > 0);
  if (isBusy || settings.timers === "auto") return null;
  if (messages.length > 0) return t("Click a message to deliver it.");
  if (!leaderToAsk(state)) return t("To start an election, click a server and time it out.");
  return settings.load ? null : t("Timers are off: press Write, or click a server.");
}
