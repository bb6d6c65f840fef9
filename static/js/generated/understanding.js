// Generated from wire.understanding by `make frame-types`. Do not edit.

/**
 * A student's ID and label.
 * @typedef {object} NamedStudent
 * @property {string} id
 * @property {string} label
 */

/**
 * A level of a problem type: the students who tried and mastered it, and their answers.
 * @typedef {object} LevelSummary
 * @property {string} type
 * @property {string} title
 * @property {number} level
 * @property {number} students
 * @property {number} mastered
 * @property {number} attempts
 * @property {number} correct
 */

/**
 * A learning outcome with its attempted levels, the weakest first.
 *
 * `students` have answered at least one of its problems, and `mastered` of them have mastered what they tried. The
 * others are `behind`.
 * @typedef {object} OutcomeSummary
 * @property {number} number
 * @property {string} title
 * @property {number} students
 * @property {number} mastered
 * @property {number} attempts
 * @property {number} correct
 * @property {LevelSummary[]} levels
 * @property {NamedStudent[]} behind
 */

/**
 * A new problem with the response that the misconception gives and the verdict, as `mountProblem` takes them.
 * @typedef {object} Example
 * @property {unknown} part
 * @property {unknown} response
 * @property {unknown} verdict
 */

/**
 * A wrong rule, with the number of students who followed it and of their answers that show it.
 *
 * `can_project` says whether the example can be posed in a lecture. `shown_by` lists the students.
 * @typedef {object} MisconceptionSummary
 * @property {string} name
 * @property {string} title
 * @property {string} feedback
 * @property {number} students
 * @property {number} attempts
 * @property {Example|null} example
 * @property {boolean} can_project
 * @property {NamedStudent[]} shown_by
 */

/**
 * A student's way through a round. `first_rule` is in words, and `tries` counts the different rules tested.
 *
 * It `may_lack_hints` if it began under a version that did not count them.
 * @typedef {object} RoundTries
 * @property {string} first_rule
 * @property {string[]} mistakes
 * @property {boolean} is_first_accepted
 * @property {boolean} is_solved
 * @property {number} tries
 * @property {number} hints
 * @property {boolean} saw_solution
 * @property {boolean} may_lack_hints
 */

/**
 * A student with their tries in a round.
 * @typedef {object} RoundWork
 * @property {string} id
 * @property {string} label
 * @property {string} first_rule
 * @property {string[]} mistakes
 * @property {boolean} is_first_accepted
 * @property {boolean} is_solved
 * @property {number} tries
 * @property {number} hints
 * @property {boolean} saw_solution
 * @property {boolean} may_lack_hints
 */

/**
 * A wrong choice, with the number of students whose first rule had it. `script` has the attack on it.
 * @typedef {object} CommonMistake
 * @property {string} says
 * @property {number} students
 * @property {string} why
 * @property {string|null} script
 */

/**
 * A round of a homework, with the students who have tested a rule or opened a hint.
 *
 * `unread` is the number of students whose work from before an upgrade is not counted yet.
 * @typedef {object} RoundSummary
 * @property {string} assignment
 * @property {string} title
 * @property {RoundWork[]} students
 * @property {CommonMistake[]} mistakes
 * @property {number} unread
 */

/**
 * The summary of all graded problems. `students` have answered at least one. Misconceptions are by frequency.
 * @typedef {object} Understanding
 * @property {number} students
 * @property {OutcomeSummary[]} outcomes
 * @property {MisconceptionSummary[]} misconceptions
 * @property {RoundSummary[]} rounds
 */

export {};
