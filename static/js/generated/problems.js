// Generated from wire.problems by `make frame-types`. Do not edit.

/**
 * One student's progress in an exercise, which takes `needed` correct answers in at most `tries` problems.
 *
 * With a `window`, they must be among that many consecutive problems. `results` says for each finished problem whether
 * it was correct. `next` is the number of the problem to work on, if any. `earned` does not include late penalties.
 * Results and `earned` are null while a quiz is open.
 * @typedef {object} ExerciseProgress
 * @property {string} id
 * @property {string} title
 * @property {number} level
 * @property {string} scenario
 * @property {number} needed
 * @property {number} tries
 * @property {number} window
 * @property {(boolean|null)[]} results
 * @property {number|null} next
 * @property {number} points
 * @property {number|null} earned
 */

/**
 * One student's progress in the graded problems of an assignment.
 *
 * `home` is the path of the page that lists the assignment's parts. `scenarios` has the paths of its scenarios by ID,
 * in order. `due` and `closes` include the student's extension. `now_ms` is the server's time in milliseconds, and
 * `time_zone` is that of the course, or "".
 * @typedef {object} ProblemSetProgress
 * @property {string} title
 * @property {number|null} due
 * @property {boolean} open
 * @property {boolean} quiz
 * @property {string} home
 * @property {{[key: string]: string}} scenarios
 * @property {ExerciseProgress[]} exercises
 * @property {number|null} closes
 * @property {number} now_ms
 * @property {string} time_zone
 */

export {};
