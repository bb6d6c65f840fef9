"""Vote checks (5.2): a server votes once per term, and elections count only votes that were cast."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.event import BecameLeader, DiskWiped, VoteCounted, WriteCompleted
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId, server_names
from raft_core.messages import RequestVoteReply
from raft_core.sim.world import World


class OneVotePerTerm(Checker):
    """Checker for `one_vote_per_term`: a server votes at most once per term, even across crashes (5.2, Figure 2).

    A vote is cast when the reply is sent, when a candidate counts its own vote, or when it is on disk. Before that, it
    may be lost. This also checks `election_safety`: a leader is elected only by votes that were cast.
    """

    __slots__ = ("_given", "_votes", "on_disk")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._votes: dict[tuple[ServerId, int], ServerId] = {}
        # All votes as (voter, term, candidate). They survive a disk wipe, because a reply may still be in flight.
        self._given: set[tuple[ServerId, int, ServerId]] = set()
        # The term and vote on each server's disk.
        self.on_disk: list[tuple[int, ServerId]] = [(0, NOBODY)] * len(shared_history.leading)

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "OneVotePerTerm":
        twin = OneVotePerTerm(shared_history, findings)
        twin._votes = self._votes.copy()
        twin._given = self._given.copy()
        twin.on_disk = self.on_disk[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            RequestVoteReply: self._on_vote_sent,
            VoteCounted: self._on_vote_counted,
            BecameLeader: self._on_leader,
            WriteCompleted: self._on_written,
            DiskWiped: self._on_wiped,
        }

    def _on_vote_sent(self, world: World, message: RequestVoteReply) -> None:
        if message.vote_granted:
            self._note(world, message.source, message.target, message.term)

    def _on_vote_counted(self, world: World, event: VoteCounted) -> None:
        if event.voter == event.server and event.granted:
            self._note(world, event.server, event.server, event.term)

    def _note(self, world: World, voter: ServerId, candidate: ServerId, term: int) -> None:
        self._given.add((voter, term, candidate))
        first = self._votes.setdefault((voter, term), candidate)
        if first != candidate:
            names = SERVER_NAMES[voter], SERVER_NAMES[first], SERVER_NAMES[candidate]
            says = Found.voted_twice(server=names[0], first=names[1], second=names[2], term=term)
            self.findings.report(world, "one_vote_per_term", (voter,), says)

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        node = node_of(world, event.server)
        if node.current_term == event.term and node.voted_for != event.server:
            says = Found.voted_for_another(server=SERVER_NAMES[event.server], term=event.term, vote=node.voted_for_name)
            self.findings.report(world, "one_vote_per_term", (event.server,), says)
        unknown = [voter for voter in event.votes if (voter, event.term, event.server) not in self._given]
        if unknown:
            says = Found.vote_never_given(
                server=SERVER_NAMES[event.server], term=event.term, voters=server_names(unknown)
            )
            self.findings.report(world, "election_safety", (event.server,), says)

    def _on_written(self, world: World, event: WriteCompleted) -> None:
        disk = node_of(world, event.server).disk
        term, vote = self.on_disk[event.server]
        if disk.current_term == term and disk.voted_for == vote:
            return
        if disk.current_term == term and vote != NOBODY:
            name, first, second = SERVER_NAMES[event.server], SERVER_NAMES[vote], SERVER_NAMES[disk.voted_for]
            says = Found.voted_twice(server=name, first=first, second=second, term=term)
            if disk.voted_for == NOBODY:
                # A program may also have cleared the vote, or have saved it and not loaded it.
                text = Found.disk_forgot_vote if world.external is None else Found.forgot_vote
                says = text(server=name, first=first, term=term)
            self.findings.report(world, "one_vote_per_term", (event.server,), says)
        self.on_disk[event.server] = disk.current_term, disk.voted_for

    def _on_wiped(self, world: World, event: DiskWiped) -> None:
        self.on_disk[event.server] = 0, NOBODY
        for vote in [vote for vote in self._votes if vote[0] == event.server]:
            del self._votes[vote]
