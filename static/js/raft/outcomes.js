// The outcomes of client requests, newest first.

/** @import { Client, Entry, Operation, State, Step, WrongAnswer } from "../generated/state.js" */

import { holding } from "./quorum.js";
import { describeTally } from "./quorum_sentences.js";
import { wrongAnswerTo } from "./status.js";
import { committedIn } from "./committed.js";
import { formatDuration, seconds } from "../words/numbers.js";
import { clauses } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/**
 * @typedef {object} Outcome
 * @property {string} key
 * @property {string} client
 * @property {"ok"|"pend"|"unk"|"redirected"|"differs"|"read"|"refusal"|WrongAnswer["kind"]} kind
 * @property {WrongAnswer} [wrong] the engine's verdict, if the answer was not true
 * @property {string} [lackingLeader] a leader that was elected without this confirmed write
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
 * @param {Outcome} outcome
 */
export const isHarmed = ({ wrong, lackingLeader }) => wrong !== undefined || lackingLeader !== undefined;

/**
 * Shorten a key or a value that is too long for a label.
 * @param {string} text
 */
export const abridged = (text) =>
  [...text].length > MAX_CHARACTERS ? `${[...text].slice(0, MAX_CHARACTERS - 1).join("")}…` : text;

/**
 * Describe a write for use in a sentence, such as "x = 1".
 * @param {Pick<Operation, "key"|"value"> & {op: string}} operation
 */
export const describeWrite = ({ op, key, value }) =>
  op === "delete"
    ? t("delete {key}", { key })
    : `${abridged(key)} ${op === "append" ? "+=" : "="} ${abridged(value ?? "")}`;

/** @param {Pick<Operation, "key"|"value"> & Partial<Pick<Operation, "result"|"outcome">> & {op: string}} operation */
export function describeOperation({ op, key, value, result, outcome }) {
  if (op === "get") {
    return outcome === "ok"
      ? t("{key} is {value}", { key, value: String(result ?? t("none")) })
      : t("read {key}", { key });
  }
  if (op === "delete") return t("{key} deleted", { key });
  if (op === "append") return `${key}+=${value}`;
  return result === false ? key : `${key}=${value}`;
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
  const { server: id, lost } = operation;
  if (!id) return t("looking for the leader");
  if (lost) return lost === "request" ? t("request to {id} lost", { id }) : t("reply from {id} lost", { id });
  return isRedirected(operation, state) ? t("redirected to {id}", { id }) : t("waiting for {id}", { id });
}

/**
 * @param {Operation} operation
 * @param {State} state
 * @returns {string}
 */
function pendingNote(operation, state) {
  if (operation.index === null) return describeWait(operation, state);
  return clauses([t("index {index}", { index: operation.index }), replicaNote(operation, state)]);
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

/** @param {WrongAnswer} wrong */
const describeWrong = ({ kind }) =>
  ({
    gone: t("succeeded, then was lost"),
    disputed: t("succeeded, but logs disagree"),
    twice: t("ran twice"),
    denied: t("refused"),
    stale: t("stale"),
    contradicted: t("contradicts another read"),
  })[kind];

/**
 * @param {string} client
 * @param {Operation} operation
 * @param {State} state
 * @returns {Pick<Outcome, "kind"|"note"|"index"|"wrong">}
 */
function classify(client, operation, state) {
  const { outcome, op, result, expected } = operation;
  const wrong = wrongAnswerTo(state, client, operation);
  if (wrong) return { kind: wrong.kind, wrong, index: wrong.indices[0], note: describeWrong(wrong) };
  if (outcome === "pending") {
    return { kind: isRedirected(operation, state) ? "redirected" : "pend", note: pendingNote(operation, state) };
  }
  // A read has no effect, so a timeout leaves nothing uncertain.
  if (outcome === "timeout") return { kind: "unk", note: op === "get" ? t("no answer") : t("outcome unknown") };
  if (outcome === "refused") return { kind: "refusal", note: t("refused") };
  if (op === "cas" && result === false) {
    return { kind: "differs", note: t("was not {value}", { value: expected ?? t("none") }) };
  }
  if (op === "fence" && result === false) return { kind: "differs", note: t("token too old") };
  if (op === "get") return { kind: "read", note: took(operation) };
  const applied = appliedAt(client, operation, state);
  return {
    kind: "ok",
    index: applied,
    note: clauses([applied !== null && t("index {index}", { index: applied }), took(operation)]),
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
