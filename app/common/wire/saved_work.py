"""The documents about a file with a student's work."""

from __future__ import annotations

from typing import TypedDict


class SavedScenario(TypedDict):
    """A scenario in the file, with the points that a grader gives it.

    `trace` is the index of its best trace. Unless it `is_signed`, another computer has made or changed some of its
    traces or answers, so a grader with this server's key can't verify those.
    """

    id: str
    title: str
    points: float
    possible: float
    trace: int
    is_signed: bool
    has_problem: bool


class SavedWork(TypedDict):
    """A student's work on the `lesson` with this `title`. `page` is the content of the file."""

    lesson: str
    title: str
    scenarios: list[SavedScenario]
    page: str
