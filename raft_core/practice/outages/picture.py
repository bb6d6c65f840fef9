"""The dashboard as a problem's picture."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import ClassVar, Final

from raft_core.metrics.sample import CANDIDACIES, CHARTS, Sample, format_value, mean_of, values_of
from raft_core.practice.pictures import Picture

_COLUMN_SAMPLES: Final = 4
"""The samples that one column of the text averages."""


@dataclass(frozen=True)
class ChartNote:
    """A remark on a server's line in a chart, at a time. Without a server, it is on the highest line."""

    chart: str
    server: str
    time_us: int
    says: str


@dataclass(frozen=True)
class Marker:
    """A change to the cluster."""

    time_us: int
    says: str


@dataclass(frozen=True)
class DashboardPicture(Picture):
    """Samples up to `now_us`, or beyond it after a verdict, which also adds the markers and notes.

    `healthy` has the usual values, if the level shows them. `chosen` are the charts to show first.
    """

    kind: ClassVar[str] = "dashboard"
    samples: tuple[Sample, ...]
    now_us: int
    settings: tuple[str, ...]
    healthy: Mapping[str, int] = field(default_factory=dict)
    markers: tuple[Marker, ...] = ()
    notes: tuple[ChartNote, ...] = ()
    chosen: tuple[str, ...] = ()

    def lines(self) -> list[str]:
        """Return a row of means over time for each chart and server. Servers with the same row share it."""
        ends = range(len(self.samples), _COLUMN_SAMPLES - 1, -_COLUMN_SAMPLES)
        columns = [self.samples[end - _COLUMN_SAMPLES : end] for end in reversed(ends)]
        servers = list(self.samples[0]["servers"])
        lines = [_row("Seconds", [f"{(each[-1]['time_us'] - self.now_us) / 1_000_000:g}" for each in columns])]
        lines.append("Leader stability (L leads, f follows, ? knows no leader, - does not answer)")
        lines += [_row(f"  {server}", [_states(each, server) for each in columns]) for server in servers]
        for name, chart in CHARTS.items():
            if name == CANDIDACIES:
                continue
            rows = {server: [_mean(each, name, server) for each in columns] for server in servers}
            lines.append(", ".join(filter(None, [chart.title, chart.unit])))
            for cells, same in groupby(servers, key=rows.__getitem__):
                lines.append(_row(f"  {' '.join(same)}", cells))
        return [*lines, "", *self.settings]


def _states(samples: Sequence[Sample], server: str) -> str:
    letters = {"leader": "L", "follower": "f", "leaderless": "?", "silent": "-"}
    return "".join(letters[sample["servers"][server]["state"]] for sample in samples)


def _mean(samples: Sequence[Sample], chart: str, server: str) -> str:
    return format_value(mean_of(samples, chart, server)) if values_of(samples, chart, server) else "-"


def _row(label: str, cells: Sequence[str]) -> str:
    return f"{label:<16}" + "".join(f"{cell:>5}" for cell in cells)
