"""Strategies for Raft's extensions: membership changes, snapshots, leadership transfer and clock drift."""

from raft_core.event import ConfigurationAppended, SnapshotStarted, TransferStarted
from raft_core.explore.scene import Scene
from raft_core.ids import ServerId
from raft_core.role import LEADER
from raft_core.sim.intervention import (
    ChangeClock,
    Crash,
    Intervention,
    Isolate,
    Partition,
    Restart,
    TakeSnapshot,
    TransferLeadership,
    add_server,
    promote,
    reconfigure,
    remove,
)
from raft_core.sim.intervention.links import HealEverything
from raft_core.sim.server import Server

MAX_SERVERS = 7
DRIFTS = (96, 100, 105)
"""Clock rates in percent, any two of which lie within the default clock_drift_bound."""


# Strategies triggered by an event.


def part_after_change(scene: Scene, event: ConfigurationAppended) -> Intervention | None:
    """Crash or partition a leader that has just started a membership change."""
    random, world = scene.random, scene.world
    if world.server(event.server).node.role.kind != LEADER:
        return None
    others = scene.others(event.server)
    kind = random.below(3)
    scene.later(random.between(10, 80), HealEverything())
    if kind == 0 and world.server(event.server).up:
        scene.later(random.pick((1, 10, 40)), Restart(event.server))
        return Crash(event.server)
    friends = tuple(other for other in others if random.happens(40))
    rest = tuple(other for other in others if other not in friends)
    return Partition(((event.server, *friends), rest)) if rest else Isolate(event.server)


def disturb_handover(scene: Scene, event: TransferStarted | SnapshotStarted) -> Intervention | None:
    """Temporarily isolate the target of a leadership transfer or a snapshot."""
    whom = event.target if isinstance(event, TransferStarted) else event.follower
    scene.later(scene.random.between(5, 50), HealEverything())
    return Isolate(whom)


# Strategies triggered at random.


def change_members(scene: Scene) -> Intervention | None:
    """Request a membership change from a leader, which may be a deposed one."""
    random, leaders = scene.random, scene.leaders()
    if not leaders:
        return None
    leader = random.pick(leaders)
    configuration, to = leader.node.configuration, leader.id
    outside = [server for server in range(1, MAX_SERVERS + 1) if server not in configuration.members]
    kind = random.below(8)
    if kind < 3 and outside:
        return add_server(random.pick(outside), as_learner=random.happens(40), to=to)
    if kind == 3 and configuration.learners:
        return promote(random.pick(configuration.learners), to)
    if kind < 6:
        return remove(random.pick(configuration.members), to)
    voters = _some(scene, range(1, MAX_SERVERS + 1))
    return reconfigure(voters, to) if voters else None


def compact(scene: Scene) -> Intervention | None:
    """Make a server take a snapshot."""
    running = scene.running()
    return TakeSnapshot(scene.random.pick(running).id) if running else None


def hand_over(scene: Scene) -> Intervention | None:
    """Request a leadership transfer."""
    leaders: list[Server] = scene.leaders()
    if not leaders:
        return None
    leader = scene.random.pick(leaders)
    others = [server for server in leader.node.configuration.voters if server != leader.id]
    return TransferLeadership(scene.random.pick(others), leader.id) if others else None


def drift(scene: Scene) -> Intervention | None:
    """Make a clock run slightly fast or slow."""
    return ChangeClock(scene.random.pick(scene.world.members()).id, scene.random.pick(DRIFTS))


def _some(scene: Scene, servers: range) -> tuple[ServerId, ...]:
    return tuple(server for server in servers if scene.random.happens(45))
