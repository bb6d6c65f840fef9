"""Replica consistency (5.4.3, 8): servers that applied the same entries have the same values and sessions."""

from collections.abc import Mapping
from typing import TypeAlias

from raft_core.check.checker import Checker, Watch, node_of, short_words
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.event import EntriesApplied
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.log import Entry
from raft_core.machine import Command, Machine
from raft_core.sim.world import World

Sample: TypeAlias = tuple[int, int, str | None, int, object]
"""The numbers of keys and sessions, and for the last command: its key's value, session serial number and result."""


class Replicas(Checker):
    """Checker for `state_machine_safety` that compares the state machines themselves.

    The first server to stop at an index is the reference for the others. Only the table sizes and the effects of the
    last entry are compared, so the cost is constant. A difference caused by an earlier entry was either checked when
    that entry was the last, or shows in the sizes.
    """

    __slots__ = ("samples",)

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self.samples: dict[int, tuple[ServerId, Sample]] = {}

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Replicas":
        twin = Replicas(shared_history, findings)
        twin.samples = self.samples.copy()
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {EntriesApplied: self._on_applied}

    def _on_applied(self, world: World, event: EntriesApplied) -> None:
        node, last = node_of(world, event.server), event.last_index
        log = node.log
        if node.last_applied != last or not log_reaching(log, last).base_index < last <= log.last_index:
            return
        found = sample(node.machine, log_reaching(log, last).entry(last))
        first, known = self.samples.setdefault(last, (event.server, found))
        if known != found:
            differs, name = _difference(known, found, log_reaching(log, last).entry(last)), SERVER_NAMES[event.server]
            if first == event.server:
                says = Found.state_was_different(server=name, index=last, difference=differs)
            else:
                names = f"{SERVER_NAMES[first]} and {name}"
                says = Found.states_differ(servers=names, index=last, difference=differs)
            self.findings.report(world, "state_machine_safety", (first, event.server), says)


def sample(machine: Machine, entry: Entry) -> Sample:
    command, values, sessions = entry.data, machine.values, machine.sessions
    if not isinstance(command, Command):
        return len(values), len(sessions), None, 0, None
    session = sessions.get(command.client_id)
    if session is None:
        return len(values), len(sessions), values.get(command.key), 0, None
    return len(values), len(sessions), values.get(command.key), session.serial_number, session.result


def _difference(one: Sample, other: Sample, entry: Entry) -> str:
    """Describe the first difference between two samples."""
    if one[0] != other[0]:
        return Found.keys_differ(one=one[0], other=other[0])
    if one[1] != other[1]:
        return Found.sessions_differ(one=one[1], other=other[1])
    if not isinstance(entry.data, Command) or one[2] != other[2]:
        return Found.values_differ(one=one[2] or "nothing", other=other[2] or "nothing", entry=short_words(entry))
    return Found.last_operation_differs(
        client=entry.data.client_id,
        serial=one[3],
        result=str(one[4]),
        other_serial=other[3],
        other_result=str(other[4]),
    )
