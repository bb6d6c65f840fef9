// Generated from wire.puzzles by `make frame-types`. Do not edit.

/**
 * A goal that a run reaches at `position`, with its usual `task` and its exact `meaning`.
 *
 * The `name` of a condition is its text, and it has no `meaning`.
 * @typedef {object} OfferedGoal
 * @property {string} name
 * @property {string} title
 * @property {string} task
 * @property {string} meaning
 * @property {number} position
 * @property {number} time_us
 */

/**
 * The goals that a run reaches after the position `start`, the latest first, and the kinds of move that it uses.
 *
 * `names` has the meaning of each name that a condition can use.
 * @typedef {object} PuzzleOffer
 * @property {number} start
 * @property {OfferedGoal[]} goals
 * @property {OfferedGoal[]} conditions
 * @property {{[key: string]: string}} names
 * @property {string[]} moves
 */

/**
 * A proved puzzle: the author's file as `text`, the `handout` without the solution, and its `line` of script.
 * @typedef {object} MadePuzzle
 * @property {string} text
 * @property {string} handout
 * @property {string} line
 * @property {number} variations
 */

/**
 * A built-in puzzle, with the `meaning` of its goal and the `text` of its author's file.
 * @typedef {object} ReadyPuzzle
 * @property {string} title
 * @property {string} meaning
 * @property {string} text
 */

export {};
