"""Commands and worker processes that start in a tenth of the usual time, by forking one that has loaded everything."""

import multiprocessing
import os
import subprocess
import sys
import threading
from concurrent.futures import process as process_pools
from multiprocessing import reduction
from random import Random
from tempfile import TemporaryFile
from unittest.mock import patch

from app.cli import main
from app.common import workers
from app.lab.live import opening
from app.teaching.grading import work
from tests import idle_connections

CAN_FORK = "forkserver" in multiprocessing.get_all_start_methods()


def fork_workers():
    """Make the servers and graders in this process fork their workers, or else share them.

    A server that runs as a command spawns them, as it does in production.
    """
    if CAN_FORK:
        workers.get_context = work.get_context = lambda _method: _fork_context()
    else:
        workers._Pool = _SharingPool


class _SharingPool(workers._Pool):
    """A pool that leaves its idle processes to later tests, because Windows takes seconds to start one."""

    _shared = [], threading.Lock()

    def __init__(self, *arguments):
        super().__init__(*arguments)
        # The tests of pools need their own processes.
        if "test_workers.py" not in os.environ.get("PYTEST_CURRENT_TEST", ""):
            self._idle, self._lock = self._shared

    def close(self, wait):
        with self._lock:
            if self._idle is self._shared[0]:
                self._idle = []
        super().close(wait)


def use_normal_priority():
    """Run background jobs at the priority of the tests. At a lower one, they get little time on a busy machine."""
    workers.PUBLIC_NICENESS = 0


def _fork_context():
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload([*({"tests.compiled"} & sys.modules.keys()), "tests.preload"])
    return context


def start(arguments, stdout, stderr, *, new_interpreter=False):
    """Start `orbital-raft` with its output in open files, and return the process.

    All forked processes have the same hash seed and imported modules. Use a `new_interpreter` where that matters.
    """
    arguments = [str(each) for each in arguments]
    if CAN_FORK and not new_interpreter:
        return Forked(arguments, stdout, stderr)
    command = [sys.executable, "-m", __name__, *arguments]
    return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=stdout, stderr=stderr)


def run(*arguments):
    """Run `orbital-raft` to its end, and return its exit code and output as `subprocess.run` does."""
    with TemporaryFile("w+", encoding="utf-8") as stdout, TemporaryFile("w+", encoding="utf-8") as stderr:
        code = start(arguments, stdout, stderr).wait(timeout=None)
        stdout.seek(0)
        stderr.seek(0)
        return subprocess.CompletedProcess(arguments, code, stdout.read(), stderr.read())


class Forked:
    """A forked process, with the methods of `subprocess.Popen` that watch and end it."""

    def __init__(self, arguments, stdout, stderr):
        given = arguments, dict(os.environ), _Inherited(stdout), _Inherited(stderr)
        # A daemon is terminated when the tests end, even if a failed test has left it running.
        self._process = _fork_context().Process(target=_run, args=given, daemon=True)
        self._process.start()

    def poll(self):
        return self._process.exitcode

    def send_signal(self, number):
        os.kill(self._process.pid, number)

    def terminate(self):
        self._process.terminate()

    def kill(self):
        self._process.kill()

    def wait(self, timeout):
        self._process.join(timeout)
        if self._process.exitcode is None:
            raise subprocess.TimeoutExpired("orbital-raft", timeout)
        return self._process.exitcode


class _Inherited:
    """An open file that becomes a file descriptor of the child process when it is unpickled there."""

    def __init__(self, file):
        self._file = file

    def __reduce__(self):
        return _detach, (reduction.DupFd(self._file.fileno()),)


def _detach(duplicate):
    return duplicate.detach()


def _run(arguments, variables, stdout, stderr):
    # A daemon may not start the server's worker processes.
    multiprocessing.current_process().daemon = False
    os.environ.clear()
    os.environ.update(variables)
    sys.stdout, sys.stderr = _redirect(1, stdout), _redirect(2, stderr)
    try:
        _main(arguments)
    finally:
        # An interpreter does this first when it exits. A forked process first closes its queues, so a worker that has
        # not been told to stop by then would be waited for forever.
        process_pools._python_exit()


def _repeat_sandbox():
    """Give every sandbox of a server the same seed, so that a test sees the same run each time."""
    with patch.object(opening.secrets, "randbelow", Random(0).randrange):  # noqa: S311 - not a secret
        scenario = opening.sandbox_scenario()
    opening.sandbox_scenario = lambda: scenario


def _main(arguments):
    use_normal_priority()
    if arguments[:1] == ["serve"]:
        _repeat_sandbox()
    idle_connections.keep_open()
    sys.exit(main(arguments))


def _redirect(standard, descriptor):
    """Make a file descriptor one of the standard ones, and return a line-buffered stream for it."""
    os.dup2(descriptor, standard)
    os.close(descriptor)
    return os.fdopen(standard, "w", buffering=1, encoding="utf-8", closefd=False)


if __name__ == "__main__":
    _main(sys.argv[1:])
