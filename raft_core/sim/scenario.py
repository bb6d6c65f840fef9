"""The start of a run: its servers, clients and settings, and the edition of the rules."""

from dataclasses import dataclass, field
from typing import Final

from raft_core.ids import ServerId
from raft_core.settings import Range, Settings

EDITION: Final = 3
"""The edition of the rules for new runs. `raft_core.edition` has the earlier editions."""

DEFAULT_LESSON_EDITION: Final = 2
"""The edition of a lesson whose setup names none."""


@dataclass(slots=True, frozen=True)
class ServerStart:
    """A server's initial state. `log` lists the terms of the entries after `snapshot`, an (index, term) pair."""

    server: ServerId
    term: int
    voted_for: ServerId = 0
    log: tuple[int, ...] = ()
    commit: int = 0
    up: bool = True
    snapshot: tuple[int, int] = (0, 0)
    election_timeout: Range | None = None
    """The server's own range of election timeouts, or None for the cluster's."""
    leads: bool = False
    """Whether it starts as the leader of its term, in which it has then voted for itself."""


@dataclass(slots=True, frozen=True)
class ClientStart:
    """A client's initial options: whether it retries, and its request timeout."""

    name: str
    retry: bool = True
    timeout_us: int | None = None


@dataclass(slots=True, frozen=True)
class Scenario:
    """The initial state and settings of a cluster.

    `edition` selects the version of the rules. Comparisons ignore it, so that a saved run still matches its lesson.
    `renaming` says whose random numbers each server draws (`raft_core.sim.renaming`).
    """

    servers: tuple[ServerId, ...]
    learners: tuple[ServerId, ...] = ()
    settings: Settings = field(default_factory=Settings)
    starts: tuple[ServerStart, ...] = ()
    clients: tuple[ClientStart, ...] = ()
    edition: int = field(default=EDITION, compare=False)
    renaming: int = 0
