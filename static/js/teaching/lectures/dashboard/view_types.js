// Types of the dashboard's view model and actions.

/** @typedef {"following"|"exploring"|"away"} Place */

/**
 * @typedef {object} GoalMark a student's progress on a goal
 * @property {"met"|"partial"|"lost"|"open"|"given"|"skipped"} state "given" means that the class had met it before the student
 *   began exploring alone
 * @property {number} part the completed fraction of a partly met goal
 * @property {string} says
 */

/**
 * @typedef {"right"|"wrong"|"locked"|"skipped"|"open"|import("../../../generated/lecture_frames.js").Missed} Verdict
 */

/**
 * @typedef {object} Student
 * @property {string} id
 * @property {string} name the name, or the pseudonym while names are hidden
 * @property {Place} place
 * @property {boolean} control the class follows what this student does
 * @property {boolean} earlier the student is still in the room of an earlier scenario
 * @property {boolean} presents the student is a co-presenter
 * @property {number} step the lesson step; 0 before the first step and in an earlier room
 * @property {Record<string, GoalMark>} goals
 * @property {Record<string, Verdict>} answers
 * @property {Record<string, Verdict>} counted the verdicts of earlier answers that are graded in place of these
 * @property {string} at the time in the student's run, formatted
 * @property {string|null} look the URL for watching the student's private room
 * @property {string[]} needs the reasons why the student may need help
 * @property {boolean} hand the student's hand is raised
 */

/**
 * @typedef {object} Bar an answer and the number of students who gave it
 * @property {string} says
 * @property {number} count
 * @property {boolean} right
 */

/**
 * @typedef {object} Poll the answers to one question
 * @property {string} id
 * @property {number} number the question's number in the lesson
 * @property {number} step the lesson step that asks it
 * @property {string} prompt
 * @property {Bar[]} bars
 * @property {number} answered
 * @property {number} of
 * @property {number} earlier the number of students for whom an earlier answer is graded
 * @property {boolean} judged the correct answer is known
 * @property {boolean} revealed
 * @property {boolean} closed it accepts no more answers
 * @property {boolean} isHeld it is closed, and the run still waits
 * @property {number|null} [firstAnswered] the number of answers in the first round, if there was a second
 * @property {boolean} own it is a custom question from the presenter
 * @property {number|null} until_ms the time at which it closes automatically
 * @property {import("../../../views/answers/rule_form.js").FormState} [form] replaces the bars if the class builds a rule
 * @property {boolean} [isUngraded]
 * @property {string} missed a summary of the students who did not answer
 */

/**
 * @typedef {object} Dash
 * @property {string} id
 * @property {string} title the title of the current scenario
 * @property {{lesson: string, scenario: string}|null} place the IDs of the current scenario; null for the sandbox
 * @property {string} group the name of the lecture
 * @property {string} code such as "K7F-2QX"
 * @property {string} link
 * @property {number} steps the number of lesson steps; 0 for the sandbox
 * @property {number} step the presenter's lesson step
 * @property {{id: string, title: string}[]} goals
 * @property {{id: string, number: number}[]} questions
 * @property {boolean} follow
 * @property {boolean} frozen
 * @property {boolean} locked
 * @property {boolean} hidden names are hidden
 * @property {boolean} over
 * @property {string|null} course the ID of the course, which then manages grades and deletion
 * @property {boolean} owner this user may end the lecture and appoint presenters
 * @property {"open"|"lost"} line
 * @property {Student[]} students
 * @property {Poll[]} polls the questions asked so far, oldest first
 * @property {Poll|undefined} current the one that the class is dealing with
 * @property {string} notes the presenter's notes for the current step, as HTML
 * @property {number} reading the number of that step, from 1
 * @property {boolean} isPuzzle
 * @property {number} hands the number of raised hands
 * @property {number} refused students who could not get a room in this scenario
 * @property {string[]} lowLimits server settings that are too low for this lecture, such as "max_rooms (200)"
 * @property {string[]} rounds the titles of the lecture's scenarios, oldest first
 * @property {Student[]} [everybody] all students, if `students` is filtered
 */

/**
 * An action that a dashboard view can send.
 * @typedef {(
 *   {type: "follow", on: boolean} | {type: "freeze", on: boolean} | {type: "lock", on: boolean} |
 *   {type: "hide_names", on: boolean} | {type: "control", member: string|null} |
 *   {type: "reveal", question: string, on: boolean} | {type: "end"} |
 *   {type: "close", question: string, seconds: number|null} | {type: "closed_vote", question: string, path: string} |
 *   {type: "invent"} | {type: "pose"} | {type: "hand", member: string} | {type: "move"} |
 *   {type: "call"} | {type: "ticket", member: string} | {type: "present", member: string, on: boolean} |
 *   {type: "remove", member: string} | {type: "forget", member: string} | {type: "delete"} |
 *   {type: "show", member: string}
 * )} DashAction
 */

/** @typedef {(action: DashAction) => void} Ask */
/** @typedef {{update: (dash: Dash) => void}} DashView */

export {};
