// Computes the parts, views and targets that a step needs from the rest of the lab.

import { isProjecting } from "../../page/projector.js";
import { onPhone } from "../../page/shell.js";
import { panelOf } from "../../state/layout.js";
import { isVoting } from "../../state/view_model.js";
import { pointedAt } from "../figure/targets.js";
import { serversNamedIn } from "../pointing.js";
import { ifLeft, verdictMoment } from "./moments.js";
import { gesturesFor } from "./moves.js";

/** @import { StepStatus } from "./status.js" */

import { WHY } from "./links.js";

/**
 * Return the parts of the lab that the steps so far have introduced, or null for all parts. Parts stay when going back.
 * Recordings have all parts. So do classes and projector mode if the lesson uses the inspector, because the presenter's
 * view of it is shared. A step with a button that asks why has the inspector for as long as it is shown.
 * @param {StepStatus} status
 */
export function partsOf({ vm, scenario: { steps }, step, farthest }) {
  const hasAll = vm.recorded ||
    ((vm.inClass || isProjecting()) && steps.some(({ shows }) => shows?.includes("inspector")));
  if (!steps[0].shows?.length || hasAll) return null;
  const parts = steps.slice(0, farthest + 1).flatMap(({ shows }) => shows ?? []);
  return [step.html, step.reveal].some((text) => text?.includes(`href="${WHY}"`)) ? [...parts, "inspector"] : parts;
}

/**
 * Return whether a step that names the logs first has moves or subjects that only the stage shows.
 * @param {StepStatus} status
 */
function needsStageFirst({ step: { views, subjects = [], moves = [], targets } }) {
  if (views[0] !== "logs" || !views.includes("stage")) return false;
  const pointsAtEntries = targets.some((target) => target.includes(":"));
  return moves.length > 0 ||
    (!pointsAtEntries && subjects.some((subject) => subject !== "copies" && subject !== "votes"));
}

/**
 * Return the views that an earlier step has opened and that stay, so that the layout does not change back and forth.
 * @param {StepStatus} status
 */
function keptViews({ scenario, step, at }) {
  if (!step.figure || onPhone()) return [];
  const earlier = scenario.steps.slice(0, at).flatMap(({ views }) => views);
  const isColumnFree = step.views.every((view) => !["inspector", "picture"].includes(panelOf(view)));
  return ["timeline", ...isColumnFree ? ["logs"] : []].filter((view) => earlier.includes(view));
}

/**
 * Return the view that a phone must show for a figure, because its notes point there.
 * @param {import("../../types/frames.js").StepFigure} figure
 * @param {string[]} views
 */
function mainView({ notes }, views) {
  const targets = notes.flatMap((note) => note.targets);
  const named = targets.map((target) => target.split(".")[0]).find((name) => views.includes(name));
  return named ?? (targets.some((target) => /^(S\d+($|[.>-])|c\d|majority)/.test(target)) && "stage");
}

/**
 * @param {StepStatus} status
 * @param {import("./step_text.js").StepText} text
 */
export function needsOf(status, text) {
  const { vm, step, question, ending } = status;
  const figure = ending?.isShown ? ending.figure : null;
  // The sheet of rules is part of the lesson panel.
  const listed = [...step.views.filter((view) => view !== "sheet"), ...keptViews(status)];
  const named = onPhone() && needsStageFirst(status) ? ["stage", ...listed] : listed;
  const picks = question?.picks && (question.picks === "entries" ? "logs" : "stage");
  const first = figure ? onPhone() && mainView(figure, listed) : picks;
  const views = first ? [first, ...named] : named;
  const isOpen = question?.state === "open" || (isVoting(vm) && vm.inClass?.vote?.question === step.question);
  return {
    step: step.id,
    // On a phone, the logs and the whole timeline together would leave only a few lines for the text.
    views: views.includes("logs") && onPhone() ? views.filter((view) => view !== "timeline") : views,
    figure,
    targets: figure
      ? pointedAt(figure)
      : step.targets.length > 0
      ? step.targets
      : serversNamedIn(textBeingRead(status, text)),
    // The harm that a repair must prevent gives nothing away.
    awaitsAnswer: !vm.recorded && !question?.repair && (question ? isOpen : step.question !== null),
    pick: question?.picks && !ifLeft(verdictMoment(question, vm), vm) ? question.id : null,
    hasTurns: status.hasTurns,
    gestures: status.moves ? gesturesFor(status.moves) : step.moves?.length ? [] : step.gestures,
    subjects: figure ? step.figure?.subjects : step.subjects,
    viewpoint: step.viewpoint,
    hasDashboard: Boolean(step.dashboard),
  };
}

/**
 * @param {StepStatus} status
 * @param {import("./step_text.js").StepText} text
 */
function textBeingRead({ question, showsConclusion }, { narrative, conclusion }) {
  // A pick has its own marks.
  if (question?.state === "open") return question.picks ? "" : question.prompt;
  return (showsConclusion ? conclusion.textContent : question?.prompt ?? narrative.textContent) ?? "";
}
