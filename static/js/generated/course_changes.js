// Generated from wire.course.base, wire.course.changes by `make frame-types`. Do not edit.

/** @typedef {"course_created"|"course_changed"|"staff_invited"|"staff_changed"|"staff_revoked"|"roster_updated"|"student_added"|"student_changed"|"student_released"|"student_deleted"|"link_issued"|"work_deleted"|"deletion_requested"|"release_requested"|"request_declined"|"request_withdrawn"|"assignment_added"|"assignment_changed"|"assignment_deleted"|"extended"|"corrected"|"excused"|"excuse_removed"|"scores_imported"|"work_linked"|"students_merged"} Action */

/**
 * A request that can change students' scores or places. Without `accepted_effects`, it has no preview.
 *
 * If that field is "", the request is refused if it affects a student. The error has the `effects`, and the `digest`
 * that accepts them.
 * @typedef {object} PreviewedChange
 * @property {string|null} [accepted_effects]
 */

/**
 * A student's points and maximum before and after a change, or None where they have no score.
 *
 * `was` and `becomes` are their status, such as `excused`, if that changes.
 * @typedef {object} Effect
 * @property {string} id
 * @property {number[]|null} before
 * @property {number[]|null} after
 * @property {"missing"|"collected"|"excused"|"enrolled"|"dropped"} [was]
 * @property {"missing"|"collected"|"excused"|"enrolled"|"dropped"} [becomes]
 */

/**
 * An effect with its student's name, and whether it costs them points or their place.
 * @typedef {object} NamedEffect
 * @property {string} id
 * @property {number[]|null} before
 * @property {number[]|null} after
 * @property {"missing"|"collected"|"excused"|"enrolled"|"dropped"} [was]
 * @property {"missing"|"collected"|"excused"|"enrolled"|"dropped"} [becomes]
 * @property {string} name
 * @property {boolean} is_loss
 */

/**
 * An entry in the record of changes. `by`, `student` and `assignment` are names, or "" if they do not apply.
 *
 * `before` and `after` have the values that changed. `losses` has those of the `effects` that are losses.
 * @typedef {object} Change
 * @property {number} at
 * @property {string} by
 * @property {"course_created"|"course_changed"|"staff_invited"|"staff_changed"|"staff_revoked"|"roster_updated"|"student_added"|"student_changed"|"student_released"|"student_deleted"|"link_issued"|"work_deleted"|"deletion_requested"|"release_requested"|"request_declined"|"request_withdrawn"|"assignment_added"|"assignment_changed"|"assignment_deleted"|"extended"|"corrected"|"excused"|"excuse_removed"|"scores_imported"|"work_linked"|"students_merged"} action
 * @property {string} student
 * @property {string} assignment
 * @property {{[key: string]: unknown}} before
 * @property {{[key: string]: unknown}} after
 * @property {NamedEffect[]} effects
 * @property {NamedEffect[]} losses
 */

/**
 * The record of changes, the newest first. `total` counts all that match the request.
 * @typedef {object} History
 * @property {Change[]} changes
 * @property {number} total
 */

export {};
