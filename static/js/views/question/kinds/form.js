// Repairs with a form. The learner builds a rule, the lab attacks it, and the choice that did the harm is marked.

import { button } from "../../../page/buttons.js";
import { classes, html } from "../../../page/html.js";
import { windowIs } from "../../../page/window.js";
import { chosenIn, GAP } from "../../../raft/rule_forms.js";
import { t, tc } from "../../../words/translate.js";
import { ruleForm, ruleSummary } from "../../answers/rule_form.js";
import { isJudged, shownAnswer } from "../asking.js";
import { describeTested, drawOwnVote } from "../own_vote.js";
import { describeTest, isOver, markedBlank } from "../repair_status.js";
import { drawCurrentMove, drawDifference, drawMoves, mayAct, playButton, startPhase } from "../repair_test.js";
import { drawStatus } from "./design.js";

/**
 * @import { Question, RepairTest, RuleForm } from "../../../generated/frames.js"
 * @import { Kind, QuestionContext } from "../asking.js"
 */

const formOf = (/** @type {Question} */ { repair }) => /** @type {RuleForm} */ (repair?.form);

/**
 * Draw the form. The mark goes away when its choice is changed, because nothing is known about the new one.
 * @param {QuestionContext} asking
 * @param {string|null} rule
 * @param {boolean} isEditable
 */
function drawForm({ question, vm, choose }, rule, isEditable) {
  const form = formOf(question);
  const blank = form.blanks.find(({ id }) => id === markedBlank(question, vm));
  const marked = blank && chosenIn(form, rule, blank) === chosenIn(form, question.chosen, blank) ? blank.id : null;
  const votes = vm.inAssignment?.splits.get(question.id);
  return ruleForm({ form, rule, marked, votes, change: isEditable ? choose : undefined });
}

/**
 * Draw the button that shows the harmful decision, or returns from it.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 */
function decisionButton({ question: { state, position: harm }, vm, send }, { decision }) {
  if (state !== "wrong" || !decision || harm === null || decision.position === harm || vm.inAssignment?.follows) {
    return null;
  }
  return vm.position === decision.position
    ? button(t("Go to the harm"), () => send({ type: "seek", position: harm }))
    : button(t("Go to the decision"), () => send({ type: "seek", position: decision.position }));
}

/**
 * Draw the button that plays the moves after the verdict, if there are any.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 */
function restButton({ vm, send }, { ends_us }) {
  const text = `play ${ends_us - vm.edge.time_us}us`;
  return ends_us > vm.edge.time_us && !vm.playing &&
    button(t("Play the rest"), () => send({ type: "act", text, step: "", id: "" }), { icon: "play" });
}

/**
 * Draw the lab's attacks that an accepted rule survives, each with a button that plays it.
 * @param {QuestionContext} asking
 */
function drawSurvived(asking) {
  const { question: { id, repair }, send } = asking;
  const attacks = repair?.survived ?? [];
  const items = attacks.map(({ beats, answer }) => {
    const watch = () => send({ type: "answer", question: id, choice: answer });
    const control = mayAct(asking) && button(tc("attack", "Watch"), watch, { look: "sm", subject: beats });
    return html`<li><span>${beats}</span>${control}</li>`;
  });
  return attacks.length > 0 && html`
    <details class="survived">
      <summary>${t("It also survives the lab's {n:attack|attacks}", { n: attacks.length })}</summary>
      <p>${t("Each attack breaks a different choice:")}</p>
      <ul>${items}</ul>
    </details>
  `;
}

/**
 * Draw the buttons that lead on from the state of a test.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 * @param {(() => void)|null} edit opens the form, if it is not shown
 */
function drawButtons(asking, test, edit) {
  const { question, vm, draft, lock } = asking;
  const change = (/** @type {string} */ look) => edit && button(t("Change the rule"), edit, { look: `again ${look}` });
  if (!edit && draft !== question.chosen) return [button(t("Test this rule"), lock, { look: "primary" })];
  if (question.state === "wrong") return [change("primary") ?? button(t("Test again"), lock)];
  if (question.state === "right") {
    return [
      restButton(asking, test),
      button(t("Attack it yourself"), () => startPhase(asking, "search")),
      change("ghost"),
    ];
  }
  const isIdle = test.phase === "search" || isOver(test, vm) || question.disturbed;
  const attack = button(t("Watch the lab attack"), () => startPhase(asking, "attack"));
  return [isIdle ? attack : playButton(asking), change("ghost")];
}

/**
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 * @param {() => void} edit
 */
function drawTest(asking, test, edit) {
  const { question, vm, draft } = asking;
  const { ballot, chosen } = question;
  // The form gives way to a phone's picture, to the learner's moves, to a student's own vote and to the verdict.
  const isBrief = windowIs("dense") || Boolean(ballot) || question.state === "right" ||
    (test.phase === "search" && !isJudged(question));
  const marked = markedBlank(question, vm);
  const shown = isBrief
    ? ruleSummary({ form: formOf(question), rule: chosen, marked })
    : drawForm(asking, draft, mayAct(asking));
  const isOutdated = !isBrief && draft !== chosen;
  return html`
    <p id="question" class="${isBrief && !ballot && "vh"}">${ballot ? describeTested(question) : question.prompt}</p>
    ${shown}
    <div class="${classes("rule-status", isOutdated && "outdated")}">
      ${isOutdated && html`<small>${t("Before your change:")}</small>`}
      ${drawStatus(question, describeTest(question, test, vm))}${drawCurrentMove(asking, test)}
      ${drawDifference(asking, test)}
    </div>
    ${drawSurvived(asking)}
    <div class="predict-f">
      ${mayAct(asking) && drawButtons(asking, test, isBrief ? edit : null)}${decisionButton(asking, test)}
    </div>
    ${drawOwnVote(question, marked)}
    ${!vm.figure && drawMoves(asking, test)}
  `;
}

/** @type {Kind} */
export const form = {
  heading: t("Build a better rule"),
  isPerBranch: true,
  drawsVotes: true,
  maySkip: false,
  submit: t("Test this rule"),
  retry: { heading: t("Change the rule"), cancel: t("Cancel") },
  firstDraft: (question) => question.chosen ?? formOf(question).start,
  describe(question, answer) {
    const form = formOf(question);
    return form.blanks.map((blank) => blank.says.replace(GAP, chosenIn(form, answer, blank)?.says ?? "")).join(" ");
  },
  draw(asking) {
    const isEditable = asking.open && asking.mayAnswer && !asking.vm.recorded;
    const how = isEditable && formOf(asking.question).table && t("The logs are examples. Press a case to change it.");
    const harm = asking.open && asking.question.state === "wrong" && asking.question.feedback;
    return html`
      ${how && html`<p class="how">${how}</p>`}
      ${drawForm(asking, shownAnswer(asking), isEditable)}
      ${harm && html`<div class="rule-status"><small>${t("Why your last rule failed:")}</small><p>${harm}</p></div>`}
    `;
  },
  drawBox(asking, edit) {
    const test = asking.question.repair?.test;
    return test && !asking.open && drawTest(asking, test, edit);
  },
};
