// The comments that staff write on a student's work.

import { t } from "../../words/translate.js";

/**
 * Return the heading of a comment on a puzzle's explanation.
 * @param {{by: string}} mark
 * @param {string|null|undefined} marking
 */
export const commentHeading = ({ by: name }, marking) =>
  marking === "again" ? t("Comment from {name} on an earlier hand-in", { name }) : t("Comment from {name}", { name });
