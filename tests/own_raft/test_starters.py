"""Tests that the starter projects and the manual's examples build offline and answer every input."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Final, NamedTuple

import pytest

from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.system import find_program
from app.checking.own_raft.talk import talk
from app.checking.own_raft.trial import scene_breaks
from app.cli import main
from app.cli.new import languages
from tests.own_raft.replays import replayed_at_end
from tools.environment import ROOT

MANUAL: Final = (ROOT / "docs/students/your-own-raft.md").read_text(encoding="utf-8")
JVM_OPTIONS: Final = ("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=10")
JAVAC: Final = f"javac -J{' -J'.join(JVM_OPTIONS)} -XDstringConcat=inline"
JAVA: Final = ("java", *JVM_OPTIONS)
"""Tests start hundreds of short processes, so these commands compile and link less at run time."""
CARGO_VARIABLES: Final = {"CARGO_INCREMENTAL": "0", "CARGO_PROFILE_DEV_DEBUG": "1"}
"""These halve the time of a build. No project is built twice, and a backtrace needs only line numbers."""


class Project(NamedTuple):
    """The commands that build and run a project, both relative to its folder."""

    tool: str
    build: str
    program: tuple[str, ...]


PROJECTS: Final = {
    "cpp": Project("g++", "make CXXFLAGS=-Og", ("./my-raft",)),
    "go": Project("go", "go build", ("./my-raft",)),
    "java": Project("javac", f"{JAVAC} -d build Main.java", (*JAVA, "-cp", "build", "Main")),
    "python": Project("python3", "", (sys.executable, "my_raft.py")),
    "rust": Project("cargo", "cargo build --offline --quiet", ("target/debug/my-raft",)),
}


def skip_without_compiler(language: str) -> None:
    if find_program(tool := PROJECTS[language].tool) is None:
        pytest.skip(f"THE PROJECT IN {language.upper()} IS NOT TESTED: there is no {tool} here")


def build(language: str, folder: Path) -> tuple[str, ...]:
    """Build a project and return a command that runs it from any directory."""
    skip_without_compiler(language)
    project = PROJECTS[language]
    if project.build:
        subprocess.run(project.build.split(), cwd=folder, env=os.environ | CARGO_VARIABLES, check=True, timeout=280)
    return command_of(language, folder)


def command_of(language: str, folder: Path) -> tuple[str, ...]:
    """Return a command that runs a built project from any directory."""
    return tuple(str(folder / part) if (folder / part).exists() else part for part in PROJECTS[language].program)


def new(language: str, folder: Path) -> Path:
    assert main(["new", language, str(folder)]) == 0
    return folder


@pytest.mark.parametrize("language", PROJECTS)
def test_a_new_project_has_the_briefs(language: str, tmp_path: Path) -> None:
    assert "BRIEFS.md" in (new(language, tmp_path) / "README.md").read_text(encoding="utf-8")
    for name in ("BRIEFS.md", "BRIEFS.zh-CN.md"):
        text = (tmp_path / name).read_text(encoding="utf-8")
        assert all(f"\n## {stage.name}\n" in text for stage in STAGES)
        assert "](/" not in text


def test_every_language_is_covered() -> None:
    assert languages() == sorted(PROJECTS)


@pytest.mark.slow
@pytest.mark.parametrize("language", ["python", "rust"])
def test_empty_project_fails_only_the_election_timer_check(language: str, tmp_path: Path) -> None:
    """test_typed_starters.py checks the other languages, with the build that their unit tests need."""
    check_only_the_election_timer_is_missing(build(language, new(language, tmp_path / "mine")))


def check_only_the_election_timer_is_missing(command: tuple[str, ...]) -> None:
    with ProgramProcesses(command, Timeouts()) as processes:
        checks = talk(processes, STAGES[0], scenes("talk")[0], 1)
    assert [check.name for check in checks if check.state == "failed"] == ["sets its election timer"]


def elects(command: tuple[str, ...]) -> None:
    """Assert that a program passes the first two stages with one seed."""
    with replayed_at_end(command) as processes:
        assert {check.state for check in talk(processes, STAGES[0], scenes("talk")[0], 1)} == {"passed"}
        for scene in scenes("election"):
            assert not scene_breaks(processes, STAGES[1], scene, (1,)), scene.name


@pytest.mark.slow
def test_python_example_elects_a_leader(tmp_path: Path) -> None:
    project = new("python", tmp_path / "mine") / "my_raft.py"
    [written] = re.findall(r"```python\n(.*?)```", MANUAL, re.DOTALL)
    project.write_text(written, encoding="utf-8")
    elects((sys.executable, str(project)))


@pytest.mark.slow
def test_rust_example_elects_a_leader(tmp_path: Path) -> None:
    project = new("rust", tmp_path / "mine")
    shutil.copy(ROOT / "docs/students/election.rs", project / "src" / "raft.rs")
    elects(build("rust", project))
