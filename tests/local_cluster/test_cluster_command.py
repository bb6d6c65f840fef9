"""`orbital-raft cluster`, with real processes on loopback."""

import math
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import httpx
import pytest

from app.checking.own_raft.stage import STAGES
from app.cli import main
from app.local_cluster import faults
from app.local_cluster.layout import HOST, listen
from app.local_cluster.supervisor import module_command, run_cluster
from raft_core.check.linearizability import linearizable
from tests.app.line import NO_CERTIFICATES
from tests.own_raft.test_rust_starter import PROGRAMS, ReplayingInOneProcess, broken_scripts, edit, whole_raft
from tests.own_raft.test_starters import build, new

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _patience(monkeypatch):
    monkeypatch.setattr(faults, "PATIENCE_S", math.inf)


def python_raft(folder):
    shutil.copy(PROGRAMS / "student_full.py", new("python", folder) / "my_raft.py")
    return folder


class Terminal:
    """The command without `--faults`."""

    def __init__(self, process):
        self.process = process

    def type(self, line):
        self.process.stdin.write(f"{line}\n")
        self.process.stdin.flush()

    def wait_for(self, text):
        return next(line for line in self.process.stdout if text in line)

    def wait_for_table(self, is_wanted):
        """Return the first table whose roles are as wanted, as the cells of each server."""
        while True:
            self.wait_for("server  role")
            rows = {name: cells for name, *cells in (next(self.process.stdout).split() for _ in range(3))}
            if is_wanted([role for role, *_ in rows.values()]):
                return rows


@contextmanager
def terminal(folder):
    command = [sys.executable, "-m", "tests.commands", "cluster", "--port", "0", "--data", str(folder)]
    # Tests that run in the background have inherited that Ctrl+C is ignored.
    options = {"preexec_fn": partial(signal.signal, signal.SIGINT, signal.SIG_DFL), "text": True}
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, **options) as process:
        try:
            yield Terminal(process)
        finally:
            process.kill()


def request(method, url, content=None):
    """Repeat a request until a leader answers it."""
    while True:
        response = httpx.request(
            method, url, content=content, follow_redirects=True, verify=NO_CERTIFICATES, timeout=60
        )
        if not response.is_server_error:
            return response
        time.sleep(0.1)


def descendants(pid):
    children = [
        int(child) for each in Path(f"/proc/{pid}/task").iterdir() for child in (each / "children").read_text().split()
    ]
    return [*children, *(below for child in children for below in descendants(child))]


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


@pytest.mark.skipif(sys.platform != "linux", reason="it finds the processes in /proc")
def test_data_survives_killing_all_servers_and_ctrl_c_leaves_no_process(tmp_path, capsys):
    with terminal(tmp_path) as user:
        url = user.wait_for("curl -L -X PUT").split()[-1]
        assert request("GET", url).status_code == 404
        assert request("PUT", url, "héllo").text == "OK\n"
        assert [request(method, url, "x" * 5_000).status_code for method in ("PUT", "POST")] == [400, 405]
        user.type("")
        rows = user.wait_for_table(lambda roles: roles.count("follower") == 2)
        for *_, address in rows.values():
            assert request("GET", f"{address}/kv/greeting").text == "héllo\n"

        assert main(["cluster", "--port", "0", "--data", str(tmp_path)]) == 2
        assert "another cluster is using" in capsys.readouterr().err

        for *_, pid, _ in rows.values():
            os.kill(int(pid), signal.SIGKILL)
        user.wait_for_table(lambda roles: roles == ["down"] * 3)
        for line, says in (("pause s2", "restart S2"), ("kill leader", "no leader"), ("kill S4", "Type kill S1")):
            user.type(line)
            user.wait_for(says)
        user.type("restart all")
        user.wait_for_table(lambda roles: "leader" in roles and "starting" not in roles)
        assert request("GET", url).text == "héllo\n"

        user.type("pause S3")
        user.wait_for_table(lambda roles: roles[2] == "paused")
        processes = descendants(user.process.pid)
        assert len(processes) >= 6
        user.process.send_signal(signal.SIGINT)
        assert user.process.wait() == 130
    while any(map(is_running, processes)):
        time.sleep(0.05)


@pytest.mark.ci_sample("python-5", "rust-5")
@pytest.mark.parametrize("count", [5, 50])
@pytest.mark.parametrize("language", ["python", "rust"])
def test_a_correct_program_loses_nothing_when_it_is_killed_under_load(language, count, tmp_path):
    command = build(language, {"python": python_raft, "rust": whole_raft}[language](tmp_path / "mine"))
    with run_cluster(command, tmp_path / "data", 3, 0) as cluster:
        # The run ends by killing all three.
        outcome = faults.FaultRun(cluster, print).run(lambda so_far: so_far.kills + 3 >= count)
    assert (outcome.problems, outcome.lost) == ([], [])
    assert outcome.kills >= count
    assert outcome.writes > 0
    assert linearizable(outcome.calls) == "yes"


def test_a_program_that_does_not_save_its_log_is_caught(tmp_path, capsys):
    folder = python_raft(tmp_path / "mine")
    edit(folder / "my_raft.py", "self.save(log=self.log, snap=self.snap)", "pass")
    assert main(["cluster", "--faults", "0.1", *build("python", folder)]) == 1
    said = capsys.readouterr().out
    assert re.search(r"Lost writes: \d+\. The first appended", said)
    assert "not linearizable" in said


def test_five_servers_of_the_built_in_raft_report_their_results(capsys):
    assert main(["cluster", "--servers", "5", "--faults", "0.1"]) == 0
    results = r"writes: [\d,]+, which is [\d,]+ a second.\nLongest outage: .*\nLost writes: none.*\nlinearizable: "
    assert re.search(results, capsys.readouterr().out)


def test_the_built_in_raft_passes_the_scripts_for_programs():
    stages = [stage for stage in STAGES if stage.needs != "change"]
    assert broken_scripts(module_command("app.local_cluster.built_in"), stages, ReplayingInOneProcess) == []


@pytest.mark.parametrize(
    ("how", "says"),
    [("exit", "exit code 101 .*\nindex out of range\nThe input was .*timer"), ("mute", "without answering this one")],
)
def test_a_program_that_crashes_or_hangs_is_named_with_its_input(how, says, capsys):
    assert main(["cluster", "--faults", "60", sys.executable, str(PROGRAMS / "misbehaving.py"), how]) == 1
    assert re.search(rf"S\d has stopped: the program failed: .*{says}", capsys.readouterr().out)


def test_a_cluster_that_cannot_start_says_why(tmp_path, capsys):
    def refusal(*arguments):
        assert main(["cluster", "--data", str(tmp_path), *arguments]) == 2
        return capsys.readouterr().err

    with listen(0) as taken:
        host, port = taken.getsockname()
        assert host == HOST
        assert f"port {port}: address already in use. Choose other ports with --port" in refusal("--port", str(port))
    assert "has the data of 3 servers of the built-in Raft" in refusal("--servers", "5")
    assert "has the data of 3 servers of the built-in Raft" in refusal(sys.executable)
    assert "cannot start ./nothing: No such file" in refusal("./nothing")
    assert "it is a folder" in refusal(str(tmp_path))
