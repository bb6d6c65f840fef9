"""Formatting of event fields for sentences, such as server names and index ranges."""

from collections.abc import Callable
from typing import Any, Final

from raft_core.configuration import Configuration
from raft_core.descriptions.texts import Events
from raft_core.event import Event
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.machine import describe_request, parse_words
from raft_core.messages import AppendEntries, Message
from raft_core.phrase import Value, span
from raft_core.units import told_duration

SERVERS: Final = frozenset({"server", "candidate", "voter", "leader", "follower"})
"""The event fields that contain a server ID."""


def is_heartbeat(message: Message) -> bool:
    """Return whether a message is an AppendEntries without entries."""
    return isinstance(message, AppendEntries) and not message.entries


def message_name(message: Message) -> str:
    """Return the message's type name, or "heartbeat" for an empty AppendEntries."""
    return Events.heartbeat() if is_heartbeat(message) else message.type_name


def opening(message: Message) -> str:
    """Return the message's name for use at the start of a sentence."""
    return Events.a_heartbeat() if is_heartbeat(message) else message.type_name


def entries_of(event: Any) -> tuple[int, int]:  # noqa: ANN401 - events have no common base class
    """Return the first and last log index that an event refers to."""
    return (event.old + 1, event.new) if hasattr(event, "old") else (event.first_index, event.last_index)


def brief_span(first: int, last: int) -> str:
    """Format an index range compactly, as "4" or "4..6"."""
    return str(first) if first == last else f"{first}..{last}"


def _plain_members(event: Any) -> str:  # noqa: ANN401
    voters = " ".join(SERVER_NAMES[server] for server in event.voters)
    leaving = " ".join(SERVER_NAMES[server] for server in event.outgoing_voters)
    return f"{voters} and {leaving}" if leaving else voters


FOUND: Final[dict[str, Callable[[Any], Value]]] = {
    "indices": lambda event: span(*entries_of(event)),
    "range": lambda event: brief_span(*entries_of(event)),
    "members": lambda event: (
        Configuration(tuple(event.voters), tuple(event.outgoing_voters), tuple(event.learners)).words
    ),
    "request": lambda event: describe_request(parse_words(event.words)),
    "reached": lambda event: server_names(event.reached),
    "delay": lambda event: told_duration(event.by_us),
    "reason": lambda event: event.reason,
    "plain_members": _plain_members,
    "vote": lambda event: "its own vote" if event.voter == event.server else f"the vote of {SERVER_NAMES[event.voter]}",
    "message": lambda event: opening(event.message),
    "message_type": lambda event: event.message.type_name,
    "source": lambda event: SERVER_NAMES[getattr(event, "message", event).source],
    "target": lambda event: SERVER_NAMES[getattr(event, "message", event).target],
}
"""Placeholders that are derived from one or more event fields."""


def value_of(event: Event, field: str) -> Value:
    """Return the value to substitute for the placeholder `field`."""
    found = FOUND.get(field)
    if found is not None:
        return found(event)
    value: Value | list[ServerId] = getattr(event, field)
    if isinstance(value, list):
        return server_names(value)
    return SERVER_NAMES[int(value)] if field in SERVERS else value
