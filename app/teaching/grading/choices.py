"""An instructor's choices about uploaded work, with the defaults of the page, the command and the autograder."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, Literal, get_args

from app.common.wire.marking import ExplanationMark
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.rubric import RubricError
from app.teaching.grading.exercises import challenges_for
from app.teaching.grading.weights import HOMEWORK_WEIGHTS, with_problem_share

Layout = Literal["canvas", "moodle", "gradescope", "folders", "files"]
LAYOUTS: Final[Sequence[Layout]] = get_args(Layout)
ALL_SCENARIOS: Final = "all"


@dataclass(slots=True, frozen=True)
class Choices:
    """What the instructor has chosen. None or an empty value means that they haven't.

    By default, all `scenarios` of a lesson count, and `problems` give the same percentage of the points as in homework.
    `unsigned` is the percentage of its points that work earns if it can't be verified. It has no default other than the
    rubric's. `joins` maps the number of a bundle of files to that of an earlier one of the same student, or to itself.
    For a puzzle, `typed_names` says by the ID of each `NameDoubt` whether its run counts, and `marks` are by run.
    """

    scenarios: Sequence[str] = ()
    problems: float | None = None
    unsigned: float | None = None
    layout: Layout | None = None
    joins: Mapping[int, int] = field(default_factory=dict)
    typed_names: Mapping[str, bool] = field(default_factory=dict)
    marks: Mapping[str, ExplanationMark] = field(default_factory=dict)

    @property
    def problem_percent(self) -> float:
        """The percentage of the points that generated problems give."""
        return HOMEWORK_WEIGHTS["problems"] if self.problems is None else self.problems

    def apply(self, assignments: Mapping[str, GradedLesson]) -> dict[str, GradedLesson]:
        """Return the assignments with the chosen scenarios and points. Raises RubricError for an unknown scenario."""
        if self.scenarios and list(self.scenarios) != [ALL_SCENARIOS]:
            assignments = _restrict(assignments, self.scenarios)
        return {
            lesson: with_problem_share(
                each if self.unsigned is None else each.with_unsigned(self.unsigned),
                self.problem_percent,
                len(challenges_for(each.scenarios)),
            )
            for lesson, each in assignments.items()
        }


def scenario_names(assignments: Mapping[str, GradedLesson]) -> list[str]:
    """Return the scenarios of all revisions, as LESSON/SCENARIO."""
    names = (
        f"{lesson}/{scenario.id}"
        for lesson, assignment in assignments.items()
        for revision in assignment.revisions
        for scenario in revision.scenarios
    )
    return list(dict.fromkeys(names))


def _restrict(assignments: Mapping[str, GradedLesson], scenarios: Collection[str]) -> dict[str, GradedLesson]:
    """Return the assignments with only some scenarios, each named as SCENARIO or LESSON/SCENARIO.

    A lesson without any of them is left out. Raises RubricError for an unknown name.
    """
    known = {name: name.rpartition("/") for name in scenario_names(assignments)}
    ids = [scenario for _, _, scenario in known.values()]
    if unknown := [name for name in scenarios if name not in known and name not in ids]:
        raise RubricError(f"{unknown[0]!r} is not one of {', '.join(ids)}")
    kept: dict[str, list[str]] = {}
    for name, (lesson, _, scenario) in known.items():
        if name in scenarios or scenario in scenarios:
            kept.setdefault(lesson, []).append(scenario)
    return {lesson: assignments[lesson].with_scenarios(each) for lesson, each in kept.items()}
