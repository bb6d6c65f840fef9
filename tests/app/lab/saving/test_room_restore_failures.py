"""Saved rooms under failure: full disks, engine changes and corrupt records. Also keys and deletion."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING
from unittest.mock import Mock

import pytest

from app.common.errors import RequestError
from app.common.settings import Settings
from app.lab.live.recording import script_of
from app.lab.live.room import Room, RoomOwner
from app.lab.saving.notes import stream_of
from app.lab.saving.records import DirectiveRun, RoomOpened
from app.storage import JournalFull, MemoryJournal, Record
from tests.app.persistence import again, image, opened, rooms_of, store_of, tried
from tests.app.round_player import story
from tests.app.watching import ask, do, news

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


@story
async def test_room_is_read_only_while_the_disk_is_full(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    rooms = rooms_of(store_of(settings, journal))
    room, viewer = await opened(rooms, settings)
    await do(room, viewer, "run 1s")
    before = image(room)
    journal.trouble = JournalFull("The disk is full.")
    with pytest.raises(RequestError) as refused:
        await do(room, viewer, "crash S1")
    assert refused.value.code == "disk_full"
    assert image(room) == before
    rooms._on_trouble(journal.trouble)
    for frame in ({"type": "play", "speed": 1}, {"type": "fork", "request": 1, "branch": "main", "position": 0}):
        assert (await tried(room, viewer, **frame))["code"] == "read_only"
    assert (await ask(room, viewer, type="seek", request=1, branch="main", position=0))["type"] == "keyframe"
    with pytest.raises(RequestError):
        await opened(rooms, settings)
    assert len(rooms) == 1
    journal.trouble = None
    rooms._on_trouble(None)
    assert [frame["reason"] for frame in news(viewer.cursor) if frame["type"] == "standing"] == [None]
    assert (await do(room, viewer, "crash S1"))["type"] == "accepted"
    assert image(await again(room, settings, journal)) == image(room)


@story
async def test_failed_writes_are_retried_when_the_disk_has_space(make_settings: MakeSettings) -> None:
    """A rejected action may already have created a branch in memory."""
    journal, settings = MemoryJournal(), make_settings()
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    await do(room, viewer, "run 3s")
    journal.trouble = JournalFull("The disk is full.")
    await tried(room, viewer, type="intervene", request=1, branch="main", position=3, directive="crash S1")
    await tried(room, viewer, type="rename_branch", branch="main", name="first")
    journal.trouble = None
    await do(room, viewer, "crash S2")
    assert image(await again(room, settings, journal)) == image(room)


class CancellingJournal(MemoryJournal):
    """A journal that cancels the task in `victim` in the middle of a write."""

    victim: asyncio.Task[object] | None = None
    cancelled = 0

    async def write(self, *records: Record) -> None:
        if self.victim is not None:
            self.cancelled += self.victim.cancel()
        await asyncio.sleep(0)
        await super().write(*records)


@pytest.mark.slow
@story
async def test_cancelling_an_action_during_its_write_leaves_the_room_consistent(make_settings: MakeSettings) -> None:
    journal, settings = CancellingJournal(), make_settings()
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    for number, line in enumerate(["crash S1", "run 2s", "settle", "crash S2", "run until leader within 3s"] * 4):
        doing = asyncio.create_task(do(room, viewer, line.replace("crash", "restart") if number > 4 else line))
        if number % 2:
            # Cancel before, during or after the write, depending on the number of loop iterations.
            for _ in range(number // 2):
                await asyncio.sleep(0)
            doing.cancel()
        else:
            journal.victim = doing
        await asyncio.gather(doing, return_exceptions=True)
    assert journal.cancelled > 0
    await do(room, viewer, "client c1 put x 1")
    other = await again(room, settings, journal)
    assert other.standing is None
    assert image(other) == image(room)


def changed(journal: MemoryJournal, room: Room, kind: str, **data: object) -> None:
    """Overwrite fields in the last journal record of the given kind."""
    stream = stream_of(room.id)
    records = journal.read(stream)
    at = max(index for index, record in enumerate(records) if record.kind == kind)
    records[at] = Record(stream, kind, {**records[at].data, **data})
    journal._streams[stream] = records


async def a_room_with_a_past(settings: Settings, journal: MemoryJournal) -> Room:
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    for line in ("run 2s", "crash S1", "run 2s", "client c1 put x 1", "run 1s"):
        await do(room, viewer, line)
    return room


@pytest.mark.slow
@story
async def test_room_from_another_engine_version_continues_if_it_replays_identically(
    make_settings: MakeSettings,
) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    changed(journal, room, RoomOpened.kind, engine="0.0.1")
    other = await again(room, settings, journal)
    assert other.standing is None
    assert image(other) == image(room)


@pytest.mark.parametrize(("engine", "reason"), [("0.0.1", "other_engine"), (None, "differs")])
@story
async def test_room_is_read_only_if_its_replay_diverges(
    make_settings: MakeSettings, engine: str | None, reason: str
) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    if engine is not None:
        changed(journal, room, RoomOpened.kind, engine=engine)
    at = [record.data["at"] for record in journal.read(stream_of(room.id)) if record.kind == DirectiveRun.kind][-1]
    changed(journal, room, DirectiveRun.kind, at=[*at[:2], "0123456789ab"])
    other = await again(room, settings, journal)
    assert other.standing is not None
    assert (other.standing.reason, other.standing.position) == (reason, at[0])
    watcher = other.enter("control")
    assert (await tried(other, watcher, type="step", request=1, count=1))["code"] == "read_only"
    assert [frame["reason"] for frame in news(watcher.cursor) if frame["type"] == "standing"] == [reason]
    assert script_of(other.session, other.branch).startswith("cluster")
    # The journal is left intact, so the original engine could still restore the room.
    assert len(journal.read(stream_of(room.id))) > 5


@pytest.mark.parametrize(
    ("kind", "data"),
    [
        (DirectiveRun.kind, {"directive": "teleport S1"}),
        (DirectiveRun.kind, {"branch": "Z"}),
        (DirectiveRun.kind, {"at": "here"}),
        (DirectiveRun.kind, {"who": None, "at": []}),
    ],
)
@story
async def test_room_opens_despite_a_corrupt_record(
    make_settings: MakeSettings, kind: str, data: dict[str, object]
) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    changed(journal, room, kind, **data)
    other = await again(room, settings, journal)
    assert other.standing is not None
    assert other.branch.last_position > 0


@story
async def test_room_with_a_corrupt_first_record_is_reported_as_damaged(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    changed(journal, room, RoomOpened.kind, script="cluster of thoughts")
    with pytest.raises(RequestError) as refused:
        await again(room, settings, journal)
    assert refused.value.code == "room_damaged"


@story
async def test_room_becomes_a_sandbox_if_its_lesson_is_gone(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room, viewer = await opened(
        rooms_of(store_of(settings, journal)), settings, lesson="every-kind", scenario="a-number"
    )
    await do(room, viewer, "crash S1")
    changed(journal, room, RoomOpened.kind, lesson="every-kind/gone")
    other = await again(room, settings, journal)
    assert (other.guide, other.title) == (None, "A number")
    assert other.branch.last_position == room.branch.last_position
    assert (await do(other, other.enter("control"), "restart S1"))["type"] == "accepted"


# Access and retention.


@story
async def test_keys_open_a_restored_room_without_being_stored(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    assert not [record for record in journal.read(stream_of(room.id)) if room.control in repr(record)]
    rooms = rooms_of(store_of(settings, journal))
    await rooms.wake(room.id, "wrong")
    with pytest.raises(RequestError, match="no such room"):
        rooms.admit(room.id, "wrong")
    await rooms.wake(room.id, room.watch)
    assert rooms.admit(room.id, room.watch)[1] == "watch"
    assert rooms.admit(room.id, room.control)[1] == "control"


@story
async def test_concurrent_requests_load_a_room_once(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await a_room_with_a_past(settings, journal)
    rooms = rooms_of(store_of(settings, journal))
    found = set()

    async def come() -> None:
        await rooms.wake(room.id, room.control)
        found.add(id(rooms.find(room.id)))

    await asyncio.gather(*(come() for _ in range(10)))
    assert len(found) == 1


@story
async def test_deleted_room_cannot_be_restored(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    rooms = rooms_of(store_of(settings, journal))
    room, _ = await opened(rooms, settings)
    await rooms.forget(room)
    await rooms.wake(room.id, room.control)
    with pytest.raises(RequestError, match="no such room"):
        rooms.find(room.id)
    assert journal.streams("") == []


@story
async def test_room_is_deleted_after_keep_days(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings(keep_days=2)
    rooms = rooms_of(store_of(settings, journal))
    old, _ = await opened(rooms, settings)
    young, _ = await opened(rooms, settings)
    rooms.close(old, "idle", "")
    journal._written[stream_of(old.id)] -= 3 * 86_400
    journal._written[stream_of(young.id)] -= 86_400
    await rooms.delete_expired()
    assert journal.streams("") == [stream_of(young.id)]


# Reconnecting clients.


@story
async def test_welcome_reports_which_steps_survived_a_restart(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    first = await a_room_with_a_past(settings, journal)
    seen = first.generations.now.name
    kept_at = first.branch.last_position
    # Simulate a crash, which loses any steps that were not yet recorded.
    second = await again(first, settings, journal)
    assert second.welcome("watch", life=seen).kept == {"main": kept_at}
    assert second.welcome("watch", life=second.generations.now.name).kept is None
    assert second.welcome("watch", life="").kept is None
    assert second.welcome("watch", life="unheard-of").kept == {}
    viewer = second.enter("control")
    await ask(second, viewer, type="fork", request=1, branch="main", position=2)
    await do(second, viewer, "crash S3")
    third = await again(second, settings, journal)
    assert third.welcome("watch", life=seen).kept == {"main": kept_at}
    assert third.welcome("watch", life=second.generations.now.name).kept == {
        "main": kept_at,
        "A": third.branch.last_position,
    }


@pytest.mark.parametrize("has_owner", [True, False])
def test_only_rooms_without_an_owner_are_loaded_in_the_visitors_queue(make_settings, monkeypatch, has_owner):
    turns = []

    async def wait_for_turn():
        turns.append(None)

    async def story() -> None:
        journal, settings = MemoryJournal(), make_settings()
        room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
        await do(room, viewer, "run 10s")
        monkeypatch.setattr("app.lab.live.store.rebuild.SLICE_S", -1)
        for module in ("store.rebuild", "room"):
            monkeypatch.setattr(f"app.lab.live.{module}.wait_for_turn", wait_for_turn)
        rooms, owner = rooms_of(store_of(settings, journal)), Mock(RoomOwner)
        if has_owner:
            rooms.attach(room.id, owner)
        await rooms.wake(room.id, room.control)
        assert image(rooms.find(room.id)) == image(room)
        assert bool(turns) != has_owner
        # The owner already knows what the replay repeats.
        assert not owner.method_calls

    asyncio.run(story())
