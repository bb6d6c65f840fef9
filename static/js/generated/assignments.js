// Generated from wire.course.assignments by `make frame-types`. Do not edit.

/** @typedef {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} KindName */

/**
 * The settings that staff can change. Their names are stored, so they never change.
 *
 * Students see an assignment from `opens`, and can submit until `closes`. `late_per_day` is a percentage.
 * @typedef {object} AssignmentSettings
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 */

/**
 * A request to add an assignment. Omitted `weights` get the defaults of the kind.
 *
 * `options` depend on the kind. Lecture: `lesson`, `scenario`, `next_scenarios`, `starts`, `notes`. Homework:
 * `lesson`, `scenarios`, `unsigned`. Puzzle: `ready`, or the author's file as `puzzle`.
 * Project: `stages`, `trust_reports`, and `source`, which is "report" or "gradescope".
 *
 * If `accept_late` is false, the assignment closes when it is due. If it is true, only `closes` closes it. By default,
 * a quiz and a practice set without a late penalty close when they are due.
 * @typedef {object} NewAssignment
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number} [late_per_day]
 * @property {{[key: string]: number}} [weights]
 * @property {{[key: string]: unknown}} [options]
 */

/**
 * A request to add an assignment to a course that may have students, for whom it may be overdue.
 * @typedef {object} PreviewedAssignment
 * @property {string|null} [accepted_effects]
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number} [late_per_day]
 * @property {{[key: string]: number}} [weights]
 * @property {{[key: string]: unknown}} [options]
 */

/**
 * A request to change an assignment. Omitted fields are unchanged, and null removes a date or a weight.
 *
 * If `version` is given, it must still be the assignment's.
 * @typedef {object} AssignmentChange
 * @property {string|null} [accepted_effects]
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {string|null} [version]
 * @property {string|null} [title]
 * @property {number|null} [late_per_day]
 * @property {{[key: string]: number|null}|null} [weights]
 * @property {{[key: string]: unknown}|null} [options]
 */

/**
 * A request to move a stand-alone lecture or homework, with the ID `target`, into the course.
 * @typedef {object} Move
 * @property {"lecture"|"homework"} kind
 * @property {string} target
 */

/**
 * An assignment. `target` is the ID of its lecture or homework; a lecture has none until it is first presented.
 *
 * `revision` is that of its lesson. A lecture is `open` while its session runs. `problem_share` is the percentage of a
 * homework's points that generated problems give, which is 0 whatever its weights if its scenarios have none.
 * @typedef {object} AssignmentDocument
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 * @property {string} id
 * @property {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} kind
 * @property {"scheduled"|"open"|"closed"} state
 * @property {string} revision
 * @property {string} target
 * @property {number} possible
 * @property {number|null} problem_share
 */

/**
 * An assignment with the number of students who have a score, are missing, excused, or being graded.
 *
 * `left_out` is the reason why an export omits it unless it is chosen. `lessons` has the titles of the lessons that
 * were taught in a lecture, by ID. `handed_in` counts the projects and explanations that wait for staff.
 * @typedef {object} AssignmentSummary
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 * @property {string} id
 * @property {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} kind
 * @property {"scheduled"|"open"|"closed"} state
 * @property {string} revision
 * @property {string} target
 * @property {number} possible
 * @property {number|null} problem_share
 * @property {number} graded
 * @property {number} missing
 * @property {number} excused
 * @property {number} handed_in
 * @property {number} grading
 * @property {number|null} mean
 * @property {"not_begun"|"open_quiz"|null} left_out
 * @property {{[key: string]: string}} lessons
 * @property {string} version
 */

/**
 * The sections of a chapter that follow a scenario. `title` and `path` are those of the first section.
 * @typedef {object} Reading
 * @property {string} title
 * @property {string} path
 * @property {number} sections
 * @property {number} minutes
 */

/**
 * The title and dates of an assignment that has not opened yet. `due` includes their extension.
 *
 * `starts` is the date of a lecture.
 * @typedef {object} Announcement
 * @property {"lecture"|"homework"|"puzzle"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} starts
 */

/**
 * The page on which an assignment continues, relative to the server's base.
 * @typedef {object} Destination
 * @property {string} path
 */

/**
 * A stand-alone lecture or homework that can be moved into a course.
 * @typedef {object} Movable
 * @property {"lecture"|"homework"} kind
 * @property {string} target
 * @property {string} title
 * @property {number} created
 * @property {number} students
 */

/** The settings of a new assignment. @type {AssignmentSettings} */
export const ASSIGNMENT_DEFAULTS = {"opens": null, "due": null, "closes": null, "title": "", "late_per_day": 0, "weights": {}, "options": {}};
