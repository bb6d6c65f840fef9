"""Behaviour on other systems, as far as Linux can show it."""

import io
import json
import os
import shutil
import socket
import subprocess
import sys
import tomllib
import zipfile
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import httpx
import pytest
from packaging.requirements import Requirement

from app.cli import create_parser, main
from app.cli.files import configure_output
from app.common import shell
from app.common.settings import Settings
from app.server.serving import listen
from app.site.build.runtime import write_files
from app.storage.store import connect
from app.teaching.autograders.container import MAX_WORKERS, worker_count
from app.teaching.autograders.package import grade_package
from tests.grading.sessions import KEY, assignment, session, signed
from tools.environment import succeeds

ROOT = Path(__file__).parents[2]
GIB = 2**30
NEVER_ELECTS = """
import json, sys
for line in sys.stdin:
    print(json.dumps({"timers": {"election": [150000, 300000]}} if "start" in json.loads(line) else {}), flush=True)
"""

HIDE_UNIX = """
import sys
sys.modules.update(dict.fromkeys(["fcntl", "termios", "resource", "pwd", "grp", "pty", "tty"]))
# The standard library and uvicorn choose by `sys.platform`, so they are imported before anything is removed.
import asyncio, multiprocessing.connection, os, select, signal, socket, time, types, uvicorn, app.storage
for module, names in {
    os: "killpg fchmod lchown fork setpgid setsid getuid geteuid getloadavg sched_getaffinity sysconf statvfs",
    signal: "SIGKILL SIGALRM SIGHUP SIGUSR1 SIGPIPE alarm setitimer",
    select: "poll",
    socket: "SO_REUSEPORT",
    time: "clock_gettime tzset",
}.items():
    for name in names.split():
        vars(module).pop(name, None)
# As on Windows, because the function for Unix calls `sched_getaffinity`.
os.process_cpu_count = os.cpu_count
# The folder lock picks its implementation on import.
sys.modules["msvcrt"] = types.SimpleNamespace(LK_NBLCK=2, locking=lambda handle, mode, size: None)
platform, sys.platform = sys.platform, "win32"
import app.storage.lock
sys.platform = platform
del sys.modules["msvcrt"]
"""
RUN_COMMAND = "from app.cli import main; sys.exit(main())"
IMPORT_EVERYTHING = """
import importlib, pkgutil, raft_core
for package in (app, raft_core):
    for found in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
        if not found.name.endswith(("__main__", ".system.windows")):
            print(importlib.import_module(found.name).__name__)
"""


def output_of(*command):
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr or result.stdout
    return result.stdout


@pytest.fixture
def python_3_10(monkeypatch):
    monkeypatch.setenv("PYENV_VERSION", "3.10")
    found = shutil.which("python3.10")
    # A version manager's shim can be on the PATH without the version being installed.
    if found is None or not succeeds([found, "--version"]):
        pytest.skip("NO python3.10 ON THE PATH: THE AUTOGRADERS WERE NOT RUN ON GRADESCOPE'S PYTHON")
    return found


def run_autograder(python, archive, submitted):
    """Unpack an autograder, grade a submission of one file, and return the results."""
    source, submission, metadata, results = paths = [
        archive.with_name(name) for name in ("source", "submission", "metadata.json", "results.json")
    ]
    shutil.unpack_archive(archive, source)
    submission.mkdir()
    shutil.copy(submitted, submission)
    metadata.write_text(json.dumps({"created_at": "2025-11-18T15:00:00.000000-08:00", "users": []}))
    output_of(python, "-I", "-S", "-B", source / "grade.py", *paths)
    return json.loads(results.read_text(encoding="utf-8"))


@pytest.mark.slow
def test_lesson_autograder_runs_on_python_3_10(python_3_10, tmp_path) -> None:
    archive, trace = tmp_path / "autograder.zip", tmp_path / "ada.trace.jsonl"
    archive.write_bytes(grade_package(assignment(), KEY))
    trace.write_bytes(signed(session()))
    results = run_autograder(python_3_10, archive, trace)
    assert results["score"] == 15, results["output"]


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux" or os.geteuid() != 0, reason="ONLY ROOT CAN RUN PROGRAMS AS ANOTHER USER")
def test_program_autograder_runs_on_python_3_10(python_3_10, tmp_path) -> None:
    """The program passes one stage and fails the next, so the code that explains failures runs too."""
    archive, rubric, program = tmp_path / "autograder.zip", tmp_path / "rubric.yaml", tmp_path / "raft.py"
    program.write_text(NEVER_ELECTS)
    rubric.write_text("scenarios: [talk, election]\n")
    options = ["--run", "python3 raft.py", "--rubric", str(rubric), "--seed", "1", "--schedules", "2"]
    assert main(["grade-package", "--program", *options, "--out", str(archive)]) == 0
    results = run_autograder(python_3_10, archive, program)
    assert results["score"] == 4, results
    assert any("run until" in test["output"] for test in results["tests"]), results


def test_java_autograder_installs_a_jdk_and_tries_it_on_the_starter(tmp_path) -> None:
    path = tmp_path / "autograder.zip"
    assert main(["grade-package", "--program", "--language", "java", "--out", str(path)]) == 0
    with zipfile.ZipFile(path) as archive:
        script = archive.read("setup.sh")
    assert b"openjdk-[0-9]+-jdk-headless" in script
    assert b"--check-starter" in script


@pytest.mark.parametrize(
    ("processors", "files", "workers"),
    [
        (2, {}, 2),
        (64, {}, MAX_WORKERS),
        (64, {"cpu.max": "max 100000", "memory.max": "max"}, MAX_WORKERS),
        (64, {"cpu.max": "200000 100000", "memory.max": 6 * GIB}, 2),
        (64, {"cpu.max": "50000 100000"}, 1),
        (64, {"cpu.max": "max 100000", "memory.max": GIB * 3 // 4}, 1),
        (64, {"cpu/cpu.cfs_quota_us": 300_000, "cpu/cpu.cfs_period_us": 100_000}, 3),
        (64, {"cpu/cpu.cfs_quota_us": -1, "cpu/cpu.cfs_period_us": 100_000, "memory/memory.limit_in_bytes": GIB}, 2),
    ],
)
def test_autograder_workers_fit_the_container(tmp_path, processors, files, workers) -> None:
    for name, content in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(f"{content}\n")
    assert worker_count(processors, tmp_path) == workers


def dependency(name):
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    return {requirement.name: requirement for requirement in map(Requirement, project["dependencies"])}[name]


def test_pyjwt_with_the_broken_issuer_check_is_excluded() -> None:
    assert list(dependency("pyjwt").specifier.filter(["2.9.0", "2.10.0"])) == []


def test_time_zones_work_without_a_system_database() -> None:
    assert dependency("tzdata").marker is None
    script = """
import zoneinfo
zoneinfo.reset_tzpath([])
from app.learning.judging.rubric import read_rubric
print(read_rubric({"due": "2026-07-01T12:00", "time_zone": "Europe/Berlin"}).document()["due"])
"""
    assert output_of(sys.executable, "-c", script) == "2026-07-01T10:00:00+00:00\n"


@pytest.mark.slow
def test_serve_responds_without_unix_modules(tmp_path) -> None:
    options = ["serve", "--port", "0", "--no-open", "--data-dir", tmp_path / "data"]
    command, log = [sys.executable, "-c", HIDE_UNIX + RUN_COMMAND, *options], tmp_path / "stderr"
    with log.open("w") as stderr, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=stderr, text=True) as server:
        try:
            greeting = server.stdout.readline()
            assert greeting.startswith("Orbital Raft is at "), log.read_text()
            with httpx.Client(base_url=greeting.split()[4], timeout=600, trust_env=False) as client:
                assert "Orbital Raft" in client.get("/").text
                assert client.post("/api/rooms", json={}).status_code == 201
        finally:
            server.terminate()
    assert "Traceback" not in log.read_text()


@pytest.mark.slow
def test_all_modules_import_without_unix_modules() -> None:
    # Dask also chooses by `sys.platform`.
    imported = output_of(sys.executable, "-c", "import distributed" + HIDE_UNIX + IMPORT_EVERYTHING).split()
    assert {
        "app.cli.test_program",
        "app.checking.own_raft.process",
        "app.teaching.autograders.program_autograder",
    } <= set(imported)


@pytest.fixture
def windows_shell(monkeypatch):
    monkeypatch.setattr(shell, "IS_WINDOWS", True)


def windows_stdout(monkeypatch):
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(io.BytesIO(), "cp1252", newline="\r\n"))
    return sys.stdout.buffer


@pytest.mark.slow
def test_redirected_grades_equal_those_in_a_file(tmp_path, monkeypatch):
    shutil.copytree(ROOT / "docs/instructors/example-traces/student-a", tmp_path / "traces" / "Łukasz")
    grade = ["grade", str(tmp_path / "traces"), "--names", "--from=folders", "--unsigned=100", "--format", "csv"]
    assert main([*grade, "--out", str(tmp_path / "grades.csv")]) == 0
    redirected = windows_stdout(monkeypatch)
    assert main(grade) == 0
    assert "Łukasz".encode() in redirected.getvalue()
    assert redirected.getvalue() == (tmp_path / "grades.csv").read_bytes()


def test_a_terminal_without_unicode_gets_escapes(monkeypatch):
    terminal = windows_stdout(monkeypatch)
    terminal.isatty = lambda: True
    configure_output()
    sys.stdout.write("é ≥")
    sys.stdout.flush()
    assert terminal.getvalue() == b"\xe9 \\u2265"


@pytest.mark.parametrize(("command", "field"), [("import", "log"), ("grade", "traces"), ("verify", "traces")])
def test_patterns_are_expanded_on_windows(windows_shell, tmp_path, monkeypatch, command, field):
    monkeypatch.chdir(tmp_path)
    for name in ("m2.log", "m1.log", "[a].log", "a.log"):
        Path(name).touch()
    args = create_parser().parse_args([command, "m*.log", "[a].l?g", "none*", "-"])
    assert getattr(args, field) == ["m1.log", "m2.log", "[a].log", "none*", "-"]


def test_command_lines_have_the_quotes_and_backslashes_of_windows(windows_shell):
    words = ("python", r"found\é.raft", r"C:\My Raft\raft.py", "a&b", "it's", "")
    line = r'''python found\é.raft "C:\My Raft\raft.py" "a&b" "it's" ""'''
    assert (shell.join(words), shell.split(line)) == (line, words)
    assert shell.quote("My Raft\\") == r'"My Raft\\"'
    assert shell.quote_program(r"C:\Mes cours\orbital-raft.exe") == r'C:\"Mes cours"\orbital-raft.exe'


def test_an_autograder_from_windows_keeps_its_modes(monkeypatch):
    monkeypatch.setattr(zipfile, "sys", SimpleNamespace(**vars(sys) | {"platform": "win32"}))
    with zipfile.ZipFile(io.BytesIO(grade_package(assignment()))) as archive:
        for entry in map(archive.getinfo, ("setup.sh", "run_autograder")):
            assert (entry.create_system, entry.external_attr >> 16) == (3, 0o755)


@pytest.mark.skipif(shutil.which("git") is None, reason="Git is not installed")
def test_git_for_windows_checks_out_the_same_bytes(tmp_path):
    files = {"a.js": b"a;\n", "tests/golden/rosters/a.csv": b"a\r\n"}
    write_files(tmp_path, files | {".gitattributes": (ROOT / ".gitattributes").read_bytes()})
    for command in ("init", "add .", "checkout-index --all --prefix=clone/"):
        output_of("git", "-C", tmp_path, "-c", "core.autocrlf=true", *command.split())
    assert {name: (tmp_path / "clone" / name).read_bytes() for name in files} == files


def test_the_source_names_the_encoding_of_each_text_file():
    """The tests run in Python's UTF-8 mode, which would hide this fault."""
    rule = ("--preview", "--select", "PLW1514", "--no-cache")
    output_of(sys.executable, "-m", "ruff", "check", *rule, ROOT / "app", ROOT / "raft_core", ROOT / "tools")


def test_port_is_not_shared_on_windows(monkeypatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    with listen(Settings(port=0)) as listener:
        assert not listener.getsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR)


def test_journal_flushes_the_drive_cache(tmp_path) -> None:
    with closing(connect(tmp_path / "journal.sqlite")) as connection:
        assert connection.execute("PRAGMA fullfsync").fetchone() == (1,)
