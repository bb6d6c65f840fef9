"""The metrics of a healthy cluster, measured on a simulated run without faults."""

from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from raft_core.ids import SIMULATED
from raft_core.metrics.meter import INTERVALS_US, WINDOW_INTERVALS, Meter
from raft_core.metrics.reading import ClusterMetrics, Reading, ServerMetrics
from raft_core.role import NEVER
from raft_core.rules import RAFT
from raft_core.settings import Settings, changed
from raft_core.sim.scenario import Scenario
from raft_core.sim.setup import initial_world
from raft_core.sim.step import happen

WARM_UP_INTERVALS: Final = 6
"""The intervals before the measured window, in which the first leader is elected."""


@dataclass(slots=True, frozen=True)
class Baseline:
    """The metrics of a healthy cluster, and of one of its followers."""

    cluster: ClusterMetrics
    server: ServerMetrics


def baseline(reading: Reading) -> Baseline:
    """Return the baseline for a reading: as many servers and the same load, with the defaults of its timing preset."""
    return _measure(reading.timing, min(len(reading.servers), len(SIMULATED)), reading.load)


@lru_cache(maxsize=256)
def _measure(timing: str, servers: int, load: int) -> Baseline:
    settings = changed(Settings(load=load), (("timing", timing),))
    world = initial_world(Scenario(tuple(range(1, servers + 1)), settings=settings), lambda _: RAFT)
    meter, until_us = Meter(world), (WARM_UP_INTERVALS + WINDOW_INTERVALS) * INTERVALS_US[timing]
    while world.time_us < until_us and world.next_us() != NEVER:
        meter.fold(world, happen(world))
    reading = meter.readings[-1]
    return Baseline(reading.cluster, min(reading.servers.values(), key=lambda server: server.role == "leader"))
