"""Lease exclusion (dissertation 6.4.1): no other server leads while a leader's lease is valid."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.commit_backing import latest_configuration
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.event import (
    BecameLeader,
    ElectionStarted,
    MessageDelivered,
    PreVoteStarted,
    ReadServed,
    SettingChanged,
    TransferStarted,
)
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply
from raft_core.quorum import agreed_index, majority
from raft_core.role import NEVER
from raft_core.sim.world import World
from raft_core.units import told_duration


class LeaseExclusion(Checker):
    """Checker for `lease_exclusion`.

    A lease read is served only while no other server leads a newer term, and no server is elected while another
    leader's lease is valid.

    Validity is computed from the messages. A lease starts when the leader sends a heartbeat round that a majority then
    acknowledges. It lasts for the minimum election timeout less the drift bound, on the leader's clock. Elections are
    only checked if the cluster started with leader_stickiness and the election timer was not fired early.
    """

    __slots__ = ("_answered", "_begun", "_hurried", "_listens", "_term")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._listens = True
        # For each leader: the tracked term, the send time of each round, and each peer's latest acknowledged round.
        self._term = [0] * 10
        self._begun: list[tuple[tuple[int, int], ...]] = [()] * 10
        self._answered: list[tuple[int, ...]] = [(0,) * 10] * 10
        # For each candidate: the term in which it started an election before its timer had expired.
        self._hurried = [0] * 10

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "LeaseExclusion":
        """Create the checker for an initial world. Leases are only tracked with leader_stickiness."""
        checker = cls(shared_history, findings)
        checker._listens = world.settings.leader_stickiness
        checker._term = shared_history.leading[:]
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "LeaseExclusion":
        twin = LeaseExclusion(shared_history, findings)
        twin._listens = self._listens
        twin._term = self._term[:]
        twin._begun = self._begun[:]
        twin._answered = self._answered[:]
        twin._hurried = self._hurried[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        if not self._listens:
            return {ReadServed: self._on_served}
        return {
            ReadServed: self._on_served,
            BecameLeader: self._on_leader,
            ElectionStarted: self._on_candidacy,
            PreVoteStarted: self._on_candidacy,
            TransferStarted: self._on_transfer,
            SettingChanged: self._on_setting,
            AppendEntries: self._on_round_sent,
            InstallSnapshot: self._on_round_sent,
            MessageDelivered: self._on_delivered,
        }

    def _on_served(self, world: World, event: ReadServed) -> None:
        if event.how != "lease":
            return
        term = node_of(world, event.server).current_term
        for other, led in enumerate(self.shared_history.leading):
            if other != event.server and led > term:
                says = Found.read_under_old_lease(
                    server=SERVER_NAMES[event.server], term=term, other=SERVER_NAMES[other], led=led
                )
                self.findings.report(world, "lease_exclusion", (event.server, other), says)

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        elected = event.server
        self._term[elected], self._begun[elected], self._answered[elected] = event.term, (), (0,) * 10
        if not world.settings.leader_stickiness or self._hurried[elected] == event.term:
            return
        for other, led in enumerate(self.shared_history.leading):
            if other == elected or not 0 < led < event.term or led != self._term[other]:
                continue
            left_us = self._left_us(world, other)
            if left_us > 0:
                says = Found.elected_during_lease(
                    server=SERVER_NAMES[elected],
                    term=event.term,
                    other=SERVER_NAMES[other],
                    led=led,
                    left=told_duration(left_us),
                )
                self.findings.report(world, "lease_exclusion", (elected, other), says)

    def _left_us(self, world: World, leader: ServerId) -> int:
        """Return the remaining duration of a leader's lease, on its own clock."""
        begun, server = self._begun[leader], world.server(leader)
        if not begun:
            return 0
        rounds = list(self._answered[leader])
        rounds[leader] = begun[-1][0]
        groups = latest_configuration(self.shared_history, server.node).majorities
        confirmed = min([agreed_index(rounds, voters, majority(len(voters))) for voters in groups])
        starts = [start for number, start in begun if number == confirmed]
        if not starts:
            return 0
        settings = world.settings
        length_us = settings.election_timeout[0] * 10_000 // (10_000 + settings.clock_drift_bound)
        return starts[0] + length_us - server.local_us(world.time_us)

    def _on_candidacy(self, world: World, event: ElectionStarted | PreVoteStarted) -> None:
        """Record whether an intervention fired the election timer early, in which case the lease does not apply."""
        server = world.server(event.server)
        heard = server.node.leader_heard_at_us
        silence = server.local_us(world.time_us) - heard
        if heard != NEVER and silence < world.settings.election_timeout[0]:
            self._hurried[event.server] = event.term

    def _on_transfer(self, world: World, event: TransferStarted) -> None:
        """End the lease: a leader that starts a transfer gives it up for the rest of its term."""
        self._term[event.server] = 0

    def _on_setting(self, world: World, event: SettingChanged) -> None:
        """Forget all leases, because they were granted under different settings."""
        self._term = [0] * 10

    def _on_round_sent(self, world: World, message: AppendEntries | InstallSnapshot) -> None:
        leader, begun = message.source, self._begun[message.source]
        if self._term[leader] == message.term and (not begun or begun[-1][0] < message.round):
            local_us = world.server(leader).local_us(world.time_us)
            oldest_us = local_us - world.settings.election_timeout[0]
            self._begun[leader] = (*[start for start in begun if start[1] > oldest_us], (message.round, local_us))

    def _on_delivered(self, world: World, event: MessageDelivered) -> None:
        message = event.message
        if not isinstance(message, (AppendEntriesReply, InstallSnapshotReply)):
            return
        leader, answered = message.target, self._answered[message.target]
        if self._term[leader] == message.term and message.round > answered[message.source]:
            self._answered[leader] = (*answered[: message.source], message.round, *answered[message.source + 1 :])
