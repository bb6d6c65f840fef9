"""Exercises: the graded units of an assignment, each a series of generated problems of one type and level."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.practice import TYPES, ProblemKey

MAX_TRIES: Final = 200
"""The maximum number of problems in an exercise that is graded by mastery. It bounds what one student can store."""
MIN_STREAK_AT_LEVEL_1: Final = 6
"""The correct answers that graded mastery needs at level 1, whose problems often have only a few plausible answers."""
LONG_TYPES: Final = ("puzzle", "be-the-server", "change-members")
"""Types whose problems take minutes and cannot be guessed, so that one correct answer is enough."""
SPARE_TRIES: Final = 1
"""One slip costs nothing. A second spare problem would mostly help students who guess."""


def keep_all(at_s: int) -> float:
    """Return the fraction of its points that an answer keeps without a late penalty."""
    return 1


@dataclass(frozen=True, slots=True)
class AttemptOutcome:
    """The part of an attempt that grades and summaries need. `parts` is the number of parts that were answered."""

    key: ProblemKey
    finished: bool
    correct: bool
    at_s: int
    misconception: str | None = None
    parts: int = 1


@dataclass(frozen=True, slots=True)
class Exercise:
    """A series of at most `tries` problems, which ends once `needed` of them are answered correctly.

    The points grow with the square of the correct answers: one of two earns a quarter, because one may be luck. With a
    `window`, the exercise is graded by mastery instead: the correct answers must be among that many consecutive
    problems, and there is no partial credit. An assignment saves its exercises, so that a later change of a default
    never changes a grade.
    """

    id: str
    type: str
    level: int
    needed: int = 1
    tries: int = 1
    window: int = 0
    topic: str = ""
    scenario: str = ""

    @classmethod
    def for_scenario(cls, scenario: str, role: str, type_name: str, level: int, topic: str = "") -> Exercise:
        """Create an exercise that follows a scenario, with the rule of homework."""
        needed = 1 if type_name in LONG_TYPES else 2
        return cls(f"{scenario}.{role}", type_name, level, needed, needed + SPARE_TRIES, 0, topic, scenario)

    @classmethod
    def for_mastery(cls, type_name: str, level: int) -> Exercise:
        """Create an exercise that follows the level's rule for mastery."""
        rule = TYPES[type_name].levels[level - 1]
        needed = max(rule.needed, MIN_STREAK_AT_LEVEL_1) if level == 1 else rule.needed
        return cls(f"{type_name}-{level}", type_name, level, needed, MAX_TRIES, needed + rule.window - rule.needed)

    @property
    def title(self) -> str:
        """The title of the problem type, or its name if the type no longer exists."""
        return TYPES[self.type].title if self.type in TYPES else self.type

    def alone(self, outcomes: Sequence[AttemptOutcome]) -> Exercise:
        """Return the exercise for a student without homework, for whom a right first answer is enough."""
        return replace(self, needed=1, tries=1) if outcomes and outcomes[0].correct else self

    def credits(self, outcomes: Sequence[AttemptOutcome]) -> list[tuple[float, int]]:
        """Return the fractions of the points that were earned, each with the time at which it was earned."""
        if not self.window:
            times = [each.at_s for each in outcomes if each.correct][: self.needed]
            return [((count**2 - (count - 1) ** 2) / self.needed**2, at) for count, at in enumerate(times, 1)]
        for end, outcome in enumerate(outcomes, 1):
            if sum(each.correct for each in outcomes[max(0, end - self.window) : end]) >= self.needed:
                return [(1.0, outcome.at_s)]
        return []

    def share(self, outcomes: Sequence[AttemptOutcome], kept: Callable[[int], float] = keep_all) -> float:
        """Return the fraction of the points that was earned. `kept` returns what is left of an answer at its time."""
        return sum(part * kept(at) for part, at in self.credits(outcomes))

    def is_complete(self, outcomes: Sequence[AttemptOutcome]) -> bool:
        """Return whether all the points were earned."""
        return len(self.credits(outcomes)) == (1 if self.window else self.needed)

    def next_number(self, outcomes: Sequence[AttemptOutcome]) -> int | None:
        """Return the number of the problem to work on, counted from 1, or None if the exercise is over."""
        finished = sum(each.finished for each in outcomes)
        return None if finished >= self.tries or self.is_complete(outcomes) else finished + 1
