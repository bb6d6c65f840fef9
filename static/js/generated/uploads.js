// Generated from wire.uploads by `make frame-types`. Do not edit.

/** @import { ExplanationMark } from "./marking.js" */

/**
 * A file that earns no points, and why. `student` is empty if it is unknown whose it is.
 * @typedef {object} UnusedFile
 * @property {string} file
 * @property {string} student
 * @property {string} says
 */

/**
 * The progress of an upload: `done` of its `total` traces are replayed. `error` says why it has failed.
 *
 * `accepted` has the numbers of the announced files that the server takes, and `refused` the other files.
 * @typedef {object} UploadStatus
 * @property {string} id
 * @property {"receiving"|"grading"|"graded"|"failed"} state
 * @property {number} done
 * @property {number} total
 * @property {string} error
 * @property {number} expires_at
 * @property {number[]} accepted
 * @property {UnusedFile[]} refused
 */

/**
 * A scenario that can count, and the number of students who handed it in. Its ID is LESSON/SCENARIO.
 * @typedef {object} ScenarioColumn
 * @property {string} id
 * @property {string} title
 * @property {string} lesson
 * @property {number} possible
 * @property {number} students
 * @property {boolean} counts
 */

/**
 * A student's points for a scenario. `report` and `replay` are parts of those pages' addresses.
 * @typedef {object} ScenarioGrade
 * @property {number} points
 * @property {number} possible
 * @property {boolean} is_verified
 * @property {boolean} is_unsigned
 * @property {string[]} notes
 * @property {number} report
 * @property {string|null} replay
 */

/**
 * A student's total, the part of it that is for generated `problems`, and their grades by the scenarios' IDs.
 * @typedef {object} GradedStudent
 * @property {string} name
 * @property {boolean} is_late
 * @property {number} points
 * @property {number} problems
 * @property {boolean} has_unsigned_answers
 * @property {{[key: string]: ScenarioGrade}} scenarios
 */

/**
 * A wrong answer of the student with that index. Its replay decides it at `event`, in the lesson's `step`.
 * @typedef {object} WrongAnswer
 * @property {number} student
 * @property {string} choice
 * @property {string|null} replay
 * @property {number} event
 * @property {string} step
 */

/**
 * A question of a scenario that some of the students who `answered` it got wrong.
 * @typedef {object} MissedQuestion
 * @property {string} scenario
 * @property {string} prompt
 * @property {number} answered
 * @property {WrongAnswer[]} wrong
 */

/**
 * Files that are all one student's. They count for the same `student` as the bundle whose number is `joins`.
 * @typedef {object} FileBundle
 * @property {number} number
 * @property {number} joins
 * @property {string} student
 * @property {string[]} files
 */

/**
 * Bundles that may or may not be one student's, and why.
 * @typedef {object} AmbiguousFiles
 * @property {string} says
 * @property {FileBundle[]} bundles
 */

/**
 * A parameter of the query that the instructor has yet to choose, and one reason for that.
 * @typedef {object} OpenChoice
 * @property {"layout"|"unsigned"|"scenarios"|"problems"|"names"} choice
 * @property {string} says
 */

/**
 * A student's points for a puzzle. `run` is the ID of the run that counts, or empty if they have none.
 *
 * The points for the `explanation` are None until it's marked. `report` is a part of that page's address.
 * @typedef {object} PuzzleRow
 * @property {string} name
 * @property {boolean} is_late
 * @property {string} run
 * @property {string} says
 * @property {number} goal
 * @property {number|null} explanation
 * @property {number|null} total
 * @property {number} report
 */

/**
 * A run whose name may be another student's. `counts` is None until the instructor has decided that.
 * @typedef {object} TypedName
 * @property {string} id
 * @property {string} says
 * @property {boolean|null} counts
 */

/**
 * The grades of a puzzle, and the maximum for its `goal` and its `explanation`. `marks` are by run.
 * @typedef {object} PuzzleGrades
 * @property {string} id
 * @property {string} title
 * @property {number} goal
 * @property {number} explanation
 * @property {PuzzleRow[]} rows
 * @property {TypedName[]} typed_names
 * @property {{[key: string]: ExplanationMark}} marks
 */

/**
 * The grades of an upload. The questions with the most wrong answers come first.
 *
 * The `layout` is only a suggestion if it's among the `open_choices`, and then there are no `students`. `has_unsigned`
 * says that some work can't be verified. An upload that `is_export` of a lecture or homework says itself what counts.
 * If a scenario that counts `has_problems`, those give `problem_percent` of the points, and `problems` at most.
 * An upload `needs_puzzle` if it has runs of a puzzle, but not the puzzle's file.
 * @typedef {object} UploadGrades
 * @property {"canvas"|"moodle"|"gradescope"|"folders"|"files"|null} layout
 * @property {OpenChoice[]} open_choices
 * @property {ScenarioColumn[]} scenarios
 * @property {GradedStudent[]} students
 * @property {number} possible
 * @property {number} problems
 * @property {number} problem_percent
 * @property {boolean} has_problems
 * @property {MissedQuestion[]} questions
 * @property {UnusedFile[]} unused
 * @property {AmbiguousFiles[]} ambiguities
 * @property {string[]} notes
 * @property {boolean} has_unsigned
 * @property {boolean} is_export
 * @property {PuzzleGrades|null} puzzle
 * @property {boolean} needs_puzzle
 */
