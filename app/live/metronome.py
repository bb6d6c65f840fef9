"""Calls the clocks of all rooms when they are due, without keeping anybody's action waiting."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from math import ceil
from typing import Final

BEAT_S: Final = 0.02
"""Ticks are due on beats. A processor does many ticks in a row faster than each after a sleep of its own."""
TURN_S: Final = 0.002
"""Ticks get this much of one turn of the event loop. An action needs several turns, so they must be short."""


@dataclass(slots=True)
class Tick:
    """A call that is due at a time on the event loop's clock."""

    due_at: float
    call: Callable[[], None] | None

    @property
    def left_s(self) -> float:
        """The time until it is due."""
        return self.due_at - asyncio.get_running_loop().time()

    def cancel(self) -> None:
        """Do not call it."""
        self.call = None


class Metronome:
    """One queue for the ticks of all rooms.

    The event loop runs all timers that are due before it reads the next frame. With a timer for each room, a click
    would wait for hundreds of them. Here the ticks wait instead. A late tick takes more steps at once, which is cheaper
    for each step, so a busy server catches up.
    """

    def __init__(self, on_late: Callable[[float], None] = lambda _: None) -> None:
        """`on_late` gets the seconds that the first tick of each turn has waited."""
        self._on_late = on_late
        self._beats: dict[int, list[Tick]] = {}
        self._due: deque[Tick] = deque()

    def call_later(self, wait_s: float, call: Callable[[], None]) -> Tick:
        """Call something on the first beat after a wait, or as soon after it as there is time."""
        loop = asyncio.get_running_loop()
        beat = ceil((loop.time() + wait_s) / BEAT_S)
        tick = Tick(beat * BEAT_S, call)
        if beat not in self._beats:
            self._beats[beat] = []
            loop.call_at(tick.due_at, self._strike, beat)
        self._beats[beat].append(tick)
        return tick

    def call_soon(self, call: Callable[[], None]) -> Tick:
        """Call something after the ticks that are due already."""
        tick = Tick(asyncio.get_running_loop().time(), call)
        self._queue([tick])
        return tick

    def _strike(self, beat: int) -> None:
        self._queue(self._beats.pop(beat))

    def _queue(self, ticks: list[Tick]) -> None:
        if not self._due:
            asyncio.get_running_loop().call_soon(self._take_turn)
        self._due += ticks

    def _take_turn(self) -> None:
        loop, due = asyncio.get_running_loop(), self._due
        began = loop.time()
        self._on_late(max(0.0, began - due[0].due_at))
        while due:
            # A tick stays in the queue while it runs, so that what it queues starts no second series of turns.
            try:
                if due[0].call is not None:
                    due[0].call()
            except Exception as fault:  # noqa: BLE001 - the other rooms go on
                loop.call_exception_handler({"message": "a tick failed", "exception": fault})
            due.popleft()
            if due and loop.time() - began > TURN_S:
                loop.call_soon(self._take_turn)
                return
