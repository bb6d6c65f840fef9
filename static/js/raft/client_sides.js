// The clients that are on one side of a partition.

/** @import { State } from "../generated/state.js" */

import { list } from "../words/punctuation.js";
import { t } from "../words/translate.js";

/**
 * Return the servers that each client on a side can reach, by the client's name.
 * @param {State} state
 * @returns {Map<string, string[]>}
 */
export const placedClients = ({ clients, servers }) =>
  new Map(
    Object.entries(clients).flatMap(([id, { unreached }]) =>
      unreached ? [[id, Object.keys(servers).filter((server) => !unreached.includes(server))]] : []
    ),
  );

/**
 * Say which servers a client reaches.
 * @param {string[]|undefined} reached undefined for a client on no side
 */
export function describeReach(reached) {
  if (!reached) return t("reaches every server");
  return reached.length > 0 ? t("reaches {servers}", { servers: list(reached) }) : t("reaches no server");
}

/**
 * Return the side that has the most of some servers, or undefined if none has any.
 * @param {string[]} servers
 * @param {string[][]} sides
 */
export function sideWith(servers, sides) {
  const count = (/** @type {string[]} */ side) => side.filter((id) => servers.includes(id)).length;
  return sides.filter(count).sort((one, two) => count(two) - count(one)).at(0);
}
