"""Process pools that are reused between tests, because starting them takes longer than most jobs."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import BrokenExecutor, Future, ProcessPoolExecutor
from multiprocessing.context import BaseContext
from typing import Any, Final

IDLE: Final[list[ProcessPoolExecutor]] = []


class LentPool:
    """A replacement for `ProcessPoolExecutor` whose processes are kept for reuse if they are idle at shutdown."""

    def __init__(self, count: int, context: BaseContext, initializer: Callable[[], None]) -> None:
        self._given: list[Future[Any]] = []
        self._pool = _idle() or ProcessPoolExecutor(count, context, initializer)

    def submit(self, work: Callable[..., Any], *given: object) -> Future[Any]:
        self._given.append(self._pool.submit(work, *given))
        return self._given[-1]

    @property
    def _processes(self) -> dict[int, Any]:
        """The processes that `Workers.kill` ends. Idle ones are spared."""
        return {} if all(future.done() for future in self._given) else self._pool._processes

    def shutdown(self, *, wait: bool, cancel_futures: bool) -> None:
        if all(future.done() for future in self._given):
            IDLE.append(self._pool)
        else:
            self._pool.shutdown(wait=wait, cancel_futures=cancel_futures)


def close() -> None:
    """Shut down all idle pools."""
    while IDLE:
        IDLE.pop().shutdown()


def _idle() -> ProcessPoolExecutor | None:
    while IDLE:
        pool = IDLE.pop()
        try:
            pool.submit(int).result()
        except BrokenExecutor:
            continue
        return pool
    return None
