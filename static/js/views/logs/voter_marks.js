// A server's mark in a column of voters, for the table of logs and its legend.

/** @import { Mark, VoterColumn, VoterGroup } from "./voters_model.js" */

import { html } from "../../page/html.js";
import { termClass } from "../../page/term_hues.js";
import { t, tc } from "../../words/translate.js";

/** @type {Record<Mark, string>} */
const MARK_TEXTS = {
  counted: "✓",
  refused: tc("column", "refused"),
  // "Not yet" would read as "not yet a voter".
  waiting: tc("column", "voter"),
  voter: tc("column", "voter"),
  learner: t("learner"),
};

/**
 * Create a mark. It is a flat tile with a word, so that it does not look like a checkbox.
 * @param {Mark} mark
 * @param {number} term
 */
export const voterMark = (mark, term) =>
  html`<span class="voter-mark ${termClass(term)}" data-mark="${mark}">${MARK_TEXTS[mark]}</span>`;

/**
 * Describe a server's place in a column for screen readers.
 * @param {VoterColumn} column
 * @param {VoterGroup} group
 * @param {string} server
 */
export function describeMark({ name, owner: id }, { label, marks }, server) {
  const says = {
    counted: t("counted by {id}", { id }),
    refused: t("refused to vote for {id}", { id }),
    waiting: t("not yet counted by {id}", { id }),
    voter: MARK_TEXTS.voter,
    learner: t("a learner, not a voter"),
  }[marks[server]];
  return t("{name}: {count}", { name: `${name} ${label}`.trim(), count: says ?? t("not one of them") });
}
