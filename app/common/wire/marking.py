"""The documents of the view in which an instructor marks students' explanations of a puzzle."""

from __future__ import annotations

from typing import Final, TypedDict

MAX_COMMENT: Final = 2_000


class ExplanationMark(TypedDict):
    """The points for an explanation, which are None until it's marked, and a comment for the student."""

    points: float | None
    comment: str


class MarkingStudent(TypedDict):
    """A student in the marking view. `is_unmarked` means that they have an explanation that has no points yet."""

    id: str
    name: str
    is_unmarked: bool


class MarkingNote(TypedDict):
    """A student's note on the event at `position`."""

    id: str
    position: int
    says: str


class MarkingSheet(TypedDict):
    """A student's work on a puzzle. `says` is the reason for the verdict, and `prompt` asks for the explanation.

    The explanation earns at most `maximum` points, and `may_mark` is false if it can't earn any. `same_run` names the
    students with the same run. `recording` is the run as an offline page embeds it, or empty if it can't be shown.
    """

    task: str
    prompt: str
    is_solved: bool
    says: str
    goal_points: float
    goal_maximum: float
    solved_at: int | None
    notes: list[MarkingNote]
    mark: ExplanationMark
    maximum: float
    may_mark: bool
    same_run: list[str]
    recording: str
