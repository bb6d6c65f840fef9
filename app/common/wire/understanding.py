"""The JSON response that summarizes what the students of a course have and have not understood."""

from __future__ import annotations

from typing import Any, TypedDict


class NamedStudent(TypedDict):
    """A student's ID and label."""

    id: str
    label: str


class LevelSummary(TypedDict):
    """A level of a problem type: the students who tried and mastered it, and their answers."""

    type: str
    title: str
    level: int
    students: int
    mastered: int
    attempts: int
    correct: int


class OutcomeSummary(TypedDict):
    """A learning outcome with its attempted levels, the weakest first.

    `students` have answered at least one of its problems, and `mastered` of them have mastered what they tried. The
    others are `behind`.
    """

    number: int
    title: str
    students: int
    mastered: int
    attempts: int
    correct: int
    levels: list[LevelSummary]
    behind: list[NamedStudent]


class Example(TypedDict):
    """A new problem with the response that the misconception gives and the verdict, as `mountProblem` takes them."""

    part: Any
    response: Any
    verdict: Any


class MisconceptionSummary(TypedDict):
    """A wrong rule, with the number of students who followed it and of their answers that show it.

    `can_project` says whether the example can be posed in a lecture. `shown_by` lists the students.
    """

    name: str
    title: str
    feedback: str
    students: int
    attempts: int
    example: Example | None
    can_project: bool
    shown_by: list[NamedStudent]


class RoundTries(TypedDict):
    """A student's way through a round. `first_rule` is in words, and `tries` counts the different rules tested.

    It `may_lack_hints` if it began under a version that did not count them.
    """

    first_rule: str
    mistakes: list[str]
    is_first_accepted: bool
    is_solved: bool
    tries: int
    hints: int
    saw_solution: bool
    may_lack_hints: bool


class RoundWork(NamedStudent, RoundTries):
    """A student with their tries in a round."""


class CommonMistake(TypedDict):
    """A wrong choice, with the number of students whose first rule had it. `script` has the attack on it."""

    says: str
    students: int
    why: str
    script: str | None


class RoundSummary(TypedDict):
    """A round of a homework, with the students who have tested a rule or opened a hint.

    `unread` is the number of students whose work from before an upgrade is not counted yet.
    """

    assignment: str
    title: str
    students: list[RoundWork]
    mistakes: list[CommonMistake]
    unread: int


class Understanding(TypedDict):
    """The summary of all graded problems. `students` have answered at least one. Misconceptions are by frequency."""

    students: int
    outcomes: list[OutcomeSummary]
    misconceptions: list[MisconceptionSummary]
    rounds: list[RoundSummary]
