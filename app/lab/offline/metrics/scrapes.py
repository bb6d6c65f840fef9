"""Parsing of repeated scrapes in Prometheus's text format, and of the JSON of its queries."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import PurePath
from typing import Final

import orjson
from prometheus_client.parser import text_string_to_metric_families

from app.lab.offline.metrics.dates import Date, parse_date
from app.lab.offline.metrics.formats import MetricsError, is_query_result, refuse_table

MAX_SCRAPES: Final = 100_000
"""The limit for all members together."""
MAX_TIME_S: Final = 4e9
MAX_VALUE: Final = 2.0**53
_MAX_ROLE_CONFLICTS: Final = 2

NAMES: Final = {
    "up": "up",
    "process_start_time_seconds": "started",
    "etcd_server_id": "id",
    "etcd_server_is_leader": "is_leader",
    "etcd_server_has_leader": "has_leader",
    "etcd_server_leader_changes_seen_total": "elections",
    "etcd_server_proposals_committed_total": "committed",
    "etcd_server_proposals_applied_total": "applied",
    "etcd_server_proposals_failed_total": "proposals",
    "etcd_server_heartbeat_send_failures_total": "heartbeats",
    "etcd_server_quota_backend_bytes": "quota",
    "etcd_mvcc_db_total_size_in_bytes": "size",
    "etcd_disk_wal_fsync_duration_seconds_sum": "disk_sum",
    "etcd_disk_wal_fsync_duration_seconds_count": "disk_count",
    "etcd_network_peer_round_trip_time_seconds_sum": "network_sum",
    "etcd_network_peer_round_trip_time_seconds_count": "network_count",
    "etcd_network_peer_sent_failures_total": "failures",
    "etcd_network_snapshot_receive_success": "transfers",
    "etcd_snap_fsync_duration_seconds_count": "snapshots",
    "grpc_server_handled_total": "writes",
    "grpc_server_handling_seconds_sum": "latency_sum",
    "grpc_server_handling_seconds_count": "latency_count",
}
"""The metrics that are read, and their short names."""
_GAUGES: Final = ("up", "started", "id", "is_leader", "has_leader", "committed", "applied", "quota", "size")
_LAZY: Final = ("id", "network", "failures", "transfers", "writes", "latency")
"""The metrics with labels of their own, which etcd lists only after their first event."""
_DETAILS: Final = ("To", "server_id", "grpc_code")
"""The labels that stay in the name of a value, as in "failures 8e9e05c52164694d" or "writes OK"."""
_OWN_LABELS: Final = (*_DETAILS, "From", "grpc_method", "grpc_service", "grpc_type")
_WRITES: Final = ("Put", "Txn")
_NAME: Final = "|".join(NAMES)
_LABELS: Final = r'\{(?:[^"}\n]++|"(?:[^"\\\n]++|\\.)*+")*+\}'
_LINE: Final = re.compile(
    rf'^(?:[ \t]*+(?P<series>(?:{_NAME})(?:[ \t]*{_LABELS}|(?=[ \t{{]))|(?=\{{.*"(?:{_NAME})"){_LABELS})(?P<numbers>.*)'
    r"|(?P<other>(?!\w+_|# [HT][EY]).{10,60})$)",
    re.MULTILINE,
)
"""A line with one of the metrics, or one that may be a date. Since Prometheus 3, the name may be among the labels."""

type _Labels = tuple[tuple[str, str], ...]
type _Series = tuple[str, _Labels]
"""A metric's name and its labels."""


@dataclass(slots=True, frozen=True)
class Scrape:
    """One member's metrics at one time, by their short names. Series with the same name are added up."""

    time_s: float
    values: Mapping[str, float]


@dataclass(slots=True, eq=False)
class ScrapeSeries:
    """The scrapes of one target by one collector, in order of time.

    `labels` are those that Prometheus gave the target. Without `instance` and `pod`, the label `file` names it.
    `failed` has the times of the attempts that failed, which are known only if the collector `reports_up`.
    """

    labels: dict[str, str]
    is_query: bool = False
    reports_up: bool = False
    has_answered: bool = False
    scrapes: list[Scrape] = field(default_factory=list)
    failed: list[float] = field(default_factory=list)

    @property
    def address(self) -> str:
        return self.labels.get("instance") or self.labels.get("pod") or self.labels["file"]

    @property
    def is_etcd(self) -> bool:
        """Whether it has a metric that other programs lack."""
        return any(name != "started" for scrape in self.scrapes for name in scrape.values)

    def list_details(self, *metrics: str) -> set[str]:
        """Return the peers, IDs or codes in the names of some metrics."""
        names = {name for scrape in self.scrapes for name in scrape.values}
        return {detail for name in names for metric, _, detail in [name.partition(" ")] if metric in metrics and detail}


def is_lazy(name: str) -> bool:
    """Return whether a missing value means that nothing was counted yet."""
    return name.startswith(_LAZY)


def is_counter(name: str) -> bool:
    """Return whether only a restart lowers a value."""
    return name.partition(" ")[0] not in _GAUGES


def refuse_mixture(source: ScrapeSeries) -> MetricsError:
    """Return the error for the scrapes of several members that cannot be told apart."""
    says = f"the scrapes of {source.address} contradict each other, so they are from several members"
    return MetricsError(f"{says}. Each member needs its own file, or its own label instance")


def read_sources(files: Sequence[tuple[str, str]], notes: list[str]) -> list[ScrapeSeries]:
    """Parse (name, text) pairs, and add to `notes` what was skipped or assumed. Raises MetricsError."""
    collector, unread = _Collector(), []
    for (name, text), stem in zip(files, _stems([name for name, _ in files]), strict=True):
        refuse_table(name, text)
        before, is_query = collector.count, is_query_result(text)
        for series, time_s, value in _query_values(name, text) if is_query else _line_values(name, text, notes):
            collector.add(stem, series, time_s, value, is_query=is_query)
        if collector.count > before:
            continue
        if all(parse_date(line) for line in text.splitlines() if line.strip()):
            # The member never answered.
            collector.add_source((("file", stem),), is_query=False)
        elif not is_query or '"metric"' in text:
            unread.append(name)
    sources = collector.finish()
    if collector.out_of_range:
        notes.append(f"Samples that were skipped, because they are no count or time: {collector.out_of_range:,}.")
    if collector.incomplete:
        notes.append(f"Scrapes that were skipped, because they lack some metrics: {collector.incomplete:,}.")
    if not any(source.is_etcd for source in sources):
        if unread:
            shows = "the dashboard shows. Of a histogram, it needs _sum and _count, and not the buckets"
            raise MetricsError(f"{unread[0]} has none of the metrics of etcd that {shows}")
        raise MetricsError("no member of etcd answered, or the query found none; check the address, job and time")
    if unread:
        notes.append(f"Skipped, because they have none of the metrics that are read: {', '.join(unread)}.")
    return sources


def _stems(files: Sequence[str]) -> list[str]:
    stems = [PurePath(name.removesuffix(".gz")).stem for name in files]
    return stems if len(set(stems)) == len(set(files)) else list(files)


class _Collector:
    """The values of all files, by source, time and series."""

    def __init__(self) -> None:
        self.count = 0
        self.out_of_range = 0
        self.incomplete = 0
        self._scrapes = 0
        self._role_conflicts = 0
        self._sources: dict[_Labels, tuple[ScrapeSeries, dict[float, dict[_Series, float]]]] = {}

    def add_source(self, target: _Labels, *, is_query: bool) -> tuple[ScrapeSeries, dict[float, dict[_Series, float]]]:
        if target not in self._sources:
            self._sources[target] = ScrapeSeries(dict(target), is_query), {}
        return self._sources[target]

    def add(self, file: str, series: _Series, time_s: float, value: float, *, is_query: bool) -> None:
        parts = _split_series(file, series)
        if parts is None:
            return
        if not (0 <= value < MAX_VALUE and 0 <= time_s < MAX_TIME_S):
            self.out_of_range += 1
            return
        target, own = parts
        source, times = self.add_source(target, is_query=is_query)
        if time_s not in times:
            times[time_s] = {}
            self._scrapes += 1
            if self._scrapes > MAX_SCRAPES:
                raise MetricsError(f"there are more than {MAX_SCRAPES:,} scrapes; import a shorter time", "")
        # A fast loop can scrape twice in one second, but then no counter falls, and the role rarely changes.
        earlier = times[time_s].get(own, value)
        self._role_conflicts += value != earlier and own[0] == "is_leader"
        if (value < earlier and is_counter(own[0])) or self._role_conflicts > _MAX_ROLE_CONFLICTS:
            raise refuse_mixture(source)
        times[time_s][own] = value
        self.count += 1

    def finish(self) -> list[ScrapeSeries]:
        """Return the sources, without the scrapes that were cut off."""
        for source, times in self._sources.values():
            for time_s, series in sorted(times.items()):
                totals: dict[str, float] = defaultdict(float)
                for (name, _), value in series.items():
                    totals[name] += value
                up = totals.pop("up", None)
                source.reports_up |= up is not None
                source.has_answered |= bool(up or totals)
                if totals:
                    source.scrapes.append(Scrape(time_s, dict(totals)))
                elif up == 0:
                    source.failed.append(time_s)
            counts = Counter(name for scrape in source.scrapes for name in scrape.values if not is_lazy(name))
            usual = {name for name, count in counts.items() if 2 * count > len(source.scrapes)}
            if source.is_query and len(usual) < len(counts):
                raise MetricsError(f"the series of {source.address} have different times; query them all at once")
            complete = [scrape for scrape in source.scrapes if usual <= scrape.values.keys()]
            self.incomplete += len(source.scrapes) - len(complete)
            source.scrapes = complete
        return [source for source, _ in self._sources.values()]


@lru_cache(maxsize=1_024)
def _split_series(file: str, series: _Series) -> tuple[_Labels, _Series] | None:
    """Return the labels of a series' target, and its short name with its own labels. Return None if it is not read."""
    labels = dict(series[1])
    if series[0] not in NAMES:
        return None
    if labels.get("grpc_method", _WRITES[0]) not in _WRITES or "etcd" not in labels.get("grpc_service", "etcd"):
        return None
    own = tuple((key, labels.pop(key)) for key in _OWN_LABELS if key in labels)
    if not (labels.get("instance") or labels.get("pod")):
        labels["file"] = file
    name = " ".join([NAMES[series[0]], *(value for key, value in own if key in _DETAILS)])
    return tuple(sorted(labels.items())), (name, own)


@lru_cache(maxsize=1_024)
def _parse_series(text: str) -> _Series:
    [[sample]] = (family.samples for family in text_string_to_metric_families(f"{text} 0"))
    return sample.name, tuple(sample.labels.items())


def _line_values(name: str, text: str, notes: list[str]) -> Iterator[tuple[_Series, float, float]]:
    """Yield the series, time and value of each wanted line. One without a timestamp has that of the date above it."""
    end, date, undated = len(text.rstrip()), Date(-1), Counter[str]()
    has_times = False
    for found in _LINE.finditer(text):
        if found["other"]:
            date = parse_date(found["other"]) or date
            continue
        # The last line may be cut off anywhere.
        is_last = found.end() >= end
        try:
            series = _parse_series(found["series"])
            value, *stamps = map(float, found["numbers"].partition("#")[0].split())
        except ValueError, IndexError:
            if is_last:
                break
            number = text.count("\n", 0, found.start()) + 1
            raise MetricsError(f"{name}, line {number}: this is not Prometheus's text format") from None
        # The format has milliseconds, but `date +%s` and OpenMetrics give seconds.
        time_s = date.time_s if not stamps else stamps[0] if stamps[0] < MAX_TIME_S else stamps[0] / 1_000
        if time_s < 0:
            undated[found["series"]] += 1
        elif not is_last or (time_s > 1e9 and (stamps or found.end() < len(text))):
            has_times = True
            yield series, time_s, value
    if undated and not has_times:
        what = "has scrapes without timestamps" if max(undated.values()) > 1 else "is a single scrape"
        raise MetricsError(f"{name} {what}, so it cannot show what changed or when")
    if undated:
        notes.append(f"Samples in {name} that were skipped, because they have no time: {undated.total():,}.")
    if date.is_local:
        notes.append(f"The dates in {name} have no offset from UTC, so its times are shown as they are written.")


def _query_values(name: str, text: str) -> Iterator[tuple[_Series, float, float]]:
    """Yield the series, time and value of each wanted point in a response of Prometheus."""
    try:
        response = orjson.loads(text)
        if "error" in response:
            raise MetricsError(f"{name} is an error of Prometheus: {response['error']}")
        if response["data"]["resultType"] != "matrix":
            raise MetricsError(f"{name} is the result of an instant query, so it cannot show what changed or when")
        for result in response["data"]["result"]:
            labels = {str(key): str(value) for key, value in result["metric"].items()}
            if "__name__" not in labels:
                raise MetricsError(f"{name} has series without a name; query the metrics without rate() or sum()")
            if (metric := labels.pop("__name__")) in NAMES:
                series = metric, tuple(labels.items())
                yield from ((series, float(time_s), float(value)) for time_s, value in result["values"])
    except MetricsError:
        raise
    except ValueError, KeyError, TypeError, AttributeError:
        raise MetricsError(f"{name} is not a complete response of Prometheus") from None
