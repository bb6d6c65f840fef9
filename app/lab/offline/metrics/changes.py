"""The summary of imported metrics: what changed, on which member, and when. It names no cause."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import accumulate, groupby, islice, pairwise
from statistics import median
from typing import Final

from app.lab.offline.metrics.samples import has_restarted
from app.lab.offline.metrics.scrapes import Scrape
from raft_core.metrics.sample import CHARTS, FOLLOWS, LEADERLESS, LEADS, SCALE, SILENT, Sample, format_value

BASELINE_VALUES: Final = 5
"""The number of a member's first values that count as usual."""
FACTOR: Final = 4
"""The factor by which a value must differ from the usual one."""
_MIN_RISE: Final = {"latency": 100, "disk": 100, "network": 50, "lag": 20}
"""Smaller rises are noise, whatever the factor."""
_EVENTS: Final = {"elections": "saw a new leader", "snapshots": "took a snapshot", "transfers": "received a snapshot"}
"""The charts of rare events, whose rate depends only on the time between scrapes."""


@dataclass(slots=True, frozen=True, order=True)
class Change:
    """Something that differed from the start of the recording, first at `time_us`. `chart` is empty for a state."""

    time_us: int
    members: str
    says: str
    chart: str = ""

    @property
    def clock(self) -> str:
        return format_clock(self.time_us)


def format_clock(time_us: int, form: str = "%H:%M:%S") -> str:
    """Format a Unix time in UTC."""
    return datetime.fromtimestamp(time_us / 1_000_000, UTC).strftime(form)


def find_changes(samples: Sequence[Sample], scrapes: Mapping[str, Sequence[Scrape]]) -> list[Change]:
    """Return at most one change for each member and chart or state, by time. Equal changes are merged."""
    members: dict[tuple[int, str, str], list[str]] = defaultdict(list)
    for member, own in scrapes.items():
        found = [*_of_states(samples, member), *_restarts(own)]
        found += [change for chart in CHARTS for change in _of_chart(samples, member, chart)]
        for change in found:
            members[change].append(member)
    return sorted(Change(time_us, ", ".join(names), says, chart) for (time_us, says, chart), names in members.items())


def _of_states(samples: Sequence[Sample], member: str) -> Iterator[tuple[int, str, str]]:
    states = [(sample["time_us"], sample["servers"][member]["state"]) for sample in samples]
    # Leading is no change for the first leader.
    role = (
        ((FOLLOWS, LEADERLESS), "was no longer the leader") if states[0][1] == LEADS else ((LEADS,), "was the leader")
    )
    for wanted, says in (((SILENT,), "did not answer"), ((LEADERLESS,), "knew no leader"), role):
        if periods := _periods([(time_us, state in wanted) for time_us, state in states]):
            yield periods[0][0], f"{says}{_duration(periods, states[-1][0])}", ""


def _restarts(scrapes: Sequence[Scrape]) -> Iterator[tuple[int, str, str]]:
    times = [round(after.time_s * 1_000_000) for before, after in pairwise(scrapes) if has_restarted(before, after)]
    if times:
        again = f", {len(times)} times, last at {format_clock(times[-1])}" if len(times) > 1 else ""
        yield times[0], f"had restarted, and its counters began again{again}", ""


def _of_chart(samples: Sequence[Sample], member: str, chart: str) -> Iterator[tuple[int, str, str]]:
    reports = ((sample["time_us"], sample["servers"][member]["values"]) for sample in samples)
    points = [(time_us, values[chart] / SCALE) for time_us, values in reports if chart in values]
    if not points:
        return
    usual = median(value for _, value in points[:BASELINE_VALUES])
    if chart == "commits":
        # A dip lasts until the rate is nearly back, so that noise does not split it.
        lows = accumulate(
            (value for _, value in points),
            lambda is_low, value: value < usual * (0.9 if is_low else 0.5),
            initial=False,
        )
        verb, marked = (
            "fell",
            [(time_us, is_low) for (time_us, _), is_low in zip(points, islice(lows, 1, None), strict=True)],
        )
    else:
        limit = max(FACTOR * usual, usual + _MIN_RISE.get(chart, 0))
        verb, marked = "rose", [(time_us, value > limit) for time_us, value in points]
    if periods := _periods(marked):
        is_silent = samples[-1]["servers"][member]["state"] == SILENT
        duration = _duration(periods, (samples[-1]["time_us"] if is_silent else points[-1][0]))
        typical = median(value for (_, value), (_, is_off) in zip(points, marked, strict=True) if is_off)
        amounts = f"from {format_value(usual)} to {format_value(typical)} {CHARTS[chart].unit}".rstrip()
        says = _EVENTS[chart] if chart in _EVENTS and not usual else f"{CHARTS[chart].title.lower()} {verb} {amounts}"
        yield periods[0][0], f"{says}{duration}", chart


def _periods(marked: Sequence[tuple[int, bool]]) -> list[tuple[int, int]]:
    """Return the first and last time of each run of marked times."""
    runs = (list(run) for is_marked, run in groupby(marked, key=lambda pair: pair[1]) if is_marked)
    return [(run[0][0], run[-1][0]) for run in runs]


def _duration(periods: Sequence[tuple[int, int]], end_us: int) -> str:
    first_us, last_us = periods[0][0], periods[-1][1]
    if first_us == last_us:
        return ", in one scrape"
    until = "the end" if last_us == end_us else format_clock(last_us)
    return f", {len(periods)} times until {until}" if len(periods) > 1 else f", until {until}"
