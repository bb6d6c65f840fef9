"""Finds the steps at which a figure opens, and at which its rule decides how the run continues."""

from __future__ import annotations

from app.learning.handbook.model import Ending, RuleRun
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.trace.digest import digest_step


def opening_position(ending: Ending) -> int:
    """Return the position at which a figure opens, which is after all steps up to its time."""
    if not ending.opens_us:
        return 0
    return sum(step.time_us <= ending.opens_us for step in run_silently(parse(ending.script)).branch.steps[:])


def deciding_position(pair: RuleRun) -> int:
    """Return the position of the first step that differs between the runs with and without the rule."""
    kept, broken = (
        run_silently(parse(ending.script)).branch.steps[:] for ending in (pair.with_rule, pair.without_rule)
    )
    for one, other in zip(kept, broken, strict=False):
        if one.time_us >= pair.from_us and digest_step(one) != digest_step(other):
            return one.position
    raise ValueError(f"the rule decides nothing in {pair.id}")
