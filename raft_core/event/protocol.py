"""Events of the core protocol: elections, log replication, commits and disk writes."""

from dataclasses import dataclass
from typing import ClassVar

from raft_core.ids import ServerId
from raft_core.messages import Carrier


class Decision:
    """The base class of events that can refuse a request.

    `objection` is the reason (`raft_core.rules.objections`). It is set only if one of the simulator's rules refused.
    """

    __slots__ = ("objection",)
    objection: object

    def set_objection(self, objection: object, reply: Carrier) -> None:
        """Attach the reason for a refusal to this event and to the reply, which may wait for the disk."""
        self.objection = reply.objection = objection


@dataclass(slots=True, eq=False)
class ElectionStarted:
    """A server started an election (5.2)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    term: int


@dataclass(slots=True, eq=False)
class TermChanged:
    """A server adopted a newer term (5.1)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    old: int
    new: int


@dataclass(slots=True, eq=False)
class RoleChanged:
    """A server changed its role (Figure 4)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    old: str
    new: str
    term: int


@dataclass(slots=True, eq=False)
class BecameLeader:
    """A candidate won its election (5.2)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    term: int
    votes: list[ServerId]


@dataclass(slots=True, eq=False)
class SteppedDown:
    """A leader or candidate reverted to follower (5.1)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    term: int
    reason: str


@dataclass(slots=True, eq=False)
class VoteGranted:
    """A server granted its vote to a candidate (5.2, 5.4.1)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    candidate: ServerId
    term: int


@dataclass(slots=True, eq=False)
class VoteRefused(Decision):
    """A server denied its vote to a candidate (5.2, 5.4.1)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    candidate: ServerId
    term: int


@dataclass(slots=True, eq=False)
class VoteCounted:
    """A candidate counted a granted or denied vote (5.2)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    voter: ServerId
    term: int
    granted: bool
    votes: int
    needed: int


@dataclass(slots=True, eq=False)
class EntriesAppended:
    """A server appended entries to its log. `term` is the term of the last entry."""

    interesting: ClassVar[bool] = False
    server: ServerId
    first_index: int
    last_index: int
    term: int


@dataclass(slots=True, eq=False)
class EntriesRejected(Decision):
    """A follower rejected an AppendEntries request (5.3)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    leader: ServerId
    prev_log_index: int
    prev_log_term: int


@dataclass(slots=True, eq=False)
class EntriesTruncated:
    """Conflicting entries were removed (5.3)."""

    interesting: ClassVar[bool] = True
    server: ServerId
    first_index: int
    last_index: int


@dataclass(slots=True, eq=False)
class MatchAdvanced:
    """A leader advanced its matchIndex for a follower (Figure 2)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    follower: ServerId
    match_index: int


@dataclass(slots=True, eq=False)
class CommitAdvanced:
    """A server's commitIndex advanced (5.3, 5.4.2)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    old: int
    new: int


@dataclass(slots=True, eq=False)
class EntriesApplied:
    """A server applied entries to its state machine. `repeated` lists the indices of client retries (section 8)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    first_index: int
    last_index: int
    repeated: list[int]


@dataclass(slots=True, eq=False)
class WriteStarted:
    """A server started writing its persistent state. Not emitted for writes that complete at once (fsync=0us)."""

    interesting: ClassVar[bool] = False
    server: ServerId
    write: int


@dataclass(slots=True, eq=False)
class WriteCompleted:
    """A write completed, and the log is durable up to `durable_index`."""

    interesting: ClassVar[bool] = False
    server: ServerId
    write: int
    durable_index: int
