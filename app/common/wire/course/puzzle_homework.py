"""The requests and responses about a puzzle that is assigned in a course."""

from __future__ import annotations

from typing import Final, TypedDict

from pydantic import Field

from app.common.wire.course.base import CourseRequest, Line, Points
from app.common.wire.course.grades import Correction, MarkingState
from app.common.wire.marking import MAX_COMMENT, MarkingSheet, MarkingStudent
from app.common.wire.problems import Dates

MAX_PUZZLE: Final = 200_000
"""The maximum length of an author's file."""


class PuzzleFile(CourseRequest):
    """The text of an author's file or of a handout."""

    text: str = Field(max_length=MAX_PUZZLE)


class AssignedPuzzle(TypedDict):
    """The options of a puzzle assignment. `puzzle` is the handout, and the others are copied from it."""

    puzzle: str
    name: str
    task: str
    explain: str
    points: float
    explain_points: float


class ReadyPuzzle(TypedDict):
    """A ready puzzle as the assignment's form offers it. `goal` is the value of the option `ready`."""

    goal: str
    name: str
    task: str
    explain: str


class EnterPuzzle(CourseRequest):
    """A request for the student's room. With `anew`, a new room replaces it."""

    anew: bool = False


class OwnPuzzle(Dates):
    """A puzzle as its student's lab shows it. `handed_in` is the time of the hand-in that counts.

    `explanation_points` is the maximum for the `mark`.
    """

    possible: float
    time_zone: str
    handed_in: int | None
    is_solved: bool
    lacks_explanation: bool
    marking: MarkingState | None
    mark: Correction | None
    explanation_points: float


class StudentHandIn(MarkingStudent):
    """A student with the ID of their hand-in that counts."""

    hand_in: str


class MarkingList(TypedDict):
    """The students who have handed in a puzzle. `same_runs` has groups of names."""

    title: str
    students: list[StudentHandIn]
    same_runs: list[list[str]]


class HandInSheet(MarkingSheet):
    """The hand-in that counts. If the mark `is_outdated`, its comment is about an earlier one."""

    hand_in: str
    is_outdated: bool


class NewMark(CourseRequest):
    """The points and the comment for the explanation in a hand-in. With null points, it isn't marked yet."""

    hand_in: Line
    points: Points | None
    comment: str = Field("", max_length=MAX_COMMENT)
