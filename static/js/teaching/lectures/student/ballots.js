// Questions as following students see them, with their own answer in place of the presenter's. Pure functions.

/** @import { Ballot, Me } from "../../../generated/lecture_frames.js" */
/** @import { Question } from "../../../generated/frames.js" */

import { isPerBranch } from "../../../views/question/registry.js";
import { t } from "../../../words/translate.js";

/**
 * @param {Question} question as sent by the room
 * @param {Ballot|undefined} ballot
 * @returns {Question}
 */
export function asVoted(question, ballot) {
  // The run shows the design that the class has chosen, so the student's own must not take its place.
  if (isPerBranch(question) && question.chosen !== null) {
    // An answer from a private room also names the phase of its test.
    const choice = ballot?.choice?.split("/")[0] ?? null;
    return { ...question, again: false, ballot: { right: null, feedback: null, ...ballot, choice } };
  }
  const mine = { ...question, again: false, chosen: ballot?.choice ?? null };
  if (!ballot) return question.state === "open" ? mine : { ...mine, feedback: null, missed: true };
  if (ballot.is_void) {
    return { ...mine, chosen: null, feedback: t("The run was changed after you voted, so your vote isn't graded.") };
  }
  if (question.details?.is_opinion && question.came_true !== null) return mine;
  const { right, feedback } = ballot;
  if (right === null && ballot.choice !== null) return { ...mine, state: "locked", feedback: null };
  if (question.state === "open" || question.state === "locked") return { ...mine, state: "locked", feedback: null };
  return { ...mine, state: right ? "right" : "wrong", feedback };
}

/**
 * Return why the answer on the screen earns nothing or can't be changed, or "" if it counts.
 * @param {Question} question as it is shown
 * @param {Me} me
 * @param {boolean} isAlone
 */
export function noteOn({ id, state, chosen, is_late }, { ballots, counted }, isAlone) {
  const ballot = ballots.find(({ question }) => question === id);
  if (ballot?.is_graded === false && !ballot.is_void) return t("This question doesn't earn points.");
  const first = counted[id] ?? (isAlone && state === "open" && !ballot?.is_void ? ballot : undefined);
  const isJudged = state === "right" || state === "wrong";
  if (first && (state === "open" || first.choice !== chosen || (isJudged && !first.right === (state === "right")))) {
    // The lab itself says that a late answer is for practice.
    if (first.choice === null && is_late) return "";
    if (first.choice === null) return t("You skipped this question earlier, so it doesn't earn points now.");
    if (first.right === null) return t("You've already answered this question, and your first answer counts.");
    return first.right
      ? t("Your first answer to this question counts, and it was right.")
      : t("Your first answer to this question counts, and it was wrong.");
  }
  const isBarred = ballot?.is_barred && !isAlone && !isJudged;
  return isBarred ? t("You can't vote again, because exploring alone may have shown you the outcome.") : "";
}

/** Stores the room's questions and emits them again when the user's ballot changes. */
export class Ballots {
  /** @type {Map<string, Question>} */
  #questions = new Map();
  /** @type {Map<string, string>} the last emitted version of each question, as JSON */
  #emitted = new Map();
  #emit;

  /** @param {(question: Question) => void} emit */
  constructor(emit) {
    this.#emit = emit;
  }

  /**
   * @param {Question} question
   * @param {Ballot[]|null} ballots null if the user answers for the room
   */
  receive(question, ballots) {
    this.#questions.set(question.id, question);
    this.#emitIfChanged(question, ballots);
  }

  /** Reset after a reconnect, so that all questions are emitted again. */
  reset() {
    this.#questions.clear();
    this.#emitted.clear();
  }

  /** @param {Ballot[]|null} ballots */
  refresh(ballots) {
    for (const question of this.#questions.values()) this.#emitIfChanged(question, ballots);
  }

  /**
   * @param {Question} question
   * @param {Ballot[]|null} ballots
   */
  #emitIfChanged(question, ballots) {
    const mine = ballots ? asVoted(question, ballots.find((one) => one.question === question.id)) : question;
    const json = JSON.stringify(mine);
    if (this.#emitted.get(question.id) === json) return;
    this.#emitted.set(question.id, json);
    this.#emit(mine);
  }
}
