// Generated from wire.marking by `make frame-types`. Do not edit.

/**
 * The points for an explanation, which are None until it's marked, and a comment for the student.
 * @typedef {object} ExplanationMark
 * @property {number|null} points
 * @property {string} comment
 */

/**
 * A student in the marking view. `is_unmarked` means that they have an explanation that has no points yet.
 * @typedef {object} MarkingStudent
 * @property {string} id
 * @property {string} name
 * @property {boolean} is_unmarked
 */

/**
 * A student's note on the event at `position`.
 * @typedef {object} MarkingNote
 * @property {string} id
 * @property {number} position
 * @property {string} says
 */

/**
 * A student's work on a puzzle. `says` is the reason for the verdict, and `prompt` asks for the explanation.
 *
 * The explanation earns at most `maximum` points, and `may_mark` is false if it can't earn any. `same_run` names the
 * students with the same run. `recording` is the run as an offline page embeds it, or empty if it can't be shown.
 * @typedef {object} MarkingSheet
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
 */

export {};
