"""The summary of imported metrics: what stands out, on which member, and when. It names no cause."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from statistics import median
from typing import Final

from app.lab.offline.metrics.periods import Line, baseline, find_dips, find_periods, is_serious, typical
from app.lab.offline.metrics.points import Point
from app.lab.offline.metrics.timing import ScrapedMember
from raft_core.metrics.sample import CHARTS, FOLLOWS, LEADERLESS, LEADS, SILENT, format_value

FACTOR: Final = 4
"""The factor by which a time must exceed the usual one."""
_MIN_RISE_MS: Final = {"latency": 100, "disk": 20, "network": 50}
"""Smaller rises are noise, whatever the factor."""
_SLOW_DISK_MS: Final = 100
"""A disk is slow from here on, even if there is no faster one to compare it with."""
_MIN_ENTRIES: Final = 20
_MIN_LATE_HEARTBEATS: Final = 10
_FULL_PERCENT: Final = 80
_EVENTS: Final = {"elections": "saw a new leader", "snapshots": "took a snapshot", "transfers": "received a snapshot"}
"""The charts of rare events, whose rate depends only on the time between scrapes."""


@dataclass(slots=True, frozen=True, order=True)
class NotableChange:
    """Something that stands out, first at `time_us`. `chart` is the chart that shows it, or empty."""

    time_us: int
    members: str
    says: str
    chart: str = ""

    @property
    def clock(self) -> str:
        return format_clock(self.time_us)


def format_clock(time_us: float, form: str = "%H:%M:%S") -> str:
    """Format a Unix time in UTC."""
    return datetime.fromtimestamp(time_us / 1_000_000, UTC).strftime(form)


def find_changes(
    members: Mapping[str, ScrapedMember], points: Mapping[str, Sequence[Point]], peers: Mapping[str, str]
) -> list[NotableChange]:
    """Return at most one change for each member and subject, by time. Equal changes in one round are merged."""
    found = [change for name, member in members.items() for change in _Summary(name, member, points, peers).find()]
    round_us = 1_000_000 * max(member.step_s for member in members.values())
    merged: list[NotableChange] = []
    for change in sorted(found, key=lambda each: (each.says, each.time_us)):
        if merged and merged[-1].says == change.says and change.time_us - merged[-1].time_us < round_us:
            names = sorted([*merged[-1].members.split(", "), change.members])
            merged[-1] = replace(merged[-1], members=", ".join(names))
        else:
            merged.append(change)
    return sorted(merged)


class _Summary:
    """The changes of one member. `peers` has the members' names by ID."""

    def __init__(
        self, name: str, member: ScrapedMember, cluster: Mapping[str, Sequence[Point]], peers: Mapping[str, str]
    ) -> None:
        self._name, self._member, self._cluster, self._peers = name, member, cluster, peers
        self._points = cluster[name]

    def find(self) -> Iterator[NotableChange]:
        yield from self._states()
        yield from self._counters()
        yield from self._slow_times("disk", "time to write to disk")
        yield from self._slow_times("latency", "commit latency")
        for peer in _details(self._points, "network_count"):
            yield from self._slow_times("network", f"round trip{self._to(peer)}", peer)
        yield from self._dips()
        yield from self._lag()
        yield from self._full_quota()
        yield from self._failed_writes()

    def _change(self, periods: Sequence[Line], line: Line, says: str, chart: str = "") -> NotableChange:
        first, last = periods[0][0][0], periods[-1][-1][0]
        is_over = last is not line[-1][0] or (self._points[-1].state == SILENT and last.state != SILENT)
        until = format_clock(last.time_s * 1e6) if is_over else "the end"
        duration = f"{len(periods)} times until {until}" if len(periods) > 1 else f"until {until}"
        # The result of a link's last probe still holds.
        is_single = first is last and (is_over or chart != "network")
        says = f"{says}, {'in one scrape' if is_single else duration}"
        return NotableChange(round(first.time_s * 1e6), self._name, says, chart)

    def _line(self, chart: str) -> Line:
        return [(point, point.values[chart]) for point in self._points if chart in point.values]

    def _to(self, peer: str) -> str:
        return f" to {self._peers.get(peer, peer)}" if peer else ""

    def _states(self) -> Iterator[NotableChange]:
        answers = [point for point in self._points if point.state != SILENT]
        # Leading is no change for the first leader.
        is_first_leader = bool(answers) and answers[0].state == LEADS and answers[0] is self._points[0]
        roles = (FOLLOWS, LEADERLESS) if is_first_leader else (LEADS,)
        for points, states, says in (
            (self._points, (SILENT,), "did not answer"),
            (answers, (LEADERLESS,), "knew no leader"),
            (answers, roles, "was no longer the leader" if is_first_leader else "was the leader"),
        ):
            line = [(point, point.state in states) for point in points]
            if periods := find_periods(line, bool):
                yield self._change(periods, line, says)
        if times := [round(point.time_s * 1e6) for point in answers if point.has_restarted]:
            again = f", {len(times)} times, last at {format_clock(times[-1])}" if len(times) > 1 else ""
            yield NotableChange(times[0], self._name, f"had restarted, and its counters began again{again}")

    def _counters(self) -> Iterator[NotableChange]:
        """Yield the increases of counters that are constant in a healthy cluster."""
        for chart, says in _EVENTS.items():
            if periods := find_periods(line := self._line(chart), bool):
                yield self._change(periods, line, says, chart)
        sends = [(f"failures {peer}".rstrip(), self._to(peer)) for peer in _details(self._points, "failures")]
        for counter, title, least, chart in (
            ("heartbeats", "late heartbeats", _MIN_LATE_HEARTBEATS, "heartbeats"),
            ("proposals", "failed proposals", 1, ""),
            *((counter, f"failed sends{to}", 1, "failures") for counter, to in sends),
        ):
            line = [(point, point.added.get(counter, 0) / point.length_s) for point in self._points if point.length_s]
            periods = [each for each in find_periods(line, bool) if _added(each, counter) >= least]
            if periods:
                rate = format_value(typical(periods))
                says = (
                    f"were {rate} per s from the start" if _is_first(periods, line) else f"rose from 0 to {rate} per s"
                )
                yield self._change(periods, line, f"{title} {says}", chart)

    def _slow_times(self, chart: str, title: str, peer: str = "") -> Iterator[NotableChange]:
        line = _means(self._points, chart, peer)
        if not line:
            return

        def limit(usual: float) -> float:
            return max(FACTOR * usual, usual + _MIN_RISE_MS[chart])

        # If the first values are slow too, the recording began in the incident, and needs another level.
        usual, where = baseline(line), "later"
        usual, where = next((each for each in self._levels(chart, peer) if usual > limit(each[0])), (usual, where))
        periods = find_periods(line, lambda value: value > limit(usual))
        if chart != "network":
            periods = [each for each in periods if is_serious(each, chart, usual)]
        if periods:
            before, after = format_value(usual), format_value(typical(periods))
            against = f", against {before} ms {where}" if where else ""
            is_initial = _is_first(periods, line) or not where
            says = f"was {after} ms from the start{against}" if is_initial else f"rose from {before} to {after} ms"
            yield self._change(periods, line, f"{title} {says}", chart)

    def _levels(self, chart: str, peer: str) -> Iterator[tuple[float, str]]:
        """Yield the times that a member's may be compared with, each with the words for where it was measured."""
        values = sorted(value for _, value in _means(self._points, chart, peer))
        yield values[min(2, len(values) // 4)], "later"
        others = [
            median(value for _, value in line)
            for name, points in self._cluster.items()
            for detail in _details(points, f"{chart}_count")
            if (name, detail) != (self._name, peer) and (line := _means(points, chart, detail))
        ]
        if others:
            yield min(others), f"on the fastest {'link' if chart == 'network' else 'member'}"
        first = self._member.scrapes[0].values
        if count := first.get(f"{chart}_count {peer}".rstrip()):
            yield 1_000 * first.get(f"{chart}_sum {peer}".rstrip(), 0) / count, "before the recording"
        if chart == "disk":
            yield _SLOW_DISK_MS / FACTOR, ""

    def _dips(self) -> Iterator[NotableChange]:
        line = self._line("commits")
        usual, periods = find_dips(line, self._points, self._member.step_s)
        if periods:
            says = f"commits fell from {format_value(usual)} to {format_value(typical(periods))} per s"
            yield self._change(periods, line, says, "commits")

    def _lag(self) -> Iterator[NotableChange]:
        line = self._line("lag")
        # A member is always applying the writes of the last moment.
        limit = max(_MIN_ENTRIES, median([value for _, value in self._line("commits")] or [0]) / 2)
        if periods := [each for each in find_periods(line, lambda value: value > limit) if len(each) > 1]:
            most = format_value(max(value for period in periods for _, value in period))
            yield self._change(periods, line, f"{CHARTS['lag'].title.lower()} reached {most} or more", "lag")

    def _full_quota(self) -> Iterator[NotableChange]:
        line = self._line("quota")
        if periods := find_periods(line, lambda value: value >= _FULL_PERCENT):
            percent = max(value for _, value in line)
            quota = format_value(max(scrape.values.get("quota", 0) for scrape in self._member.scrapes) / 1e6)
            yield self._change(
                periods, line, f"the database filled {int(percent)}% of its quota of {quota} MB", "quota"
            )

    def _failed_writes(self) -> Iterator[NotableChange]:
        for code in _details(self._points, "writes"):
            counter = f"writes {code}"
            line = [
                (point, point.added.get(counter, 0) / total)
                for point in self._points
                if (total := point.total("writes"))
            ]
            # Clients cancel a write or use an expired lease now and then.
            periods = [each for each in find_periods(line, lambda share: share >= 0.05) if _added(each, counter) > 2]
            if periods and code not in ("OK", ""):
                failed = sum(_added(period, counter) for period in periods)
                total = sum(point.total("writes") for period in periods for point, _ in period)
                yield self._change(periods, line, f"{failed:,.0f} of {total:,.0f} writes failed with {code}", "errors")


def _details(points: Sequence[Point], metric: str) -> list[str]:
    """Return the peers or codes for which a counter has risen. A counter without them has the empty one."""
    names = {name for point in points for name in point.added}
    return sorted(detail for name in names for own, _, detail in [name.partition(" ")] if own == metric)


def _means(points: Sequence[Point], metric: str, peer: str) -> Line:
    return [(point, mean) for point in points if (mean := point.mean_ms(metric, peer)) is not None]


def _is_first(periods: Sequence[Line], line: Line) -> bool:
    return periods[0][0][0] is line[0][0]


def _added(period: Line, counter: str) -> float:
    return sum(point.added.get(counter, 0) for point, _ in period)
