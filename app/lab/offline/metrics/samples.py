"""The dashboard's samples, computed from scrapes that were taken at different times and may have gaps."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from itertools import pairwise
from math import ceil
from operator import attrgetter
from statistics import median
from typing import Final

from app.lab.offline.metrics.scrapes import MAX_VALUE, Scrape
from raft_core.metrics.sample import FOLLOWS, LEADERLESS, LEADS, SCALE, SILENT, Report, Sample

_RATES: Final = ("elections", "snapshots", "heartbeats", "failures", "transfers")
_MEANS: Final = ("latency", "disk", "network")
_COUNTERS: Final = ("elections", "snapshots", "heartbeats", "disk_count", "latency_count")
"""Counters that only a restart lowers. Those with a label for each peer also fall when a peer is removed."""
_BY_URGENCY: Final = (SILENT, LEADERLESS, LEADS, FOLLOWS)
MIN_STEP_S: Final = 0.01


def has_restarted(before: Scrape, after: Scrape) -> bool:
    """Return whether a member's process started again between two scrapes, which resets its counters."""
    old, new = before.values, after.values
    # The reported start time of a process can move by a second.
    is_newer = "started" in old and new.get("started", 0) > old["started"] + 1
    return is_newer or any(new[name] < old.get(name, 0) for name in _COUNTERS if name in new)


class _Member:
    """A member's scrapes, which are read once, in order of time."""

    def __init__(self, scrapes: Sequence[Scrape]) -> None:
        self.scrapes = scrapes
        gaps = [after.time_s - before.time_s for before, after in pairwise(scrapes)]
        self.step_s = max(MIN_STEP_S, median(gaps)) if gaps else 0.0
        self._names = {name for scrape in scrapes for name in scrape.values}
        self._before: Scrape | None = None
        self._latest: Scrape | None = None
        self._round_trip_ms = 0.0

    def advance(self, time_s: float) -> Scrape | None:
        """Return the latest scrape up to a time, or None if the member has missed one since."""
        index = bisect_right(self.scrapes, time_s, key=attrgetter("time_s")) - 1
        if index < 0 or time_s - self.scrapes[index].time_s > 1.25 * self.step_s:
            return None
        if self.scrapes[index] is not self._latest:
            self._before, self._latest = self._latest, self.scrapes[index]
        return self._latest

    def committed_at(self, time_s: float) -> float:
        """Estimate the commit index at the time of another member's scrape."""
        index = bisect_right(self.scrapes, time_s, key=attrgetter("time_s"))
        if index == 0:
            return 0
        before, after = self.scrapes[index - 1], self.scrapes[min(index, len(self.scrapes) - 1)]
        low, high = (each.values.get("committed", 0) for each in (before, after))
        if not 0 < after.time_s - before.time_s <= 2 * self.step_s:
            return low
        return low + (high - low) * (time_s - before.time_s) / (after.time_s - before.time_s)

    def changes(self) -> dict[str, float]:
        """Return the rates and means between the last two scrapes that `advance` returned."""
        if self._before is None or self._latest is None:
            return {}
        old, new, length_s = self._before.values, self._latest.values, self._latest.time_s - self._before.time_s
        if has_restarted(self._before, self._latest):
            # A new process counts the first leader that it sees as a change.
            old, length_s = {"elections": 1}, self.step_s
        added = {name: max(0, value - old.get(name, 0)) for name, value in new.items()}
        length_s = max(MIN_STEP_S, length_s)
        # etcd lists a counter with labels only after its first event.
        values: dict[str, float] = {name: added.get(name, 0) / length_s for name in _RATES if name in self._names}
        for name in _MEANS:
            if added.get(f"{name}_count", 0) >= 1 and f"{name}_sum" in added:
                values[name] = 1_000 * added[f"{name}_sum"] / added[f"{name}_count"]
        if "network" not in values and new.get("network_count"):
            # etcd probes its links less often than it is scraped, so the last result still holds.
            values["network"] = self._round_trip_ms or 1_000 * new.get("network_sum", 0) / new["network_count"]
        self._round_trip_ms = values.get("network", 0)
        if old.get("committed") and "committed" in added:
            values["commits"] = added["committed"] / length_s
        return values


def samples_of(scrapes: Mapping[str, Sequence[Scrape]]) -> list[Sample]:
    """Return a sample for each round of scrapes but the first, and one at each end of a gap in all of them."""
    members = {name: _Member(each) for name, each in scrapes.items()}
    step_s = min(member.step_s for member in members.values() if member.step_s)
    times = [scrape.time_s for each in scrapes.values() for scrape in each]
    start_s = min(times)
    rounds = {round((time_s - start_s) / step_s) for time_s in times}
    rounds |= {number + offset for number in rounds for offset in (-1, 1)} - {-1, max(rounds) + 1}
    samples = []
    for number in sorted(rounds):
        time_s = start_s + number * step_s
        reports = {name: _report(member, time_s + step_s / 2, members) for name, member in members.items()}
        samples.append(Sample(time_us=round(time_s * 1_000) * 1_000, servers=reports))
    # Scrapers that are stopped together can still differ by one round.
    is_incomplete = len(samples) > 1 and not _silent(samples[-1]) <= _silent(samples[-2])
    return samples[1 : -1 if is_incomplete else None]


def _silent(sample: Sample) -> set[str]:
    return {name for name, report in sample["servers"].items() if report["state"] == SILENT}


def _report(member: _Member, time_s: float, members: Mapping[str, _Member]) -> Report:
    scrape = member.advance(time_s)
    if scrape is None:
        return Report(state=SILENT, values={})
    values, now = member.changes(), scrape.values
    if now.get("applied"):
        newest = max(other.committed_at(scrape.time_s) for other in members.values())
        values["lag"] = max(0, int(newest - now["applied"]))
    state = LEADS if now.get("is_leader") else FOLLOWS if now.get("has_leader", 1) else LEADERLESS
    return Report(state=state, values={name: ceil(min(value * SCALE, MAX_VALUE)) for name, value in values.items()})


def thin_out(samples: Sequence[Sample], maximum: int) -> list[Sample]:
    """Merge neighbouring samples until at most `maximum` are left. Peaks, and dips in the commits, stay visible."""
    size = ceil(len(samples) / maximum)
    groups = [samples[first : first + size] for first in range(0, len(samples), size)]
    return [
        Sample(
            time_us=group[-1]["time_us"],
            servers={name: _merge([each["servers"][name] for each in group]) for name in group[0]["servers"]},
        )
        for group in groups
    ]


def _merge(reports: Sequence[Report]) -> Report:
    values: dict[str, int] = {}
    for report in reports:
        for chart, value in report["values"].items():
            values[chart] = (min if chart == "commits" else max)(value, values.get(chart, value))
    return Report(state=min((report["state"] for report in reports), key=_BY_URGENCY.index), values=values)
