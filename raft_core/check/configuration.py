"""Membership checks (section 6, dissertation 4): the log determines the voters, and they change only in safe steps."""

from bisect import bisect_right
from collections.abc import Mapping
from typing import TypeAlias

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings, is_known
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.configuration import Configuration
from raft_core.event import (
    BecameLeader,
    CommitAdvanced,
    ConfigurationAppended,
    ConfigurationRestored,
    EntriesTruncated,
    ServerRestarted,
    SnapshotInstalled,
    SnapshotTaken,
)
from raft_core.ids import SERVER_NAMES, server_names
from raft_core.log import CONFIGURATION
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.sim.world import World

Placed: TypeAlias = tuple[int, Configuration]
Change: TypeAlias = ConfigurationRestored | EntriesTruncated | ServerRestarted | SnapshotInstalled | SnapshotTaken


class Membership(Checker):
    """Checker for `configuration`.

    A server uses a configuration from its log, and a leader appends one safe change at a time. An elected server is a
    voter and has the votes of a majority (of both voter sets during joint consensus). If a missing majority has nothing
    to do with membership, it is reported as `election_safety`.
    """

    __slots__ = ("_committed", "_until")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        # The latest committed configuration, and the index up to which the committed log has been scanned.
        self._committed = shared_history.first_configuration
        self._until = 0

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Membership":
        twin = type(self)(shared_history, findings)
        twin._committed = self._committed
        twin._until = self._until
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            CommitAdvanced: self._on_commit,
            ConfigurationAppended: self._on_appended,
            ConfigurationRestored: self._on_changed,
            EntriesTruncated: self._on_changed,
            ServerRestarted: self._on_changed,
            SnapshotInstalled: self._on_changed,
            SnapshotTaken: self._on_changed,
            BecameLeader: self._on_leader,
        }

    def _on_commit(self, world: World, event: CommitAdvanced) -> None:
        shared_history = self.shared_history
        if not shared_history.places or shared_history.committed.last_index <= self._until:
            return
        for index in shared_history.places[bisect_right(shared_history.places, self._until) :]:
            if index > shared_history.committed.last_index:
                break
            new = shared_history.committed.entry(index).data
            if isinstance(new, Configuration):
                self._judge_successor(world, event, index, new)
        self._until = shared_history.committed.last_index

    def _judge_successor(self, world: World, event: CommitAdvanced, index: int, new: Configuration) -> None:
        old, self._committed = self._committed, new
        if self.findings.has("leader_completeness"):
            # The committed history has forked, so the predecessor may be another one, such as a forced one.
            known = written(node_of(world, event.server), self.shared_history.places)
            old = next((configuration for place, configuration in reversed(known) if place < index), old)
        if not _is_safe(old, new):
            says = Found.committed_distant_configuration(
                server=SERVER_NAMES[event.server], new=new.words, index=index, old=old.words
            )
            self.findings.report(world, "configuration", (event.server,), says)

    def _on_changed(self, world: World, event: Change) -> None:
        node = node_of(world, event.server)
        known = written(node, self.shared_history.places)
        committed = [configuration for index, configuration in known if index <= node.commit_index]
        if node.configuration != known[-1][1] and node.configuration not in committed[-1:]:
            says = Found.uses_old_configuration(
                server=SERVER_NAMES[event.server],
                configuration=node.configuration.words,
                index=known[-1][0],
                latest=known[-1][1].words,
            )
            self.findings.report(world, "configuration", (event.server,), says)

    def _on_appended(self, world: World, event: ConfigurationAppended) -> None:
        server, name = event.server, SERVER_NAMES[event.server]
        node = node_of(world, server)
        if not self.shared_history.leading[server]:
            return
        before = [placed for placed in written(node, self.shared_history.places) if placed[0] < event.index]
        if not before:
            return
        index, old = before[-1]
        new = Configuration(tuple(event.voters), tuple(event.outgoing_voters), tuple(event.learners))
        if index > node.commit_index:
            says = Found.overlapping_changes(server=name, new=event.index, index=index)
            self.findings.report(world, "configuration", (server,), says)
        elif not _is_safe(old, new):
            says = Found.too_great_a_change(server=name, old=old.words, new=new.words)
            self.findings.report(world, "configuration", (server,), says)
        # A joint change also needs a majority of the old voters, so it may begin before the leader's first commit.
        # Runs of the bug of 2015 were saved with this finding for any change, and keep it.
        if new.outgoing_voters and "changes_before_own_commit" not in world.settings.variant:
            return
        log = node.log.whole
        if log.term_at(node.commit_index) != node.current_term and node.commit_index >= log.base_index:
            says = Found.change_before_own_commit(server=name, index=event.index, term=node.current_term)
            self.findings.report(world, "configuration", (server,), says)

    def electing(self, node: Node) -> list[Configuration]:
        """Return the configurations that allow a server to be a candidate.

        These are its current one and, until that is committed, the previous one.
        """
        known = written(node, self.shared_history.places)
        before = known[-2:-1] if known[-1][0] > node.commit_index else []
        return [configuration for _, configuration in known if configuration == node.configuration] + [
            configuration for _, configuration in before
        ]

    def property_of_majority(self, world: World, event: BecameLeader) -> str:
        """Return the property that a leader without a majority violates, by whether it counted the right servers.

        An external program does not reveal which configuration it has used.
        """
        configuration = node_of(world, event.server).configuration
        has_right_voters = not configuration.is_joint and all(configuration.is_voter(voter) for voter in event.votes)
        return "election_safety" if has_right_voters and world.external is None else "configuration"

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        node, name = node_of(world, event.server), SERVER_NAMES[event.server]
        if not any(configuration.is_voter(event.server) for configuration in self.electing(node)):
            says = Found.leader_is_no_voter(server=name, term=event.term, configuration=node.configuration.words)
            self.findings.report(world, "configuration", (event.server,), says)
            return
        for voters in node.configuration.majorities:
            votes = [voter for voter in voters if voter in event.votes]
            if len(votes) < majority(len(voters)) and is_known(world, "ballots"):
                says = Found.led_without_majority(
                    server=name,
                    term=event.term,
                    votes=server_names(votes),
                    count=len(votes),
                    needed=majority(len(voters)),
                    voters=server_names(voters),
                )
                self.findings.report(world, self.property_of_majority(world, event), (event.server,), says)


def written(node: Node, places: list[int]) -> list[Placed]:
    """Return the configurations in a server's snapshot and log, with their indices.

    `places` lists the indices that may contain one, which avoids scanning the log.
    """
    snapshot, log = node.snapshot, node.log
    base = max(snapshot.index, log.base_index)
    found: list[Placed] = [(snapshot.index, snapshot.configuration)]
    for index in places[bisect_right(places, base) : bisect_right(places, log.last_index)]:
        entry = log.entry(index)
        if entry.kind == CONFIGURATION and isinstance(entry.data, Configuration):
            found.append((index, entry.data))
    return found


def _is_safe(old: Configuration, new: Configuration) -> bool:
    """Return whether every majority of `old` overlaps every majority of `new` (dissertation 4.1, 4.3)."""
    if old.is_joint:
        return new == old.left()
    if new.is_joint:
        return new.outgoing_voters == old.voters
    return old.voters_that_differ(new) <= 1
