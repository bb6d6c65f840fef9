"""The requests and JSON responses of the course routes. Times are Unix timestamps in seconds."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal, NotRequired, TypedDict

from pydantic import BaseModel, ConfigDict, Field

from app.common.wire.understanding import RoundSummary

LATEST: Final = 32_503_680_000
"""The year 3000, the latest accepted time."""
MAX_POINTS: Final = 10_000

KindName = Literal["lecture", "homework", "practice", "quiz", "project"]
StaffRole = Literal["owner", "assistant"]
Asks = Literal["name", "id", "email"]
Status = Literal["none", "started", "missing", "grading", "graded", "failed", "excused", "handed_in"]
"""The state of a grade.

`none` and `started`: nothing is submitted, and there is still time. `missing`: nothing was submitted by the due date.
`grading`: the points, if any, are about to be updated. `failed`: the work could not be graded, and is tried again.
`excused`: the assignment does not count for the student, and has no points.
`handed_in`: a project has no points until staff have tested it.
"""
LeftOut = Literal["not_begun", "open_quiz"]
AssignmentState = Literal["scheduled", "open", "closed"]
RequestKind = Literal["delete_work", "release"]
RosterColumn = Literal[
    "", "name", "first", "preferred", "last", "id", "login", "email", "canvas_id", "role", "status", "participant"
]
RowResult = Literal["added", "changed", "unchanged", "merged", "skipped", "refused"]
Standing = Literal["missing", "collected", "excused", "enrolled", "dropped"]
Action = Literal[
    "course_created",
    "course_changed",
    "staff_invited",
    "staff_changed",
    "staff_revoked",
    "roster_updated",
    "student_added",
    "student_changed",
    "student_released",
    "student_deleted",
    "link_issued",
    "work_deleted",
    "deletion_requested",
    "release_requested",
    "request_declined",
    "request_withdrawn",
    "assignment_added",
    "assignment_changed",
    "assignment_deleted",
    "extended",
    "corrected",
    "excused",
    "excuse_removed",
    "scores_imported",
    "work_linked",
    "students_merged",
]

Time = Annotated[int, Field(ge=0, le=LATEST)]
Points = Annotated[float, Field(ge=0, le=MAX_POINTS)]
Percent = Annotated[float, Field(ge=0, le=100)]
Line = Annotated[str, Field(max_length=200)]
Comment = Annotated[str, Field(max_length=4_000)]


class CourseRequest(BaseModel):
    """The base class of request bodies. Validation is strict and rejects unknown fields."""

    model_config = ConfigDict(extra="forbid", strict=True)


class PreviewedChange(CourseRequest):
    """A request that can change students' scores or places. Without `accepted_effects`, it has no preview.

    With "", it is refused if it affects anybody. The error has the `effects`, and the `digest` that accepts them.
    `accepted_losses` does the same for the `losses` among them.
    """

    accepted_effects: Line | None = None
    accepted_losses: Line | None = None


class NewAssignment(CourseRequest):
    """A request to add an assignment. Omitted `weights` get the defaults of the kind.

    `options` depend on the kind. Lecture: `lesson`, `scenario`, `next_scenarios`, `starts`, `notes`. Homework:
    `lesson`, `scenarios`, `unsigned`.
    Project: `stages`, `trust_reports`, and `source`, which is "report" or "gradescope".

    If `accept_late` is false, the assignment closes when it is due. If it is true, only `closes` closes it. By default,
    a quiz and a practice set without a late penalty close when they are due.
    """

    kind: KindName
    title: Line
    opens: Time | None = None
    due: Time | None = None
    closes: Time | None = None
    late_per_day: Percent = 0
    weights: dict[str, Points] = Field(default_factory=dict, max_length=20)
    options: dict[str, Any] = Field(default_factory=dict, max_length=20)
    accept_late: bool | None = None


class TableChoices(CourseRequest):
    """How to read a roster. `header_line` (0 for none) and `columns` ("" to ignore one) are detected by default.

    Several columns with the use `name`, `first` or `last` are joined. The lines in `enrol` are students whatever their
    role or status, and those in `omit` are left out.
    """

    header_line: int | None = Field(default=None, ge=0)
    columns: list[RosterColumn] | None = Field(default=None, max_length=1_000)
    enrol: list[int] = Field(default_factory=list, max_length=20_000)
    omit: list[int] = Field(default_factory=list, max_length=20_000)


class NewCourse(CourseRequest):
    """A request to create a course. `owner` is the creator's name, and `roster` a CSV file or pasted table.

    `asks` is how students identify themselves. With `self_enrol`, students who are not on the roster may join; by
    default they may if there is no roster. If one of the `assignments` is refused, no course is created.
    `time_zone` is an IANA name. By default, a copy has that of its original, and a new course has none.
    """

    title: Line
    owner: Line
    ends: Time
    asks: Asks = "name"
    self_enrol: bool | None = None
    roster: str = ""
    assignments: list[NewAssignment] = Field(default_factory=list, max_length=200)
    choices: TableChoices | None = None
    time_zone: Line | None = None


class CourseChange(CourseRequest):
    """A request to change a course. Omitted fields are unchanged. Only owners may change `ends`.

    If `version` is given, it must still be the course's. A new `time_zone` moves no date, and "" removes the zone.
    """

    version: Line | None = None
    title: Line | None = None
    ends: Time | None = None
    asks: Asks | None = None
    self_enrol: bool | None = None
    time_zone: Line | None = None


class NewStaff(CourseRequest):
    """An invitation. `login` is the user name or e-mail address that a sign-on proxy sends."""

    name: Line
    role: StaffRole = "assistant"
    login: Line = ""


class StaffChange(CourseRequest):
    """A request to change a staff member. Omitted fields are unchanged."""

    name: Line | None = None
    role: StaffRole | None = None
    login: Line | None = None


class SignIn(CourseRequest):
    """The token from the personal link of a student or a staff member."""

    token: str = Field(max_length=1_000)


class RosterUpload(TableChoices, PreviewedChange):
    """A new roster. `drop` marks the students who are not in it as dropped. A `preview` changes nothing.

    `same_students` confirms the lines that a preview marked as `may_be_same`. With the preview's `version`, the request
    is refused if the students have changed since.

    `dropped` decides for each of the preview's `places`, by student ID. Of those that it omits, students with a status
    such as Withdrawn are dropped, and dropped students stay so. Without it, a status drops nobody, and dropped
    students who are in the roster are enrolled again.
    """

    text: str
    drop: bool = False
    preview: bool = False
    same_students: list[int] = Field(default_factory=list, max_length=5_000)
    dropped: dict[str, bool] | None = Field(default=None, max_length=5_000)
    version: Line | None = None


class NewStudent(CourseRequest):
    """A request to add one student. `sis_id` is the school's student ID."""

    name: Line
    sis_id: Line = ""
    login: Line = ""
    email: Line = ""


class StudentChange(CourseRequest):
    """A request to change a roster entry. Omitted fields are unchanged."""

    name: Line | None = None
    sis_id: Line | None = None
    login: Line | None = None
    email: Line | None = None
    dropped: bool | None = None


class StudentMerge(PreviewedChange):
    """A request to merge a roster entry `into` another one, which keeps its name.

    A preview is given even if no score changes. If it says `may_be_two_people`, only `same_person` accepts it.
    """

    into: Line
    same_person: bool = False


class Identify(CourseRequest):
    """A student's name, ID or e-mail address. `sure` confirms one that is not on the roster."""

    identity: str = Field(max_length=400)
    sure: bool = False


class Release(CourseRequest):
    """A request to free a wrongly chosen name. With work under it, `delete_work` must be set, and staff decide."""

    delete_work: bool = False


class Approval(CourseRequest):
    """The approval of a student's request, which it repeats in case the student has changed it."""

    kind: RequestKind
    assignment: Line = ""


class PreviewedAssignment(NewAssignment, PreviewedChange):
    """A request to add an assignment to a course that may have students, for whom it may be overdue."""


class AssignmentChange(PreviewedChange):
    """A request to change an assignment. Omitted fields are unchanged, and null removes a date or a weight.

    If `version` is given, it must still be the assignment's.
    """

    version: Line | None = None
    title: Line | None = None
    opens: Time | None = None
    due: Time | None = None
    closes: Time | None = None
    late_per_day: Percent | None = None
    weights: dict[str, Points | None] | None = Field(None, max_length=20)
    options: dict[str, Any] | None = Field(None, max_length=20)
    accept_late: bool | None = None


class Move(CourseRequest):
    """A request to move a stand-alone lecture or homework, with the ID `target`, into the course."""

    kind: Literal["lecture", "homework"]
    target: Line


class NewExtension(PreviewedChange):
    """A later due date for one student. Null removes the extension. `version` is as for a correction."""

    due: Time | None
    reason: Comment = ""
    version: Line | None = None


class NewCorrection(CourseRequest):
    """A score that replaces the computed one, and a comment for the student. Null points keep the computed score.

    Without `allow_extra`, a score above the maximum is refused. If `version` is given, it must still be the grade's.
    """

    points: Points | None
    comment: Comment = ""
    allow_extra: bool = True
    version: Line | None = None


class NewExcuse(CourseRequest):
    """A request to excuse a student from an assignment. They see the reason."""

    reason: Comment = ""


class Upload(PreviewedChange):
    """The text of a file of scores, from Gradescope or from `orbital-raft grade-projects`."""

    text: str


class ProjectUpload(CourseRequest):
    """A report of `orbital-raft test --json`, and the text of each source file by its path."""

    text: str
    source: dict[str, str] = Field(default_factory=dict)


class Export(CourseRequest):
    """A request for the gradebook as a file, with the named `assignments`, or else all that are not `left_out`.

    `gradebook` is a Canvas export to fill in, and scores are scaled to its columns. `columns` has column names by
    assignment ID; the default is the title. `maximums` has other maximums to scale to. Missing work is exported as 0 or
    left blank. With `keep_higher`, a grade in the `gradebook` stays if the score would lower it.

    With `missing` as "all", work that is not due yet is 0 too. `lessons` limits lectures, by assignment ID, to one of
    their lessons. With `feedback`, Moodle's file has the points of each part beside every grade.
    """

    form: Literal["csv", "canvas-csv", "moodle-csv"]
    assignments: list[Line] | None = None
    columns: dict[str, Line] = Field(default_factory=dict)
    missing: Literal["zero", "blank", "all"] = "zero"
    gradebook: str | None = None
    maximums: dict[str, Annotated[float, Field(gt=0, le=MAX_POINTS)]] = Field(default_factory=dict)
    keep_higher: bool = False
    lessons: dict[str, Line] = Field(default_factory=dict)
    feedback: bool = False


class CourseSummary(TypedDict):
    """A course. All its data is deleted at `expires_at`; `expires_soon` is true when pages should warn of that.

    `platform` is the name of the learning platform from which it opens, or "". If it is only a student view of an
    assignment, `preview_of` is the ID of the real course. One that `is_implicit` was made for a single lecture or
    homework, and is in no list. `time_zone` is the IANA name of the zone of its dates, or "" if it has none.
    """

    id: str
    title: str
    ends: int
    expires_at: int
    expires_soon: bool
    platform: str
    preview_of: str
    is_implicit: bool
    time_zone: str


class ListedCourse(CourseSummary):
    """A course in the list, with the client's role in it."""

    role: Literal["owner", "assistant", "student"]
    students: int
    assignments: int


class CourseList(TypedDict):
    """The client's courses, the newest first. `may_create` is true with the instructor key."""

    courses: list[ListedCourse]
    may_create: bool


class Staff(TypedDict):
    """A staff member. `joined` is false until the invitation is used. The instructor key has the ID ""."""

    id: str
    name: str
    role: StaffRole
    login: str
    joined: bool


class PersonalLink(TypedDict):
    """A personal link. `path` is relative to the server's base, and has the token in its fragment."""

    token: str
    path: str


class Invitation(PersonalLink):
    """A staff member's personal link."""

    staff: Staff


class SignedIn(TypedDict):
    """The person whose link was used."""

    role: Literal["owner", "assistant", "student"]
    name: str


class AssignmentDocument(TypedDict):
    """An assignment. `target` is the ID of its lecture or homework; a lecture has none until it is first presented.

    Students see it from `opens`, and can submit until `closes`. `late_per_day` is a percentage. `revision` is that of
    its lesson. A lecture is `open` while its session runs. `problem_share` is the percentage of a homework's points
    that generated problems give, which is 0 whatever its weights if its scenarios have none.
    """

    id: str
    kind: KindName
    title: str
    state: AssignmentState
    opens: int | None
    due: int | None
    closes: int | None
    late_per_day: float
    weights: dict[str, float]
    options: dict[str, Any]
    revision: str
    target: str
    possible: float
    problem_share: float | None


class AssignmentSummary(AssignmentDocument):
    """An assignment with the number of students who have a score, are missing, excused, or being graded.

    `left_out` is the reason why an export omits it unless it is chosen. `lessons` has the titles of the lessons that
    were taught in a lecture, by ID.
    """

    graded: int
    missing: int
    excused: int
    grading: int
    mean: float | None
    left_out: LeftOut | None
    lessons: dict[str, str]
    version: str


class StudentRequest(TypedDict):
    """A student's request to delete their work, in one `assignment` or with "" in all, or also to free their name."""

    kind: RequestKind
    assignment: str
    at: int


class Student(TypedDict):
    """A roster entry. `label` is the name, made distinct for namesakes. `joined` is true once someone has claimed it.

    `listed` is false for students who enrolled themselves. `deletions` has the times at which their work was deleted.
    The identifiers are empty for a student whom no platform or sign-on proxy has verified.
    """

    id: str
    name: str
    label: str
    sis_id: str
    login: str
    email: str
    joined: bool
    listed: bool
    dropped: bool
    deletions: list[int]
    request: StudentRequest | None


class MergedEntry(TypedDict):
    """The name and identifiers of a roster entry in the preview of a merge."""

    name: str
    sis_id: str
    login: str
    email: str


class MergePreview(TypedDict):
    """The entries of a merge, the one that results, and the effects on scores. `digest` accepts all of them."""

    duplicate: MergedEntry
    kept: MergedEntry
    result: MergedEntry
    may_be_two_people: bool
    effects: list[NamedEffect]
    digest: str


class NameMatch(TypedDict):
    """A member of a lecture who has a student's name, but belongs to no student. `joined` is a time."""

    member: str
    name: str
    lecture: str
    joined: int
    is_removed: bool
    has_work: bool


class Course(CourseSummary):
    """A course as its staff see it. `sign_on` is true if a proxy identifies users. `requests` await a decision."""

    version: str
    you: Staff
    asks: Asks
    self_enrol: bool
    sign_on: bool
    staff: list[Staff]
    students: int
    joined: int
    requests: list[Student]
    assignments: list[AssignmentSummary]


class RosterUpdate(TypedDict):
    """The effect of a roster upload, as names. `absent` students are in the course but not in the upload."""

    added: list[str]
    changed: list[str]
    absent: list[str]
    unchanged: int


class Answered(TypedDict):
    """The number of a quiz's problems that a student has answered, out of all."""

    done: int
    of: int


class PreviewColumn(TypedDict):
    """A column of an uploaded roster, with one of its values and its `use`."""

    title: str
    example: str
    use: RosterColumn


class PreviewRow(TypedDict):
    """A row of an uploaded roster. `says` explains its `result`, and `before` has the values of the student it matches.

    A skipped row has its text as the name. If it `may_be_same`, it is refused until staff confirm the match. With
    `may_enrol`, its status says that the person does not take the course, and it is skipped unless staff enrol them.
    `cells` lacks the empty cells at the end. `unusual` says how the row differs from the rest. `is_student` is the
    guess, before `enrol` and `omit`.
    """

    line: int
    result: RowResult
    says: str
    before: dict[str, str] | None
    after: dict[str, str]
    may_be_same: bool
    may_enrol: bool
    cells: list[str]
    unusual: str
    is_student: bool


class TablePreview(TypedDict):
    """How an uploaded roster was read. It can be saved if no row is refused and the columns have no `problem`.

    If the header and columns are only guessed, the request to save it must name them. `notes` point out what staff
    should check.
    """

    header_line: int
    columns: list[PreviewColumn]
    is_guessed: bool
    problem: str
    rows: list[PreviewRow]
    notes: list[str]


class Place(TypedDict):
    """A student whom a roster may drop or enrol again. `dropped` is their state once it is saved."""

    student: str
    name: str
    says: str
    was_dropped: bool
    dropped: bool


class RosterPreview(RosterUpdate, TablePreview):
    """A roster compared with the students of a course, whose state `version` identifies."""

    places: list[Place]
    version: str


class Cell(TypedDict):
    """A grade in the gradebook. `points` are final, after penalties and corrections. `late` is in days."""

    status: Status
    points: float | None
    late: int
    extended: bool
    corrected: bool
    self_reported: bool
    answered: Answered | None


class Row(Student):
    """A student's grades, in the order of the assignments. `possible` leaves out those that are excused."""

    cells: list[Cell]
    total: float
    possible: float


class Gradebook(TypedDict):
    """All stored grades, with the students sorted by name."""

    assignments: list[AssignmentSummary]
    students: list[Row]
    possible: float


class Reason(TypedDict):
    """One line of a grade's explanation. `group` is the title of its scenario or stage, and `says` the feedback."""

    group: str
    title: str
    points: float
    possible: float
    says: str


class Extension(TypedDict):
    """A student's own due date, with the name of the staff member who granted it."""

    due: int
    reason: str
    by: str
    at: int


class Correction(TypedDict):
    """A corrected score or a comment, with the name of its author."""

    points: float | None
    comment: str
    by: str
    at: int


class Excuse(TypedDict):
    """The reason why an assignment does not count for a student, with the name of the staff member who gave it."""

    reason: str
    by: str
    at: int


class Reading(TypedDict):
    """The sections of a chapter that follow a scenario. `title` and `path` are those of the first section."""

    title: str
    path: str
    sections: int
    minutes: int


class Grade(Cell):
    """One student's grade for an assignment. `due` and `state` include their extension.

    `computed` is the score before a correction. While `withheld`, the student sees neither points nor reasons.
    `awaits_hand_in` is true if homework has work that is not handed in. Staff send `version` with a correction or an
    extension, so that it cannot undo a newer one. `readings` follow the scenarios of a lecture or homework, and earn no
    points.
    """

    assignment: AssignmentDocument
    readings: list[Reading]
    state: AssignmentState
    due: int | None
    possible: float
    computed: float | None
    submitted_at: int | None
    withheld: bool
    has_report: bool
    awaits_hand_in: bool
    extension: Extension | None
    correction: Correction | None
    excuse: Excuse | None
    version: str


class GradeDetails(Grade):
    """A grade with its explanation. `notes` describe work that did not count in full."""

    reasons: list[Reason]
    notes: list[str]


class RunSummary(TypedDict):
    """A student's run: their `own`, the presenter's that they `followed`, or a `file`. `at` is the hand-in time."""

    title: str
    source: Literal["own", "followed", "file"]
    at: int | None


class AnsweredExercise(TypedDict):
    """An exercise, with whether each of a student's finished problems was correct."""

    id: str
    title: str
    level: int
    results: list[bool | None]


class Work(TypedDict):
    """The work behind a grade, as staff see it."""

    runs: list[RunSummary]
    exercises: list[AnsweredExercise]
    rounds: list[RoundSummary]


class Announcement(TypedDict):
    """The title and dates of an assignment that has not opened yet. `due` includes their extension.

    `starts` is the date of a lecture.
    """

    kind: KindName
    title: str
    opens: int | None
    due: int | None
    starts: int | None


class StudentPage(TypedDict):
    """A student's grades, for the student or for staff. `may_release` is false if a platform or proxy named them.

    `total` and `possible` cover the assignments that have a score or are missing. `shown_total` and `shown_possible`
    are those that the student sees, without the scores that are withheld. A student's `grades` lack the assignments
    that open later, which are `announced` instead.
    """

    course: CourseSummary
    student: Student
    grades: list[Grade]
    total: float
    possible: float
    shown_total: float
    shown_possible: float
    may_release: bool
    announced: list[Announcement]


class Welcome(TypedDict):
    """What a visitor needs to identify themselves. `you` is the label of a student who already has.

    `names` are the unclaimed names, without identifiers, if the course asks for names.
    With `sign_on`, only the proxy or a personal link
    identifies students, and `user` is the name that the proxy sent.
    """

    id: str
    title: str
    asks: Asks
    self_enrol: bool
    names: list[str]
    you: str | None
    is_staff: bool
    sign_on: bool
    user: str | None
    platform: str


class Destination(TypedDict):
    """The page on which an assignment continues, relative to the server's base."""

    path: str


class Movable(TypedDict):
    """A stand-alone lecture or homework that can be moved into a course."""

    kind: Literal["lecture", "homework"]
    target: str
    title: str
    created: int
    students: int


class Effect(TypedDict):
    """A student's points and maximum before and after a change, or None where they have no score.

    `was` and `becomes` are their standing, if that changes.
    """

    id: str
    before: list[float] | None
    after: list[float] | None
    was: NotRequired[Standing]
    becomes: NotRequired[Standing]


class NamedEffect(Effect):
    """An effect with its student's name, and whether it costs them points or their place."""

    name: str
    is_loss: bool


class Change(TypedDict):
    """An entry in the record of changes. `by`, `student` and `assignment` are names, or "" if they do not apply.

    `before` and `after` have the values that changed. `losses` has those of the `effects` that are losses.
    """

    at: int
    by: str
    action: Action
    student: str
    assignment: str
    before: dict[str, Any]
    after: dict[str, Any]
    effects: list[NamedEffect]
    losses: list[NamedEffect]


class History(TypedDict):
    """The record of changes, the newest first. `total` counts all that match the request."""

    changes: list[Change]
    total: int


class UntestableHandIn(TypedDict):
    """A hand-in that did not build or start, with its student, its time and the end of its error."""

    name: str
    at: int
    says: str


class HandIns(TypedDict):
    """The number of students who have handed in a project, and the names of those whom staff should look at.

    `untested` counts the hand-ins that could raise a score, including the `untestable` ones.
    """

    count: int
    untested: int
    untestable: list[UntestableHandIn]
    without_source: list[str]
    same_source: list[list[str]]
    same_report: list[list[str]]


class ImportedScores(TypedDict):
    """The number of imported scores, and the names in the file that are not on the roster.

    If corrections hide some of the new scores, `corrected` names their students.
    """

    imported: int
    unknown: list[str]
    corrected: NotRequired[list[str]]


class ExportedFile(TypedDict):
    """A file with its content in base64, and warnings about anything that was left out."""

    name: str
    content: str
    notes: list[str]
