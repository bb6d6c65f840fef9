"""The requests and responses about grades: the gradebook, its imports and exports, and the work behind it."""

from __future__ import annotations

from typing import Annotated, Literal, NotRequired, TypedDict

from pydantic import Field

from app.common.wire.course.assignments import (
    Announcement,
    AssignmentDocument,
    AssignmentState,
    AssignmentSummary,
    Reading,
)
from app.common.wire.course.base import (
    MAX_POINTS,
    Comment,
    CourseRequest,
    Line,
    Points,
    PreviewedChange,
    Time,
)
from app.common.wire.course.overview import CourseSummary
from app.common.wire.course.people import (
    Student,
)
from app.common.wire.understanding import RoundSummary

Status = Literal["none", "started", "missing", "grading", "graded", "failed", "excused", "handed_in"]
"""The state of a grade.

`none` and `started`: nothing is submitted, and there is still time. `missing`: nothing was submitted by the due date.
`grading`: the points, if any, are about to be updated. `failed`: the work could not be graded, and is tried again.
`excused`: the assignment does not count for the student, and has no points.
`handed_in`: a project has no points until staff have tested it, and a puzzle until they have marked it.
"""
MarkingState = Literal["waiting", "again", "marked"]
"""The state of a puzzle's explanation. `again`: it has changed since it was marked."""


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

    `gradebook` is the platform's export, and scores are scaled to its columns. `columns` has column names by assignment
    ID; the default is the title. `maximums` has other maximums to scale to. Missing work is exported as 0 or left out.
    With `keep_higher`, no grade on the platform is lowered, which requires the `gradebook`.

    With `missing` as "all", work that is not due yet is 0 too. `lessons` limits lectures, by assignment ID, to one of
    their lessons. With `feedback`, Moodle's file has the points of each part beside every grade. A file that
    `is_preview` may never be saved, so it doesn't allow the course's deletion by itself.
    """

    form: Literal["csv", "canvas-csv", "moodle-csv"]
    assignments: list[Line] | None = None
    columns: dict[str, Line] = Field(default_factory=dict)
    missing: Literal["zero", "blank", "all"] = "zero"
    gradebook: str | None = None
    maximums: dict[str, Annotated[float, Field(gt=0, le=MAX_POINTS)]] = Field(default_factory=dict)
    keep_higher: bool = True
    lessons: dict[str, Line] = Field(default_factory=dict)
    feedback: bool = False
    is_preview: bool = False


class Answered(TypedDict):
    """The number of a quiz's problems that a student has answered, out of all."""

    done: int
    of: int


class Cell(TypedDict):
    """A grade in the gradebook. `points` are final, after penalties and corrections. `late` is in days."""

    status: Status
    points: float | None
    late: int
    extended: bool
    corrected: bool
    self_reported: bool
    answered: Answered | None
    marking: NotRequired[MarkingState]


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


class Grade(Cell):
    """One student's grade for an assignment. `due` and `state` include their extension.

    `computed` is the score before a correction. While `withheld`, the student sees neither points nor reasons.
    `awaits_hand_in` is true if homework has work that is not handed in. Staff send `version` with a correction or an
    extension, so that it cannot undo a newer one. `readings` follow the scenarios of a lecture or homework, and earn no
    points. Work is `in_progress` if it is not due yet and its score says little: a practice set that is not complete,
    homework that has no points so far, or a puzzle that isn't marked. `mark` is for a puzzle's explanation.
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
    mark: Correction | None
    excuse: Excuse | None
    version: str
    in_progress: bool


class GradeDetails(Grade):
    """A grade with its explanation. `notes` describe work that did not count in full.

    The points of the `reasons`, less the `penalty` for late or unsigned work, add up to the computed score.
    """

    reasons: list[Reason]
    penalty: float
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


class StudentPage(TypedDict):
    """A student's grades, for the student or for staff. `may_release` is false if a platform or proxy named them.

    `total` and `possible` cover the assignments that have a score or are missing. `shown_total` and `shown_possible`
    are those that the student sees, without the scores that are withheld or in progress. A student's `grades` lack the
    assignments that open later, which are `announced` instead. `former_ids` are those of the entries that were merged
    into the student's.
    """

    course: CourseSummary
    student: Student
    grades: list[Grade]
    total: float
    possible: float
    shown_total: float
    shown_possible: float
    may_release: bool
    former_ids: list[str]
    announced: list[Announcement]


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


class ExportedGradebook(ExportedFile):
    """A course's grades. An owner's file with all of them `allows_deletion` once the course has expired."""

    allows_deletion: bool
