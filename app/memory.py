"""Memory habits of a process that keeps history."""

import asyncio
import gc
from time import monotonic
from typing import Final, Protocol

YOUNG_EVERY_S: Final = 0.1
ALL_EVERY_S: Final = 3_600.0
FEW_ROOMS: Final = 20
_NEVER: Final = 2**30


class CountedRooms(Protocol):
    """How many rooms are open, and how many were closed so far."""

    closed: int

    def __len__(self) -> int: ...


def tune_garbage_collector() -> None:
    """Let the cycle collector look seldom.

    A timeline is a large, growing graph of small objects without cycles; what is dropped of it is freed at once by its
    reference counts. Looking through it for cycles again and again costs a third of a live step and finds nothing.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(1_000_000, 50, 100)


class ServerCollector:
    """Runs the cycle collector of a server, where every room stands still while it looks.

    A look at a million objects takes a second. So it looks at new objects often, while they are few. It looks at all
    objects only when that pays: a closed room is one large cycle, and nothing else frees it.
    """

    def __init__(self, rooms: CountedRooms) -> None:
        self._rooms = rooms
        self._freed = rooms.closed
        self._freed_at = monotonic()

    async def run(self) -> None:
        """Collect in place of the interpreter, until the process ends."""
        gc.set_threshold(gc.get_threshold()[0], _NEVER, _NEVER)
        while True:
            await asyncio.sleep(YOUNG_EVERY_S)
            self.collect()

    def collect(self) -> None:
        """Look at the new objects, or at all."""
        rooms = self._rooms
        if rooms.closed - self._freed >= max(FEW_ROOMS, len(rooms) // 2) or monotonic() - self._freed_at > ALL_EVERY_S:
            self._freed, self._freed_at = rooms.closed, monotonic()
            gc.collect()
        else:
            gc.collect(0)
