"""Events of Raft's extensions: membership changes, snapshots, pre-votes, leadership transfers and reads."""

from dataclasses import dataclass
from typing import ClassVar

from raft_core.event.protocol import Decision
from raft_core.ids import ServerId


@dataclass(slots=True, eq=False)
class PreVoteStarted:
    """A server started a pre-vote round for a term (dissertation 9.6)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    term: int


@dataclass(slots=True, eq=False)
class PreVoteAnswered(Decision):
    """A server answered a pre-vote request (dissertation 9.6)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    candidate: ServerId
    term: int
    granted: bool


@dataclass(slots=True, eq=False)
class CandidateIgnored:
    """A server ignored a vote request because it has a current leader (dissertation 4.2.3)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    candidate: ServerId
    term: int


@dataclass(slots=True, eq=False)
class ConfigurationAppended:
    """A server appended a configuration entry, which takes effect immediately (dissertation 4.1)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    index: int
    voters: list[ServerId]
    outgoing_voters: list[ServerId]
    learners: list[ServerId]


@dataclass(slots=True, eq=False)
class ConfigurationRestored:
    """A server's configuration was reset by a log truncation or a snapshot (dissertation 4.1, section 7)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    index: int
    voters: list[ServerId]
    outgoing_voters: list[ServerId]
    learners: list[ServerId]


@dataclass(slots=True, eq=False)
class SnapshotTaken:
    """A server took a snapshot and compacted its log (section 7)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    index: int
    term: int


@dataclass(slots=True, eq=False)
class SnapshotStarted:
    """A leader started sending its snapshot, having compacted the entries that a follower needs (section 7)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    follower: ServerId
    index: int


@dataclass(slots=True, eq=False)
class SnapshotChunkStored:
    """A follower stored a snapshot chunk and now has `offset` key-value pairs (Figure 13)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    leader: ServerId
    index: int
    offset: int


@dataclass(slots=True, eq=False)
class SnapshotInstalled:
    """A follower installed a snapshot (Figure 13). `kept` is true if it retained the log entries after it."""

    interesting: ClassVar[bool] = True
    server: ServerId
    leader: ServerId
    index: int
    term: int
    kept: bool


@dataclass(slots=True, eq=False)
class TransferStarted:
    """A leader started a leadership transfer (dissertation 3.10)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    target: ServerId


@dataclass(slots=True, eq=False)
class TransferEnded:
    """A leadership transfer was aborted because the target did not take over in time (dissertation 3.10)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    target: ServerId
    reason: str


@dataclass(slots=True, eq=False)
class ReadRegistered:
    """A leader queued a read with its read index, which is 0 until it is known (dissertation 6.4)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    client: str
    serial: int
    index: int
    round: int


@dataclass(slots=True, eq=False)
class ReadServed:
    """A server answered a read from its state machine. `how` is "index", "lease", "follower" or "local"."""

    interesting: ClassVar[bool] = False
    server: ServerId
    client: str
    serial: int
    index: int
    how: str


@dataclass(slots=True, eq=False)
class ServerAdded:
    """An empty server was created."""

    interesting: ClassVar[bool] = True
    server: ServerId
