"""A series of readings as a problem's picture."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ClassVar, Final

from raft_core.metrics import Reading, reading_document
from raft_core.practice.pictures import Picture
from raft_core.units import told_duration

_CLUSTER_ROWS: Final = {
    "led_percent": "Time with a leader, %",
    "new_leaders": "New leaders",
    "elections": "Elections",
    "commits": "Commits",
    "commit_p50_ms": "Commit latency p50, ms",
    "commit_p99_ms": "Commit latency p99, ms",
    "snapshots": "Snapshots",
}
_SERVER_ROWS: Final = {
    "role": "Role",
    "term": "Term",
    "elections": "Elections started",
    "lag": "Entries behind",
    "fsync_ms": "Disk write (fsync), ms",
    "round_trip_ms": "Network round trip, ms",
    "lost_in_percent": "Incoming messages lost, %",
    "lost_out_percent": "Outgoing messages lost, %",
    "snapshots": "Snapshots taken",
    "snapshots_installed": "Snapshots received",
}
_IN_WORDS: Final = {"role": "", "term": "steady", "snapshots": "0 to 2"}
"""The healthy values of a server that are not one particular number."""


@dataclass(frozen=True)
class MetricsPicture(Picture):
    """A series of readings, which the dashboard shows with their own metrics.

    After a verdict, `treated_at_us` is the time of the treatment. `evidence` names the values that revealed the cause
    until then, and `symptoms` those that are not healthy at the end.
    """

    kind: ClassVar[str] = "metrics"
    readings: tuple[Mapping[str, Any], ...]
    treated_at_us: int | None = None
    evidence: tuple[str, ...] = ()
    symptoms: tuple[str, ...] = ()

    @classmethod
    def from_readings(cls, readings: Sequence[Reading]) -> "MetricsPicture":
        """Create a picture of readings, oldest first."""
        return cls(tuple(reading_document(reading) for reading in readings))

    def lines(self) -> list[str]:
        """Return the latest reading, which suffices for a diagnosis."""
        latest = self.readings[-1]
        servers, healthy = latest["servers"], latest["healthy"]
        lines = [_line(f"Cluster, last {told_duration(latest['window_us'])}", ["now", "healthy"])]
        for name, label in _CLUSTER_ROWS.items():
            usual = f"0 to {2 * len(servers)}" if name == "snapshots" else healthy["cluster"][name]
            lines.append(_line(label, [latest["cluster"][name], usual]))
        lines += ["", _line("Per server", [*servers, "healthy"])]
        for name, label in _SERVER_ROWS.items():
            usual = _IN_WORDS.get(name, healthy["server"][name])
            lines.append(_line(label, [*(metrics[name] for metrics in servers.values()), usual]))
        return lines


def _line(label: str, values: Sequence[object]) -> str:
    return (f"{label:<26}" + "".join(f" {'-' if value is None else value:>9}" for value in values)).rstrip()
