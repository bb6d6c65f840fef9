"""Finds the step at which a rule decides how a run continues."""

from __future__ import annotations

from app.learning.handbook.model import Run
from raft_core.script import parse, run
from raft_core.sim.step import Step
from raft_core.trace.digest import Digest


def deciding_position(pair: Run) -> int:
    """Return the position of the first step that differs between the runs with and without the rule."""
    kept, broken = (run(parse(ending.script)).branch.steps[:] for ending in (pair.with_rule, pair.without_rule))
    for one, other in zip(kept, broken, strict=False):
        if one.time_us >= pair.from_us and _digest(one) != _digest(other):
            return one.position
    raise ValueError(f"the rule decides nothing in {pair.id}")


def _digest(step: Step) -> str:
    digest = Digest()
    digest.update(step)
    return digest.hexdigest()
