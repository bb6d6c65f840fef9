"""`predict`: which of several things will happen?"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, ClassVar

from app.learning.lessons.conditions import filled
from app.learning.lessons.error import LessonError, ScriptError
from app.learning.lessons.judging import Asked, Judge, RunPoint
from app.learning.lessons.questions.base import Question, SolutionOutcome
from app.learning.lessons.questions.options import (
    MAX_OPTIONS,
    MultipleChoice,
    Option,
    parse_option,
    require_explanations,
)
from raft_core.script import parse_directive

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import QuestionSource

OTHERWISE, NEVER = "otherwise", "never"
"""The conditions of a timed prediction's option that is correct if no other is, and of one that is never correct."""


@dataclass(slots=True, frozen=True)
class Prediction(MultipleChoice):
    """A multiple-choice prediction. The first option whose predicate holds is correct.

    With `wait_us` it is timed: it is decided no sooner than this long after the learner has done the interventions in
    `awaited`, or without any, after it was asked.
    """

    awaited: tuple[str, ...] = ()
    wait_us: int | None = None

    kind = "predict"
    own_fields = ("after", "wait", "ordered")
    inner_fields: ClassVar[Mapping[str, tuple[str, ...]]] = {"option": ("when", "because", "instead")}

    @classmethod
    def parse(cls, source: QuestionSource) -> Prediction:
        options = tuple(map(_parse_option, source.inner("option", MAX_OPTIONS)))
        answer = source.required("answer").value
        require_explanations(source, options, [answer])
        conditions = [option.when for option in options]
        if conditions.count(OTHERWISE) > 1:
            raise LessonError(source.block.place, f"several options with when: {OTHERWISE}", "at most one")
        is_timed = "wait" in source or "after" in source or OTHERWISE in conditions or NEVER in conditions
        awaited, wait_us = source.directives("after"), source.duration("wait") if is_timed else None
        return cls(**source.common, answer=answer, options=options, awaited=awaited, wait_us=wait_us)

    @property
    def delays_next_step(self) -> bool:
        return self.wait_us is not None

    def watch(self, judge: Judge, asked: Asked, moment: RunPoint) -> Asked:
        if self.wait_us is None or asked.due_us is not None:
            return asked
        return _start_wait(self.awaited, self.wait_us, asked, moment)

    def showing(self, judge: Judge, asked: Asked, moment: RunPoint) -> list[str]:
        if self.wait_us is not None and (asked.due_us is None or moment.time_us < asked.due_us):
            return []
        showing = [option.id for option in self.options if judge.holds(option.when, asked.values, moment.view)]
        return showing or [option.id for option in self.options if option.when == OTHERWISE]

    def deciding_condition(self, came_true: str) -> str:
        return self.option(came_true).when

    def is_decided_by_clock(self, came_true: str) -> bool:
        return self.wait_us is not None

    def because(self, choice: str | None, came_true: str) -> str:
        return self.option(came_true).because

    def check_asked(self, showing: Sequence[str]) -> str:
        if showing[0] == self.answer:
            return Question.check_asked(self, showing)
        return (
            f"option {', '.join(showing)} is already true when it is asked, so students who answer {self.answer} will "
            f"be marked wrong; give that option when: {OTHERWISE}, and the question a wait:"
        )

    def check_decided(self, decision: SolutionOutcome) -> str:
        if len(decision.showing) > 1:
            return f"options {' and '.join(decision.showing)} come true at the same moment, event {decision.position}"
        return Question.check_decided(self, decision)


def _parse_option(source: QuestionSource) -> Option:
    option, when = parse_option(source), source.required("when").value
    return replace(option, when=when if when in (OTHERWISE, NEVER) else source.predicate("when"))


def _start_wait(after: tuple[str, ...], wait_us: int, asked: Asked, moment: RunPoint) -> Asked:
    """Record an awaited intervention, and set the due time once there are no more to wait for."""
    if not after:
        return replace(asked, due_us=asked.time_us + wait_us)
    done = moment.step.cause.intervention if moment.step is not None else None
    # A refused action is observed at the position of the step before it, which must not count twice.
    if done is None or moment.position <= (asked.seen[-1][1] if asked.seen else asked.position):
        return asked
    try:
        if done.directive != parse_directive(filled(after[len(asked.seen)], asked.values)).directive:
            return asked
    except ScriptError:
        return asked
    seen = (*asked.seen, (done.directive, moment.position))
    return replace(asked, seen=seen, due_us=moment.time_us + wait_us if len(seen) == len(after) else None)
