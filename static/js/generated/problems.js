// Generated from wire.problems by `make frame-types`. Do not edit.

/**
 * The `points` of one or more exercises, and those `earned` after the late `penalty`, or null in an open quiz.
 * @typedef {object} ProblemPoints
 * @property {number} points
 * @property {number|null} earned
 * @property {number} penalty
 */

/**
 * One student's progress in an exercise, which takes `needed` correct answers in at most `tries` problems.
 *
 * With a `window`, they must be among that many consecutive problems. `results` says for each finished problem whether
 * it was correct. `next` is the number of the problem to work on, if any. While a quiz is open, the results are null
 * and `is_complete` is false.
 * @typedef {object} ExerciseProgress
 * @property {number} points
 * @property {number|null} earned
 * @property {number} penalty
 * @property {string} id
 * @property {string} title
 * @property {number} level
 * @property {string} scenario
 * @property {number} needed
 * @property {number} tries
 * @property {number} window
 * @property {(boolean|null)[]} results
 * @property {number|null} next
 * @property {boolean} is_complete
 */

/**
 * An assignment's dates for one student, with their extension.
 *
 * Work that is done now is `days_late`, and keeps the fraction `kept` of its points.
 * @typedef {object} Dates
 * @property {boolean} open
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} days_late
 * @property {number} kept
 */

/**
 * One student's progress in the graded problems of an assignment.
 *
 * `home` is the path of the page that lists the assignment's parts. `scenarios` has the paths of its scenarios by ID,
 * in order. `now_ms` is the server's time in milliseconds, and `time_zone` is that of the course, or "".
 * @typedef {object} ProblemSetProgress
 * @property {boolean} open
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} days_late
 * @property {number} kept
 * @property {number} points
 * @property {number|null} earned
 * @property {number} penalty
 * @property {string} title
 * @property {boolean} quiz
 * @property {string} home
 * @property {{[key: string]: string}} scenarios
 * @property {ExerciseProgress[]} exercises
 * @property {number} now_ms
 * @property {string} time_zone
 */

export {};
