"""Serialization of readings for browsers."""

from typing import Any

from raft_core.ids import SERVER_NAMES
from raft_core.metrics.baseline import baseline
from raft_core.metrics.reading import CLUSTER_METRICS, SERVER_METRICS, ClusterMetrics, Reading, ServerMetrics


def reading_document(reading: Reading, *, with_baseline: bool = True) -> dict[str, Any]:
    """Serialize a reading, with servers by name."""
    healthy = baseline(reading) if with_baseline else None
    return {
        "time_us": reading.time_us,
        "window_us": reading.window_us,
        "cluster": _cluster(reading.cluster),
        "servers": {SERVER_NAMES[server]: _server(metrics) for server, metrics in reading.servers.items()},
        "healthy": {"cluster": _cluster(healthy.cluster), "server": _server(healthy.server)} if healthy else None,
    }


def _cluster(metrics: ClusterMetrics) -> dict[str, Any]:
    return {name: getattr(metrics, name) for name in CLUSTER_METRICS}


def _server(metrics: ServerMetrics) -> dict[str, Any]:
    return {name: getattr(metrics, name) for name in ("role", *SERVER_METRICS)}
