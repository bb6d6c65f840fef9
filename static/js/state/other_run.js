// The run with Raft's rule, or with a moved action, which the views of the cluster draw in place of the user's own.

/** @import { State, Step } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { UiState } from "./view_model.js" */

import { previewedEnd } from "./timing.js";

/**
 * Raft's rules from the decision at the position `action` on.
 * @typedef {{action: number, with_raft: true}} Change
 */

/**
 * @typedef {object} OtherRun
 * @property {Change} change
 * @property {import("../generated/frames.js").CauseAnswer} answer the answer that it belongs to
 * @property {import("../types/view.js").WhySubject & {answer: number}} asked that answer, as the room knows it
 * @property {number} request
 * @property {boolean} isShown whether the switch is on its side
 * @property {Moment & {notes?: string}} [end] its outcome, once that has arrived
 * @property {(passed_ms: number) => Moment|null} [player]
 * @property {Moment|null} [playing] the moment on the screen while it plays
 */

/**
 * A state of the other run, with the sentence about it if it has one.
 * @typedef {{says: string, state: State, time_us: number, steps?: Step[], stateAt?: ViewModel["stateAt"]}} Moment
 */

/** @type {Step[]} */
const NO_STEPS = [];

/**
 * @param {Change|null|undefined} one
 * @param {Change} other
 */
export const isSameChange = (one, other) => one?.action === other.action;

/**
 * Return the other run for as long as its answer is open.
 * @param {UiState} uiState
 * @param {import("../generated/frames.js").CauseAnswer|null} answer
 */
export const openOtherRun = ({ otherRun }, answer) =>
  otherRun && otherRun.answer.question === answer?.question && otherRun.answer.says === answer.says ? otherRun : null;

/**
 * Return the moment of the other run that is on the screen, if any. It is the end, unless the run is playing.
 * @param {ViewModel} vm
 * @returns {Moment|undefined}
 */
export const shownEnd = ({ otherRun, timing, branch }) =>
  otherRun?.isShown ? otherRun.playing ?? otherRun.end : previewedEnd(timing, branch);

/**
 * Return a view model with the other run, which can only be looked at. If none is shown, return the same.
 * @param {ViewModel} vm
 * @returns {ViewModel}
 */
export function withOtherRun(vm) {
  const end = shownEnd(vm);
  if (!end) return vm;
  const { state, time_us, steps = NO_STEPS, stateAt = () => null } = end;
  return {
    ...vm,
    state,
    time_us,
    position: state.position,
    branch: `other ${vm.otherRun?.request ?? vm.timing?.end?.request}`,
    edge: { position: state.position, time_us },
    violations: state.violations,
    previous: null,
    origin: null,
    stateAt,
    step: null,
    steps,
    playing: false,
    rate: 0,
    role: "watch",
    gestures: [],
    culprits: [],
    blamed: [],
    selection: null,
    targets: undefined,
    figure: null,
    cause: null,
    diagnosis: null,
  };
}
