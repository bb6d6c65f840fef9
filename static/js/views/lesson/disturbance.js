// The notice that the learner has changed what a lesson step assumes, with the way back.

import { button } from "../../page/buttons.js";
import { classes, html } from "../../page/html.js";
import { HARMLESS_VERBS } from "../../generated/frames.js";
import { describeMove } from "../../raft/move_sentences.js";
import { enumeration } from "../../words/punctuation.js";
import { t } from "../../words/translate.js";
import { areMet } from "./scenario.js";
import { isPerBranch } from "../question/registry.js";

/**
 * @import { Question } from "../../generated/frames.js"
 * @import { StepStatus } from "./status.js"
 */

const MAX_NAMED = 3;

/** @param {string} line an intervention, as Raft script */
const isFault = (line) => !HARMLESS_VERBS.has(line.split(" ")[0]);

/**
 * List the likeliest causes: the first faults, since later ones are often attempts to repair them.
 * @param {string[]} lines
 */
function listOf(lines) {
  const causes = lines.some(isFault) ? lines.filter(isFault) : lines;
  const named = causes.slice(0, MAX_NAMED).map((line) => `“${describeMove(line)}”`);
  return `${enumeration(named)}${causes.length > MAX_NAMED ? " …" : ""}`;
}

/**
 * @param {Question} question
 * @param {string[]} lines
 */
function aboutQuestion(question, lines) {
  const cause = lines.length > 0
    ? t("You also did {actions}, so this run doesn't answer the question.", { actions: listOf(lines) })
    : t("This isn't the run the question asks about.");
  const isKept = question.state === "locked" && question.chosen !== null && !isPerBranch(question);
  return isKept ? `${cause} ${t("Your answer is saved for the next run.")}` : cause;
}

/**
 * @param {string[]} lines
 * @param {boolean} isOwn whether the user made them, and not a presenter
 */
function aboutText(lines, isOwn) {
  // A harmless intervention is only named as a cause once the run has contradicted an answer.
  if (!lines.some(isFault)) return "";
  const actions = listOf(lines);
  return isOwn
    ? t("You also did {actions}. The text may not match your run.", { actions })
    : t("This run also includes {actions}. The text may not match it.", { actions });
}

/** @param {StepStatus} status */
const disturbedQuestion = ({ vm }) =>
  [...vm.questions?.values() ?? []].find(({ disturbed, repair }) => disturbed && !repair);

export class Disturbance {
  /**
   * The learner's unexpected interventions. Those made after the step has finished are not added.
   * @type {string[]}
   */
  #lines = [];
  /** The branch and the step that `#lines` belongs to. */
  #run = "";
  #says = "";

  get isShown() {
    return this.#says !== "";
  }

  /**
   * @param {StepStatus} status
   * @returns {boolean} whether the notice has just appeared
   */
  update(status) {
    const { vm, step, at, farthest, goals } = status;
    // A detour has no goals, so only its figure ends it.
    const isFinished = step.is_detour ? Boolean(status.ending?.figure) : status.isFinished;
    const question = disturbedQuestion(status);
    const run = `${vm.branch} ${step.id}`;
    // Ignore the interventions of later steps when the learner returns to a completed one.
    // The step after a detour begins together with it.
    const isBehind = at + Number(Boolean(step.is_detour) && !isFinished) < farthest;
    const unexpected = (isBehind && areMet(goals)) || vm.latest || vm.judged !== vm.branch ? [] : vm.unexpected ?? [];
    if (!isFinished || question || this.#run !== run) this.#lines = unexpected;
    this.#run = run;
    const wasShown = this.isShown;
    const isOwn = !vm.inAssignment?.follows;
    const says = question ? aboutQuestion(question, isOwn ? this.#lines : []) : aboutText(this.#lines, isOwn);
    this.#says = vm.recorded ? "" : says;
    return this.isShown && !wasShown;
  }

  /**
   * @param {StepStatus} status
   * @param {() => void} restart
   */
  notice(status, restart) {
    const look = classes("sm", disturbedQuestion(status) && "primary");
    return html`
      <div class="disturbed" ?hidden="${!this.isShown}">
        <p role="status">${this.#says}</p>
        ${button(t("Start this step again"), restart, { look, icon: "restart", hidden: status.vm.role !== "control" })}
      </div>
    `;
  }
}
