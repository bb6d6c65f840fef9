"""The metronome calls the clocks of all rooms, and lets everything else go first."""

import asyncio
from functools import partial

from app.live import metronome
from app.live.metronome import Metronome
from tests.app.watching import timed


def test_ticks_come_in_order_and_not_early_unless_they_are_cancelled():
    async def story():
        beats, called, done = Metronome(), [], asyncio.Event()
        loop = asyncio.get_running_loop()
        began = loop.time()
        beats.call_soon(partial(called.append, "soon"))
        beats.call_later(0.01, partial(called.append, "cancelled")).cancel()
        beats.call_later(0.01, partial(called.append, "later"))
        beats.call_later(0.05, done.set)
        await done.wait()
        assert called == ["soon", "later"]
        assert loop.time() - began > 0.04

    timed(story())


def test_an_action_does_not_wait_for_all_ticks_that_are_due(monkeypatch):
    monkeypatch.setattr(metronome, "TURN_S", -1)

    async def story():
        beats, called, done = Metronome(), [], asyncio.Event()
        for room in range(100):
            beats.call_soon(partial(called.append, room))
        beats.call_soon(done.set)
        asyncio.get_running_loop().call_soon(called.append, "action")
        await done.wait()
        assert called == [0, "action", *range(1, 100)]

    timed(story())


def test_a_tick_that_fails_stops_no_other_room():
    async def story():
        beats, faults, done = Metronome(), [], asyncio.Event()
        asyncio.get_running_loop().set_exception_handler(lambda _, context: faults.append(context["exception"]))
        beats.call_soon(lambda: 1 / 0)
        beats.call_soon(lambda: beats.call_soon(done.set))
        await done.wait()
        assert [type(fault) for fault in faults] == [ZeroDivisionError]

    timed(story())
