// The types of a lesson's scenario, and what the view model says about one of its steps.

/**
 * @import { Goal, Lesson, Question } from "../../generated/frames.js"
 * @import { ViewModel } from "../../types/view.js"
 */

/**
 * A step of a scenario, as sent by the room.
 * @typedef {object} LessonStep
 * @property {string} id
 * @property {string} title
 * @property {string} html rendered by the server from the lesson's Markdown, with raw HTML disabled
 * @property {string[]} goals
 * @property {string|null} question
 * @property {boolean} [is_prediction] whether the question has one answer for all branches, unlike a design
 * @property {number} [pace] the playback speed for this step
 * @property {string[]} [shows] the parts of the lab that this step introduces
 * @property {string[]} views the views that this step needs, the most important one first
 * @property {string[]} targets the things that this step points at
 * @property {import("../../types/view.js").Gesture[]|null} [gestures] the only kinds of action that the stage offers
 * @property {import("../../types/view.js").Move[]} [moves] the moves of a step that is played in turns
 * @property {import("../../types/view.js").Subject[]} [subjects]
 * @property {string|null} [viewpoint] the server from whose point of view the step opens
 * @property {number|null} [begins_ms] the delay after which the first action starts automatically. With 0, all do
 * @property {string[]} hints HTML, rendered like `html`
 * @property {{html: string, moves: number}|null} [solution] the last hint of a step that leaves the way to the learner
 * @property {{subjects: import("../../types/view.js").Subject[], hides_values?: boolean, rule?: string,
 *   views?: string[]}|null} [figure] set if the step ends on a figure
 * @property {import("../../types/view.js").StepDashboard} [dashboard]
 * @property {{action: string, subject: string}} [timing] the starts of the lines of an action to move, and of a request
 * @property {boolean} [is_detour] whether the next step goes back to where this one began
 * @property {string} [reveal] HTML, shown once the goals are met
 * @typedef {{id: string, title: string, steps: LessonStep[], number?: number, of?: number, challenge?: boolean,
 *   language?: string, english?: string[], next?: {id: string, title: string, lesson?: string}|null,
 *   reading?: import("../../page/reading.js").Reading|null, onward?: Stop}} Scenario
 * @typedef {{kind: "problem"|"scenario"|"recap", path: string}} Stop the page that follows a scenario's reading
 */

/**
 * Return a lesson's scenario, or null if it has no steps.
 * @param {Lesson|null} lesson
 * @returns {Scenario|null}
 */
export function scenarioOf(lesson) {
  const scenario = /** @type {Scenario|undefined} */ (lesson?.scenario);
  return scenario && scenario.steps.length > 0 ? scenario : null;
}

/**
 * @param {LessonStep} step
 * @param {ViewModel} vm
 */
export const goalsOf = (step, { goals }) => step.goals.flatMap((id) => goals.find((goal) => goal.id === id) ?? []);

/**
 * Return a step's question in its latest state, or null. A design question applies only to its own branch.
 * @param {LessonStep} step
 * @param {ViewModel} vm
 */
export function questionOf(step, vm) {
  const question = vm.questions?.get(step.question ?? "") ?? null;
  return question?.branch && question.branch !== vm.branch ? null : question;
}

/**
 * Return whether all required goals are met.
 * @param {Goal[]} goals
 */
export const areMet = (goals) => goals.every((goal) => goal.met || !goal.required);

/** @param {Goal[]} goals */
export const hasRequired = (goals) => goals.some(({ required }) => required);

/**
 * Return the index of the first step with an unmet required goal, or -1.
 * @param {Scenario} scenario
 * @param {ViewModel} vm
 */
export const firstIncomplete = ({ steps }, vm) => steps.findIndex((step) => !areMet(goalsOf(step, vm)));

/**
 * Return the index of the first step that has an unmet required goal, or whose question the run still waits for, or -1.
 * @param {Scenario} scenario
 * @param {ViewModel} vm
 */
export function firstUnfinished(scenario, vm) {
  // The room begins a step once the one before it is over, and a step without goals ends with its verdict.
  const [incomplete, current] = [firstIncomplete(scenario, vm), (vm.began?.length ?? 0) - 1];
  const step = scenario.steps[current];
  const isWaiting = !vm.recorded && step?.question && !hasRequired(goalsOf(step, vm));
  return isWaiting && (incomplete < 0 || current < incomplete) ? current : incomplete;
}

/**
 * Return the index of the step that asks a question, or -1.
 * @param {Scenario} scenario
 * @param {{id: string}} question
 */
export const stepAsking = ({ steps }, { id }) => steps.findIndex((step) => step.question === id);

/**
 * Return the ID of the step that an address names by its ID or its number. An unknown name is returned as it is.
 * @param {{steps: {id: string}[]}|null|undefined} scenario
 * @param {string} name
 */
export const resolveStep = (scenario, name) =>
  scenario?.steps.some(({ id }) => id === name) ? name : scenario?.steps[Number(name) - 1]?.id ?? name;
