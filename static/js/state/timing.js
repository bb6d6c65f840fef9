// The state of *Earlier or later?*: one action, the moment to which it is moved, and how that run ends.

/** @import { Timing as Sweep, TimingRow } from "../generated/frames.js" */
/** @import { Step } from "../generated/state.js" */
/** @import { Moment, PreviewRequest } from "./other_run.js" */
/** @import { ViewModel } from "../types/view.js" */

/**
 * The time of the action, or null for the run without it. `with_raft` chooses the row with Raft's rules.
 * @typedef {{time_us: number|null, with_raft: boolean}} Move
 */

/**
 * @typedef {object} Timing
 * @property {{branch: string, action: number, subject: number|null, now: number}} asked the sweep, as the room knows it
 * @property {Sweep|null} sweep the bands so far
 * @property {Move|null} move null until the action's own time is known
 * @property {Moment & {move: Move, request: number, preview: PreviewRequest}} [end] the latest run that has arrived
 * @property {{request: number, move?: Move, keeps?: boolean}|null} pending the request that awaits its reply
 * @property {boolean} [wantsBranch] whether the move is still to become a branch
 * @property {{branch: string, move: Move}|null} [kept] the move that was made a branch last
 * @property {boolean} [isPredicting] whether the bands are hidden, until the learner has said where they change
 * @property {number} [predicted_us]
 * @property {boolean} [isFollowed] whether a lecture's presenter has opened it
 */

/**
 * The action whose move would reach a challenge's goal, and the subject of the sweep that shows it.
 * @typedef {{action: number, subject: number, kind?: string, isEarlier: boolean}} NearMiss
 */

/**
 * @param {Move|null|undefined} one
 * @param {Move|null|undefined} other
 */
export const isSameMove = (one, other) => one?.time_us === other?.time_us && one?.with_raft === other?.with_raft;

/**
 * Return the move that leaves the action where it is.
 * @param {Sweep} sweep
 * @returns {Move}
 */
export const ownMove = ({ time_us }) => ({ time_us, with_raft: false });

/**
 * @param {Sweep} sweep
 * @param {Move} move
 */
export const rowOf = ({ rows }, { with_raft }) => rows[with_raft ? rows.length - 1 : 0];

/**
 * @param {TimingRow} row
 * @param {number|null} time_us
 */
export const bandAt = ({ bands }, time_us) =>
  time_us === null ? undefined : bands.findLast(({ start_us }) => start_us <= time_us);

/**
 * Return the end of the moved run, unless the branch on the screen is that run.
 * @param {Timing|null|undefined} timing
 * @param {string} branch
 */
export const previewedEnd = (timing, branch) =>
  timing?.kept && timing.kept.branch === branch && isSameMove(timing.kept.move, timing.end?.move)
    ? undefined
    : timing?.end;

/**
 * Return whether a step is an action that can be moved, without answering a question that the lesson has yet to ask.
 * @param {ViewModel} vm
 * @param {Step|null|undefined} step
 */
export function mayMove({ recorded, played, lesson, questions, verbs, puzzle, held, began = [], isComplete }, step) {
  if (recorded || played || verbs || held || !step?.action || step.action.kind === "rule") return false;
  if (puzzle && step.position <= puzzle.start) return false;
  const steps = /** @type {{steps: {question: string|null}[]}|undefined} */ (lesson?.scenario)?.steps ?? [];
  const coming = isComplete ? [] : steps.slice(Math.max(0, began.length - 1));
  return !coming.some(({ question }) => question && (questions?.get(question)?.state ?? "open") === "open");
}
