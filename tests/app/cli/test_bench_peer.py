"""The comparison with PySyncObj."""

from __future__ import annotations

import sys

import pytest

from app.cli.benchmarks import peer, report
from app.cli.benchmarks.measurer import HERE, Measurer
from app.cli.benchmarks.work import Work


@pytest.mark.slow
def test_both_implementations_run_the_workload(capsys: pytest.CaptureFixture[str]) -> None:
    with Measurer(peer.MODULE, HERE) as measurer:
        rows = report.measure(Work(entries=30, clients=3), 1, (peer.peer_version(), measurer))
    report.print_table(rows, 30, rows[-1])
    told = capsys.readouterr().out
    assert "times as fast as PySyncObj" in told
    assert all(row.seconds[0] > 0 for row in rows)


def test_missing_pysyncobj_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "path", [])
    with pytest.raises(peer.NoPeerError, match="not installed"):
        peer.peer_version()
