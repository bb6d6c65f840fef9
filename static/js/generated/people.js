// Generated from wire.course.people by `make frame-types`. Do not edit.

/** @import { NamedEffect } from "./course_changes.js" */

/**
 * An invitation. `login` is the user name or e-mail address that a sign-on proxy sends.
 * @typedef {object} NewStaff
 * @property {string} name
 * @property {"owner"|"assistant"} [role]
 * @property {string} [login]
 */

/**
 * A request to change a staff member. Omitted fields are unchanged.
 * @typedef {object} StaffChange
 * @property {string|null} [name]
 * @property {"owner"|"assistant"|null} [role]
 * @property {string|null} [login]
 */

/**
 * The token from the personal link of a student or a staff member.
 * @typedef {object} SignIn
 * @property {string} token
 */

/**
 * A request to add one student. `sis_id` is the school's student ID.
 * @typedef {object} NewStudent
 * @property {string} name
 * @property {string} [sis_id]
 * @property {string} [login]
 * @property {string} [email]
 */

/**
 * A request to change a roster entry. Omitted fields are unchanged.
 * @typedef {object} StudentChange
 * @property {string|null} [name]
 * @property {string|null} [sis_id]
 * @property {string|null} [login]
 * @property {string|null} [email]
 * @property {boolean|null} [dropped]
 */

/**
 * A request to merge a roster entry `into` another one, which keeps its name.
 *
 * A preview is given even if no score changes. If it says `may_be_two_people`, only `same_person` accepts it.
 * @typedef {object} StudentMerge
 * @property {string|null} [accepted_effects]
 * @property {string} into
 * @property {boolean} [same_person]
 */

/**
 * A student's name, ID or e-mail address. `sure` confirms one that is not on the roster.
 * @typedef {object} Identify
 * @property {string} identity
 * @property {boolean} [sure]
 */

/**
 * A request to free a wrongly chosen name. With work under it, `delete_work` must be set, and staff decide.
 * @typedef {object} Release
 * @property {boolean} [delete_work]
 */

/**
 * The approval of a student's request, which it repeats in case the student has changed it.
 * @typedef {object} Approval
 * @property {"delete_work"|"release"} kind
 * @property {string} [assignment]
 */

/**
 * A staff member. `joined` is false until the invitation is used. The instructor key has the ID "".
 * @typedef {object} Staff
 * @property {string} id
 * @property {string} name
 * @property {"owner"|"assistant"} role
 * @property {string} login
 * @property {boolean} joined
 */

/**
 * A personal link. `path` is relative to the server's base, and has the token in its fragment.
 * @typedef {object} PersonalLink
 * @property {string} token
 * @property {string} path
 */

/**
 * A staff member's personal link.
 * @typedef {object} Invitation
 * @property {string} token
 * @property {string} path
 * @property {Staff} staff
 */

/**
 * The person whose link was used.
 * @typedef {object} SignedIn
 * @property {"owner"|"assistant"|"student"} role
 * @property {string} name
 */

/**
 * A student's request to delete their work, in one `assignment` or with "" in all, or also to free their name.
 * @typedef {object} StudentRequest
 * @property {"delete_work"|"release"} kind
 * @property {string} assignment
 * @property {number} at
 */

/**
 * A roster entry. `label` is the name, made distinct for namesakes. `joined` is true once someone has claimed it.
 *
 * `listed` is false for students who enrolled themselves. `deletions` has the times at which their work was deleted.
 * The identifiers are empty for a student whom no platform or sign-on proxy has verified.
 * @typedef {object} Student
 * @property {string} id
 * @property {string} name
 * @property {string} label
 * @property {string} sis_id
 * @property {string} login
 * @property {string} email
 * @property {boolean} joined
 * @property {boolean} listed
 * @property {boolean} dropped
 * @property {number[]} deletions
 * @property {StudentRequest|null} request
 */

/**
 * The name and identifiers of a roster entry in the preview of a merge.
 * @typedef {object} MergedEntry
 * @property {string} name
 * @property {string} sis_id
 * @property {string} login
 * @property {string} email
 */

/**
 * The entries of a merge, the one that results, and the effects on scores. `digest` accepts all of them.
 * @typedef {object} MergePreview
 * @property {MergedEntry} duplicate
 * @property {MergedEntry} kept
 * @property {MergedEntry} result
 * @property {boolean} may_be_two_people
 * @property {NamedEffect[]} effects
 * @property {string} digest
 */

/**
 * A member of a lecture who has a student's name, but belongs to no student. `joined` is a time.
 * @typedef {object} NameMatch
 * @property {string} member
 * @property {string} name
 * @property {string} lecture
 * @property {number} joined
 * @property {boolean} is_removed
 * @property {boolean} has_work
 */

/**
 * The data of the form with which a student joins a course. `you` is their label if they have already joined.
 *
 * `accepts` has the kinds of value that students enter. If that is only their name, `names` are the unclaimed ones.
 * With `sign_on`, only the proxy or a personal link identifies students, and `user` is the name that the proxy sent.
 * `dropped` is the `id` of the student as whom the client was signed in, if they are no longer in the course.
 * @typedef {object} Welcome
 * @property {string} id
 * @property {string} title
 * @property {"identifier"|"name"|"id"|"email"} asks
 * @property {boolean} self_enrol
 * @property {("name"|"id"|"email"|"login")[]} accepts
 * @property {string[]} names
 * @property {string|null} you
 * @property {string|null} dropped
 * @property {boolean} is_staff
 * @property {boolean} sign_on
 * @property {string|null} user
 * @property {string} platform
 */

export {};
