// Saves what the server can't compute from a learner's runs: where to resume, and the texts and pictures for the recap.

/** @import { Question, ServerFrame } from "../generated/frames.js" */
/** @import { Lab } from "../room/lab.js" */
/** @import { Answered } from "../room/progress.js" */
/** @import { Seat } from "../room/session.js" */

import { describeAnswer, isPerBranch } from "../views/question/registry.js";
import { t } from "../words/translate.js";
import { saveProgress, withPlace, withReview } from "../room/progress.js";
import { claimFor, sceneOf } from "./second_try.js";

/**
 * Return the texts with which the recap reviews a question that was missed.
 * @param {Question} question
 * @returns {Partial<Answered>}
 */
export function reviewOf(question) {
  const { state, chosen, came_true, prompt, feedback, is_late } = question;
  if (came_true === null || (state === "right" && !is_late)) return {};
  // The feedback starts by correcting the chosen option, so it would seem to contradict the right answer without it.
  const mistake = state === "wrong" && !isPerBranch(question) && chosen !== null && describeAnswer(question, chosen);
  const said = mistake ? t("You said: “{option}”. ", { option: mistake }) : "";
  // A design has no right answer, because only the chosen one was tried.
  const answer = isPerBranch(question) ? "" : describeAnswer(question, came_true);
  return { prompt, answer, feedback: feedback ? said + feedback : "", claim: is_late ? undefined : claimFor(question) };
}

/**
 * @param {Lab} lab
 * @param {Seat} seat
 * @param {string} scenario `lesson/scenario`
 * @param {number} steps
 * @returns {(frame: ServerFrame) => void} must be called with every frame of the learner's run
 */
export function createProgressSaver(lab, { room, key }, scenario, steps) {
  /** The IDs of the open questions. The run waits at the moment at which they were asked. */
  const open = new Set();
  /** @type {number|null} */
  let step = null;
  let isBegun = false;

  /** @param {Question} question */
  function keep(question) {
    const { id, branch, state, chosen, stage } = question;
    if (state === "open") return void open.add(id);
    const on = branch ?? lab.playhead.branch;
    const cluster = open.delete(id) && chosen !== null && !question.is_late &&
      lab.store.stateAt(on, lab.store.edge(on).position);
    const review = { ...reviewOf(question), ...cluster && { scene: sceneOf(cluster) } };
    saveProgress((progress) => withReview(progress, scenario, id, { step: stage, ...review }));
  }

  return (frame) => {
    if (frame.type === "question" && !frame.is_skipped) keep(frame);
    if (frame.type === "goals") step = frame.step;
    else if (frame.type !== "question") return;
    isBegun ||= frame.type === "goals" ? frame.goals.some(({ met }) => met) : frame.chosen !== null;
    if (step === null) return;
    const place = { step, steps, isBegun, at_ms: Date.now(), seat: step < steps ? { room, key } : null };
    saveProgress((progress) => withPlace(progress, scenario, place));
  };
}
