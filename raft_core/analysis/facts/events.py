"""Searches among the events of a step."""

from typing import TypeVar

from raft_core.event import Event
from raft_core.ids import NOBODY, ServerId
from raft_core.sim.step import Step

E = TypeVar("E", bound=Event)


def find_event(step: Step, kind: type[E], server: ServerId = NOBODY) -> E | None:
    """Return a step's first event of a type, optionally only one of a given server."""
    events = (event for event in step.events if isinstance(event, kind))
    return next((event for event in events if server in (NOBODY, getattr(event, "server", NOBODY))), None)
