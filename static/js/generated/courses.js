// Generated from wire.course.base, wire.course.overview, wire.course.people, wire.course.roster, wire.course.assignments, wire.course.grades, wire.course.changes, wire.understanding by `make frame-types`. Do not edit.

/** @typedef {"lecture"|"homework"|"practice"|"quiz"|"project"} KindName */

/** @typedef {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} Status */

/** @typedef {"course_created"|"course_changed"|"staff_invited"|"staff_changed"|"staff_revoked"|"roster_updated"|"student_added"|"student_changed"|"student_released"|"student_deleted"|"link_issued"|"work_deleted"|"deletion_requested"|"release_requested"|"request_declined"|"request_withdrawn"|"assignment_added"|"assignment_changed"|"assignment_deleted"|"extended"|"corrected"|"excused"|"excuse_removed"|"scores_imported"|"work_linked"|"students_merged"} Action */

/**
 * A request that can change students' scores or places. Without `accepted_effects`, it has no preview.
 *
 * With "", it is refused if it affects anybody. The error has the `effects`, and the `digest` that accepts them.
 * `accepted_losses` does the same for the `losses` among them.
 * @typedef {object} PreviewedChange
 * @property {string|null} [accepted_effects]
 * @property {string|null} [accepted_losses]
 */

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
 * @property {"name"|"id"|"email"} [asks]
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
 * @property {"name"|"id"|"email"|null} [asks]
 * @property {boolean|null} [self_enrol]
 * @property {string|null} [time_zone]
 */

/**
 * A course. All its data is deleted at `expires_at`; `expires_soon` is true when pages should warn of that.
 *
 * `platform` is the name of the learning platform from which it opens, or "". If it is only a student view of an
 * assignment, `preview_of` is the ID of the real course. One that `is_implicit` was made for a single lecture or
 * homework, and is in no list. `time_zone` is the IANA name of the zone of its dates, or "" if it has none.
 * @typedef {object} CourseSummary
 * @property {string} id
 * @property {string} title
 * @property {number} ends
 * @property {number} expires_at
 * @property {boolean} expires_soon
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
 * @property {string} platform
 * @property {string} preview_of
 * @property {boolean} is_implicit
 * @property {string} time_zone
 * @property {string} version
 * @property {Staff} you
 * @property {"name"|"id"|"email"} asks
 * @property {boolean} self_enrol
 * @property {boolean} sign_on
 * @property {Staff[]} staff
 * @property {number} students
 * @property {number} joined
 * @property {Student[]} requests
 * @property {AssignmentSummary[]} assignments
 */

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
 * @property {string|null} [accepted_losses]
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
 * What a visitor needs to identify themselves. `you` is the label of a student who already has.
 *
 * `names` are the unclaimed names, without identifiers, if the course asks for names.
 * With `sign_on`, only the proxy or a personal link
 * identifies students, and `user` is the name that the proxy sent.
 * @typedef {object} Welcome
 * @property {string} id
 * @property {string} title
 * @property {"name"|"id"|"email"} asks
 * @property {boolean} self_enrol
 * @property {string[]} names
 * @property {string|null} you
 * @property {boolean} is_staff
 * @property {boolean} sign_on
 * @property {string|null} user
 * @property {string} platform
 */

/**
 * How to read a roster. `header_line` (0 for none) and `columns` ("" to ignore one) are detected by default.
 *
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
 * @property {string|null} [accepted_losses]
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
 * How an uploaded roster was read. It can be saved if no row is refused and the columns have no `problem`.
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

/**
 * The settings that staff can change. Their names are stored, so they never change.
 *
 * Students see an assignment from `opens`, and can submit until `closes`. `late_per_day` is a percentage.
 * @typedef {object} AssignmentSettings
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 */

/**
 * A request to add an assignment. Omitted `weights` get the defaults of the kind.
 *
 * `options` depend on the kind. Lecture: `lesson`, `scenario`, `next_scenarios`, `starts`, `notes`. Homework:
 * `lesson`, `scenarios`, `unsigned`.
 * Project: `stages`, `trust_reports`, and `source`, which is "report" or "gradescope".
 *
 * If `accept_late` is false, the assignment closes when it is due. If it is true, only `closes` closes it. By default,
 * a quiz and a practice set without a late penalty close when they are due.
 * @typedef {object} NewAssignment
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {"lecture"|"homework"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number} [late_per_day]
 * @property {{[key: string]: number}} [weights]
 * @property {{[key: string]: unknown}} [options]
 */

/**
 * A request to add an assignment to a course that may have students, for whom it may be overdue.
 * @typedef {object} PreviewedAssignment
 * @property {string|null} [accepted_effects]
 * @property {string|null} [accepted_losses]
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {"lecture"|"homework"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number} [late_per_day]
 * @property {{[key: string]: number}} [weights]
 * @property {{[key: string]: unknown}} [options]
 */

/**
 * A request to change an assignment. Omitted fields are unchanged, and null removes a date or a weight.
 *
 * If `version` is given, it must still be the assignment's.
 * @typedef {object} AssignmentChange
 * @property {string|null} [accepted_effects]
 * @property {string|null} [accepted_losses]
 * @property {number|null} [opens]
 * @property {number|null} [due]
 * @property {number|null} [closes]
 * @property {boolean|null} [accept_late]
 * @property {string|null} [version]
 * @property {string|null} [title]
 * @property {number|null} [late_per_day]
 * @property {{[key: string]: number|null}|null} [weights]
 * @property {{[key: string]: unknown}|null} [options]
 */

/**
 * A request to move a stand-alone lecture or homework, with the ID `target`, into the course.
 * @typedef {object} Move
 * @property {"lecture"|"homework"} kind
 * @property {string} target
 */

/**
 * An assignment. `target` is the ID of its lecture or homework; a lecture has none until it is first presented.
 *
 * `revision` is that of its lesson. A lecture is `open` while its session runs. `problem_share` is the percentage of a
 * homework's points that generated problems give, which is 0 whatever its weights if its scenarios have none.
 * @typedef {object} AssignmentDocument
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 * @property {string} id
 * @property {"lecture"|"homework"|"practice"|"quiz"|"project"} kind
 * @property {"scheduled"|"open"|"closed"} state
 * @property {string} revision
 * @property {string} target
 * @property {number} possible
 * @property {number|null} problem_share
 */

/**
 * An assignment with the number of students who have a score, are missing, excused, or being graded.
 *
 * `left_out` is the reason why an export omits it unless it is chosen. `lessons` has the titles of the lessons that
 * were taught in a lecture, by ID.
 * @typedef {object} AssignmentSummary
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} closes
 * @property {number} late_per_day
 * @property {{[key: string]: number}} weights
 * @property {{[key: string]: unknown}} options
 * @property {string} id
 * @property {"lecture"|"homework"|"practice"|"quiz"|"project"} kind
 * @property {"scheduled"|"open"|"closed"} state
 * @property {string} revision
 * @property {string} target
 * @property {number} possible
 * @property {number|null} problem_share
 * @property {number} graded
 * @property {number} missing
 * @property {number} excused
 * @property {number} grading
 * @property {number|null} mean
 * @property {"not_begun"|"open_quiz"|null} left_out
 * @property {{[key: string]: string}} lessons
 * @property {string} version
 */

/**
 * The sections of a chapter that follow a scenario. `title` and `path` are those of the first section.
 * @typedef {object} Reading
 * @property {string} title
 * @property {string} path
 * @property {number} sections
 * @property {number} minutes
 */

/**
 * The title and dates of an assignment that has not opened yet. `due` includes their extension.
 *
 * `starts` is the date of a lecture.
 * @typedef {object} Announcement
 * @property {"lecture"|"homework"|"practice"|"quiz"|"project"} kind
 * @property {string} title
 * @property {number|null} opens
 * @property {number|null} due
 * @property {number|null} starts
 */

/**
 * The page on which an assignment continues, relative to the server's base.
 * @typedef {object} Destination
 * @property {string} path
 */

/**
 * A stand-alone lecture or homework that can be moved into a course.
 * @typedef {object} Movable
 * @property {"lecture"|"homework"} kind
 * @property {string} target
 * @property {string} title
 * @property {number} created
 * @property {number} students
 */

/**
 * A later due date for one student. Null removes the extension. `version` is as for a correction.
 * @typedef {object} NewExtension
 * @property {string|null} [accepted_effects]
 * @property {string|null} [accepted_losses]
 * @property {number|null} due
 * @property {string} [reason]
 * @property {string|null} [version]
 */

/**
 * A score that replaces the computed one, and a comment for the student. Null points keep the computed score.
 *
 * Without `allow_extra`, a score above the maximum is refused. If `version` is given, it must still be the grade's.
 * @typedef {object} NewCorrection
 * @property {number|null} points
 * @property {string} [comment]
 * @property {boolean} [allow_extra]
 * @property {string|null} [version]
 */

/**
 * A request to excuse a student from an assignment. They see the reason.
 * @typedef {object} NewExcuse
 * @property {string} [reason]
 */

/**
 * The text of a file of scores, from Gradescope or from `orbital-raft grade-projects`.
 * @typedef {object} Upload
 * @property {string|null} [accepted_effects]
 * @property {string|null} [accepted_losses]
 * @property {string} text
 */

/**
 * A report of `orbital-raft test --json`, and the text of each source file by its path.
 * @typedef {object} ProjectUpload
 * @property {string} text
 * @property {{[key: string]: string}} [source]
 */

/**
 * A request for the gradebook as a file, with the named `assignments`, or else all that are not `left_out`.
 *
 * `gradebook` is a Canvas export to fill in, and scores are scaled to its columns. `columns` has column names by
 * assignment ID; the default is the title. `maximums` has other maximums to scale to. Missing work is exported as 0 or
 * left blank. With `keep_higher`, a grade in the `gradebook` stays if the score would lower it.
 *
 * With `missing` as "all", work that is not due yet is 0 too. `lessons` limits lectures, by assignment ID, to one of
 * their lessons. With `feedback`, Moodle's file has the points of each part beside every grade.
 * @typedef {object} Export
 * @property {"csv"|"canvas-csv"|"moodle-csv"} form
 * @property {string[]|null} [assignments]
 * @property {{[key: string]: string}} [columns]
 * @property {"zero"|"blank"|"all"} [missing]
 * @property {string|null} [gradebook]
 * @property {{[key: string]: number}} [maximums]
 * @property {boolean} [keep_higher]
 * @property {{[key: string]: string}} [lessons]
 * @property {boolean} [feedback]
 */

/**
 * The number of a quiz's problems that a student has answered, out of all.
 * @typedef {object} Answered
 * @property {number} done
 * @property {number} of
 */

/**
 * A grade in the gradebook. `points` are final, after penalties and corrections. `late` is in days.
 * @typedef {object} Cell
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 */

/**
 * A student's grades, in the order of the assignments. `possible` leaves out those that are excused.
 * @typedef {object} Row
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
 * @property {Cell[]} cells
 * @property {number} total
 * @property {number} possible
 */

/**
 * All stored grades, with the students sorted by name.
 * @typedef {object} Gradebook
 * @property {AssignmentSummary[]} assignments
 * @property {Row[]} students
 * @property {number} possible
 */

/**
 * One line of a grade's explanation. `group` is the title of its scenario or stage, and `says` the feedback.
 * @typedef {object} Reason
 * @property {string} group
 * @property {string} title
 * @property {number} points
 * @property {number} possible
 * @property {string} says
 */

/**
 * A student's own due date, with the name of the staff member who granted it.
 * @typedef {object} Extension
 * @property {number} due
 * @property {string} reason
 * @property {string} by
 * @property {number} at
 */

/**
 * A corrected score or a comment, with the name of its author.
 * @typedef {object} Correction
 * @property {number|null} points
 * @property {string} comment
 * @property {string} by
 * @property {number} at
 */

/**
 * The reason why an assignment does not count for a student, with the name of the staff member who gave it.
 * @typedef {object} Excuse
 * @property {string} reason
 * @property {string} by
 * @property {number} at
 */

/**
 * One student's grade for an assignment. `due` and `state` include their extension.
 *
 * `computed` is the score before a correction. While `withheld`, the student sees neither points nor reasons.
 * `awaits_hand_in` is true if homework has work that is not handed in. Staff send `version` with a correction or an
 * extension, so that it cannot undo a newer one. `readings` follow the scenarios of a lecture or homework, and earn no
 * points.
 * @typedef {object} Grade
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 * @property {AssignmentDocument} assignment
 * @property {Reading[]} readings
 * @property {"scheduled"|"open"|"closed"} state
 * @property {number|null} due
 * @property {number} possible
 * @property {number|null} computed
 * @property {number|null} submitted_at
 * @property {boolean} withheld
 * @property {boolean} has_report
 * @property {boolean} awaits_hand_in
 * @property {Extension|null} extension
 * @property {Correction|null} correction
 * @property {Excuse|null} excuse
 * @property {string} version
 */

/**
 * A grade with its explanation. `notes` describe work that did not count in full.
 * @typedef {object} GradeDetails
 * @property {"none"|"started"|"missing"|"grading"|"graded"|"failed"|"excused"|"handed_in"} status
 * @property {number|null} points
 * @property {number} late
 * @property {boolean} extended
 * @property {boolean} corrected
 * @property {boolean} self_reported
 * @property {Answered|null} answered
 * @property {AssignmentDocument} assignment
 * @property {Reading[]} readings
 * @property {"scheduled"|"open"|"closed"} state
 * @property {number|null} due
 * @property {number} possible
 * @property {number|null} computed
 * @property {number|null} submitted_at
 * @property {boolean} withheld
 * @property {boolean} has_report
 * @property {boolean} awaits_hand_in
 * @property {Extension|null} extension
 * @property {Correction|null} correction
 * @property {Excuse|null} excuse
 * @property {string} version
 * @property {Reason[]} reasons
 * @property {string[]} notes
 */

/**
 * A student's run: their `own`, the presenter's that they `followed`, or a `file`. `at` is the hand-in time.
 * @typedef {object} RunSummary
 * @property {string} title
 * @property {"own"|"followed"|"file"} source
 * @property {number|null} at
 */

/**
 * An exercise, with whether each of a student's finished problems was correct.
 * @typedef {object} AnsweredExercise
 * @property {string} id
 * @property {string} title
 * @property {number} level
 * @property {(boolean|null)[]} results
 */

/**
 * The work behind a grade, as staff see it.
 * @typedef {object} Work
 * @property {RunSummary[]} runs
 * @property {AnsweredExercise[]} exercises
 * @property {RoundSummary[]} rounds
 */

/**
 * A student's grades, for the student or for staff. `may_release` is false if a platform or proxy named them.
 *
 * `total` and `possible` cover the assignments that have a score or are missing. `shown_total` and `shown_possible`
 * are those that the student sees, without the scores that are withheld. A student's `grades` lack the assignments
 * that open later, which are `announced` instead.
 * @typedef {object} StudentPage
 * @property {CourseSummary} course
 * @property {Student} student
 * @property {Grade[]} grades
 * @property {number} total
 * @property {number} possible
 * @property {number} shown_total
 * @property {number} shown_possible
 * @property {boolean} may_release
 * @property {Announcement[]} announced
 */

/**
 * A hand-in that did not build or start, with its student, its time and the end of its error.
 * @typedef {object} UntestableHandIn
 * @property {string} name
 * @property {number} at
 * @property {string} says
 */

/**
 * The number of students who have handed in a project, and the names of those whom staff should look at.
 *
 * `untested` counts the hand-ins that could raise a score, including the `untestable` ones.
 * @typedef {object} HandIns
 * @property {number} count
 * @property {number} untested
 * @property {UntestableHandIn[]} untestable
 * @property {string[]} without_source
 * @property {string[][]} same_source
 * @property {string[][]} same_report
 */

/**
 * The number of imported scores, and the names in the file that are not on the roster.
 *
 * If corrections hide some of the new scores, `corrected` names their students.
 * @typedef {object} ImportedScores
 * @property {number} imported
 * @property {string[]} unknown
 * @property {string[]} [corrected]
 */

/**
 * A file with its content in base64, and warnings about anything that was left out.
 * @typedef {object} ExportedFile
 * @property {string} name
 * @property {string} content
 * @property {string[]} notes
 */

/**
 * A student's points and maximum before and after a change, or None where they have no score.
 *
 * `was` and `becomes` are their standing, if that changes.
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

/** The settings of a new assignment. @type {AssignmentSettings} */
export const ASSIGNMENT_DEFAULTS = {"opens": null, "due": null, "closes": null, "title": "", "late_per_day": 0, "weights": {}, "options": {}};
