"""The roles of a server and their state (Figure 4; Figure 2, state on leaders)."""

from typing import Final, TypeAlias

from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Command
from raft_core.phrase import Roles
from raft_core.snapshot import Snapshot

FOLLOWER: Final = 0
PRE_CANDIDATE: Final = 1
CANDIDATE: Final = 2
LEADER: Final = 3
ROLE_NAMES: Final = ("follower", "pre_candidate", "candidate", "leader")
ROLE_WORDS: Final = (Roles.follower(), Roles.pre_candidate(), Roles.candidate(), Roles.leader())

PROBE: Final = 0
REPLICATE: Final = 1
SNAPSHOT: Final = 2
PROGRESS_MODES: Final = ("probe", "replicate", "snapshot")

NEVER: Final = -1


class Follower:
    """The follower role, which has no state (5.1)."""

    __slots__ = ()
    kind: Final = FOLLOWER

    def copy(self) -> "Follower":
        """Return the same object, since it is immutable."""
        return self


class PreCandidate:
    """The pre-candidate role (dissertation 9.6). `votes` lists the granted pre-votes, including the server's own."""

    __slots__ = ("refusals", "votes")
    kind: Final = PRE_CANDIDATE

    def __init__(self, votes: list[ServerId], refusals: list[ServerId]) -> None:
        self.votes = votes
        self.refusals = refusals

    def copy(self) -> "PreCandidate":
        """Return an independent copy."""
        return PreCandidate(self.votes[:], self.refusals[:])


class Candidate:
    """The candidate role (5.2). `votes` lists the counted votes, including the server's own."""

    __slots__ = ("refusals", "votes")
    kind: Final = CANDIDATE

    def __init__(self, votes: list[ServerId], refusals: list[ServerId]) -> None:
        self.votes = votes
        self.refusals = refusals

    def copy(self) -> "Candidate":
        """Return an independent copy."""
        return Candidate(self.votes[:], self.refusals[:])


class PeerProgress:
    """A leader's replication state for one peer (Figure 2: nextIndex, matchIndex).

    In probe mode, at most one AppendEntries is outstanding. In replicate mode, up to max_inflight are, and `inflight`
    lists the last index of each (dissertation 10.2.2). In snapshot mode, the chunk at `snapshot_offset` is.
    `acknowledged_round` is the latest heartbeat round that the peer answered.
    """

    __slots__ = (
        "acknowledged_round",
        "heard_at_us",
        "inflight",
        "match_index",
        "mode",
        "next_index",
        "probe_outstanding",
        "snapshot",
        "snapshot_offset",
    )

    def __init__(self, next_index: int, match_index: int) -> None:
        self.next_index = next_index
        self.match_index = match_index
        self.mode = PROBE
        self.inflight: tuple[int, ...] = ()
        self.probe_outstanding = False
        self.heard_at_us = NEVER
        self.acknowledged_round = 0
        self.snapshot: Snapshot | None = None
        self.snapshot_offset = 0

    def copy(self) -> "PeerProgress":
        """Return an independent copy."""
        twin = PeerProgress.__new__(PeerProgress)
        twin.next_index = self.next_index
        twin.match_index = self.match_index
        twin.mode = self.mode
        twin.inflight = self.inflight
        twin.probe_outstanding = self.probe_outstanding
        twin.heard_at_us = self.heard_at_us
        twin.acknowledged_round = self.acknowledged_round
        twin.snapshot = self.snapshot
        twin.snapshot_offset = self.snapshot_offset
        return twin


class Read:
    """An immutable read that waits at a leader for its index and a quorum's confirmation (dissertation 6.4).

    `index` is NEVER until the leader knows the commit index. `round` is the first heartbeat round that counts.
    `follower` is the server that forwarded the read, or NOBODY.
    """

    __slots__ = ("command", "follower", "index", "round")

    def __init__(self, command: Command, follower: ServerId, index: int, round_: int) -> None:
        self.command = command
        self.follower = follower
        self.index = index
        self.round = round_

    def at(self, index: int, round_: int) -> "Read":
        """Return a copy with the index and round set."""
        return Read(self.command, self.follower, index, round_)


class Leader:
    """The leader role (5.3). `pending` maps log indices to the commands whose clients await a reply.

    `round` numbers the heartbeat rounds, and `round_starts` has (round, start time) for those still needed. `reads`
    wait for a confirmed round. `transfer_to` is the target of a leadership transfer, and `leases_void` is set once a
    transfer was attempted in this term. `removed_in_round` has the round in which each former peer was last removed,
    and is replaced on a change.
    """

    __slots__ = (
        "_own",
        "leases_void",
        "pending",
        "progress",
        "reads",
        "removed_in_round",
        "round",
        "round_starts",
        "since_us",
        "timeout_sent",
        "transfer_to",
        "votes",
    )
    kind: Final = LEADER

    def __init__(self, progress: dict[ServerId, PeerProgress], votes: list[ServerId], since_us: int) -> None:
        self.progress = progress
        self.votes = votes
        self.since_us = since_us
        self.pending: dict[int, Command] = {}
        self.round = 1
        self.round_starts: tuple[tuple[int, int], ...] = ((1, since_us),)
        self.reads: tuple[Read, ...] = ()
        self.transfer_to: ServerId = NOBODY
        self.timeout_sent = False
        self.leases_void = False
        self.removed_in_round: dict[ServerId, int] = {}
        self._own = set(progress)

    def copy(self) -> "Leader":
        """Return a copy that shares each Progress until `change` is called for it."""
        twin = Leader.__new__(Leader)
        twin.progress = self.progress.copy()
        twin.votes = self.votes
        twin.since_us = self.since_us
        twin.pending = self.pending.copy()
        twin.round = self.round
        twin.round_starts = self.round_starts
        twin.reads = self.reads
        twin.transfer_to = self.transfer_to
        twin.timeout_sent = self.timeout_sent
        twin.leases_void = self.leases_void
        twin.removed_in_round = self.removed_in_round
        twin._own = set()
        return twin

    def change(self, peer: ServerId) -> PeerProgress:
        """Return a peer's progress for writing. Raises KeyError if the server is not a peer."""
        progress = self.progress[peer]
        if peer not in self._own:
            progress = self.progress[peer] = progress.copy()
            self._own.add(peer)
        return progress

    def set_peers(self, peers: tuple[ServerId, ...], next_index: int) -> None:
        """Start replicating to new peers, and stop for removed ones (4.1)."""
        for peer in [peer for peer in self.progress if peer not in peers]:
            del self.progress[peer]
            self._own.discard(peer)
            self.removed_in_round = {**self.removed_in_round, peer: self.round}
        for peer in peers:
            if peer not in self.progress:
                self.progress[peer] = PeerProgress(next_index, 0)
                self._own.add(peer)


Role: TypeAlias = "Follower | PreCandidate | Candidate | Leader"
