"""The data of the dashboard: what each server reports about itself at one time.

A sample has only what a real server can measure, so the simulator and imported metrics give the same form. It is plain
JSON. Each value is an integer, in thousandths of its chart's unit, and is missing if there was nothing to measure.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, TypedDict

LEADS: Final = "leader"
FOLLOWS: Final = "follower"
LEADERLESS: Final = "leaderless"
SILENT: Final = "silent"
"""The states of a server. A silent one does not answer a request for its metrics, and has no values."""

SCALE: Final = 1_000
"""The number of a sample's units in one unit of a chart."""


class ServerSample(TypedDict):
    """One server's state, and its values by chart."""

    state: str
    values: dict[str, int]


class Sample(TypedDict):
    """The reports of all servers, by name."""

    time_us: int
    servers: dict[str, ServerSample]


@dataclass(slots=True, frozen=True)
class Chart:
    """The English title and the unit of a chart, for plain text."""

    title: str
    unit: str


STATE_CHART: Final = "leader"
CANDIDACIES: Final = "candidacies"
"""The chart of the elections that each server starts. It is the only one for which etcd has no metric."""
CHARTS: Final = {
    "latency": Chart("Commit latency", "ms"),
    CANDIDACIES: Chart("Elections started", "per s"),
    "elections": Chart("Leader changes", "per s"),
    "snapshots": Chart("Snapshots taken", "per s"),
    "commits": Chart("Commits", "per s"),
    "lag": Chart("Entries behind", ""),
    "disk": Chart("Time to write to disk", "ms"),
    "heartbeats": Chart("Late heartbeats", "per s"),
    "network": Chart("Round trip", "ms"),
    "failures": Chart("Failed sends", "per s"),
    "transfers": Chart("Snapshots received", "per s"),
}
"""The charts of values, which follow that of the states. static/js/views/metrics/charts.js has the same names."""


def as_in_etcd(sample: Sample) -> Sample:
    """Return a sample with only the values that etcd reports."""
    servers = {name: report.copy() for name, report in sample["servers"].items()}
    for report in servers.values():
        report["values"] = {chart: value for chart, value in report["values"].items() if chart != CANDIDACIES}
    return {"time_us": sample["time_us"], "servers": servers}


def values_of(samples: Sequence[Sample], chart: str, server: str = "") -> list[float]:
    """Return a chart's values in its own unit, for one server or for all."""
    return [
        report["values"][chart] / SCALE
        for sample in samples
        for name, report in sample["servers"].items()
        if chart in report["values"] and server in ("", name)
    ]


def mean_of(samples: Sequence[Sample], chart: str, server: str = "") -> float:
    """Return the mean of a chart's values, or 0 if there are none."""
    values = values_of(samples, chart, server)
    return sum(values) / len(values) if values else 0.0


def format_value(value: float) -> str:
    """Format a value with two significant digits, or as a whole number if it has more."""
    return f"{value:,.0f}" if value >= 10 else f"{value:.2g}"
