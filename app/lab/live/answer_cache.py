"""A room's answers to *Why?*, computed in slices and only once, because a whole class asks what its presenter asks."""

import asyncio
from collections import OrderedDict, defaultdict
from collections.abc import Hashable
from time import monotonic
from typing import Final, cast

from app.lab.live.recording import GiveWay
from raft_core.analysis.reruns.work import Work

MAX_RESULTS: Final = 16


class AnswerCache:
    """The latest results. `harms` has the explained harms of each branch, and `kept` the branch of each other run."""

    def __init__(self, give_way: GiveWay, slice_s: float) -> None:
        self._give_way, self._slice_s = give_way, slice_s
        self._results: OrderedDict[Hashable, object] = OrderedDict()
        self._lock = asyncio.Lock()
        self.harms: dict[str, dict[Hashable, object]] = defaultdict(dict)
        self.kept: dict[Hashable, str] = {}

    async def get[T](self, key: Hashable, work: Work[T]) -> T:
        """Return the cached result for a key, or else that of `work`. A room computes one result at a time."""
        if key not in self._results:
            async with self._lock:
                if key not in self._results:
                    self._results[key] = await self._run(work)
        self._results.move_to_end(key)
        if len(self._results) > MAX_RESULTS:
            self._results.popitem(last=False)
        return cast("T", self._results[key])

    async def _run[T](self, work: Work[T]) -> T:
        deadline = monotonic() + self._slice_s
        while True:
            try:
                next(work)
            except StopIteration as end:
                return cast("T", end.value)
            if monotonic() > deadline:
                await self._give_way()
                deadline = monotonic() + self._slice_s
