"""`design`: which configuration survives this fault?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import TYPE_CHECKING, ClassVar

from app.learning.lessons.conditions import filled
from app.learning.lessons.error import LessonError
from app.learning.lessons.judging import Asked, Judge, RunPoint
from app.learning.lessons.questions.options import (
    MAX_OPTIONS,
    MultipleChoice,
    parse_option,
    require_explanations,
)
from raft_core.script import RunFor, parse_directive

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

STANDS, FALLS = "stands", "falls"
"""The possible outcomes of a design question."""


@dataclass(slots=True, frozen=True)
class Design(MultipleChoice):
    """A question in which the learner chooses a configuration, which is then tested by the fault `then`.

    The design succeeds when `stands` holds after the fault. It fails if `falls` holds first, or if it has not succeeded
    `within_us` after the fault. Each branch has its own design, so the learner can rewind and try another.
    """

    then: tuple[str, ...]
    stands: str
    falls: str | None
    within_us: int | None

    kind = "design"
    own_fields: ClassVar[tuple[str, ...]] = ("then", "stands", "falls", "within", "ordered")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {"option": ("do", "because", "instead")}
    is_per_branch = True

    @classmethod
    def parse(cls, source: QuestionSource) -> Design:
        options, answers = tuple(map(parse_option, source.inner("option", MAX_OPTIONS))), source.words("answer")
        require_explanations(source, options, answers)
        if "falls" not in source and "within" not in source:
            legal = "falls: PREDICATE, within: TIME, or both"
            raise LessonError(source.block.place, "a design that cannot fall", legal)
        return cls(
            **source.common,
            answer=",".join(answers),
            options=options,
            then=source.scope.directives(source.required("then")),
            stands=source.predicate("stands"),
            falls=source.predicate("falls") if "falls" in source else None,
            within_us=source.duration("within") if "within" in source else None,
        )

    @property
    def right_choice(self) -> str:
        """The first of the designs that succeed."""
        return self.right_options[0]

    def is_right(self, choice: str, came_true: str) -> bool:
        return came_true == STANDS

    def is_expected(self, choice: str | None, came_true: str) -> bool:
        return choice is None or (came_true == STANDS) == (choice in self.right_options)

    def script(self, choice: str | None) -> tuple[str, ...]:
        """Return the chosen changes and then the fault. A skipped design has only the fault."""
        return (*self.option(choice).do, *self.then) if choice is not None else self.then

    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        falls = self.falls is not None and judge.holds(self.falls, asked.values, moment.view)
        return [FALLS] if falls else []

    def decide(self, judge: Judge, asked: Asked, moment: RunPoint) -> str | None:
        if moment.position <= asked.position:
            return None
        if self.showing(judge, asked, moment):
            return FALLS
        fault_us = asked.time_us + _length_us(tuple(filled(line, asked.values) for line in self.then))
        if moment.time_us > fault_us and judge.holds(self.stands, asked.values, moment.view):
            return STANDS
        late = self.within_us is not None and moment.time_us > fault_us + self.within_us
        return FALLS if late else None

    def deciding_condition(self, came_true: str) -> str | None:
        return self.stands if came_true == STANDS else self.falls

    def is_decided_by_clock(self, came_true: str) -> bool:
        return came_true == FALLS and self.falls is None

    def because(self, choice: str | None, came_true: str) -> str:
        """Return the chosen option's explanation if the design succeeded, or else an empty string."""
        return self.option(choice).because if choice is not None and came_true == STANDS else ""

    def describe(self, choice: str) -> str:
        return {STANDS: "It stood", FALLS: "It fell", **dict(self.labels())}.get(choice, choice)

    def check_asked(self, showing: Sequence[str]) -> str:
        return "its falls is already true when it is asked"

    def summarize(self, came_true: str) -> str:
        return f"{self.answer} {came_true}, every other design {FALLS}"


@lru_cache(maxsize=256)
def _length_us(lines: tuple[str, ...]) -> int:
    return sum(action.duration_us for action in map(parse_directive, lines) if isinstance(action, RunFor))
