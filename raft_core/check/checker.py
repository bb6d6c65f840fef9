"""The base class of checkers, which subscribe to event types and keep cluster-wide history.

A checker reads the world after each step. It may keep references to entries, disk states and events, which are
immutable, but not to servers.

Checkers do not receive the routine events that `FastPath` handles. If a new checker subscribes to one of those event
types, add its conditions to `FastPath` too.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from typing import Any, TypeAlias

from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory
from raft_core.ids import ServerId
from raft_core.log import Entry, Log
from raft_core.machine import Command, in_short
from raft_core.node import Node
from raft_core.phrase import Phrases, Requests
from raft_core.sim.load import LOAD_CLIENTS
from raft_core.sim.world import World

Watch: TypeAlias = Callable[[World, Any], None]
"""A handler that receives the world after a step, and one of the step's events or sent messages."""


class Checker(ABC):
    """A checker for a group of related properties."""

    __slots__ = ("findings", "shared_history")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        self.shared_history = shared_history
        self.findings = findings

    @abstractmethod
    def watches(self) -> Mapping[type, Watch]:
        """Return the handlers by event type. A message type subscribes to the sending of such messages."""

    @abstractmethod
    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Checker":
        """Return an independent copy that uses the given history and findings."""


def node_of(world: World, server: ServerId) -> Node:
    """Return a server's node for reading only. Raises KeyError if the server does not exist."""
    found = world.servers[server]
    if found is None:
        raise KeyError(f"there is no S{server}")
    return found.node


def entry_words(log: Log, index: int) -> str:
    """Format a log entry, such as "x = 1 (term 2, index 5)"."""
    if not log.base_index < index <= log.last_index:
        return Phrases.nothing_at(index)
    entry = log.entry(index)
    return Phrases.entry(entry=short_words(entry), term=entry.term, index=index)


def short_words(entry: Entry) -> str:
    """Format what an entry contains, such as "x = 1"."""
    return in_short(entry.data) if isinstance(entry.data, Command) else entry.words


def name_client(world: World, client: str) -> str:
    """Return a client's name, or "the client" if there is no other. The lab then shows no name either."""
    return (
        Requests.sole_client() if [name for name in world.clients if name not in LOAD_CLIENTS] == [client] else client
    )
