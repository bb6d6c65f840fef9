"""Worker processes for CPU-heavy jobs that would block the event loop, such as grading or searching schedules."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
import sys
import threading
from collections import OrderedDict, deque
from collections.abc import Callable
from concurrent.futures import BrokenExecutor, Future, ProcessPoolExecutor, ThreadPoolExecutor, wait
from copy import copy
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from multiprocessing import connection, get_context, parent_process
from time import process_time
from typing import TYPE_CHECKING, Any, Final

from app.common.errors import RequestError
from app.common.memory import tune_garbage_collector
from app.common.monitoring.logging_json import LOGGER
from raft_core.phrase import Text, Texts

if TYPE_CHECKING:
    from ctypes import c_double


PUBLIC_NICENESS = 5
"""The niceness of the processes that run public jobs, which lowers their priority in the operating system."""
PUBLIC_RUN_S: Final = 60
PUBLIC_WAIT_S: Final = 30
"""The times for which a public job may run once its process has started, and may wait for a process."""
MIN_SHARE: Final = 0.5
"""If a job that runs out of time has had less than this share of a processor, the server is to blame, not its input."""
REPORT_S: Final = 0.5
RETRY_S: Final = 5


class JobErrors(Texts):
    """The reasons why a job is refused."""

    busy = Text("The server is busy. Try again in a few seconds.")
    too_long = Text("The server stopped this after {seconds:second|seconds}. Try a smaller input.")


class Workers:
    """Two pools of processes, which start on demand: one for lectures and graded work, and one for public jobs.

    A job is public if it is submitted through `for_visitor`. It never occupies a process that a lecture needs.
    """

    max_batch = sys.maxsize
    """The number of schedules that one job of a search may run."""

    def __init__(self, max_count: int | None = None) -> None:
        """Create pools that each leave one CPU free for the server, and have at most `max_count` processes."""
        spare = max(1, (os.cpu_count() or 1) - 1)
        self.count = min(spare, max_count or spare)
        self.visitor: str | None = None
        self._pools = _Pool(self.count), _Pool(self.count, PUBLIC_NICENESS, PUBLIC_RUN_S)

    def for_visitor(self, address: str | None) -> Workers:
        """Return a view of the pools that submits the public jobs of an address, or with None those of lectures."""
        view = copy(self)
        view.visitor = address
        return view

    def submit[*Ts, T](self, work: Callable[[*Ts], T], *args: *Ts) -> asyncio.Future[T]:
        """Run `work` in a worker process.

        The function and its arguments must be picklable. It must be safe to repeat, because it runs again if its
        process dies. The future raises RequestError if that happens twice, if a public job exceeds a time limit, or if
        the workers are closed.
        """
        pool, job = self._pools[self.visitor is not None], _Job(partial(work, *args), self.visitor or "")
        pool.add(job)
        result: asyncio.Future[T] = asyncio.wrap_future(job.future)
        if self.visitor is not None:
            timer = asyncio.get_running_loop().call_later(PUBLIC_WAIT_S, pool.refuse_if_waiting, job)
            result.add_done_callback(lambda _: timer.cancel())
        return result

    async def are_working(self) -> bool:
        """Return whether the jobs of lectures can run. After a job has lost two processes, this tries an empty one."""
        if self._pools[0].is_failing:
            with contextlib.suppress(RequestError):
                await self.for_visitor(None).submit(int)
        return not self._pools[0].is_failing

    def close(self, wait: bool = False) -> None:
        """Refuse waiting and further jobs. With `wait`, also wait for running ones, which releases their semaphores."""
        for pool in self._pools:
            pool.close(wait)

    def kill(self) -> None:
        """Close the workers, and abort running jobs too."""
        self.close()
        for pool in self._pools:
            pool.kill()
        self.close(wait=True)


@dataclass(slots=True, eq=False)
class _Job:
    work: partial[Any]
    client: str
    future: Future[Any] = field(default_factory=Future)

    def refuse(self) -> None:
        """Fail a job that has not started, unless its caller has cancelled it."""
        if self.future.set_running_or_notify_cancel():
            self.future.set_exception(_busy())


class _Process(ProcessPoolExecutor):
    """One worker process. `used_s` is its processor time, which it reports every `REPORT_S` seconds."""

    def __init__(self, niceness: int) -> None:
        context = get_context("spawn")
        self.used_s = context.RawValue("d")
        super().__init__(1, context, partial(_initialize, niceness, self.used_s))


class _Pool:
    """Processes that serve their clients in turn.

    Each process has an executor of its own, because an executor fails all its jobs when one process dies. A thread
    waits for each running job.
    """

    def __init__(self, count: int, niceness: int = 0, timeout_s: int | None = None) -> None:
        self.is_failing = False
        self._niceness = niceness
        self._timeout_s = timeout_s
        self._threads = ThreadPoolExecutor(count, "workers")
        self._lock = threading.Lock()
        self._waiting: OrderedDict[str, deque[_Job]] = OrderedDict()
        self._idle: list[_Process] = []
        self._running: set[_Process] = set()
        self._is_closed = False

    def add(self, job: _Job) -> None:
        """Queue a job after the other jobs of its client."""
        with self._lock:
            if self._is_closed:
                job.refuse()
            else:
                self._waiting.setdefault(job.client, deque()).append(job)
                self._threads.submit(self._run_next)

    def refuse_if_waiting(self, job: _Job) -> None:
        """Refuse a job, unless it has started."""
        with self._lock:
            if job in self._waiting.get(job.client, ()):
                self._remove(job)
                job.refuse()

    def close(self, wait: bool) -> None:
        """Refuse the waiting jobs, and stop each process once it is idle."""
        with self._lock:
            self._is_closed = True
            while (job := self._next_job()) is not None:
                job.refuse()
            idle, self._idle = self._idle, []
        for process in idle:
            process.shutdown(wait=wait, cancel_futures=True)
        self._threads.shutdown(wait=wait)

    def kill(self) -> None:
        """Kill the processes that are running a job."""
        with self._lock:
            for process in self._running:
                _kill(process)

    def _next_job(self) -> _Job | None:
        if not self._waiting:
            return None
        client, jobs = next(iter(self._waiting.items()))
        self._waiting.move_to_end(client)
        self._remove(job := jobs[0])
        return job

    def _remove(self, job: _Job) -> None:
        self._waiting[job.client].remove(job)
        if not self._waiting[job.client]:
            del self._waiting[job.client]

    def _run_next(self) -> None:
        with self._lock:
            job = self._next_job()
        if job is not None and job.future.set_running_or_notify_cancel():
            try:
                job.future.set_result(self._run(job))
            except BaseException as error:  # noqa: BLE001 - whatever a job raises belongs to its caller
                job.future.set_exception(error)

    def _run(self, job: _Job) -> Any:  # noqa: ANN401 - the job's result
        # The other idle processes may have died together with the first, so the second attempt gets a new one.
        for may_reuse in (True, False):
            try:
                result = self._attempt(job, may_reuse=may_reuse)
            except (BrokenExecutor, OSError) as error:
                if self._is_closed:
                    break
                logging.getLogger(f"{LOGGER}.workers").warning("a worker was lost", extra={"why": repr(error)})
            else:
                self.is_failing = False
                return result.result()
        self.is_failing = True
        raise _busy()

    def _attempt(self, job: _Job, *, may_reuse: bool) -> Future[Any]:
        """Return the job's finished future. Raises BrokenExecutor or OSError if the process dies or cannot start."""
        process, is_usable = None, False
        try:
            with self._lock:
                if self._is_closed:
                    raise BrokenExecutor
                process = self._idle.pop() if may_reuse and self._idle else _Process(self._niceness)
                self._running.add(process)
                future = process.submit(job.work if self._timeout_s is None else partial(_prepare, job.work.func))
            if self._timeout_s is not None:
                future = _run_within(self._timeout_s, process, job, future.result())
            if isinstance(error := future.exception(), BrokenExecutor):
                raise error
            is_usable = True
            return future
        finally:
            if process is not None:
                self._release(process, is_usable=is_usable)

    def _release(self, process: _Process, *, is_usable: bool) -> None:
        with self._lock:
            self._running.remove(process)
            if is_usable and not self._is_closed:
                self._idle.append(process)
                return
        process.shutdown(wait=True, cancel_futures=True)


def _run_within(timeout_s: int, process: _Process, job: _Job, used_before_s: float) -> Future[Any]:
    """Return a job's finished future, or kill its process and raise RequestError."""
    try:
        future = process.submit(job.work)
    except RuntimeError:  # The server is exiting.
        raise BrokenExecutor from None
    if wait([future], timeout_s).done:
        return future
    _kill(process)
    if process.used_s.value - used_before_s < timeout_s * MIN_SHARE:
        raise _busy()
    raise RequestError("too_long", JobErrors.too_long(timeout_s), status=HTTPStatus.UNPROCESSABLE_ENTITY)


def _prepare(_work: object) -> float:
    """Return the worker's processor time. Receiving the job's function has imported its modules."""
    return process_time()


def _busy() -> RequestError:
    return RequestError("busy", JobErrors.busy(), status=HTTPStatus.SERVICE_UNAVAILABLE, retry_after_s=RETRY_S)


def _kill(executor: ProcessPoolExecutor) -> None:
    # `kill_workers` would also shut the executor down and cancel its future, which must fail with BrokenExecutor.
    for process in list(executor._processes.values()):
        process.kill()


def _initialize(niceness: int, used_s: c_double) -> None:
    """Initialize a worker: set its priority, tune the garbage collector, and exit when the server does.

    A killed server cannot shut down its pool, so the workers would otherwise wait forever.
    """
    if hasattr(os, "nice"):
        os.nice(niceness)
    tune_garbage_collector()
    server = parent_process()
    if server is not None:
        threading.Thread(target=_report_until_exit, args=(server.sentinel, used_s), daemon=True).start()


def _report_until_exit(server: int, used_s: c_double) -> None:
    while not connection.wait([server], REPORT_S):
        used_s.value = process_time()
    os._exit(1)
