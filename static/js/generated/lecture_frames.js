// Generated from wire.lectures by `make frame-types`. Do not edit.

/** @import { Option, RuleForm } from "./frames.js" */

/** @typedef {"owner"|"presenter"|"learner"|"viewer"} Role */

/** @typedef {"away"|"late"|"silent"} Missed */

/**
 * A room and its key, as in the lab's address.
 * @typedef {object} Seat
 * @property {string} room
 * @property {string} key
 */

/**
 * A goal of the lesson, a column of the dashboard; `step` counts from 0.
 * @typedef {object} LectureGoal
 * @property {string} id
 * @property {string} title
 * @property {number} step
 * @property {boolean} required
 */

/**
 * A question of the lesson; `step` counts from 0.
 * @typedef {object} LectureQuestion
 * @property {string} id
 * @property {string} prompt
 * @property {number} step
 * @property {string} kind
 * @property {Option[]} options
 * @property {RuleForm|null} [form]
 * @property {boolean} [graded]
 */

/**
 * The lesson's notes for the presenter at a step, as HTML.
 * @typedef {object} Note
 * @property {string} step
 * @property {string} html
 */

/**
 * The lecture's current lesson. In a sandbox the ids are null, and there are no goals or questions.
 *
 * `notes` are for the presenter, one for each step. The first also has the notes of the scenario.
 * @typedef {object} LectureLesson
 * @property {string|null} lesson
 * @property {string|null} scenario
 * @property {string} title
 * @property {number} steps
 * @property {LectureGoal[]} goals
 * @property {LectureQuestion[]} questions
 * @property {Note[]} notes
 * @property {boolean} is_puzzle
 */

/**
 * An open question that the presenter wrote.
 * @typedef {object} Asked
 * @property {string} question
 * @property {string} prompt
 * @property {Option[]} options
 */

/**
 * The practice problem on the class's screens. Members fetch its content, which depends on role and language.
 * @typedef {object} ShownProblem
 * @property {string} question
 * @property {boolean} closed
 * @property {boolean} revealed
 * @property {number} answered
 * @property {boolean} graded
 */

/**
 * A run that the class watches instead of its scenario, from position `start` on.
 * @typedef {object} Demonstration
 * @property {string} room
 * @property {string} title
 * @property {string} caption
 * @property {number} start
 */

/**
 * A vote that closes on its own at `until_ms`, in milliseconds since 1970 on the server's clock.
 * @typedef {object} Closing
 * @property {string} question
 * @property {number} until_ms
 */

/**
 * The vote on a lesson question for which the run waits. Once it is `closed`, the class can vote again.
 * @typedef {object} Voting
 * @property {string} question
 * @property {boolean} closed
 * @property {boolean} is_repeated
 */

/**
 * The lecture's public state. `control` is the member to whom the presenter has given control.
 * @typedef {object} Head
 * @property {string} id
 * @property {string} code
 * @property {string} title
 * @property {string} presenter
 * @property {boolean} locked
 * @property {boolean} frozen
 * @property {boolean} names_hidden
 * @property {boolean} follow_me
 * @property {string|null} control
 * @property {string|null} control_name
 * @property {number} members
 * @property {number} following
 * @property {number} exploring
 * @property {boolean} ended
 * @property {number} hands
 * @property {number} [refused]
 * @property {{[key: string]: number}} [low_limits]
 * @property {Asked|null} asks
 * @property {Closing|null} closing
 * @property {string[]} rounds
 * @property {ShownProblem|null} [problem]
 * @property {Demonstration|null} [demonstration]
 * @property {string|null} [course]
 * @property {Voting|null} voting
 * @property {number} started
 * @property {number} solved
 */

/**
 * A student's answer to a question. `right` is null until the run decides it.
 * @typedef {object} Given
 * @property {string|null} choice
 * @property {boolean|null} right
 */

/**
 * The member's own answer to a question. `right` and `feedback` are null until the run decides it.
 * @typedef {object} Ballot
 * @property {string} question
 * @property {string|null} choice
 * @property {boolean|null} right
 * @property {string|null} feedback
 * @property {string|null} [marked]
 * @property {boolean} is_void
 * @property {boolean} is_barred
 * @property {boolean} is_graded
 */

/**
 * The recipient of this frame. `room` is the presenter's room, `own` the member's private room, if there is one.
 *
 * `earlier` is the private room from the class's previous scenario, until the member starts a new one.
 * `counted` has the graded answer to each question that is decided, which may be from another room or round.
 * @typedef {object} Me
 * @property {string} id
 * @property {string} name
 * @property {string} pseudonym
 * @property {"owner"|"presenter"|"learner"|"viewer"} role
 * @property {"following"|"exploring"|"away"} where
 * @property {boolean} control
 * @property {Seat} room
 * @property {Seat|null} own
 * @property {Seat|null} earlier
 * @property {Ballot[]} ballots
 * @property {boolean} hand
 * @property {{[key: string]: Given}} counted
 */

/**
 * A connected member.
 * @typedef {object} Present
 * @property {string} id
 * @property {string} name
 * @property {string} initials
 */

/**
 * The connected members: the presenter, a few others, and the total number.
 * @typedef {object} Presence
 * @property {Present|null} presenter
 * @property {Present[]} others
 * @property {number} count
 */

/**
 * A sign that a student needs help. `value` is in minutes for idle and slow_step, and a count otherwise.
 * @typedef {object} Look
 * @property {"idle"|"slow_step"|"wrong_predictions"|"forks_at_one_spot"} reason
 * @property {number} value
 */

/**
 * A student's goal.
 *
 * `given`: the class had met it before the student left. `part` is the share that is met, from 0 to 1.
 * @typedef {object} Cell
 * @property {"open"|"partial"|"met"|"lost"|"given"|"skipped"} state
 * @property {number} part
 * @property {number|null} time_us
 */

/**
 * A student on the dashboard. `name` is the pseudonym while names are hidden. `hand` is when the student raised it.
 * `missed` is why there is no answer to a question that is closed: the student was away, came later, or gave none.
 *
 * `goals` are in the lesson's order. `answers` has an answer for each id of an answered question.
 * `step` counts from 0 and is the number of steps when all are done. Times since 1970 are in seconds. `seat` is the
 * presenter's to look into the student's private room. `earlier`: alone in a room of what the class did before.
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {string} initials
 * @property {string} pseudonym
 * @property {"owner"|"presenter"|"learner"|"viewer"} role
 * @property {"following"|"exploring"|"away"} where
 * @property {number} step
 * @property {Cell[]} goals
 * @property {{[key: string]: Given}} answers
 * @property {number} points
 * @property {number} possible_points
 * @property {number} forks
 * @property {string|null} branch
 * @property {number|null} time_us
 * @property {boolean} done
 * @property {boolean} control
 * @property {number} joined
 * @property {number} last_act
 * @property {Look[]} needs
 * @property {Seat|null} seat
 * @property {boolean} earlier
 * @property {number|null} hand
 * @property {{[key: string]: "away"|"late"|"silent"}} missed
 * @property {{[key: string]: Given}} counted
 */

/**
 * The number of students who chose an answer.
 *
 * `choice` is null for those who skipped. `right` is null until the run decides it. After a second round of votes,
 * `first_count` is the number in the first. A form has a bar for each option of each blank, named `BLANK=OPTION`.
 * @typedef {object} Bar
 * @property {string|null} choice
 * @property {string} says
 * @property {number} count
 * @property {boolean|null} right
 * @property {number|null} first_count
 */

/**
 * The distribution of answers to one question. `closed`: it takes no more answers. `own`: the presenter wrote it.
 *
 * Once it is closed, `missed` counts the students without an answer. If the class has voted again, the counts are
 * those of the second round, and `first_answered` is the number of answers in the first.
 * @typedef {object} Split
 * @property {string} question
 * @property {string} prompt
 * @property {number} step
 * @property {Bar[]} bars
 * @property {number} answered
 * @property {number} of
 * @property {boolean} closed
 * @property {string|null} came_true
 * @property {boolean} revealed
 * @property {boolean} own
 * @property {Partial<Record<"away"|"late"|"silent", number>>} missed
 * @property {number|null} first_answered
 */

/**
 * The presenter's current view. A null position is the live edge. `step` is the lesson's step on show.
 *
 * `opened` lists the panels that the presenter has opened in that step. `acted` has the lesson's actions that are
 * done, `failed` one that did not work, and `rewound` the position at which the next one starts, if that is in the
 * past. `turn` grows whenever another of the presenter's windows takes the lead. `why` names the open answer,
 * and `timing` the action that is being moved.
 * @typedef {object} Looked
 * @property {string} branch
 * @property {number|null} position
 * @property {string|null} selection
 * @property {string|null} tab
 * @property {string|null} view
 * @property {string|null} step
 * @property {string[]|null} opened
 * @property {string[]|null} acted
 * @property {string|null} failed
 * @property {number|null} rewound
 * @property {number|null} turn
 * @property {string|null} why
 * @property {string|null} timing
 */

/**
 * The first frame: the lecture's whole state. Students get no rows, and only the splits that were revealed to them.
 *
 * `now_ms` is the server's time, so that a browser can tell how long a vote stays open.
 * @typedef {object} LectureDocument
 * @property {Head} head
 * @property {LectureLesson} lesson
 * @property {Me} me
 * @property {Presence} presence
 * @property {Looked|null} view
 * @property {Split[]} splits
 * @property {Row[]|null} rows
 * @property {number} now_ms
 */

/**
 * The changes to a lecture, sent at most four times a second.
 *
 * Parts that did not change are null. Rows and splits are identified by their ids. `gone` has members who no
 * longer have a row, and `hidden` has questions whose split is no longer shown.
 * @typedef {object} LectureChanges
 * @property {Head|null} head
 * @property {LectureLesson|null} lesson
 * @property {Me|null} me
 * @property {Presence|null} presence
 * @property {Split[]|null} splits
 * @property {Row[]|null} rows
 * @property {string[]|null} gone
 * @property {string[]|null} hidden
 */

/**
 * The presenter's view has changed. This frame is not sent while `follow_me` is off.
 * @typedef {object} LectureView
 * @property {Looked|null} view
 */

/**
 * The presenter calls back everyone who explores alone.
 *
 * Private rooms are kept. `control`: only this student is called, to take control.
 * @typedef {object} LectureCall
 * @property {boolean} control
 */

/**
 * The last frame: the lecture has ended, or the member was removed.
 * @typedef {object} LectureOver
 * @property {"class_over"|"removed"|"stopping"} code
 * @property {string} says
 */

/**
 * A frame from the server.
 * @typedef {(
 *   ({type: "class"} & LectureDocument) |
 *   ({type: "changes"} & LectureChanges) |
 *   ({type: "view"} & LectureView) |
 *   ({type: "call"} & LectureCall) |
 *   ({type: "over"} & LectureOver)
 * )} LectureFrame
 */

/** The types of the frames that the server sends. */
export const KNOWN = new Set(["class", "changes", "view", "call", "over"]);
