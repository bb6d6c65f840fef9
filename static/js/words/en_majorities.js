// Text of the picture of two majorities.

import { t } from "./translate.js";

export const majorities = {
  example: t("The voters"),
  examples: {
    live: t("This cluster"),
    three: t("3 voters"),
    four: t("4 voters"),
    five: t("5 voters"),
    single: t("3 to 4"),
    joint: t("3 to 5, joint"),
    direct: t("3 to 5, direct"),
  },
  groups: [t("Group A"), t("Group B")],
  places: { first: t("only in group A"), both: t("in both groups"), second: t("only in group B") },
  count: (/** @type {number} */ needed, /** @type {string} */ voters, /** @type {number} */ count) =>
    t("needs {needed} of {voters}, has {count}", { needed, voters, count }),
  overlap: (/** @type {string} */ servers) => t("Both groups can decide, but they share {servers}. Drag servers up or down to pull them apart.", { servers }),
  short: (/** @type {string} */ group) => t("{group} is now too small to elect a leader or to commit.", { group }),
  neither: t("Both groups are now too small to elect a leader or to commit."),
  apart: t("Pulled apart! The groups share no server, so each can elect its own leader and commit different entries."),
};
