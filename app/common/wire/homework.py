"""The JSON responses of the homework routes. Times are Unix timestamps in seconds."""

from __future__ import annotations

from typing import Literal, TypedDict

from app.common.wire.course.assignments import Reading
from app.common.wire.problems import ExerciseProgress


class Titled(TypedDict):
    """The ID and title of a lesson."""

    id: str
    title: str


class AssignedScenario(Titled):
    """A scenario of the homework, with its expected duration and the reading that follows it."""

    minutes: int
    reading: Reading | None


class Taken(TypedDict):
    """A student's progress in one scenario: the goals met and those skipped, out of all goals.

    They have `answered` some of its graded `questions` in time. The answers that are still `undecided` earn no points
    until the run shows their outcome.
    """

    met: int
    skipped: int
    goals: int
    answered: int
    undecided: int
    questions: int


class Shares(TypedDict):
    """The maximum points for each part of a homework, and the numbers of its fixed questions and its rounds."""

    problems: float
    questions: float
    goals: float
    participation: float
    total: float
    question_count: int
    round_count: int


class Points(TypedDict):
    """A score after penalties, of which `problems` is for generated problems. The counts are of graded questions."""

    points: float
    possible: float
    problems: float
    right: int
    answered: int


class Task(TypedDict):
    """The public description of an assignment. `homework` is its ID, and `asks` is how students identify themselves.

    `late_per_day` and `unsigned` are percentages. With `in_course`, it opens only from a learning platform.
    `time_zone` is that of its course, or "".
    """

    homework: str
    code: str
    title: str
    lesson: Titled
    scenarios: list[AssignedScenario]
    due: int | None
    asks: Literal["name", "id", "email"]
    late_per_day: float
    unsigned: float
    weights: dict[str, float]
    has_problems: bool
    open: bool
    in_course: bool
    course: str | None
    time_zone: str


class Own(Task):
    """An assignment with one student's progress. `ahead` is true if the student has unsubmitted work.

    `points` is null until the work is handed in and graded. `shares` is null if the lesson no longer exists.
    `rules` has the student's accepted rule in each round, by `scenario/question`, and `worth` the points that each
    prediction would earn now. `days_late` and `kept` are those of `Dates`. `shows_answers` is true once the student
    can no longer hand in.
    """

    you: str
    shares: Shares | None
    exercises: list[ExerciseProgress]
    points: Points | None
    taken: dict[str, Taken]
    rules: dict[str, str]
    worth: dict[str, float]
    days_late: int
    kept: float
    shows_answers: bool
    handed_in: int | None
    ahead: bool
    files: int


class Score(TypedDict):
    """A score for the learning platform's gradebook. `told_at` is the time at which the platform accepted it.

    Until then, `trouble` describes the last failure. `refusal` is the code of a permanent failure.
    """

    given: float
    possible: float
    told_at: int | None
    trouble: str
    refusal: str


class Row(TypedDict):
    """A student in the instructor's results. `late` is in days, and `section` comes from the learning platform.

    `deleted` counts earlier attempts that were deleted under this name, and `began_as` has the student's former names.
    In a course, `points` are those of the gradebook, and `corrected` says whether staff have entered them.
    """

    id: str
    identity: str
    name: str
    listed: bool
    deleted: int
    asks_deletion: bool
    began_as: list[str]
    taken: dict[str, Taken]
    handed_in: int | None
    late: int
    ahead: bool
    files: int
    section: str
    points: Points | None
    score: Score | None
    corrected: bool


class Results(Task):
    """An assignment with all its students. `missing` has the names on the roster that have not started.

    `unidentifiable` counts the listed students who lack the ID or address that `asks` requires, and `deleted` the
    attempts that students have deleted. In a course, `same_runs` names the students who have identical runs.
    """

    shares: Shares | None
    students: list[Row]
    missing: list[str]
    listed: int
    unidentifiable: int
    deleted: int
    expires_at: float
    same_runs: list[list[str]]
