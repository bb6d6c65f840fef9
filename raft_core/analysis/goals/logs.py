"""The goals about logs, snapshots and configurations."""

from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.goals.watch import GoalWatch, events_of
from raft_core.check import Checks
from raft_core.ids import ServerId, server_name
from raft_core.log import Log
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.quorum import majority
from raft_core.sim.step import Step
from raft_core.sim.world import World

_CHANGE_A_LOG: Final = (
    happened.EntriesAppended,
    happened.EntriesTruncated,
    happened.WriteCompleted,
    happened.SnapshotInstalled,
    happened.ServerCrashed,
    happened.DiskWiped,
)


class LogMisses(Texts):
    """The near misses of the goals about logs."""

    minority = Text("{server}'s entry {index} was overwritten, but it had never been stored on a majority.")
    not_overwritten_yet = Text("{leader} leads without entry {index} of a majority, but hasn't overwritten it yet.")
    nobody_behind = Text("{server} has taken a snapshot, but hasn't found a follower that lacks a discarded entry.")
    not_by_leader = Text("{server} has taken a snapshot, but only the leader's snapshot is ever sent.")
    same_voters = Text("A configuration was appended, but the running servers don't differ in their voters.")


class MajorityOverwritten(GoalWatch):
    """The judge of `majority_overwritten`."""

    def __init__(self) -> None:
        self._logs: dict[ServerId, Log] = {}
        """The logs at the previous position."""
        self._stored: set[tuple[int, int]] = set()
        """The index and the term of each entry that a majority has had on disk at once."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        if step is not None and not any(isinstance(event, _CHANGE_A_LOG) for event in step.events):
            self._look_at_new_leader(world, step)
            return False
        is_reached = any([self._is_overwritten(event) for event in events_of(step, happened.EntriesTruncated)])  # noqa: C419
        nodes = [server.node for server in world.members()]
        self._logs = {node.id: node.log.whole.copy() for node in nodes}
        for node in nodes:
            self._add_stored(node, nodes)
        self._look_at_new_leader(world, step)
        return is_reached

    def _is_overwritten(self, event: happened.EntriesTruncated) -> bool:
        # An entry is on every server that has a later one of the same log, so the first entry decides.
        if (event.first_index, self._logs[event.server].term_at(event.first_index)) in self._stored:
            return True
        self.missing = LogMisses.minority(server=server_name(event.server), index=event.first_index)
        return False

    def _add_stored(self, node: Node, nodes: list[Node]) -> None:
        log, groups = self._logs[node.id], node.configuration.majorities
        for index in range(min(node.durable_index, log.last_index), log.base_index, -1):
            term = log.term_at(index)
            if (index, term) in self._stored:
                return
            holders = {each.id for each in nodes if each.durable_index >= index}
            holders = {each for each in holders if self._logs[each].term_at(index) == term}
            if groups and all(len(holders.intersection(voters)) >= majority(len(voters)) for voters in groups):
                self._stored.add((index, term))

    def _look_at_new_leader(self, world: World, step: Step | None) -> None:
        for event in events_of(step, happened.BecameLeader):
            own = self._logs[event.server]
            lacked = [
                index
                for index, term in self._stored
                if index > own.base_index
                and own.term_at(index) != term
                and any(log.term_at(index) == term for log in self._logs.values())
            ]
            if lacked:
                self.missing = LogMisses.not_overwritten_yet(leader=server_name(event.server), index=min(lacked))


class NeedsSnapshot(GoalWatch):
    """The judge of `needs_snapshot`."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        for event in events_of(step, happened.SnapshotTaken):
            leads = any(each.id == event.server for each in leaders_of(world))
            self.missing = (LogMisses.nobody_behind if leads else LogMisses.not_by_leader)(server_name(event.server))
        return any(events_of(step, happened.SnapshotStarted))


class TwoConfigurations(GoalWatch):
    """The judge of `two_configurations`."""

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        running = [each.node for each in world.members() if each.up and each.node.configuration.voters]
        if _count_sets_of_voters(running) > 1:
            removed = removed_servers(world)
            if _count_sets_of_voters([node for node in running if node.id not in removed]) > 1:
                return True
        if any(events_of(step, happened.ConfigurationAppended)):
            self.missing = LogMisses.same_voters()
        return False


def _count_sets_of_voters(nodes: list[Node]) -> int:
    return len({(node.configuration.voters, node.configuration.outgoing_voters) for node in nodes})
