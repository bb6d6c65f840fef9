"""A room that is restored from its journal equals the original."""

from __future__ import annotations

import random
from typing import TYPE_CHECKING

import pytest

from app.lab.live.recording import header_of
from app.lab.saving.notes import stream_of
from app.lab.saving.records import NotesPacked, RoomOpened
from app.storage import MemoryJournal
from raft_core.trace.record import write_trace
from tests.app.lesson_rooms import choose, room_at_the_choice
from tests.app.persistence import (
    SCRIPT,
    again,
    image,
    opened,
    pause,
    random_action,
    rooms_of,
    store_of,
    tried,
)
from tests.app.round_player import story
from tests.app.watching import ask, do, encoded

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_sample("0", "1", "2", "3")
@story
async def test_random_session_is_restored(make_settings: MakeSettings, seed: int) -> None:
    dice, journal, settings = random.Random(seed), MemoryJournal(), make_settings()  # noqa: S311 - test data
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    viewer.rate.take = lambda: True  # type: ignore[method-assign]
    told = [await random_action(dice, room, viewer) for _ in range(40)]
    assert sum(frame.get("type") == "accepted" for frame in told) > 8
    await pause(room)
    other = await again(room, settings, journal)
    assert other.standing is None
    assert image(other) == image(room)
    # The restored room can be used and then restored again.
    rest, viewer = random.Random(seed), other.enter("control")  # noqa: S311 - test data
    for _ in range(20):
        await random_action(rest, other, viewer)
    await pause(other)
    assert image(await again(other, settings, journal)) == image(other)


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["pick-a-server", "pick-an-entry", "order-the-steps", "a-number", "a-design"])
@pytest.mark.parametrize("seed", range(2))
@story
async def test_lesson_answers_and_goals_are_restored(make_settings: MakeSettings, scenario: str, seed: int) -> None:
    dice, journal, settings = random.Random(seed), MemoryJournal(), make_settings()  # noqa: S311 - test data
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings, lesson="every-kind", scenario=scenario)
    guide = room.guide
    assert guide is not None
    for _ in range(25):
        held = guide.held(room.branch)
        if held is not None:
            frame = encoded(guide.question(room.branch, held))
            options = [option["id"] for option in frame["options"]]
            choices = [None, ",".join(options), *options, *frame["candidates"], "1"]
            choice = dice.choice(choices)
            await tried(room, viewer, type="answer", request=1, question=held.id, choice=choice)
        await random_action(dice, room, viewer)
    await pause(room)
    assert image(await again(room, settings, journal)) == image(room)


@story
async def test_the_labs_own_moves_are_restored_and_go_on(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    script = "cluster S1 S2 S3 network=manual timers=manual fsync=0us"
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings, script=script)
    for text, branch in (("adversary 9", "main"), ("example decide S2", "main")):
        await ask(room, viewer, type="act", request=1, text=text, speed=1.0, branch=branch, position=None)
        await do(room, viewer, "run 700ms")
    other = await again(room, settings, journal)
    for each in (room, other):
        await do(each, each.enter("control"), "run 10s")
        assert (await do(each, each.enter("control"), "expect decided = S2"))["type"] == "accepted"
        assert each.session.main.last_position == 2
    assert image(other) == image(room)


@story
async def test_designs_on_different_branches_are_restored(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room, learner = await room_at_the_choice(settings)
    await rooms_of(store_of(settings, journal)).keep(room)
    await choose(room, learner, "pre-vote")
    await do(room, learner, "run 10s")
    await choose(room, learner, None)
    await do(room, learner, "run 3s")
    assert len(room.broadcast.streams) == 2
    other = await again(room, settings, journal)
    assert image(other) == image(room)
    for each in (room, other):
        await do(each, each.enter("control"), "run 40s")
    assert image(other) == image(room)


@pytest.mark.slow
@pytest.mark.parametrize("how", ["script", "trace"])
@story
async def test_room_created_from_a_script_or_trace_is_restored(make_settings: MakeSettings, how: str) -> None:
    journal, settings = MemoryJournal(), make_settings()
    rooms = rooms_of(store_of(settings, journal))
    room, _ = await opened(rooms, settings, script=SCRIPT)
    if how == "trace":
        trace = write_trace(room.session, room.branch, header_of(room.id, ""))
        room, _ = await opened(rooms, settings, trace=trace)
    assert image(await again(room, settings, journal)) == image(room)


@pytest.mark.slow
@story
async def test_resumed_lesson_is_restored(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    before, learner = await room_at_the_choice(settings)
    await choose(before, learner, "pre-vote")
    assert before.guide is not None
    extras = before.guide.extras(before.branch)
    trace = write_trace(before.session, before.branch, header_of("", before.guide.id), extras)
    room, learner = await opened(rooms_of(store_of(settings, journal)), settings, trace=trace, resume=True)
    other = await again(room, settings, journal)
    for each in (room, other):
        await do(each, each.enter("control"), "run 40s")
    assert image(other) == image(room)


@pytest.mark.slow
@story
async def test_long_journal_is_compacted_and_restored(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    viewer.rate.take = lambda: True  # type: ignore[method-assign]
    for number in range(1_200):
        await do(room, viewer, f"client c1 put x {number}" if number % 2 else "run 20ms")
    records = journal.read(stream_of(room.id))
    assert [record.kind for record in records[:2]] == [RoomOpened.kind, NotesPacked.kind]
    assert len(records) < 600
    other = await again(room, settings, journal)
    assert image(other) == image(room)
    assert len(journal.read(stream_of(room.id))) == 2
