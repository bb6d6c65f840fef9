"""Writes that were lost after they were confirmed, that ran twice, or that took effect although they were refused."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.status.model import WrongAnswer, names_of
from raft_core.check import Checks, Finding
from raft_core.ids import ServerId
from raft_core.log import COMMAND, Entry, Log
from raft_core.machine import Command
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation
from raft_core.sim.world import World

NEARBY: Final = 32
"""The distance from its index within which a write is looked for in a log that breaks Log Matching."""
REQUEST_NAME: Final = re.compile(r"(c\d+)/(\d+) ")
"""The start of a command in the log of a student's program, such as "c1/2 put x 1"."""


@dataclass(slots=True, frozen=True)
class WriteJudge:
    """The judge of the writes in one world.

    `findings` are the violations of safety. `unknown_logs` are the servers whose logs an imported run does not show.
    """

    world: World
    checks: Checks
    findings: Sequence[Finding]
    stale_reads: Sequence[Operation]
    unknown_logs: Collection[ServerId]

    def judge(self, write: Operation, before: WrongAnswer | None) -> WrongAnswer | None:
        """Return what is wrong with a write, or None. `before` is the verdict at the previous position."""
        command = write.command
        if twice := self._find_second_run(write):
            return twice
        if write.outcome == "refused" and self.checks.linearizable == "no":
            index = _find_index(self.checks.committed_log, command)
            return WrongAnswer(command.client_id, command.serial_number, "denied", [index]) if index else None
        if write.outcome != "ok" or write.result is False:
            return None
        index = find_effect(self.checks.committed_log, write)
        return self._find_loss(write, index, before) if index else None

    def find_doom(self, write: Operation) -> WrongAnswer | None:
        """Report a confirmed write that the latest leader lacks, if it should never have been elected."""
        if not self.checks.leaders or write.outcome != "ok" or write.result is False:
            return None
        command, term = write.command, max(self.checks.leaders)
        leader = self.world.server(self.checks.leaders[term]).node
        if not any(each.property == "leader_completeness" and leader.id in each.servers for each in self.findings):
            return None
        index, nodes = find_effect(self.checks.committed_log, write), [each.node for each in self.world.members()]
        holders = [node for node in nodes if index and self._has(node, command, index, None)]
        if leader in holders or not any(node.log.term_at(index) < term for node in holders):
            return None
        names, replaced_on = [node.name for node in holders], [leader.name] if index <= leader.log.last_index else []
        return WrongAnswer(command.client_id, command.serial_number, "gone", [index], [leader.name], names, replaced_on)

    def _find_second_run(self, write: Operation) -> WrongAnswer | None:
        command = write.command
        request = command.client_id, command.serial_number
        for finding in self.findings:
            if finding.property == "exactly_once" and isinstance(finding.says, Phrase):
                values = finding.says.values
                if (values["client"], values["serial"]) == request:
                    indices = [int(values["earlier"]), int(values["index"])]
                    return WrongAnswer(*request, "twice", indices, names_of(finding.servers))
        if command.op != "append" or not command.value or all(each.property != "snapshot" for each in self.findings):
            return None
        # A faulty snapshot can contain a command that the log then repeats. Only the values show that.
        held = {server.node: server.node.machine.values.get(command.key, "") for server in self.world.members()}
        repeaters = {
            node.id
            for node, value in held.items()
            for other, right in held.items()
            if other.last_applied >= node.last_applied
            and right.endswith(command.value)
            and value == right + command.value
        }
        return WrongAnswer(*request, "twice", [write.index], names_of(repeaters)) if repeaters else None

    def _find_loss(self, write: Operation, index: int, before: WrongAnswer | None) -> WrongAnswer | None:
        """Report a write if another entry is committed in its place, no log has it, or the leader read without it."""
        command, members = write.command, self.world.members()
        lacking = [server.node for server in members if not self._has(server.node, command, index, before)]
        if not lacking:
            return None
        holders = [server.node for server in members if server.node not in lacking]
        replaced = {node.id for node in lacking if node.log.base_index < index <= node.log.last_index}
        passed = {node.id for node in lacking if node.commit_index >= index}
        leaders = [server.node for server in leaders_of(self.world)]
        without = [node for node in leaders if node.current_term == leaders[0].current_term and node in lacking]
        is_nowhere = not holders and (replaced or self.findings or before or any(each.wiped for each in members))
        if not (passed or is_nowhere or any(self._has_read_without(node, write) for node in without)):
            return None
        gone = WrongAnswer(
            command.client_id,
            command.serial_number,
            "gone",
            [index],
            servers=names_of(replaced | passed),
            holders=[node.name for node in holders],
            replaced_on=names_of(replaced),
        )
        is_kept = not without and any(node.commit_index >= index for node in holders)
        return replace(gone, kind="disputed") if is_kept else gone

    def _has(self, node: Node, command: Command, index: int, before: WrongAnswer | None) -> bool:
        log = node.log.whole
        if index <= log.base_index:
            # A snapshot that came from another server does not list its entries.
            return before is None or node.name in before.holders
        if index > log.last_index:
            return node.id in self.unknown_logs or self._has_elsewhere(log, command, index)
        return _may_hold(log.entry(index), command) or self._has_elsewhere(log, command, index)

    def _has_elsewhere(self, log: Log, command: Command, index: int) -> bool:
        # A server that has skipped an entry has all later ones at other indices. Only the skipped one is lost.
        nearby = log.entries(index - NEARBY, index + NEARBY)
        return bool(self.findings) and any(entry.data == command for entry in nearby)

    def _has_read_without(self, leader: Node, write: Operation) -> bool:
        is_latest = all(server.node.current_term <= leader.current_term for server in self.world.members())
        return is_latest and any(
            (read.server, read.command.key) == (leader.id, write.command.key)
            and read.invoked_at_us >= write.completed_at_us
            for read in self.stale_reads
        )


def find_effect(committed: Log, write: Operation) -> int:
    """Return the index at which a write took effect. The answer to a retry comes from a later entry, or from none."""
    may_be_retry = write.retries or write.redirects or not write.index
    return (may_be_retry and _find_index(committed, write.command)) or write.index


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


def _find_index(log: Log, command: Command) -> int:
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
