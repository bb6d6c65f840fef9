"""`orbital-raft cluster`, with real processes on loopback."""

import json
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path

import httpx
import pytest

from app.cli import main
from app.local_cluster import fault_run, load
from app.local_cluster.clients import Workload
from app.local_cluster.console import carry_out
from app.local_cluster.disk import Disk
from app.local_cluster.faults import ROUND
from app.local_cluster.layout import HOST, listen
from app.local_cluster.record_checks import RecordChecks
from app.local_cluster.supervisor import run_cluster
from raft_core.check.linearizability import linearizable
from tests.app.line import NO_CERTIFICATES
from tests.own_raft.test_rust_starter import (
    PROGRAMS,
    build_whole_raft,
    check_a_snapshot_is_written_once,
    edit,
)
from tests.own_raft.test_starters import build, new

pytestmark = pytest.mark.slow

RUN_COMMAND = "from app.cli import main; raise SystemExit(main())"
"""`tests.commands` would import the whole server, which takes seconds and which a cluster does not use."""


@pytest.fixture(autouse=True)
def _surroundings(monkeypatch, tmp_path):
    monkeypatch.setattr(load, "PATIENCE_S", math.inf)
    monkeypatch.setattr(fault_run, "ATTEMPTS", 1_000)
    monkeypatch.setattr("app.local_cluster.supervisor.SILENCE_S", math.inf)
    monkeypatch.setattr("app.common.shell.has_screen", lambda: False)
    # A failed run keeps its folder.
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))


@pytest.fixture
def only(monkeypatch):
    """Return a function that shortens the round to some faults."""
    return lambda *names: monkeypatch.setattr(fault_run, "ROUND", {name: ROUND[name] for name in names})


@pytest.fixture
def light_load(monkeypatch):
    """Make the clients pause between their requests, instead of using all the processor time that there is."""
    next_command = Workload.next_command
    monkeypatch.setattr(
        Workload, "next_command", lambda *given, **more: time.sleep(0.05) or next_command(*given, **more)
    )


def wait_for(find):
    while not (found := find()):
        time.sleep(0.05)
    return found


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
def terminal(folder, *arguments):
    command = [sys.executable, "-c", RUN_COMMAND, "cluster", "--port", "0", "--data", str(folder), *arguments]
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
        if response.status_code not in (503, 504):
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
        assert request("PUT", f"{url}/a/b", "nested").text == "OK\n"
        assert request("GET", f"{url}%2Fa%2Fb").text == "nested\n"
        assert "GET reads, PUT writes" in request("POST", url).text
        assert "There is no GET /kv/. On /kv/KEY" in request("GET", url.removesuffix("greeting")).text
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
def test_a_correct_program_loses_nothing_when_it_is_killed_under_load(
    language, count, tmp_path, tmp_path_factory, only
):
    if count == 5:
        # The test with five servers has the other faults.
        only("leader killed", "followers killed", "all killed")
    command = (
        build_whole_raft(tmp_path_factory) if language == "rust" else build(language, python_raft(tmp_path / "mine"))
    )
    with run_cluster(command, tmp_path / "data", 3, 0) as cluster:
        outcome = fault_run.FaultRun(cluster, print).run(lambda so_far: so_far.kills + 3 >= count)
    assert (outcome.problems, outcome.lost, outcome.untested, outcome.checks.violations) == ([], [], "", {})
    assert outcome.kills >= count
    assert outcome.writes > 0
    assert linearizable(outcome.calls) == "yes"


def test_the_python_starter_writes_a_snapshot_once(tmp_path):
    check_a_snapshot_is_written_once(build("python", python_raft(tmp_path / "mine")))


@pytest.mark.usefixtures("light_load")
def test_a_program_that_does_not_save_its_log_is_caught(tmp_path, capsys, only):
    only("all killed")
    folder = python_raft(tmp_path / "mine")
    edit(folder / "my_raft.py", "self.save(log=self.log, snap=self.snap)", "pass")
    assert main(["cluster", "--faults", "0.1", *build("python", folder)]) == 1
    said = capsys.readouterr().out
    assert re.search(r"Lost writes: [\d,]+\. The first appended", said)
    assert "not linearizable" in said
    assert set(re.findall(r"The probable cause: at [\d.]+ s, S\d (\w+ \w+)", said)) == {"restarted without"}


@pytest.mark.parametrize(
    ("right", "wrong", "fault", "broken"),
    [
        ("== self.current_term and self.quorum(", "== self.current_term and bool(", "leader cut off", "commit_backing"),
        (" and fresh\n", "\n", "lagging candidate", "leader_completeness"),
    ],
    ids=["no majority", "no election restriction"],
)
@pytest.mark.usefixtures("light_load")
def test_a_wrong_raft_fails_and_leaves_its_folder_and_a_page(right, wrong, fault, broken, tmp_path, capsys, only):
    only(fault)
    edit(python_raft(tmp_path / "mine") / "my_raft.py", right, wrong)
    # A server that stalls can lose the election that would show the mistake, so a single run promises nothing.
    codes = (main(["cluster", "--faults", "0.1", *build("python", tmp_path / "mine")]) for _ in range(5))
    assert next(filter(None, codes), 0) == 1
    said = capsys.readouterr().out
    part = re.search(rf"At [\d.]+ s, {broken}: .* \((part-\d+\.jsonl), line \d+\)", said)[1]
    page = Path(re.search(r"The page is (.*)", said)[1])
    assert ("whose log was less up to date" in said) == (broken == "leader_completeness")
    line = "(self.commit_index = n)" if broken == "commit_backing" else "(self.voted_for = sender)"
    assert re.search(rf"at my_raft.py:\d+ {re.escape(line)}", said)
    assert "<!doctype html>" in page.read_text(encoding="utf-8").lower()
    assert (page.parents[1] / "S1" / "stderr.log").exists()
    assert main(["import", str(page.with_name(part))]) == 1
    assert broken in capsys.readouterr().out


def test_a_run_without_confirmed_writes_has_not_tested_anything(tmp_path, capsys, monkeypatch):
    def check_patience(self, since_us, otherwise):
        if any(call.completed > since_us for call in self.workload.calls):
            raise load.NotTestedError(otherwise)

    monkeypatch.setattr(load.Load, "_check_patience", check_patience)
    folder = python_raft(tmp_path / "mine")
    edit(
        folder / "my_raft.py",
        'self.append({"command": command})',
        '" get " in command and self.append({"command": command})',
    )
    assert main(["cluster", "--faults", "0.1", *build("python", folder)]) == 4
    said = capsys.readouterr().out
    assert "NOT TESTED: the cluster did not confirm 20 writes" in said
    assert "Lost writes" not in said


@pytest.mark.usefixtures("light_load")
def test_five_servers_of_the_built_in_raft_pass_a_whole_round(tmp_path, capsys):
    assert main(["cluster", "--servers", "5", "--faults", "0.1"]) == 0
    said = capsys.readouterr().out
    results = r"writes: [\d,]+, which is [\d,]+ a second.\nLongest outage: .*\nLost writes: none.*\nlinearizable: "
    assert re.search(results, said)
    assert ", ".join(f"{name} 1" for name in ROUND) in said
    assert "12 of 12 properties checked" in said
    assert list(tmp_path.iterdir()) == []


def test_a_cut_off_leader_confirms_nothing_and_its_log_is_repaired(tmp_path):
    def put(name, value):
        url = f"{cluster.layout.url(name)}/kv/x"
        return httpx.put(url, content=value, verify=NO_CERTIFICATES, timeout=None).status_code  # noqa: S113

    def cut_off_leader():
        old = wait_for(lambda: cluster.leader)
        assert carry_out(cluster, "isolate", old.lower()) == ""
        wait_for(lambda: all(server.has_links for server in cluster.servers.values()))
        # On a busy machine, it may have lost its office just before.
        if (status := put(old, "lost")) == 504:
            return old
        assert status in (307, 503)
        return carry_out(cluster, "heal")

    with run_cluster(None, tmp_path, 3, 0) as cluster:
        old = wait_for(cut_off_leader)
        wait_for(lambda: any(put(name, "kept") == 200 for name in cluster.layout.names if name != old))
        assert carry_out(cluster, "heal") == ""
        wait_for(lambda: cluster.servers[old].row.state == "follower")
        assert request("GET", f"{cluster.layout.url(old)}/kv/x").text == "kept\n"
        commit = wait_for(lambda: cluster.leader and cluster.servers[cluster.leader].row.commit)
        wait_for(lambda: cluster.servers[old].row.commit >= commit)
        page = (tmp_path / "record" / "run.html").resolve()
        path, link = carry_out(cluster, "show").split("\n")
        assert path == f"The page is {page}"
        assert re.fullmatch(rf"This opens it at .*: {re.escape(page.as_uri())}#event=[1-9]\d*", link)

        assert carry_out(cluster, "resume", "leader") == "No server is paused."
        while carry_out(cluster, "pause", "leader") or not any(each.was_leader for each in paused(cluster)):
            carry_out(cluster, "resume")
        wait_for(lambda: cluster.leader)
        assert (carry_out(cluster, "resume", "leader"), paused(cluster)) == ("", [])
        assert [carry_out(cluster, *line.split()) for line in ("kill s1", "pause all", "resume all")] == [""] * 3
        assert paused(cluster) == []
        assert "There is no S4" in carry_out(cluster, "cut", "s1-s4")
        assert carry_out(cluster, "partition", "s1").startswith("partition: found")

    lines = [
        json.loads(line) for part in cluster.record.list_parts() for line in cluster.record.read(part).splitlines()
    ]
    own = [line for line in lines if line.get("node") == old]
    assert [line["note"] for line in own if "cut" in line][-2:] == [f"isolate {old}", "heal"]
    commands = [entry.get("command") for line in own if "log" in line for entry in line["log"]["entries"]]
    assert commands.index("put x lost") < commands.index("put x kept")
    (checks := RecordChecks(cluster.record)).check(is_complete=True)
    assert checks.violations == {}


def paused(cluster):
    return [server for server in cluster.servers.values() if server.row.state == "paused"]


def test_a_folder_that_an_earlier_release_has_overfilled_opens_and_can_be_emptied(tmp_path):
    data = json.dumps({f"k{number}": "x" * 4_000 for number in range(1_040)})
    disk = {"term": 1, "vote": 0, "snapshot": [1_040, 1, {"data": data}]}
    disk |= {str(n + 1): {"term": 1, "command": f"c{n}/1 put k{n} {'y' * 4_000}"} for n in range(1_040, 1_060)}
    (tmp_path / "cluster.json").write_text('{"version": 1, "servers": 3, "built_in": true}')
    for name in ("S1", "S2", "S3"):
        (tmp_path / name).mkdir()
        with closing(Disk(tmp_path / name / "disk.sqlite")) as opened:
            opened.write(disk)
    with run_cluster(None, tmp_path, 3, 0) as cluster:
        assert cluster.errors == []
        url = f"{cluster.layout.url('S1')}/kv"
        assert [request("GET", f"{url}/{key}").text[0] for key in ("k0", "k1059")] == ["x", "y"]
        refused = request("PUT", f"{url}/new", "value")
        assert (refused.status_code, refused.text[:17]) == (507, "The store is full")
        assert request("GET", f"{url}/new").status_code == 404
        assert {request("DELETE", f"{url}/k{number}").status_code for number in range(20)} == {200}
        assert request("PUT", f"{url}/new", "value").status_code == 200


def test_the_folder_of_another_program_is_named_as_the_likely_cause(tmp_path, capsys):
    first = build("python", python_raft(tmp_path / "first"))
    edit(python_raft(tmp_path / "second") / "my_raft.py", 'disk.get("term", 0)', 'disk["currentTerm"]')
    with run_cluster(first, tmp_path / "data", 3, 0):
        pass
    for _ in range(2):
        assert (
            main(["cluster", "--port", "0", "--data", str(tmp_path / "data"), *build("python", tmp_path / "second")])
            == 1
        )
        assert re.search(r"The likely cause: .* another command: .*first.*--data", capsys.readouterr().out)


@pytest.mark.skipif(sys.platform == "win32", reason="the terminal needs preexec_fn")
def test_quit_fails_after_a_server_has_failed_even_if_it_was_restarted(tmp_path):
    with terminal(tmp_path) as user:
        port = int(user.wait_for("curl -L -X PUT").split(":")[-1].partition("/")[0])
        user.type("kill S1")
        user.wait_for_table(lambda roles: roles[0] == "down")
        with listen(port):
            user.type("restart S1")
            user.wait_for("S1 has stopped: cannot listen")
        user.type("restart S1")
        user.type("quit")
        user.wait_for("FAILED: a server has stopped")
        assert user.process.wait() == 1


@pytest.mark.skipif(sys.platform == "win32", reason="the terminal needs preexec_fn")
def test_the_program_gets_the_election_timeout_and_quit_gives_a_verdict(tmp_path):
    folder, start = python_raft(tmp_path / "mine"), 'self.me = start["you"]'
    edit(folder / "my_raft.py", start, f'{start}; print(self.me, start["election_timeout"], start["heartbeat"])')
    with terminal(tmp_path / "data", "--election-timeout", "0.4", *build("python", folder)) as user:
        assert request("PUT", user.wait_for("curl -L -X PUT").split()[-1], "hello").status_code == 200
        user.type("quit")
        assert "12 of 12 properties were checked, and hold" in user.wait_for("Passed.")
        assert user.process.wait() == 0
    assert "S1 [400000, 800000] 80000" in (tmp_path / "data" / "S1" / "stderr.log").read_text()


@pytest.mark.parametrize("seconds", ["0.01", "500", "soon"])
def test_an_unusable_election_timeout_is_refused(seconds, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(["cluster", "--election-timeout", seconds])
    assert "is not a number of seconds" in capsys.readouterr().err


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
    assert not (tmp_path / "cluster.json").exists()
    with run_cluster(None, tmp_path, 3, 0):
        pass
    assert "has the data of 3 servers of the built-in Raft" in refusal("--servers", "5")
    assert "has the data of 3 servers of the built-in Raft" in refusal(sys.executable)
    assert "cannot start ./nothing: No such file" in refusal("./nothing")
    assert "it is a folder" in refusal(str(tmp_path))
