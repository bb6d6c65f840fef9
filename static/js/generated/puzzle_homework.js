// Generated from wire.course.puzzle_homework by `make frame-types`. Do not edit.

/** @import { Correction } from "./grades.js" */

/** @import { ExplanationMark, MarkingNote } from "./marking.js" */

/**
 * The text of an author's file or of a handout.
 * @typedef {object} PuzzleFile
 * @property {string} text
 */

/**
 * The options of a puzzle assignment. `puzzle` is the handout, and the others are copied from it.
 * @typedef {object} AssignedPuzzle
 * @property {string} puzzle
 * @property {string} name
 * @property {string} task
 * @property {string} explain
 * @property {number} points
 * @property {number} explain_points
 */

/**
 * A ready puzzle as the assignment's form offers it. `goal` is the value of the option `ready`.
 * @typedef {object} ReadyPuzzle
 * @property {string} goal
 * @property {string} name
 * @property {string} task
 * @property {string} explain
 */

/**
 * A request for the student's room. With `anew`, a new room replaces it.
 * @typedef {object} EnterPuzzle
 * @property {boolean} [anew]
 */

/**
 * A puzzle as its student's lab shows it. `handed_in` is the time of the hand-in that counts.
 *
 * `explanation_points` is the maximum for the `mark`.
 * @typedef {object} OwnPuzzle
 * @property {boolean} open
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} days_late
 * @property {number} kept
 * @property {number} possible
 * @property {string} time_zone
 * @property {number|null} handed_in
 * @property {boolean} is_solved
 * @property {boolean} lacks_explanation
 * @property {"waiting"|"again"|"marked"|null} marking
 * @property {Correction|null} mark
 * @property {number} explanation_points
 */

/**
 * A student with the ID of their hand-in that counts.
 * @typedef {object} StudentHandIn
 * @property {string} id
 * @property {string} name
 * @property {boolean} is_unmarked
 * @property {string} hand_in
 */

/**
 * The students who have handed in a puzzle. `same_runs` has groups of names.
 * @typedef {object} MarkingList
 * @property {string} title
 * @property {StudentHandIn[]} students
 * @property {string[][]} same_runs
 */

/**
 * The hand-in that counts. If the mark `is_outdated`, its comment is about an earlier one.
 * @typedef {object} HandInSheet
 * @property {string} task
 * @property {string} prompt
 * @property {boolean} is_solved
 * @property {string} says
 * @property {number} goal_points
 * @property {number} goal_maximum
 * @property {number|null} solved_at
 * @property {MarkingNote[]} notes
 * @property {ExplanationMark} mark
 * @property {number} maximum
 * @property {boolean} may_mark
 * @property {string[]} same_run
 * @property {string} recording
 * @property {string} hand_in
 * @property {boolean} is_outdated
 */

/**
 * The points and the comment for the explanation in a hand-in. With null points, it isn't marked yet.
 * @typedef {object} NewMark
 * @property {string} hand_in
 * @property {number|null} points
 * @property {string} [comment]
 */

export {};
