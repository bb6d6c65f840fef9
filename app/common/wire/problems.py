"""The JSON responses about graded problems. Times are Unix timestamps in seconds."""

from __future__ import annotations

from typing import TypedDict


class ProblemPoints(TypedDict):
    """The `points` of one or more exercises, and those `earned` after the late `penalty`, or null in an open quiz."""

    points: float
    earned: float | None
    penalty: float


class ExerciseProgress(ProblemPoints):
    """One student's progress in an exercise, which takes `needed` correct answers in at most `tries` problems.

    With a `window`, they must be among that many consecutive problems. `results` says for each finished problem whether
    it was correct. `next` is the number of the problem to work on, if any. While a quiz is open, the results are null
    and `is_complete` is false.
    """

    id: str
    title: str
    level: int
    scenario: str
    needed: int
    tries: int
    window: int
    results: list[bool | None]
    next: int | None
    is_complete: bool


class Dates(TypedDict):
    """An assignment's dates for one student, with their extension.

    Work that is done now is `days_late`, and keeps the fraction `kept` of its points.
    """

    open: bool
    due: int | None
    closes: int | None
    days_late: int
    kept: float


class ProblemSetProgress(Dates, ProblemPoints):
    """One student's progress in the graded problems of an assignment.

    `home` is the path of the page that lists the assignment's parts. `scenarios` has the paths of its scenarios by ID,
    in order. `now_ms` is the server's time in milliseconds, and `time_zone` is that of the course, or "".
    """

    title: str
    quiz: bool
    home: str
    scenarios: dict[str, str]
    exercises: list[ExerciseProgress]
    now_ms: int
    time_zone: str
