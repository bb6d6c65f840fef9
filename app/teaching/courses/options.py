"""The options of each kind of assignment. These models validate requests, and declare the names that are stored."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Final, Literal

from pydantic import Field

from app.common.wire.course.assignments import KindName
from app.common.wire.course.base import Comment, CourseRequest, Line, Percent, Time
from app.common.wire.course.puzzle_homework import MAX_PUZZLE
from app.learning.practice.exercises import MAX_TRIES
from app.storage.unknown_names import NamesOf

MAX_EXERCISES: Final = 50
MAX_NEXT_SCENARIOS: Final = 50
MAX_HANDOUT: Final = 20_000
"""The maximum length of a puzzle without its solution, which is sent with every list of assignments."""


class LectureOptions(CourseRequest):
    """The lecture's first scenario. Without a lesson, it starts in the sandbox.

    `starts` only announces a time: the lecture begins when it is presented. Students never get the `notes`.
    `next_scenarios` are proposed to the presenter in their order, each as "lesson/scenario". With `total_per_lesson`,
    each lesson is scaled to the weight `total`, as in the lectures that earlier versions graded without a course.
    """

    lesson: str | None = None
    scenario: str | None = None
    starts: Time | None = None
    notes: Comment = ""
    next_scenarios: list[Line] = Field(default_factory=list, max_length=MAX_NEXT_SCENARIOS)
    total_per_lesson: bool = False


class HomeworkOptions(CourseRequest):
    """The lesson, its scenarios (by default all), and the percentage that an unsigned recording earns."""

    lesson: str
    scenarios: list[str] = Field(default_factory=list)
    unsigned: Percent = 0


class ProblemChoice(CourseRequest):
    """A type and level. A quiz has `count` of its problems; a practice set may override the rule for mastery."""

    type: str
    level: int
    count: int = Field(1, ge=1, le=MAX_EXERCISES)
    needed: int | None = Field(None, ge=1, le=MAX_TRIES)
    window: int | None = Field(None, ge=1, le=MAX_TRIES)


class ProblemSetOptions(CourseRequest):
    """The problems of a practice set or a quiz."""

    exercises: list[ProblemChoice] = Field(min_length=1, max_length=MAX_EXERCISES)


class ProjectOptions(CourseRequest):
    """The stages that count, by default all, and where the points come from.

    Students' own reports earn nothing until their code has been tested, unless `trust_reports` is true.
    """

    stages: list[str] = []  # noqa: RUF012 - pydantic copies it
    source: Literal["report", "gradescope"] = "report"
    trust_reports: bool | None = None


class PuzzleOptions(CourseRequest):
    """A `ready` puzzle by its goal's name, or the text of an author's file. They are stored as an `AssignedPuzzle`."""

    ready: Line | None = None
    language: str = Field("", max_length=20, description="of a ready puzzle's texts")
    puzzle: str = Field("", max_length=MAX_PUZZLE)
    name: str = ""
    task: str = ""
    explain: str = ""
    points: float = 0
    explain_points: float = 0


OPTIONS: Final[Mapping[KindName, type[CourseRequest]]] = {
    "lecture": LectureOptions,
    "homework": HomeworkOptions,
    "puzzle": PuzzleOptions,
    "practice": ProblemSetOptions,
    "quiz": ProblemSetOptions,
    "project": ProjectOptions,
}
OptionFields = Annotated[
    dict[str, Any], NamesOf(LectureOptions | HomeworkOptions | ProblemSetOptions | ProjectOptions | PuzzleOptions)
]
"""The stored options of an assignment of any kind."""
