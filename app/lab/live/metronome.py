"""A shared scheduler for the playback clocks of all rooms. It gives user actions priority over ticks."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from math import ceil
from typing import Final

BEAT_S: Final = 0.02
"""The interval to which due times are rounded up. Running ticks in batches is cheaper than waking up for each."""
TURN_S: Final = 0.002
"""The time budget for ticks in one event loop iteration. It is short because a user action needs several iterations."""


@dataclass(slots=True)
class Tick:
    """A callback scheduled for a time on the event loop's clock."""

    due_at: float
    call: Callable[[], None] | None
    is_urgent: bool = False

    @property
    def left_s(self) -> float:
        """The number of seconds until the tick is due."""
        return self.due_at - asyncio.get_running_loop().time()

    def cancel(self) -> None:
        """Prevent the callback from running."""
        self.call = None


class Metronome:
    """One queue for the ticks of all rooms.

    The event loop runs all timers that are due before it reads the next frame. With a timer for each room, a click
    would wait for hundreds of them. Here the ticks wait instead. A late tick takes more steps at once, which is cheaper
    for each step, so a busy server catches up. Urgent ticks, which are those of lectures and homework, go first.
    """

    def __init__(self, on_late: Callable[[float], None] = lambda _: None) -> None:
        """Create the queue. `on_late` is called in each turn with the delay of its first tick, in seconds."""
        self._on_late = on_late
        self._beats: dict[int, list[Tick]] = {}
        self._due: deque[Tick] = deque()
        self._urgent: deque[Tick] = deque()

    def call_later(self, wait_s: float, call: Callable[[], None], *, is_urgent: bool = False) -> Tick:
        """Schedule a callback for the first beat after `wait_s` seconds. It may run later under load."""
        loop = asyncio.get_running_loop()
        beat = ceil((loop.time() + wait_s) / BEAT_S)
        tick = Tick(beat * BEAT_S, call, is_urgent)
        if beat not in self._beats:
            self._beats[beat] = []
            loop.call_at(tick.due_at, self._on_beat, beat)
        self._beats[beat].append(tick)
        return tick

    def call_soon(self, call: Callable[[], None], *, is_urgent: bool = False) -> Tick:
        """Schedule a callback to run after the ticks that are already due."""
        tick = Tick(asyncio.get_running_loop().time(), call, is_urgent)
        self._queue([tick])
        return tick

    def _on_beat(self, beat: int) -> None:
        self._queue(self._beats.pop(beat))

    def _queue(self, ticks: list[Tick]) -> None:
        if not (self._urgent or self._due):
            asyncio.get_running_loop().call_soon(self._take_turn)
        for tick in ticks:
            (self._urgent if tick.is_urgent else self._due).append(tick)

    def _take_turn(self) -> None:
        loop = asyncio.get_running_loop()
        began = loop.time()
        self._on_late(max(0.0, began - (self._due or self._urgent)[0].due_at))
        while due := self._urgent or self._due:
            # Keep the tick in the queue while it runs, so that `_queue` does not schedule a duplicate turn.
            try:
                if due[0].call is not None:
                    due[0].call()
            except Exception as fault:  # noqa: BLE001 - one room must not stop the others
                loop.call_exception_handler({"message": "a tick failed", "exception": fault})
            due.popleft()
            if (self._urgent or self._due) and loop.time() - began > TURN_S:
                loop.call_soon(self._take_turn)
                return
