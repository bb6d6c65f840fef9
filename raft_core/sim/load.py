"""The background load: a few clients that write at the steady rate of the `load` setting.

The writes follow from the setting alone, so a recording contains none of them.
"""

from typing import Final

from raft_core.ids import NOBODY
from raft_core.machine import Command
from raft_core.settings import CLIENT_TIMEOUT_US
from raft_core.sim.client import Client, Operation
from raft_core.sim.clients import invoke
from raft_core.sim.world import LOAD, World

LOAD_CLIENTS: Final = ("c901", "c902", "c903", "c904")
"""The clients that write. Their number limits the backlog while the cluster commits nothing."""
LOAD_KEYS: Final = 16
"""The number of keys that are written in turn, which limits the size of a snapshot."""


def restart_load(world: World) -> None:
    """Apply the `load` setting: cancel the next write, and schedule one at the current rate."""
    world.unschedule(lambda happening: happening[1] != LOAD)
    if world.settings.load:
        _schedule_next(world)


def on_load_timer(world: World) -> None:
    """Send the next write from the first idle client. If all are waiting, the write is skipped."""
    _schedule_next(world)
    for name in LOAD_CLIENTS:
        if name not in world.clients:
            world.add_client(Client(name, True, CLIENT_TIMEOUT_US[world.settings.timing]))
        if world.clients[name].pending is None:
            _write(world, world.own_client(name))
            return


def _write(world: World, client: Client) -> None:
    sent = sum([world.clients[name].serial_number for name in LOAD_CLIENTS if name in world.clients])
    client.serial_number += 1
    command = Command("put", f"k{sent % LOAD_KEYS + 1}", str(sent + 1), None, client.name, client.serial_number)
    invoke(world, client, Operation(command, None, NOBODY, world.time_us))


def _schedule_next(world: World) -> None:
    world.schedule(world.time_us + 1_000_000 // world.settings.load, LOAD, 0, None)
