"""Helpers that wait for a condition, and clocks that let tests control time."""

from __future__ import annotations

import asyncio
import selectors
import time
from collections.abc import Callable
from typing import Final

TIMEOUT_S: Final = 120.0
"""A limit that only a hang should reach, even on a busy machine."""
POLL_S: Final = 0.01


def wait_until(condition: Callable[[], object]) -> None:
    """Poll until `condition` returns a true value."""
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline, "timed out waiting for a condition"
        time.sleep(POLL_S)


def wait_for_next_second() -> None:
    """Wait until the wall clock's second changes, so that timestamps in whole seconds differ."""
    second = int(time.time())
    wait_until(lambda: int(time.time()) > second)


async def eventually(condition: Callable[[], object]) -> None:
    """Poll until `condition` returns a true value, without blocking the event loop."""
    async with asyncio.timeout(TIMEOUT_S):
        while not condition():  # noqa: ASYNC110 - an arbitrary condition has no event
            await asyncio.sleep(POLL_S)


class ManualClock:
    """A replacement for `time.monotonic` that advances only when `now_s` is changed."""

    def __init__(self) -> None:
        self.now_s = 1_000.0

    def __call__(self) -> float:
        return self.now_s


class VirtualTimeLoop(asyncio.SelectorEventLoop):
    """An event loop that jumps to its next timer instead of sleeping, so durations do not depend on machine load.

    It cannot wait for threads or subprocesses: timers would expire before they finish.
    """

    def __init__(self) -> None:
        clock = self._clock = ManualClock()

        class Selector(selectors.DefaultSelector):
            def select(self, timeout=None):
                ready = super().select(None if timeout is None else 0)
                if timeout and not ready:
                    clock.now_s += timeout
                return ready

        super().__init__(Selector())

    def time(self) -> float:
        """Return the virtual time."""
        return self._clock()
