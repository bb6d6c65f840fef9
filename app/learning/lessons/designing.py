"""Applies the answer to a design question: the chosen changes, then the fault that tests them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from app.learning.lessons.conditions import filled
from app.learning.lessons.questions.base import Question
from raft_core.script import RunFor, parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

WHO: Final = "lesson"
"""The actor that the trace records for a design's interventions."""

Plan = list[tuple[int, Intervention]]


def apply_design(
    session: Session, branch: Branch, design: Question, values: Mapping[str, str], choice: str | None
) -> Iterator[Step]:
    """Schedule a design and its fault, and yield the immediate steps. A skipped design schedules only the fault."""
    session.plan(branch, plan_of(design, values, choice, branch.now_us), WHO)
    yield from session.catch_up(branch)


def plan_of(design: Question, values: Mapping[str, str], choice: str | None, now_us: int) -> Plan:
    """Return the timed interventions of the chosen design, followed by those of the fault."""
    return list(_timed(design.script(choice), values, now_us))


def rest_of(plan: Plan, done: Sequence[str]) -> Plan:
    """Return the rest of a plan after the directives in `done`. Directives missing in between were rejected."""
    left = plan
    for line in done:
        at = next((place for place, (_, action) in enumerate(left) if action.directive == line), None)
        left = left[at + 1 :] if at is not None else left
    return left


def _timed(lines: Sequence[str], values: Mapping[str, str], now_us: int) -> Iterator[tuple[int, Intervention]]:
    for line in lines:
        action = parse_directive(filled(line, values))
        if isinstance(action, RunFor):
            now_us += action.duration_us
        elif isinstance(action, Intervention):
            yield now_us, action
