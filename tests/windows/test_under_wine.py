"""The README's commands with a Windows Python under Wine, in a clone of HEAD. `make test-windows` runs this file."""

import os
import shutil
import subprocess
import sys

import httpx
import pytest
from websockets.sync.client import connect

from app.checking.own_raft.stage import STAGES
from app.common.wire import PROTOCOL
from tests.app.line import PATIENCE_S, Line
from tests.own_raft.test_rust_starter import PROGRAMS, edit
from tools import wine
from tools.environment import ROOT, locked

# Wine passes each system call to a server process, so everything takes several times as long.
pytestmark = [pytest.mark.slow, pytest.mark.exhaustive, pytest.mark.timeout(7200)]

COMMAND = ".venv/Scripts/orbital-raft.exe"
PYTEST = (wine.PYTHON, "-m", "tools", "test", "-p", "tests.windows.wine_limits")
PROCESS_TESTS = (
    "tests/own_raft/test_protocol_errors.py",
    "tests/own_raft/test_live.py::test_program_run_can_be_crashed_and_forked",
    "tests/local_cluster/test_cluster_command.py::test_a_correct_program_loses_nothing_when_it_is_killed_under_load[python-5]",
)


def run(clone, *command):
    """Run a Windows program. Its standard streams must be pipes or a terminal."""
    return subprocess.run(
        ["wine", *command], cwd=clone, env=wine.variables(), input=b"", capture_output=True, check=False
    )


def output_of(clone, *command):
    result = run(clone, *command)
    assert result.returncode == 0, (result.stdout + result.stderr).decode(errors="replace")
    return result.stdout


def output_on_linux(clone, *arguments):
    command = [sys.executable, "-m", "app.cli", *arguments]
    variables = {**os.environ, "XDG_CACHE_HOME": str(clone / ".cache")}
    return subprocess.run(command, cwd=clone, env=variables, capture_output=True, check=False).stdout


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    """Clone the repository as Git for Windows does. Workers take turns, because they share one Wine."""
    with locked(wine.FOLDER.with_suffix(".lock")):
        if not (ROOT / ".git").exists() or not wine.prepare():
            pytest.skip("NOTHING WAS RUN UNDER WINE: that needs Linux on x86-64, a Git clone, Wine and micromamba")
        folder = tmp_path_factory.mktemp("windows") / "Mes cours é"
        subprocess.run(["git", "clone", "--quiet", "--config", "core.autocrlf=true", ROOT, folder], check=True)
        yield folder


@pytest.fixture(scope="module", autouse=True)
def lab(clone):
    """Install and start the lab, keep it running during all tests, and return its address."""
    command = ["wine", wine.PYTHON, "-m", "tools", "run", "--port", "0", "--no-open", "--data-dir", "data"]
    # The editor is built with deno.
    variables = wine.variables() | {"ORBITAL_EDITOR": "false", "ORBITAL_LOG_LEVEL": "warning"}
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(command, cwd=clone, env=variables, errors="replace", **pipes) as server:
        try:
            printed = ""
            while not (line := server.stdout.readline()).startswith("Orbital Raft is at "):
                assert line, printed
                printed += line
            yield line.split()[4].rstrip("/")
        finally:
            wine.shut_down()


def new_raft(clone, folder):
    output_of(clone, COMMAND, "new", "python", f"build/{folder}")
    return shutil.copy(PROGRAMS / "student_full.py", clone / "build" / folder / "my_raft.py")


def test_the_fast_tests_pass_while_the_lab_runs(clone, lab):
    sys.stdout.write(
        output_of(clone, *PYTEST, "--quick", *os.environ.get("ORBITAL_WINDOWS_TESTS", "").split()).decode(
            errors="replace"
        )
    )
    assert "Orbital Raft" in httpx.get(f"{lab}/lab", timeout=PATIENCE_S, trust_env=False).text


def test_a_lesson_reacts_to_an_action(lab):
    lesson = {"lesson": "why-consensus-is-hard", "scenario": "the-november-storm"}
    seat = httpx.post(f"{lab}/api/rooms", json=lesson, timeout=PATIENCE_S, trust_env=False).json()
    address = f"{lab.replace('http', 'ws')}/ws/rooms/{seat['room']}?key={seat['control']}"
    with connect(address, subprotocols=[PROTOCOL], open_timeout=PATIENCE_S, max_size=None) as socket:
        line = Line(socket)
        line.send(type="act", request=1, text="timeout S2", speed=1, branch="main", position=None)
        assert line.until("question")["state"] == "open"


def test_redirected_grades_of_a_pattern_equal_those_on_linux(clone):
    shutil.copytree(clone / "docs/instructors/example-traces/student-a", clone / "build/traces/Łukasz")
    grade = ("grade", "--names", "--from=folders", "--unsigned=100", "--format", "csv")
    grades = output_of(clone, COMMAND, *grade, "build/trace?")
    assert "Łukasz".encode() in grades
    assert grades == output_on_linux(clone, *grade, "build/traces")


def test_programs_hang_crash_and_run_as_servers(clone):
    output_of(clone, wine.PYTHON, "-m", "tools", "install")
    assert b"skipped" not in output_of(clone, ".venv/Scripts/python.exe", "-X", "utf8", "-m", "pytest", *PROCESS_TESTS)


def test_a_correct_raft_passes_every_stage(clone):
    new_raft(clone, "my raft")
    report = output_of(clone, COMMAND, "test", "--schedules", "5", "python3", "build/my raft/my_raft.py")
    assert f"Total: {len(STAGES)} of {len(STAGES)} stages passed".encode() in report


def test_a_wrong_raft_gets_the_report_that_it_gets_on_linux(clone):
    edit(new_raft(clone, "wrong raft"), "self.voted_for in (None, sender)", "True")
    test = (
        "test",
        "--only",
        "election",
        "--check",
        "votes once",
        "--workers",
        "1",
        "python3",
        "build/wrong raft/my_raft.py",
    )
    result = run(clone, COMMAND, *test)
    assert result.returncode == 1, result.stderr
    report = result.stdout.decode()
    assert "my_raft.py:" in report
    assert report == output_on_linux(clone, *test).decode().replace(f"'{test[-1]}'", f'"{test[-1]}"')
