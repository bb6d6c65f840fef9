"""Samples of a simulated cluster, from the counters of its meter."""

from collections.abc import Sequence
from typing import Final

from raft_core.ids import NOBODY
from raft_core.metrics import interval as counter
from raft_core.metrics.interval import COUNTERS, Interval
from raft_core.metrics.sample import CANDIDACIES, FOLLOWS, LEADERLESS, LEADS, SCALE, SILENT, ServerSample
from raft_core.role import LEADER
from raft_core.sim.server import Server

SAMPLE_INTERVALS: Final = 2
"""The intervals that a sample covers. A reading's whole window would blur the order in which things change."""

_RATES: Final = {
    CANDIDACIES: counter.ELECTIONS,
    "elections": counter.LEADERS_SEEN,
    "snapshots": counter.SNAPSHOTS,
    "commits": counter.COMMITTED,
    "heartbeats": counter.LATE_HEARTBEATS,
    "failures": counter.LOST_OUT,
    "transfers": counter.INSTALLS,
}


def report_of(server: Server, intervals: Sequence[Interval], lag: int) -> ServerSample:
    """Return what a server would report about some intervals, at their end."""
    if not server.runs:
        return {"state": SILENT, "values": {}}
    first, length_us = server.id * COUNTERS, intervals[-1].until_us - intervals[0].from_us
    totals = list(map(sum, zip(*[each.counts[first : first + COUNTERS] for each in intervals], strict=True)))
    values = {chart: totals[index] * SCALE * 1_000_000 // length_us for chart, index in _RATES.items()}
    values["lag"] = lag * SCALE
    if totals[counter.COMMITS]:
        values["latency"] = totals[counter.COMMIT_US] // totals[counter.COMMITS]
    if totals[counter.FSYNCS]:
        values["disk"] = totals[counter.FSYNC_US] // totals[counter.FSYNCS]
    if totals[counter.ARRIVED_IN] and totals[counter.ARRIVED_OUT]:
        inward_us = totals[counter.DELAY_IN_US] // totals[counter.ARRIVED_IN]
        values["network"] = inward_us + totals[counter.DELAY_OUT_US] // totals[counter.ARRIVED_OUT]
    node = server.node
    state = LEADS if node.role.kind == LEADER else FOLLOWS if node.leader_id != NOBODY else LEADERLESS
    return {"state": state, "values": values}
