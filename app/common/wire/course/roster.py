"""The upload of a roster, and its preview."""

from __future__ import annotations

from typing import Literal, TypedDict

from pydantic import Field

from app.common.wire.course.base import (
    CourseRequest,
    Line,
    PreviewedChange,
)

RosterColumn = Literal[
    "", "name", "first", "preferred", "last", "id", "login", "email", "canvas_id", "role", "status", "participant"
]
RowResult = Literal["added", "changed", "unchanged", "merged", "skipped", "refused"]


class TableChoices(CourseRequest):
    """The options for reading a roster.

    `header_line` is 0 if there is no header, and a column with the use "" is ignored. Both are detected by default.
    Several columns with the use `name`, `first` or `last` are joined. The lines in `enrol` are students whatever their
    role or status, and those in `omit` are left out.
    """

    header_line: int | None = Field(default=None, ge=0)
    columns: list[RosterColumn] | None = Field(default=None, max_length=1_000)
    enrol: list[int] = Field(default_factory=list, max_length=20_000)
    omit: list[int] = Field(default_factory=list, max_length=20_000)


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


class RosterUpdate(TypedDict):
    """The effect of a roster upload, as names. `absent` students are in the course but not in the upload."""

    added: list[str]
    changed: list[str]
    absent: list[str]
    unchanged: int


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
    """The preview of an uploaded roster. It can be saved if no row is refused and the columns have no `problem`.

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
