"""Per-server invariants of commitIndex, lastApplied, the term and the role (Figure 2)."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.event import (
    BecameLeader,
    CommitAdvanced,
    DiskWiped,
    ElectionStarted,
    EntriesApplied,
    EntriesTruncated,
    RoleChanged,
    ServerCrashed,
    ServerRestarted,
    SnapshotInstalled,
    SnapshotTaken,
    TermChanged,
    WriteCompleted,
)
from raft_core.ids import SERVER_NAMES
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.sim.world import World


class CommitAndApply(Checker):
    """Checker for `monotonic_commit`, `own_term_commit` and `apply_order` (5.3, 5.4.2)."""

    __slots__ = ("commit_index", "last_applied")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self.commit_index = [0] * len(shared_history.leading)
        self.last_applied = [0] * len(shared_history.leading)

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "CommitAndApply":
        """Create the checker for an initial world."""
        checker = cls(shared_history, findings)
        for server in world.members():
            checker.commit_index[server.id] = server.node.commit_index
            checker.last_applied[server.id] = server.node.last_applied
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "CommitAndApply":
        twin = type(self)(shared_history, findings)
        twin.commit_index = self.commit_index[:]
        twin.last_applied = self.last_applied[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            CommitAdvanced: self._on_commit,
            EntriesApplied: self._on_applied,
            EntriesTruncated: self._on_truncated,
            SnapshotInstalled: self._on_installed,
            SnapshotTaken: self._on_taken,
            ServerCrashed: self._on_stopped,
            DiskWiped: self._on_stopped,
        }

    def term_of_commit(self, node: Node) -> int:
        """Return the term in which a leader has committed. It may have stepped down later in the same step."""
        return node.current_term if isinstance(node.role, Leader) else self.shared_history.leading[node.id]

    def _on_commit(self, world: World, event: CommitAdvanced) -> None:
        server, name = event.server, SERVER_NAMES[event.server]
        if event.new < self.commit_index[server]:
            says = Found.commit_index_went_back(server=name, old=self.commit_index[server], new=event.new)
            self.findings.report(world, "monotonic_commit", (server,), says)
        self.commit_index[server] = event.new
        node = node_of(world, server)
        log = log_reaching(node.log, event.new)
        if event.new > log.last_index:
            says = Found.commit_index_beyond_log(server=name, commit=event.new, last=log.last_index)
            self.findings.report(world, "monotonic_commit", (server,), says)
        if self.shared_history.leading[server] and log.term_at(event.new) != (term := self.term_of_commit(node)):
            says = Found.committed_old_term_by_counting(
                server=name, term=term, index=event.new, entry_term=log.term_at(event.new)
            )
            self.findings.report(world, "own_term_commit", (server,), says)

    def _on_truncated(self, world: World, event: EntriesTruncated) -> None:
        commit = self.commit_index[event.server]
        if event.first_index <= commit:
            says = Found.removed_committed_entry(
                server=SERVER_NAMES[event.server], index=event.first_index, commit=commit
            )
            self.findings.report(world, "monotonic_commit", (event.server,), says)

    def _on_installed(self, world: World, event: SnapshotInstalled) -> None:
        server, name, commit = event.server, SERVER_NAMES[event.server], self.commit_index[event.server]
        if event.index < commit:
            says = Found.snapshot_took_commit_index_back(server=name, commit=commit, index=event.index)
            self.findings.report(world, "monotonic_commit", (server,), says)
        self.commit_index[server] = self.last_applied[server] = event.index

    def _on_taken(self, world: World, event: SnapshotTaken) -> None:
        if event.index > self.last_applied[event.server]:
            says = Found.snapshot_of_unapplied(
                server=SERVER_NAMES[event.server], index=event.index, applied=self.last_applied[event.server]
            )
            self.findings.report(world, "snapshot", (event.server,), says)
            self.last_applied[event.server] = event.index
            self.commit_index[event.server] = max(event.index, self.commit_index[event.server])

    def _on_applied(self, world: World, event: EntriesApplied) -> None:
        server, name, applied = event.server, SERVER_NAMES[event.server], self.last_applied[event.server]
        if event.first_index != applied + 1:
            says = Found.applied_out_of_order(server=name, index=event.first_index, applied=applied)
            self.findings.report(world, "apply_order", (server,), says)
        if event.last_index > self.commit_index[server]:
            says = Found.applied_uncommitted(server=name, index=event.last_index, commit=self.commit_index[server])
            self.findings.report(world, "apply_order", (server,), says)
        self.last_applied[server] = event.last_index

    def _on_stopped(self, world: World, event: ServerCrashed | DiskWiped) -> None:
        node = node_of(world, event.server)
        self.commit_index[event.server] = node.commit_index
        self.last_applied[event.server] = node.last_applied


class Term(Checker):
    """Checker for `monotonic_term` and `leader_term`.

    The durable term never decreases. A leader was a candidate, and was elected, in the term that it leads (5.1, Figure
    4).
    """

    __slots__ = ("_standing", "durable_term")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self.durable_term = [0] * len(shared_history.leading)
        self._standing = [0] * len(shared_history.leading)

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "Term":
        """Create the checker for an initial world."""
        checker = cls(shared_history, findings)
        for server in world.members():
            checker.durable_term[server.id] = server.node.disk.current_term
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Term":
        twin = Term(shared_history, findings)
        twin.durable_term = self.durable_term[:]
        twin._standing = self._standing[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            ElectionStarted: self._on_election,
            BecameLeader: self._on_leader,
            TermChanged: self._on_term,
            RoleChanged: self._on_role,
            WriteCompleted: self._on_written,
            ServerRestarted: self._on_restarted,
            DiskWiped: self._on_wiped,
        }

    def _on_election(self, world: World, event: ElectionStarted) -> None:
        self._standing[event.server] = event.term

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        stood = self._standing[event.server]
        if stood != event.term:
            says = Found.stood_in_another_term(server=SERVER_NAMES[event.server], term=event.term, stood=stood)
            self.findings.report(world, "leader_term", (event.server,), says)

    def _on_term(self, world: World, event: TermChanged) -> None:
        server, name = event.server, SERVER_NAMES[event.server]
        node = node_of(world, server)
        if event.new < event.old:
            says = Found.term_went_back(server=name, old=event.old, new=event.new)
            self.findings.report(world, "monotonic_term", (server,), says)
        elected = self.shared_history.leading[server]
        if isinstance(node.role, Leader) and elected and elected != node.current_term:
            says = Found.leads_another_term(server=name, term=node.current_term, elected=elected)
            self.findings.report(world, "leader_term", (server,), says)

    def _on_role(self, world: World, event: RoleChanged) -> None:
        if (event.new == "leader" and event.old != "candidate") or (event.old == "leader" and event.new != "follower"):
            says = Found.impossible_role_change(
                server=SERVER_NAMES[event.server], old=event.old, new=event.new, term=event.term
            )
            self.findings.report(world, "leader_term", (event.server,), says)

    def _on_written(self, world: World, event: WriteCompleted) -> None:
        self.durable_term[event.server] = node_of(world, event.server).disk.current_term

    def _on_restarted(self, world: World, event: ServerRestarted) -> None:
        term, durable = node_of(world, event.server).current_term, self.durable_term[event.server]
        if term < durable:
            # Only a program itself can read its disk.
            text = Found.disk_held_newer_term if world.external is None else Found.restarted_in_older_term
            says = text(server=SERVER_NAMES[event.server], term=term, durable=durable)
            self.findings.report(world, "monotonic_term", (event.server,), says)

    def _on_wiped(self, world: World, event: DiskWiped) -> None:
        self.durable_term[event.server] = 0
