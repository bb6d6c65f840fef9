// Generated from wire.diagnosis, wire.server by `make frame-types`. Do not edit.

/** @import { Committed, Lamps, Said, State, Status, Step } from "./state.js" */

/**
 * The result of a request at some servers.
 * @typedef {object} VoterResponse
 * @property {string[]} servers
 * @property {"agreed"|"refused"|"unheard"|"unanswered"|"late"} result
 * @property {string} says
 */

/**
 * A server's request for votes, or for copies of an entry.
 * @typedef {object} QuorumAttempt
 * @property {string} server
 * @property {string} says
 * @property {VoterResponse[]} responses
 * @property {string[]} notes
 */

/**
 * The servers that would accept a candidate's log, and those of them that it can ask now.
 * @typedef {object} ElectionChance
 * @property {string} server
 * @property {string[]} voters
 * @property {string[]} voters_now
 * @property {boolean} can_win_now
 * @property {string} says
 */

/**
 * Advice that worked on a copy of the cluster. Its script is empty if waiting is enough.
 * @typedef {object} Cure
 * @property {string} says
 * @property {string} script
 */

/**
 * A branch of the run's history. One that `replaces_parent` discards only steps that were never shown.
 * @typedef {object} Branch
 * @property {string} id
 * @property {string} name
 * @property {string|null} parent
 * @property {number} fork_position
 * @property {number} last_position
 * @property {number} time_us
 * @property {boolean} [replaces_parent]
 */

/**
 * Whether simulated time runs, and how fast. With `auto`, each step may ask for a slower pace.
 * @typedef {object} PaceNow
 * @property {boolean} playing
 * @property {number} speed
 * @property {boolean} auto
 * @property {boolean} rests
 */

/**
 * The limits of the room.
 * @typedef {object} RoomLimits
 * @property {number} steps
 */

/**
 * The trace a room was opened from, and the first `position` that differs from its replay.
 * @typedef {object} Replay
 * @property {boolean} verified
 * @property {string} says
 * @property {number|null} position
 * @property {number} steps
 * @property {number} interventions
 * @property {number} answers
 * @property {number} findings
 * @property {string} participant
 * @property {number} created
 */

/**
 * A rule in plain words, and its name in the paper.
 * @typedef {object} SheetRule
 * @property {string} says
 * @property {string} name
 */

/**
 * A repair question of a lesson. `rules` has the rule of each option that holds, by the option's ID.
 * @typedef {object} SheetRound
 * @property {string} scenario
 * @property {string} question
 * @property {string} asks
 * @property {string[]} sources
 * @property {{[key: string]: SheetRule}} rules
 */

/**
 * The room's lesson. `scenario` contains the steps that the lesson panel shows, and `sheet` all its repairs.
 * @typedef {object} Lesson
 * @property {string} id
 * @property {string} title
 * @property {string[]} languages
 * @property {unknown} [scenario]
 * @property {SheetRound[]} [sheet]
 */

/**
 * A test that a student's program has failed on `branch`, at the position `end`.
 *
 * `cause` describes the earlier step at `position`, and `code` has the program's lines behind it.
 * @typedef {object} FailedTest
 * @property {string} title
 * @property {string} says
 * @property {string} cause
 * @property {string[]} code
 * @property {string} branch
 * @property {number} position
 * @property {number} end
 */

/**
 * The first frame: the room and its contents. `language` is that of its lesson.
 *
 * `phrases` translates findings and reasons, by key. It is empty for English.
 * `sentences` has the template for each event in the viewer's language, by key. Its placeholders are event fields.
 * A room gets a new `life` when it is loaded again from the disk. A browser that returns from an earlier life finds in
 * `kept` the last position of each branch that is still valid; null means all of them. A run that an earlier version
 * saved keeps its `edition` of the rules; new runs have the `newest_edition`. `is_played`: the servers are a student's
 * program, so there is no trace to save. `has_notes`: the active branch has notes, which a later frame brings.
 * `has_puzzle`: a later frame brings a student's puzzle.
 * @typedef {object} Welcome
 * @property {string} room
 * @property {"control"|"watch"} role
 * @property {string} engine
 * @property {Lesson|null} lesson
 * @property {string} title
 * @property {string} language
 * @property {string} script
 * @property {{[key: string]: string}} stage_names
 * @property {Branch[]} branches
 * @property {string} branch
 * @property {PaceNow} pace
 * @property {RoomLimits} limits
 * @property {{[key: string]: string}} phrases
 * @property {{[key: string]: string}} sentences
 * @property {Replay|null} replay
 * @property {string} life
 * @property {{[key: string]: number}|null} kept
 * @property {number} edition
 * @property {number} newest_edition
 * @property {boolean} is_played
 * @property {boolean} has_notes
 * @property {boolean} has_puzzle
 * @property {FailedTest|null} [failed_test]
 */

/**
 * The notable steps from the position `first` on: interventions, and those that are interesting or have metrics.
 * @typedef {object} Outline
 * @property {number} first
 * @property {Step[]} steps
 */

/**
 * The full state at a position: on joining, on request, and for a viewer that fell behind.
 *
 * With an `outline`, it replaces the long run to a lesson step that was opened. `resume` requests the other steps.
 * @typedef {object} Keyframe
 * @property {string} branch
 * @property {number} position
 * @property {number} time_us
 * @property {State} state
 * @property {Committed|null} committed
 * @property {Status} [status]
 * @property {Lamps} [lamps]
 * @property {Outline} [outline]
 */

/**
 * Consecutive steps. `time_us` is the simulated time reached, which may be later than the last step's.
 *
 * No step is due before `quiet_us` unless a user acts, so the browser can advance its own clock. Null means unknown.
 * @typedef {object} Steps
 * @property {string} branch
 * @property {Step[]} steps
 * @property {number} time_us
 * @property {number|null} quiet_us
 */

/**
 * All branches, and the active one.
 * @typedef {object} Branches
 * @property {Branch[]} branches
 * @property {string} branch
 * @property {string|null} because
 */

/**
 * Whether simulated time runs, how fast, and why it stopped by itself.
 *
 * `rests` is true when an action of the lesson paused it at a chosen moment. With `auto`, each step may ask for a
 * slower pace. `opens_step` is the index of the lesson step that the room is opening. Nothing else arrives meanwhile.
 * @typedef {object} Pace
 * @property {boolean} playing
 * @property {number} speed
 * @property {boolean} auto
 * @property {"question"|"violation"|"limit"|"in_vain"|null} because
 * @property {boolean} rests
 * @property {number|null} [opens_step]
 */

/**
 * The reason why the room is read-only, or null once it is writable again.
 *
 * Either the disk is full or cannot be written, or another engine (`kept_engine`) saved the room, or its replay
 * differs from what was saved. A room whose replay differs is shown up to `position`.
 * @typedef {object} Standing
 * @property {"disk_full"|"journal"|"other_engine"|"differs"|null} reason
 * @property {string} engine
 * @property {string|null} kept_engine
 * @property {number|null} position
 */

/**
 * The reply to a successful request, with the branch and its last position afterwards.
 *
 * `followed` is the number of an intervention's lines in `then` that were applied too.
 * A line of script that changes nothing is answered in `says` and `lines`. Its `position` is the one it is about.
 * @typedef {object} Accepted
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {number} [followed]
 * @property {string} [says]
 * @property {string[]} [lines]
 */

/**
 * The cluster refused an action: the rule, the reason, and the section of the paper.
 *
 * If a predicate doesn't have the value that a line claims, `lines` has the values of its names.
 * @typedef {object} Refused
 * @property {number} request
 * @property {string} rule
 * @property {string} says
 * @property {string|null} section
 * @property {string[]} [lines]
 */

/**
 * A frame was invalid, or the room has ended. After a bug in the program, `script` reproduces it.
 * @typedef {object} Error
 * @property {number|null} request
 * @property {string} code
 * @property {string} says
 * @property {string|null} where
 * @property {string|string[]|null} legal
 * @property {string|null} script
 */

/**
 * One condition of a rule, and whether it held.
 * @typedef {object} Clause
 * @property {string} id
 * @property {string} question
 * @property {string} says
 * @property {boolean} holds
 * @property {string} section
 * @property {boolean} left_out
 * @property {{[key: string]: number|string|boolean}} operands
 */

/**
 * A rule's decision. `value` is its choice, or null for a yes-or-no rule.
 * @typedef {object} Verdict
 * @property {string} rule
 * @property {string} title
 * @property {boolean} holds
 * @property {string|null} value
 * @property {Clause[]} clauses
 */

/**
 * One step of the causal chain.
 * @typedef {object} ChainLink
 * @property {number} position
 * @property {number} time_us
 * @property {string} kind
 * @property {string} says
 */

/**
 * A decision of a student's program, compared with Figure 2's for the same input and state.
 * @typedef {object} Compared
 * @property {string} what
 * @property {string} yours
 * @property {string} reference
 */

/**
 * The input, response and stderr of a student's program in one step.
 *
 * If `waits` is true, the response takes effect in a later step, once the write is durable. `verdicts` are Figure 2's.
 * @typedef {object} Played
 * @property {string} told
 * @property {string} said
 * @property {string} stderr
 * @property {boolean} waits
 * @property {Compared[]} compared
 * @property {Verdict[]} verdicts
 */

/**
 * The consistency check of an AppendEntries in flight, as if it arrived now.
 * @typedef {object} Arrival
 * @property {number} message
 * @property {Verdict} verdict
 */

/**
 * The reason why the cluster is `stalled`, or why a follower stays behind. Otherwise it has only a `summary`.
 * @typedef {object} Diagnosis
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {boolean} stalled
 * @property {string[]} summary
 * @property {QuorumAttempt[]} attempts
 * @property {ElectionChance[]} chances
 * @property {string[]} caveats
 * @property {Cure[]} cures
 */

/**
 * The reply to `judge_goal`. `harm` is the kind of harm that a changed rule has done, or null if there is none.
 *
 * *Why* explains it if asked about the step at `cause_position`, and about `client` if that is not empty. If it
 * `has_decision`, the answer offers a run with Raft's rule.
 * @typedef {object} GoalVerdict
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {string} variant
 * @property {string|null} harm
 * @property {number} cause_position
 * @property {string} client
 * @property {boolean} has_decision
 */

/**
 * One of the moments that led to something. `targets` are what it is about, as in a figure.
 *
 * An action has its line of script as `directive`. An "event" follows from the moments before it. If it `has_why`,
 * `explain` at its position, for its first target, goes further back. The decision of a changed rule says what Raft
 * would have done `instead`. An action `is_subject` if it made the very request that the question is about.
 * @typedef {object} CauseMoment
 * @property {number} position
 * @property {number} time_us
 * @property {"action"|"setting"|"draw"|"unknown"|"event"} kind
 * @property {string} says
 * @property {string} directive
 * @property {string[]} targets
 * @property {boolean} has_why
 * @property {string} [instead]
 * @property {boolean} [is_subject]
 */

/**
 * What was decided, the comparison that is its `reason`, and the values that it points at.
 *
 * A "remark" and a "message", which says what a message carried, may have no reason.
 * @typedef {object} DecisionLabel
 * @property {"yes"|"no"|"change"|"remark"|"message"} look
 * @property {string} says
 * @property {string} reason
 * @property {string[]} targets
 */

/**
 * What a server has compared in a step. It involves the `servers`, and `sent` names the entries of a request.
 *
 * `spoken` has the labels for a screen reader. The decision `is_routine` if it has changed nothing.
 * @typedef {object} DecisionFigure
 * @property {DecisionLabel[]} labels
 * @property {string[]} servers
 * @property {string} sent
 * @property {string} spoken
 * @property {boolean} is_routine
 */

/**
 * The reply to `find_decision`. The `decision` is null if the step has none, or if a lesson withholds it.
 * @typedef {object} FoundDecision
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {DecisionFigure|null} decision
 */

/**
 * The step whose rules settled a question, as in `why`. Its `decision` marks the picture at `shown_at`.
 * @typedef {object} DecidingStep
 * @property {number} position
 * @property {string|null} server
 * @property {string} headline
 * @property {string} text
 * @property {string|null} source
 * @property {Verdict[]} verdicts
 * @property {DecisionFigure|null} decision
 * @property {number} shown_at
 */

/**
 * A question about the run, its answer in one sentence, and the moments that led there.
 *
 * If it `names_decision`, that sentence is about the changed rule. An offline page cannot play another run, so it
 * says how that would end `with_raft`. One that `lists_effects` is about an action, and its moments follow from that.
 * @typedef {object} CauseAnswer
 * @property {string} question
 * @property {string} says
 * @property {CauseMoment[]} moments
 * @property {DecidingStep|null} decided
 * @property {boolean} [names_decision]
 * @property {string} [with_raft]
 * @property {boolean} [lists_effects]
 */

/**
 * The explanation of a step, or of why a server did nothing. `played` is set if a student's program decided.
 *
 * If the request named a server, `arrivals` has the requests that are on their way to it. `answers` has up to three
 * questions about the request's subject. That `is_withheld` if it could give away an open question or a hidden fault.
 * A round of *Invent Raft* then still names the `deciders`, the servers whose decision did the harm.
 * @typedef {object} Why
 * @property {number} request
 * @property {string} branch
 * @property {number} position
 * @property {number} time_us
 * @property {string|null} server
 * @property {string} headline
 * @property {string} text
 * @property {string|null} source
 * @property {Verdict[]} verdicts
 * @property {ChainLink[]} chain
 * @property {Played|null} [played]
 * @property {Arrival[]|null} arrivals
 * @property {CauseAnswer[]|null} answers
 * @property {boolean} [is_withheld]
 * @property {string[]} [deciders]
 * @property {boolean} [bare] the verdicts are omitted, as for most events of a long recording
 * @property {string} [line] the line of a cluster's record that describes the event
 */

/**
 * The steps of a run with Raft's rule from its `start`, just before the `decision` that `says` describes.
 * @typedef {object} OtherRunPlayback
 * @property {Keyframe} start
 * @property {Step[]} steps
 * @property {number} decision
 * @property {string} says
 */

/**
 * The reply to `preview` and `preview_move`: what happens instead, `notes` on other differences, and the `end`.
 * @typedef {object} OtherRun
 * @property {number} request
 * @property {string} says
 * @property {Keyframe} end
 * @property {string} [notes]
 * @property {OtherRunPlayback} [playback]
 */

/**
 * The reply to `what_if` and `move_action`: what has become of the subject on the new `branch`.
 * @typedef {object} Alternative
 * @property {number} request
 * @property {string} branch
 * @property {string} original
 * @property {string} says
 */

/**
 * The moments from `start_us` to `end_us`, which have the outcome `says`. `border` names the event at the start.
 *
 * `middle_us` is a moment that was tried, as close to the middle as possible. `harm` names the kind of harm.
 * @typedef {object} TimingBand
 * @property {number} start_us
 * @property {number} end_us
 * @property {number} middle_us
 * @property {string} says
 * @property {"harm"|"success"|"unconfirmed"|"other"} kind
 * @property {string|null} harm
 * @property {string|null} border
 */

/**
 * The bands under one set of rules, and the number of moments that were `tried`.
 *
 * `moments` has a time in each gap between two events. If the row `is_sample`, a moment that wasn't tried may have
 * another outcome than its band.
 * @typedef {object} TimingRow
 * @property {boolean} with_raft
 * @property {boolean} is_sample
 * @property {number} tried
 * @property {number[]} moments
 * @property {TimingBand[]} bands
 */

/**
 * A request, election or membership change, with the position at which it began.
 * @typedef {object} TimingSubject
 * @property {number} position
 * @property {string} name
 */

/**
 * An event of the run without the moved action.
 * @typedef {object} TimingEvent
 * @property {number} time_us
 * @property {string} says
 */

/**
 * The reply to `sweep`: the bands so far for an action that happened at `time_us`, and the subjects to choose from.
 *
 * The first row has the run's own rules, and so have the `events`. If a rule is changed, a second row has Raft's.
 * @typedef {object} Timing
 * @property {number} request
 * @property {boolean} is_complete
 * @property {string} directive
 * @property {"crash"|"restart"|"pause"|"cut"|"repair"|"change"|"timeout"|"heartbeat"|"request"|"delivery"|"setting"|"rule"|"other"} kind
 * @property {string} says
 * @property {number} time_us
 * @property {number} subject
 * @property {TimingSubject[]} subjects
 * @property {TimingRow[]} rows
 * @property {TimingEvent[]} events
 */

/**
 * The reply to `find_near_miss`. The action at the position `action` would reach the goal at `time_us`.
 *
 * A sweep with this `subject` shows that. All three are null if no move helps, or if the attempt isn't over.
 * @typedef {object} NearMiss
 * @property {number} request
 * @property {boolean} is_complete
 * @property {boolean} is_over
 * @property {number|null} action
 * @property {number|null} subject
 * @property {number|null} time_us
 */

/**
 * A goal of the lesson and its progress. A step needs only its `required` goals.
 *
 * `late` explains why the branch can no longer reach it, as of `missed_at_position`. If it `is_skipped`, the lab has
 * met it for the learner.
 * @typedef {object} Goal
 * @property {string} id
 * @property {string} title
 * @property {boolean} required
 * @property {boolean} met
 * @property {string|null} partial
 * @property {number|null} met_at_position
 * @property {number|null} met_at_us
 * @property {boolean} lost
 * @property {string|null} [late]
 * @property {number|null} [missed_at_position]
 * @property {number|null} [missed_at_us]
 * @property {boolean} [is_skipped]
 */

/**
 * A sentence on a figure, and the things that it points at.
 * @typedef {object} FigureNote
 * @property {string} says
 * @property {string[]} targets
 */

/**
 * The moment on which a lesson step ends, what stays in focus there, and the notes that are true in this run.
 *
 * What happened up to the position `start` belongs to earlier steps.
 * @typedef {object} StepFigure
 * @property {string} step
 * @property {string} branch
 * @property {number} position
 * @property {string[]} focus
 * @property {FigureNote[]} notes
 * @property {number} [start]
 */

/**
 * The latest step that was opened or restarted. `number` counts these openings.
 * @typedef {object} StepOpening
 * @property {number} number
 * @property {number} step
 */

/**
 * The branch on which the lesson continues, and the first step whose figure is still to come there.
 * @typedef {object} LatestBranch
 * @property {string} branch
 * @property {number} step
 */

/**
 * All goals of the scenario, sent when one changes. `step` is the current one, or the number of steps at the end.
 *
 * `points` are for met goals and right answers, out of `possible_points`. `began` lists the position at which each
 * step of the lesson has begun on the branch. `unexpected` has the latest interventions on the branch that the lesson
 * did not ask for. `figures` has those that the branch has reached, or the learner's own on other branches. `skipped`
 * has the IDs of the steps that are left to play. `latest` is set while another branch is the active one. An answer to
 * one of the questions in `shown_outcomes` would be late, and earn no points. `locked_answers` has the choices that
 * the learner has locked in during other runs, by question. They replace any answer in this one. The `unasked`
 * questions have not come up since a step was opened. If one was answered before, its text describes a moment that is
 * yet to come. `left_at` is the position at which the branch has left the scenario's fixed run.
 * @typedef {object} Goals
 * @property {string} branch
 * @property {Goal[]} goals
 * @property {number} step
 * @property {number} points
 * @property {number} possible_points
 * @property {number[]} began
 * @property {string[]} unexpected
 * @property {StepFigure[]} figures
 * @property {string[]} [skipped]
 * @property {StepOpening} [opening]
 * @property {LatestBranch} [latest]
 * @property {string[]} [shown_outcomes]
 * @property {{[key: string]: string}} [locked_answers]
 * @property {string[]} [unasked]
 * @property {number} [left_at]
 */

/**
 * One answer to choose, or one item to put in order.
 * @typedef {object} Option
 * @property {string} id
 * @property {string} says
 */

/**
 * The step that decided a question: what happened, and the rule behind it with its numbers.
 *
 * `is_event` is false if a refused action decided it. That is no step, and `position` is the step before it.
 * @typedef {object} Decided
 * @property {string} branch
 * @property {number} position
 * @property {string} headline
 * @property {Verdict|null} verdict
 * @property {boolean} is_event
 */

/**
 * An intervention of an attack, and the time at which the lab makes it, unless the cluster refuses it.
 * @typedef {object} PlannedMove
 * @property {string} directive
 * @property {number} time_us
 * @property {boolean} refused
 */

/**
 * The first step of an attack that a repair changes: what happened there before, what happens now, and why.
 *
 * `server` is the one that acts differently. If it refuses the next move, `refused_us` is that move's time.
 * @typedef {object} Difference
 * @property {number} position
 * @property {string} before
 * @property {string} now
 * @property {string|null} why
 * @property {string|null} server
 * @property {number|null} refused_us
 */

/**
 * The step of an attack that leads to the harm, and the blank of the form whose choice decided it.
 * @typedef {object} HarmfulDecision
 * @property {number} position
 * @property {string} blank
 * @property {string} says
 */

/**
 * The test of a repair on a branch.
 *
 * The lab makes the `moves` of the learner's attack in the phase `replay`, and those of its own in `attack`. They
 * are over at `ends_us`. In the phase `search`, the learner attacks with the moves that are `offered`. A form's
 * accepted rule meets the learner's attack in the phase `attack` too, and then the test `is_own`.
 * @typedef {object} RepairTest
 * @property {"replay"|"search"|"attack"} phase
 * @property {PlannedMove[]} moves
 * @property {string[]} offered
 * @property {number} ends_us
 * @property {Difference|null} difference
 * @property {HarmfulDecision|null} decision
 * @property {boolean} is_own
 */

/**
 * A sentence in which one of the options replaces `___`. `logs` illustrate it, as the terms of their entries.
 * @typedef {object} Blank
 * @property {string} id
 * @property {string} says
 * @property {Option[]} options
 * @property {number[][]} logs
 */

/**
 * The headings of a form whose blanks are the cells of a table, row by row. `labels` name each cell's logs.
 * @typedef {object} RuleTable
 * @property {string} rows_title
 * @property {string[]} rows
 * @property {string} columns_title
 * @property {string[]} columns
 * @property {string[]} labels
 */

/**
 * The form in which a learner builds a rule. A rule, such as `start`, is an option of each blank, joined by `+`.
 *
 * `given` states the conditions that belong to every rule.
 * @typedef {object} RuleForm
 * @property {Blank[]} blanks
 * @property {string} start
 * @property {RuleTable|null} table
 * @property {string} given
 */

/**
 * The result of the lab's attacks on a rule. For one that falls, the choice in `blank` led to the `decision`.
 * @typedef {object} RuleVerdict
 * @property {string} rule
 * @property {string} says
 * @property {boolean} accepted
 * @property {string} heading
 * @property {string|null} blank
 * @property {string|null} decision
 * @property {string} feedback
 */

/**
 * An attack that an accepted rule survives: the choices that it `beats`, and the answer that plays it.
 * @typedef {object} SurvivedAttack
 * @property {string} beats
 * @property {string} answer
 */

/**
 * The state of a repair question: the test on this branch, and the options or rules that have failed on any.
 * @typedef {object} RepairStatus
 * @property {RepairTest|null} test
 * @property {string[]} failed
 * @property {RuleForm|null} form
 * @property {RuleVerdict|null} verdict
 * @property {SurvivedAttack[]} [survived]
 */

/**
 * A question that pauses playback until it is answered or skipped.
 *
 * An answer is a line of text: an option's ID, one of the `candidates` (a server, or an entry such as S1:4), the
 * options' IDs in order and separated by commas, or a number. `came_true` is the right answer in the same form, or
 * `stands` or `falls` for a design. With `again`, another design can be tried. `details` has whatever else the
 * widget of a kind needs.
 *
 * `branch` is the branch of a design, or the one on which an open question waits while the run continues elsewhere.
 * The run decided the question at `position` on the branch `decided_on`. It is `disturbed` if the learner has changed
 * what it assumes. The lab then asks them to restart the step, because the active branch may give no verdict.
 * If it `is_skipped`, the active branch has continued without the learner's answer. If it `is_late`, the answer came
 * after the outcome had been shown, and earns no points.
 *
 * A verdict describes the run at `position`. If a line of an action decided it, the action's other lines follow at the
 * same instant, up to `stopped_at`. `because` is the end of `feedback` that does not depend on the answer. It is
 * absent unless the run went as the lesson expects.
 *
 * The kinds `repair` and `form` are designs that have `repair`, and are tested where the step before them began. An
 * option's ID replays the learner's attack, `ID/search` lets the learner attack it, and `ID/attack` runs the lab's.
 * @typedef {object} Question
 * @property {string} id
 * @property {string} kind
 * @property {string|null} branch
 * @property {number} stage
 * @property {string} prompt
 * @property {Option[]} options
 * @property {"servers"|"entries"|null} picks
 * @property {string[]} candidates
 * @property {string} unit
 * @property {string} [unit_singular]
 * @property {"counts"|"amounts"|"any"} [numbers]
 * @property {string} tolerance
 * @property {"open"|"locked"|"right"|"wrong"} state
 * @property {string|null} chosen
 * @property {string|null} came_true
 * @property {string|null} feedback
 * @property {number|null} position
 * @property {boolean} again
 * @property {Decided|null} decided
 * @property {string|null} [decided_on]
 * @property {number|null} stopped_at
 * @property {string} [because]
 * @property {boolean} disturbed
 * @property {boolean} [is_skipped]
 * @property {boolean} [is_late]
 * @property {RepairStatus} [repair]
 * @property {{[key: string]: unknown}} [details]
 * @property {boolean} [missed] the class continued before this member answered
 * @property {boolean} [polled] the class answers by voting
 * @property {import("../types/view.js").OwnVote} [ballot] the vote of a student, if `chosen` is the tested design
 */

/**
 * A note on the step at `position`, which `branch` has taken. Its question is asked at the position `asked_at`.
 * @typedef {object} SentNote
 * @property {string} id
 * @property {string} branch
 * @property {number} position
 * @property {number} asked_at
 * @property {string} says
 * @property {string[]} targets
 * @property {string} question
 * @property {string[]} answers
 * @property {number|null} right
 */

/**
 * The run's title, its marks without a note, and the notes of all branches in order.
 * @typedef {object} RunNotes
 * @property {string} title
 * @property {string[]} marks
 * @property {SentNote[]} notes
 */

/**
 * The room's puzzle, which begins at the position `start`. Without a `student`, the room is its author's.
 *
 * `goal` is a condition, or the name of a goal with this `meaning`. The student's active `branch` has reached it at
 * `solved_at`, or has come close at `missing_at`, where `missing` says what it lacked. A `forbidden` move or a run
 * that `is_too_long` can't reach it any more. `best_branch` is the solved branch with the most notes. `names`
 * has the meanings of a condition's names.
 * @typedef {object} PuzzleStatus
 * @property {string} task
 * @property {string} goal
 * @property {string} meaning
 * @property {{[key: string]: string}} names
 * @property {string[]} moves
 * @property {string} explain
 * @property {number} points
 * @property {number} explain_points
 * @property {string} student
 * @property {number} start
 * @property {string} branch
 * @property {string|null} best_branch
 * @property {number|null} solved_at
 * @property {string} missing
 * @property {number|null} missing_at
 * @property {string} forbidden
 * @property {boolean} is_too_long
 */

/**
 * The number of viewers.
 * @typedef {object} Viewers
 * @property {number} count
 */

/**
 * A sign of life, sent every four seconds. Only a client whose URL has `heartbeat=1` receives this frame.
 * @typedef {object} Heartbeat
 */

/**
 * Progress of the search for a schedule that breaks a changed rule; `branch` shows what it found.
 *
 * `says` is in English; `said` has the key of the same text and its values. `position` is the step that breaks the
 * property, and `interventions` is the number of interventions it took. What matters begins after the position
 * `start`. `culprits` has the servers that are to blame, each with the position of its decision. A run that needs
 * another cluster has a `script` and no `branch`.
 * @typedef {object} Search
 * @property {"running"|"found"|"not_found"|"cancelled"|"failed"} state
 * @property {string} variant
 * @property {number} seed
 * @property {number} schedules
 * @property {number} of
 * @property {number} seconds
 * @property {string|null} says
 * @property {Said|null} said
 * @property {string|null} property
 * @property {number|null} interventions
 * @property {string|null} branch
 * @property {number|null} position
 * @property {number|null} start
 * @property {{[key: string]: number}|null} culprits
 * @property {string|null} script
 */

/**
 * A frame from the server.
 * @typedef {(
 *   ({type: "welcome"} & Welcome) |
 *   ({type: "keyframe"} & Keyframe) |
 *   ({type: "steps"} & Steps) |
 *   ({type: "branches"} & Branches) |
 *   ({type: "pace"} & Pace) |
 *   ({type: "standing"} & Standing) |
 *   ({type: "accepted"} & Accepted) |
 *   ({type: "refused"} & Refused) |
 *   ({type: "error"} & Error) |
 *   ({type: "why"} & Why) |
 *   ({type: "decision"} & FoundDecision) |
 *   ({type: "other_run"} & OtherRun) |
 *   ({type: "alternative"} & Alternative) |
 *   ({type: "diagnosis"} & Diagnosis) |
 *   ({type: "goal_verdict"} & GoalVerdict) |
 *   ({type: "timing"} & Timing) |
 *   ({type: "near_miss"} & NearMiss) |
 *   ({type: "goals"} & Goals) |
 *   ({type: "question"} & Question) |
 *   ({type: "notes"} & RunNotes) |
 *   ({type: "puzzle"} & PuzzleStatus) |
 *   ({type: "viewers"} & Viewers) |
 *   ({type: "heartbeat"} & Heartbeat) |
 *   ({type: "search"} & Search)
 * )} ServerFrame
 */

/** The types of the frames that the server sends. */
export const KNOWN = new Set(["welcome", "keyframe", "steps", "branches", "pace", "standing", "accepted", "refused", "error", "why", "decision", "other_run", "alternative", "diagnosis", "goal_verdict", "timing", "near_miss", "goals", "question", "notes", "puzzle", "viewers", "heartbeat", "search"]);

/**
 * A frame from the browser, before the socket adds `request`.
 * @typedef {(
 *   {type: "intervene", directive: string, branch: string, position: number|null, shown_us?: number|null, is_whole?: boolean, then?: string[], preview?: string} |
 *   {type: "act", text: string, speed: number, branch: string, position: number|null, auto: boolean, pauses: boolean, began?: number, only_first?: boolean} |
 *   {type: "restart_step", step: number} |
 *   {type: "open_step", step: string} |
 *   {type: "skip_question", question: string} |
 *   {type: "earlier_answers", shown_outcomes: string[], locked_answers: {[key: string]: string}} |
 *   {type: "finish"} |
 *   {type: "play", speed: number, starts: boolean, auto: boolean, pauses: boolean} |
 *   {type: "pause"} |
 *   {type: "step", count: number} |
 *   {type: "next_interesting"} |
 *   {type: "next_stop", topic: string} |
 *   {type: "select_branch", branch: string} |
 *   {type: "fork", branch: string, position: number} |
 *   {type: "rename_branch", branch: string, name: string} |
 *   {type: "save_note", id: string, branch: string, position: number, says: string, targets: string[], question: string, answers: string[], right: number|null} |
 *   {type: "delete_note", id: string} |
 *   {type: "rename_run", title: string} |
 *   {type: "mark", targets: string[]} |
 *   {type: "seek", branch: string, position: number} |
 *   {type: "resume", branch: string, position: number, until?: number} |
 *   {type: "explain", branch: string, position: number, server: string|null, index: number, now: number, is_stall: boolean, client: string} |
 *   {type: "find_decision", branch: string, position: number} |
 *   {branch: string, position: number, server: string|null, index: number, now: number, is_stall: boolean, client: string, answer: number, action: number, with_raft: boolean, type: "preview"} |
 *   {branch: string, position: number, server: string|null, index: number, now: number, is_stall: boolean, client: string, answer: number, action: number, with_raft: boolean, type: "what_if", as_previewed: boolean} |
 *   {type: "diagnose", branch: string, position: number} |
 *   {type: "judge_goal", branch: string, position: number, variant: string} |
 *   {type: "find_near_miss", branch: string, variant: string} |
 *   {branch: string, action: number, subject: number|null, now: number, type: "sweep"} |
 *   {branch: string, action: number, subject: number|null, now: number, time_us: number|null, with_raft: boolean, type: "preview_move"} |
 *   {branch: string, action: number, subject: number|null, now: number, time_us: number|null, with_raft: boolean, type: "move_action"} |
 *   {type: "answer", question: string, choice: string|null} |
 *   {type: "find_break", variant: string, seed: number, any_cluster: boolean} |
 *   {type: "cancel_search"} |
 *   {type: "cancel_request", number: number} |
 *   {type: "sync"}
 * )} BrowserFrame
 */

/** The types of the frames that need a `request` number, which the reply repeats. */
export const NUMBERED = new Set(["intervene", "act", "restart_step", "open_step", "skip_question", "step", "next_interesting", "next_stop", "fork", "seek", "explain", "find_decision", "preview", "what_if", "diagnose", "judge_goal", "find_near_miss", "sweep", "preview_move", "move_action", "answer", "find_break", "sync"]);

/** The verbs of Raft script that disturb no lesson. */
export const HARMLESS_VERBS = new Set(["client", "deliver", "heartbeat"]);

/** The most notes, marks and answers, and the most characters in texts. */
export const NOTE_LIMITS = {"notes": 50, "targets": 16, "answers": 6, "text": 280, "title": 100, "answer": 100};

/** The properties whose violation is harm. */
export const UNSAFE_PROPERTIES = new Set(["election_safety", "exactly_once", "leader_append_only", "leader_completeness", "linearizability", "log_matching", "state_machine_safety"]);
