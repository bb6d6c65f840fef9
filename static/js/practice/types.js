// The documents of app/learning/practice/documents.py, and the interfaces of pictures and widgets.

/**
 * A field of raft_core/practice/fields.py. Each kind adds its own properties.
 * @typedef {{kind: string, name: string, label: string, only_if: [string, unknown]|null}} Field
 */

/** @typedef {{kind: string}} Picture a picture of raft_core/practice/pictures.py */
/** @typedef {Record<string, any>} Response a student's values, by field name */

/**
 * A problem, or one part of it, as it is shown before the verdict.
 * @typedef {{question: string, picture: Picture, fields: Field[], digest: string, parts?: number,
 *   example_topic?: string}} Part The first of several parts has their number. `example_topic` selects the worked
 *   example.
 */

/** @typedef {{digest: string, response: Response}} Answer */
/** @typedef {{server: string, says: string, index: number|null}} Mark */
/**
 * @typedef {{title: string, caption: string, script: string, start: number,
 *   tab: import("../types/view.js").Tab|null}} Demonstration
 */

/**
 * @typedef {object} Verdict
 * @property {boolean} correct
 * @property {string[]} explanation
 * @property {{name: string, title: string, feedback: string}|null} misconception
 * @property {Response} solution
 * @property {Record<string, string>} solution_text the solution in words, by field name
 * @property {string} [marking] in an answer key, the rule that any right answer meets, if there are several
 * @property {Mark[]} marks
 * @property {Picture|null} picture replaces the part's picture
 * @property {Demonstration[]} demonstrations
 * @property {Part} [proof] a puzzle in which the student can prove the answer
 * @property {Part|null} next_part
 * @property {import("../room/saved_attempts.js").SavedAttempt} [attempt] the finished attempt, if it is part of the
 *   work on a scenario
 * @property {{lesson: string, id: string, title: string, path?: string}|null} [scenario] the scenario that teaches the
 *   rule. In an assignment, `path` leads to the assignment's copy.
 */

/** @typedef {{response: Response|null, verdict: Verdict}} Result a judged part. An answer key has no response. */

/**
 * The templates that widgets put into a picture. Each place is used by at most one widget.
 * @typedef {object} Controls
 * @property {(name: string) => unknown} [server] before a server's name. A click anywhere in the nearest positioned
 *   ancestor toggles it.
 * @property {(server: string, index: number, term: number) => unknown} [entry] over a log entry
 * @property {(number: number) => unknown} [side] in the box around a side of a partition
 * @property {unknown} [columns] over the equal columns of the logs, for indices 1 and up
 * @property {(number: number, source: string) => unknown} [line] in a line of code
 * @property {(client: string) => unknown} [operation] in the row of a client's operation
 * @property {(client: string) => unknown} [track] over the equal slots of time in that row
 */

/**
 * A picture. The optional properties tell widgets which places it has.
 * @typedef {object} PictureView
 * @property {(controls: Controls) => unknown} draw return the template
 * @property {string[]} [servers]
 * @property {number} [sides]
 * @property {number} [columns]
 * @property {number} [slots]
 * @property {Map<string, {name: string, isUnknown: boolean}>} [operations] what each client does, and whether it timed
 *   out
 * @property {Map<string, {says: string, isWrong: boolean}>} [items] after the verdict, a remark on each item of an
 *   order
 * @property {() => void} [destroy]
 */

/** @typedef {(picture: any, context: {marks: Mark[], verdict: Verdict|null}) => PictureView} DrawPicture */

/**
 * @typedef {object} WidgetContext
 * @property {string} id a prefix for element IDs and radio names that is unique in the page
 * @property {Part} part
 * @property {PictureView} picture
 * @property {Controls} taken the places in the picture that earlier fields use
 * @property {any} value the value to show, or undefined if there is none yet
 * @property {boolean} disabled the value cannot be changed: after the verdict, on the projector and in print
 * @property {any} solution the right value, to show beside the student's. It is undefined before the verdict. If the
 *   student was right, it is their own value, because a judge may accept several.
 * @property {Verdict|null} verdict
 * @property {(value: any, focus?: string) => void} change set the value, redraw, and focus the field's element that
 *   matches the selector
 * @property {<T>(create: () => T) => T} remember return the widget's state besides its value, which is created on first
 *   use
 * @property {() => void} redraw
 * @property {((response: Response) => Promise<any>)|undefined} preview ask the server about an unfinished response, if
 *   the host can
 * @property {() => Promise<string[]>} [hints] fetch the hints, for a widget that covers the page and may show them
 *   itself
 * @property {() => void} submit press the button that submits the answer
 */

/**
 * @typedef {object} Widget
 * @property {unknown} view the template below the field's label
 * @property {Controls} [controls] the templates in the picture
 * @property {any} [answer] what to submit, if that is not the value itself: a default, or undefined while the value is
 *   incomplete
 * @property {string} [focus] selects the control in the form, if it is not the first one in `view`
 * @property {() => Promise<boolean>} [confirm] return whether to submit the value, after asking the student if it looks
 *   unfinished
 * @property {() => void} [destroy] remove whatever the widget added outside the form
 */

/** @typedef {(field: any, context: WidgetContext) => Widget} DrawWidget */

export {};
