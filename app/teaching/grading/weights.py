"""The weights that are saved with a homework or a lecture, and their defaults.

Weights are numbers by name. `goals`, `questions`, `participation` and `total` are keys of a rubric. Two more depend on
data that only the server has, so a rubric file cannot use them:

- `problems`: the percentage of a homework's points that comes from generated problems.
- `asked_only`: if it is not 0, a lecture is graded out of the questions and generated problems that it was asked.

Work of earlier versions has no saved weights, and is graded by the lesson's own points.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType
from typing import Any, Final

from app.learning.judging.assignment import GradedLesson

HOMEWORK_WEIGHTS: Final[Mapping[str, float]] = MappingProxyType({"problems": 80})
LECTURE_WEIGHTS: Final[Mapping[str, float]] = MappingProxyType({"asked_only": 1, "goals": 0})
SERVER_WEIGHTS: Final = ("problems", "asked_only")
EXERCISE_POINTS: Final = 10
"""The points for an exercise if nothing else in the homework has any."""


def rubric_keys(points: Mapping[str, Any]) -> dict[str, Any]:
    """Return the weights that belong in a rubric."""
    return {name: value for name, value in points.items() if name not in SERVER_WEIGHTS}


def with_problem_share(assignment: GradedLesson, percent: float, exercises: int) -> GradedLesson:
    """Return the assignment with as many points for its exercises as make up `percent` of the total."""
    if not percent or not exercises:
        return assignment
    if percent >= 100:
        rubric = replace(assignment.rubric, worth={}, goals=0, questions=0, participation=0, kept_when_wrong=0)
        assignment = assignment.with_rubric(rubric)
    rest = assignment.total
    return replace(assignment, problem_points=rest * percent / (100 - percent) if rest else EXERCISE_POINTS * exercises)
