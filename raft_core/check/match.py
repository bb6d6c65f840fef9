"""Checks of a leader's view of its followers (5.3): matchIndex only grows, and replicated entries are committed."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.commit_backing import latest_configuration
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.event import BecameLeader, ConfigurationAppended, DiskStopped, MatchAdvanced, WriteCompleted
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.phrase import Phrases
from raft_core.quorum import agreed_index, has_reached, majority
from raft_core.role import Leader
from raft_core.sim.world import World


class Match(Checker):
    """Checker for `monotonic_match`: matchIndex only grows, within the leader's log and below nextIndex (5.3).

    It also checks the converse of `commit_backing`: a leader commits an entry of its term as soon as it knows that a
    majority has it.
    """

    __slots__ = ("_match", "_stopped")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        # Indexed by leader * 10 + follower.
        self._match = [0] * 100
        # A bit set of the servers whose disk has ever stopped.
        self._stopped = 0

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Match":
        twin = Match(shared_history, findings)
        twin._match = self._match[:]
        twin._stopped = self._stopped
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            BecameLeader: self._on_leader,
            ConfigurationAppended: self._on_configuration,
            MatchAdvanced: self._on_match,
            WriteCompleted: self._on_written,
            AppendEntries: self._on_entries_sent,
            DiskStopped: self._on_disk_stopped,
        }

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        self._match[event.server * 10 : event.server * 10 + 10] = [0] * 10

    def _on_configuration(self, world: World, event: ConfigurationAppended) -> None:
        """Reset matchIndex for removed servers, which start from 0 if they are added again."""
        members = {*event.voters, *event.outgoing_voters, *event.learners}
        for server in range(1, 10):
            if server not in members:
                self._match[event.server * 10 + server] = 0

    def _on_match(self, world: World, event: MatchAdvanced) -> None:
        match, place = event.match_index, event.server * 10 + event.follower
        before, self._match[place] = self._match[place], match
        node = node_of(world, event.server)
        last_index = node.log.last_index
        if match > node.commit_index:
            self._check_missed_commit(world, node)
        if match < before:
            whose = _whose(event.server, event.follower)
            self._report(
                world,
                event.server,
                event.follower,
                Found.match_index_went_back(whose=whose, before=before, match=match),
            )
        elif match > last_index:
            whose = _whose(event.server, event.follower)
            says = Found.match_index_beyond_log(whose=whose, match=match, last=last_index)
            self._report(world, event.server, event.follower, says)

    def _on_written(self, world: World, event: WriteCompleted) -> None:
        if self.shared_history.leading[event.server]:
            node = node_of(world, event.server)
            if self.is_ahead(node):
                self._check_missed_commit(world, node)

    def is_ahead(self, leader: Node) -> bool:
        """Return whether any follower's matchIndex exceeds commitIndex, so that a commit may depend on the leader's
        disk.
        """
        commit, first = leader.commit_index, leader.id * 10
        return leader.log.last_index > commit and max(self._match[first : first + 10]) > commit

    def _check_missed_commit(self, world: World, node: Node) -> None:
        """Report an entry of the leader's term that it could have committed in this step but did not."""
        if not isinstance(node.role, Leader):
            return
        log, match = node.log, self._match[node.id * 10 : node.id * 10 + 10]
        durable = node.disk.log
        match[node.id] = durable.last_index if durable.last_term == log.term_at(durable.last_index) else 0
        commit = node.commit_index
        groups = latest_configuration(self.shared_history, node).majorities
        for voters in groups:
            if not has_reached(match, voters, majority(len(voters)), commit + 1):
                return
        agreed = min([agreed_index(match, voters, majority(len(voters))) for voters in groups])
        if agreed > commit and log.term_at(agreed) == node.current_term:
            holders = [server for server in range(1, 10) if match[server] >= agreed]
            says = Found.commit_index_too_low(
                server=SERVER_NAMES[node.id],
                term=node.current_term,
                index=agreed,
                holders=server_names(holders),
                commit=commit,
            )
            self.findings.report(world, "commit_backing", (node.id,), says)

    def _on_entries_sent(self, world: World, message: AppendEntries) -> None:
        match = self._match[message.source * 10 + message.target]
        if message.prev_log_index >= match:
            return
        # With parallel_disk=off or a stopped disk, matchIndex may have advanced while the message was waiting.
        has_waited = not world.settings.parallel_disk or self._stopped >> message.source & 1
        if not has_waited:
            whose, following = _whose(message.source, message.target), message.prev_log_index + 1
            says = Found.next_index_not_beyond(whose=whose, match=match, next=following)
            self._report(world, message.source, message.target, says)

    def _on_disk_stopped(self, world: World, event: DiskStopped) -> None:
        self._stopped |= 1 << event.server

    def _report(self, world: World, leader: ServerId, follower: ServerId, says: str) -> None:
        self.findings.report(world, "monotonic_match", (leader, follower), says)


def _whose(leader: ServerId, follower: ServerId) -> str:
    return Phrases.match_index_for(leader=SERVER_NAMES[leader], follower=SERVER_NAMES[follower])
