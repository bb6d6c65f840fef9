// Computes the parts, views and targets that a step needs from the rest of the lab.

import { isProjecting } from "../../page/projector.js";
import { windowIs } from "../../page/window.js";
import { panelOf } from "../../state/layout.js";
import { isVoting } from "../../state/view_model.js";
import { pictureOf } from "../figure/step_picture.js";
import { serversNamedIn } from "../pointing.js";
import { WHY } from "./links.js";
import { ifLeft, verdictMoment } from "./moments.js";
import { gesturesFor } from "./moves.js";

/** @import { StepStatus } from "./status.js" */

/**
 * Return the parts of the lab that the steps so far have introduced, or null for all parts. Parts stay when going back.
 * Recordings have all parts. So do classes and projector mode if the lesson uses the inspector, because the presenter's
 * view of it is shared. A step with a button that asks why has the inspector for as long as it is shown.
 * @param {StepStatus} status
 */
export function partsOf({ vm, scenario: { steps }, step, farthest }) {
  const hasAll = vm.recorded ||
    ((vm.inAssignment || isProjecting()) && steps.some(({ shows }) => shows?.includes("inspector")));
  if (!steps[0].shows?.length || hasAll) return null;
  const parts = steps.slice(0, farthest + 1).flatMap(({ shows }) => shows ?? []);
  return [step.html, step.reveal].some((text) => text?.includes(`href="${WHY}"`)) ? [...parts, "inspector"] : parts;
}

/**
 * Return whether a step that names the logs first has moves or subjects that only the stage shows.
 * @param {StepStatus} status
 */
function needsStageFirst({ step: { views, subjects = [], moves = [], targets }, question }) {
  if (views[0] !== "logs" || !views.includes("stage")) return false;
  // A question is about the view that its step names first.
  const isAboutEntries = question?.state === "open" || targets.some((target) => target.includes(":"));
  return moves.length > 0 ||
    (!isAboutEntries && subjects.some((subject) => subject !== "copies" && subject !== "votes"));
}

/**
 * Return the views that an earlier step has opened and that stay, so that the layout does not change back and forth.
 * @param {StepStatus} status
 */
function keptViews({ scenario, step, at }) {
  if (!step.figure || windowIs("tabbed")) return [];
  const earlier = scenario.steps.slice(0, at).flatMap(({ views }) => views);
  const isColumnFree = step.views.every((view) => !["inspector", "picture"].includes(panelOf(view)));
  return ["timeline", ...isColumnFree ? ["logs"] : []].filter((view) => earlier.includes(view));
}

/**
 * Leave out the strips for which a phone has no room beside the logs, unless they are evidence.
 * @param {import("../../types/view.js").StepPicture} picture
 */
function fitPhone({ views, subjects, evidence = [] }) {
  const hidesClients = evidence.includes("logs") && evidence.includes("stage") && !evidence.includes("clients");
  const hidesTimeline = views.includes("logs") && !evidence.includes("timeline");
  return {
    views: views.filter((view) => !(view === "clients" && hidesClients) && !(view === "timeline" && hidesTimeline)),
    subjects: subjects?.filter((subject) => subject !== "client" || !hidesClients),
  };
}

/**
 * @param {StepStatus} status
 * @param {import("./step_text.js").StepText} text
 */
export function needsOf(status, text) {
  const { vm, step, question, ending } = status;
  const figure = ending?.isShown && !vm.timing ? ending.figure : null;
  // Only the stage and the logs can show a run whose action was moved.
  const shown = vm.timing ? { ...step, views: ["stage", "logs", "clients"], targets: [] } : step;
  const picture = pictureOf(shown, figure, question?.picks);
  const first = windowIs("tabbed") && !figure && needsStageFirst(status) ? ["stage"] : [];
  const views = [...new Set([...first, ...picture.views, ...keptViews(status)])];
  const isOpen = question?.state === "open" || (isVoting(vm) && vm.inAssignment?.vote?.question === step.question);
  return {
    ...picture,
    ...windowIs("dense") ? fitPhone({ ...picture, views }) : { views },
    targets: figure || picture.targets.length > 0 ? picture.targets : serversNamedIn(textBeingRead(status, text)),
    // The harm that a repair must prevent gives nothing away.
    awaitsAnswer: !vm.recorded && !question?.repair && (question ? isOpen : step.question !== null),
    pick: question?.picks && !ifLeft(verdictMoment(question, vm), vm) ? question.id : null,
    hasTurns: status.hasTurns,
    gestures: status.moves ? gesturesFor(status.moves) : step.moves?.length ? [] : step.gestures,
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
