"""The picture of a write: the speeds of its servers and, after the verdict, its waterfall."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import ClassVar

from raft_core.practice.pictures import Picture
from raft_core.practice.writes.timing import Speed


@dataclass(frozen=True)
class Span:
    """A bar of a waterfall. `kind` is "request", "quorum", "append", "disk" or "ack"."""

    owner: str
    kind: str
    from_us: int
    until_us: int


@dataclass(frozen=True)
class Waterfall:
    """A completed write, as static/js/views/pictures/waterfall_chart.js draws it. Times count from the request."""

    client: str
    leader: str
    spans: tuple[Span, ...]
    commit_us: int


@dataclass(frozen=True)
class WritePicture(Picture):
    """The servers and the time of the crash. The other fields belong to the verdict.

    `times_ms` has the time of each step, and `misplaced` the first step that the student put too early.
    """

    kind: ClassVar[str] = "write"
    speeds: tuple[Speed, ...]
    crash_ms: int
    waterfall: Waterfall | None = None
    times_ms: Mapping[str, int] = field(default_factory=dict)
    misplaced: str | None = None

    def lines(self) -> list[str]:
        rows = [("", "", "link, each way", "disk write")]
        for each in self.speeds:
            link, disk = (f"{ms} ms" if ms else "-" for ms in (each.link_ms, each.disk_ms))
            rows.append((each.server, each.role, link, disk))
        return [f"{server:<4}{role:<10}{link:>14}{disk:>12}" for server, role, link, disk in rows]
