"""Commit backing (5.3, dissertation 10.2.1): an entry that a leader commits is durable on a majority.

This is the only checker that inspects all disks at once. It computes majorities from the configuration in the log,
independently of the protocol, so it detects miscounting even when another rule hides the effect.
"""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings, is_known
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.configuration import Configuration
from raft_core.event import CommitAdvanced, ConfigurationAppended
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.log import CONFIGURATION
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.sim.world import World


class CommitBacking(Checker):
    """Checker for `commit_backing`: whenever a leader commits, a quorum has the entry on disk.

    If an external program has replicated the entry but not saved it, that violates `durability` instead, so that
    replication can be tested before persistence is written.
    """

    __slots__ = ()

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "CommitBacking":
        return CommitBacking(shared_history, findings)

    def watches(self) -> Mapping[type, Watch]:
        return {CommitAdvanced: self._on_commit}

    def _on_commit(self, world: World, event: CommitAdvanced) -> None:
        if not self.shared_history.leading[event.server]:
            return
        node, index = node_of(world, event.server), event.new
        term = log_reaching(node.log, index).term_at(index)
        for voters in latest_configuration(
            self.shared_history, node, _appended_later(self.shared_history, world, event)
        ).majorities:
            holders = [voter for voter in voters if _holds(world, voter, index, term)]
            needed = majority(len(voters))
            if len(holders) < needed:
                says = Found.committed_without_majority(
                    server=SERVER_NAMES[event.server],
                    index=index,
                    holders=server_names(holders),
                    needed=needed,
                )
                name = "commit_backing"
                if world.external is not None:
                    stores = [voter for voter in voters if voter in holders or _stores(world, voter, index, term)]
                    if len(stores) >= needed and is_known(world, "log") and is_known(world, "commit"):
                        name = "durability"
                    else:
                        says = Found.committed_without_copies(
                            server=SERVER_NAMES[event.server],
                            index=index,
                            holders=server_names(stores),
                            needed=needed,
                        )
                self.findings.report(world, name, (event.server,), says)


def latest_configuration(
    shared_history: SharedHistory, node: Node, without: frozenset[int] = frozenset()
) -> Configuration:
    """Return the latest configuration in a server's log, ignoring the indices in `without` (dissertation 4.1).

    Only log entries are used: the server's own, and the committed history for the part that it has compacted.
    """
    log, committed = node.log, shared_history.committed
    for index in reversed(shared_history.places):
        if index > log.last_index or index in without:
            continue
        # The log may have been compacted in this step, before the shared history has recorded the commit.
        holder = log_reaching(log, index)
        if index <= holder.base_index:
            holder = committed
            if index > committed.last_index:
                continue
        entry = holder.entry(index)
        if entry.kind == CONFIGURATION and isinstance(entry.data, Configuration):
            return entry.data
    return shared_history.first_configuration


def _appended_later(shared_history: SharedHistory, world: World, event: CommitAdvanced) -> frozenset[int]:
    """Return the indices of configurations appended as a result of this commit (C_new after C_old,new)."""
    if not shared_history.places:
        return frozenset()
    after = world.events[world.events.index(event) + 1 :]
    return frozenset(
        appended.index
        for appended in after
        if isinstance(appended, ConfigurationAppended) and appended.server == event.server
    )


def _stores(world: World, voter: ServerId, index: int, term: int) -> bool:
    """Return whether a server has the entry in memory."""
    server = world.servers[voter]
    if server is None:
        return False
    node = server.node
    return node.snapshot.index >= index or log_reaching(node.log, index).term_at(index) == term


def _holds(world: World, voter: ServerId, index: int, term: int) -> bool:
    """Return whether a server has the entry on disk. By Log Matching, comparing terms is enough."""
    server = world.servers[voter]
    if server is None:
        return False
    disk = server.node.disk
    return disk.snapshot.index >= index or log_reaching(disk.log, index).term_at(index) == term
