// The question box. It handles the states common to all kinds of question: open, chosen, locked in, then right or wrong.

import { shownPoints } from "../../words/numbers.js";
import { hasFixedRun } from "../../state/fixed_run.js";
import { t } from "../../words/translate.js";
import { button } from "../../page/buttons.js";
import { classes, html, icon, keyed, mount, render } from "../../page/html.js";
import { isJudged } from "../question/asking.js";
import { optionOf } from "../question/choices.js";
import { drawDecided, eventLink, isPast } from "../question/decided.js";
import { describeAnswer, isPerBranch, kindOf } from "../question/registry.js";
import { drawSplit } from "../question/split.js";
import { mistakeOf } from "./ending.js";
import { ifLeft, verdictMoment } from "./moments.js";
import { bringIntoView, keepEquations } from "./reading.js";
import { areMet } from "./scenario.js";

/**
 * @import { Question } from "../../generated/frames.js"
 * @import { Send, ViewModel } from "../../types/view.js"
 * @import { QuestionContext } from "../question/asking.js"
 * @import { Moment } from "./moments.js"
 * @import { StepStatus } from "./status.js"
 */

const VERDICTS = { right: t("That's what happened."), wrong: t("That's not what happened.") };

const PRACTICE = t("Practice only: you've already gone past this question, so it doesn't earn points.");

const CLOSED_HEADINGS = {
  locked: t("Your answer is locked"),
  chosen: t("Your design is in effect"),
  voted: t("Your vote is in"),
  right: t("You were right"),
  wrong: t("It went differently"),
  skipped: t("You skipped this one"),
  missed: t("The class moved on before you answered"),
  closed: t("The vote is closed"),
  told: t("What happened"),
  opinion: t("This question has no right answer"),
};

const MARKS = /** @type {const} */ ({
  open: "lock",
  locked: "lock",
  chosen: "lock",
  right: "check",
  wrong: "cross",
  skipped: "chevr",
  missed: "lock",
  closed: "lock",
  told: "eye",
  opinion: "eye",
});

/**
 * Return the display state of a question. An unanswered question still reveals the correct answer, but counts as
 * neither right nor wrong.
 * @param {Question} question
 */
function stageOf(question) {
  if (question.state === "locked" && question.chosen !== null && isPerBranch(question)) return "chosen";
  if (question.details?.is_opinion && isJudged(question)) return "opinion";
  if (question.state === "open" || question.chosen !== null) return question.state;
  if (question.polled && question.state === "locked") return "closed";
  if (question.state !== "locked") return "told";
  return question.missed ? "missed" : "skipped";
}

/**
 * Return the class's vote on a question, if there is one.
 * @param {Question} question
 * @param {ViewModel} vm
 */
const voteOn = ({ id }, { inAssignment }) => inAssignment?.vote?.question === id ? inAssignment.vote : null;

/**
 * Draw the buttons that submit or skip an answer.
 * @param {QuestionContext} asking
 * @param {boolean} isRetry
 * @param {() => void} leave
 */
function drawButtons({ question, kind, vm, draft, mayAnswer, lock }, isRetry, leave) {
  const vote = voteOn(question, vm);
  if (vm.recorded) return html`<p class="feedback">${t("Nobody had answered when this was recorded.")}</p>`;
  if (vote?.closes) return vote.controls;
  const submit = kind.isPerBranch && vm.inAssignment?.votes ? t("Lock in answer") : kind.submit;
  const hidden = !kind.maySkip && !isRetry;
  return html`
    <div class="predict-f">
      ${button(submit, lock, { look: "primary", disabled: draft === null || !mayAnswer })}
      ${button(isRetry && kind.retry ? kind.retry.cancel : t("Skip"), leave, {
        look: "ghost",
        disabled: !mayAnswer,
        hidden,
      })}
      ${vote?.controls}
    </div>
  `;
}

/**
 * Return the answer that the learner has locked in during an earlier run, if it counts for an open question.
 * @param {Question} question
 * @param {ViewModel} vm
 */
const earlierAnswer = ({ id, state }, { lockedAnswers, recorded }) =>
  state === "open" && !recorded ? lockedAnswers?.[id] : undefined;

/**
 * Draw an answer from an earlier run in place of the options.
 * @param {QuestionContext} asking
 * @param {string} choice
 */
const drawEarlierAnswer = ({ question, mayAnswer, lock }, choice) =>
  html`
    <p class="feedback">${t("You said: “{option}”. ", { option: describeAnswer(question, choice) })}${t(
      "That was in an earlier run, and your first answer counts.",
    )}</p>
    <div class="predict-f">${button(t("Go on with this answer"), lock, { look: "primary", disabled: !mayAnswer })}</div>
  `;

/**
 * Return whether an answer is too late for points, or else what a homework's question is worth.
 * @param {Question} question
 * @param {ViewModel} vm
 * @returns {{isLate?: boolean, cost?: string}}
 */
function stakesOf({ id, state, chosen, is_late }, { inAssignment, shownOutcomes, recorded }) {
  // Votes have their own rules, and the presenter's answers are not graded.
  if (recorded || (inAssignment && !inAssignment.confirmJump)) return {};
  if (state === "open" ? shownOutcomes?.includes(id) : is_late) return { isLate: true };
  const points = inAssignment?.worth?.(id);
  if (state === "right" || state === "wrong") return {};
  if (inAssignment?.isClosed) return { cost: t("This homework is closed, so answers don't earn points.") };
  if (state === "locked") {
    return points && chosen !== null ? { cost: t("An answer earns points only once you finish its step.") } : {};
  }
  if (points === 0) return { cost: t("This question doesn't earn points.") };
  return points
    ? { cost: t("Points for a right answer: {points}. You get none if you skip.", { points: shownPoints(points) }) }
    : {};
}

/**
 * @param {boolean} chosen
 * @param {boolean} later
 */
const describeLocked = (chosen, later) =>
  chosen
    ? (later ? t("A later step shows the answer.") : t("Now see what happens."))
    : later
    ? t("Skipped. A later step shows the answer.")
    : t("Skipped. Now see what happens.");

/**
 * Draw what follows an answer that is locked in: a waiting note, or the result and its explanation.
 * @param {QuestionContext} asking
 * @param {StepStatus} status
 * @param {() => void} retry
 */
function drawFeedback({ question, kind, vm, mayAnswer, send }, status, retry) {
  const { position, state } = question;
  const { step, goals, ending, showsConclusion, isLeftToPlay } = status;
  // Once the goals are met without a verdict, a later step decides the answer.
  const isStepDone = areMet(goals) && (step.figure ? ending !== null : !isLeftToPlay);
  // The notice below the question says why there is no verdict.
  if (question.disturbed) return null;
  if (state === "locked" && !question.polled && voteOn(question, vm)) {
    return html`<p class="feedback">${t("Waiting for the class.")}</p>`;
  }
  const isUnanswered = question.chosen === null && hasFixedRun(vm.lesson);
  const says = state === "locked"
    ? describeLocked(question.chosen !== null || question.polled === true, isStepDone)
    : (ending && showsConclusion) || question.details?.is_opinion
    ? mistakeOf(question)
    : question.feedback ?? (isUnanswered ? "" : VERDICTS[state === "right" ? "right" : "wrong"]);
  const isHere = isPast(vm, question.decided_on ?? null, position ?? 0);
  const decided = drawDecided(question, isHere ? send : null);
  // A design that timed out has no deciding event.
  const hasEvent = position !== null && !(kind.isPerBranch && state === "wrong");
  const link = hasEvent && isHere && !decided && !ending && eventLink(position, send);
  // Repeat the chosen option, because the feedback refers to it and it may be scrolled out of view.
  const chosen = state === "wrong" && !ending && kind.hasOptions && !kind.isPerBranch &&
    question.options.find(({ id }) => id === question.chosen);
  const split = isJudged(question) && vm.inAssignment?.splits.get(question.id);
  const again = question.again && mayAnswer &&
    button(t("Try another design"), retry, { look: classes("sm again", state === "wrong" && "primary"), icon: "fork" });
  return html`
    <p class="feedback" ?hidden="${!says}">${chosen &&
      t("You said: “{option}”. ", { option: chosen.says })}${says}${" "}${link}</p>
    ${split && drawSplit(split, (answer) => describeAnswer(question, answer))}
    ${decided}
    ${again}
  `;
}

/**
 * Draw a verdict that can be read without the step: the question, its answer, and the learner's.
 * @param {Question} question
 */
function drawBriefly(question) {
  const { chosen, came_true, state, prompt } = question;
  const name = (/** @type {string} */ answer) => describeAnswer(question, answer);
  // A design has no outcome among its options, and a pick can have several right answers.
  if (question.details?.is_opinion) {
    const said = chosen !== null && t("You said: “{option}”. ", { option: name(chosen) });
    return html`<p class="briefly"><small>${prompt}</small>${" "}${said}</p>`;
  }
  const outcome = isPerBranch(question) || (state === "right" && question.picks) ? chosen : came_true;
  const answer = outcome && !(question.picks && outcome === "none") ? name(outcome) : null;
  // Two orders would not fit beside the explanation.
  const said = chosen !== null && question.kind !== "order" && t("You said: “{option}”. ", { option: name(chosen) });
  const says = answer === null
    ? said
    : chosen !== null && state === "right" && name(chosen) === answer
    ? t("{answer}, as you predicted.", { answer })
    : [t("{answer}.", { answer }), " ", !isPerBranch(question) && said && html`<span>${said}</span>`];
  return html`<p class="briefly"><small>${prompt}</small>${" "}${says}</p>`;
}

/**
 * Draw the line that replaces a verdict's text once the picture has moved on.
 * @param {Moment} moment
 * @param {Send} send
 */
const drawWayBack = (moment, send) =>
  html`
    <p class="elsewhere">
      ${t("The explanation is about an earlier moment.")}${" "}
      <button type="button" class="evlink" @click="${() => send({ type: "show_moment", ...moment })}">
        ${t("Show it again")}
      </button>
    </p>
  `;

export class QuestionBox {
  node = mount(html`<div class="predict" role="group" aria-labelledby="question" hidden></div>`);
  #send;
  #onChange;
  /**
   * The arguments of the last update.
   * @type {{question: Question, status: StepStatus, vm: ViewModel}|null}
   */
  #shown = null;
  /**
   * The unsubmitted answers, by question ID.
   * @type {Map<string, string|null>}
   */
  #drafts = new Map();
  /** Whether the learner is choosing another design. */
  #isRetry = false;
  /**
   * The questions that have already been scrolled into view.
   * @type {Set<string>}
   */
  #scrolledTo = new Set();
  /**
   * The number of actions pressed when the verdict arrived, or null once another is pressed.
   * @type {number|null}
   */
  #judgedAfter = null;

  /**
   * @param {Send} send
   * @param {() => void} onChange called when the learner chooses an answer, or opens or closes the options
   */
  constructor(send, onChange) {
    this.#onChange = onChange;
    this.#send = send;
    this.node.addEventListener("keydown", (event) => this.#onKey(event));
  }

  /**
   * @param {StepStatus} status
   * @param {boolean} isUnread whether the learner has just opened the step, and will reach the question by reading
   * @param {number} pressed the number of action buttons pressed
   */
  update(status, isUnread, pressed) {
    const { question, vm } = status;
    const before = this.#shown?.question;
    if (question !== before) this.#isRetry = false;
    if (question?.chosen && question.chosen !== before?.chosen) this.#drafts.delete(question.id);
    if (pressed !== this.#judgedAfter || question?.id !== before?.id) this.#judgedAfter = null;
    const heading = () => this.node.querySelector(".predict-h")?.textContent;
    const oldHeading = heading();
    this.#shown = question && { question, status, vm };
    this.#draw();
    if (question?.state === "open") {
      // A newly opened question blocks playback.
      if (!isUnread && !this.#scrolledTo.has(question.id)) bringIntoView(this.node, vm.calm);
      this.#scrolledTo.add(question.id);
    } else if (question && question.id === before?.id && question.state !== before.state) {
      this.#judgedAfter = question.state === "locked" ? null : pressed;
      this.#scrollToVerdict(vm.calm);
    } else if (question?.repair && before && heading() !== oldHeading) this.#scrollToVerdict(vm.calm);
  }

  /** The kind of the question that needs room for its answers, or null. A repair keeps it during the class's vote. */
  get asks() {
    const asking = this.#asking;
    return asking?.open || (asking?.question.repair && voteOn(asking.question, asking.vm)) ? asking.kind.name : null;
  }

  /** The heading of a verdict that arrived after the last action and may still be unread, or null. */
  get newVerdict() {
    return this.#judgedAfter === null ? null : this.node.querySelector(".predict-h");
  }

  /** Whether the question awaits an answer. */
  get isOpen() {
    return this.#shown?.question.state === "open" && !this.#shown.vm.recorded;
  }

  /** Whether a student has chosen an answer to the class's vote, and still has to lock it in. */
  get hasUnsentVote() {
    const asking = this.#asking;
    return Boolean(asking?.open && asking.mayAnswer && asking.vm.inAssignment?.votes && asking.draft !== null);
  }

  /** @returns {QuestionContext|null} */
  get #asking() {
    if (!this.#shown) return null;
    const { question, vm } = this.#shown;
    const picked = vm.picking?.question === question.id ? vm.picking.chosen : null;
    const kind = kindOf(question);
    // After a vote has closed, an answer that was never sent must not look chosen.
    const isTooLate = vm.role !== "control" && voteOn(question, vm)?.isClosed;
    const own = isTooLate ? null : question.picks ? picked : this.#drafts.get(question.id);
    const draft = earlierAnswer(question, vm) ?? own ?? kind.firstDraft(question);
    const hasVoice = vm.role === "control" || vm.inAssignment?.votes === true;
    return {
      question,
      kind,
      vm,
      draft,
      open: question.state === "open" || this.#isRetry,
      mayAnswer: hasVoice && !voteOn(question, vm)?.closes && !question.disturbed,
      choose: (choice, focus) => {
        this.#drafts.set(question.id, choice);
        this.#draw(focus);
        this.#onChange();
      },
      lock: () => this.#answer(question, draft),
      send: this.#send,
    };
  }

  /** @param {string} [focus] the selector of the element to focus */
  #draw(focus) {
    const asking = this.#asking;
    this.node.toggleAttribute("hidden", asking === null);
    if (!asking || !this.#shown) return void render(null, this.node);
    const { status } = this.#shown;
    const { question, kind } = asking;
    const isRetry = this.#isRetry;
    const stage = isRetry ? "open" : stageOf(question);
    const box = kind.drawBox(asking, () => this.#retry(question, true));
    if (box) return this.#render(box, classes("predict tested", stage), focus);
    const earlier = earlierAnswer(question, asking.vm);
    if (earlier) {
      const content = html`
        <div class="predict-h">${icon("lock")}<span>${CLOSED_HEADINGS.locked}</span></div>
        <p id="question">${question.prompt}</p>
        ${drawEarlierAnswer(asking, earlier)}
      `;
      return this.#render(content, "predict open", focus);
    }
    const vote = isJudged(question) ? null : voteOn(question, asking.vm);
    const named = vote?.isClosed ? "closed" : stage === "chosen" && vote ? "voted" : stage;
    const title = named === "open" ? (isRetry && kind.retry || kind).heading : CLOSED_HEADINGS[named];
    const heading = html`<div class="predict-h">${icon(MARKS[stage])}<span aria-live="${
      vote && "polite"
    }">${title}</span></div>`;
    const split = !isJudged(question) && !kind.drawsVotes && asking.vm.inAssignment?.splits.get(question.id);
    // Place a verdict next to its explanation.
    const isVerdict = stage === "right" || stage === "wrong";
    const foot = stage === "open"
      ? drawButtons(asking, isRetry, () => isRetry ? this.#retry(question, false) : this.#answer(question, null))
      : drawFeedback(asking, status, () => this.#retry(question, true));
    const left = isRetry || status.ending ? null : ifLeft(verdictMoment(question, asking.vm), asking.vm);
    // A prompt describes the moment at which it was asked, and the picture shows the verdict's.
    const caption = isJudged(question) && !isRetry && !status.step.figure ? t("Asked earlier:") : null;
    const stakes = stakesOf(question, asking.vm);
    const note = asking.vm.inAssignment?.noteOn?.(question) || (stakes.isLate && PRACTICE);
    const content = html`
      ${!isVerdict && heading}
      <p id="question" data-caption="${caption}">${question.prompt}</p>
      ${kind.draw(asking)}
      ${split && drawSplit(split, (answer) => describeAnswer(question, answer))}
      ${isVerdict && heading}
      ${status.ending && isJudged(question) && !isRetry && drawBriefly(question)}
      ${left && drawWayBack(left, this.#send)}
      ${note && html`<p class="stakes">${note}</p>`}
      ${foot}
      ${stakes.cost && html`<p class="stakes">${stakes.cost}</p>`}
    `;
    const looks = [kind.isPerBranch && "design", left && "left", this.hasUnsentVote && "unsent"];
    this.#render(content, classes("predict", stage, ...looks), focus);
  }

  /**
   * @param {unknown} content
   * @param {string|null|undefined} look
   * @param {string} [focus]
   */
  #render(content, look, focus) {
    const { node } = this;
    const hadFocus = node.contains(document.activeElement);
    if (node.className !== look) node.className = look ?? "";
    render(keyed(this.#shown?.question.id, content), node);
    keepEquations(node);
    // The buttons of a repair's test change while it runs.
    const isLost = hadFocus && !node.contains(document.activeElement) && this.#shown?.question.repair;
    const wanted = focus ?? (isLost ? ".predict-f .btn" : null);
    if (wanted) /** @type {HTMLElement|null} */ (node.querySelector(wanted))?.focus();
  }

  /**
   * Scroll the verdict into view, however long the question is, together with the next action or the step's conclusion.
   * @param {boolean} calm
   */
  #scrollToVerdict(calm) {
    // A student must see whose answer the picture shows.
    if (this.#shown?.question.ballot) return bringIntoView(this.node, calm);
    const status = this.node.querySelector(".tested > .rule-status");
    if (status) return bringIntoView(status, calm);
    const text = this.node.parentElement;
    const next = text?.querySelector(".rest .act.next") ?? text?.querySelector(".reveal:not([hidden])");
    bringIntoView(this.node.querySelector(".predict-h"), calm, next ?? this.node.lastElementChild ?? undefined);
  }

  /**
   * Start or cancel choosing another design.
   * @param {Question} question
   * @param {boolean} isRetry
   */
  #retry({ id }, isRetry) {
    this.#isRetry = isRetry;
    this.#drafts.delete(id);
    this.#draw(isRetry ? "input, [role=switch]" : ".again");
    this.#onChange();
  }

  /**
   * @param {Question} question
   * @param {string|null} choice
   */
  #answer({ id }, choice) {
    this.#isRetry = false;
    this.#send({ type: "answer", question: id, choice });
  }

  /**
   * Handle the shortcuts: A to F select an option, and Enter submits it.
   * @param {KeyboardEvent} event
   */
  #onKey(event) {
    const asking = this.#asking;
    if (!asking?.open || !asking.mayAnswer || event.ctrlKey || event.altKey || event.metaKey) return;
    const option = asking.kind.hasOptions ? optionOf(asking, event.key) : null;
    const isRadio = event.target instanceof HTMLInputElement && event.target.type === "radio";
    if (option) asking.choose(option, `input[value="${CSS.escape(option)}"]`);
    else if (event.key === "Enter" && isRadio && asking.draft) asking.lock();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
}
