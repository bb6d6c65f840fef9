// The test of a repair: the learner's attack again, a new one by the learner or by the lab, and the verdict.

import { button } from "../../../page/buttons.js";
import { html, icon } from "../../../page/html.js";
import { t } from "../../../words/translate.js";
import { madeMoves, moveButtons, plannedMoves } from "../../lesson/moves.js";
import { describeDifference, describeTest, isOver, reachedDifference } from "../repair_status.js";
import { design } from "./design.js";

/**
 * @import { Difference, RepairTest } from "../../../types/frames.js"
 * @import { Move } from "../../../types/view.js"
 * @import { Kind, QuestionContext } from "../asking.js"
 */

/** @param {Difference} difference */
const drawDifference = (difference) =>
  html`
    <dl class="difference" role="status">
      ${describeDifference(difference).map(([label, says]) =>
        html`
          <div>
            <dt>${label}</dt>
            <dd>${says}</dd>
          </div>
        `
      )}
    </dl>
  `;

/**
 * Draw the buttons that lead on from the state of a test.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 * @param {() => void} retry
 */
function drawButtons({ question, vm, send }, test, retry) {
  const run = (/** @type {string} */ phase) => () =>
    send({ type: "answer", question: question.id, choice: `${question.chosen}/${phase}` });
  const another = (/** @type {string} */ look) => button(t("Choose another repair"), retry, { look: `again ${look}` });
  if (question.state !== "locked") return another(question.state === "wrong" ? "primary" : "sm");
  const watch = (/** @type {string|null} */ look) => button(t("Watch the lab attack"), run("attack"), { look });
  if (test.phase === "search") return [watch(null), another("ghost")];
  if (isOver(test, vm) || question.disturbed) {
    return [watch("primary"), button(t("Attack it yourself"), run("search")), another("ghost")];
  }
  if (vm.playing || vm.pending) return button(t("Pause"), () => send({ type: "pause" }), { icon: "pause" });
  return button(t("Go on"), () => send({ type: "play" }), { look: "primary", icon: "play" });
}

/**
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 * @param {() => void} retry shows the options again
 */
function drawRepairTest(asking, test, retry) {
  const { question, vm, send } = asking;
  const start = vm.began?.[question.stage] ?? 0;
  const { heading, says } = describeTest(question, test, vm);
  const difference = reachedDifference(question, test, vm);
  const mayAct = vm.role === "control" && !vm.recorded;
  const restart = () => send({ type: "answer", question: question.id, choice: `${question.chosen}/search` });
  const searches = test.phase === "search" && question.state === "locked" && mayAct;
  const mark = question.state === "right" ? "check" : question.state === "wrong" ? "cross" : "bolt";
  return html`
    <p id="question">${question.prompt}</p>
    <blockquote>${question.options.find(({ id }) => id === question.chosen)?.says}</blockquote>
    <div class="predict-h">${icon(mark)}<span aria-live="polite">${heading}</span></div>
    <p class="feedback" ?hidden="${!says}">${says}</p>
    ${difference && drawDifference(difference)}
    ${searches && moveButtons(/** @type {Move[]} */ (test.offered), { vm, start, restart, send })}
    ${test.phase === "search" && madeMoves(vm, start)}
    <div class="predict-f">${mayAct && drawButtons(asking, test, retry)}</div>
    ${test.phase !== "search" && plannedMoves(test.moves, vm, start, isOver(test, vm))}
  `;
}

/** @type {Kind} */
export const repair = {
  ...design,
  heading: t("Choose a repair"),
  maySkip: false,
  submit: t("Test this repair"),
  retry: { heading: t("Choose a repair"), cancel: t("Cancel") },
  drawBox(asking, retry) {
    const test = asking.question.repair?.test;
    return test && !asking.open && drawRepairTest(asking, test, retry);
  },
};
