"""Combining the traces that one student has of one scenario, goal by goal and answer by answer.

A goal counts where it brings the most. Of the answers to a question the first one counts, even if the student started
the scenario over: after seeing the outcome, it is no prediction any more.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final, Generic, TypeVar

from app.grading.results import AnswerResult, GoalResult, Result
from app.grading.rubric import Rubric
from app.lessons.model import Goal, Scenario
from app.lessons.question import Design, Question

PARTICIPATION: Final = "participation"
"""The id of what a student gets for taking part."""
OPEN: Final = ("not_asked", "not_answered", "skipped", "undecided")
"""States of an answer whose outcome the student did not see, from what says least to what says most."""
Item = TypeVar("Item", GoalResult, AnswerResult)


@dataclass(slots=True, frozen=True)
class Combined:
    """What a student has in one scenario.

    `result` holds the goals and answers that count, whichever trace they are from. `main` is the trace that brings the
    most; `used` are all traces from which something counts. `points` are what lateness leaves of it.
    """

    result: Result
    main: Result
    used: tuple[Result, ...]
    points: float


@dataclass(slots=True, frozen=True)
class _Found(Generic[Item]):
    """A goal or an answer in one of the traces, and the part of its points that counts."""

    item: Item
    trace: Result
    kept: float

    @property
    def points(self) -> float:
        return self.item.earned * self.kept


def combine(scenario: Scenario, results: Sequence[Result], rubric: Rubric) -> Combined | None:
    """Combine the verified traces of a scenario; None if there is no trace of it.

    If no trace is verified, the result is the one that would have scored most. It is shown, and counts nothing.
    """
    found = [
        result
        for result in results
        if result.scenario == scenario.id
        and result.status != "not_graded"
        and result.fingerprint in ("", scenario.fingerprint)
    ]
    if not found:
        return None

    def worth(result: Result) -> tuple[bool, float, int]:
        return result.verified, result.would_score * _kept(result, rubric), -result.created

    main = max(found, key=worth)
    verified = [result for result in found if result.verified]
    if not verified:
        return Combined(main, main, (main,), 0)
    # The main trace comes first: among equals it is the one that counts.
    traces = [main, *(result for result in verified if result is not main)]
    goals = [_best_goal(goal, traces, rubric) for goal in scenario.goals]
    if rubric.participation:
        goals.append(_took_part(traces, rubric))
    answers = [_first_answer(question, traces, rubric) for question in scenario.questions]
    counted: list[_Found[GoalResult] | _Found[AnswerResult]] = [*goals, *answers]
    result = replace(
        main,
        goals=tuple(_from(each, main) for each in goals),
        answers=tuple(_from(each, main) for each in answers),
    )
    sources = {id(each.trace) for each in counted if each.item.earned}
    used = tuple(trace for trace in traces if trace is main or id(trace) in sources)
    return Combined(result, main, used, sum(each.points for each in counted))


def _kept(trace: Result, rubric: Rubric) -> float:
    """The part of the points of a trace that counts, from 0 to 1."""
    return rubric.kept(trace.created) * (rubric.kept_unsigned if trace.status == "not_signed" else 1)


def _from(found: _Found[Item], main: Result) -> Item:
    return found.item if found.trace is main else replace(found.item, elsewhere=True)


# Goals.


def _best_goal(goal: Goal, traces: Sequence[Result], rubric: Rubric) -> _Found[GoalResult]:
    return max(_goals(goal.id, traces, rubric), key=_by_goal)


def _by_goal(found: _Found[GoalResult]) -> tuple[float, bool, bool, float]:
    goal = found.item
    holding, parts = goal.parts
    return found.points, goal.met and not goal.given, goal.met, holding / parts if parts else 0


def _goals(goal: str, traces: Sequence[Result], rubric: Rubric) -> Iterator[_Found[GoalResult]]:
    for trace in traces:
        yield from (_Found(each, trace, _kept(trace, rubric)) for each in trace.goals if each.id == goal)


def _took_part(traces: Sequence[Result], rubric: Rubric) -> _Found[GoalResult]:
    """The points for taking part, which are a goal like any other: met by acting or answering."""
    active = [trace for trace in traces if trace.acts or any(answer.choice for answer in trace.answers)]
    trace = max(active or traces, key=lambda each: _kept(each, rubric))
    says = "Acted on the cluster or answered a question." if active else ""
    item = GoalResult(PARTICIPATION, "Participation", rubric.participation, bool(active), required=False, says=says)
    return _Found(item, trace, _kept(trace, rubric))


# Answers.


def _first_answer(question: Question, traces: Sequence[Result], rubric: Rubric) -> _Found[AnswerResult]:
    """The answer that counts: the first one whose outcome the student saw."""
    found = [
        _Found(answer, trace, _kept(trace, rubric))
        for trace in traces
        for answer in trace.answers
        if answer.id == question.id
    ]
    seen = [each for each in found if each.item.outcome_seen]
    # In an unsigned run the time of an answer is unknown, so the answer counts only if there is no other.
    seen = [each for each in seen if each.trace.status != "not_signed"] or seen
    if not seen:
        return max(found, key=lambda each: OPEN.index(each.item.state))
    # A design may be tried again: what was learnt from the last one is what the next one shows.
    if rubric.answers == "best" or isinstance(question, Design):
        return max(seen, key=lambda each: each.points)
    first = _first(seen)
    # The same answer may be in several traces; then the one that was handed in first decides how late it is.
    best = max((each for each in seen if each.item.state == first.item.state), key=lambda each: each.points)
    answer = best if best.points > first.points else first
    changed = any(each.item.state != first.item.state for each in seen)
    return replace(answer, item=replace(answer.item, repeated=changed))


def _first(seen: Sequence[_Found[AnswerResult]]) -> _Found[AnswerResult]:
    """The earliest answer, or, if that is unknown, the one that is worth most."""
    times = [each.item.answered_s for each in seen if each.item.answered_s is not None]
    candidates = [each for each in seen if each.item.answered_s in (None, min(times, default=None))]
    return max(candidates, key=lambda each: each.points)
