"""Interventions that change a disk's speed or stop it from accepting writes."""

from dataclasses import dataclass
from typing import Final

from raft_core.event import DiskChanged, DiskStopped
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.sim.intervention.base import Intervention, Refusal, missing_server
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.server import FULL, HANGS
from raft_core.sim.world import World
from raft_core.units import format_range

STOPPED: Final = {"hang": HANGS, "full": FULL}
"""The disk failure modes, by script keyword."""


@dataclass(slots=True, frozen=True)
class ChangeDisk(Intervention):
    """Set a server's fsync latency, in microseconds.

    A stopped disk accepts writes again, starting with the pending ones.
    """

    server: ServerId
    fsync: tuple[int, int]

    @property
    def directive(self) -> str:
        return f"disk {SERVER_NAMES[self.server]} fsync={format_range(self.fsync)}"

    def refusal(self, world: World) -> Refusal | None:
        return missing_server(world, self.server)

    def carry_out(self, world: World) -> None:
        server = world.own(self.server)
        server.fsync = self.fsync
        world.events.append(DiskChanged(self.server))
        if server.disk:
            world.start_disk(server)


@dataclass(slots=True, frozen=True)
class StopDisk(Intervention):
    """Make a server's disk hang or report that it is full. The process keeps running."""

    server: ServerId
    how: str

    @property
    def directive(self) -> str:
        return f"disk {SERVER_NAMES[self.server]} {self.how}"

    def refusal(self, world: World) -> Refusal | None:
        missing = missing_server(world, self.server)
        if missing is None and world.server(self.server).disk == STOPPED[self.how]:
            says = Refused.disk_hangs_already if self.how == "hang" else Refused.disk_full_already
            return Refusal("disk_stopped", says(SERVER_NAMES[self.server]))
        return missing

    def carry_out(self, world: World) -> None:
        world.stop_disk(world.own(self.server), STOPPED[self.how])
        world.events.append(DiskStopped(self.server, self.how))
