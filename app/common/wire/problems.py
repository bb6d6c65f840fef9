"""The JSON responses about graded problems. Times are Unix timestamps in seconds."""

from __future__ import annotations

from typing import TypedDict


class ExerciseProgress(TypedDict):
    """One student's progress in an exercise, which takes `needed` correct answers in at most `tries` problems.

    With a `window`, they must be among that many consecutive problems. `results` says for each finished problem whether
    it was correct. `next` is the number of the problem to work on, if any. `earned` does not include late penalties.
    Results and `earned` are null while a quiz is open.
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
    points: float
    earned: float | None


class ProblemSetProgress(TypedDict):
    """One student's progress in the graded problems of an assignment.

    `home` is the path of the page that lists the assignment's parts. `scenarios` has the paths of its scenarios by ID,
    in order. `due` and `closes` include the student's extension. `now_ms` is the server's time in milliseconds, and
    `time_zone` is that of the course, or "".
    """

    title: str
    due: int | None
    open: bool
    quiz: bool
    home: str
    scenarios: dict[str, str]
    exercises: list[ExerciseProgress]
    closes: int | None
    now_ms: int
    time_zone: str
