// Decides what a lecture's projector says about the moment on screen. Pure functions.

/** @import { LectureDocument, Split } from "../../../generated/lecture_frames.js" */
/** @import { Question, RepairTest } from "../../../generated/frames.js" */
/** @import { ViewModel } from "../../../types/view.js" */
/** @import { Conclusions } from "../../../views/lesson/moments.js" */
/** @import { Step } from "./script.js" */

import { endingOf, wentAsExpected, withoutVerdict } from "../../../views/lesson/ending.js";
import { ifLeft, isUnderWay, verdictMoment } from "../../../views/lesson/moments.js";
import { scenarioOf } from "../../../views/lesson/scenario.js";
import { describeAnswer, isPerBranch, kindOf } from "../../../views/question/registry.js";
import {
  describeDifference,
  describeTest,
  markedBlank,
  reachedDifference,
} from "../../../views/question/repair_status.js";
import { t } from "../../../words/translate.js";
import { shownResults } from "./moves.js";
import { isReached } from "./script.js";

/** The maximum number of different answers shown for a question without options. */
const MAX_ANSWERS = 5;

/**
 * @typedef {{count: number, first_count?: number|null}} Votes
 * @typedef {{letter?: string, says?: string, votes?: Votes, look?: "right"|"tried"}} Answer
 */

/**
 * @typedef {object} Content
 * @property {string} title
 * @property {string} [text] HTML
 * @property {string} [code] the HTML of the code in that text, which a question needs
 * @property {string} [prompt]
 * @property {Answer[]} [options] the answers that are shown in full
 * @property {Answer[]} [others] the answers that are reduced to a short label and a bar
 * @property {import("../../../views/answers/rule_form.js").FormState} [rule] a form with its votes, or the rule under test
 * @property {Split} [split]
 * @property {string} [heading] the state of a repair's test, above the explanation
 * @property {string|null} [explanation]
 * @property {string} [conclusion] HTML
 * @property {boolean} [isAtFigure]
 * @property {boolean} [isEarlier] whether the picture has moved on since the question was decided
 */

/** @param {number} index */
const letterAt = (index) => String.fromCharCode(65 + index);

/**
 * @param {Votes[]} bars
 * @returns {Votes}
 */
const sum = (bars) => ({
  count: bars.reduce((all, bar) => all + bar.count, 0),
  first_count: bars.reduce((all, bar) => all + (bar.first_count ?? 0), 0),
});

/**
 * @param {{id: string|null, says: string}[]} options
 * @param {Split} [split]
 * @returns {Answer[]}
 */
const lettered = (options, split) =>
  options.map(({ id, says }, index) => ({
    letter: letterAt(index),
    says,
    votes: split && sum(split.bars.filter(({ choice }) => choice === id)),
  }));

/**
 * Return the answers of a question with one choice.
 * @param {Question} question
 * @param {Split|undefined} split
 * @param {boolean} isDecided
 */
function choiceAnswers(question, split, isDecided) {
  const { options, came_true, chosen, state } = question;
  const all = lettered(options, split);
  const main = all[options.findIndex(({ id }) => id === (isPerBranch(question) ? chosen : isDecided && came_true))];
  if (!main) return { options: all };
  main.look = isDecided && (!isPerBranch(question) || state === "right") ? "right" : "tried";
  if (!isDecided) return { options: all };
  const others = all.filter((each) => each !== main && each.votes).map(({ letter, votes }) => ({ letter, votes }));
  return { options: [main], others };
}

/**
 * Return the answers of a question for a number, a pick or an order.
 * @param {Question} question
 * @param {Split|undefined} split
 * @param {boolean} isDecided
 * @returns {Pick<Content, "options"|"others">}
 */
function freeAnswers(question, split, isDecided) {
  const bars = split?.bars.filter((bar) => bar.choice !== null && (bar.count || bar.first_count)) ?? [];
  const merged = (/** @type {Votes[]} */ rest) =>
    rest.length > 0 ? [{ says: t("Other answers"), votes: sum(rest) }] : [];
  if (isDecided && question.came_true) {
    const says = describeAnswer(question, question.came_true);
    const votes = split && sum(bars.filter(({ right }) => right));
    return { options: [{ says, votes, look: "right" }], others: merged(bars.filter(({ right }) => !right)) };
  }
  const frequent = bars.slice(0, MAX_ANSWERS)
    .sort((a, b) => kindOf(question).compare(a.choice ?? "", b.choice ?? ""))
    .map((votes) => ({ says: describeAnswer(question, votes.choice ?? "", letterAt), votes }));
  return { options: lettered(question.options), others: [...frequent, ...merged(bars.slice(MAX_ANSWERS))] };
}

/**
 * Return the goal of an attack, or the rule that a round adds to the sheet.
 * @param {Step} step
 * @param {ViewModel} vm
 */
function pointOf(step, { goals, lesson, questions }) {
  if (step.moves?.length) return goals.find(({ id }) => step.goals.includes(id))?.title;
  const round = step.views?.includes("sheet") &&
    lesson?.sheet?.find(({ scenario }) => scenario === scenarioOf(lesson)?.id);
  return round ? round.rules[questions?.get(round.question)?.chosen ?? ""]?.says : undefined;
}

/**
 * @param {Question} question
 * @param {RepairTest} test
 * @param {ViewModel} vm
 */
function explainTest(question, test, vm) {
  const { heading, says } = describeTest(question, test, vm);
  const difference = question.state !== "right" && reachedDifference(question, test, vm);
  const lines = difference ? describeDifference(difference).slice(0, 2).map((pair) => pair.join(": ")) : [says];
  return { heading, explanation: lines.filter(Boolean).join("\n") };
}

/**
 * Return what the slide shows of a lesson step. An explanation or a conclusion appears only beside the moment that it
 * describes. A question and its answer stay until the conclusion replaces them.
 * @param {Step} step
 * @param {ViewModel} vm
 * @param {Split[]} splits
 * @param {Pick<Conclusions, "update">} conclusions
 * @returns {Content}
 */
export function stepContent(step, vm, splits, conclusions) {
  const { title, acts } = step;
  const found = vm.questions?.get(step.question ?? "");
  const asked = found?.branch && found.branch !== vm.branch ? null : found ?? null;
  const done = acts.findLastIndex(({ id }) => vm.acted?.has(id));
  const isOpen = asked?.state === "open";
  const isOver = isReached(step, vm.goals) && done === acts.length - 1 && !isUnderWay(vm) && !isOpen;
  const isComplete = isOver && Boolean(asked || !step.question || vm.skipped?.includes(step.id)) && !asked?.disturbed;
  // A presenter who meets the goals without the buttons has no use for them, as in the lesson's panel.
  const isByHand = done < 0 && vm.goals.some(({ id, required }) => required && step.goals.includes(id)) &&
    (!step.question || asked?.state === "right" || asked?.state === "wrong");
  const isLeftToPlay = !isComplete && !isByHand;
  const ending = step.figure && isReached(step, vm.goals) && !isOpen ? endingOf(step, vm, isLeftToPlay) : null;
  const question = step.figure && !ending ? withoutVerdict(asked) : asked;
  const moment = step.figure ? ending?.figure ?? null : conclusions.update(step, isComplete, vm);
  const hasEnded = step.figure ? ending !== null && wentAsExpected(question) : isComplete;
  const isAtEnd = hasEnded && !ifLeft(moment, vm) && vm.position >= (moment?.position ?? 0);
  const conclusion = !isAtEnd ? undefined : step.figure ? step.point : step.reveal;
  const isEarlier = Boolean(ifLeft(ending ? moment : verdictMoment(question, vm), vm));
  const isAtFigure = Boolean(ending?.isShown);
  if (conclusion && (!question || isEarlier || (isAtFigure && question.repair))) {
    return { title, conclusion, isAtFigure };
  }
  // The text leads to a question that was skipped, and does not describe the figure.
  if (!question && step.question && isAtFigure) return { title, isAtFigure };
  if (!question) return { title, text: step.text, prompt: pointOf(step, vm) };

  const split = splits.find((each) => each.question === question.id && each.revealed);
  const isJudged = question.state === "right" || question.state === "wrong";
  const isDecided = isJudged && (isEarlier || vm.position >= (question.position ?? 0));
  const answers = kindOf(question).hasOptions ? choiceAnswers : freeAnswers;
  const { test, form } = question.repair ?? {};
  // At a figure, the conclusion is the one explanation.
  const isExplained = isDecided && !isEarlier && !(ending && conclusion && !isPerBranch(question));
  const rule = form && { form, rule: question.chosen, marked: markedBlank(question, vm), votes: split };
  return {
    title,
    // A question that opens with its step would otherwise hide the text that leads to it.
    text: isOpen && done < 0 ? step.text : undefined,
    code: isAtFigure ? undefined : step.code,
    prompt: question.prompt,
    ...(rule ? { rule } : answers(question, split, isDecided || Boolean(test))),
    split,
    ...(test ? explainTest(question, test, vm) : { explanation: isExplained ? question.feedback : null }),
    conclusion,
    isEarlier,
    isAtFigure,
  };
}

/**
 * Return the presenter's own question or its results, if the class sees one.
 * @param {LectureDocument} known
 * @returns {Content|null}
 */
export function asideContent(known) {
  const [{ asks }, split] = [known.head, shownResults(known)];
  const title = t("A question for you");
  if (asks) return { title, prompt: asks.prompt, options: lettered(asks.options) };
  if (!split) return null;
  const options = split.bars.map(({ choice, says }) => ({ id: choice, says }));
  return { title, prompt: split.prompt, options: lettered(options, split), split };
}
