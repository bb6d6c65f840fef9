// Generated from wire.course.roster by `make frame-types`. Do not edit.

/**
 * The options for reading a roster.
 *
 * `header_line` is 0 if there is no header, and a column with the use "" is ignored. Both are detected by default.
 * Several columns with the use `name`, `first` or `last` are joined. The lines in `enrol` are students whatever their
 * role or status, and those in `omit` are left out.
 * @typedef {object} TableChoices
 * @property {number|null} [header_line]
 * @property {(""|"name"|"first"|"preferred"|"last"|"id"|"login"|"email"|"canvas_id"|"role"|"status"|"participant")[]|null} [columns]
 * @property {number[]} [enrol]
 * @property {number[]} [omit]
 */

/**
 * A new roster. `drop` marks the students who are not in it as dropped. A `preview` changes nothing.
 *
 * `same_students` confirms the lines that a preview marked as `may_be_same`. With the preview's `version`, the request
 * is refused if the students have changed since.
 *
 * `dropped` decides for each of the preview's `places`, by student ID. Of those that it omits, students with a status
 * such as Withdrawn are dropped, and dropped students stay so. Without it, a status drops nobody, and dropped
 * students who are in the roster are enrolled again.
 * @typedef {object} RosterUpload
 * @property {string|null} [accepted_effects]
 * @property {number|null} [header_line]
 * @property {(""|"name"|"first"|"preferred"|"last"|"id"|"login"|"email"|"canvas_id"|"role"|"status"|"participant")[]|null} [columns]
 * @property {number[]} [enrol]
 * @property {number[]} [omit]
 * @property {string} text
 * @property {boolean} [drop]
 * @property {boolean} [preview]
 * @property {number[]} [same_students]
 * @property {{[key: string]: boolean}|null} [dropped]
 * @property {string|null} [version]
 */

/**
 * The effect of a roster upload, as names. `absent` students are in the course but not in the upload.
 * @typedef {object} RosterUpdate
 * @property {string[]} added
 * @property {string[]} changed
 * @property {string[]} absent
 * @property {number} unchanged
 */

/**
 * A column of an uploaded roster, with one of its values and its `use`.
 * @typedef {object} PreviewColumn
 * @property {string} title
 * @property {string} example
 * @property {""|"name"|"first"|"preferred"|"last"|"id"|"login"|"email"|"canvas_id"|"role"|"status"|"participant"} use
 */

/**
 * A row of an uploaded roster. `says` explains its `result`, and `before` has the values of the student it matches.
 *
 * A skipped row has its text as the name. If it `may_be_same`, it is refused until staff confirm the match. With
 * `may_enrol`, its status says that the person does not take the course, and it is skipped unless staff enrol them.
 * `cells` lacks the empty cells at the end. `unusual` says how the row differs from the rest. `is_student` is the
 * guess, before `enrol` and `omit`.
 * @typedef {object} PreviewRow
 * @property {number} line
 * @property {"added"|"changed"|"unchanged"|"merged"|"skipped"|"refused"} result
 * @property {string} says
 * @property {{[key: string]: string}|null} before
 * @property {{[key: string]: string}} after
 * @property {boolean} may_be_same
 * @property {boolean} may_enrol
 * @property {string[]} cells
 * @property {string} unusual
 * @property {boolean} is_student
 */

/**
 * The preview of an uploaded roster. It can be saved if no row is refused and the columns have no `problem`.
 *
 * If the header and columns are only guessed, the request to save it must name them. `notes` point out what staff
 * should check.
 * @typedef {object} TablePreview
 * @property {number} header_line
 * @property {PreviewColumn[]} columns
 * @property {boolean} is_guessed
 * @property {string} problem
 * @property {PreviewRow[]} rows
 * @property {string[]} notes
 */

/**
 * A student whom a roster may drop or enrol again. `dropped` is their state once it is saved.
 * @typedef {object} Place
 * @property {string} student
 * @property {string} name
 * @property {string} says
 * @property {boolean} was_dropped
 * @property {boolean} dropped
 */

/**
 * A roster compared with the students of a course, whose state `version` identifies.
 * @typedef {object} RosterPreview
 * @property {string[]} added
 * @property {string[]} changed
 * @property {string[]} absent
 * @property {number} unchanged
 * @property {number} header_line
 * @property {PreviewColumn[]} columns
 * @property {boolean} is_guessed
 * @property {string} problem
 * @property {PreviewRow[]} rows
 * @property {string[]} notes
 * @property {Place[]} places
 * @property {string} version
 */

export {};
