// The vote below a lesson's question in the lab: its state for everyone, and the presenter's buttons.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */
/** @import { InAssignment } from "../../../types/view.js" */

import { html } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { presents } from "../document.js";
import { closedVote, openVote } from "../vote.js";

/**
 * @param {LectureDocument} known
 * @param {boolean} isDesign whether the presenter answers the question too
 * @param {(path: string, body: Record<string, unknown>) => void} post send a request to a path of the lecture
 * @returns {InAssignment["vote"]}
 */
export function lessonVote(known, isDesign, post) {
  const { voting, closing } = known.head;
  if (!voting) return null;
  const { question, closed, is_repeated } = voting;
  const teaches = presents(known);
  const { answered = 0, of = 0, revealed } = known.splits.find((each) => each.question === question) ?? {};
  const until_ms = closing?.question === question ? closing.until_ms : null;
  const state = !closed && is_repeated && t("Second vote. The last answer counts.");
  const buttons = closed
    ? teaches && closedVote({ isHeld: true, mayReveal: !revealed }, (path) => post(path, { question }))
    : openVote({ answered, of, until_ms, teaches }, (seconds) => post("/vote", { question, seconds, hold: true }));
  const controls = html`<div class="lesson-vote"><p class="vote-state" role="status">${state}</p>${buttons}</div>`;
  return { question, controls, closes: teaches && !isDesign, isClosed: closed };
}
