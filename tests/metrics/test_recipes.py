"""The manual's recipes, run as printed against a real etcd and a real Prometheus on loopback."""

import re
import shutil
import time
from contextlib import ExitStack

import pytest

from app.lab.offline.metrics.recipes import LOOP, QUERY
from app.lab.offline.metrics.scrapes import NAMES
from raft_core.metrics.sample import values_of
from tests.servers import require
from tools.environment import ROOT
from tools.etcd_comparison.collectors import Prometheus, run_loop
from tools.etcd_comparison.conclusions import read_folder
from tools.etcd_comparison.real import run_cluster

SCRAPES = 5
MEASURED = ("latency", "elections", "commits", "lag", "disk", "heartbeats", "errors", "quota")


def has_stalled(recording):
    """Return whether etcd itself counted a late heartbeat, an election, an error or a slow write."""
    limits = {"heartbeats": 0, "elections": 0, "errors": 0, "disk": 20, "latency": 100, "network": 50}
    return any(value > limit for chart, limit in limits.items() for value in values_of(recording.samples, chart))


def test_the_manual_prints_the_recipes_that_are_run():
    manual = (ROOT / "docs/reference/metrics.md").read_text(encoding="utf-8")
    assert (manual.count(LOOP), manual.count(QUERY)) == (1, 1)


def test_both_recipes_keep_every_metric_that_is_read():
    for kept in (re.search(r"/\^(\(.*\))/", LOOP)[1], re.search(r'__name__=~"(.*?)"', QUERY)[1]):
        assert [name for name in NAMES if not re.match(kept, name)] == []


@pytest.mark.slow
def test_both_recipes_record_a_healthy_cluster_without_an_invented_alarm(tmp_path):
    for program in ("etcd", "prometheus", "curl"):
        require(program)
    # The `date` of macOS prints the letter instead of nanoseconds.
    old_date = tmp_path / "date"
    old_date.write_text(f'#!/bin/sh\nexec {shutil.which("date")} "$(echo "$1" | sed s/%N/N/)"\n', encoding="utf-8")
    old_date.chmod(0o755)
    with run_cluster() as cast, ExitStack() as stack:
        ports = {name: member.port for name, member in cast.items()}
        for name, port in ports.items():
            stack.enter_context(run_loop(port, 1, tmp_path / f"{name}.prom", tmp_path if name == "S3" else None))
        prometheus = stack.enter_context(Prometheus.run(ports, [1]))
        prometheus.wait_for_scrapes(SCRAPES, len(ports))
        prometheus.query(1, tmp_path)
        while any(path.read_text(encoding="utf-8").count("\nup 1 ") < SCRAPES for path in tmp_path.glob("*.prom")):
            time.sleep(0.1)

    assert re.search(r"\nup 1 \d{10}000\n", (tmp_path / "S3.prom").read_text(encoding="utf-8"))
    assert re.search(r"\nup 1 \d{10}(?!000)\d{3}\n", (tmp_path / "S1.prom").read_text(encoding="utf-8"))
    for files in ("*.prom", "etcd.json"):
        recording = read_folder(tmp_path, files)
        assert {name for sample in recording.samples for name in sample["servers"]} == set(ports)
        assert [chart for chart in MEASURED if not values_of(recording.samples, chart)] == []
        assert not any("left out" in note for note in recording.notes)
        # An overloaded machine really does stall etcd. Then an alarm is right, and the scrapes show the reason.
        assert recording.changes == [] or has_stalled(recording), recording.lines()
