"""The manual's two recipes for collecting metrics, run in a shell as printed, with their placeholders filled in."""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import urlencode

from app.lab.offline.metrics.recipes import LOOP, QUERY

HOST: Final = "127.0.0.1"


@contextmanager
def run_loop(port: int, interval_s: int, path: Path, tools: Path | None = None) -> Iterator[None]:
    """Scrape a member into a file. Programs in the folder `tools` replace those of the system."""
    command = LOOP.replace("MEMBER:2379", f"{HOST}:{port}").replace("sleep 1", f"sleep {interval_s}")
    with subprocess.Popen(
        ["sh", "-c", command.replace("m1.prom", path.name)],
        cwd=path.parent,
        env=_environment(tools),
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    ) as shell:
        try:
            yield
        finally:
            os.killpg(shell.pid, signal.SIGKILL)


def _environment(tools: Path | None = None) -> dict[str, str]:
    folders = [str(tools)] if tools else []
    return {**os.environ, "no_proxy": HOST, "PATH": os.pathsep.join([*folders, os.environ["PATH"]])}


@dataclass(slots=True, frozen=True)
class Prometheus:
    """A Prometheus on loopback, with a job for each interval."""

    port: int
    process: subprocess.Popen[bytes]

    @classmethod
    @contextmanager
    def run(cls, ports: Mapping[str, int], intervals_s: Sequence[int]) -> Iterator[Prometheus]:
        """Scrape members, which get their names as the label `pod`. Wait for the first scrape of each."""
        targets = [{"targets": [f"{HOST}:{port}"], "labels": {"pod": name}} for name, port in ports.items()]
        jobs = [
            {"job_name": f"etcd-{each}s", "scrape_interval": f"{each}s", "static_configs": targets}
            for each in intervals_s
        ]
        with socket.create_server((HOST, 0)) as listener:
            port = listener.getsockname()[1]
        options = ["--config.file=config.yml", "--storage.tsdb.path=data", f"--web.listen-address={HOST}:{port}"]
        with TemporaryDirectory(prefix="prometheus-") as folder:
            Path(folder, "config.yml").write_text(json.dumps({"scrape_configs": jobs}), encoding="utf-8")
            with subprocess.Popen(["prometheus", *options], cwd=folder, stderr=subprocess.DEVNULL) as process:
                try:
                    prometheus = cls(port, process)
                    prometheus.wait_for_scrapes(1, len(ports))
                    yield prometheus
                finally:
                    process.kill()

    def wait_for_scrapes(self, count: int, targets: int) -> None:
        """Wait until that many targets have answered `count` scrapes each."""
        query = urlencode({"query": f"sum_over_time(up[10m]) >= {count}"})
        while self.process.poll() is None:
            with suppress(OSError, HTTPException, ValueError), closing(HTTPConnection(HOST, self.port)) as http:
                http.request("GET", f"/api/v1/query?{query}")
                if len(json.load(http.getresponse())["data"]["result"]) >= targets:
                    return
            time.sleep(0.25)
        raise OSError("Prometheus has ended")

    def query(self, interval_s: int, folder: Path) -> None:
        """Write the scrapes of one job to `etcd.json` in a folder."""
        end = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 1))
        command = QUERY.replace("PROMETHEUS:9090", f"{HOST}:{self.port}").replace("JOB", f"etcd-{interval_s}s")
        subprocess.run(["sh", "-c", command.replace("END", end)], cwd=folder, env=_environment(), check=True)
