"""Snapshot checks (section 7, Figure 13): a snapshot is equivalent to the entries that it replaces."""

from collections.abc import Mapping
from typing import Final, TypeAlias

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings, is_known
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.configuration import Configuration
from raft_core.event import (
    DiskWiped,
    EntriesAppended,
    EntriesTruncated,
    ServerCrashed,
    SnapshotInstalled,
    SnapshotTaken,
)
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.log import CONFIGURATION, Log
from raft_core.machine import Command, Machine
from raft_core.sim.world import World
from raft_core.snapshot import Snapshot

State: TypeAlias = "tuple[dict[str, str], dict[str, tuple[int, object]], Configuration | None]"
"""Values, sessions as (serial number, result), and the latest configuration entry, if any."""

MAX_REPLAYED_ENTRIES: Final = 2_000
"""The maximum number of entries replayed to check a snapshot that is older than the newest one seen."""


class Snapshots(Checker):
    """Checker for `snapshot`.

    A snapshot covers only committed entries, and has the state and configuration that they produce. The log after an
    installed snapshot is kept if and only if it matches the snapshot.
    """

    __slots__ = ("_configuration", "_index", "_machine", "_states", "before")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._machine = Machine()
        self._configuration: Configuration | None = None
        self._index = 0
        self._states: dict[int, State] = {}
        # Each server's log from before any snapshot installation in the current step.
        self.before: list[Log | None] = [None] * len(shared_history.leading)

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "Snapshots":
        """Create the checker for an initial world."""
        checker = cls(shared_history, findings)
        for server in world.members():
            checker.before[server.id] = server.node.log
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Snapshots":
        twin = Snapshots(shared_history, findings)
        twin._machine = self._machine.copy()
        twin._configuration = self._configuration
        twin._index = self._index
        twin._states = self._states.copy()
        twin.before = self.before[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {
            SnapshotTaken: self._on_taken,
            SnapshotInstalled: self._on_installed,
            EntriesAppended: self._on_log,
            EntriesTruncated: self._on_log,
            ServerCrashed: self._on_log,
            DiskWiped: self._on_log,
        }

    def _on_log(self, world: World, event: EntriesAppended | EntriesTruncated | ServerCrashed | DiskWiped) -> None:
        self.before[event.server] = node_of(world, event.server).log

    def _on_taken(self, world: World, event: SnapshotTaken) -> None:
        self._examine(world, event.server, event.index, Found.took())

    def _on_installed(self, world: World, event: SnapshotInstalled) -> None:
        self._examine(world, event.server, event.index, Found.installed())
        before, log = self.before[event.server], node_of(world, event.server).log
        self.before[event.server] = log
        if not event.kept and before is not None and _extends_snapshot(before, event) and is_known(world, "log"):
            says = Found.discarded_matching_log(
                server=SERVER_NAMES[event.server], last=before.last_index, index=event.index
            )
            self.findings.report(world, "snapshot", (event.server,), says)
        log = log.whole
        if event.kept and log.base_index < event.index and log.term_at(event.index) != event.term:
            says = Found.kept_conflicting_log(
                server=SERVER_NAMES[event.server],
                index=event.index,
                term=log.term_at(event.index),
                snapshot_term=event.term,
            )
            self.findings.report(world, "snapshot", (event.server,), says)

    def _examine(self, world: World, server: ServerId, index: int, did: str) -> None:
        snapshot, name = node_of(world, server).snapshot, SERVER_NAMES[server]
        if snapshot.index != index:
            return
        if index > self.shared_history.committed.last_index:
            says = Found.snapshot_of_uncommitted(
                server=name, did=did, index=index, committed=self.shared_history.committed.last_index
            )
            self.findings.report(world, "snapshot", (server,), says)
            return
        term = self.shared_history.committed.term_at(index)
        if world.external is not None and snapshot.term != term:
            says = Found.snapshot_has_wrong_term(server=name, did=did, index=index, term=snapshot.term, entry_term=term)
            self.findings.report(world, "snapshot", (server,), says)
        wrong = self._difference(snapshot)
        if wrong:
            says = Found.snapshot_is_wrong(server=name, did=did, index=index, what=wrong)
            self.findings.report(world, "snapshot", (server,), says)

    def _difference(self, snapshot: Snapshot) -> str:
        state = self._state_at(snapshot.index)
        if state is None:
            return ""
        values, sessions, configuration = state
        if snapshot.values != values:
            return Found.keys_and_values_are()
        if _sessions_of(snapshot) != sessions:
            return Found.sessions_are()
        if configuration is not None and snapshot.configuration != configuration:
            return Found.configuration_is(snapshot.configuration.words)
        return ""

    def _state_at(self, index: int) -> "State | None":
        """Return the state at `index`, or None if computing it would take too long."""
        known = self._states.get(index)
        if known is not None:
            return known
        if index >= self._index:
            self._configuration = self._execute(self._machine, self._index + 1, index, self._configuration)
            self._index, machine, configuration = index, self._machine.copy(), self._configuration
        elif index <= MAX_REPLAYED_ENTRIES:
            machine = Machine()
            configuration = self._execute(machine, 1, index, None)
        else:
            return None
        sessions: dict[str, tuple[int, object]] = {
            client: (session.serial_number, session.result) for client, session in machine.sessions.items()
        }
        state = self._states[index] = (machine.values, sessions, configuration)
        return state

    def _execute(
        self, machine: Machine, first: int, last: int, configuration: Configuration | None
    ) -> Configuration | None:
        for entry in self.shared_history.committed.entries(first, last):
            data = entry.data
            if isinstance(data, Command):
                if not data.client_id or machine.answer_to(data) is None:
                    machine.execute(data)
            elif entry.kind == CONFIGURATION and isinstance(data, Configuration):
                configuration = data
        return configuration


def _extends_snapshot(log: Log, event: SnapshotInstalled) -> bool:
    """Return whether a log has the snapshot's last entry and further entries after it (Figure 13, step 6)."""
    return log.last_index > event.index and log.whole.term_at(event.index) == event.term


def _sessions_of(snapshot: Snapshot) -> dict[str, tuple[int, object]]:
    return {client: (session.serial_number, session.result) for client, session in snapshot.sessions.items()}
