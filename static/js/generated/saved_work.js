// Generated from wire.saved_work by `make frame-types`. Do not edit.

/**
 * A scenario in the file, with the points that a grader gives it.
 *
 * `trace` is the index of its best trace. Unless it `is_signed`, another computer has made or changed some of its
 * traces or answers, so a grader with this server's key can't verify those.
 * @typedef {object} SavedScenario
 * @property {string} id
 * @property {string} title
 * @property {number} points
 * @property {number} possible
 * @property {number} trace
 * @property {boolean} is_signed
 * @property {boolean} has_problem
 */

/**
 * A student's work on the `lesson` with this `title`. `page` is the content of the file.
 * @typedef {object} SavedWork
 * @property {string} lesson
 * @property {string} title
 * @property {SavedScenario[]} scenarios
 * @property {string} page
 */

export {};
