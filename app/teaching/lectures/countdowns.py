"""Timers that close votes."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable


class Countdowns:
    """The running countdowns of a lecture. They are not saved, so after a restart the presenter closes the vote."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._until: dict[str, int] = {}
        self._tasks: dict[str, asyncio.Task[None]] = {}

    def until(self, question: str) -> int | None:
        """Return a vote's closing time as a Unix timestamp in milliseconds, or None if it has no countdown."""
        return self._until.get(question)

    def start(self, question: str, seconds: int, close: Callable[[], Awaitable[None]]) -> None:
        """Call `close` after `seconds`, replacing any earlier countdown of the question."""
        self.stop(question)
        self._until[question] = int((self._clock() + seconds) * 1000)
        self._tasks[question] = asyncio.create_task(_close_after(seconds, close), name="countdown of a vote")

    def stop(self, question: str) -> None:
        """Cancel a question's countdown."""
        self._until.pop(question, None)
        task = self._tasks.pop(question, None)
        if task is not None and task is not asyncio.current_task():
            task.cancel()


async def _close_after(seconds: int, close: Callable[[], Awaitable[None]]) -> None:
    await asyncio.sleep(seconds)
    await close()
