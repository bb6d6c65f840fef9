"""A schedule in which servers take, install and restart from snapshots while the membership changes.

A snapshot must carry the configuration as of its last entry (dissertation 5.1). A server that gets this wrong counts
the wrong majority, but only once it stands for election, and random faults rarely go that far.
"""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.explore.planned import pause
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId
from raft_core.script.predicate.view import leader
from raft_core.sim.intervention import (
    Crash,
    ExpireElectionTimer,
    HealEverything,
    Intervention,
    InvokeClient,
    Isolate,
    Restart,
    TakeSnapshot,
    add_server,
    remove,
)
from raft_core.sim.scenario import Scenario
from raft_core.sim.world import World


def fit(scenario: Scenario) -> Scenario:
    """Adapt a scenario to this schedule: three or four voters and no random faults."""
    settings = replace(
        scenario.settings,
        latency=(1_000, 5_000),
        loss=0,
        duplicate=0,
        snapshot_every=0,
        timers="auto",
        leader_stickiness=False,
    )
    return replace(scenario, servers=(1, 2, 3, 4)[: 3 + len(scenario.servers) % 2], learners=(), settings=settings)


def plan(world: World, random: SeededRandom) -> Iterator[Intervention | None]:
    """Yield the schedule's interventions, and None for each step between them."""
    while not leader(world):
        yield None
    # Without a no-op, a leader must commit a command before it may change the membership.
    yield InvokeClient("c1", "put", "x", "before")
    yield from pause(random.between(30, 60))
    first = leader(world) or 1
    voters = world.server(first).node.configuration.voters
    # An isolated leader cannot commit the change. An isolated follower will need a snapshot that contains it.
    isolated = first if random.happens(50) else random.pick([voter for voter in voters if voter != first])
    yield Isolate(isolated)
    # Between three and four voters the majority changes, so a wrong configuration shows.
    grows = random.happens(80 if len(voters) == 3 else 20)
    yield add_server(len(voters) + 1, to=first) if grows else remove(random.pick(voters), to=first)
    yield from pause(random.pick((0, 5, 60, 60)))
    yield InvokeClient("c2", "put", "x", "during")
    yield TakeSnapshot(first)
    yield from pause(random.between(40, 80))
    if isolated != first or random.happens(30):
        yield from (TakeSnapshot(server.id) for server in world.members())
    yield HealEverything()
    yield from pause(random.between(40, 80))
    for candidate in (isolated, random.pick(voters)):
        yield from _campaign(random, candidate)


def _campaign(random: SeededRandom, server: ServerId) -> Iterator[Intervention | None]:
    if random.happens(40):
        yield Crash(server)
        yield Restart(server)
    yield ExpireElectionTimer(server)
    yield from pause(random.between(30, 50))
