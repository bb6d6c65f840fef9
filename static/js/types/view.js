// Types of the view model and of the actions that views send. This module has no runtime code.

/** @typedef {{id: string, name: string}} Topic something that stepping follows. The empty ID stands for every stop */

/**
 * @import { Branch, Diagnosis, Goal, Lesson, Question, Replay, Search, Standing, Why } from "../generated/frames.js"
 * @import { State, Step, Violation } from "../generated/state.js"
 */

/** @typedef {"rules"|"setup"} Side a panel that replaces the lesson panel */

/**
 * The selected object. A link's ID has the form "S1-S2", with the lower server first.
 * @typedef {(
 *   {kind: "server", id: string} | {kind: "link", id: string} | {kind: "message", id: string} |
 *   {kind: "entry", id: string, server: string, index: number} |
 *   {kind: "event", id: string, position: number, server?: string, client?: string, isSending?: boolean,
 *     asksEffects?: boolean, isCount?: boolean}
 * )} Selection
 */

/**
 * The target of a context menu: a selectable object, a network partition such as "S1,S5", a client, the whole cluster,
 * or a puzzle's move.
 * @typedef {Selection|{kind: "region"|"client", id: string}|{kind: "cluster", id: ClusterMenu}|
 *   {kind: "move", id: Move} | {kind: "allowed", id: import("../generated/moves.js").MoveKind}} MenuTarget
 */

/**
 * @typedef {"cut"|"heal"|"timeout"|"heartbeat"|"crash"|"restart"|"remove"|"snapshot"|"drop"|"delay"|"deliver"|
 *   "duplicate"|"write"|"read=index"|"read=log"|"read=lease"|"isolate"|"reconnect"|"disk"|"clock"|"wait"|"add"|
 *   "reconfigure"|"read=local"|"learner"|"promote"|"new-disk"|"oldest"} Move a kind of move that a puzzle or a lesson step may
 *   allow
 */

/** @typedef {"client"|"votes"|"disk"|"copies"|"values"|"members"|"snapshots"|"clocks"} Subject */

/**
 * The subject of the Why tab, with the fields of the frame `explain`.
 * @typedef {{position: number, server: string|null, index: number, now: number, is_stall: boolean, client: string}} WhySubject
 */

/** @typedef {"seat"|"partition"} ClusterMenu a menu of the whole cluster */

/**
 * @typedef {"servers"|"links"|"partitions"|"messages"|"members"|"client"|Move} Gesture a kind of action, or a single
 *   verb, that a lesson step may offer
 */

/**
 * A request that takes one press. With `to`, only that server is asked. A local read is answered from the server's own
 * state, and may be stale.
 * @typedef {{op: "put"|"get", to?: string, isLocal?: boolean}} Request
 */

/**
 * A place in the window. A menu opens beside the disc of this radius.
 * @typedef {{x: number, y: number, radius?: number, byPointer?: boolean}} Anchor
 */

/**
 * A lesson step's settings for the dashboard. docs/reference/lesson-format.md describes the fields.
 * @typedef {{charts: string[], hides: string[], since: string, samples: import("../generated/state.js").Sample[]|null}}
 *   StepDashboard
 */

/**
 * The part of a run that a picture shows.
 * @typedef {object} StepPicture
 * @property {string} step
 * @property {string[]} views the most important one first
 * @property {string[]} [evidence] the views that notes point at, or in which an answer is picked. They get room first
 * @property {string[]} targets
 * @property {Subject[]} [subjects]
 * @property {boolean} [hidesValues] whether to leave out the data of the state machines
 * @property {string} [rule] the rule that a round's figure shows at work, in the lesson's words
 * @property {string|null} [viewpoint]
 * @property {StepDashboard} [dashboard]
 * @property {import("../generated/frames.js").StepFigure|null} [figure] the branch and position, with the focus and the
 *   notes
 */

/**
 * The needs of a lesson step. `awaitsAnswer` says that its question is still unanswered. `pick` is that
 * question, while the picture can show the class's picks.
 * @typedef {StepPicture & {awaitsAnswer?: boolean, hasTurns?: boolean, pick?: string|null,
 *   gestures?: Gesture[]|null}} Needs
 */

/**
 * The arrangement of the panels.
 * @typedef {object} Layout
 * @property {string[]} optional the panels that the user can open and close
 * @property {string[]} folded those of them that are closed
 * @property {string} main the step's most important panel
 * @property {string|null} picture the name of the step's picture
 * @property {boolean} [asksWhy] whether a lecture's projector shows *Why?* below the logs
 * @property {boolean} [keepsLogs] whether the logs must stay on the screen for their columns of voters
 * @property {boolean} full whether the expert's full view is on
 */

/**
 * @typedef {"compare"|"state"|"why"|"safety"|"metrics"} Tab `compare` replaces `state` while two branches are compared
 */

/** @typedef {import("../views/formats.js").FileFormat} FileFormat */

/**
 * The metadata of a recording in an offline page.
 * @typedef {object} Recorded
 * @property {string} source the file or room that it was made from
 * @property {{position: number, says: string}|null} difference the first difference between the recording and its
 *   replay; null if they match
 * @property {number} recorded_s Unix time in seconds; 0 if unknown
 * @property {number} exported_s
 * @property {string} engine
 * @property {number} steps
 * @property {Imported|null} [imported] set for a log from another implementation, which is not replayed
 */

/**
 * An imported log from another implementation: its format, its server names, the properties checked and the number of
 * violations. If it has more than nine servers, only those in `nodes` are drawn. `waits` explains why the run makes no
 * progress at its end. `causes` describe the panics in the log. `program` is the lesson's name for the program that
 * wrote the log, or "" outside a lesson. `indices` has the log index that the finding at a position is about.
 * `command` names the program of a real cluster.
 * @typedef {{program: string, form: string, nodes: Record<string, string>, judged: string[], findings: number,
 *   servers: number, waits: string[], failed?: string, mistake?: number, notes?: string[], causes?: string[],
 *   indices?: Record<number, number>, command?: string}} Imported
 */

/**
 * The input of every view. Unchanged objects keep their identity, so views can compare references. The `steps` array is
 * mutated in place, so compare its length too.
 * @typedef {object} ViewModel
 * @property {State|null} state the cluster at `position`; null until the first keyframe
 * @property {State|null} previous the cluster one step earlier, if known
 * @property {(position: number) => State|null} [stateAt] the state at any position of this branch that has loaded
 * @property {State|null} [origin] the cluster before the first of `steps`, if known
 * @property {number} time_us display time, between the time of this step and of the next
 * @property {number} [rate] simulated time per real time during playback; 0 while paused or scrubbing
 * @property {number} [at_ms] the page clock time that corresponds to `time_us`
 * @property {number} position
 * @property {string} branch
 * @property {Branch[]} branches
 * @property {Step|null} step the step that led to `position`
 * @property {Step[]} steps
 * @property {{position: number, time_us: number}} edge
 * @property {boolean} playing
 * @property {number} speed
 * @property {boolean} [auto] whether the speed follows what happens
 * @property {ReadonlySet<string>|null} [shown] the parts of the lab that the lesson has introduced; null for all
 * @property {Layout} [layout]
 * @property {boolean} [full] the expert's full view, with every panel and control
 * @property {boolean} [stepping] the user has moved the playhead by a single event
 * @property {Topic|null} [followed] what stepping follows
 * @property {readonly string[]} [opened] the panels that the user has opened in this lesson step
 * @property {import("../generated/frames.js").StepFigure[]} [figures] the figures that the run has reached
 * @property {import("../generated/frames.js").StepFigure|null} [figure] the figure that the picture shows
 * @property {import("../generated/frames.js").DecisionFigure|null} [decision] the decision that the picture marks
 * @property {import("../generated/frames.js").StepFigure|null} [cause] that figure, if it is a moment of the answer in
 *   the Why tab
 * @property {string} [exampleTitle] the title that the run's author has given it
 * @property {readonly import("../generated/frames.js").SentNote[]} [notes] the author's notes on this branch
 * @property {string[]} [marks] the things that are marked without a note
 * @property {import("../state/notes.js").NoteStop|null} [noteStop] the note or the question at which the run rests
 * @property {import("../generated/frames.js").SentNote|null} [note] the note that the picture shows
 * @property {import("../generated/frames.js").SentNote|null} [draft] the note that is being edited
 * @property {boolean} [isMarking] whether pressing things marks them, although no note is being edited
 * @property {Record<string, number>} [givenAnswers] the reader's answers to the notes' questions, by the notes' IDs
 * @property {boolean} [hasLeftExample] whether the reader has taken over, on a branch that lacks some of the notes
 * @property {boolean} [hidesLater] whether what happens after `position` would answer a note's question
 * @property {boolean} [hidesValues]
 * @property {string} [rule]
 * @property {string} [lessonStep] the ID of the lesson step on screen
 * @property {StepDashboard} [dashboard] that step's charts
 * @property {boolean} [mayPass] whether Play passes the question that holds the run
 * @property {string[]} [evidence] the views that its picture is about
 * @property {string[]} [skipped] the IDs of the lesson steps that were skipped
 * @property {import("../generated/frames.js").StepOpening} [opening]
 * @property {string[]} [unasked] the questions that have not come up since a step was opened
 * @property {number|null} [opensStep] the index of the lesson step that the room is opening
 * @property {string[]} [shownOutcomes] the questions to which an answer would earn no points
 * @property {Record<string, string>} [lockedAnswers] the answers from earlier runs that count in this one, by question
 * @property {import("../generated/frames.js").LatestBranch} [latest] set while an earlier figure is shown on another
 *   branch
 * @property {readonly string[]} [targets] the things that the lesson points at
 * @property {Subject[]} [subjects] the subjects of the lesson step
 * @property {Subject[]} [pinned] the subjects that the user has pinned
 * @property {boolean} [awaitsAnswer] whether the question of the lesson step is still unanswered
 * @property {readonly Gesture[]|null} [gestures] the only kinds of action that the lesson step offers
 * @property {string|null} [paused] the lesson action that was paused before it finished
 * @property {boolean} [pending] the effects of the last lesson action, answer or pause have not all arrived yet
 * @property {boolean} [rests] playback will stop automatically at a point set by the lesson
 * @property {ReadonlySet<string>} [acted] the completed lesson actions, as "step/number"
 * @property {string|null} [showing] the lesson action that is being replayed
 * @property {number} [dismissedAt] the position up to which the user has dismissed the harm of this branch
 * @property {number} [movedAt] the position of the last intervention that was made by hand on this page
 * @property {string|null} [viewpoint] the server from whose point of view the cluster is shown
 * @property {Record<string, number>} [heard] the time at which that server last received a message from each of the
 *   others
 * @property {number} [actedAt] the position of the last lesson action
 * @property {number[]} [began] the start position of each lesson step on this branch
 * @property {boolean} [isComplete] whether a branch or an earlier run has completed the last step of the scenario
 * @property {number} [leftAt] the position at which this branch has left the lesson's fixed run
 * @property {string[]} [unexpected] the interventions on this branch that the lesson did not ask for
 * @property {boolean} live
 * @property {boolean} held an open question blocks playback
 * @property {Selection|null} selection
 * @property {Selection|null} hover
 * @property {Tab} tab
 * @property {"ring"|"spacetime"} [view] the stage's current view
 * @property {string|null} [reading] the lesson step that the user navigated to, if any
 * @property {{branch: string, steps: Step[]}|null} [compare] the branch that this one is compared with
 * @property {Side|null} [side] the panel that replaces the lesson panel
 * @property {Search|null} [search]
 * @property {string[]|null} [blamed] the servers that Why blames for the harm on the screen; null until it has replied
 * @property {import("../raft/challenges.js").Challenge|null} [challenge] that of the rule that was changed last
 * @property {string[]} [culprits] the servers that have acted on a broken rule by now, in a run of Break a rule
 * @property {Replay|null} [replay]
 * @property {boolean} [played] the servers are run by a student's program
 * @property {import("../generated/frames.js").FailedTest|null} [failedTest] the test that the program repeats in this
 *   room
 * @property {{own: number, newest: number}} edition the edition of the rules for this run, and for new runs
 * @property {Standing|null} [standing] the reason why the cluster accepts no actions
 * @property {Why|null} why
 * @property {WhySubject} [followedSubject] what the presenter of the class asks about
 * @property {WhySubject} [whySubject] what `why` was last requested for
 * @property {import("../generated/frames.js").CauseAnswer|null} [answer] the one of its answers that the Why tab shows
 * @property {import("../state/other_run.js").OtherRun|null} [otherRun] the other run that was tried for that answer
 * @property {number} [differenceRequests] how often the user has asked for a comparison's first difference
 * @property {boolean} [isPreview] whether this is the model of such a run, which has a state but no history
 * @property {import("../generated/frames.js").GoalVerdict} [goalVerdict] in a recording, how a challenge was won
 * @property {import("../state/timing.js").Timing|null} [timing] the strip *Earlier or later?*, while it is open
 * @property {import("../state/timing.js").NearMiss|null} [nearMiss] how the attempt on the screen could reach its goal
 * @property {boolean} [isLoading] whether steps that the branch had already taken are still on their way
 * @property {boolean} [isDiagnosing] the Why tab shows why there is no progress
 * @property {{request: number, branch: string, position: number}|null} [askedDiagnosis]
 * @property {(Diagnosis & {drawn: number})|null} [diagnosis] `drawn` is the number of the attempt on the stage
 * @property {Goal[]} goals
 * @property {string} [judged] the branch that `goals` refers to
 * @property {Question|null} question the open question, or else the last one received
 * @property {ReadonlyMap<string, Question>} [questions] all questions asked so far, by ID
 * @property {Answered} [pickVotes] the class's answers to a pick question, once they are revealed
 * @property {import("../raft/picking.js").Picking|null} [picking] the servers or entries that can be picked as an
 *   answer
 * @property {Lesson|null} lesson
 * @property {string} title
 * @property {Record<string, string>} names display names by server ID
 * @property {"control"|"watch"} role
 * @property {Recorded|null} [recorded] set for a recording, which accepts no actions on the cluster
 * @property {"light"|"dark"} theme
 * @property {string} client the client picked in the strip
 * @property {string} requestKey the key that its requests name
 * @property {Connection} connection
 * @property {{says: string, script: string|null}|null} [ending] the reason why the room ended; includes its script
 *   after an internal error
 * @property {Violation[]} violations
 * @property {boolean} calm reduced motion
 * @property {boolean} [projector] projector mode: large text and few panels
 * @property {number} viewers
 * @property {InAssignment|null} [inAssignment]
 * @property {readonly Move[]} [verbs] in a puzzle, the only actions that menus offer
 * @property {import("../generated/frames.js").PuzzleStatus} [puzzle] the puzzle that a student solves in the whole lab
 * @property {boolean} [isSolution] whether the run is an author's solution of their puzzle
 * @property {boolean} [listsEvents] whether the lesson's step asks for the list *What happened*
 * @property {number} [setUpEnd] in a puzzle or a demonstration, the position up to which steps only set the scene
 * @property {boolean} [prefersTerms] whether the logs leave out their commands instead of scrolling
 * @property {number} behind the number of received steps after `position` that have not been shown yet
 */

/**
 * Changes to the lab while the user is in a lecture or homework.
 * @typedef {object} InAssignment
 * @property {boolean} votes the user may answer questions without having control
 * @property {boolean} [showsLetters] options have the letters by which the class discusses them
 * @property {boolean} [follows] the playback controls are paused, because the user follows the presenter
 * @property {boolean} [hasSlide] in projector mode, a slide replaces the lesson panel
 * @property {string} whyNot the reason why the user cannot act now
 * @property {string} begins a message that names who can start the run, for users who cannot
 * @property {(() => void)|null} goOn move the class to another scenario; null if the user is not allowed to
 * @property {{question: string, controls: unknown, closes: boolean, isClosed: boolean}|null} [vote] the vote for which
 *   the run waits; a user who can close it does not answer
 * @property {{title: string, href: string}[]} [parents] the pages of the course and the assignment, which replace links
 *   to the catalogue
 * @property {Record<string, string>} [rules] the accepted rules in a homework's record, by `scenario/question`
 * @property {boolean} [savesWork] the user's own work can be saved as a file
 * @property {boolean} [gradesChallenge] the assignment has its own, graded copy of the scenario's challenge
 * @property {(step: string, opened: number) => void} [onHint] called with the number of a step's open hints
 * @property {(lab: import("../room/lab.js").Lab, step: string, open: (step: string) => void) => void} [confirmJump]
 *   ask before opening a step, because the user's own answers are graded
 * @property {(question: string) => number|undefined} [worth] the points that a prediction in a homework earns now, out
 *   of `total`
 * @property {boolean} [isClosed] the homework accepts no more work
 * @property {number} [total]
 * @property {(question: import("../generated/frames.js").Question) => string} [noteOn] why the answer on the screen
 *   isn't the one that a lecture grades
 * @property {string} [goOnSays] the label for `goOn` when it does not lead to another scenario
 * @property {ReadonlyMap<string, Answered>} splits the class's answers by question, once the presenter reveals them
 */

/**
 * @typedef {{answered: number, first_answered?: number|null,
 *   bars: {choice: string|null, says: string, count: number, first_count?: number|null,
 *   right: boolean|null}[]}} Answered
 * @typedef {{choice: string|null, right: boolean|null, feedback: string|null, marked?: string|null}} OwnVote
 */

/**
 * @typedef {{state: "open"|"lost"|"ended", retry_at_ms: number|null, caught_up: number|null,
 *   restarting?: boolean}} Connection
 */

/**
 * An action that a view can send.
 * @typedef {(
 *   {type: "shows", parts: string[]|null, needs: Needs} | {type: "unfold", panel: string, open: boolean} |
 *   {type: "full", on: boolean} | {type: "pin", subject: Subject, on: boolean} |
 *   {type: "directive", text: string, at?: Anchor, accepted?: (step: {branch: string, position: number}) => void,
 *   refused?: () => void, isWhole?: boolean} |
 *   {type: "act", text: string, step: string, id: string, isOnce?: boolean} | {type: "show_end", step: string} |
 *   {type: "open_step", step: string, isFromAddress?: boolean} |
 *   {type: "skip_question", question: string} | {type: "finish"} | {type: "latest"} |
 *   {type: "show_example", text: string} |
 *   {type: "act_by_hand", rest: string, id: string, from: number} |
 *   {type: "recall", step: string, acts: {id: string, text: string, ticked?: boolean}[]} |
 *   {type: "select", selection: Selection|null} | {type: "hover", selection: Selection|null} |
 *   {type: "seek", position: number, evidence?: boolean} | {type: "seek_time", time_us: number} | {type: "play"} |
 *   {type: "pause"} | {type: "step", by: 1|-1} | {type: "interesting", by: 1|-1} |
 *   {type: "go_to_note", by: 1|-1} | {type: "show_note", id: string, isQuestion?: boolean} | {type: "close_note"} |
 *   {type: "answer_note", id: string, answer: number} | {type: "return_to_example"} | {type: "start_example"} |
 *   {type: "add_note"} | {type: "edit_note", id: string} | {type: "finish_note"} | {type: "delete_note"} |
 *   {type: "change_note", change: Partial<import("../generated/frames.js").SentNote>} |
 *   {type: "toggle_mark", target: string} | {type: "clear_marks"} | {type: "marking", on: boolean} |
 *   {type: "move_note", id: string} | {type: "rename_run", title: string} | {type: "add_to_lecture"} |
 *   {type: "stop", by: 1|-1} | {type: "follow", topic: Topic|null} |
 *   {type: "speed", value: number|"auto"} | {type: "live"} | {type: "branch", branch: string} |
 *   {type: "rename", branch: string, name: string} | {type: "fork", position?: number} | {type: "undo"} |
 *   {type: "read", step: string, turned: boolean} | {type: "tab", tab: Tab} |
 *   {type: "view", view: "ring"|"spacetime"|"other"} |
 *   {type: "hold", isExact: boolean, time_us?: number} | {type: "release", stays?: boolean} | {type: "inspect"} |
 *   {type: "dismiss_harm"} | {type: "viewpoint", server: string|null} | {type: "compare", branch: string|"previous"|null} |
 *   {type: "diagnose", branch: string, position: number} | {type: "draw_attempt", attempt: number} |
 *   {type: "show_diagnosis", on: boolean} |
 *   ({type: "explain", position: number} & Partial<WhySubject>) |
 *   {type: "choose_question", question: string} | {type: "ask_why"} |
 *   {type: "answer", question: string, choice: string|null} |
 *   {type: "menu", target: MenuTarget, at: Anchor, isFull?: boolean} | {type: "export", format: FileFormat} |
 *   {type: "copy_link"} | {type: "embed"} |
 *   {type: "save_picture", stateFrom?: StateFrom} |
 *   {type: "pick_file"} | {type: "begin_anew"} | {type: "save_work"} |
 *   {type: "open_work", file: import("../input/work_file.js").WorkFile, failed: (says: string) => void} |
 *   {type: "open", wanted: Record<string, string>, failed: (says: string) => void} |
 *   {type: "open_log", file: File, failed: (says: string) => void} | {type: "theme"} | {type: "help"} |
 *   {type: "palette"} | {type: "describe"} | {type: "projector"} | {type: "keys", on: boolean} |
 *   {type: "sound", on: boolean} | {type: "motion", calm: boolean} | {type: "toast", says: string, at?: Anchor} |
 *   {type: "client", client: string, key: string} | {type: "request", request: Request, at?: Anchor} |
 *   {type: "panel", panel: Panel} | {type: "rail", side: "lesson"|"inspector"} |
 *   {type: "retry"} | {type: "side", side: Side|null} | {type: "find_break", variant: string, seed: number} |
 *   {type: "show_cause", figure: import("../generated/frames.js").StepFigure|null} | {type: "show_inspector"} | {type: "load_history"} |
 *   {type: "other_run", change: import("../state/other_run.js").Change|null} | {type: "keep_other_run", compares: boolean} |
 *   {type: "play_other_run", plays: boolean} | {type: "show_difference"} | {type: "choose_subject", subject: number} |
 *   {type: "open_timing", position: number, subject?: number|null, isRemoved?: boolean, isPredicting?: boolean} |
 *   {type: "move_action", move: import("../state/timing.js").Move, keeps?: boolean} | {type: "close_timing"} |
 *   {type: "show_kept_run", move: import("../state/timing.js").Move} | {type: "reveal_bands"} | {type: "play_moved_run"} |
 *   {type: "make_puzzle"} | {type: "cancel_search"} | {type: "show_moment", branch: string, position: number} |
 *   {type: "watch_again", from: number, to: number} |
 *   {type: "watch_harm"|"start_challenge", variant: string} | {type: "play_branch", branch: string, position: number} |
 *   {type: "show_break", branch: string, position: number}
 * )} Action
 */

/** @typedef {"lesson"|"logs"|"state"|"why"|"safety"|"metrics"} Panel one of the phone's tabs */

/** @typedef {(action: Action) => void} Send */

/**
 * @typedef {{update: (vm: ViewModel) => boolean|void}} View `update` returns true to request the next animation frame
 *   too
 */

/** @typedef {(shown: State) => State} StateFrom returns a state to draw in place of the run's */

export {};
