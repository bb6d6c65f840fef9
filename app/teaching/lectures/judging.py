"""The verdicts on a lecture's current practice problem, each computed once."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any

from app.learning.practice.documents import Document
from app.learning.practice.jobs import JudgedPart, PartResponse
from app.learning.practice.service import Practice
from raft_core.practice import ProblemKey


class CachedJudge:
    """Poses and judges the first part of one problem. Concurrent requests for the same result share one job.

    The journal has the texts only in English, and no demonstrations, so a restarted server computes these again.
    All methods raise RequestError, as those of `Practice` do.
    """

    def __init__(self, practice: Practice, key: ProblemKey) -> None:
        self.key = key
        self._practice = practice
        self._jobs: dict[str, asyncio.Task[Any]] = {}

    async def pose(self) -> Document:
        """Return the problem as students see it."""
        return await self._run_once("pose", partial(self._practice.pose, self.key))

    async def solve(self) -> JudgedPart:
        """Return the solution with its verdict."""
        return await self._run_once("solve", partial(self._practice.solve, self.key))

    async def judge(self, digest: str, response: object) -> JudgedPart:
        """Validate and judge a response."""
        name = json.dumps([digest, response], sort_keys=True)
        (judged,) = await self._run_once(
            name, partial(self._practice.judge, self.key, [PartResponse(digest, response)])
        )
        # Later requests use the canonical form, which the journal stores.
        self._jobs[json.dumps([digest, judged.response], sort_keys=True)] = self._jobs[name]
        return judged

    async def _run_once[T](self, name: str, job: Callable[[], Coroutine[Any, Any, T]]) -> T:
        if name not in self._jobs:
            self._jobs[name] = asyncio.create_task(job(), name="problem of a lecture")
            self._jobs[name].add_done_callback(partial(self._evict_failed, name))
        # A request that is cancelled must not cancel the job of the others.
        result: T = await asyncio.shield(self._jobs[name])
        return result

    def _evict_failed(self, name: str, task: asyncio.Task[Any]) -> None:
        has_failed = task.cancelled() or task.exception() is not None
        if has_failed and self._jobs.get(name) is task:
            del self._jobs[name]
