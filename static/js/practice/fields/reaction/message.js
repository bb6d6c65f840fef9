// The message that a server sends, on its card.

import { html } from "../../../page/html.js";
import { tc } from "../../../words/translate.js";
import { keyRow, numberList, stepper } from "./controls.js";

/** @typedef {{type: string, fields: Record<string, number|boolean|null>}} Outgoing */

/**
 * The fields of each message, as in MESSAGE_FIELDS of raft_core/practice/server_card.py.
 * @type {Record<string, string[]>}
 */
const FIELDS = {
  none: [],
  RequestVote: ["term", "lastLogIndex", "lastLogTerm"],
  RequestVoteReply: ["term", "voteGranted"],
  AppendEntries: [],
  AppendEntriesReply: ["term", "success"],
};
const DECISIONS = ["voteGranted", "success"];

/**
 * Return a message whose decision, if it has one, is still open.
 * @param {string} type
 * @param {number} term
 * @returns {Outgoing}
 */
export function blankMessage(type, term) {
  const values = FIELDS[type].map((name) => [name, name === "term" ? term : DECISIONS.includes(name) ? null : 0]);
  return { type, fields: Object.fromEntries(values) };
}

/** @param {Outgoing} message */
export function formatMessage({ type, fields }) {
  return type === "none"
    ? tc("server card", "nothing")
    : Object.entries(fields).map(([name, value]) => `${name} ${value}`).join(", ") || type;
}

/**
 * @param {{messages: string[], max_term: number, max_index: number}} field
 * @param {string} id
 * @param {import("../reaction.js").Draft} draft
 * @param {(changes: Partial<import("../reaction.js").Draft>) => void} change
 */
export function drawMessage({ messages, max_term, max_index }, id, { message, state, hasOwnTerm }, change) {
  const fields = FIELDS[message.type].map((name) => {
    const value = message.fields[name];
    const set = (/** @type {number|boolean} */ next) =>
      change({ message: withField(message, name, next), hasOwnTerm: hasOwnTerm || name === "term" });
    if (name === "lastLogIndex") return numberList(name, Number(value), max_index, set);
    if (name === "lastLogTerm") return numberList(name, Number(value), max_term, set);
    const control = name === "term"
      ? stepper(name, Number(value), max_term, set)
      : keyRow("radio", `${id}-decision`, [[true, "true"], [false, "false"]], [value], set);
    return html`
      <div class="card-number" role="group" aria-label="${name}"
        data-name="${name}"><span>${name}</span>${control}</div>
    `;
  });
  /** @type {[string, string][]} */
  const types = messages.map((type) => [type, type === "none" ? tc("server card", "nothing") : type]);
  const setType = (/** @type {string} */ type) =>
    change({ message: blankMessage(type, state.current_term), hasOwnTerm: false });
  const choice = types.length > 1 && keyRow("radio", `${id}-type`, types, [message.type], setType);
  return html`<div class="card-message">${choice}<div class="card-fields">${fields}</div></div>`;
}

/**
 * Return the message with one field changed, if it has that field.
 * @param {Outgoing} message
 * @param {string} name
 * @param {number|boolean} value
 */
export const withField = (message, name, value) =>
  name in message.fields ? { ...message, fields: { ...message.fields, [name]: value } } : message;
