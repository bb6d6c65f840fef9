// The run with Raft's rule, or with a moved action, which the views of the cluster draw in place of the user's own.

/** @import { State, Step } from "../generated/state.js" */
/** @import { ViewModel } from "../types/view.js" */
/** @import { UiState } from "./view_model.js" */

import { chosenAnswer } from "./answers.js";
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
 * @property {PreviewRequest} preview
 * @property {Moment} [end] its outcome, once that has arrived
 * @property {(passed_ms: number) => Moment|null} [player]
 * @property {Moment|null} [playing] the moment on the screen while it plays
 */

/**
 * The frame that asked for another run. Downloads and queries name that run with it.
 * @typedef {Extract<import("../generated/frames.js").BrowserFrame, {type: "preview"|"preview_move"}>} PreviewRequest
 */

/**
 * A state of the other run, with the sentences about it if it has any.
 * @typedef {object} Moment
 * @property {string} says
 * @property {string} [notes]
 * @property {State} state
 * @property {number} time_us
 * @property {Step[]} [steps]
 * @property {ViewModel["stateAt"]} [stateAt]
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
 * @param {Pick<ViewModel, "otherRun"|"timing"|"branch">} vm
 * @returns {Moment|undefined}
 */
export const shownEnd = ({ otherRun, timing, branch }) =>
  otherRun?.isShown ? otherRun.playing ?? otherRun.end : previewedEnd(timing, branch);

/**
 * Return the run on the screen: its preview request, or else null for the branch, with its shown and last positions.
 * @param {Pick<import("../room/lab.js").Lab, "uiState"|"playhead">} lab
 */
export function shownRun({ uiState, playhead }) {
  const { branch, position, edge } = playhead;
  const otherRun = openOtherRun(uiState, chosenAnswer(uiState, branch));
  const moment = shownEnd({ otherRun, timing: uiState.timing, branch });
  if (!moment) return { branch, preview: null, position, last: edge.position };
  const { preview, end = moment } = otherRun?.isShown ? otherRun : { ...uiState.timing?.end, end: moment };
  return {
    branch,
    preview: preview ? { ...preview, request: 0 } : null,
    position: moment.state.position,
    last: end.state.position,
  };
}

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
    selection: vm.selection?.kind === "server" ? vm.selection : null,
    challenge: null,
    dismissedAt: 0,
    isPreview: true,
    targets: undefined,
    figure: null,
    note: null,
    decision: null,
    cause: null,
    diagnosis: null,
  };
}
