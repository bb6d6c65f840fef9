"""The interface between a referee and a goal."""

from abc import ABC, abstractmethod
from collections.abc import Iterator
from typing import TypeVar

from raft_core.check import Checks
from raft_core.sim.step import Step
from raft_core.sim.world import World

E = TypeVar("E")


class GoalWatch(ABC):
    """The judge of one goal in one run. It must see every position from 0, and keeps no world."""

    missing = ""
    """The sentence about the latest near miss. The referee clears it after reading it."""

    @abstractmethod
    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        """Return whether the goal is reached at the next position. `step` is None at position 0."""


def events_of(step: Step | None, kind: type[E]) -> Iterator[E]:
    """Yield a step's events of one type."""
    for event in step.events if step is not None else ():
        if isinstance(event, kind):
            yield event
