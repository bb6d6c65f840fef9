"""A schedule in which a newly added server becomes leader, is removed, and restarts during its removal.

Another server stays down throughout, so a bare majority must suffice. Random faults almost never occur in this order
(dissertation 4.2.2).
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from raft_core.explore.planned import pause
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId
from raft_core.role import LEADER
from raft_core.sim.intervention import (
    Crash,
    HealEverything,
    Intervention,
    InvokeClient,
    Isolate,
    Restart,
    TransferLeadership,
    add_server,
    remove,
)
from raft_core.sim.scenario import Scenario
from raft_core.sim.world import World

STEPS: Final = 600
"""The step limit. Three leader changes can take more steps than most schedules have."""
MAX_WAIT: Final = 200


def fit(scenario: Scenario) -> Scenario:
    """Adapt a scenario to this schedule: three voters and no random faults."""
    settings = replace(
        scenario.settings,
        latency=(1_000, 5_000),
        loss=0,
        duplicate=0,
        snapshot_every=0,
        timers="auto",
        leader_stickiness=False,
    )
    return replace(scenario, servers=(1, 2, 3), learners=(), settings=settings)


def plan(world: World, random: SeededRandom) -> Iterator[Intervention | None]:
    """Yield the schedule's interventions, and None for each step between them."""
    newcomer = 4
    yield from _until_leader(world, None)
    yield from _first_write("c1")
    yield add_server(newcomer)
    yield from pause(random.between(40, 80))
    yield TransferLeadership(newcomer)
    yield from _until_leader(world, newcomer)
    yield from _first_write("c2")
    yield Crash(random.between(1, 3))
    if random.happens(50):
        yield InvokeClient("c3", "put", "x", "last")
    yield Isolate(newcomer)
    yield remove(newcomer, to=newcomer)
    yield from pause(random.between(4, 12))
    yield Crash(newcomer)
    yield HealEverything()
    yield Restart(newcomer)


def _until_leader(world: World, wanted: ServerId | None) -> Iterator[None]:
    """Wait for any leader, or for the `wanted` one."""
    for _ in range(MAX_WAIT):
        if any(server.node.role.kind == LEADER and wanted in (None, server.id) for server in world.members()):
            return
        yield None


def _first_write(client: str) -> Iterator[Intervention | None]:
    """Commit an entry of the leader's term, which a membership change requires if there is no no-op."""
    yield InvokeClient(client, "put", "x", client)
    yield from pause(30)
