// Text of the practice problems about partitions and membership changes.

import { t, tc } from "./translate.js";

export const partition = {
  side: (/** @type {number} */ number) => t("side {number}", { number }),
};

export const members = {
  label: t("The members of each configuration"),
  configuration: tc("members", "configuration"),
  outside: tc("members", "not included"),
  seats: {
    leader: tc("members", "leader"),
    voter: tc("members", "voter"),
    learner: tc("members", "learner"),
    down: tc("members", "voter, down"),
    empty: tc("members", "voter, empty"),
  },
};

export const plan = {
  action: t("The action of the next step"),
  actions: (/** @type {string} */ names) => t("Actions: {names}", { names }),
  pickOne: t("Choose an action, then click its server."),
  pickSeveral: t("Select all voters of the new configuration."),
  append: t("Add this step"),
  full: t("The plan is full. Delete a step to add another."),
  added: (/** @type {number} */ number, /** @type {string} */ step) => t("Step {number}: {step}", { number, step }),
  delete: (/** @type {number} */ number) => t("Delete step {number}", { number }),
  deleted: (/** @type {number} */ number) => t("Step {number} was deleted.", { number }),
};
