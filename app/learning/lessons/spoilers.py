"""Removal of the texts that would give away the outcome of an open question.

A student can read a report or an offline page of unfinished work, and then go on to answer the remaining questions.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from html import escape

from app.learning.lessons.model import Guided, Scenario, Step
from raft_core.phrase import Text, Texts


class Withheld(Texts):
    """The replacements for texts that are withheld."""

    goal = Text("A goal in step {step}")
    question = Text("The question in step {step}")
    step = Text("This run hasn't reached this step. Its text is left out, because it could give away an answer.")


@dataclass(slots=True, frozen=True)
class Spoilers:
    """The indices of the steps whose goals and conclusions are `withheld`.

    Those that are `unreached` must not be shown at all.
    """

    withheld: frozenset[int] = frozenset()
    unreached: frozenset[int] = frozenset()

    @classmethod
    def find(cls, scenario: Scenario, decided: Collection[str], reached: int) -> Spoilers:
        """Return the spoilers for a learner who knows the `decided` outcomes, and has begun the step `reached`."""
        # A design can be tried again, so its outcome is no secret.
        asking = {each.step for each in scenario.questions if each.id not in decided and not each.is_per_branch}
        first = min(asking, default=len(scenario.steps))
        unreached = frozenset(range(max(first, reached + 1), len(scenario.steps)))
        return cls(unreached | asking, unreached)

    def remove(self, scenario: Scenario, met: Collection[str], translate: Callable[[str], str]) -> Scenario:
        """Return the scenario without these texts. The goals that are `met` keep their titles."""

        def without_spoilers(at: int, step: Step) -> Step:
            if at not in self.withheld:
                return step
            title = translate(Withheld.goal(at + 1))
            goals = tuple(goal if goal.id in met else replace(goal, title=title) for goal in step.goals)
            step = replace(step, goals=goals, reveal="")
            if at not in self.unreached:
                return step
            return replace(step, html=f"<p>{escape(translate(Withheld.step()))}</p>", hints=(), task=Guided())

        return replace(scenario, steps=tuple(without_spoilers(*each) for each in enumerate(scenario.steps)))
