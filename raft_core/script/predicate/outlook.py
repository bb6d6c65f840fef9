"""Conditions about what a run has done to its clients, and about what it can still do."""

from functools import lru_cache
from itertools import combinations
from typing import Final

from raft_core.check.history import PENDING, Call
from raft_core.check.liveness import connected_quorum
from raft_core.diagnosis.reach import reach_of, working_servers
from raft_core.diagnosis.trial import AUTOMATIC
from raft_core.machine import Command
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.role import NEVER
from raft_core.script.predicate.view import View
from raft_core.sim.intervention import InvokeClient, SetSetting, carry_out
from raft_core.sim.step import advance
from raft_core.sim.world import World

ELECTION_ROUNDS: Final = 30
"""The number of election timeouts within which a cluster must confirm a write, as in the check for liveness."""
MAX_STEPS: Final = 6_000
MAX_IDLE_STEPS: Final = 40_000
"""The limits for a test write, which blocks the server. No timing preset reaches the second within those rounds."""
_TEST_WRITE: Final = InvokeClient("c999999", "put", "test", "1")


def is_idle(world: World) -> bool:
    """Return whether nothing more happens without an intervention, which requires manual timers."""
    # `next_us` drops stale timers, and the world must not change.
    return world.copy().next_us() == NEVER


def is_stuck(world: World) -> bool:
    """Return whether a working majority is connected, but would confirm no write while timers and messages run."""
    return _has_connected_majority(world) and _confirms_no_write(world, world.position, AUTOMATIC, MAX_STEPS)


def is_stuck_while_idle(world: World) -> bool:
    """Return whether an idle cluster has a working majority, but would confirm no write even if its timers ran.

    Saved work is graded with this function, so its results must not change.
    """
    if not is_idle(world) or not connected_quorum(world) or any(server.disk for server in world.members()):
        return False
    return _confirms_no_write(world, world.position, SetSetting((("timers", "auto"),)), MAX_IDLE_STEPS)


@lru_cache(maxsize=2)
def _confirms_no_write(world: World, position: int, settings: SetSetting, max_steps: int) -> bool:
    """Try a write once for all parts of a predicate. Worlds change in place, so the cache needs their `position`."""
    future = world.copy()
    future.is_recorded = False
    carry_out(future, settings, future.time_us)
    carry_out(future, _TEST_WRITE, future.time_us)
    until_us = future.time_us + ELECTION_ROUNDS * future.settings.election_timeout[1]
    while future.clients[_TEST_WRITE.client].pending is not None:
        if not NEVER < future.next_us() <= until_us or future.position - position > max_steps:
            return True
        advance(future)
    return False


def _has_connected_majority(world: World) -> bool:
    """Return whether some working servers all reach each other, and are a majority by the newest of their logs."""
    reach = {server: set(reach_of(world, server)) for server in working_servers(world)}
    for size in range(len(reach), 0, -1):
        for group in combinations(reach, size):
            if all(reach[server].issuperset(group) for server in group):
                nodes = [world.server(server).node for server in group]
                newest = max(nodes, key=lambda node: (node.log.last_term, node.log.last_index))
                groups = newest.configuration.majorities
                if all(len(set(group) & set(voters)) >= majority(len(voters)) for voters in groups):
                    return True
    return False


def count_lost_writes(view: View) -> int:
    """Return the number of confirmed writes at whose index a server has applied something else."""
    confirmed = [call for call in view.checks.history if call.completed != PENDING and call.command.op != "get"]
    return sum(any(_has_replaced(server.node, call) for server in view.world.members()) for call in confirmed)


def _has_replaced(node: Node, write: Call) -> bool:
    if not node.log.base_index < write.index <= min(node.last_applied, node.log.last_index):
        return False
    applied, confirmed = node.log.entry(write.index).data, write.command
    if not isinstance(applied, Command):
        return True
    return (applied.client_id, applied.serial_number) != (confirmed.client_id, confirmed.serial_number)
