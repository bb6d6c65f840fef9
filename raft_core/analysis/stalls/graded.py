"""The predicate `stuck_while_idle`.

Saved work is graded with it again whenever it is opened, so its results must never change. That is why it has its own
quorum, client and limits, and ignores servers' own timeouts. Everything else uses `trial`.
"""

from collections.abc import Iterator
from typing import Final

from raft_core.check.liveness import connected_quorum
from raft_core.role import NEVER
from raft_core.sim.intervention import InvokeClient, SetSetting, carry_out
from raft_core.sim.step import advance
from raft_core.sim.world import World

ELECTION_ROUNDS: Final = 30
MAX_STEPS: Final = 40_000
_TEST_WRITE: Final = InvokeClient("c999999", "put", "test", "1")


def try_stuck_while_idle(world: World) -> Iterator[bool]:
    """Yield values that are all true if an idle, working majority would confirm no write even if its timers ran."""
    future = world.copy()
    yield future.next_us() == NEVER and bool(connected_quorum(world)) and not any(one.disk for one in world.members())
    future.is_recorded = False
    carry_out(future, SetSetting((("timers", "auto"),)), future.time_us)
    carry_out(future, _TEST_WRITE, future.time_us)
    until_us = future.time_us + ELECTION_ROUNDS * future.settings.election_timeout[1]
    while future.clients[_TEST_WRITE.client].pending is not None:
        if not NEVER < future.next_us() <= until_us or future.position - world.position > MAX_STEPS:
            return
        advance(future)
        yield True
    yield False
