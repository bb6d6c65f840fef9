// The labels of moves that a menu, a hint or a lesson offers. An action that has been done gets its sentence from the server.

import { t, tc } from "../words/translate.js";
import { MANUAL_FAILOVER } from "./members.js";

/**
 * Return whether a person names the leader, which a script does with `timeout`.
 * @param {import("../generated/state.js").State|null} [state]
 */
export const isLedByHand = (state) => Boolean(state?.settings.variant.includes(MANUAL_FAILOVER));

/**
 * @param {string} script
 * @param {string} key
 * @param {string} value
 * @param {string} [id]
 */
function describeRequest(script, key, value, id) {
  if (script === "put") {
    return id ? t("Write {key} = {value} to {id}", { key, value, id }) : t("Write {key} = {value}", { key, value });
  }
  return id ? t("Read {key} from {id}", { key, id }) : t("Read {key}", { key });
}

/**
 * The sentence for each pattern of Raft script.
 * @type {[RegExp, (...parts: string[]) => string][]}
 */
const SENTENCES = [
  [/^client \S+ (put|get) (\S+) ?([^\s=]*)(?:read=\S+)?(?: to=(S\d))?$/, describeRequest],
  [/^isolate (S\d)$/, (id) => t("Cut {id} off", { id })],
  [/^heal$/, () => t("Heal the network")],
  [/^heal (S\d)-(S\d)$/, (a, b) => t("Heal {a} – {b}", { a, b })],
  [/^cut (S\d)-(S\d)$/, (a, b) => t("Cut {a} – {b}", { a, b })],
  [/^cut (S\d)>(S\d)$/, (a, b) => t("Cut {a} to {b}", { a, b })],
  [/^partition (.+)$/, (sides) => t("Split the network: {sides}", { sides })],
  [/^crash (S\d)$/, (id) => tc("action", "Crash {id}", { id })],
  [/^restart (S\d)$/, (id) => tc("action", "Restart {id}", { id })],
  [/^timeout (S\d)$/, (id) => t("Time out {id}", { id })],
  [/^heartbeat (S\d)$/, (id) => t("Make {id} send heartbeats", { id })],
  [/^disk (S\d) hang$/, (id) => t("Stall {id}'s disk", { id })],
  [/^disk (S\d) fsync=\w+$/, (id) => t("Free {id}'s disk", { id })],
  [/^disk (S\d) fsync=\d\d?ms\.\.(?:\d\d?|100)ms$/, (id) => t("Replace {id}'s disk", { id })],
  [/^clock (S\d) rate=0\./, (id) => t("Slow down {id}'s clock", { id })],
  [/^deliver (S\d)>(S\d) all$/, (a, b) => t("Deliver all messages from {a} to {b}", { a, b })],
  [/^deliver (S\d)>(S\d)/, (a, b) => t("Deliver a message from {a} to {b}", { a, b })],
  [/^drop (S\d)>(S\d)/, (a, b) => t("Drop a message from {a} to {b}", { a, b })],
  [/^delay (S\d)>(S\d)/, (a, b) => t("Delay a message from {a} to {b}", { a, b })],
  [/^snapshot (S\d)$/, (id) => t("Make {id} take a snapshot", { id })],
  [/^remove (S\d)/, (id) => tc("action", "Remove {id}", { id })],
  [/^add (S\d) to=(S\d)$/, (added, id) => t("Ask {id} to add {added}", { id, added })],
  [/^promote (S\d)/, (id) => t("Promote {id} to voter", { id })],
  [/^reconfigure (.+) to=(S\d)$/, (servers, id) => t("Ask {id} to change to {servers}", { id, servers })],
  [/^reconfigure ((?: ?S\d)+)/, (servers) => t("Change the voters to {servers}", { servers })],
  [/^add (S\d) as=learner/, (id) => t("Add {id} as a learner", { id })],
  [/^add (S\d)/, (id) => t("Add {id} as a voter", { id })],
  [/^transfer (S\d)/, (server) => t("Move leadership to {server}", { server })],
  [/^force (S\d)/, (id) => t("Make {id} the only member", { id })],
  [/^client \S+ \w+ (\S+)/, (key) => t("Send a request for {key}", { key })],
  [/^heal (S\d)>(S\d)/, (a, b) => t("Heal {a} to {b}", { a, b })],
  [/^link (S\d).(S\d)/, (a, b) => t("Change the link {a} – {b}", { a, b })],
  [/^duplicate (S\d)>(S\d)/, (a, b) => t("Duplicate a message from {a} to {b}", { a, b })],
  [/^pause (S\d)/, (id) => t("Pause {id}", { id })],
  [/^resume (S\d)/, (id) => t("Resume {id}", { id })],
  [/^wipe (S\d)/, (id) => t("Erase {id}'s disk", { id })],
  [/^disk (S\d)/, (id) => t("Change {id}'s disk", { id })],
  [/^clock (S\d)/, (id) => t("Change {id}'s clock", { id })],
  [/^timer (S\d)/, (id) => t("Change {id}'s election timeout", { id })],
  [/^set (\w+)/, (key) => t("Change the setting {key}", { key })],
];

/**
 * Return a line of Raft script in words, or unchanged if it is no action.
 * @param {string} script
 * @param {import("../generated/state.js").State|null} [state]
 */
export function describeMove(script, state) {
  const [verb, id] = script.split(" ");
  if (verb === "timeout" && isLedByHand(state)) return t("Name {id} the leader", { id });
  for (const [pattern, describe] of SENTENCES) {
    const found = pattern.exec(script);
    if (found) return describe(...found.slice(1));
  }
  return script;
}
