// Computes the view model from the store, the playhead and the UI state. Pure functions.

/** @import { Diagnosis, Goal, Lesson, Question, Replay, Search, Standing, Why } from "../generated/frames.js" */
/** @import { Connection, Needs, Recorded, Selection, Side, Tab, ViewModel } from "../types/view.js" */
/** @import { Pace } from "./pacing.js" */
/** @import { Playhead } from "./playhead.js" */
/** @import { Store } from "./store.js" */

import { isCompactLab } from "../page/shell.js";
import { figureOfNote, notesModel } from "./notes.js";
import { pickingOf } from "../raft/picking.js";
import { nameAuthorsIn } from "../raft/lamps.js";
import { adoptPaceOf } from "../raft/times.js";
import { chosenAnswer, decisionOf, shownCause } from "./answers.js";
import { shownDecision } from "./decision.js";
import { actedOf } from "./fixed_run.js";
import { layoutOf } from "./layout.js";
import { openOtherRun } from "./other_run.js";
import { speedAfter } from "./pacing.js";

/**
 * The lab's state other than the history and the playhead. `ViewModel` describes the fields that the two types share.
 * @typedef {object} UiState
 * @property {Pace} pace
 * @property {Selection|null} selection
 * @property {Selection|null} hover
 * @property {Tab} tab
 * @property {ReadonlySet<string>|null} shown
 * @property {Needs|null} needs
 * @property {readonly string[]} opened
 * @property {readonly string[]} closed the panels that the user has closed, although they open by default
 * @property {boolean} full
 * @property {ViewModel["pinned"]} [pinned]
 * @property {boolean} stepping
 * @property {ViewModel["followed"]} [followed]
 * @property {{id: string, branch: string}|null} paused the lesson action that was paused before it finished
 * @property {number|null} syncRequest the `sync` request that follows the last lesson action, answer or pause, until
 *   its reply arrives
 * @property {boolean} rests
 * @property {ReadonlySet<string>} acted
 * @property {number} actedAt
 * @property {number} [movedAt]
 * @property {{position: number, time_us: number}} [dismissed] the step at which the user last dismissed a harm
 * @property {string|null} [viewpoint]
 * @property {number[]} began
 * @property {ViewModel["figures"]} [figures]
 * @property {{figure: import("../generated/frames.js").StepFigure, from: number}|null} [cause] the selected moment of
 *   an answer, and the position to return to
 * @property {string[]} [unexpected]
 * @property {number} [leftAt] the position at which the branch has left the lesson's fixed run
 * @property {boolean} [isComplete]
 * @property {string} judged
 * @property {"ring"|"spacetime"} view
 * @property {string|null} reading
 * @property {string[]} compared the two branches that are being compared, or empty
 * @property {number} [differenceRequests]
 * @property {Side|null} side
 * @property {Search|null} search
 * @property {string[]|null} [blamed] the servers that Why blames for the harm on the screen; null until it has replied
 * @property {import("../raft/challenges.js").Challenge|null} [challenge] that of the rule that was changed last
 * @property {import("../generated/frames.js").GoalVerdict} [goalVerdict] the room's latest verdict on that challenge
 * @property {Blame} [harm] the last run that a search found, or the one that this page demonstrates
 * @property {Replay|null} replay
 * @property {boolean} played
 * @property {import("../generated/frames.js").FailedTest|null} [failedTest]
 * @property {{own: number, newest: number}} edition
 * @property {Standing|null} standing
 * @property {string} life identifies the server's current instance of the room, and changes on a restart
 * @property {Why|null} why
 * @property {import("../generated/frames.js").FoundDecision} [foundDecision] the room's latest reply about a decision
 * @property {import("../types/view.js").WhySubject} [whySubject]
 * @property {import("../types/view.js").WhySubject} [answeredSubject] the subject of `why`, which can be an earlier one
 * @property {import("./other_run.js").OtherRun|null} [otherRun]
 * @property {boolean} [comparesOtherRun] whether the branch that is being made of it opens in the comparison
 * @property {ViewModel["timing"]} [timing]
 * @property {ViewModel["nearMiss"]} [nearMiss]
 * @property {import("../generated/frames.js").NearMiss} [nearMissReply] the room's latest reply about one
 * @property {string} [inspectedStep] the lesson step in which the user has asked for the inspector
 * @property {string} [chosenQuestion] the one of its questions that the user has chosen
 * @property {import("./answers.js").FollowedAnswer|null} [followedAnswer]
 * @property {boolean} [isDiagnosing]
 * @property {ViewModel["askedDiagnosis"]} [askedDiagnosis]
 * @property {(Diagnosis & {drawn: number})|null} [diagnosis] `drawn` is the number of the attempt on the stage
 * @property {import("../generated/frames.js").RunNotes} [notebook]
 * @property {import("./notes.js").Reading|null} [noteReading]
 * @property {ViewModel["draft"]} [draft]
 * @property {ViewModel["givenAnswers"]} [givenAnswers]
 * @property {boolean} [isMarking]
 * @property {boolean} [isAuthor] whether the user has changed the title or the notes in this tab
 * @property {string} [room] the room's ID
 * @property {boolean} [startsExample] whether the first note is to be shown when the notes arrive
 * @property {Goal[]} goals
 * @property {ViewModel["skipped"]} [skipped]
 * @property {ViewModel["opening"]} [opening]
 * @property {ViewModel["opensStep"]} [opensStep]
 * @property {ViewModel["shownOutcomes"]} [shownOutcomes]
 * @property {ViewModel["lockedAnswers"]} [lockedAnswers]
 * @property {ViewModel["unasked"]} [unasked]
 * @property {ViewModel["latest"]} [latest]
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
 * @property {string} requestKey
 * @property {Connection} connection
 * @property {{says: string, script: string|null}|null} ending
 * @property {boolean} calm
 * @property {boolean} projector
 * @property {number} viewers
 * @property {number} seen the highest position shown so far
 * @property {import("../types/view.js").InAssignment|null} [inAssignment]
 * @property {ViewModel["verbs"]} [verbs]
 * @property {import("../generated/frames.js").PuzzleStatus} [puzzle] a student's or an author's
 * @property {(vm: ViewModel) => unknown} [puzzleControls] draws what replaces a puzzle's *Save my work*
 * @property {number} [setUpEnd]
 * @property {boolean} [prefersTerms]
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
 * @param {UiState} uiState
 * @returns {ViewModel["compare"]}
 */
function comparedWith(store, branch, { view, compared }) {
  if (view !== "spacetime" || !compared.includes(branch)) return null;
  const other = compared.find((id) => id !== branch);
  return other ? { branch: other, steps: store.stepsOf(other) } : null;
}

/** @typedef {Pick<Search, "branch"|"position"|"culprits">} Blame */

/**
 * Return the servers that are to blame, from their wrong decision until the harm.
 * @param {Blame|undefined} harm
 * @param {string} branch
 * @param {number} position
 */
function culpritsAt(harm, branch, position) {
  if (harm?.branch !== branch || position > (harm.position ?? 0)) return [];
  return Object.entries(harm.culprits ?? {}).filter(([, since]) => since <= position).map(([id]) => id);
}

/**
 * Return whether the user may answer questions. The controller answers for the room, but in a class each student
 * answers.
 * @param {Pick<UiState, "role"|"inAssignment">} uiState
 */
export const mayAnswer = ({ role, inAssignment }) =>
  (role === "control" && !inAssignment?.vote?.closes) || inAssignment?.votes === true;

/**
 * Return whether a student's lecture waits for a vote. A student who has answered may still be asked to vote again.
 * @param {Partial<ViewModel>} vm
 */
export const isVoting = ({ inAssignment, role }) => role !== "control" && Boolean(inAssignment?.vote);

/**
 * Return whether the run waits for an answer that the picture could give away. The harm that a repair must prevent
 * gives nothing away, and neither does the figure of the step before.
 * @param {Partial<ViewModel>} vm
 */
export const hidesAnswer = (vm) => Boolean(vm.held || isVoting(vm)) && !vm.question?.repair && !vm.figure;

/**
 * Return whether counts and causes could answer an open question or a puzzle.
 * @param {Partial<ViewModel>} vm
 */
export const hidesCounts = (vm) => Boolean(hidesAnswer(vm) || vm.awaitsAnswer || vm.verbs);

/**
 * Return whether the question of the step on screen is open.
 * @param {Partial<ViewModel>} vm
 */
export const isAsking = (vm) => Boolean(hidesAnswer(vm) && vm.awaitsAnswer);

/**
 * Return whether the lesson has yet to introduce terms. Until then, the lab also avoids Raft's other words, such as
 * "commit".
 * @param {Partial<ViewModel>} vm
 */
export const usesPlainWords = ({ shown }) => shown?.has("terms") === false;

/**
 * Return whether the learner has yet to find the rule of a round, which the name of a broken property would give away.
 * @param {{lesson?: ViewModel["lesson"], shown?: ViewModel["shown"]}} vm
 */
export const isInventing = ({ lesson, shown }) => Boolean(lesson?.sheet?.length && shown && !shown.has("tools"));

/**
 * Return whether the user or a presenter has asked about something.
 * @param {ViewModel} vm
 */
export const hasQuestion = (vm) =>
  Boolean(vm.selection || vm.isDiagnosing || vm.followedSubject || vm.cause || vm.otherRun);

/**
 * Return whether the user controls the cluster, with no lesson or puzzle that says what to do.
 * @param {Partial<ViewModel>} vm
 */
export const isFreePlay = ({ role, lesson, verbs, standing }) => role === "control" && !lesson && !verbs && !standing;

/**
 * Return whether the user may change the title, the notes and the marks of the run on the screen.
 * @param {Partial<ViewModel>} vm
 */
export const mayAnnotate = ({ role, verbs, standing, otherRun, timing }) =>
  role === "control" && !verbs && !standing && !otherRun?.isShown && !timing && !isCompactLab();

/**
 * Return whether the run is the user's own work on a lesson or a puzzle, which they can save as a file.
 * @param {Partial<Pick<ViewModel, "lesson"|"puzzle"|"role"|"recorded"|"replay"|"inAssignment">>} vm
 */
export const maySaveWork = ({ lesson, puzzle, role, recorded, replay, inAssignment }) =>
  Boolean(
    (puzzle || (lesson && !replay)) && role === "control" && !recorded && (!inAssignment || inAssignment.savesWork),
  ) &&
  !globalThis.document?.body.dataset.inEditor;

/**
 * Return the fields of the view model that limit the moves of a student who solves a puzzle.
 * @param {UiState} uiState
 */
export const limitsOf = ({ verbs, puzzle, setUpEnd }) =>
  puzzle?.student ? { verbs, puzzle, setUpEnd: puzzle.start } : { verbs, puzzle: undefined, setUpEnd };

/**
 * Return the question that blocks playback. A design question only blocks its own branch.
 * @param {Pick<UiState, "questions">} uiState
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
 * Return whether an open question belongs to a later step, while a presenter is trying something else. Play then passes
 * it, and the class gets it when the lesson's run is restored.
 * @param {UiState} uiState
 * @param {Question} question
 */
export function isAheadOfWhatIf({ inAssignment, unexpected, leftAt, lesson, needs }, { stage, branch }) {
  const steps = /** @type {{steps: {id: string}[]}|undefined} */ (lesson?.scenario)?.steps ?? [];
  const isAhead = branch === null && steps.findIndex(({ id }) => id === needs?.step) < stage;
  return isAhead && Boolean(inAssignment?.hasSlide && (unexpected?.length || leftAt));
}

/**
 * Return the questions to show. In a step that is played again, its question waits for the moment that it describes.
 * @param {UiState} uiState
 */
function askedQuestions({ questions, unasked }) {
  if (!unasked?.some((id) => questions.has(id))) return questions;
  return new Map([...questions].filter(([id]) => !unasked.includes(id)));
}

/**
 * Return where the user has dismissed a harm, or 0 on a branch that does not have that step.
 * @param {Store} store
 * @param {string} branch
 * @param {UiState} uiState
 */
const dismissedAt = (store, branch, { dismissed }) =>
  dismissed && store.stepAt(branch, dismissed.position)?.time_us === dismissed.time_us ? dismissed.position : 0;

/**
 * @param {Store} store
 * @param {Playhead} playhead
 * @param {UiState} uiState
 * @param {number} at_ms the page clock time that corresponds to the playhead's time
 * @returns {ViewModel}
 */
export function viewModel(store, playhead, uiState, at_ms) {
  const { branch, position } = playhead;
  const state = store.stateAt(branch, position);
  const edge = store.edge(branch);
  const steps = store.stepsOf(branch);
  const branches = store.branchesSeenFrom(branch);
  const open = openQuestion(uiState, branch);
  const questions = askedQuestions(uiState);
  const cause = shownCause(uiState, playhead);
  const answer = chosenAnswer(uiState, branch);
  const noted = notesModel(store, playhead, uiState);
  const note = cause ? null : noted.note;
  const figure = cause ?? (note && figureOfNote(note)) ?? uiState.needs?.figure ?? null;
  const pointed = noted.marks.length > 0 ? [...uiState.needs?.targets ?? [], ...noted.marks] : uiState.needs?.targets;
  // The next step may begin with a question, which must not mark this step's figure.
  const picked = figure ? null : open;
  const layout = layoutOf(uiState, state);
  const decision = layout.folded.includes("inspector") ? null : decisionOf(answer);
  if (state && layout.picture === "lamps") nameAuthorsIn(state);
  if (state) adoptPaceOf(state);
  /** @type {ViewModel} */
  const vm = {
    state,
    previous: position > 0 ? store.stateAt(branch, position - 1) : null,
    stateAt: (at) => store.stateAt(branch, at),
    time_us: uiState.calm ? stoppedTime(playhead, store) : playhead.time_us,
    rate: uiState.calm ? 0 : playhead.rate,
    at_ms,
    position,
    branch,
    branches,
    step: store.stepAt(branch, position),
    steps,
    origin: store.stateAt(branch, steps.length > 0 ? steps[0].position - 1 : position),
    edge,
    playing: playhead.live ? uiState.pace.playing : playhead.replaying,
    speed: speedAfter(uiState.pace, store.stepAt(branch, position)),
    auto: uiState.pace.auto,
    rests: uiState.rests,
    pending: uiState.syncRequest !== null,
    paused: playhead.replaying ? null : pausedAct(uiState, branch),
    shown: uiState.shown,
    layout,
    opened: uiState.opened,
    full: uiState.full && !uiState.projector,
    stepping: uiState.stepping,
    followed: uiState.followed,
    lessonStep: uiState.needs?.step,
    dashboard: uiState.needs?.dashboard,
    listsEvents: uiState.needs?.views.includes("events"),
    evidence: uiState.needs?.evidence,
    ...noted,
    note,
    targets: cause?.focus ?? note?.targets ?? pointed,
    subjects: uiState.needs?.subjects,
    hidesValues: uiState.needs?.hidesValues && !uiState.full && !uiState.pinned?.includes("values"),
    rule: uiState.needs?.rule,
    pinned: uiState.pinned,
    awaitsAnswer: noted.noteStop?.isQuestion || uiState.needs?.awaitsAnswer,
    gestures: uiState.needs?.gestures,
    acted: actedOf(uiState, edge.position),
    showing: playhead.showing,
    actedAt: uiState.actedAt,
    movedAt: uiState.movedAt,
    dismissedAt: dismissedAt(store, branch, uiState),
    // A rewind can go back to before the server was added.
    viewpoint: state?.servers[uiState.viewpoint ?? ""] ? uiState.viewpoint : null,
    began: uiState.began,
    figures: uiState.figures,
    skipped: uiState.skipped,
    opening: uiState.opening,
    opensStep: uiState.opensStep,
    shownOutcomes: uiState.shownOutcomes,
    lockedAnswers: uiState.lockedAnswers,
    unasked: uiState.unasked,
    latest: uiState.latest,
    figure,
    cause,
    unexpected: uiState.unexpected,
    leftAt: uiState.leftAt,
    isComplete: uiState.isComplete,
    live: playhead.live,
    held: open !== null && !uiState.recorded,
    mayPass: open !== null && isAheadOfWhatIf(uiState, open),
    selection: uiState.selection,
    hover: uiState.hover,
    tab: uiState.tab,
    view: uiState.view,
    reading: uiState.reading,
    compare: comparedWith(store, branch, uiState),
    differenceRequests: uiState.differenceRequests,
    side: uiState.side,
    search: uiState.search,
    culprits: decision && decision.position <= position ? decision.targets : culpritsAt(uiState.harm, branch, position),
    blamed: uiState.blamed,
    challenge: uiState.challenge,
    goalVerdict: uiState.recorded ? uiState.goalVerdict : undefined,
    replay: uiState.replay,
    played: uiState.played,
    failedTest: uiState.failedTest,
    edition: uiState.edition,
    standing: uiState.standing,
    why: uiState.why,
    whySubject: uiState.whySubject,
    followedSubject: uiState.followedAnswer?.subject,
    answer,
    otherRun: openOtherRun(uiState, answer),
    timing: uiState.timing,
    nearMiss: uiState.nearMiss,
    isLoading: edge.position < (branches.find(({ id }) => id === branch)?.last_position ?? 0),
    isDiagnosing: Boolean(uiState.isDiagnosing) && uiState.tab === "why",
    diagnosis: uiState.diagnosis ?? null,
    askedDiagnosis: uiState.askedDiagnosis,
    goals: uiState.goals,
    judged: uiState.judged,
    question: open ?? questions.get(uiState.told ?? "") ?? null,
    questions,
    // A projector shows the class what it can pick.
    picking: mayAnswer(uiState) ? pickingOf(picked, uiState.pick) : pickingOf(uiState.projector ? picked : null, null),
    pickVotes: uiState.inAssignment?.splits.get(uiState.needs?.pick ?? ""),
    lesson: uiState.lesson,
    title: (!uiState.lesson && noted.exampleTitle) || uiState.title,
    names: uiState.names,
    role: uiState.role,
    recorded: uiState.recorded,
    theme: uiState.theme,
    client: uiState.client,
    requestKey: uiState.requestKey,
    connection: uiState.connection,
    ending: uiState.ending,
    violations: state?.violations ?? [],
    calm: uiState.calm,
    projector: uiState.projector,
    viewers: uiState.viewers,
    inAssignment: uiState.inAssignment,
    ...limitsOf(uiState),
    isSolution: Boolean(uiState.puzzle && !uiState.puzzle.student),
    prefersTerms: uiState.prefersTerms,
    behind: playhead.live || playhead.isHeldBack ? 0 : Math.max(0, edge.position - uiState.seen),
  };
  vm.decision = shownDecision(vm, uiState);
  // The decision takes the place of the note of an answer's moment.
  if (vm.decision && cause) vm.figure = null;
  return vm;
}

/**
 * Return the ID of the paused lesson action, unless it has been undone.
 * @param {UiState} uiState
 * @param {string} branch
 */
export function pausedAct({ paused, acted }, branch) {
  return paused?.branch === branch && acted.has(paused.id) ? paused.id : null;
}
