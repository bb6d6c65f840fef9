// The outcomes of client requests, newest first.

/** @import { Client, Command, Entry, Operation, State, Step } from "../types/state.js" */

import { leadersOf } from "./members.js";
import { holding } from "./quorum.js";
import { describeTally } from "./quorum_sentences.js";
import { conflictingReads, isPossibleAlone } from "./read_conflicts.js";
import { committedIn } from "./committed.js";
import { formatDuration, seconds } from "../words/numbers.js";
import { t } from "../words/translate.js";

/**
 * @typedef {object} Outcome
 * @property {string} key
 * @property {string} client
 * @property {"okk"|"gone"|"disputed"|"pend"|"unk"|"redirected"|"differs"|"read"|"stale"|"contradicted"|"refusal"|
 *   "twice"|"denied"} kind a write is "denied" if it was refused and yet took effect. A read is "contradicted" if it is
 *   impossible only together with other reads
 * @property {number|null} [index] the index at which a write took effect
 * @property {string} what such as "x=1", or "x is 1" for a read
 * @property {string} note
 * @property {Operation} operation
 */

const MAX_CHARACTERS = 10;

/** The clients of the background load, as in raft_core/sim/load.py. */
const LOAD_CLIENTS = new Set(["c901", "c902", "c903", "c904"]);

/**
 * Return the clients by name, without those of the background load.
 * @param {State} state
 * @returns {[string, Client][]}
 */
export const foregroundClients = ({ clients }) => Object.entries(clients).filter(([name]) => !LOAD_CLIENTS.has(name));

/**
 * Return whether a client was told something that is not true.
 * @param {Pick<Outcome, "kind">} outcome
 */
export const isHarmed = ({ kind }) => ["gone", "disputed", "stale", "contradicted", "twice", "denied"].includes(kind);

/**
 * Shorten a key or a value that is too long for a label.
 * @param {string} text
 */
export const abridged = (text) =>
  [...text].length > MAX_CHARACTERS ? `${[...text].slice(0, MAX_CHARACTERS - 1).join("")}…` : text;

/**
 * Describe a write for use in a sentence, such as "x = 1".
 * @param {Operation} operation
 */
export const describeWrite = ({ op, key, value }) =>
  op === "delete"
    ? t("delete {key}", { key })
    : `${abridged(key)} ${op === "append" ? "+=" : "="} ${abridged(value ?? "")}`;

/** @param {Operation} operation */
export function describeOperation({ op, key, value, result, outcome }) {
  if (op === "get") {
    return outcome === "ok"
      ? t("{key} is {value}", { key, value: String(result ?? t("none")) })
      : t("read {key}", { key });
  }
  if (op === "delete") return t("{key} deleted", { key });
  if (op === "append") return `${key}+=${value}`;
  if (op === "cas") return result === false ? key : `${key}=${value}`;
  return `${key}=${value}`;
}

/**
 * Describe how many voters have confirmed an operation's entry to the leader, and how many are needed.
 * @param {Operation} operation
 * @param {State} state
 */
function replicaNote({ index, server }, state) {
  const holder = server ? state.servers[server] : undefined;
  if (!server || index === null || !holder?.up || holder.role !== "leader") return "";
  return t("on {tally}", { tally: describeTally(holding(state, server, index).circles) });
}

/**
 * Return whether a client waits for a server that another one has named as the leader, and that has not taken the
 * request. `redirects` alone does not say so: it also counts the tries after a server that knows no leader.
 * @param {Operation} operation
 * @param {State} state
 */
function isRedirected({ server, redirects, retries }, { servers }) {
  const asked = servers[server ?? ""];
  return redirects > 0 && !retries && Boolean(asked) && (!asked.up || asked.paused) &&
    Object.entries(servers).some(([id, { up, leader_id }]) => up && id !== server && leader_id === server);
}

/**
 * Say what the client of a pending operation is doing.
 * @param {Operation} operation
 * @param {State} state
 */
export function describeWait(operation, state) {
  const { server: id } = operation;
  if (!id) return t("looks for the leader");
  return isRedirected(operation, state) ? t("redirected to {id}", { id }) : t("waits for {id}", { id });
}

/**
 * @param {Operation} operation
 * @param {State} state
 * @returns {string}
 */
function pendingNote(operation, state) {
  if (operation.index === null) return describeWait(operation, state);
  return [t("index {index}", { index: operation.index }), replicaNote(operation, state)].filter(Boolean).join(", ");
}

/** @param {number} us */
const formatLatency = (us) =>
  us > 0 && us < 100_000 ? formatDuration(us) : t("{seconds} s", { seconds: seconds(us, 2) });

/** @param {Operation} operation */
function took({ invoked_at_us, completed_at_us }) {
  if (completed_at_us === null) return "";
  return formatLatency(completed_at_us - invoked_at_us);
}

/**
 * Return whether an entry is known to be that of a client's request.
 * @param {Entry} entry
 * @param {string} client
 * @param {Operation} operation
 */
const holds = ({ data }, client, { serial }) =>
  Boolean(data && "serial" in data && data.serial === serial && data.client === client);

/**
 * Return whether an entry may be that of a client's request. In the log of a student's program, a command is a text
 * such as "c1/2 put x 1", or is left out.
 * @param {Entry} entry
 * @param {string} client
 * @param {Operation} operation
 */
function mayHold({ kind, data }, client, { serial }) {
  const command = /** @type {Command|null} */ (data);
  if (kind !== "command") return false;
  if (command?.serial) return command.serial === serial && command.client === client;
  const [name] = command?.text?.match(/^c\d+\/\d+(?= )/) ?? [];
  return name === undefined || name === `${client}/${serial}`;
}

/**
 * Return what each server has at the index of a client's request: that request, or another entry that has taken its place.
 * @param {string} client
 * @param {Operation} operation
 * @param {number} index
 * @param {State} state
 */
export const placesOf = (client, operation, index, state) =>
  Object.entries(state.servers).map(([id, { commit_index, log, unknown }]) => {
    const entry = log.entries.findLast((one) => one.index === index);
    const has = index <= log.snapshot.index ||
      (entry ? mayHold(entry, client, operation) : Boolean(unknown?.includes("log"))) ||
      // A server that has skipped an entry has all later ones at other indices. Only the skipped one is lost.
      (state.violations?.length > 0 && log.entries.some((one) => holds(one, client, operation)));
    const [isCommitted, isTaken] = [commit_index >= index, entry !== undefined && !has];
    return { id, has, isCommitted, isTaken, isLost: isTaken || (isCommitted && !has) };
  });

/**
 * @param {State} state
 * @param {string} [id]
 */
const isInLatestTerm = ({ servers }, id = "") => Object.values(servers).every(({ term }) => term <= servers[id].term);

/**
 * Return what went wrong with an acknowledged write, or null if nothing did. It is "gone" if another entry is committed
 * at its index, if no server has it any more, or if the newest leader has answered a read without it. It is only
 * "disputed" if some servers still have it as committed, and no leader of the latest term lacks it.
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 * @returns {"gone"|"disputed"|null}
 */
function lossOf(client, operation, state) {
  const { index } = operation;
  if (index === null) return null;
  const places = placesOf(client, operation, index, state);
  if (places.some(({ has, isCommitted }) => isCommitted && !has)) {
    const latest = leadersOf(state).filter(([, { term }], _, [[, first]]) => term === first.term).map(([id]) => id);
    const isKept = places.some(({ has, isCommitted }) => isCommitted && has);
    return isKept && places.every(({ id, has }) => has || !latest.includes(id)) ? "disputed" : "gone";
  }
  const [[leader] = []] = leadersOf(state);
  const isMissed = (/** @type {Operation} */ read) =>
    read.stale && read.server === leader && read.key === operation.key &&
    read.invoked_at_us >= (operation.completed_at_us ?? 0);
  const isLacking = places.some(({ id, has }) => id === leader && !has);
  if (isLacking && isInLatestTerm(state, leader) && recentOperations(state).some(isMissed)) return "gone";
  if (places.some(({ has }) => has)) return null;
  return places.some(({ isTaken }) => isTaken) || state.violations.length > 0 ? "gone" : null;
}

/**
 * Return the servers that have executed a request twice and the indices of its entries, or null if none has.
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 */
export function secondRun(client, { serial, op, key, value, index }, { violations = [], servers }) {
  const found = violations.find(({ property, said }) =>
    property === "exactly_once" && said?.values.client === client && Number(said.values.serial) === serial
  );
  if (found) return { ids: found.servers, indices: [found.said?.values.earlier, found.said?.values.index].map(Number) };
  if (op !== "append" || !value || !violations.some(({ property }) => property === "snapshot")) return null;
  // A faulty snapshot can contain a command that the log then repeats. Only the values show that.
  const ids = Object.keys(servers).filter((id) =>
    Object.values(servers).some(({ kv, last_applied }) =>
      last_applied >= servers[id].last_applied && kv[key]?.endsWith(value) && servers[id].kv[key] === kv[key] + value
    )
  );
  return ids.length > 0 ? { ids, indices: [index ?? 0] } : null;
}

/**
 * Return the index at which a write took effect. The answer to a retry comes from a repeated entry, or from none.
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 */
function appliedAt(client, operation, state) {
  const committed = committedIn(state);
  const last = operation.index ??
    committed?.entries.findLast((entry) => entry.index <= committed.index && holds(entry, client, operation))?.index;
  return last ? committed?.repeats[last] || last : null;
}

/** @param {State} state */
const recentOperations = (state) => Object.values(state.clients).flatMap(({ recent }) => recent);

/**
 * Return whether a read may only look stale. A student's program does not say at which index it has read, so the value
 * of a concurrent write cannot be told from an old one.
 * @param {Operation} read
 * @param {State} state
 */
const mayBeConcurrent = (read, state) =>
  read.index === null && read.result !== null && state.linearizable !== "no" &&
  Object.values(state.clients).flatMap(({ operation, recent }) => [operation, ...recent]).some((one) =>
    one && one.op !== "get" && one.key === read.key && one.invoked_at_us <= (read.completed_at_us ?? 0) &&
    (one.outcome !== "ok" || (one.completed_at_us ?? 0) > read.invoked_at_us)
  );

/**
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 * @returns {Pick<Outcome, "kind"|"note"|"index">}
 */
function classify(client, operation, state) {
  const { outcome, op, result, expected } = operation;
  if (op !== "get" && secondRun(client, operation, state)) return { kind: "twice", note: t("ran twice") };
  if (outcome === "pending") {
    return { kind: isRedirected(operation, state) ? "redirected" : "pend", note: pendingNote(operation, state) };
  }
  // A read has no effect, so a timeout leaves nothing uncertain.
  if (outcome === "timeout") return { kind: "unk", note: op === "get" ? t("no answer") : t("outcome unknown") };
  if (outcome === "refused") {
    const index = op !== "get" && state.linearizable === "no"
      ? appliedAt(client, { ...operation, index: null }, state)
      : null;
    return { kind: index ? "denied" : "refusal", note: t("refused"), index };
  }
  if (op === "cas" && result === false) {
    return { kind: "differs", note: t("was not {value}", { value: expected ?? t("none") }) };
  }
  if (op === "get") {
    if (conflictingReads(operation, state).length > 0) {
      return { kind: "contradicted", note: t("contradicts another read") };
    }
    if (operation.stale && !isPossibleAlone(operation, state) && !mayBeConcurrent(operation, state)) {
      return { kind: "stale", note: t("stale") };
    }
    return { kind: "read", note: took(operation) };
  }
  const applied = appliedAt(client, operation, state);
  const loss = lossOf(client, { ...operation, index: applied }, state);
  if (loss) {
    return {
      kind: loss,
      index: applied,
      note: loss === "gone" ? t("was done, and is lost") : t("was done, but logs disagree"),
    };
  }
  return {
    kind: "okk",
    index: applied,
    note: [applied === null ? "" : t("index {index}", { index: applied }), took(operation)].filter(Boolean).join(", "),
  };
}

/**
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 * @returns {Outcome}
 */
export function outcomeOf(client, operation, state) {
  const key = `${client} ${operation.serial} ${operation.invoked_at_us}`;
  return { key, client, what: describeOperation(operation), operation, ...classify(client, operation, state) };
}

/**
 * @param {State} state
 * @param {number} atMost
 * @returns {Outcome[]}
 */
export function outcomesOf(state, atMost) {
  /** @type {Map<string, Outcome>} */
  const found = new Map();
  for (const [client, { operation, recent }] of Object.entries(state.clients)) {
    for (const one of operation ? [operation, ...recent] : recent) {
      const outcome = outcomeOf(client, one, state);
      if (!found.has(outcome.key)) found.set(outcome.key, outcome);
    }
  }
  // Break ties by client order.
  const order = Object.keys(state.clients);
  return [...found.values()]
    .sort((one, two) =>
      two.operation.invoked_at_us - one.operation.invoked_at_us || order.indexOf(two.client) - order.indexOf(one.client)
    )
    .slice(0, atMost);
}

/**
 * Return the step that completed an operation, or the one that invoked it if it is still pending.
 * @param {Outcome} outcome
 * @param {Step[]} steps
 * @returns {Step|undefined}
 */
export function stepOf({ client, operation }, steps) {
  const at_us = operation.completed_at_us ?? operation.invoked_at_us;
  const kind = operation.completed_at_us === null ? "ClientInvoked" : "ClientCompleted";
  return steps.findLast((step) =>
    step.time_us === at_us && step.events.some((event) => event.kind === kind && event.client === client)
  );
}

/**
 * Return a number above all recent values of the key, so that each write is distinct.
 * @param {State} state
 * @param {string} key
 */
export function nextValue(state, key) {
  const requests = foregroundClients(state).flatMap(([, { operation, recent }]) => [operation, ...recent]);
  const values = [
    ...requests.map((request) => request?.key === key && request.value),
    ...Object.values(state.servers).map(({ kv }) => kv[key]),
  ];
  return String(1 + Math.max(0, ...values.map((value) => /^\d{1,9}$/.test(String(value)) ? Number(value) : 0)));
}
