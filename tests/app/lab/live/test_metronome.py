"""The metronome schedules the ticks of all rooms without delaying user actions."""

import asyncio
from functools import partial

from app.lab.live import metronome
from app.lab.live.metronome import Metronome
from tests.app.round_player import story
from tests.app.watching import ask, room_of


@story
async def test_ticks_run_in_order_when_due_unless_cancelled():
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


def test_action_runs_between_queued_ticks(monkeypatch):
    monkeypatch.setattr(metronome, "TURN_S", -1)

    async def story():
        beats, called, done = Metronome(), [], asyncio.Event()
        for room in range(100):
            beats.call_soon(partial(called.append, room))
        beats.call_soon(done.set)
        asyncio.get_running_loop().call_soon(called.append, "action")
        await done.wait()
        assert called == [0, "action", *range(1, 100)]

    asyncio.run(story())


@story
async def test_failing_tick_does_not_stop_other_ticks():
    beats, faults, done = Metronome(), [], asyncio.Event()
    asyncio.get_running_loop().set_exception_handler(lambda _, context: faults.append(context["exception"]))
    beats.call_soon(lambda: 1 / 0)
    beats.call_soon(lambda: beats.call_soon(done.set))
    await done.wait()
    assert [type(fault) for fault in faults] == [ZeroDivisionError]


@story
async def test_fork_during_a_long_tick_does_not_inherit_the_old_target_time(make_settings, monkeypatch):
    room = room_of(make_settings())
    teacher = room.enter("control")
    await ask(room, teacher, type="intervene", request=1, directive="run 20s", branch="main", position=None)
    # Each slice takes one step, and other tasks get a turn after it.
    monkeypatch.setattr("app.lab.live.room.SLICE_S", -1)
    monkeypatch.setattr("app.lab.live.playback_clock.MAX_SLICES", 1_000_000)
    monkeypatch.setattr(metronome, "TURN_S", -1)
    taken = room.steps_taken
    room.clock.set_speed(1, is_auto=False)
    room.clock.play()
    while room.steps_taken == taken:  # noqa: ASYNC110 - polls between slices
        await asyncio.sleep(0)
    await ask(room, teacher, type="intervene", request=2, directive="crash S1", branch="main", position=1)
    goals, went_on = [], asyncio.Event()
    monkeypatch.setattr(room, "run_slice", lambda until_us, _: goals.append(until_us) or went_on.set())
    await went_on.wait()
    room.clock.stop()
    assert goals[0] < room.branch.now_us + 1_000_000
