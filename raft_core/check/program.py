"""Checks for servers that are run by an external program."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory
from raft_core.event import ServerCrashed, WriteCompleted
from raft_core.sim.external_server import ExternalServer
from raft_core.sim.world import World


class Programs(Checker):
    """Checker for `program`: an external program answers every input in a valid format and reports no error.

    It also checks `durability`: after a crash, the program restores the log that it had saved.
    """

    __slots__ = ("_are_there",)

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._are_there = False

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "Programs":
        """Create the checker for an initial world."""
        checker = cls(shared_history, findings)
        checker._are_there = world.external is not None
        for server in world.members():
            # The first start precedes the first step, so no event reports its failure.
            checker._report_trouble(world, server.id)
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Programs":
        twin = Programs(shared_history, findings)
        twin._are_there = self._are_there
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {ServerCrashed: self._on_stopped, WriteCompleted: self._on_written} if self._are_there else {}

    def _on_stopped(self, world: World, event: ServerCrashed) -> None:
        self._report_trouble(world, event.server)

    def _report_trouble(self, world: World, server: int) -> None:
        external = _external(world, server)
        if external is not None and external.trouble:
            self.findings.report(world, "program", (server,), external.trouble)

    def _on_written(self, world: World, event: WriteCompleted) -> None:
        external = _external(world, event.server)
        if external is not None and external.forgotten:
            self.findings.report(world, "durability", (event.server,), external.forgotten)


def _external(world: World, server: int) -> ExternalServer | None:
    found = world.servers[server]
    return found.external if found is not None else None
