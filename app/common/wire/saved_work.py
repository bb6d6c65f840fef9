"""The documents about a student's work, which the home page, the recap and the saved file show."""

from __future__ import annotations

from typing import Literal, TypedDict

QuestionState = Literal["unanswered", "skipped", "late", "answered", "wrong", "right"]


class CountedAnswer(TypedDict):
    """The answer that counts for the question of a `step`, from 0, and the points that it has `lost`.

    An `answered` question has no verdict yet. A `late` one was skipped, and answered after its outcome had been shown.
    """

    result: QuestionState
    step: int
    lost: float
    prompt: str
    answer: str
    feedback: str


class MissedGoal(TypedDict):
    """A goal of a `step` that is worth points and isn't met."""

    step: int
    title: str
    lost: float


class ProblemCredit(TypedDict):
    """The result of a scenario's problem, as a `percent` of its points. The instructor decides what those are.

    `right` of the `answered` problems that count were right. Full credit takes `needed` of the first `tries`, and more
    answers can still add to it if it `is_open`.
    """

    percent: float
    answered: int
    right: int
    needed: int
    tries: int
    is_open: bool


class SavedScenario(TypedDict):
    """A scenario in the file, with the result that a grader gives all its runs together.

    `points` are those of its goals and questions. `trace` is the index of its best trace, which has come to `step`, or
    None if only its problem was answered. Unless it `is_signed`, another computer has made or changed some of its
    traces or answers, so a grader with this server's key can't verify those.
    """

    id: str
    title: str
    points: float
    possible: float
    trace: int | None
    is_signed: bool
    step: int
    steps: int
    is_finished: bool
    met: list[str]
    goals: int
    missed_goals: list[MissedGoal]
    questions: dict[str, CountedAnswer]
    problem: ProblemCredit | None


class SavedWork(TypedDict):
    """A student's work on the `lesson` with this `title`. `page` is the content of the file."""

    lesson: str
    title: str
    scenarios: list[SavedScenario]
    page: str
