// The parts of a repair's test that are the same for options and for a form.

import { button } from "../../page/buttons.js";
import { html } from "../../page/html.js";
import { t } from "../../words/translate.js";
import { madeMoves, moveButtons, plannedMoves } from "../lesson/moves.js";
import { describeDifference, isOver, reachedDifference } from "./repair_status.js";

/**
 * @import { RepairTest } from "../../types/frames.js"
 * @import { Move } from "../../types/view.js"
 * @import { QuestionContext } from "./asking.js"
 */

/** @param {QuestionContext} asking */
export const mayAct = ({ vm }) => vm.role === "control" && !vm.recorded;

/**
 * Test the chosen repair again, on a new branch.
 * @param {QuestionContext} asking
 * @param {"search"|"attack"} phase
 */
export const startPhase = ({ question, send }, phase) =>
  send({ type: "answer", question: question.id, choice: `${question.chosen}/${phase}` });

/** @param {QuestionContext} asking */
export const playButton = ({ vm, send }) =>
  vm.playing || vm.pending
    ? button(t("Pause"), () => send({ type: "pause" }), { icon: "pause" })
    : button(t("Go on"), () => send({ type: "play" }), { look: "primary", icon: "play" });

/**
 * Draw what the repair has changed, while the picture shows that step.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 */
export function drawDifference({ question, vm }, test) {
  const difference = reachedDifference(question, test, vm);
  if (!difference) return null;
  const rows = describeDifference(difference).map(([label, says]) =>
    html`
      <div>
        <dt>${label}</dt>
        <dd>${says}</dd>
      </div>
    `
  );
  return html`
    <div role="status">
      <dl class="difference">${rows}</dl>
    </div>
  `;
}

/**
 * Draw the moves of a test, with the buttons for them if the learner attacks.
 * @param {QuestionContext} asking
 * @param {RepairTest} test
 */
export function drawMoves(asking, test) {
  const { question, vm, send } = asking;
  const start = vm.began?.[question.stage] ?? 0;
  if (test.phase !== "search") return plannedMoves(test.moves, vm, start, isOver(test, vm));
  const restart = () => startPhase(asking, "search");
  const buttons = question.state === "locked" && mayAct(asking) &&
    moveButtons(/** @type {Move[]} */ (test.offered), { vm, start, restart, send });
  return html`${buttons}${madeMoves(vm, start)}`;
}
