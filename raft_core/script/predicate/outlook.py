"""Conditions about what a run can still do."""

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from raft_core.analysis.stalls.graded import try_stuck_while_idle
from raft_core.analysis.stalls.trial import try_stalled
from raft_core.role import NEVER
from raft_core.script.predicate.view import View
from raft_core.sim.world import World

TRIALS: Final[Mapping[str, Callable[[World], Iterator[bool]]]] = {
    "stalled": try_stalled,
    "stuck": try_stalled,
    "stuck_while_idle": try_stuck_while_idle,
}
"""The names that need a trial. Each holds if its trial yields only true values."""


def is_idle(world: World) -> bool:
    """Return whether nothing more happens without an intervention, which requires manual timers."""
    # `next_us` drops stale timers, and the world must not change.
    return world.copy().next_us() == NEVER


def holds_in_trial(view: View, name: str) -> bool:
    """Run the trial of a name, unless the view has its result."""
    if name not in view.trials:
        view.trials[name] = all(TRIALS[name](view.world))
    return view.trials[name]
