"""The comparison with PySyncObj."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.bench import peer, report
from app.bench.measurer import HERE, Measurer
from app.bench.work import Work


@pytest.mark.slow
def test_both_implementations_run_the_workload(capsys: pytest.CaptureFixture[str]) -> None:
    with Measurer(peer.MODULE, HERE) as measurer:
        rows = report.measure(Work(entries=30, clients=3), 1, (peer.peer_version(), measurer))
    report.print_table(rows, 30, rows[-1])
    told = capsys.readouterr().out
    assert "times as fast as PySyncObj" in told
    assert all(row.seconds[0] > 0 for row in rows)


def test_an_installed_program_says_that_it_has_no_peer(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(peer, "HERE", tmp_path)
    with pytest.raises(peer.NoPeerError, match="only in a checkout"):
        peer.peer_version()
