"""The writes per second of `orbital-raft cluster` and of a real etcd: `python -m tools.bench.real_clusters`.

Both have three servers on loopback and sync their disks. The same clients write to each leader over HTTP, in turns.
"""

from __future__ import annotations

import json
import time
from base64 import b64encode
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

from app.local_cluster.faults import CLIENTS
from app.local_cluster.layout import HOST
from app.local_cluster.supervisor import POLL_S, run_cluster
from tools.etcd_comparison.real import start_cluster

ROUNDS: Final = 3
ROUND_S: Final = 5.0
ETCD_SNAPSHOT_EVERY: Final = 10_000

Request = Callable[[str], tuple[str, str, str]]
"""A function that returns the method, the path and the body of a write to a key."""


def main() -> None:
    """Print the median of each cluster's rounds, and their ratio."""
    with TemporaryDirectory() as name, ExitStack() as stack:
        etcd = start_cluster(stack, Path(name, "etcd"), ETCD_SNAPSHOT_EVERY)[0].port
        own = stack.enter_context(run_cluster(None, Path(name, "own"), 3, 0))
        while (leader := own.leader) is None:
            time.sleep(POLL_S)
        port = own.layout.http_port(leader)
        rounds = [(_measure(port, _own_write), _measure(etcd, _etcd_write)) for _ in range(ROUNDS)]
    ours, theirs = map(median, zip(*rounds, strict=True))
    print(f"{CLIENTS} clients: the built-in Raft {ours:,.0f} writes/s, etcd {theirs:,.0f}, ratio {ours / theirs:.2f}")


def _own_write(key: str) -> tuple[str, str, str]:
    return "PUT", f"/kv/{key}", "value"


def _etcd_write(key: str) -> tuple[str, str, str]:
    return "POST", "/v3/kv/put", json.dumps({"key": b64encode(key.encode()).decode(), "value": "dmFsdWU="})


def _measure(port: int, request: Request) -> float:
    end_s = time.monotonic() + ROUND_S

    def keep_writing(client: int) -> int:
        confirmed = 0
        with closing(HTTPConnection(HOST, port, timeout=ROUND_S)) as http:
            while time.monotonic() < end_s:
                http.request(*request(f"key-{client}"))
                response = http.getresponse()
                response.read()
                confirmed += response.status == HTTPStatus.OK
        return confirmed

    with ThreadPoolExecutor(CLIENTS) as pool:
        return sum(pool.map(keep_writing, range(CLIENTS))) / ROUND_S


if __name__ == "__main__":
    main()
