"""A viewer's cursor delivers every step once and in order, without blocking other viewers."""

from __future__ import annotations

import asyncio
import json
from typing import TYPE_CHECKING

import pytest

from app.lab.live.cursor import WINDOW, Cursor
from app.lab.live.stream import MAX_MERGED_STEPS
from app.lab.live.viewer import Stalled
from tests.app.round_player import story
from tests.app.watching import ask, news, room_of, steps_of, take, types

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


@story
async def test_new_viewer_gets_a_keyframe_and_all_later_steps(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 5, of=7)
    frames = news(Cursor(room.broadcast, 60))
    assert types(frames)[0] == "keyframe"
    assert frames[0]["position"] == 0
    assert steps_of(frames) == list(range(1, 36))


@pytest.mark.slow
@story
async def test_late_viewer_gets_recent_steps_and_older_ones_on_request(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 3, of=2_000)
    cursor = Cursor(room.broadcast, 60)
    frames = news(cursor)
    first = frames[0]["position"]
    assert 0 < first <= 6_000 - WINDOW
    assert steps_of(frames) == list(range(first + 1, 6_001))
    sought = await ask(room, teacher, type="seek", request=1, branch="main", position=12)
    assert (sought["type"], sought["position"], sought["state"]["position"]) == ("keyframe", 12, 12)
    cursor.resume(room.broadcast.active, 12)
    frames = news(cursor)
    assert steps_of(frames) == list(range(13, 6_001))
    assert len(frames[0]["steps"]) <= MAX_MERGED_STEPS + 200


@story
async def test_resume_neither_loses_nor_repeats_steps(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 4, of=10)
    for position in (0, 9, 10, 11, 25, 39, 40):
        cursor = Cursor(room.broadcast, 60)
        cursor.resume(room.broadcast.active, position)
        frames = news(cursor)
        assert steps_of(frames) == list(range(position + 1, 41)), f"after {position}"
        assert "keyframe" not in types(frames)
        assert steps_of(frames[:1]) == list(range(position + 1, 41)), "all that was missed comes in one frame"


@story
async def test_lagging_viewer_skips_to_a_keyframe(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    slow, quick = Cursor(room.broadcast, 10), Cursor(room.broadcast, 10)
    news(slow)
    news(quick)
    got: list[int] = []
    for _ in range(12):
        await take(room, teacher, 1)
        got += steps_of(news(quick))
    assert got == list(range(1, 13))
    frames = news(slow)
    assert types(frames)[0] == "keyframe"
    assert frames[0]["position"] == 12
    await take(room, teacher, 2)
    assert steps_of(news(slow)) == [13, 14]


@story
async def test_initial_catch_up_does_not_count_as_lag(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    await take(room, room.enter("control"), 30)
    assert steps_of(news(Cursor(room.broadcast, 10))) == list(range(1, 31))


@story
async def test_new_branch_starts_with_a_keyframe_at_its_fork(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 2, of=10)
    cursor = Cursor(room.broadcast, 60)
    news(cursor)
    answer = await ask(room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=5)
    assert (answer["type"], answer["branch"], answer["position"]) == ("accepted", "A", 6)
    frames = news(cursor)
    assert types(frames) == ["branches", "keyframe", "steps"]
    assert frames[0]["branch"] == "A"
    assert frames[0]["because"].startswith("You changed what happens after 0.")
    assert (frames[1]["branch"], frames[1]["position"]) == ("A", 5)
    assert steps_of(frames, "A") == [6]


@story
async def test_new_viewer_of_a_nested_branch_gets_the_whole_history(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 3, of=10)
    await ask(room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=15)
    await take(room, teacher, 2, of=10)
    await ask(room, teacher, type="intervene", request=2, directive="restart S1", branch="A", position=28)
    await take(room, teacher, 1, of=3)
    frames = news(Cursor(room.broadcast, 60))
    own = [position for position in steps_of(frames, "main") if position <= 15]
    own += [position for position in steps_of(frames, "A") if position <= 28]
    own += steps_of(frames, "B")
    assert own == list(range(1, 33))
    assert types(frames).count("keyframe") == 1


@story
async def test_switching_back_to_a_branch_continues_from_the_last_step(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    cursor = Cursor(room.broadcast, 60)
    await take(room, teacher, 1, of=10)
    frames = news(cursor)
    await ask(room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=5)
    frames += news(cursor)
    await ask(room, teacher, type="select_branch", branch="main")
    await take(room, teacher, 1, of=5)
    frames += news(cursor)
    assert steps_of(frames) == list(range(1, 16))
    await ask(room, teacher, type="select_branch", branch="A")
    await take(room, teacher, 1, of=2)
    assert steps_of(news(cursor), "A") == [7, 8]


@story
async def test_resume_continues_across_a_fork(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 2, of=10)
    await ask(room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=15)
    cursor = Cursor(room.broadcast, 60)
    cursor.resume(room.broadcast.active, 7)
    frames = news(cursor)
    assert set(range(8, 16)) <= set(steps_of(frames, "main"))
    assert steps_of(frames, "A") == [16]
    assert "keyframe" not in types(frames)
    other = Cursor(room.broadcast, 60)
    other.resume(room.broadcast.stream("main"), 18)
    frames = news(other)
    assert steps_of(frames, "main")[:2] == [19, 20]
    assert steps_of(frames, "A")[-1] == 16


@story
async def test_resuming_another_branch_during_catch_up_delivers_both(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 6, of=10)
    await ask(room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=45)
    cursor = Cursor(room.broadcast, 60)
    begun = [json.loads(outgoing.text) for _ in range(2) if (outgoing := cursor.next()) is not None]
    assert types(begun) == ["keyframe", "steps"]
    cursor.resume(room.broadcast.stream("main"), 45)
    frames = begun + news(cursor)
    assert set(steps_of(frames, "main")) == set(range(1, 61))
    assert steps_of(frames, "A") == [46]


@story
async def test_clock_advance_without_steps_is_sent_once(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(), "cluster S1 S2 S3 timers=manual")
    teacher = room.enter("control")
    cursor = Cursor(room.broadcast, 60)
    news(cursor)
    await ask(room, teacher, type="intervene", request=1, directive="run 500ms", branch="main", position=None)
    frames = news(cursor)
    assert [(frame["type"], frame["steps"], frame["time_us"]) for frame in frames] == [("steps", [], 500_000)]
    assert news(cursor) == []


@story
async def test_stalled_viewer_is_dropped_without_blocking_others(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(stall_seconds=0.2, lag_frames=5))
    stuck, well = room.enter("control"), room.enter("watch")
    got: list[str] = []
    arrived = asyncio.Event()

    async def never(_: str) -> None:
        await asyncio.Event().wait()

    async def at_once(text: str) -> None:
        got.append(text)
        arrived.set()

    stalled = asyncio.create_task(stuck.run(never))
    reading = asyncio.create_task(well.run(at_once))
    for position in range(1, 21):
        await take(room, stuck, 1)
        while position not in steps_of([json.loads(text) for text in got]):
            arrived.clear()
            await arrived.wait()
    with pytest.raises(Stalled):
        await stalled
    reading.cancel()
    assert steps_of([json.loads(text) for text in got]) == list(range(1, 21))
    assert room.metrics.stalled._value.get() == 1


@pytest.mark.parametrize("refuses_every", [2, 1_000])
@pytest.mark.slow
@story
async def test_ticks_write_directly_and_a_full_buffer_loses_no_frame(
    make_settings: MakeSettings, refuses_every: int
) -> None:
    room = room_of(make_settings(), "cluster S1 S2 S3 S4 S5 seed=7")
    teacher = room.enter("control")
    got: list[str] = []
    # For each attempt, the task that made it. Ticks run outside any task.
    writers: list[object] = []
    arrived = asyncio.Event()

    def receive(text: str) -> None:
        got.append(text)
        arrived.set()

    def write(texts: list[str]) -> bool:
        writers.append(asyncio.current_task())
        if len(writers) % refuses_every == 0:
            return False
        for text in texts:
            receive(text)
        return True

    async def send(text: str) -> None:
        await asyncio.sleep(0.01)
        receive(text)

    sending = asyncio.create_task(teacher.run(send, write))
    await ask(room, teacher, type="play", speed=1)
    while writers.count(None) < 6:
        arrived.clear()
        await arrived.wait()
    await ask(room, teacher, type="pause")
    while not any(frame["type"] == "pace" and not frame["playing"] for frame in map(json.loads, got)):
        arrived.clear()
        await arrived.wait()
    teacher.end()
    await sending
    assert steps_of([json.loads(text) for text in got]) == list(range(1, room.branch.last_position + 1))
