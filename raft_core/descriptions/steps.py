"""The choice of what to say about a step that has several events."""

from raft_core.descriptions.table import WEIGHT
from raft_core.event import Event


def main_event(events: list[Event]) -> Event | None:
    """Return the most significant event, or None if no event is suitable for a headline."""
    told = [event for event in events if type(event) in WEIGHT]
    return min(told, key=lambda event: WEIGHT[type(event)], default=None)
