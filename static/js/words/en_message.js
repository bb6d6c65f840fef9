// Text of a message that is opened up.

import { t, tc } from "./translate.js";

export const message = {
  title: (/** @type {string} */ type, /** @type {string} */ from, /** @type {string} */ to) => t("{type} from {from} to {to}", { type, from, to }),
  noEntries: t("none (a heartbeat)"),
  entries: (/** @type {number} */ first, /** @type {number} */ last) => first === last ? t("index {index}", { index: first }) : t("indices {first} to {last}", { first, last }),
  pairs: (/** @type {number} */ keys) => t("{keys:key|keys}", { keys }),
  added: (/** @type {string} */ fields) => t("Additional fields: {fields}", { fields }),
  sender: tc("message row", "sender"),
  request: tc("message row", "message"),
  receiver: tc("message row", "receiver"),
  fromTheStart: t("prevLogIndex is 0, so no earlier entry has to match."),
  marked: (/** @type {number} */ index, /** @type {number} */ term, /** @type {string} */ has) =>
    t("Outlined: prevLogIndex {index}, with prevLogTerm {term}. {has}", { index, term, has }),
  has: (/** @type {string} */ id, /** @type {number} */ term) => t("{id} has an entry of term {term} there.", { id, term }),
  endsAt: (/** @type {string} */ id, /** @type {number} */ last) => t("{id} has no entry there: its last index is {last}.", { id, last }),
  inSnapshot: (/** @type {string} */ id) => t("{id}’s snapshot covers that index.", { id }),
  wouldAccept: (/** @type {string} */ id) => t("If it arrived now, {id} would accept it.", { id }),
  wouldRefuse: (/** @type {string} */ id) => t("If it arrived now, {id} would refuse it.", { id }),
  whySent: t("Why was it sent?"),
};
