// The answer that the Why tab shows, and the figures of its moments.

/** @import { CauseMoment, StepFigure } from "../generated/frames.js" */
/** @import { Step } from "../generated/state.js" */
/** @import { ViewModel, WhySubject } from "../types/view.js" */
/** @import { UiState } from "./view_model.js" */

/**
 * The answer that a class's presenter shows: its place among those about the subject, and that of its moment or -1.
 * `change` is that of the other run on the screen.
 * @typedef {{subject: WhySubject, answer: number, moment: number, change?: import("./other_run.js").Change|null}} FollowedAnswer
 */

/**
 * Return the answer to the question that the user chose, or else to the first one. Return null if there is none.
 * @param {UiState} uiState
 * @param {string} branch
 */
export function chosenAnswer(
  { why, chosenQuestion, followedAnswer, tab, selection, lesson, isDiagnosing, needs, otherRun },
  branch,
) {
  // Only the rules say why a message was sent.
  if (selection?.kind === "event" && selection.isSending) return null;
  // An answer stays open while its preview is inspected in another tab.
  const answers = ((tab === "why" || otherRun?.isShown) && why?.branch === branch && why.answers) || [];
  // In a lesson, the tab is about the rules. A harm comes first only if the step has not opened the tab itself.
  const showsHarm = answers[0]?.names_decision && !needs?.views.includes("why");
  if (lesson && !selection && !isDiagnosing && !showsHarm) return null;
  if (followedAnswer) return answers[followedAnswer.answer] ?? null;
  const effects = selection?.kind === "event" && selection.asksEffects && answers.find((each) => each.lists_effects);
  return answers.find(({ question }) => question === chosenQuestion) ?? (effects || answers[0]) ?? null;
}

/**
 * Return the moment of an answer at which a changed rule decided, if it has one.
 * @param {import("../generated/frames.js").CauseAnswer|null} answer
 */
export function decisionOf(answer) {
  const decisions = answer?.moments.filter(({ instead }) => instead) ?? [];
  return decisions.find(({ position }) => position === answer?.decided?.position) ?? decisions[0];
}

/**
 * Return the subject of a step, or of a server there.
 * @param {number} position
 * @param {string|null} server
 * @returns {WhySubject}
 */
export const subjectAt = (position, server = null) => ({
  position,
  server,
  index: 0,
  now: 0,
  is_stall: false,
  client: "",
});

/**
 * Return what to ask about a selected event. What has become of a client's request depends on the playhead's position.
 * An action that is asked about with `now` also gets the answer about what followed from it, and a server
 * the answer about what it is counting.
 * @param {{position: number, server?: string, client?: string, asksEffects?: boolean, isCount?: boolean}} event
 * @param {Step|null} step
 * @param {number} now
 * @returns {WhySubject}
 */
export function subjectOfEvent({ position, server, client = "", asksEffects, isCount }, step, now) {
  if (isCount) return { ...subjectAt(position, server), now: position };
  const isRequest = step?.events.some(({ kind }) => kind === "ClientInvoked" || kind === "ClientCompleted");
  const asOf = isRequest ? now : asksEffects || isByHand(step) ? position : 0;
  return { ...subjectAt(position, server), client, now: server ? 0 : asOf };
}

/**
 * Return whether a step was done to the servers, such as a crash. They still decide about a message delivered by hand.
 * @param {Step|null} step
 */
export const isByHand = (step) => step?.cause.kind === "intervention" && !step.cause.message;

/**
 * @param {CauseMoment} moment
 * @param {string} branch
 * @returns {StepFigure}
 */
export const figureOf = ({ position, says, targets }, branch) => ({
  step: "",
  branch,
  position,
  focus: targets,
  notes: targets.length > 0 ? [{ says, targets: targets.slice(0, 1) }] : [],
});

/**
 * Return the figure of an answer's selected moment, for as long as the playhead rests there and the answer is open.
 * @param {UiState} uiState
 * @param {{branch: string, position: number, replaying: boolean}} playhead
 */
export function shownCause(uiState, { branch, position, replaying }) {
  const { cause, followedAnswer, tab } = uiState;
  const followed = followedAnswer && chosenAnswer(uiState, branch)?.moments[followedAnswer.moment];
  const figure = followed ? figureOf(followed, branch) : cause?.figure;
  return figure?.branch === branch && figure.position === position && !replaying && tab === "why" ? figure : null;
}

/**
 * Return whether a moment's figure is on the stage.
 * @param {CauseMoment} moment
 * @param {ViewModel} vm
 */
export const isShown = (moment, { branch, cause }) =>
  JSON.stringify(figureOf(moment, branch)) === JSON.stringify(cause);
