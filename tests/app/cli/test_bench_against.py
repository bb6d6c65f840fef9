"""Comparing the engine with an earlier version of itself."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from app.cli import main
from app.cli.benchmarks import against
from app.cli.benchmarks.against import HERE, NoRevisionError, check_out
from app.cli.benchmarks.measurer import Measurer
from app.cli.benchmarks.workloads import WORKLOADS
from tests.app.released_data import RELEASES
from tools.bench.load.against import compare
from tools.bench.load.measures import Options
from tools.bench.server import server

needs_git = pytest.mark.skipif(
    shutil.which("git") is None or not (HERE / ".git").exists(), reason="needs a checkout and git"
)


@pytest.mark.slow
@needs_git
def test_each_workload_has_a_ratio(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    monkeypatch.setattr(against, "TURNS", 1)
    assert against.main("HEAD", 1, ["idle cluster", "no such workload"]) == 0
    told = capsys.readouterr().out
    assert re.search(r"^idle cluster( +\d+\.\d+){3}  \d+\.\d\d to \d+\.\d\d$", told, re.MULTILINE)
    assert "no such workload        cannot be compared: KeyError" in told


@pytest.mark.slow
@needs_git
def test_previous_release_runs_every_workload(tmp_path: Path) -> None:
    try:
        check_out(RELEASES[-1], tmp_path)
    except NoRevisionError:
        pytest.skip("needs the history of the project")
    with Measurer("app.cli.benchmarks.workloads", tmp_path) as release:
        assert all(release.measure(name) > 0 for name in WORKLOADS)


@needs_git
@pytest.mark.parametrize("revision", ["no-such-branch", "--all", ""])
def test_unknown_revision_is_rejected(revision: str, tmp_path: Path) -> None:
    with pytest.raises(NoRevisionError, match="there is no such revision"):
        check_out(revision, tmp_path)
    assert list(tmp_path.iterdir()) == []


def test_benchmark_modes_are_mutually_exclusive(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["bench", "--against", "HEAD", "--grading", "3"]) == 2
    assert "--against can't be used with --grading or --program" in capsys.readouterr().err


@pytest.mark.slow
@needs_git
def test_cost_of_a_room_is_compared_with_a_revision() -> None:
    then, _, _, _, now, _, _, _, ratio = compare("HEAD", Options(sandboxes=5, seconds=2), rounds=1)
    assert now.name == "now, 5 sandboxes: processor per room-second"
    assert ratio.measured == pytest.approx(then.measured / now.measured)


def test_server_runs_the_code_of_the_given_checkout(tmp_path: Path) -> None:
    (tmp_path / "app").mkdir()
    (tmp_path / "app" / "__init__.py").touch()
    lines = "Orbital Raft is at http://127.0.0.1:1/\nThe instructor key is earlier"
    (tmp_path / "app" / "cli.py").write_text(f"def main(): print({lines!r})", encoding="utf-8")
    with server(sources=[tmp_path]) as running:
        assert running.instructor_key == "earlier"
