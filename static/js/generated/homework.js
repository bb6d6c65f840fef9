// Generated from wire.homework by `make frame-types`. Do not edit.

/** @import { Reading } from "./assignments.js" */

/** @import { ExerciseProgress } from "./problems.js" */

/**
 * The ID and title of a lesson.
 * @typedef {object} Titled
 * @property {string} id
 * @property {string} title
 */

/**
 * A scenario of the homework, with its expected duration and the reading that follows it.
 * @typedef {object} AssignedScenario
 * @property {string} id
 * @property {string} title
 * @property {number} minutes
 * @property {Reading|null} reading
 */

/**
 * A student's progress in one scenario: the goals met and those skipped, out of all goals.
 *
 * They have `answered` some of its graded `questions` in time. The answers that are still `undecided` earn no points
 * until the run shows their outcome.
 * @typedef {object} Taken
 * @property {number} met
 * @property {number} skipped
 * @property {number} goals
 * @property {number} answered
 * @property {number} undecided
 * @property {number} questions
 */

/**
 * The maximum points for each part of a homework, and the numbers of its fixed questions and its rounds.
 * @typedef {object} Shares
 * @property {number} problems
 * @property {number} questions
 * @property {number} goals
 * @property {number} participation
 * @property {number} total
 * @property {number} question_count
 * @property {number} round_count
 */

/**
 * A score after penalties, of which `problems` is for generated problems. The counts are of graded questions.
 * @typedef {object} Points
 * @property {number} points
 * @property {number} possible
 * @property {number} problems
 * @property {number} right
 * @property {number} answered
 */

/**
 * The public description of an assignment. `homework` is its ID, and `asks` is how students identify themselves.
 *
 * `late_per_day` and `unsigned` are percentages. With `in_course`, it opens only from a learning platform.
 * `time_zone` is that of its course, or "".
 * @typedef {object} Task
 * @property {string} homework
 * @property {string} code
 * @property {string} title
 * @property {Titled} lesson
 * @property {AssignedScenario[]} scenarios
 * @property {number|null} due
 * @property {"name"|"id"|"email"} asks
 * @property {number} late_per_day
 * @property {number} unsigned
 * @property {{[key: string]: number}} weights
 * @property {boolean} has_problems
 * @property {boolean} open
 * @property {boolean} in_course
 * @property {string|null} course
 * @property {string} time_zone
 */

/**
 * An assignment with one student's progress. `ahead` is true if the student has unsubmitted work.
 *
 * `points` is null until the work is handed in and graded. `shares` is null if the lesson no longer exists.
 * `rules` has the student's accepted rule in each round, by `scenario/question`, and `worth` the points that each
 * prediction would earn now. `days_late` and `kept` are those of `Dates`. `shows_answers` is true once the student
 * can no longer hand in.
 * @typedef {object} Own
 * @property {string} homework
 * @property {string} code
 * @property {string} title
 * @property {Titled} lesson
 * @property {AssignedScenario[]} scenarios
 * @property {number|null} due
 * @property {"name"|"id"|"email"} asks
 * @property {number} late_per_day
 * @property {number} unsigned
 * @property {{[key: string]: number}} weights
 * @property {boolean} has_problems
 * @property {boolean} open
 * @property {boolean} in_course
 * @property {string|null} course
 * @property {string} time_zone
 * @property {string} you
 * @property {Shares|null} shares
 * @property {ExerciseProgress[]} exercises
 * @property {Points|null} points
 * @property {{[key: string]: Taken}} taken
 * @property {{[key: string]: string}} rules
 * @property {{[key: string]: number}} worth
 * @property {number} days_late
 * @property {number} kept
 * @property {boolean} shows_answers
 * @property {number|null} handed_in
 * @property {boolean} ahead
 * @property {number} files
 */

/**
 * A score for the learning platform's gradebook. `told_at` is the time at which the platform accepted it.
 *
 * Until then, `trouble` describes the last failure. `refusal` is the code of a permanent failure.
 * @typedef {object} Score
 * @property {number} given
 * @property {number} possible
 * @property {number|null} told_at
 * @property {string} trouble
 * @property {string} refusal
 */

/**
 * A student in the instructor's results. `late` is in days, and `section` comes from the learning platform.
 *
 * `deleted` counts earlier attempts that were deleted under this name, and `began_as` has the student's former names.
 * In a course, `points` are those of the gradebook, and `corrected` says whether staff have entered them.
 * @typedef {object} Row
 * @property {string} id
 * @property {string} identity
 * @property {string} name
 * @property {boolean} listed
 * @property {number} deleted
 * @property {boolean} asks_deletion
 * @property {string[]} began_as
 * @property {{[key: string]: Taken}} taken
 * @property {number|null} handed_in
 * @property {number} late
 * @property {boolean} ahead
 * @property {number} files
 * @property {string} section
 * @property {Points|null} points
 * @property {Score|null} score
 * @property {boolean} corrected
 */

/**
 * An assignment with all its students. `missing` has the names on the roster that have not started.
 *
 * `unidentifiable` counts the listed students who lack the ID or address that `asks` requires, and `deleted` the
 * attempts that students have deleted. In a course, `same_runs` names the students who have identical runs.
 * @typedef {object} Results
 * @property {string} homework
 * @property {string} code
 * @property {string} title
 * @property {Titled} lesson
 * @property {AssignedScenario[]} scenarios
 * @property {number|null} due
 * @property {"name"|"id"|"email"} asks
 * @property {number} late_per_day
 * @property {number} unsigned
 * @property {{[key: string]: number}} weights
 * @property {boolean} has_problems
 * @property {boolean} open
 * @property {boolean} in_course
 * @property {string|null} course
 * @property {string} time_zone
 * @property {Shares|null} shares
 * @property {Row[]} students
 * @property {string[]} missing
 * @property {number} listed
 * @property {number} unidentifiable
 * @property {number} deleted
 * @property {number} expires_at
 * @property {string[][]} same_runs
 */

export {};
