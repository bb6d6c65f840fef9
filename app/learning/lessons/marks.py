"""The per-branch state of a scenario's steps, goals and questions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from app.learning.lessons.answers import Answer
from app.learning.lessons.figures import TakenFigure
from app.learning.lessons.judging import Asked
from app.learning.lessons.questions.base import Question

Values = Mapping[str, str]

LEARNER: Final = "learner"
PRESENTER: Final = "presenter"
"""Who asked for a refused action: the learner, or the presenter whose run the learner has continued or followed."""
LAB: Final = "lab"
"""The author of the interventions in a step that the learner has skipped."""


@dataclass(slots=True, frozen=True)
class GoalMark:
    """The state of a goal on one branch.

    A goal can ask for an action that the cluster refuses. A refusal doesn't advance the run's position, so `met_at`
    can't tell whether the learner or a presenter caused it. `is_own_refusal` records that the learner did.
    """

    values: Values | None = None  # the goal's remembered values; None until it is active
    holding: int = 0  # how many of its parts are true
    met_at: int | None = None
    met_at_us: int | None = None
    lost_at: int | None = None
    missed_at: int | None = None
    missed_at_us: int | None = None
    missed_since: tuple[int, int] | None = None  # when it became unreachable, before the preceding goal was met
    is_own_refusal: bool = False
    is_skipped: bool = False  # whether the lab met it, in a step that the learner skipped

    def is_given(self, until: int) -> bool:
        """Return whether the goal was met in somebody else's part of the run, which ends at the position `until`."""
        return self.met_at is not None and (self.met_at < until or (self.met_at == until and not self.is_own_refusal))

    @property
    def met(self) -> bool:
        """Whether the goal has been met."""
        return self.met_at is not None

    def is_earned(self, given_until: int | None = None) -> bool:
        """Return whether the learner met the goal. Up to the position `given_until`, the run is a presenter's."""
        return self.met and not self.is_skipped and not self.is_given(-1 if given_until is None else given_until)

    @property
    def is_settled(self) -> bool:
        """Whether the result is final on this branch."""
        return self.met_at is not None or self.lost_at is not None


@dataclass(slots=True)
class Changes:
    """The changes caused by one observation. `questions` lists those that were opened or decided, in order.

    `asked_again` lists questions that were answered on another branch. Their texts may name different servers
    on this one. `disturbed` lists those that this branch can no longer decide. `figures` lists the steps whose figures
    were taken.
    """

    goals: bool = False
    questions: list[Question] = field(default_factory=list)
    began: list[int] = field(default_factory=list)
    asked_again: list[Question] = field(default_factory=list)
    disturbed: list[Question] = field(default_factory=list)
    figures: list[int] = field(default_factory=list)

    def __bool__(self) -> bool:
        return self.goals or bool(self.questions or self.began or self.disturbed or self.figures)


@dataclass(slots=True)
class BranchMarks:
    """The state of a branch: its current step, remembered values, goals and asked questions.

    `answers` has those that count on this branch only: its designs, and the questions that it has skipped.
    `disturbed` has the questions with a fixed answer that the branch has contradicted. `began_us` is the time at which
    the current step began. `figures` has those that were taken, by step, and `awaited` the completed steps whose
    figures are still to come. A branch earns no more from the position `void_at`, where it has left a fixed run, or in
    another scenario has put a client on one side of a partition.
    """

    step: int
    values: list[Values | None]
    goals: list[GoalMark]
    asked: dict[str, Asked]
    answers: dict[str, Answer]
    disturbed: frozenset[str] = frozenset()
    began_us: int = 0
    figures: Mapping[int, TakenFigure] = field(default_factory=dict)
    awaited: tuple[int, ...] = ()
    void_at: int | None = None

    def copy(self) -> BranchMarks:
        asked, answers = dict(self.asked), dict(self.answers)
        return replace(self, values=self.values[:], goals=self.goals[:], asked=asked, answers=answers)
