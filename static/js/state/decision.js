// Chooses the decision to draw, among those that the room has sent.

/** @import { DecisionFigure } from "../generated/frames.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { UiState } from "./view_model.js" */

/**
 * Return whether the user has stepped to the event on the screen, or has selected it.
 * @param {ViewModel} vm
 */
const isChosen = ({ stepping, selection, position, cause }) =>
  Boolean(stepping || cause || (selection?.kind === "event" && selection.position === position));

/**
 * Return whether the run rests on an event, and the picture is free for its decision.
 * @param {ViewModel} vm
 */
export function mayDrawDecision(vm) {
  if (vm.playing || vm.rate || !vm.step || vm.viewpoint || vm.isDiagnosing || vm.note) return false;
  // Labels could answer a question, or use Raft's words before a lesson has introduced them.
  if (vm.held || vm.awaitsAnswer || vm.verbs || vm.inAssignment?.vote || vm.shown?.has("terms") === false) return false;
  if (!vm.lesson) return true;
  const hasOwnFigure = vm.figure && !vm.cause && (vm.figure.notes.length > 0 || vm.figure.focus.length > 0);
  // A lesson step begins on the last event of the step before.
  return !hasOwnFigure && (Boolean(vm.figure) || isChosen(vm) || !vm.began?.includes(vm.position));
}

/**
 * Return the decision to draw: that of the open answer in the Why tab, or else that of the event on the screen.
 * @param {ViewModel} vm
 * @param {UiState} uiState
 * @returns {DecisionFigure|null}
 */
export function shownDecision(vm, { foundDecision: found }) {
  if (!mayDrawDecision(vm)) return null;
  const decided = vm.layout?.folded.includes("inspector") ? null : vm.answer?.decided;
  if (decided?.decision && decided.shown_at === vm.position && !vm.cause) return decided.decision;
  // Any other moment of an answer keeps its own note.
  if (vm.cause && (decided?.position !== vm.position || vm.cause.notes[0]?.says !== vm.answer?.moments.at(-1)?.says)) {
    return null;
  }
  const decision = found?.branch === vm.branch && found.position === vm.position ? found.decision : null;
  return decision?.is_routine && !isChosen(vm) ? null : decision;
}

/**
 * Return what the logs point at: the marks of a decision and the user, or else the targets of a lesson or an answer. A remark
 * is about values that were not compared, so they get no frame.
 * @param {Pick<ViewModel, "decision"|"targets"|"marks">} vm
 */
export const pointedTargets = ({ decision, targets = [], marks = [] }) =>
  decision
    ? [...new Set([...decision.labels.flatMap((label) => label.look === "remark" ? [] : label.targets), ...marks])]
    : targets;
