"""Turns on the event loop for long computations that no lecture is waiting for.

With `asyncio.sleep(0)` between slices, each iteration of the loop would run a slice of every computation, and an action
takes several iterations. Here an iteration runs one slice, however many computations there are.
"""

from __future__ import annotations

import asyncio
import sys
from collections import OrderedDict, deque
from collections.abc import Hashable
from typing import Final

LONG_S: Final = 0.02
MAX_PAUSE_S: Final = 0.5
"""A slice that takes longer than `LONG_S` is followed by a pause of the same length, up to this limit."""
FULL_SLICE_S: Final = 0.003
SHORT_PAUSE_S: Final = 0.0 if sys.platform == "emscripten" else 0.001
"""The pause after any other full slice, in which a request runs many iterations and threads get the interpreter lock.

The static site needs none, and a browser would make it much longer.
"""

_waiting: Final[dict[asyncio.AbstractEventLoop, OrderedDict[Hashable, deque[asyncio.Future[None]]]]] = {}
"""The queue of each event loop, by group. It exists only while that loop has such computations."""


async def wait_for_turn(group: str = "") -> None:
    """Wait until the computations that asked earlier have each run a slice.

    Those of one `group` share a place in the queue, so together they delay the others no more than one of them would.
    """
    loop = asyncio.get_running_loop()
    if loop not in _waiting:
        _waiting[loop] = OrderedDict()
        loop.call_soon(_start_turn, loop)
    turn = loop.create_future()
    _waiting[loop].setdefault(group or turn, deque()).append(turn)
    await turn


def _start_turn(loop: asyncio.AbstractEventLoop) -> None:
    if not _waiting[loop]:
        del _waiting[loop]
        return
    group, turns = _waiting[loop].popitem(last=False)
    turn = turns.popleft()
    if turns:
        _waiting[loop][group] = turns
    if not turn.cancelled():
        turn.set_result(None)
    loop.call_soon(_end_turn, loop, loop.time())


def _end_turn(loop: asyncio.AbstractEventLoop, began: float) -> None:
    spent_s = loop.time() - began
    if spent_s > LONG_S:
        loop.call_later(min(spent_s, MAX_PAUSE_S), _start_turn, loop)
    elif SHORT_PAUSE_S and spent_s > FULL_SLICE_S:
        loop.call_later(SHORT_PAUSE_S, _start_turn, loop)
    else:
        _start_turn(loop)
