// Generated from wire.saved_work by `make frame-types`. Do not edit.

/**
 * The answer that counts for the question of a `step`, from 0, and the points that it has `lost`.
 *
 * An `answered` question has no verdict yet. A `late` one was skipped, and answered after its outcome had been shown.
 * @typedef {object} CountedAnswer
 * @property {"unanswered"|"skipped"|"late"|"answered"|"wrong"|"right"} result
 * @property {number} step
 * @property {number} lost
 * @property {string} prompt
 * @property {string} answer
 * @property {string} feedback
 */

/**
 * A goal of a `step` that is worth points and isn't met.
 * @typedef {object} MissedGoal
 * @property {number} step
 * @property {string} title
 * @property {number} lost
 */

/**
 * The result of a scenario's problem, as a `percent` of its points. The instructor decides what those are.
 *
 * `right` of the `answered` problems that count were right. Full credit takes `needed` of the first `tries`, and more
 * answers can still add to it if it `is_open`.
 * @typedef {object} ProblemCredit
 * @property {number} percent
 * @property {number} answered
 * @property {number} right
 * @property {number} needed
 * @property {number} tries
 * @property {boolean} is_open
 */

/**
 * A scenario in the file, with the result that a grader gives all its runs together.
 *
 * `points` are those of its goals and questions. `trace` is the index of its best trace, which has come to `step`, or
 * None if only its problem was answered. Unless it `is_signed`, another computer has made or changed some of its
 * traces or answers, so a grader with this server's key can't verify those.
 * @typedef {object} SavedScenario
 * @property {string} id
 * @property {string} title
 * @property {number} points
 * @property {number} possible
 * @property {number|null} trace
 * @property {boolean} is_signed
 * @property {number} step
 * @property {number} steps
 * @property {boolean} is_finished
 * @property {string[]} met
 * @property {number} goals
 * @property {MissedGoal[]} missed_goals
 * @property {{[key: string]: CountedAnswer}} questions
 * @property {ProblemCredit|null} problem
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
