// Generated from wire.course.grades by `make frame-types`. Do not edit.

/** @import { Student, StudentRequest } from "./people.js" */

/** @import { Announcement, AssignmentDocument, AssignmentSummary, Reading } from "./assignments.js" */

/** @import { RoundSummary } from "./understanding.js" */

/** @import { CourseSummary } from "./course.js" */

/** @typedef {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} Status */

/**
 * A later due date for one student. Null removes the extension. `version` is as for a correction.
 * @typedef {object} NewExtension
 * @property {string|null} [accepted_effects]
 * @property {number|null} due
 * @property {string} [reason]
 * @property {string|null} [version]
 */

/**
 * A score that replaces the computed one, and a comment for the student. Null points keep the computed score.
 *
 * Without `allow_extra`, a score above the maximum is refused. If `version` is given, it must still be the grade's.
 * @typedef {object} NewCorrection
 * @property {number|null} points
 * @property {string} [comment]
 * @property {boolean} [allow_extra]
 * @property {string|null} [version]
 */

/**
 * A request to excuse a student from an assignment. They see the reason.
 * @typedef {object} NewExcuse
 * @property {string} [reason]
 */

/**
 * The text of a file of scores, from Gradescope or from `orbital-raft grade-projects`.
 * @typedef {object} Upload
 * @property {string|null} [accepted_effects]
 * @property {string} text
 */

/**
 * A report of `orbital-raft test --json`, and the text of each source file by its path.
 * @typedef {object} ProjectUpload
 * @property {string} text
 * @property {{[key: string]: string}} [source]
 */

/**
 * A request for the gradebook as a file, with the named `assignments`, or else all that are not `left_out`.
 *
 * `gradebook` is the platform's export, and scores are scaled to its columns. `columns` has column names by assignment
 * ID; the default is the title. `maximums` has other maximums to scale to. Missing work is exported as 0 or left out.
 * With `keep_higher`, no grade on the platform is lowered, which requires the `gradebook`.
 *
 * With `missing` as "all", work that is not due yet is 0 too. `lessons` limits lectures, by assignment ID, to one of
 * their lessons. With `feedback`, Moodle's file has the points of each part beside every grade. A file that
 * `is_preview` may never be saved, so it doesn't allow the course's deletion by itself.
 * @typedef {object} Export
 * @property {"csv"|"canvas-csv"|"moodle-csv"} form
 * @property {string[]|null} [assignments]
 * @property {{[key: string]: string}} [columns]
 * @property {"zero"|"blank"|"all"} [missing]
 * @property {string|null} [gradebook]
 * @property {{[key: string]: number}} [maximums]
 * @property {boolean} [keep_higher]
 * @property {{[key: string]: string}} [lessons]
 * @property {boolean} [feedback]
 * @property {boolean} [is_preview]
 */

/**
 * The number of a quiz's problems that a student has answered, out of all.
 * @typedef {object} Answered
 * @property {number} done
 * @property {number} of
 */

/**
 * A grade in the gradebook. `points` are final, after penalties and corrections. `late` is in days.
 * @typedef {object} Cell
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 * @property {"waiting"|"again"|"marked"} [marking]
 */

/**
 * A student's grades, in the order of the assignments. `possible` leaves out those that are excused.
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {string} label
 * @property {string} sis_id
 * @property {string} login
 * @property {string} email
 * @property {boolean} joined
 * @property {boolean} listed
 * @property {boolean} dropped
 * @property {number[]} deletions
 * @property {StudentRequest|null} request
 * @property {Cell[]} cells
 * @property {number} total
 * @property {number} possible
 */

/**
 * All stored grades, with the students sorted by name.
 * @typedef {object} Gradebook
 * @property {AssignmentSummary[]} assignments
 * @property {Row[]} students
 * @property {number} possible
 */

/**
 * One line of a grade's explanation. `group` is the title of its scenario or stage, and `says` the feedback.
 * @typedef {object} Reason
 * @property {string} group
 * @property {string} title
 * @property {number} points
 * @property {number} possible
 * @property {string} says
 */

/**
 * A student's own due date, with the name of the staff member who granted it.
 * @typedef {object} Extension
 * @property {number} due
 * @property {string} reason
 * @property {string} by
 * @property {number} at
 */

/**
 * A corrected score or a comment, with the name of its author.
 * @typedef {object} Correction
 * @property {number|null} points
 * @property {string} comment
 * @property {string} by
 * @property {number} at
 */

/**
 * The reason why an assignment does not count for a student, with the name of the staff member who gave it.
 * @typedef {object} Excuse
 * @property {string} reason
 * @property {string} by
 * @property {number} at
 */

/**
 * One student's grade for an assignment. `due` and `state` include their extension.
 *
 * `computed` is the score before a correction. While `withheld`, the student sees neither points nor reasons.
 * `awaits_hand_in` is true if homework has work that is not handed in. Staff send `version` with a correction or an
 * extension, so that it cannot undo a newer one. `readings` follow the scenarios of a lecture or homework, and earn no
 * points. Work is `in_progress` if it is not due yet and its score says little: a practice set that is not complete,
 * homework that has no points so far, or a puzzle that isn't marked. `mark` is for a puzzle's explanation.
 * @typedef {object} Grade
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 * @property {"waiting"|"again"|"marked"} [marking]
 * @property {AssignmentDocument} assignment
 * @property {Reading[]} readings
 * @property {"scheduled"|"open"|"closed"} state
 * @property {number|null} due
 * @property {number} possible
 * @property {number|null} computed
 * @property {number|null} submitted_at
 * @property {boolean} withheld
 * @property {boolean} has_report
 * @property {boolean} awaits_hand_in
 * @property {Extension|null} extension
 * @property {Correction|null} correction
 * @property {Correction|null} mark
 * @property {Excuse|null} excuse
 * @property {string} version
 * @property {boolean} in_progress
 */

/**
 * A grade with its explanation. `notes` describe work that did not count in full.
 *
 * The points of the `reasons`, less the `penalty` for late or unsigned work, add up to the computed score.
 * @typedef {object} GradeDetails
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 * @property {"waiting"|"again"|"marked"} [marking]
 * @property {AssignmentDocument} assignment
 * @property {Reading[]} readings
 * @property {"scheduled"|"open"|"closed"} state
 * @property {number|null} due
 * @property {number} possible
 * @property {number|null} computed
 * @property {number|null} submitted_at
 * @property {boolean} withheld
 * @property {boolean} has_report
 * @property {boolean} awaits_hand_in
 * @property {Extension|null} extension
 * @property {Correction|null} correction
 * @property {Correction|null} mark
 * @property {Excuse|null} excuse
 * @property {string} version
 * @property {boolean} in_progress
 * @property {Reason[]} reasons
 * @property {number} penalty
 * @property {string[]} notes
 */

/**
 * A student's run: their `own`, the presenter's that they `followed`, or a `file`. `at` is the hand-in time.
 * @typedef {object} RunSummary
 * @property {string} title
 * @property {"own"|"followed"|"file"} source
 * @property {number|null} at
 */

/**
 * An exercise, with whether each of a student's finished problems was correct.
 * @typedef {object} AnsweredExercise
 * @property {string} id
 * @property {string} title
 * @property {number} level
 * @property {(boolean|null)[]} results
 */

/**
 * The work behind a grade, as staff see it.
 * @typedef {object} Work
 * @property {RunSummary[]} runs
 * @property {AnsweredExercise[]} exercises
 * @property {RoundSummary[]} rounds
 */

/**
 * A student's grades, for the student or for staff. `may_release` is false if a platform or proxy named them.
 *
 * `total` and `possible` cover the assignments that have a score or are missing. `shown_total` and `shown_possible`
 * are those that the student sees, without the scores that are withheld or in progress. A student's `grades` lack the
 * assignments that open later, which are `announced` instead. `former_ids` are those of the entries that were merged
 * into the student's.
 * @typedef {object} StudentPage
 * @property {CourseSummary} course
 * @property {Student} student
 * @property {Grade[]} grades
 * @property {number} total
 * @property {number} possible
 * @property {number} shown_total
 * @property {number} shown_possible
 * @property {boolean} may_release
 * @property {string[]} former_ids
 * @property {Announcement[]} announced
 */

/**
 * A hand-in that did not build or start, with its student, its time and the end of its error.
 * @typedef {object} UntestableHandIn
 * @property {string} name
 * @property {number} at
 * @property {string} says
 */

/**
 * The number of students who have handed in a project, and the names of those whom staff should look at.
 *
 * `untested` counts the hand-ins that could raise a score, including the `untestable` ones.
 * @typedef {object} HandIns
 * @property {number} count
 * @property {number} untested
 * @property {UntestableHandIn[]} untestable
 * @property {string[]} without_source
 * @property {string[][]} same_source
 * @property {string[][]} same_report
 */

/**
 * The number of imported scores, and the names in the file that are not on the roster.
 *
 * If corrections hide some of the new scores, `corrected` names their students.
 * @typedef {object} ImportedScores
 * @property {number} imported
 * @property {string[]} unknown
 * @property {string[]} [corrected]
 */

/**
 * A file with its content in base64, and warnings about anything that was left out.
 * @typedef {object} ExportedFile
 * @property {string} name
 * @property {string} content
 * @property {string[]} notes
 */

/**
 * A course's grades. An owner's file with all of them `allows_deletion` once the course has expired.
 * @typedef {object} ExportedGradebook
 * @property {string} name
 * @property {string} content
 * @property {string[]} notes
 * @property {boolean} allows_deletion
 */

export {};
