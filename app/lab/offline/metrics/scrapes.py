"""Parsing of repeated scrapes in Prometheus's text format, and of the JSON of its `query_range`."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePath
from statistics import median
from typing import Final, TypeAlias

import orjson
from prometheus_client.parser import text_string_to_metric_families

from app.lab.offline.metrics.formats import MetricsError, is_query_result, refuse_status

MAX_MEMBERS: Final = 9
MAX_SCRAPES: Final = 100_000
"""The limit for all members together."""
MAX_TIME_S: Final = 4e9
MAX_VALUE: Final = 2.0**53

NAMES: Final = {
    "etcd_server_is_leader": "is_leader",
    "etcd_server_has_leader": "has_leader",
    "etcd_server_leader_changes_seen_total": "elections",
    "etcd_server_proposals_committed_total": "committed",
    "etcd_server_proposals_applied_total": "applied",
    "etcd_server_heartbeat_send_failures_total": "heartbeats",
    "etcd_disk_wal_fsync_duration_seconds_sum": "disk_sum",
    "etcd_disk_wal_fsync_duration_seconds_count": "disk_count",
    "etcd_network_peer_round_trip_time_seconds_sum": "network_sum",
    "etcd_network_peer_round_trip_time_seconds_count": "network_count",
    "etcd_network_peer_sent_failures_total": "failures",
    "etcd_network_snapshot_receive_success": "transfers",
    "etcd_snap_fsync_duration_seconds_count": "snapshots",
    "grpc_server_handling_seconds_sum": "latency_sum",
    "grpc_server_handling_seconds_count": "latency_count",
    "process_start_time_seconds": "started",
}
"""The metrics that are read, and their short names."""
_WRITES: Final = ("Put", "Txn")
_WANTED: Final = re.compile(rf"^(?:{'|'.join(NAMES)})[ {{].*", re.MULTILINE)

_Series: TypeAlias = tuple[str, tuple[tuple[str, str], ...]]
"""A metric's short name and its labels."""


@dataclass(slots=True, frozen=True)
class Scrape:
    """One member's metrics at one time, by their short names. Series that differ only in labels are added up."""

    time_s: float
    values: Mapping[str, float]


def is_wanted(line: str) -> bool:
    """Return whether a line of the text format has a metric that is read."""
    is_other_request = line.startswith("grpc") and not any(f'"{method}"' in line for method in _WRITES)
    return _WANTED.match(line) is not None and not is_other_request


def read_scrapes(files: Sequence[tuple[str, str]]) -> dict[str, list[Scrape]]:
    """Return each member's scrapes in order of time, from (name, text) pairs. Raises MetricsError.

    A member is named by its label `instance` or `pod`, or else by its file. One whose file is empty never answered.
    """
    collector = _Collector()
    for (name, text), member in zip(files, _member_names([name for name, _ in files]), strict=True):
        refuse_status(name, text)
        before = collector.count
        if not text.strip():
            collector.members.setdefault(member, {})
            continue
        for metric, labels, time_s, value in _query_values(name, text) if is_query_result(text) else _lines(name, text):
            collector.add(labels.get("instance") or labels.get("pod") or member, metric, labels, time_s, value)
        if collector.count == before:
            raise MetricsError(f"{name} has none of the metrics of etcd that the dashboard shows")
    members = {name: _in_order(times) for name, times in sorted(collector.members.items())}
    if all(len(scrapes) < 2 for scrapes in members.values()):
        raise MetricsError("this is a single scrape. Its counters are totals since the start, and show no change")
    return members


def _member_names(files: Sequence[str]) -> list[str]:
    stems = [PurePath(name).stem for name in files]
    return stems if len(set(stems)) == len(set(files)) else list(files)


class _Collector:
    """The values of all files, by member, time and series."""

    def __init__(self) -> None:
        self.members: dict[str, dict[float, dict[_Series, float]]] = defaultdict(dict)
        self.count = 0
        self._scrapes = 0
        self._series: dict[_Series, _Series] = {}

    def add(self, member: str, metric: str, labels: Mapping[str, str], time_s: float, value: float) -> None:
        if labels.get("grpc_method", _WRITES[0]) not in _WRITES or not (
            0 <= value < MAX_VALUE and 0 <= time_s < MAX_TIME_S
        ):
            return
        times = self.members[member]
        if time_s not in times:
            times[time_s] = {}
            self._scrapes += 1
            if self._scrapes > MAX_SCRAPES:
                raise MetricsError(f"there are more than {MAX_SCRAPES:,} scrapes; import a shorter time", "")
            if len(self.members) > MAX_MEMBERS:
                raise MetricsError(f"there are more than {MAX_MEMBERS} members; import one cluster at a time", "")
        series = NAMES[metric], tuple(labels.items())
        times[time_s][self._series.setdefault(series, series)] = value
        self.count += 1


def _lines(name: str, text: str) -> Iterator[tuple[str, Mapping[str, str], float, float]]:
    """Yield the metric, labels, time and value of each wanted line. The last line may be cut off."""
    end = len(text.rstrip())
    for found in _WANTED.finditer(text):
        if not is_wanted(found[0]):
            continue
        try:
            [[sample]] = (family.samples for family in text_string_to_metric_families(found[0]))
        except (ValueError, IndexError):
            if found.end() >= end:
                return
            number = text.count("\n", 0, found.start()) + 1
            raise MetricsError(f"{name}, line {number}: this is not Prometheus's text format") from None
        if sample.timestamp is not None:
            # The parser expects milliseconds, but `date +%s` and OpenMetrics give seconds.
            time_s = float(sample.timestamp)
            yield sample.name, sample.labels, time_s * 1_000 if time_s < MAX_TIME_S / 1_000 else time_s, sample.value
        elif found.end() < end or found.start() == _first_wanted(text):
            is_repeated = text.count(f"\n{found[0].rpartition(' ')[0]} ", found.end()) > 0
            what = "has scrapes without timestamps" if is_repeated else "is a single scrape"
            raise MetricsError(f"{name} {what}, so it cannot show what changed or when")


def _first_wanted(text: str) -> int:
    return next(found.start() for found in _WANTED.finditer(text))


def _query_values(name: str, text: str) -> Iterator[tuple[str, Mapping[str, str], float, float]]:
    """Yield the metric, labels, time and value of each wanted point in a response of `query_range`."""
    try:
        response = orjson.loads(text)
        if "error" in response:
            raise MetricsError(f"{name} is an error of Prometheus: {response['error']}")
        if response["data"]["resultType"] != "matrix":
            raise MetricsError(f"{name} is the result of an instant query, so it cannot show what changed or when")
        for series in response["data"]["result"]:
            labels = {str(key): str(value) for key, value in series["metric"].items()}
            if "__name__" not in labels:
                raise MetricsError(f"{name} has series without a name; query the metrics without rate() or sum()")
            if (metric := labels.pop("__name__")) in NAMES:
                yield from ((metric, labels, float(time_s), float(value)) for time_s, value in series["values"])
    except MetricsError:
        raise
    except (ValueError, KeyError, TypeError, AttributeError):
        raise MetricsError(f"{name} is not a complete response of query_range") from None


def _in_order(times: Mapping[float, Mapping[_Series, float]]) -> list[Scrape]:
    """Return a member's scrapes, without those that were cut off."""
    usual = median(map(len, times.values())) if times else 0
    scrapes = []
    for time_s, series in sorted(times.items()):
        if 2 * len(series) > usual:
            totals: dict[str, float] = defaultdict(float)
            for (name, _), value in series.items():
                totals[name] += value
            scrapes.append(Scrape(time_s, dict(totals)))
    return scrapes
