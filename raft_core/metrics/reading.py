"""The values of all metrics at one time. All are integers, or None if there was nothing to measure.

Readings are shared and must not be modified. They are not frozen, because that would triple the cost of creating one.
"""

from dataclasses import dataclass, field
from typing import Final

from raft_core.ids import ServerId
from raft_core.metrics.sample import Sample


@dataclass(slots=True)
class ClusterMetrics:
    """The metrics of the whole cluster over one window. docs/reference/metrics.md defines them."""

    led_percent: int
    new_leaders: int
    elections: int
    commits: int
    commit_p50_ms: int | None
    commit_p99_ms: int | None
    snapshots: int


@dataclass(slots=True)
class ServerMetrics:
    """The metrics of one server over one window. `role`, `term` and `lag` are the values at its end."""

    role: str
    term: int
    elections: int
    lag: int
    fsync_ms: int | None
    round_trip_ms: int | None
    lost_in_percent: int | None
    lost_out_percent: int | None
    snapshots: int
    snapshots_installed: int


CLUSTER_METRICS: Final = (
    "led_percent",
    "new_leaders",
    "elections",
    "commits",
    "commit_p50_ms",
    "commit_p99_ms",
    "snapshots",
)
SERVER_METRICS: Final = (
    "term",
    "elections",
    "lag",
    "fsync_ms",
    "round_trip_ms",
    "lost_in_percent",
    "lost_out_percent",
    "snapshots",
    "snapshots_installed",
)
"""The names of the numeric fields."""


@dataclass(slots=True)
class Reading:
    """The metrics for the `window_us` before `time_us`, or since the start if the run is shorter.

    `position` is the first step at or after `time_us`, which took the reading. `timing` and `load` are the settings
    that select its baseline. `sample` is what the dashboard shows for this time.
    """

    position: int
    time_us: int
    window_us: int
    timing: str
    load: int
    cluster: ClusterMetrics
    servers: dict[ServerId, ServerMetrics]
    sample: Sample = field(default_factory=lambda: Sample(time_us=0, servers={}))
