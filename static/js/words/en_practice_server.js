// Text of the practice problems in which a student plays a server or reviews its code.

import { t, tc } from "./translate.js";

export const card = {
  turn: (/** @type {number} */ turn, /** @type {number} */ turns) => t("Turn {turn} of {turns}", { turn, turns }),
  you: (/** @type {string} */ server) => t("{server} (you)", { server }),
  reset: tc("server card", "Start over"),
  role: tc("server card", "role"),
  roles: {
    follower: tc("server card", "follower"),
    candidate: tc("server card", "candidate"),
    leader: tc("server card", "leader"),
  },
  none: tc("server card", "none"),
  votes: tc("server card", "votes from"),
  was: (/** @type {string|number} */ value) => t("was {value}", { value }),
  expected: (/** @type {string|number} */ value) => t("should be {value}", { value }),
  decrease: (/** @type {string} */ name) => t("Decrease {name}", { name }),
  increase: (/** @type {string} */ name) => t("Increase {name}", { name }),
  logHint: t("Click an entry to delete it and all after it."),
  remove: (/** @type {number} */ index, /** @type {number} */ term) => t("Index {index}, term {term}: delete from here on", { index, term }),
  restore: (/** @type {number} */ index) => t("Index {index} is deleted: restore it", { index }),
  append: tc("server card", "Append"),
  appendEntry: (/** @type {number} */ number, /** @type {number} */ term) =>
    t("Append entry {number} of the message, of term {term}", { number, term }),
  logIs: (/** @type {string} */ terms) => t("Your log is now {terms}.", { terms }),
  disk: t("Write to disk first"),
  send: tc("server card", "Send"),
  nothing: tc("server card", "nothing"),
  changes: t("Changes to your state"),
};

export const code = {
  line: (/** @type {number} */ number) => t("Line {number}", { number }),
  noLine: t("No line is selected."),
  here: tc("line of code", "here"),
  notHere: tc("line of code", "not here"),
  correction: t("The correct code"),
};
