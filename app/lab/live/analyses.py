"""A room's analyses, which all viewers share and which advance only while a viewer waits for them.

No analysis has a task of its own. The tasks that wait for it run its slices, so cancelling the last of them stops it.
"""

import asyncio
from collections import OrderedDict, defaultdict
from collections.abc import Awaitable, Callable, Hashable
from math import inf
from time import monotonic
from typing import Any, Final

from app.lab.live.recording import SLICE_S
from raft_core.analysis.work import SharedWork, Work

IDLE_S: Final = 60.0
"""The time after the last slice or question at which the analyses are dropped, since they take megabytes."""
MAX_KEPT: Final = {"answer": 16, "chain": 4, "decision": 4, "sweep": 3, "moment": 4}
"""The number of analyses of each kind that are kept, because a whole class asks what its presenter asks."""


class Analysis[T]:
    """One computation. It takes one turn at a time, however many tasks wait for it."""

    def __init__(self, work: Work[T], take_turn: Callable[[], Awaitable[None]]) -> None:
        self.work, self._take_turn = SharedWork(work), take_turn
        self._lock = asyncio.Lock()

    async def advance(self, budget_s: float = inf) -> None:
        """Compute for about this long, or until the end."""
        end = monotonic() + budget_s
        while True:
            async with self._lock:
                if self.work.is_complete or monotonic() >= end:
                    return
                await self._take_turn()
                self._run_slice()

    def _run_slice(self) -> None:
        deadline = monotonic() + SLICE_S
        for _ in self.work.join():
            if monotonic() > deadline:
                break


class Analyses:
    """The analyses that were asked for last.

    `harms` has the explanations of each branch's harms, which many answers share, and `kept` the branch of each other
    run.
    """

    def __init__(self, give_way: Callable[[], Awaitable[None]]) -> None:
        self._give_way = give_way
        self._latest: dict[str, OrderedDict[Hashable, Analysis[Any]]] = defaultdict(OrderedDict)
        self._expiry: asyncio.TimerHandle | None = None
        self.harms: dict[str, dict[Hashable, SharedWork[Any]]] = defaultdict(dict)
        self.kept: dict[Hashable, str] = {}

    def find[T](self, key: Hashable, work: Work[T], kind: str = "answer") -> Analysis[T]:
        """Return the analysis for a key. If there is none, add `work` without starting it."""
        latest = self._latest[kind]
        found = latest.setdefault(key, self.create(work))
        latest.move_to_end(key)
        if len(latest) > MAX_KEPT[kind]:
            latest.popitem(last=False)
        self._postpone_expiry()
        return found

    async def get[T](self, key: Hashable, work: Work[T], kind: str = "answer") -> T:
        """Wait for the result of the analysis that `find` returns."""
        analysis = self.find(key, work, kind)
        await analysis.advance()
        return analysis.work.result

    def create[T](self, work: Work[T]) -> Analysis[T]:
        """Return an analysis that only its caller keeps."""
        return Analysis(work, self._take_turn)

    def clear(self) -> None:
        """Drop everything but the finished explanations of harms. Tasks that are waiting still get their results."""
        self._latest.clear()
        for harms in self.harms.values():
            for harm in [harm for harm, work in harms.items() if not work.is_complete]:
                del harms[harm]

    def _take_turn(self) -> Awaitable[None]:
        self._postpone_expiry()
        return self._give_way()

    def _postpone_expiry(self) -> None:
        if self._expiry is not None:
            self._expiry.cancel()
        self._expiry = asyncio.get_running_loop().call_later(IDLE_S, self.clear)
