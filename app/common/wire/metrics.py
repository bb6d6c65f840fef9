"""Models of the metrics over a recent time window. docs/reference/metrics.md defines each value."""

from __future__ import annotations

from typing import Literal

from app.common.wire.state import Document, ServerName, TimeUs


class ClusterMetrics(Document):
    """The metrics of the whole cluster. A latency is null if nothing was committed."""

    led_percent: int
    new_leaders: int
    elections: int
    commits: int
    commit_p50_ms: int | None
    commit_p99_ms: int | None
    snapshots: int


class ServerMetrics(Document):
    """The metrics of one server. A value is null if there was nothing to measure."""

    role: Literal["follower", "pre_candidate", "candidate", "leader", "down"]
    term: int
    elections: int
    lag: int
    fsync_ms: int | None
    round_trip_ms: int | None
    lost_in_percent: int | None
    lost_out_percent: int | None
    snapshots: int
    snapshots_installed: int


class Baseline(Document):
    """The metrics of a healthy cluster under the same load, and of one of its followers."""

    cluster: ClusterMetrics
    server: ServerMetrics


class Reading(Document):
    """The metrics for the `window_us` before `time_us`. An imported log has no baseline."""

    time_us: TimeUs
    window_us: int
    cluster: ClusterMetrics
    servers: dict[ServerName, ServerMetrics]
    healthy: Baseline | None


class Report(Document):
    """A server's state and metrics. `values` are by chart, in thousandths of its unit."""

    state: Literal["leader", "follower", "leaderless", "silent"]
    values: dict[str, int]


class Sample(Document):
    """The dashboard's data for one time. A silent server does not answer."""

    time_us: TimeUs
    servers: dict[ServerName, Report]
