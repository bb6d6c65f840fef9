// Chooses the client and the value of a request that takes one press, and writes its script.

/** @import { State } from "../generated/state.js" */
/** @import { Request } from "../types/view.js" */

import { foregroundClients, nextValue } from "../raft/outcomes.js";

const USUAL_CLIENTS = ["c1", "c2", "c3"];
/** The number of requests that can wait at once. */
const MAX_CLIENTS = 60;

/** @param {State} state */
export const clientNames = (state) => [...new Set([...foregroundClients(state).map(([id]) => id), ...USUAL_CLIENTS])];

/**
 * @param {State} state
 * @param {string} client
 */
export const isWaiting = (state, client) => state.clients[client]?.last === "pending";

/**
 * Return the chosen client, or another one while it waits, because a client has one request at a time.
 * @param {State} state
 * @param {string} chosen
 * @param {string[]} [busy] the clients whose requests the state does not show yet
 * @param {string} [to] a server that the client must reach
 */
export function freeClient(state, chosen, busy = [], to = "") {
  const spare = Array.from({ length: MAX_CLIENTS }, (_, at) => `c${at + 1}`);
  const isFree = (/** @type {string} */ id) =>
    !isWaiting(state, id) && !busy.includes(id) && !state.clients[id]?.unreached?.includes(to);
  return [chosen, ...clientNames(state), ...spare].find(isFree) ?? chosen;
}

/**
 * Quote a script argument if it contains spaces or special characters.
 * @param {string} word
 */
export function quoted(word) {
  return /^[\w.+-]+$/.test(word) ? word : `"${word.replace(/[\\"]/g, "\\$&")}"`;
}

/**
 * Return a request in Raft script, without its client.
 * @param {Request} request
 * @param {string} key
 * @param {number|string} value
 */
export function requestScript({ op, to, isLocal }, key, value) {
  const words = op === "put" ? ["put", quoted(key), value] : ["get", quoted(key), ...isLocal ? ["read=local"] : []];
  return [...words, ...to ? [`to=${to}`] : []].join(" ");
}

/**
 * The requests that were sent, but are not on screen yet. Without them, quick presses would repeat a client and a
 * value.
 */
export class UnseenRequests {
  /** @type {{client: string, key: string, value: number, serial: number}[]} */
  #sent = [];
  #position = 0;

  /**
   * Forget the requests that a state shows. After a rewind, none of them is coming.
   * @param {State} state
   */
  update(state) {
    const hasRewound = state.position < this.#position;
    this.#position = state.position;
    this.#sent = this.#sent.filter(({ client, serial }) => !hasRewound && serialOf(state, client) <= serial);
  }

  /**
   * Return the value of the next write.
   * @param {State} state
   * @param {string} key
   */
  value(state, key) {
    const sent = this.#sent.filter((one) => one.key === key).map(({ value }) => value + 1);
    return Math.max(Number(nextValue(state, key)), ...sent);
  }

  /**
   * Choose the client and the value of a request, and remember them until it is seen or cancelled.
   * @param {State} state
   * @param {string} chosen
   * @param {string} key
   * @param {boolean} isWrite
   * @param {string} [to] the server that is asked
   */
  add(state, chosen, key, isWrite, to) {
    const client = freeClient(state, chosen, this.#sent.map((one) => one.client), to);
    const request = { client, key, value: isWrite ? this.value(state, key) : 0, serial: serialOf(state, client) };
    this.#sent.push(request);
    const cancel = () => void (this.#sent = this.#sent.filter((one) => one !== request));
    return { ...request, cancel };
  }
}

/**
 * @param {State} state
 * @param {string} client
 */
const serialOf = (state, client) => state.clients[client]?.operation?.serial ?? 0;
