"""A Dask cluster as a `concurrent.futures` executor, for the commands that take `--cluster`."""

from __future__ import annotations

import hashlib
import logging
import pickle
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import CancelledError, Executor, Future
from contextlib import contextmanager, suppress
from functools import cache, partial
from pathlib import Path
from time import monotonic
from typing import Any, Final

import dask.config
from distributed import Client, KilledWorker
from distributed.comm.core import CommClosedError

import raft_core
from raft_core.sim import world

TIMEOUT_S: Final = 30.0
"""The time to wait for the scheduler, and for a worker whenever it has none."""
POLL_S: Final = 1.0
NOISY_LOGGERS: Final = ("distributed", "distributed.client", "tornado.application")
"""Loggers that print a traceback for errors that we report, and for tasks that finish while they are cancelled."""

Requirement = Callable[[], str]
"""A function that runs on a worker and returns what is missing there, or "". It must be picklable."""


class DaskError(Exception):
    """Dask cannot do the work. The message is for the user."""


class DaskExecutor(Executor):
    """An executor whose tasks check their worker first, because workers can join at any time."""

    def __init__(self, client: Client, requirement: Requirement | None) -> None:
        self.workers: int = sum(client.nthreads().values())
        self.has_lost_workers = False
        """Whether tasks were cancelled because no worker was left."""
        self._client = client
        self._pending: set[Future[Any]] = set()
        self._executor: Executor = client.get_executor(pure=False)
        self._expected = build(), pickle.dumps(requirement)

    def submit[**P, T](self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        """Schedule a call on a worker."""
        # Dask would search the arguments for its own objects, and rebuild the containers and dataclasses among them.
        call = pickle.dumps(partial(fn, *args, **kwargs))
        future: Future[T] = self._executor.submit(_run, *self._expected, call)  # type: ignore[arg-type]
        self._pending.add(future)
        future.add_done_callback(self._pending.discard)
        return future

    def watch_workers(self, is_stopped: threading.Event) -> None:
        """Cancel the tasks when there has been no worker for `TIMEOUT_S`, because Dask would wait forever."""
        seen_at = monotonic()
        # Without the scheduler, Dask cancels the tasks itself.
        with suppress(Exception):
            while not is_stopped.wait(POLL_S):
                if self._client.nthreads():
                    seen_at = monotonic()
                elif monotonic() - seen_at >= TIMEOUT_S:
                    for future in self._pending.copy():
                        self.has_lost_workers = True
                        future.cancel()


@contextmanager
def connect(address: str, requirement: Requirement | None = None) -> Iterator[DaskExecutor]:
    """Connect to a scheduler and check its workers. Raises DaskError, also if the cluster fails later."""
    # A batch of large traces is a large task, which is intended.
    with _quiet_loggers(), dask.config.set({"distributed.admin.large-graph-warning-threshold": "1 GB"}):
        try:
            client = Client(address, timeout=TIMEOUT_S, set_as_default=False)
        except (OSError, TypeError, ValueError) as error:
            raise DaskError(f"cannot reach a Dask scheduler at {address}: {error.__cause__ or error}") from None
        executor, is_stopped = None, threading.Event()
        # Closing the client cancels its remaining tasks.
        try:
            _check_workers(client, requirement)
            executor = DaskExecutor(client, requirement)
            threading.Thread(target=executor.watch_workers, args=(is_stopped,), daemon=True).start()
            yield executor
        except KilledWorker:
            raise DaskError("one task killed several workers in a row; their logs say why") from None
        except Exception as error:
            if isinstance(error, CancelledError) and executor is not None and executor.has_lost_workers:
                raise DaskError(
                    f"all workers have gone, and none came back in {TIMEOUT_S:g} seconds; their logs say why"
                ) from None
            if isinstance(error, CancelledError | CommClosedError) or client.status != "running":
                raise DaskError(f"lost the connection to the scheduler at {address}") from None
            raise
        finally:
            is_stopped.set()
            client.close()


@cache
def build() -> str:
    """Describe the installed code. The version number alone would not tell two commits apart."""
    digest = hashlib.sha256()
    for top in (Path(raft_core.__path__[0]), Path(__file__).parents[1]):
        for name in sorted(path.relative_to(top).as_posix() for path in top.rglob("*.py")):
            if not name.startswith("_data/"):
                digest.update((top / name).read_bytes().replace(b"\r\n", b"\n"))
    # The two builds pickle their objects differently.
    kind = "plain" if world.__file__.endswith(".py") else "compiled"
    return f"{raft_core.ENGINE_VERSION} ({kind}, source {digest.hexdigest()[:12]})"


def _check_workers(client: Client, requirement: Requirement | None) -> None:
    try:
        client.wait_for_workers(1, timeout=TIMEOUT_S)
    except TimeoutError:
        raise DaskError("the scheduler has no workers; start some with `dask worker`") from None
    problems = client.run(_find_problem, build(), pickle.dumps(requirement), on_error="return")
    for worker, problem in sorted(problems.items()):
        if isinstance(problem, Exception):
            raise DaskError(f"the worker {worker} needs orbital-raft {build()}: {problem}")
        if problem:
            raise DaskError(f"the worker {worker} {problem}")
    try:
        # The scheduler unpickles each task, so it must be able to import this module.
        client.run_on_scheduler(build)
    except (ImportError, AttributeError) as error:
        raise DaskError(f"the scheduler needs orbital-raft {build()}: {error}") from None


def _find_problem(expected: str, requirement: bytes) -> str:
    """Return why this worker cannot run the client's tasks, or ""."""
    if build() != expected:
        return f"has orbital-raft {build()}, but this is {expected}; install the same and restart the worker"
    check: Requirement | None = pickle.loads(requirement)  # noqa: S301 - Dask workers run any code of their clients
    return check() if check is not None else ""


def _run(expected: str, requirement: bytes, call: bytes) -> object:
    if problem := _find_problem(expected, requirement):
        raise DaskError(f"a worker {problem}")
    return pickle.loads(call)()  # noqa: S301 - as above


@contextmanager
def _quiet_loggers() -> Iterator[None]:
    levels = {logger: logger.level for logger in map(logging.getLogger, NOISY_LOGGERS)}
    for logger in levels:
        logger.setLevel(logging.CRITICAL)
    try:
        yield
    finally:
        for logger, level in levels.items():
            logger.setLevel(level)
