// The message that a server sends, on its card.

import { el } from "../../../page/elements.js";
import { tc } from "../../../words/translate.js";
import { createKeys, createNumberList, createStepper } from "./controls.js";

/** @typedef {{type: string, fields: Record<string, number|boolean|undefined>}} Outgoing */

/** The fields of each message, as in MESSAGE_FIELDS of raft_core/practice/server_card.py. @type {Record<string, string[]>} */
const FIELDS = {
  none: [],
  RequestVote: ["term", "lastLogIndex", "lastLogTerm"],
  RequestVoteReply: ["term", "voteGranted"],
  AppendEntries: [],
  AppendEntriesReply: ["term", "success"],
};
const DECISIONS = ["voteGranted", "success"];

/** Return a message whose decision, if it has one, is still open. @param {string} type @param {number} term @returns {Outgoing} */
export function blankMessage(type, term) {
  const values = FIELDS[type].map((name) => [name, name === "term" ? term : DECISIONS.includes(name) ? undefined : 0]);
  return { type, fields: Object.fromEntries(values) };
}

/** @param {Outgoing} message */
export function formatMessage({ type, fields }) {
  return type === "none"
    ? tc("server card", "nothing")
    : Object.entries(fields).map(([name, value]) => `${name} ${value}`).join(", ") || type;
}

/**
 * The message's term follows currentTerm until the student changes it.
 * @param {{messages: string[], max_term: number, max_index: number}} field
 * @param {string} id
 * @param {Outgoing} message
 * @param {number} currentTerm
 * @param {(message: Outgoing) => void} change
 */
export function createMessage({ messages, max_term, max_index }, id, message, currentTerm, change) {
  const fields = el("div", { class: "card-fields" });
  let followsTerm = true;
  /** @type {ReturnType<typeof createStepper>|null} */
  let stepper = null;
  const set = (/** @type {string} */ name, /** @type {number|boolean} */ value) =>
    change(message = { ...message, fields: { ...message.fields, [name]: value } });

  /** @param {string} name */
  function createField(name) {
    const value = message.fields[name];
    const group = (/** @type {HTMLElement} */ control) =>
      el(
        "div",
        { class: "card-number", role: "group", "aria-label": name, "data-name": name },
        el("span", {}, name),
        control,
      );
    if (DECISIONS.includes(name)) {
      /** @type {[boolean, string][]} */
      const options = [[true, "true"], [false, "false"]];
      return group(
        createKeys(
          "radio",
          `${id}-decision`,
          options,
          value === undefined ? [] : [Boolean(value)],
          ([chosen]) => set(name, chosen),
        ),
      );
    }
    if (name !== "term") {
      return createNumberList(
        name,
        Number(value),
        name === "lastLogIndex" ? max_index : max_term,
        (next) => set(name, next),
      );
    }
    stepper = createStepper(name, Number(value), max_term, (next) => {
      followsTerm = false;
      set(name, next);
    });
    return group(stepper.node);
  }

  function paint() {
    stepper = null;
    fields.replaceChildren(...FIELDS[message.type].map(createField));
  }
  paint();

  /** @type {[string, string][]} */
  const types = messages.map((type) => [type, type === "none" ? tc("server card", "nothing") : type]);
  const choice = types.length > 1 && createKeys("radio", `${id}-type`, types, [message.type], ([type]) => {
    followsTerm = true;
    change(message = blankMessage(type, currentTerm));
    paint();
  });
  return {
    node: el("div", { class: "card-message" }, choice, fields),
    /** @param {number} term */
    followTerm(term) {
      currentTerm = term;
      if (!followsTerm || !stepper) return;
      stepper.show(term);
      set("term", term);
    },
  };
}
