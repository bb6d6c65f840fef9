// Generated from wire.course.overview by `make frame-types`. Do not edit.

/** @import { AssignmentSummary, NewAssignment } from "./assignments.js" */

/** @import { TableChoices } from "./roster.js" */

/** @import { Staff, Student } from "./people.js" */

/**
 * A request to create a course. `owner` is the creator's name, and `roster` a CSV file or pasted table.
 *
 * `asks` is how students identify themselves. With `self_enrol`, students who are not on the roster may join; by
 * default they may if there is no roster. If one of the `assignments` is refused, no course is created.
 * `time_zone` is an IANA name. By default, a copy has that of its original, and a new course has none.
 * @typedef {object} NewCourse
 * @property {string} title
 * @property {string} owner
 * @property {number} ends
 * @property {"identifier"|"name"|"id"|"email"} [asks]
 * @property {boolean|null} [self_enrol]
 * @property {string} [roster]
 * @property {NewAssignment[]} [assignments]
 * @property {TableChoices|null} [choices]
 * @property {string|null} [time_zone]
 */

/**
 * A request to change a course. Omitted fields are unchanged. Only owners may change `ends`.
 *
 * If `version` is given, it must still be the course's. A new `time_zone` moves no date, and "" removes the zone.
 * @typedef {object} CourseChange
 * @property {string|null} [version]
 * @property {string|null} [title]
 * @property {number|null} [ends]
 * @property {"identifier"|"name"|"id"|"email"|null} [asks]
 * @property {boolean|null} [self_enrol]
 * @property {string|null} [time_zone]
 */

/**
 * A course. All its data is deleted at `expires_at`; `expires_soon` is true when pages should warn of that.
 *
 * If it `waits_for_owner`, it's kept after that until an owner has exported its gradebook or agreed to the deletion.
 * `platform` is the name of the learning platform from which it opens, or "". If it is only a student view of an
 * assignment, `preview_of` is the ID of the real course. One that `is_implicit` was made for a single lecture or
 * homework, and is in no list. `time_zone` is the IANA name of the zone of its dates, or "" if it has none.
 * @typedef {object} CourseSummary
 * @property {string} id
 * @property {string} title
 * @property {number} ends
 * @property {number} expires_at
 * @property {boolean} expires_soon
 * @property {boolean} waits_for_owner
 * @property {string} platform
 * @property {string} preview_of
 * @property {boolean} is_implicit
 * @property {string} time_zone
 */

/**
 * A course in the list, with the client's role in it.
 * @typedef {object} ListedCourse
 * @property {string} id
 * @property {string} title
 * @property {number} ends
 * @property {number} expires_at
 * @property {boolean} expires_soon
 * @property {boolean} waits_for_owner
 * @property {string} platform
 * @property {string} preview_of
 * @property {boolean} is_implicit
 * @property {string} time_zone
 * @property {"owner"|"assistant"|"student"} role
 * @property {number} students
 * @property {number} assignments
 */

/**
 * The client's courses, the newest first. `may_create` is true with the instructor key.
 * @typedef {object} CourseList
 * @property {ListedCourse[]} courses
 * @property {boolean} may_create
 */

/**
 * A course as its staff see it. `sign_on` is true if a proxy identifies users. `requests` await a decision.
 * @typedef {object} Course
 * @property {string} id
 * @property {string} title
 * @property {number} ends
 * @property {number} expires_at
 * @property {boolean} expires_soon
 * @property {boolean} waits_for_owner
 * @property {string} platform
 * @property {string} preview_of
 * @property {boolean} is_implicit
 * @property {string} time_zone
 * @property {string} version
 * @property {Staff} you
 * @property {"identifier"|"name"|"id"|"email"} asks
 * @property {boolean} self_enrol
 * @property {boolean} sign_on
 * @property {Staff[]} staff
 * @property {number} students
 * @property {number} joined
 * @property {Student[]} requests
 * @property {AssignmentSummary[]} assignments
 */

export {};
