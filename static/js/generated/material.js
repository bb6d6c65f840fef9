// Generated from wire.material by `make frame-types`. Do not edit.

/** @import { Reading } from "./assignments.js" */

/**
 * A button that carries out Raft script, which may be empty, and then lets time run.
 *
 * Before that, it plays the `run` between two notes, which is Raft script with one directive on each line.
 * @typedef {object} DraftButton
 * @property {string} label
 * @property {string} script
 * @property {number} wait_ms
 * @property {string} [run]
 */

/**
 * A goal. `condition` is a predicate.
 * @typedef {object} DraftGoal
 * @property {string} text
 * @property {string} condition
 */

/**
 * An answer. It is right if its `condition`, a predicate or `otherwise`, holds after the step's last button.
 * @typedef {object} DraftOption
 * @property {string} text
 * @property {string} condition
 * @property {string} feedback
 */

/**
 * A question. `answer` is the index of the right option, or null in an opinion poll.
 *
 * If it `is_fixed`, the conditions are ignored. Students see the options shuffled, unless the question `is_ordered`.
 * It is `asked_after` this many of its step's events.
 * @typedef {object} DraftQuestion
 * @property {string} prompt
 * @property {boolean} is_fixed
 * @property {number|null} answer
 * @property {DraftOption[]} options
 * @property {boolean} [is_ordered]
 * @property {number} [asked_after]
 */

/**
 * A sentence on the picture. `target` lists what it points at, such as `S1 S2:4`.
 * @typedef {object} DraftNote
 * @property {string} target
 * @property {string} text
 */

/**
 * The picture at the end of a step's last button, with its notes and the step's conclusion.
 * @typedef {object} DraftFigure
 * @property {DraftNote[]} notes
 * @property {string} conclusion
 */

/**
 * One page of a scenario.
 * @typedef {object} DraftStep
 * @property {string} title
 * @property {string} text
 * @property {DraftButton[]} buttons
 * @property {DraftGoal[]} goals
 * @property {DraftQuestion|null} question
 * @property {DraftFigure|null} [figure]
 */

/**
 * The contents of the form: one scenario, which may be incomplete. `setup` is its cluster as Raft script.
 * @typedef {object} Draft
 * @property {string} title
 * @property {string} summary
 * @property {string} setup
 * @property {DraftStep[]} steps
 */

/**
 * An uploaded lesson that the form cannot represent: the name of its folder, and its files by path.
 * @typedef {object} LessonFolder
 * @property {string} name
 * @property {{[key: string]: string}} files
 */

/**
 * A request to add material. It is empty, unless `archive` has the ZIP file of a lesson in base64.
 * @typedef {object} NewMaterial
 * @property {string|null} [archive]
 */

/**
 * A request to save material as `version`. It is refused unless `base` is the stored version.
 * @typedef {object} MaterialChange
 * @property {string} base
 * @property {string} version
 * @property {Draft|LessonFolder} content
 */

/**
 * A request to publish the stored material, if it still has this version.
 * @typedef {object} Publication
 * @property {string} version
 */

/**
 * A run from the lab as Raft script, with its notes.
 * @typedef {object} RecordedRun
 * @property {string} script
 */

/**
 * A run as a draft. If it `continues` the edited draft's run, it has only the additional steps.
 * @typedef {object} Recording
 * @property {Draft} draft
 * @property {boolean} continues
 */

/**
 * A run to add to a lecture. It `replaces` the one with the same title, unless that has been presented.
 *
 * It replaces one that was changed in the lesson editor only if it also `discards_edits`. `title` is used if the run
 * has none of its own.
 * @typedef {object} NewExample
 * @property {string} script
 * @property {string} [title]
 * @property {boolean} [replaces]
 * @property {boolean} [discards_edits]
 */

/**
 * An example that is planned for a lecture.
 * @typedef {object} WaitingExample
 * @property {string} title
 * @property {string} lesson
 * @property {string} scenario
 */

/**
 * The material that was made of a run, and its scenario.
 *
 * `first` is the lecture's first example, if that is another one and the class has seen none of them.
 * @typedef {object} AddedExample
 * @property {string} material
 * @property {string} lesson
 * @property {string} scenario
 * @property {WaitingExample|null} first
 */

/**
 * A lecture that takes examples. `running` is its ID once it has started.
 *
 * `replaceable` has the titles of its examples that haven't been presented, and `edited` those among them that were
 * changed in the lesson editor. `presented` has the scenarios that its class has seen, each as "lesson/scenario".
 * @typedef {object} OpenLecture
 * @property {string} course
 * @property {string} course_title
 * @property {string} assignment
 * @property {string} title
 * @property {string|null} running
 * @property {number|null} starts
 * @property {string[]} replaceable
 * @property {string[]} edited
 * @property {string[]} presented
 */

/**
 * Generated problems of one type and level, of which a student must answer `needed` correctly.
 * @typedef {object} OfferedProblem
 * @property {string} type
 * @property {number} level
 * @property {number} needed
 */

/**
 * The points for a scenario's questions, goals or participation.
 *
 * They are `usual` by default. With a weight, they are the rubric's `fixed` ones plus `weighted` times the weight.
 * @typedef {object} OfferedPoints
 * @property {number} usual
 * @property {number} fixed
 * @property {number} weighted
 */

/**
 * A scenario. Homework adds its `problems`, which take an estimated `problem_minutes` on top of its `minutes`.
 * @typedef {object} OfferedScenario
 * @property {string} id
 * @property {string} title
 * @property {string} summary
 * @property {number} minutes
 * @property {number} goals
 * @property {number} questions
 * @property {boolean} challenge
 * @property {Reading|null} reading
 * @property {OfferedProblem[]} problems
 * @property {number} problem_minutes
 * @property {{[key: string]: OfferedPoints}} points
 */

/**
 * Published material, as the form for an assignment offers it.
 * @typedef {object} OfferedLesson
 * @property {string} id
 * @property {string} title
 * @property {OfferedScenario[]} scenarios
 */

/**
 * Material in a list. `lesson` is null until it is published, and `has_changes` says if it was edited since.
 * @typedef {object} MaterialSummary
 * @property {string} id
 * @property {string} title
 * @property {number} updated
 * @property {string} by
 * @property {OfferedLesson|null} lesson
 * @property {boolean} has_changes
 */

/**
 * Material with its contents.
 * @typedef {object} MaterialDocument
 * @property {MaterialSummary} summary
 * @property {string} version
 * @property {Draft|LessonFolder} content
 */

/**
 * A problem at a field, such as `steps.0.goals.1.text` or `files.lesson.md`. It is empty for the whole.
 * @typedef {object} FieldProblem
 * @property {string} field
 * @property {string} says
 */

/**
 * A predicate that the form offers, with its wording.
 * @typedef {object} Condition
 * @property {string} condition
 * @property {string} title
 */

/**
 * The conditions that would work as a step's goals, those that hold after it, and ready-made questions.
 *
 * The step ends at the event `position`, where a note can point at the `targets`.
 * @typedef {object} StepOffers
 * @property {string[]} goals
 * @property {string[]} outcomes
 * @property {DraftQuestion[]} questions
 * @property {number} position
 * @property {string[]} targets
 */

/**
 * The result of checking material. Only `problems` prevent publishing. `script` reproduces a draft's run.
 * @typedef {object} Review
 * @property {FieldProblem[]} problems
 * @property {FieldProblem[]} warnings
 * @property {Condition[]} conditions
 * @property {StepOffers[]} steps
 * @property {string} script
 */

export {};
