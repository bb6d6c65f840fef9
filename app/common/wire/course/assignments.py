"""The requests and responses about a course's assignments."""

from __future__ import annotations

from typing import Any, Literal, TypedDict

from pydantic import Field

from app.common.wire.course.base import (
    CourseRequest,
    Line,
    Percent,
    Points,
    PreviewedChange,
    Time,
)

KindName = Literal["lecture", "homework", "puzzle", "practice", "quiz", "project"]
LeftOut = Literal["not_begun", "open_quiz"]
AssignmentState = Literal["scheduled", "open", "closed"]


class AssignmentSettings(TypedDict):
    """The settings that staff can change. Their names are stored, so they never change.

    Students see an assignment from `opens`, and can submit until `closes`. `late_per_day` is a percentage.
    """

    title: str
    opens: int | None
    due: int | None
    closes: int | None
    late_per_day: float
    weights: dict[str, float]
    options: dict[str, Any]


class AssignmentRequest(CourseRequest):
    """The fields that take the same values in a request to add an assignment and in one to change it."""

    opens: Time | None = None
    due: Time | None = None
    closes: Time | None = None
    accept_late: bool | None = None


class NewAssignment(AssignmentRequest):
    """A request to add an assignment. Omitted `weights` get the defaults of the kind.

    `options` depend on the kind. Lecture: `lesson`, `scenario`, `next_scenarios`, `starts`, `notes`. Homework:
    `lesson`, `scenarios`, `unsigned`. Puzzle: `ready`, or the author's file as `puzzle`.
    Project: `stages`, `trust_reports`, and `source`, which is "report" or "gradescope".

    If `accept_late` is false, the assignment closes when it is due. If it is true, only `closes` closes it. By default,
    a quiz and a practice set without a late penalty close when they are due.
    """

    kind: KindName
    title: Line
    late_per_day: Percent = 0
    weights: dict[str, Points] = Field(default_factory=dict, max_length=20)
    options: dict[str, Any] = Field(default_factory=dict, max_length=20)


class PreviewedAssignment(NewAssignment, PreviewedChange):
    """A request to add an assignment to a course that may have students, for whom it may be overdue."""


class AssignmentChange(AssignmentRequest, PreviewedChange):
    """A request to change an assignment. Omitted fields are unchanged, and null removes a date or a weight.

    If `version` is given, it must still be the assignment's.
    """

    version: Line | None = None
    title: Line | None = None
    late_per_day: Percent | None = None
    weights: dict[str, Points | None] | None = Field(None, max_length=20)
    options: dict[str, Any] | None = Field(None, max_length=20)


class Move(CourseRequest):
    """A request to move a stand-alone lecture or homework, with the ID `target`, into the course."""

    kind: Literal["lecture", "homework"]
    target: Line


class AssignmentDocument(AssignmentSettings):
    """An assignment. `target` is the ID of its lecture or homework; a lecture has none until it is first presented.

    `revision` is that of its lesson. A lecture is `open` while its session runs. `problem_share` is the percentage of a
    homework's points that generated problems give, which is 0 whatever its weights if its scenarios have none.
    """

    id: str
    kind: KindName
    state: AssignmentState
    revision: str
    target: str
    possible: float
    problem_share: float | None


class AssignmentSummary(AssignmentDocument):
    """An assignment with the number of students who have a score, are missing, excused, or being graded.

    `left_out` is the reason why an export omits it unless it is chosen. `lessons` has the titles of the lessons that
    were taught in a lecture, by ID. `handed_in` counts the projects and explanations that wait for staff.
    """

    graded: int
    missing: int
    excused: int
    handed_in: int
    grading: int
    mean: float | None
    left_out: LeftOut | None
    lessons: dict[str, str]
    version: str


class Reading(TypedDict):
    """The sections of a chapter that follow a scenario. `title` and `path` are those of the first section."""

    title: str
    path: str
    sections: int
    minutes: int


class Announcement(TypedDict):
    """The title and dates of an assignment that has not opened yet. `due` includes their extension.

    `starts` is the date of a lecture.
    """

    kind: KindName
    title: str
    opens: int | None
    due: int | None
    starts: int | None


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
