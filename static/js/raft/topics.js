// The things that stepping can follow. The server lists each step's topics, by the IDs that are built here.

/** @import { Operation, State } from "../generated/state.js" */
/** @import { Topic, ViewModel } from "../types/view.js" */

import { t } from "../words/translate.js";
import { describeWrite, foregroundClients } from "./outcomes.js";

const MAX_REQUESTS = 3;

/** @returns {Topic} */
export const everyChange = () => ({ id: "", name: t("every change") });

/**
 * @param {string} id
 * @returns {Topic}
 */
export const serverTopic = (id) => ({ id: `server:${id}`, name: id });

/**
 * @param {number} term
 * @returns {Topic}
 */
export const electionTopic = (term) => ({ id: `election:${term}`, name: t("term {term}'s election", { term }) });

/**
 * @param {string} client
 * @param {Operation} operation
 * @returns {Topic}
 */
export const requestTopic = (client, operation) => ({
  id: `request:${client}:${operation.serial}`,
  name: `${client}: ${operation.op === "get" ? t("Read {key}", { key: operation.key }) : describeWrite(operation)}`,
});

/**
 * Return the term of the election that a server is running, or else its current term.
 * @param {State["servers"][string]} server
 */
export const electionTerm = ({ role, term }) => role === "pre_candidate" ? term + 1 : term;

/**
 * Return the latest requests, the elections of the current candidates and leaders, and the servers.
 * @param {State} state
 */
export function listTopics(state) {
  const requests = foregroundClients(state)
    .flatMap(([client, { operation, recent }]) => [operation ?? [], recent].flat().map((each) => ({ client, each })))
    .sort((a, b) => b.each.invoked_at_us - a.each.invoked_at_us);
  const terms = Object.values(state.servers).filter(({ role }) => role !== "follower").map(electionTerm);
  return [
    ...requests.slice(0, MAX_REQUESTS).map(({ client, each }) => requestTopic(client, each)),
    ...[...new Set(terms)].map(electionTopic),
    ...Object.keys(state.servers).map(serverTopic),
  ];
}

/**
 * Return whether following is offered. A lesson has to introduce the timeline first.
 * @param {Partial<ViewModel>} vm
 */
export const mayFollow = ({ shown, verbs, inAssignment }) =>
  !verbs && !inAssignment?.follows && (!shown || shown.has("timeline"));
