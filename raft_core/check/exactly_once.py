"""Exactly-once semantics (section 8, dissertation 6.3): a command takes effect once, however often it is retried."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, name_client, node_of
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.event import EntriesApplied
from raft_core.ids import SERVER_NAMES
from raft_core.log import Entry
from raft_core.machine import Command, name_request
from raft_core.sim.world import World


class ExactlyOnce(Checker):
    """Checker for `exactly_once`: no command is executed at two indices.

    All servers apply the same entries, so an entry is only examined when the first server executes it. For the other
    servers, the checker compares which entries they treated as retries.
    """

    __slots__ = ("_executed", "repeated", "until")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._executed: dict[tuple[str, int], int] = {}
        self.repeated: set[int] = set()
        self.until = 0

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "ExactlyOnce":
        twin = ExactlyOnce(shared_history, findings)
        twin._executed = self._executed.copy()
        twin.repeated = self.repeated.copy()
        twin.until = self.until
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {EntriesApplied: self._on_applied}

    def executes_first(self, entry: Entry, index: int) -> bool:
        """Record the next executed entry. Return False and record nothing if it is out of order or a duplicate."""
        command = entry.data
        if index != self.until + 1:
            return False
        if isinstance(command, Command) and command.client_id:
            name = command.client_id, command.serial_number
            if name in self._executed:
                return False
            self._executed[name] = index
        self.until = index
        return True

    def _compare(self, world: World, event: EntriesApplied, known: int) -> None:
        """Check that this server detected the same retries as the others. Otherwise their states diverge."""
        here = {index for index in event.repeated if index <= known}
        there = {index for index in self.repeated if event.first_index <= index <= known}
        for index in sorted(here ^ there):
            did = Found.took_it_for_a_retry() if index in here else Found.executed_it()
            says = Found.executed_differently(index=index, server=SERVER_NAMES[event.server], did=did)
            self.findings.report(world, "state_machine_safety", (event.server,), says)

    def _on_applied(self, world: World, event: EntriesApplied) -> None:
        first, last = event.first_index, event.last_index
        known = min(last, self.until)
        if first <= known and (event.repeated or self.repeated):
            self._compare(world, event, known)
        if last > self.until:
            self.until = last
            if event.repeated:
                self.repeated.update(index for index in event.repeated if index > known)
        elif not self.repeated or all(index in event.repeated for index in self.repeated if first <= index <= last):
            return
        log = log_reaching(node_of(world, event.server).log, first)
        executed, repeated = self._executed, event.repeated
        for index, entry in enumerate(log.entries(first, last), first):
            command = entry.data
            if not isinstance(command, Command) or not command.client_id or (repeated and index in repeated):
                continue
            earlier = executed.setdefault((command.client_id, command.serial_number), index)
            if earlier != index:
                says = Found.executed_twice(
                    server=SERVER_NAMES[event.server],
                    sender=name_client(world, command.client_id),
                    operation=name_request(command),
                    earlier=earlier,
                    index=index,
                )
                # The status finds the request by these two values.
                says.values = {**says.values, "client": command.client_id, "serial": command.serial_number}
                self.findings.report(world, "exactly_once", (event.server,), says)
                return
