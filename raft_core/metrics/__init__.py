"""Metrics of a cluster and of each server over a recent time window.

A `Meter` follows a run and takes a `Reading` at regular intervals. The lab, predicates and practice problems all use
these readings.

Read `reading` first, which lists the metrics of predicates, then `sample`, which has those of the dashboard, and then
`meter`.
"""

from raft_core.metrics.baseline import Baseline, baseline
from raft_core.metrics.document import reading_document
from raft_core.metrics.meter import INTERVALS_US, WINDOW_INTERVALS, Meter
from raft_core.metrics.reading import CLUSTER_METRICS, SERVER_METRICS, ClusterMetrics, Reading, ServerMetrics

__all__ = [
    "CLUSTER_METRICS",
    "INTERVALS_US",
    "SERVER_METRICS",
    "WINDOW_INTERVALS",
    "Baseline",
    "ClusterMetrics",
    "Meter",
    "Reading",
    "ServerMetrics",
    "baseline",
    "reading_document",
]
