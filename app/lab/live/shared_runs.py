"""The parts of a lesson's run that all rooms of a server share, so that opening a step simulates them only once.

Between two actions, only time passes, and nearly all of those steps change nothing in the lesson. A *stretch* is such
a series of steps, up to the first one that does. The room that runs a stretch first stores the result, and other rooms
append it to their own branch. They do the actions and judge the last step of each stretch themselves, so their
journals, goals and answers are the same as if they had run every step.
"""

from __future__ import annotations

import asyncio
from collections import OrderedDict
from collections.abc import AsyncIterator, Hashable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Final

from app.lab.live.stream import StreamPart
from raft_core.session import Stretch
from raft_core.trace.record import SliceDigests

MAX_STEPS: Final = 100_000
"""The number of steps to keep, which take about 30 MB. The built-in lessons need a quarter of that in each language."""
MAX_DIGESTS: Final = 10_000
OVERHEAD_STEPS: Final = 100
"""The memory of a stretch's checkers and status, in steps."""


@dataclass(slots=True, frozen=True)
class SharedRun:
    """A stretch and its frames. `is_stopped` is false if it ended because its time was up."""

    stretch: Stretch
    frames: StreamPart
    is_stopped: bool

    @property
    def size(self) -> int:
        """The approximate memory that it takes, in steps."""
        return self.stretch.count + OVERHEAD_STEPS


class SharedRuns:
    """A cache of stretches, which drops the least recently used ones. A key has all that its stretch depends on."""

    def __init__(self) -> None:
        self._runs: OrderedDict[Hashable, SharedRun] = OrderedDict()
        self._running: dict[Hashable, asyncio.Event] = {}
        self._size = 0
        self._digests: SliceDigests = {}

    def digests(self) -> SliceDigests:
        """Return the cache for traces. Browsers keep a copy of their lesson's run, which would simulate it again."""
        if len(self._digests) > MAX_DIGESTS:
            self._digests = {}
        return self._digests

    @asynccontextmanager
    async def find(self, key: Hashable) -> AsyncIterator[SharedRun | None]:
        """Yield a cached stretch, or None. In that case, others who want it wait until the block has ended."""
        while (running := self._running.get(key)) is not None:
            await running.wait()
        if key in self._runs:
            self._runs.move_to_end(key)
            yield self._runs[key]
            return
        self._running[key] = asyncio.Event()
        try:
            yield None
        finally:
            self._running.pop(key).set()

    def add(self, key: Hashable, run: SharedRun) -> None:
        """Store a stretch that `find` did not have."""
        self._runs[key] = run
        self._size += run.size
        while self._size > MAX_STEPS:
            self._size -= self._runs.popitem(last=False)[1].size
