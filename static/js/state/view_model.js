// Computes the view model from the store, the playhead and the UI state. Pure functions.

/** @import { Goal, Lesson, Question, Replay, Search, Standing, Why } from "../frames.js" */
/** @import { Connection, Recorded, Selection, Side, Tab, ViewModel } from "../view_types.js" */
/** @import { Playhead, Pace } from "./playhead.js" */
/** @import { Store } from "./store.js" */

import { pickingOf } from "../raft/picking.js";

/**
 * The lab's state other than the history and the playhead. `ViewModel` describes the fields that the two types share.
 * @typedef {object} Desk
 * @property {Pace} pace
 * @property {Selection|null} selection
 * @property {Selection|null} hover
 * @property {Tab} tab
 * @property {ReadonlySet<string>|null} shown
 * @property {{id: string, branch: string}|null} paused the lesson action that was paused before it finished
 * @property {number|null} syncRequest the `sync` request that follows the last lesson action, answer or pause, until its reply arrives
 * @property {boolean} rests
 * @property {ReadonlySet<string>} acted
 * @property {number} actedAt
 * @property {number[]} began
 * @property {string} judged
 * @property {"ring"|"spacetime"} view
 * @property {string|null} reading
 * @property {"select"|"partition"} tool
 * @property {string[]} compared the two branches that are being compared, or empty
 * @property {Side|null} side
 * @property {Search|null} search
 * @property {Replay|null} replay
 * @property {boolean} played
 * @property {{own: number, newest: number}} edition
 * @property {Standing|null} standing
 * @property {string} life identifies the server's current instance of the room, and changes on a restart
 * @property {Why|null} why
 * @property {Goal[]} goals
 * @property {ReadonlyMap<string, Question>} questions the latest state of each question, by ID
 * @property {string|null} told the ID of the last question received
 * @property {import("../raft/picking.js").Pick} pick
 * @property {Lesson|null} lesson
 * @property {string} title
 * @property {Record<string, string>} names
 * @property {"control"|"watch"} role
 * @property {Recorded|null} recorded
 * @property {"light"|"dark"} theme
 * @property {string} client
 * @property {Connection} connection
 * @property {{says: string, script: string|null}|null} ending
 * @property {boolean} calm
 * @property {boolean} projector
 * @property {number} viewers
 * @property {number} seen the highest position shown so far
 * @property {import("../view_types.js").InClass|null} [inClass]
 */

/**
 * Round the display time down to one of five stops between two steps, for reduced motion.
 * @param {Playhead} playhead
 * @param {Store} store
 */
function stoppedTime(playhead, store) {
  const { branch, position, time_us } = playhead;
  const from = store.timeOf(branch, position) ?? time_us;
  const to = store.stepAt(branch, position + 1)?.time_us ?? store.edge(branch).time_us;
  if (to <= from) return time_us;
  return from + ((to - from) * Math.floor((5 * (time_us - from)) / (to - from))) / 5;
}

/**
 * Return the branch that the current one is being compared with, if any.
 * @param {Store} store
 * @param {string} branch
 * @param {Desk} desk
 * @returns {ViewModel["compare"]}
 */
function comparedWith(store, branch, { view, compared }) {
  if (view !== "spacetime" || !compared.includes(branch)) return null;
  const other = compared.find((id) => id !== branch);
  return other ? { branch: other, steps: store.stepsOf(other) } : null;
}

/**
 * Return whether the user may answer questions. The controller answers for the room, but in a class each student answers.
 * @param {Pick<Desk, "role"|"inClass">} desk
 */
export const mayAnswer = ({ role, inClass }) => (role === "control" && !inClass?.vote?.closes) || inClass?.votes === true;

/**
 * Return the question that blocks playback. A design question only blocks its own branch.
 * @param {Pick<Desk, "questions">} desk
 * @param {string} branch
 * @returns {Question|null}
 */
export function openQuestion({ questions }, branch) {
  for (const question of questions.values()) {
    if (question.state === "open" && (question.branch === null || question.branch === branch)) return question;
  }
  return null;
}

/**
 * @param {Store} store
 * @param {Playhead} playhead
 * @param {Desk} desk
 * @param {number} at_ms the page clock time that corresponds to the playhead's time
 * @returns {ViewModel}
 */
export function viewModel(store, playhead, desk, at_ms) {
  const { branch, position } = playhead;
  const state = store.stateAt(branch, position);
  const edge = store.edge(branch);
  const steps = store.stepsOf(branch);
  const open = openQuestion(desk, branch);
  return {
    state,
    previous: position > 0 ? store.stateAt(branch, position - 1) : null,
    time_us: desk.calm ? stoppedTime(playhead, store) : playhead.time_us,
    rate: desk.calm ? 0 : playhead.rate,
    at_ms,
    position,
    branch,
    branches: store.branches,
    step: store.stepAt(branch, position),
    steps,
    origin: store.stateAt(branch, steps.length > 0 ? steps[0].position - 1 : position),
    edge,
    playing: playhead.live ? desk.pace.playing : playhead.replaying,
    speed: desk.pace.speed,
    rests: desk.rests,
    pending: desk.syncRequest !== null,
    paused: playhead.replaying ? null : pausedAct(desk, branch),
    shown: desk.shown,
    acted: desk.acted,
    showing: playhead.showing,
    actedAt: desk.actedAt,
    began: desk.began,
    live: playhead.live,
    held: open !== null && !desk.recorded,
    selection: desk.selection,
    hover: desk.hover,
    // In projector mode, the inspector only shows Why.
    tab: desk.projector ? "why" : desk.tab,
    view: desk.view,
    reading: desk.reading,
    tool: desk.tool,
    compare: comparedWith(store, branch, desk),
    side: desk.side,
    search: desk.search,
    replay: desk.replay,
    played: desk.played,
    edition: desk.edition,
    standing: desk.standing,
    why: desk.why,
    goals: desk.goals,
    judged: desk.judged,
    question: open ?? desk.questions.get(desk.told ?? "") ?? null,
    questions: desk.questions,
    picking: mayAnswer(desk) ? pickingOf(open, desk.pick) : null,
    lesson: desk.lesson,
    title: desk.title,
    names: desk.names,
    role: desk.role,
    recorded: desk.recorded,
    theme: desk.theme,
    client: desk.client,
    connection: desk.connection,
    ending: desk.ending,
    violations: state?.violations ?? [],
    calm: desk.calm,
    projector: desk.projector,
    viewers: desk.viewers,
    inClass: desk.inClass,
    behind: playhead.live ? 0 : Math.max(0, edge.position - desk.seen),
  };
}

/** Return the ID of the paused lesson action, unless it has been undone. @param {Desk} desk @param {string} branch */
export function pausedAct({ paused, acted }, branch) {
  return paused?.branch === branch && acted.has(paused.id) ? paused.id : null;
}
