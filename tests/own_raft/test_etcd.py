"""Tests that etcd's raft library differs from Figure 2 only where docs/students/etcd.md says it does."""

from __future__ import annotations

import shutil
import subprocess
from typing import Final

import pytest

from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import scene_breaks, schedules_break
from tests.own_raft.replays import replayed_at_end
from tools.environment import ROOT
from tools.packages import ETCD_LIBRARY

pytestmark = pytest.mark.slow

MISSING: Final = "ETCD'S LIBRARY IS NOT TESTED: it needs golang-go and golang-etcd-server-dev (docs/students/etcd.md)"


@pytest.fixture(scope="module")
def etcd(tmp_path_factory: pytest.TempPathFactory) -> str:
    """Build the adapter for etcd's library and return its path."""
    if shutil.which("go") is None or not ETCD_LIBRARY.is_dir():
        pytest.skip(MISSING)
    folder = tmp_path_factory.mktemp("own_raft")
    shutil.copytree(ROOT / "own_raft/etcd", folder / "etcd", ignore=shutil.ignore_patterns("etcd-raft"))
    subprocess.run(["make", "-C", str(folder / "etcd")], check=True, capture_output=True, timeout=280)
    return str(folder / "etcd" / "etcd-raft")


def failing(*command: str) -> list[str]:
    """Return the names of the scripts and stages that fail with one seed."""
    failed = []
    with replayed_at_end(command) as processes:
        for stage in STAGES[1:]:
            if stage.needs and stage.needs not in processes.wants:
                continue
            failed += [scene.name for scene in scenes(stage.name) if scene_breaks(processes, stage, scene, (1,))]
            if schedules_break(processes, stage, 1, range(10)):
                failed.append(stage.name)
    return failed


@pytest.mark.parametrize(
    ("options", "failed"),
    [((), ["an old log holds nobody up"]), (("-pre-vote", "-check-quorum"), [])],
    ids=["default", "pre-vote"],
)
def test_only_the_election_timer_differs_with_fixed_membership(etcd: str, options, failed) -> None:
    assert failing(etcd, "-keep-members", *options) == failed


def test_configuration_takes_effect_when_applied(etcd: str) -> None:
    with ProgramProcesses((etcd,), Timeouts()) as processes:
        broken = schedules_break(processes, STAGES[5], 1, range(10))
    assert broken is not None
    assert broken.finding is not None
    assert broken.finding.property == "configuration"
