"""Computations that advance only while a viewer asks for them, so that nothing runs for a page that was closed."""

import asyncio
from collections import OrderedDict
from collections.abc import Hashable
from math import inf
from time import monotonic
from typing import Any, Final, cast

from app.lab.live.turns import wait_for_turn
from raft_core.analysis.reruns.work import Work

IDLE_S: Final = 60.0


class SharedWork[T]:
    """One computation, which any number of viewers can advance. `result` is None until it `is_complete`."""

    def __init__(self, work: Work[T], slice_s: float) -> None:
        self._work, self._slice_s = work, slice_s
        self.result: T | None = None
        self.is_complete = False

    async def advance(self, budget_s: float) -> None:
        """Compute for about this long, or until the end. Even in a lecture, slices take turns with all other rooms."""
        end = monotonic() + budget_s
        while not self.is_complete and monotonic() < end:
            await wait_for_turn()
            self._run_slice()

    async def finish(self) -> T:
        """Compute until the end, and return the result."""
        await self.advance(inf)
        return cast("T", self.result)

    def _run_slice(self) -> None:
        deadline = monotonic() + self._slice_s
        try:
            while not self.is_complete and monotonic() < deadline:
                next(self._work)
        except StopIteration as end:
            self.result, self.is_complete = end.value, True


class WorkCache:
    """The computations that were asked for last. They take megabytes, so all are dropped once nobody asks any more."""

    def __init__(self, size: int, slice_s: float) -> None:
        self._size, self._slice_s = size, slice_s
        self._entries: OrderedDict[Hashable, SharedWork[Any]] = OrderedDict()
        self._expiry: asyncio.TimerHandle | None = None

    def get[T](self, key: Hashable, work: Work[T]) -> SharedWork[T]:
        """Return the computation for a key. If there is none, add `work` without starting it."""
        found = self._entries.setdefault(key, SharedWork(work, self._slice_s))
        self._entries.move_to_end(key)
        if len(self._entries) > self._size:
            self._entries.popitem(last=False)
        if self._expiry is not None:
            self._expiry.cancel()
        self._expiry = asyncio.get_running_loop().call_later(IDLE_S, self._entries.clear)
        return found
