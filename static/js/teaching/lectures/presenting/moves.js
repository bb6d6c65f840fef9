// Decides what a clicker's two keys do next. Pure functions.

/** @import { LectureDocument } from "../../../generated/lecture_frames.js" */
/** @import { Question } from "../../../generated/frames.js" */
/** @import { Action, ViewModel } from "../../../types/view.js" */
/** @import { Step } from "./script.js" */

import { nextRule } from "../../../raft/rule_forms.js";
import { t } from "../../../words/translate.js";
import { canLookBackAt, figureOf } from "../../../views/lesson/ending.js";
import { isOver } from "../../../views/question/repair_status.js";
import { isReached } from "./script.js";
import { isPerBranch } from "../../../views/question/registry.js";

/**
 * The effect of a key press: actions in the lab, requests to the lecture, or the move to another scenario.
 * @typedef {object} Move
 * @property {"wait"|"begin"|"act"|"play"|"restart"|"turn"|"close"|"split"|"outcome"|"again"|"dismiss"|"leave"|"skip"} kind
 * @property {string} says
 * @property {Action[]} [actions]
 * @property {[path: string, body: Record<string, unknown>][]} [requests]
 * @property {string} [restores] names the attempt to return to the lesson's run
 */

/**
 * @typedef {object} Situation
 * @property {ViewModel} vm
 * @property {Pick<LectureDocument, "head"|"splits">} known
 * @property {Step[]} steps
 * @property {number} at the index of the step on screen
 * @property {boolean} isRewound whether a lesson action went back in time, so that the next one starts there
 * @property {string|null} failed the ID of the action that was refused, or waited in vain
 * @property {string} [restored] the `restores` of the last move that had one
 */

/** @returns {Move} */
export const wait = () => ({ kind: "wait", says: t("Wait until the action has finished") });

/**
 * @param {string} question
 * @param {boolean} [reveals]
 * @returns {Move}
 */
const close = (question, reveals = false) => ({
  kind: "close",
  says: t("Close the vote"),
  requests: [["/vote", { question, seconds: 0, hold: true }], ...reveals ? [reveal(question, true)] : []],
});

/**
 * @param {string} question
 * @param {boolean} revealed
 * @returns {[string, Record<string, unknown>]}
 */
const reveal = (question, revealed) => ["/reveal", { question, revealed }];

/**
 * @param {string} question
 * @returns {Move}
 */
const again = (question) => ({ kind: "again", says: t("Vote again"), requests: [["/vote/again", { question }]] });

/**
 * @param {Step} step
 * @param {Action} [moment] what the cluster shows
 * @returns {Move}
 */
const turnTo = (step, moment = { type: "latest" }) => ({
  kind: "turn",
  says: t("Go to “{title}”", { title: step.title }),
  actions: [{ type: "read", step: step.id, turned: true }, moment],
});

/**
 * Return the move that turns to a step and does its action.
 * @param {Step} step
 * @returns {Move}
 */
function playThrough(step) {
  const [move, [{ does, id }]] = [turnTo(step), step.acts];
  return { ...move, actions: [...move.actions ?? [], { type: "act", text: does, step: step.id, id }] };
}

/**
 * Return the move to a step that has been played, with its figure or else its last moment.
 * @param {Step} step
 * @param {ViewModel} vm
 */
function lookBackAt(step, vm) {
  const figure = figureOf(step, vm);
  if (figure) return turnTo(step, { type: "show_moment", branch: figure.branch, position: figure.position });
  return turnTo(step, vm.live ? undefined : { type: "show_end", step: step.id });
}

/**
 * @param {Step} step
 * @returns {Move}
 */
const restart = (step) => ({
  kind: "restart",
  says: t("Start this step again"),
  actions: [{ type: "act", text: "rewind", step: step.id, id: "" }],
});

/**
 * Return the move that opens a step in the lesson's own run, if the presenter has tried something else.
 * @param {Situation} situation
 * @param {Step} step
 * @returns {Move|null}
 */
function restore({ vm, restored }, step) {
  // A restart keeps the steps that have no actions, so some interventions may stay. It is not tried twice for those.
  const restores = `${step.id} ${vm.unexpected}`;
  // The next action returns to a fixed run by itself, but an open vote comes before that.
  const hasStrayed = vm.unexpected?.length || (vm.leftAt && vm.held);
  if (!hasStrayed || restores === restored) return null;
  return {
    kind: "restart",
    says: t("Restore the lesson's run for “{title}”", { title: step.title }),
    actions: [{ type: "read", step: step.id, turned: true }, ...restart(step).actions ?? []],
    restores,
  };
}

/**
 * Return the presenter's own question whose results are on the screens.
 * @param {Situation["known"]} known
 */
export const shownResults = ({ splits }) => splits.findLast(({ own, revealed }) => own && revealed);

/**
 * Return the next move for a practice problem or a question of the presenter's, which covers the lesson.
 * @param {Situation["known"]} known
 * @returns {Move|null}
 */
function finishAside(known) {
  const { problem, asks } = known.head;
  const dismiss = t("Return to the lesson");
  if (problem) {
    const { question } = problem;
    if (!problem.closed) return close(question);
    if (!problem.revealed) return { kind: "outcome", says: t("Show the outcome"), requests: [reveal(question, true)] };
    return { kind: "dismiss", says: dismiss, requests: [[`/problems/${question}/dismiss`, {}]] };
  }
  if (asks) return close(asks.question, true);
  const results = shownResults(known);
  return results ? { kind: "dismiss", says: dismiss, requests: [reveal(results.question, false)] } : null;
}

/**
 * Return the index of the last step that was opened or in which something was done, or whose question holds the run.
 * @param {Situation} situation
 */
function latestStep({ vm, steps }) {
  const held = vm.held ? steps.findIndex(({ question }) => question === vm.question?.id) : -1;
  const acted = steps.findLastIndex(({ acts }) => acts.some(({ id }) => vm.acted?.has(id)));
  return held >= 0 ? held : Math.max(acted, vm.opening?.step ?? -1);
}

/**
 * @param {Situation} situation
 * @returns {Move}
 */
export function forward(situation) {
  const { vm, known, steps, at, isRewound } = situation;
  const aside = finishAside(known);
  if (aside) return aside;
  const step = steps[at];
  if (!step) {
    const kind = vm.edge.position === 0 && !vm.playing ? "begin" : "play";
    return { kind, says: t("Go to the next change"), actions: [{ type: "stop", by: 1 }] };
  }
  if (vm.pending || vm.judged !== vm.branch) return wait();
  // After a restart of the server, the room sends its questions last. Until then, the run does not seem to be held.
  // But in a step that has started again, the question of an earlier vote comes only with its action.
  const voted = known.head.voting?.question;
  if (voted && voted === step.question && !vm.questions?.has(voted) && !vm.unasked?.includes(voted)) return wait();
  const [latest, next] = [latestStep(situation), steps[at + 1]];
  if ((vm.latest || at < latest) && canLookBackAt(at + 1, steps, vm)) return lookBackAt(next, vm);
  if (vm.latest) {
    const isPast = next && at < vm.latest.step;
    return isPast
      ? turnTo(next)
      : { kind: "turn", says: t("Return to the latest moment"), actions: [{ type: "latest" }] };
  }
  if (at < latest) {
    // A note can be at the same event as the one before it, and so lie before the presenter's own actions.
    if (vm.leftAt && figureOf(next, vm)) return lookBackAt(next, vm);
    if (at + 1 < latest) return turnTo(next, { type: "show_end", step: next.id });
    return (vm.held && restore(situation, next)) || turnTo(next);
  }
  if (!vm.live && !isRewound) {
    return { kind: "turn", says: t("Return to the latest moment"), actions: [{ type: "live" }] };
  }
  if (vm.held) return latest < at ? turnTo(steps[latest]) : restore(situation, step) ?? runVote(situation, step);
  return runStep(situation, step);
}

/**
 * @param {Situation} situation
 * @param {Step} step
 * @returns {Move}
 */
function runVote({ vm, known: { head: { voting }, splits } }, step) {
  if (vm.question?.disturbed) return restart(step);
  if (!voting || voting.question !== step.question) return wait();
  const { question } = voting;
  if (!voting.closed) return close(question);
  const split = splits.find((each) => each.question === question);
  if (split?.answered && !split.revealed) {
    return { kind: "split", says: t("Show how the class voted"), requests: [reveal(question, true)] };
  }
  return { kind: "outcome", says: t("Show the outcome"), requests: [["/vote/outcome", { question }]] };
}

/**
 * Return the next move in the test of a repair. After a broken one comes the most popular of the others, or
 * for a form the same rule with another option at the marked choice.
 * @param {Situation} situation
 * @param {Question} question
 * @returns {Move}
 */
function runRepair({ vm, known }, { id, state, chosen, options, repair, disturbed }) {
  /**
   * @param {string} says
   * @param {string} choice
   * @returns {Move}
   */
  const answer = (says, choice) => ({ kind: "act", says, actions: [{ type: "answer", question: id, choice }] });
  const test = repair?.test;
  if (test && state === "locked") {
    if (isOver(test, vm) || disturbed) return answer(t("Watch the lab attack"), `${chosen}/attack`);
    return { kind: "play", says: t("Go on"), actions: [{ type: "play" }] };
  }
  const bars = known.splits.find(({ question }) => question === id)?.bars ?? [];
  if (repair?.form) {
    const marked = repair.verdict?.blank;
    const rule = nextRule(repair.form, { rule: chosen, marked, failed: repair.failed }, bars);
    return answer(marked ? t("Change the marked choice") : t("Choose another repair"), rule);
  }
  const votes = (/** @type {string} */ option) => bars.find(({ choice }) => choice === option)?.count ?? 0;
  const left = options.map((option) => option.id).filter((option) => !repair?.failed.includes(option));
  return answer(t("Choose another repair"), left.sort((a, b) => votes(b) - votes(a))[0]);
}

/**
 * @param {Situation} situation
 * @param {Step} step
 * @returns {Move}
 */
function runStep(situation, step) {
  const { vm, steps, at, failed, isRewound } = situation;
  const question = vm.questions?.get(step.question ?? "");
  const done = step.acts.findLastIndex(({ id }) => vm.acted?.has(id));
  const [last, next] = [step.acts[done]?.does ?? "", step.acts[done + 1]];
  if (vm.playing && vm.rests) return { kind: "wait", says: t("Finish the animation"), actions: [{ type: "finish" }] };
  if (question?.repair && question.branch === vm.branch && question.state !== "right") {
    return runRepair(situation, question);
  }
  /** @type {Move} */
  const play = { kind: "play", says: t("Go on"), actions: [{ type: "play" }] };
  if (vm.rests && done >= 0 && !isRewound) return play;
  // After improvising, the run may not have reached this step, or an action may have failed.
  if ((vm.began?.length ?? 0) <= at || question?.disturbed || (next && next.id === failed)) return restart(step);
  if (isPerBranch(question) && question?.state === "wrong" && question.again) {
    const { id, options, chosen } = question;
    const choice = options[(options.findIndex((option) => option.id === chosen) + 1) % options.length].id;
    return { kind: "act", says: t("Try another design"), actions: [{ type: "answer", question: id, choice }] };
  }
  if (next) {
    // The rest of a step may go on in a changed run, unless the class has yet to vote on it. A rewind leaves that run.
    const needsLessonsRun = (done < 0 || (step.question && !question)) && !isRewound && next.does !== "rewind";
    const restoring = needsLessonsRun && restore(situation, step);
    if (restoring) return restoring;
    return { kind: "act", says: next.says, actions: [{ type: "act", text: next.does, step: step.id, id: next.id }] };
  }
  if (!isReached(step, vm.goals)) {
    const isLost = Boolean(vm.unexpected?.length) || vm.goals.some(({ id, lost }) => lost && step.goals.includes(id));
    if (isLost || (last && !/\bplay$/.test(last))) return restart(step);
    return vm.playing ? wait() : play;
  }
  const following = steps[at + 1];
  if (!following) {
    const hasJustActed = vm.leftAt && !vm.playing && vm.steps.at(-1)?.cause.kind === "intervention";
    return hasJustActed ? play : { kind: "leave", says: t("Choose the next scenario") };
  }
  return restore(situation, following) ?? (following.isBare ? playThrough(following) : turnTo(following));
}

/**
 * Return the move for going back, which changes neither the run nor any answer.
 * @param {Situation} situation
 * @returns {Move|null}
 */
export function backward({ vm, known, steps, at }) {
  const { voting, problem, asks } = known.head;
  const step = steps[at];
  if (problem || asks) return null;
  const results = shownResults(known);
  if (results) return again(results.question);
  if (!step) return { kind: "turn", says: "", actions: [{ type: "stop", by: -1 }] };
  // After the outcome, the run can continue before the lecture's document says that the vote is over.
  const isHeld = vm.held && vm.question?.id === step.question;
  if (isHeld && voting?.closed && voting.question === step.question && vm.live) return again(voting.question);
  const hasBegun = step.acts.some(({ id }) => vm.acted?.has(id));
  if (vm.live && hasBegun && !vm.latest && !vm.figure) {
    return { kind: "turn", says: "", actions: [{ type: "seek", position: vm.began?.[at] ?? 0 }] };
  }
  const previous = steps[at - 1];
  return previous ? lookBackAt(previous, vm) : null;
}

/**
 * Return the move that skips the open vote, or else the step. What is skipped counts against nobody.
 * @param {Situation} situation
 * @returns {Move|null}
 */
export function skip({ vm, known, steps, at }) {
  if (finishAside(known) || vm.pending) return null;
  const { question } = vm;
  if (vm.held && question && question.id === steps[at]?.question && !isPerBranch(question) && !vm.latest) {
    return { kind: "skip", says: t("Skip the vote"), actions: [{ type: "skip_question", question: question.id }] };
  }
  const next = steps[at + 1];
  return next ? { kind: "skip", says: t("Skip the step"), actions: [{ type: "open_step", step: next.id }] } : null;
}
