"""`explore`, `grade` and `test` give the same results on a real Dask cluster as without one."""

import os
import pickle
import re
import shutil
import subprocess
import sys
import zipfile
from contextlib import ExitStack
from pathlib import Path

import pytest
from distributed import LocalCluster

from app.checking.own_raft.remote import ProgramFiles
from app.cli import dask_executor, main
from app.common import shell
from tests.app.waiting import wait_until
from tests.grading.sessions import KEY, LESSON, session, signed, wrong
from tests.servers import free_port, is_listening
from tools.environment import ROOT

# The workers are new interpreters, and must have the same build as their client.
pytestmark = [pytest.mark.slow, pytest.mark.plain]
RAFT = ROOT / "tests" / "own_raft" / "programs" / "raft.py"
SCHEDULER = """
import asyncio, sys
from distributed import Scheduler, Worker

async def serve(port):
    local = {"host": "127.0.0.1", "dashboard": False, "dashboard_address": "127.0.0.1:0"}
    async with Scheduler(port=port, **local) as scheduler, Worker(scheduler.address, nthreads=2, **local):
        await scheduler.finished()

asyncio.run(serve(int(sys.argv[1])))
"""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """Run a scheduler and a worker in another process and another folder, and return the options that select them."""
    folder, port = tmp_path_factory.mktemp("dask"), free_port()
    variables = {**os.environ, "PYTHONPATH": str(ROOT), "DASK_TEMPORARY_DIRECTORY": str(folder)}
    with ExitStack() as stack:
        log = stack.enter_context((folder / "log").open("wb"))
        command = [sys.executable, "-c", SCHEDULER, str(port)]
        process = stack.enter_context(subprocess.Popen(command, cwd=folder, env=variables, stderr=log))
        stack.callback(process.kill)
        wait_until(lambda: is_listening(port) or process.poll() is not None)
        assert process.poll() is None, (folder / "log").read_text()
        yield ["--cluster", f"tcp://127.0.0.1:{port}"]


@pytest.fixture
def sent(monkeypatch):
    """Record each task that goes to the cluster, as bytes."""
    tasks, submit = [], dask_executor.DaskExecutor.submit

    def record(self, *call):
        tasks.append(pickle.dumps(call))
        return submit(self, *call)

    monkeypatch.setattr(dask_executor.DaskExecutor, "submit", record)
    return tasks


@pytest.fixture
def run(capsys):
    """Run a command, and return its exit code, its output without durations, and its errors."""

    def run(*arguments):
        code = main([str(each) for each in arguments])
        out, err = capsys.readouterr()
        return code, re.sub(r"[\d.]+ s\.$", "", out, flags=re.MULTILINE), err

    return run


@pytest.mark.parametrize(
    ("options", "code"), [(["--schedules", "55", "--steps", "20"], 0), (["--variant", "forgets_vote"], 1)]
)
def test_explore_prints_the_same_report(cluster, sent, run, options, code):
    local = run("explore", *options, "--workers", "1")
    assert local[0] == code
    assert run("explore", *options, *cluster) == local
    assert len(sent) >= 3


def test_grade_gives_the_same_grades_without_sending_the_key(cluster, sent, run, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("key").write_bytes(KEY)
    with zipfile.ZipFile("class.zip", "w") as archive:
        archive.writestr("ada.trace.jsonl", signed(session()))
        archive.writestr("ben.trace.jsonl", signed(session(participant="Ben", choose=wrong)).decode().encode("utf-16"))
        archive.writestr("forged.trace.jsonl", signed(session(participant="Cy"), bytes(32)))
        archive.writestr("unsigned.trace.jsonl", session(participant="Di"))
        archive.writestr("binary.trace.jsonl", b"\xff\x00\xfe")
        archive.writestr("damaged.zip", "not an archive")
    command = [
        "grade",
        "class.zip",
        "--lesson",
        LESSON,
        "--key",
        "key",
        "--from=files",
        "--unsigned=0",
        "--format",
        "json",
    ]
    local = run(*command, "--workers", "1")
    assert all(f'"{status}"' in local[1] for status in ("verified", "not_verified", "unreadable"))
    assert run(*command, *cluster) == local
    assert len(sent) == 6
    assert not any(KEY in task for task in sent)


def test_a_program_at_a_relative_path_gets_the_same_report(cluster, sent, run, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(RAFT, "mine.py")
    monkeypatch.setattr("app.checking.own_raft.running.BATCH", 1)
    options = ["--only", "election", "--check", "schedules", "--schedules", "2"]
    program = [sys.executable, "-S", "mine.py"]
    local = run("test", *options, "--json", "local.json", "--workers", "1", *program)
    assert local[0] == 0
    assert run("test", *options, "--json", "remote.json", *cluster, *program) == local
    assert Path("remote.json").read_text() == Path("local.json").read_text()
    assert len(sent) == 2


def test_a_failure_on_a_worker_is_explained_as_a_local_one(cluster, sent, run, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("app.checking.own_raft.running.BATCH", 1)
    # Without this, the second run would repeat the first run's failure locally.
    monkeypatch.setattr("app.checking.own_raft.earlier_failures.EarlierFailures.get", lambda *_: None)
    Path("mine.py").write_text(RAFT.read_text().replace("def on_request_vote(", "def misspelt("))
    options = ["--keep-going", "--only", "election", "--check", "schedules", "--schedules", "2"]
    program = [sys.executable, "-S", "mine.py"]
    local = run("test", *options, "--workers", "1", *program)
    assert local[0] == 1
    assert run("test", *options, *cluster, *program) == local
    assert len(sent) == 2


def test_a_worker_without_the_program_is_named(cluster, run, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(RAFT, "mine.py")
    files = ProgramFiles.from_command((sys.executable, "mine.py"))
    monkeypatch.setattr(ProgramFiles, "from_command", lambda command: files)
    for change, problem in ((Path.write_text, "another version of"), (lambda path, _: path.unlink(), "no file")):
        change(Path("mine.py"), "pass")
        code, _, error = run("test", *cluster, sys.executable, "mine.py")
        assert code == 2
        assert re.search(rf"--cluster: the worker tcp://\S+ has {problem} \S+mine.py; every worker needs", error)


def test_a_worker_with_another_version_is_named(cluster, run, monkeypatch):
    monkeypatch.setattr(dask_executor, "build", lambda: "0.0.1")
    code, _, error = run("explore", *cluster)
    assert code == 2
    assert re.search(r"the worker tcp://\S+ has orbital-raft \S+ \(plain, source \w+\), but this is 0.0.1", error)


def test_each_task_checks_its_worker_again(cluster, tmp_path):
    (tmp_path / "mine.py").touch()
    files = ProgramFiles.from_command((sys.executable, str(tmp_path / "mine.py")))
    with dask_executor.connect(cluster[1], files.find_problem) as executor:
        assert executor.submit(max, 1, 2).result() == 2
        (tmp_path / "mine.py").unlink()
        with pytest.raises(dask_executor.DaskError, match="a worker has no file"):
            executor.submit(max, 1, 2).result()


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_command_waits_only_a_while_for_a_worker_after_the_last_has_died(is_replaced, run, monkeypatch, tmp_path):
    command = ["explore", "--schedules", "55", "--steps", "5"]
    monkeypatch.setattr(dask_executor, "POLL_S", 0.02)
    # Even without a dashboard, a scheduler takes port 8787 unless it is given another.
    any_port = {"dashboard": False, "dashboard_address": "127.0.0.1:0"}
    local = {"host": "127.0.0.1", "scheduler_kwargs": any_port, "local_directory": str(tmp_path)}
    with LocalCluster(n_workers=1, threads_per_worker=1, processes=False, protocol="tcp", **local) as own:
        submit = dask_executor.DaskExecutor.submit

        def lose_worker(self, *call):
            monkeypatch.setattr(dask_executor.DaskExecutor, "submit", submit)
            if not is_replaced:
                monkeypatch.setattr(dask_executor, "TIMEOUT_S", 0.2)
            own.scale(0)
            wait_until(lambda: not own.workers and not own.scheduler.workers)
            future = submit(self, *call)
            own.scale(int(is_replaced))
            return future

        monkeypatch.setattr(dask_executor.DaskExecutor, "submit", lose_worker)
        result = run(*command, "--cluster", own.scheduler_address)
    if is_replaced:
        assert result[:2] == run(*command, "--workers", "1")[:2]
    else:
        assert result[0] == 2
        assert "--cluster: all workers have gone, and none came back in 0.2 seconds" in result[2]


def test_an_unreachable_scheduler_is_bad_input(run, monkeypatch):
    monkeypatch.setattr(dask_executor, "TIMEOUT_S", 0.2)
    address = f"tcp://127.0.0.1:{free_port()}"
    code, _, error = run("explore", "--cluster", address)
    assert code == 2
    assert error.startswith(f"orbital-raft: --cluster: cannot reach a Dask scheduler at {address}")
    assert error.count("\n") == 1


def test_a_missing_extra_is_named(run, monkeypatch):
    monkeypatch.delitem(sys.modules, "app.cli.dask_executor")
    monkeypatch.setitem(sys.modules, "distributed", None)
    code, _, error = run("explore", "--cluster", f"tcp://127.0.0.1:{free_port()}")
    assert code == 2
    assert f"pip install {shell.quote('.[dask]')}" in error


@pytest.mark.parametrize("address", ["", "scheduler", "http://127.0.0.1:8786", "tcp://127.0.0.1:99999"])
def test_a_malformed_address_is_refused(address, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(["explore", "--cluster", address])
    assert "such as tcp://HOST:8786" in capsys.readouterr().err


def test_progress_is_shown_only_on_a_terminal(cluster, run, monkeypatch):
    command = ["explore", "--schedules", "30", "--steps", "5", "--variant", "backs_up_one_by_one", *cluster]
    assert run(*command)[2] == ""
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    assert run(*command)[2] == f"\r[{'#' * 25}.....] 25 of 30 schedules\r[{'#' * 30}] 30 of 30 schedules\n"
