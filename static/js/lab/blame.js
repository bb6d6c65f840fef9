// Asks Why about the harm on the screen, so that the red ring marks the servers that its answer blames.

/** @import { Lab } from "../room/lab.js" */
/** @import { ServerFrame } from "../generated/frames.js" */
/** @import { View, ViewModel } from "../types/view.js" */

import { stepOf } from "../raft/outcomes.js";
import { isUnsafe } from "../raft/properties.js";
import { statusOf } from "../raft/status.js";
import { cancelRequest } from "../room/actions/requests.js";
import { decisionOf, subjectAt } from "../state/answers.js";
import { hasHarm, keepsHarm, verdictOf } from "../state/verdict.js";
import { isInventing } from "../state/view_model.js";
import { isStepFigure, shownViolations } from "../views/figure/contents.js";
import { currentHarm, harmedServers } from "../views/harm.js";

/**
 * Return what the headline's Why would ask about, or null if the picture shows no harm. Without a violation, no changed
 * rule can be to blame.
 * @param {ViewModel} vm
 */
function findSubject(vm) {
  if (keepsHarm(vm)) {
    const verdict = vm.violations.length > 0 && verdictOf(vm);
    return verdict ? subjectAt(verdict.position) : null;
  }
  const unsafe = vm.violations.findLast(isUnsafe);
  const violation = unsafe ?? vm.violations.at(-1);
  const isInFigure = isStepFigure(vm) && shownViolations(vm).some(isUnsafe);
  const isNew = unsafe && isInventing(vm);
  if (!violation || !(isInFigure || isNew || Object.keys(harmedServers(vm)).length > 0)) return null;
  const outcome = currentHarm(vm)?.outcome;
  const step = outcome && stepOf(outcome, vm.steps);
  return step ? { ...subjectAt(step.position), client: outcome.client } : subjectAt(violation.position);
}

/**
 * Return whether the open answer names a decision in a run that has done no harm, so that its marks must not be red.
 * @param {ViewModel} vm
 */
function blamesWithoutHarm({ answer, edge, stateAt }) {
  const end = decisionOf(answer ?? null) && stateAt?.(edge.position);
  return Boolean(end && statusOf(end).harms.length === 0);
}

/**
 * @param {Lab} lab
 * @returns {View & {take: (frame: ServerFrame) => boolean}} `take` returns whether a frame was the reply
 */
export function createBlameFinder(lab) {
  let asked = "";
  /** @type {number|null} */
  let request = null;
  // A recording replies before `send` returns.
  let isSending = false;

  /** @param {string[]|null} servers null until the reply arrives */
  function setBlamed(servers) {
    lab.uiState.blamed = servers;
    lab.changed();
  }

  return {
    update(vm) {
      document.body.toggleAttribute("data-no-harm", blamesWithoutHarm(vm));
      document.body.toggleAttribute("data-only-warning", keepsHarm(vm) && vm.violations.length > 0 && !hasHarm(vm));
      if (vm.otherRun || vm.position > vm.edge.position) return;
      const subject = findSubject(vm);
      // A lesson withholds the answer until its question is answered.
      const key = subject ? JSON.stringify([vm.branch, subject, vm.lessonStep, vm.figure?.step]) : "";
      if (key === asked) return;
      cancelRequest(lab, request);
      [asked, request] = [key, null];
      setBlamed(subject ? null : []);
      if (!subject) return;
      isSending = true;
      request = lab.source.send({
        type: "explain",
        branch: vm.branch,
        ...subject,
        now: subject.client ? vm.position : 0,
      });
      isSending = false;
      if (request === null) setBlamed([]);
    },
    take(frame) {
      if (frame.type !== "why" && frame.type !== "error") return false;
      if (!isSending && !(request && frame.request === request)) return false;
      const why = frame.type === "why" ? frame : null;
      const answer = why?.answers?.find(({ names_decision }) => names_decision);
      setBlamed(why?.deciders ?? decisionOf(answer ?? null)?.targets ?? []);
      return true;
    },
  };
}
