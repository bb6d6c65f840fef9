// The learner's place in a scenario. It follows the questions that open, and the presenter in a class.

import { hasFixedRun } from "../../state/fixed_run.js";
import { t } from "../../words/translate.js";
import { areMet, firstUnfinished, goalsOf, hasRequired, questionOf, stepAsking } from "./scenario.js";
import { isPerBranch } from "../question/registry.js";

/**
 * @import { Question } from "../../generated/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { LessonStep, Scenario } from "./scenario.js"
 */

/**
 * A design question is asked once on each branch.
 * @param {Question} question
 */
const keyOf = ({ id, branch }) => `${id} ${branch ?? ""}`;

/**
 * @param {number} step
 * @param {boolean} right
 */
const describeLateVerdict = (step, right) =>
  right
    ? t("The result for the question at step {step} is in: you were right.", { step })
    : t("The result for the question at step {step} is in: it went differently.", { step });

/** @param {ViewModel} vm */
const isUntouched = ({ branches }) => branches.every(({ last_position }) => last_position === 0);

export class Bookmark {
  /** The index of the current step. */
  at = 0;
  /** The highest index that has been shown. */
  farthest = 0;
  /**
   * The result of a prediction that was decided after the learner had left its step.
   * @type {{at: number, says: string}|null}
   */
  lateResult = null;
  #send;
  /** Whether the first step to show has been chosen. */
  #hasBegun = false;
  /**
   * The ID of the step that the presenter last navigated to.
   * @type {string|null}
   */
  #presented = null;
  /**
   * The keys of the questions that have been asked.
   * @type {Set<string>}
   */
  #asked = new Set();
  /**
   * The keys of the questions whose answer is locked in but not yet decided.
   * @type {Set<string>}
   */
  #locked = new Set();
  /**
   * The branch on which each step was completed, by step ID.
   * @type {Map<string, string>}
   */
  #doneOn = new Map();

  /** The number of the room's last opening of a step, or null until the goals have arrived. */
  #openings = /** @type {number|null} */ (null);

  /** The step that a follower still shows after an opening, until the presenter's view arrives. Otherwise -1. */
  #outdated = -1;

  /** @param {Send} send */
  constructor(send) {
    this.#send = send;
  }

  /**
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  update(scenario, vm) {
    const before = this.at;
    if (vm.judged) this.#followOpening(scenario, vm);
    for (const question of vm.questions?.values() ?? []) {
      this.#followQuestion(question, scenario, vm);
      this.#reportLateResult(question, scenario);
    }
    // `vm.reading` is out of date after a question has changed the step, and a class may set it back before the next update.
    const hasJumped = this.at !== before;
    if (!this.#hasBegun && vm.judged) this.#resume(scenario, vm);
    this.#followPresenter(scenario, hasJumped ? null : vm.reading ?? null);
    this.farthest = Math.max(this.farthest, this.at === this.#outdated ? 0 : this.at, (vm.latest?.step ?? 0) - 1);
    this.#recordCompletion(scenario.steps[this.at], vm);
  }

  /**
   * Go to a step, and tell the room.
   * @param {Scenario} scenario
   * @param {number} at
   * @param {boolean} turned whether the user navigated, rather than the lesson
   */
  go(scenario, at, turned) {
    this.#turnTo(scenario, at);
    this.#send({ type: "read", step: scenario.steps[at].id, turned });
  }

  /**
   * Choose the first step without waiting for the goals, unless there is earlier work to resume.
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  beginIfNew(scenario, vm) {
    if (isUntouched(vm) && !this.#hasBegun) this.#turnTo(scenario, 0);
  }

  /**
   * Return the branch on which a step was completed, unless it is the current branch. The step remains completed.
   * @param {LessonStep} step
   * @param {ViewModel} vm
   */
  doneElsewhere(step, vm) {
    const branch = this.#doneOn.get(step.id) ?? null;
    return vm.recorded || branch === vm.branch ? null : branch;
  }

  /**
   * Forget that a step was completed.
   * @param {LessonStep} step
   */
  reopen(step) {
    this.#doneOn.delete(step.id);
  }

  /**
   * @param {Scenario} scenario
   * @param {number} at
   */
  #turnTo(scenario, at) {
    this.at = at;
    this.#outdated = -1;
    this.lateResult = null;
    this.#hasBegun = true;
    history.replaceState({ ...history.state, step: { scenario: scenario.id, at } }, "");
  }

  /**
   * Turn to a step that the room has opened. Later steps have not been played on its branch.
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  #followOpening(scenario, { opening, inAssignment, reading }) {
    const { number = 0, step = 0 } = opening ?? {};
    const known = this.#openings;
    this.#openings = number;
    if (number === known) return;
    this.farthest = step;
    if (known === null) return;
    for (const { id } of scenario.steps.slice(step)) this.#doneOn.delete(id);
    // A follower turns with the presenter's view, which may have come first.
    if (inAssignment?.follows && reading) this.#outdated = this.at;
    else this.go(scenario, step, false);
  }

  /**
   * Resume at the first incomplete step, or at the last step if all are complete, but not after the step shown before a
   * reload.
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  #resume(scenario, vm) {
    const open = firstUnfinished(scenario, vm);
    const isOver = open < 0 && !vm.recorded && hasRequired(vm.goals);
    const next = isOver ? scenario.steps.length - 1 : Math.max(open, vm.opening?.step ?? -1);
    const saved = history.state?.step;
    const limit = saved?.scenario === scenario.id ? saved.at : next;
    this.#turnTo(scenario, next > 0 && vm.edge.position > 0 ? Math.min(next, limit) : this.at);
  }

  /**
   * Switch to the step of a newly opened question, because playback waits for the answer. The learner in control first
   * finishes the current step, and reaches the question with Next.
   * @param {Question} question
   * @param {Scenario} scenario
   * @param {ViewModel} vm
   */
  #followQuestion(question, scenario, vm) {
    if (this.#asked.has(keyOf(question))) return;
    this.#asked.add(keyOf(question));
    if (question.state !== "open") return;
    const at = stepAsking(scenario, question);
    const readsFirst = this.#hasBegun && at > this.at && vm.role === "control" && !vm.recorded;
    const isLed = vm.inAssignment?.follows && vm.reading;
    // In a fixed run, several steps can end before the first event.
    const isUnread = !this.#hasBegun && hasFixedRun(vm.lesson) && isUntouched(vm);
    if (at >= 0 && at !== this.at && !readsFirst && !isLed && !isUnread) this.go(scenario, at, false);
    this.#hasBegun = true;
  }

  /**
   * @param {Question} question
   * @param {Scenario} scenario
   */
  #reportLateResult(question, scenario) {
    const { state, chosen } = question;
    const wasLocked = this.#locked.delete(keyOf(question));
    if (state === "locked" && chosen !== null) this.#locked.add(keyOf(question));
    const at = stepAsking(scenario, question);
    if (!wasLocked || state === "locked" || state === "open" || at === this.at) return;
    this.lateResult = { at, says: describeLateVerdict(at + 1, state === "right") };
    this.#send({ type: "toast", says: this.lateResult.says });
  }

  /**
   * @param {Scenario} scenario
   * @param {string|null} presented
   */
  #followPresenter(scenario, presented) {
    if (presented === this.#presented) return;
    this.#presented = presented;
    const at = scenario.steps.findIndex(({ id }) => id === presented);
    if (at >= 0 && (at !== this.at || !this.#hasBegun)) this.#turnTo(scenario, at);
  }

  /**
   * @param {LessonStep} step
   * @param {ViewModel} vm
   */
  #recordCompletion(step, vm) {
    const [goals, question] = [goalsOf(step, vm), questionOf(step, vm)];
    // Do not record a failed design, or Next would switch back to it from a later attempt.
    if (isPerBranch(question) && question?.state === "wrong") return;
    if (vm.judged === vm.branch && hasRequired(goals) && areMet(goals)) this.#doneOn.set(step.id, vm.branch);
  }
}
