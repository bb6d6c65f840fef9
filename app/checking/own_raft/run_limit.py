"""The end of a failed run that is repeated for its report. A stuck cluster may exchange messages without end."""

from __future__ import annotations

from typing import Final

from app.checking.own_raft.cause import find_suspects
from raft_core.node import Node
from raft_core.programs.exchange import Deviation
from raft_core.programs.moment import ProgramState
from raft_core.programs.reference import Reference
from raft_core.programs.timer_units import TOO_SHORT
from raft_core.sim.server import Server
from raft_core.sim.world import World

ANSWERS_PER_LOOK: Final = 1_500
"""The number of answers between two looks at a run, and so the least that its log has after the cause."""
RUNAWAY_LOOKS: Final = 4
RUNAWAY_US: Final = 600_000
"""A run with that many looks in so little simulated time only repeats itself. Correct programs are far slower."""


class RunLimitError(Exception):
    """Raised when more of a run would add nothing to its report."""


class RunLimit:
    """An observer that ends a run once its cause is old, or once it has run away without one."""

    def __init__(self, reference: Reference) -> None:
        self._reference = reference
        self._count = 0
        self._suspects: list[Deviation] = []
        self._looks_us: list[int] = []

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Count an answer. Raises RunLimitError."""
        self._count += 1
        if self._count % ANSWERS_PER_LOOK:
            return
        earlier, self._suspects = self._suspects, find_suspects(self._reference, None)[:1]
        looks = self._looks_us
        has_run_away = len(looks) >= RUNAWAY_LOOKS and world.time_us - looks[-RUNAWAY_LOOKS] < RUNAWAY_US
        if has_run_away or (earlier and earlier == self._suspects):
            raise RunLimitError
        looks.append(world.time_us)


class ShortTimerLimit:
    """An observer that ends a run once a timer is known to be in the wrong unit. The flood would take many seconds."""

    def __init__(self, reference: Reference) -> None:
        self._reference = reference

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Raise RunLimitError if the reference's latest deviation is such a timer."""
        if any(each.kind == TOO_SHORT for each in self._reference.deviations[-1:]):
            raise RunLimitError
