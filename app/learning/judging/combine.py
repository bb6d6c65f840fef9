"""Combines a student's traces of one scenario, per goal and per answer.

Each goal counts from the trace in which it scores highest. For a question, the first answer counts even if the student
restarted the scenario, because an answer given after seeing the outcome is not a prediction.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final, Generic, TypeVar

from app.learning.judging.results import AnswerResult, GoalResult, Result
from app.learning.judging.rubric import Rubric
from app.learning.lessons.model import Goal, Scenario
from app.learning.lessons.questions.base import Question

PARTICIPATION: Final = "participation"
"""The ID of the pseudo-goal that awards participation points."""
OPEN: Final = ("not_asked", "not_answered", "skipped", "undecided")
"""The states of an answer whose outcome the student did not see, from least to most informative."""
Item = TypeVar("Item", GoalResult, AnswerResult)


@dataclass(slots=True, frozen=True)
class Combined:
    """A student's combined result for one scenario.

    `result` has the goals and answers that count, from any trace. `main` is the highest-scoring trace, and `used` lists
    all traces that contribute. `points` is the score after penalties.
    """

    result: Result
    main: Result
    used: tuple[Result, ...]
    points: float


@dataclass(slots=True, frozen=True)
class _Found(Generic[Item]):
    """A goal or answer, its trace, and the fraction of its points left after penalties."""

    item: Item
    trace: Result
    kept: float

    @property
    def points(self) -> float:
        return self.item.earned * self.kept


def combine(scenario: Scenario, results: Sequence[Result], rubric: Rubric) -> Combined | None:
    """Combine the verified traces of a scenario. Return None if it has no traces.

    If none is verified, return the one that would have scored highest, with zero points.
    """
    found = _traces_of(scenario, results)
    if not found:
        return None
    if any(each.puzzle is not None for each in found):
        # An explanation belongs to its run, so only one run counts.
        best = max(found, key=_rank_puzzle_run)
        return Combined(best, best, (best,), best.score)

    def worth(result: Result) -> tuple[bool, float, int]:
        return result.verified, result.would_score * _kept(result, rubric), -result.created

    main = max(found, key=worth)
    verified = [result for result in found if result.verified]
    if not verified:
        return Combined(main, main, (main,), 0)
    # The main trace comes first so that it wins ties.
    traces = [main, *(result for result in verified if result is not main)]
    goals = [_best_goal(goal, traces, rubric) for goal in scenario.goals]
    if rubric.participation:
        goals.append(_participation(traces, rubric))
    answers = [_first_answer(question, traces, rubric) for question in scenario.questions]
    counted: list[_Found[GoalResult] | _Found[AnswerResult]] = [*goals, *answers]
    result = replace(
        main,
        goals=tuple(_from(each, main) for each in goals),
        answers=tuple(_from(each, main) for each in answers),
    )
    sources = {id(each.trace) for each in counted if each.item.earned}
    if scenario.is_round:
        # The attack earns no points, but is part of the work.
        sources |= {id(each.trace) for each in goals if each.item.met}
    used = tuple(trace for trace in traces if trace is main or id(trace) in sources)
    return Combined(result, main, used, sum(each.points for each in counted))


def _rank_puzzle_run(result: Result) -> tuple[bool, bool, int, int, str]:
    """Rank a run by its goal, then by its number of notes, and then by its time."""
    work = result.puzzle
    is_solved, notes = (work.solved_at is not None, len(work.notes)) if work is not None else (False, 0)
    return result.verified, is_solved, notes, result.created, result.file_digest


def _traces_of(scenario: Scenario, results: Sequence[Result]) -> list[Result]:
    """Return the traces of one version of a scenario.

    A scenario that has moved to another edition of the rules is still the same task if its goals and questions have
    the same IDs and points. So work on it from before and after an upgrade adds up.
    """
    found = [each for each in results if each.scenario == scenario.id and each.status != "not_graded"]
    own = next((each for each in found if each.fingerprint and each.fingerprint == scenario.fingerprint), None)
    return [
        each
        for each in found
        if each.fingerprint in ("", scenario.fingerprint)
        or (own is not None and each.edition != own.edition and _points_by_id(each) == _points_by_id(own))
    ]


def _points_by_id(trace: Result) -> tuple[dict[str, float], dict[str, float]]:
    return {each.id: each.worth for each in trace.goals}, {each.id: each.worth for each in trace.answers}


def _kept(trace: Result, rubric: Rubric) -> float:
    """Return the fraction of a trace's points left after the penalties for late and unsigned work."""
    return rubric.kept(trace.created) * (rubric.kept_unsigned if trace.status == "not_signed" else 1)


def _from(found: _Found[Item], main: Result) -> Item:
    return found.item if found.trace is main else replace(found.item, elsewhere=True)


# Goals.


def _best_goal(goal: Goal, traces: Sequence[Result], rubric: Rubric) -> _Found[GoalResult]:
    return max(_goals(goal.id, traces, rubric), key=_by_goal)


def _by_goal(found: _Found[GoalResult]) -> tuple[float, bool, bool, bool, float, bool]:
    goal = found.item
    holding, parts = goal.parts
    return (
        found.points,
        goal.met and not goal.given,
        goal.met,
        goal.position is not None,
        holding / parts if parts else 0,
        goal.skipped,
    )


def _goals(goal: str, traces: Sequence[Result], rubric: Rubric) -> Iterator[_Found[GoalResult]]:
    for trace in traces:
        yield from (_Found(each, trace, _kept(trace, rubric)) for each in trace.goals if each.id == goal)


def _participation(traces: Sequence[Result], rubric: Rubric) -> _Found[GoalResult]:
    """Return the participation goal, which is met by any action or answer."""
    active = [trace for trace in traces if trace.acts or any(answer.choice for answer in trace.answers)]
    trace = max(active or traces, key=lambda each: _kept(each, rubric))
    says = "Acted on the cluster or answered a question." if active else ""
    item = GoalResult(PARTICIPATION, "Participation", rubric.participation, bool(active), required=False, says=says)
    return _Found(item, trace, _kept(trace, rubric))


# Answers.


def _first_answer(question: Question, traces: Sequence[Result], rubric: Rubric) -> _Found[AnswerResult]:
    """Return the answer that counts: by default, the first one whose outcome the student saw."""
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
    # Design questions may be retried, since students are meant to learn from a failed design.
    if rubric.answers == "best" or question.is_per_branch:
        return max(seen, key=lambda each: each.points)
    first = _first(seen)
    # If several traces have the same result, use the one with the smallest late penalty.
    best = max((each for each in seen if each.item.state == first.item.state), key=lambda each: each.points)
    answer = best if best.points > first.points else first
    changed = any(each.item.state != first.item.state for each in seen)
    return replace(answer, item=replace(answer.item, repeated=changed))


def _first(seen: Sequence[_Found[AnswerResult]]) -> _Found[AnswerResult]:
    """Return the earliest answer. If the order is unknown, return the highest-scoring candidate."""
    times = [each.item.answered_s for each in seen if each.item.answered_s is not None]
    candidates = [each for each in seen if each.item.answered_s in (None, min(times, default=None))]
    return max(candidates, key=lambda each: each.points)
