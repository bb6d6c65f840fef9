"""Whether an acknowledged write is lost, and whether a committed entry is doomed.

The status, the explanations, the warnings about cures and the searches for harm all ask here.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

from raft_core.analysis.facts.reach import leaders_of
from raft_core.check import Checks
from raft_core.check.history import PENDING, Call
from raft_core.ids import ServerId
from raft_core.log import COMMAND, Entry, Log
from raft_core.machine import Command
from raft_core.node import Node
from raft_core.sim.client import Operation
from raft_core.sim.world import World

NEARBY: Final = 32
"""The distance from its index within which a write is looked for in a log that breaks Log Matching."""
REQUEST_NAME: Final = re.compile(r"(c\d+)/(\d+) ")
"""The start of a command in the log of a student's program, such as "c1/2 put x 1"."""
ABOUT_LEADERS: Final = ("election_safety", "leader_completeness")


@dataclass(slots=True, frozen=True)
class WriteLoss:
    """A lost write. It is `replaced` where another entry has its index, and `passed` where that index is committed.

    It `is_disputed` while it is still committed on some of its `holders`, and no newest leader lacks it.
    """

    holders: list[ServerId]
    replaced: list[ServerId]
    passed: list[ServerId]
    is_disputed: bool


class LossJudge:
    """The judge of the acknowledged writes in one world.

    `is_broken` says that a property was violated or a disk lost. `unknown_logs` are those that an import does not show.
    """

    def __init__(self, world: World, *, is_broken: bool, unknown_logs: Collection[ServerId] = ()) -> None:
        self._world, self._is_broken, self._unknown_logs = world, is_broken, unknown_logs
        self._nodes = [server.node for server in world.members()]

    def find_loss(self, write: Command, index: int, held_by: Collection[str] | None = None) -> WriteLoss | None:
        """Report a write if another entry is committed in its place, no log has it, or the leader read without it.

        If the write was lost before, `held_by` are the servers that had it then.
        """
        lacking = [node for node in self._nodes if not self.has(node, write, index, held_by)]
        if not lacking:
            return None
        holders = [node for node in self._nodes if node not in lacking]
        replaced = [node.id for node in lacking if node.log.base_index < index <= node.log.last_index]
        passed = [node.id for node in lacking if node.commit_index >= index]
        leaders = [server.node for server in leaders_of(self._world)]
        without = [node for node in leaders if node.current_term == leaders[0].current_term and node in lacking]
        is_wiped = any(each.wiped for each in self._world.members())
        is_nowhere = not holders and (replaced or self._is_broken or held_by is not None or is_wiped)
        if not (passed or is_nowhere or any(self._has_read_without(node, write) for node in without)):
            return None
        is_kept = not without and any(node.commit_index >= index for node in holders)
        return WriteLoss([node.id for node in holders], replaced, passed, is_kept)

    def has(self, node: Node, write: Command, index: int, held_by: Collection[str] | None = None) -> bool:
        """Return whether a server has the write that took effect at an index."""
        log = node.log.whole
        if index <= log.base_index:
            # A snapshot that came from another server does not list its entries.
            return held_by is None or node.name in held_by
        if node.id in self._unknown_logs if index > log.last_index else _may_hold(log.entry(index), write):
            return True
        # A server that has skipped an entry has all later ones at other indices. Only the skipped one is lost.
        return self._is_broken and any(entry.data == write for entry in log.entries(index - NEARBY, index + NEARBY))

    def _has_read_without(self, leader: Node, write: Command) -> bool:
        recent = [each for client in self._world.clients.values() for each in client.recent]
        acknowledged_us = next((each.completed_at_us for each in recent if each.command == write), 0)
        return all(node.current_term <= leader.current_term for node in self._nodes) and any(
            read.is_stale
            and (read.server, read.command.key) == (leader.id, write.key)
            and read.invoked_at_us >= acknowledged_us
            for read in recent
        )


def list_acknowledged_writes(checks: Checks) -> list[Call]:
    """Return the writes of a run whose clients got an OK."""
    return [call for call in checks.history if call.completed != PENDING and call.command.op != "get"]


def find_losses(world: World, checks: Checks) -> dict[Call, WriteLoss]:
    """Return the acknowledged writes of a run that are lost, also those that are no longer recent."""
    is_broken = bool(checks.committed_at_wipe) or any(each.property != "liveness" for each in checks.findings)
    judge = LossJudge(world, is_broken=is_broken)
    losses = {}
    for call in list_acknowledged_writes(checks):
        write, index = call.command, call.index
        # Looking for an earlier copy is slow, and only matters if the answer's own entry is lost.
        if call.result is not False and (not index or judge.find_loss(write, index)):
            index = find_index(checks.committed_log, write) or index
            if index and (loss := judge.find_loss(write, index)):
                losses[call] = loss
    return losses


def count_replaced_writes(world: World, checks: Checks) -> int:
    """Count the acknowledged writes at whose index a server has applied something else.

    Grades depend on the predicate `lost_writes`, so this keeps its released, narrower meaning.
    """

    def is_replaced(write: Call, node: Node) -> bool:
        if not node.log.base_index < write.index <= min(node.last_applied, node.log.last_index):
            return False
        stored, name = node.log.entry(write.index).data, (write.command.client_id, write.command.serial_number)
        return not isinstance(stored, Command) or (stored.client_id, stored.serial_number) != name

    nodes = [server.node for server in world.members()]
    return sum([any(is_replaced(write, node) for node in nodes) for write in list_acknowledged_writes(checks)])


def list_unfit_leaders(world: World, checks: Checks) -> list[Node]:
    """Return the winners of the latest term that should never have been elected, even if they no longer lead."""
    named = {server for each in checks.findings if each.property in ABOUT_LEADERS for server in each.servers}
    if not (named and checks.leaders):
        return []
    term = max(checks.leaders)
    winners = {checks.leaders[term], *(each.id for each in leaders_of(world) if each.node.current_term == term)}
    return [world.server(server).node for server in sorted(winners & named)]


def is_doomed(world: World, checks: Checks, index: int) -> bool:
    """Return whether a leader that should never have been elected lacks the committed entry at an index."""
    return any(
        node.log.base_index < index <= checks.committed_index and not node.log.shares_entry(checks.committed_log, index)
        for node in list_unfit_leaders(world, checks)
    )


def find_effect(committed: Log, write: Operation) -> int:
    """Return the index at which a write took effect. The answer to a retry comes from a later entry, or from none."""
    may_be_retry = write.retries or write.redirects or not write.index
    return (may_be_retry and find_index(committed, write.command)) or write.index


def _may_hold(entry: Entry, command: Command) -> bool:
    """Return whether an entry may be that of a request. A student's program need not say which command it holds."""
    data = entry.data
    if not isinstance(data, Command):
        return entry.kind == COMMAND
    request = command.client_id, command.serial_number
    if data.serial_number:
        return (data.client_id, data.serial_number) == request
    name = REQUEST_NAME.match(data.text)
    return name is None or (name[1], int(name[2])) == request


def find_index(log: Log, command: Command) -> int:
    """Return the first index of a request, or 0. The search goes back to its client's previous request."""
    found = 0
    for index in range(log.last_index, log.base_index, -1):
        data = log.entry(index).data
        if isinstance(data, Command) and data.client_id == command.client_id:
            if data.serial_number == command.serial_number:
                found = index
            elif found:
                break
    return found
