// The status of the current step, from which the lesson panel is drawn. It is recomputed at every update.

import { t } from "../../words/translate.js";
import { endingOf, figureOf, wentAsExpected, withoutVerdict } from "./ending.js";
import { ifLeft, isUnderWay, verdictMoment } from "./moments.js";
import { areMet, firstIncomplete, goalsOf, hasRequired, questionOf, stepAsking } from "./scenario.js";
import { isPerBranch } from "../question/registry.js";

/**
 * @import { Goal, Lesson, Question } from "../../generated/frames.js"
 * @import { Move, ViewModel } from "../../types/view.js"
 * @import { LessonActs } from "./acts.js"
 * @import { Bookmark } from "./bookmark.js"
 * @import { Conclusions } from "./moments.js"
 * @import { LessonStep, Scenario } from "./scenario.js"
 */

/** @typedef {ReturnType<typeof statusOf>} StepStatus */

/**
 * @param {{vm: ViewModel, lesson: Lesson, scenario: Scenario}} run
 * @param {Bookmark} bookmark
 * @param {LessonActs} acts
 * @param {Conclusions} conclusions
 * @param {number[]} interventions the positions of the interventions on this branch
 */
export function statusOf({ vm, lesson, scenario }, bookmark, acts, conclusions, interventions) {
  const { at, farthest, lateResult } = bookmark;
  const step = scenario.steps[at];
  const [goals, asked] = [goalsOf(step, vm), questionOf(step, vm)];
  const doneElsewhere = bookmark.doneElsewhere(step, vm);
  const isReached = areMet(goals) || doneElsewhere !== null;
  // A student who has answered or skipped may still vote again.
  const isVoting = vm.inAssignment?.vote?.question === step.question;
  const isSkipped = Boolean(vm.skipped?.includes(step.id));
  const awaitsVerdict = !vm.recorded && !(isSkipped && !asked) && (isVoting || isUndecided(step, asked, goals));
  const incomplete = vm.recorded ? -1 : firstIncomplete(scenario, vm);
  const isComplete = Boolean(step.reveal) && !awaitsVerdict && !acts.unfinished;
  // Nothing completes a step without required goals or a question, so its conclusion describes no particular moment.
  const isTimeless = Boolean(vm.recorded) || !(hasRequired(goals) || step.question);
  const concluded = isTimeless || step.figure ? null : conclusions.update(step, isComplete && areMet(goals), vm);
  // The remaining buttons are not needed if the learner has met the goals by hand.
  const isLeftToPlay = at === farthest && acts.next !== null && (acts.begun || !hasRequired(goals));
  const ending = step.figure && isReached && !awaitsVerdict ? endingOf(step, vm, isLeftToPlay) : null;
  const hasFigure = Boolean(step.figure) && !vm.recorded;
  const question = hasFigure && !ending && at === farthest ? withoutVerdict(asked) : asked;
  const hasConclusion = hasFigure
    ? ending !== null && Boolean(step.reveal) && wentAsExpected(question)
    : isComplete && isReached && (isTimeless || concluded !== null);
  // Without actions to guide the learner, the goals are the task.
  const isGuided = acts.some && !step.solution;
  const leftConclusion = hasConclusion ? ifLeft(concluded, vm) : null;
  return {
    ...{ vm, lesson, scenario, step, at, farthest, goals, question, lateResult, interventions, isSkipped },
    /** The end of a step that has a figure, once the run has got there. */
    ending,
    /** Whether the step has buttons that the learner still needs to press. */
    isLeftToPlay,
    isLast: at === scenario.steps.length - 1,
    hasTurns: Boolean(step.moves?.length || question?.repair),
    /** The moves that the learner can make now, if the step is played in turns. */
    moves: offeredMoves(step, question, vm, areMet(goals)),
    /** The branch on which the step was completed, unless it is the current one. */
    doneElsewhere,
    /** Whether the required goals are met, on this branch or another. */
    isReached,
    /** Whether the step is over on this branch, so that the learner is free to play. */
    isFinished: areMet(goals) && !awaitsVerdict,
    /**
     * Initial conditions do not count as progress. A step without actions has no clear start, so it counts as begun.
     */
    hasBegun: !acts.some || acts.begun,
    hasActed: acts.begun,
    /**
     * The goals would give away the answer. If actions guide the learner, they are hidden even before the question
     * opens.
     */
    hidesGoals: !vm.recorded &&
      (question ? question.state === "open" || isVoting : Boolean(step.question && isGuided)),
    /** Whether the goals that are not met yet would name the outcome of an answer that is locked in. */
    hidesOpenGoals: !vm.recorded && isGuided && asked?.state === "locked" && !isPerBranch(asked),
    showsConclusion: hasConclusion && !leftConclusion,
    /** The moment of the conclusion, if the picture has moved on from it. */
    leftConclusion,
    /** The index of the step whose open question blocks playback, or -1. */
    waiting: vm.held && vm.question ? stepAsking(scenario, vm.question) : -1,
    /** The index of an earlier step that is incomplete on this branch, after rewinding and forking, or -1. */
    skipped: incomplete < at && !vm.latest ? incomplete : -1,
  };
}

/**
 * @param {LessonStep} step
 * @param {Question|null} question
 * @param {ViewModel} vm
 * @param {boolean} isDone
 * @returns {Move[]|null}
 */
function offeredMoves({ moves }, question, { role, recorded }, isDone) {
  if (role !== "control" || recorded) return null;
  const test = question?.state === "locked" ? question.repair?.test : null;
  if (test?.phase === "search") return /** @type {Move[]} */ (test.offered);
  return moves?.length && !isDone ? moves : null;
}

/**
 * Return whether a step's conclusion must wait for its question. Without required goals, only the verdict ends the
 * step.
 * @param {LessonStep} step
 * @param {Question|null} question
 * @param {Goal[]} goals
 */
function isUndecided(step, question, goals) {
  if (question?.state === "open" || question?.disturbed) return true;
  if (!step.question || hasRequired(goals)) return false;
  return question === null || (question.state === "locked" && question.chosen !== null);
}

/**
 * Return whether a question or a conclusion describes a later moment than the step's text. Actions alone do not count,
 * because a caption would move their buttons under the pointer.
 * @param {StepStatus} status
 */
export function isTextPast({ vm, lesson, hasTurns, step, question, goals, showsConclusion, leftConclusion, hasActed }) {
  // These texts state a rule or a goal, which is the same at every moment.
  if (vm.recorded || hasTurns || lesson.sheet?.length || step.figure) return false;
  const isConcluded = (showsConclusion || leftConclusion !== null) && (hasRequired(goals) || Boolean(step.question));
  return isConcluded || verdictMoment(question, vm) !== null || (hasActed && question !== null);
}

/**
 * Return the reason why Next is disabled: a missing answer, goal or first action. Return "" if there is none, as in any
 * recording.
 * @param {StepStatus} status
 * @param {LessonActs} acts
 */
export function blockingReason(status, acts) {
  const { vm, step, at, farthest, goals, question, isReached, hidesGoals, hidesOpenGoals, waiting, ending } = status;
  if (vm.recorded) return "";
  if (question?.repair && question.state !== "right") return t("First find a repair that holds.");
  if (question?.disturbed && (question.state === "open" || step.goals.length === 0)) {
    return t("Start this step again first.");
  }
  if (waiting === at) return t("Answer the question first, or skip it.");
  const missing = !isReached && goals.find((goal) => goal.required && !goal.met);
  if (missing) {
    return hidesGoals || hidesOpenGoals
      ? t("First do what the text says.")
      : t("Remaining goal: {goal}", { goal: missing.title });
  }
  // The conclusion and the next step assume that the last action has finished playing.
  // The playhead follows the room with a delay, so the figure comes a little after that.
  const isFigureAhead = vm.live && vm.position < (figureOf(step, vm)?.position ?? 0) && !vm.latest && !ending;
  if (at === farthest && acts.begun && (isUnderWay(vm) || isFigureAhead)) {
    return t("The last action is still running. Press again once it stops.");
  }
  if (at === farthest && acts.next && step.figure && !ending) return t("First: {act}", { act: acts.next });
  // A step without goals may still have a question that only its actions can decide.
  const isOpen = at === farthest && !hasRequired(goals) && question?.state === "locked" && !acts.begun;
  return (vm.edge.position === 0 || isOpen) && acts.next ? t("First: {act}", { act: acts.next }) : "";
}

/**
 * Return whether the step only needs playback to continue: an action is paused, or playback without one has stopped at
 * the verdict.
 * @param {StepStatus} status
 * @param {LessonActs} acts
 */
export function awaitsPlay(status, acts) {
  const { vm, question } = status;
  if (vm.held || !blockingReason(status, acts)) return false;
  if (acts.paused) return true;
  // Turns and the tests of a repair have their own buttons.
  if (status.moves || question?.repair) return false;
  if (vm.role !== "control" || vm.playing || vm.pending || acts.ready || !vm.live) return false;
  const verdict = isPerBranch(question) ? null : verdictMoment(question, vm);
  return Boolean(vm.rests || (verdict && !ifLeft(verdict, vm)));
}

/**
 * Return whether to offer to start the step again.
 * @param {StepStatus} status
 * @param {LessonActs} acts
 * @param {boolean} hasOpenHint
 */
export function offersRestart({ vm, step, at, goals, interventions }, acts, hasOpenHint) {
  if (vm.role !== "control" || !(acts.some || step.solution) || step.moves?.length) return false;
  // An open hint may ask for a restart even if the step is done.
  if (areMet(goals) && !hasOpenHint) return false;
  // Manual interventions, including those before a reload, may also have made the goals unreachable.
  const hasIntervened = (interventions.at(-1) ?? 0) > Math.max(vm.actedAt ?? 0, vm.began?.[at] ?? Infinity);
  // Rewinding and acting can leave a branch on which this step has not begun.
  const isLost = (vm.began?.length ?? 0) <= at && vm.branches.length > 1;
  return acts.begun || hasIntervened || isLost;
}
