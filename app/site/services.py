"""The services of the lab as a browser can have them: for one user, and without processes or secrets."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

from app.common.security import KEY_BYTES, Signer
from app.common.workers import Workers
from app.lab.live.store.room_store import RoomStore
from app.lab.live.turns import wait_for_turn
from app.learning.practice.service import Practice


class InlineWorkers(Workers):
    """Workers that run each job on the event loop, taking turns with the rooms."""

    # A job stops all rooms while it runs.
    max_batch = 1

    def __init__(self) -> None:
        super().__init__(max_count=1)

    def submit[*Ts, T](self, work: Callable[[*Ts], T], *args: *Ts) -> asyncio.Future[T]:
        async def run() -> T:
            await wait_for_turn()
            return work(*args)

        return asyncio.create_task(run())


class InlinePractice(Practice):
    """Poses and judges problems on the event loop, without a time limit."""

    def warm_up(self) -> None:
        """Do nothing, because there is no worker to start."""

    async def _run[*Ts, T](self, job: Callable[[*Ts], T], *args: *Ts) -> T:
        return job(*args)


class KeylessSigner(Signer):
    """A signer without a secret. Its user could forge any signature, so traces get none."""

    signs_traces = False

    def __init__(self) -> None:
        self._key = bytes(KEY_BYTES)


class OwnRoomStore(RoomStore):
    """The rooms of one browser. Nobody else can reach them, so their keys are the names of the roles."""

    def keys(self, room: str) -> tuple[str, str]:
        return "control", "watch"
