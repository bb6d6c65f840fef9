"""Restoring from a checkpoint gives the same room as replaying the journal, which stays authoritative."""

from __future__ import annotations

import pickle
import random
from typing import TYPE_CHECKING

import pytest

from app.common.settings import Settings
from app.lab.live.recording import header_of, script_of
from app.lab.live.room import Room
from app.lab.live.store import checkpoint
from app.lab.live.store.checkpoint_files import FOLDER
from app.lab.live.store.room_store import RoomStore
from app.lab.saving.notes import NotesOffset
from app.storage import MemoryJournal
from raft_core.trace.record import write_trace
from tests.app.persistence import again, image, opened, pause, random_action, rooms_of, store_of, tried
from tests.app.round_player import story
from tests.app.watching import ask

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings


async def saved(room: Room, settings: Settings, journal: MemoryJournal) -> None:
    """Save a checkpoint of the room."""
    await store_of(settings, journal).save_checkpoint(room)


@pytest.fixture
def replayed(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Return a list that records how many steps each restored room had to replay."""
    counts: list[int] = []
    taken = Room.take
    rebuild = RoomStore.rebuild

    def take(room: Room, step: object) -> bool:
        counts[-1:] = [counts[-1] + 1] if counts else []
        return taken(room, step)  # type: ignore[arg-type]

    async def count(store: RoomStore, identity: str, **options) -> Room:
        counts.append(0)
        return await rebuild(store, identity, **options)

    monkeypatch.setattr(Room, "take", take)
    monkeypatch.setattr(RoomStore, "rebuild", count)
    return counts


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
@story
async def test_random_session_is_restored_from_a_checkpoint(
    make_settings: MakeSettings, replayed: list[int], seed: int
) -> None:
    dice, journal, settings = random.Random(seed), MemoryJournal(), make_settings()  # noqa: S311 - test data
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    viewer.rate.take = lambda: True  # type: ignore[method-assign]
    for _ in range(30):
        await random_action(dice, room, viewer)
    await saved(room, settings, journal)
    for _ in range(10):
        await random_action(dice, room, viewer)
    await pause(room)
    other = await again(room, settings, journal)
    assert replayed[-1] < room.steps_taken
    assert other.standing is None
    assert image(other) == image(room)
    assert other.steps_taken == room.steps_taken
    # The journal alone gives the same result.
    store_of(settings, journal)._files.forget(room.id)
    assert image(await again(other, settings, journal)) == image(room)


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["pick-a-server", "order-the-steps", "a-number", "a-design"])
@story
async def test_lesson_progress_is_restored_from_a_checkpoint(
    make_settings: MakeSettings, replayed: list[int], scenario: str
) -> None:
    dice, journal, settings = random.Random(3), MemoryJournal(), make_settings()  # noqa: S311 - test data
    rooms = rooms_of(store_of(settings, journal))
    room, viewer = await opened(rooms, settings, lesson="every-kind", scenario=scenario)
    guide = room.guide
    assert guide is not None
    for turn in range(24):
        held = guide.held(room.branch)
        if held is not None:
            await tried(room, viewer, type="answer", request=1, question=held.id, choice=dice.choice([None, "1"]))
        await random_action(dice, room, viewer)
        if turn == 16:
            await saved(room, settings, journal)
    await pause(room)
    other = await again(room, settings, journal)
    assert replayed[-1] < room.steps_taken
    assert image(other) == image(room)
    assert other.guide is not None
    assert other.guide.extras(other.branch) == guide.extras(room.branch)


@story
async def test_restored_room_exports_the_same_trace_and_script(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    for line in ("run 2s", "client c1 put x 1", "settle", "crash S1", "run 1s"):
        await ask(room, viewer, type="intervene", request=1, directive=line, branch="main", position=None)
    await saved(room, settings, journal)
    other = await again(room, settings, journal)
    header = header_of(room.id, "")
    assert write_trace(other.session, other.branch, header) == write_trace(room.session, room.branch, header)
    assert script_of(other.session, other.branch) == script_of(room.session, room.branch)
    for position in range(0, room.branch.last_position + 1, 7):
        assert other.broadcast.keyframe(other.branch, position) == room.broadcast.keyframe(room.branch, position)


async def room_with_a_checkpoint(settings: Settings, journal: MemoryJournal) -> Room:
    room, viewer = await opened(rooms_of(store_of(settings, journal)), settings)
    await ask(room, viewer, type="intervene", request=1, directive="run 2s", branch="main", position=None)
    await saved(room, settings, journal)
    return room


def foreign(room: Room) -> bytes:
    """Return a checkpoint that does not match the room's journal."""
    return checkpoint.pack(checkpoint.serialize(room, NotesOffset(1, "x")))


@pytest.mark.parametrize("damage", ["cut off", "changed", "of another room", "of another program", "of other notes"])
@story
async def test_invalid_checkpoint_is_ignored(
    make_settings: MakeSettings, replayed: list[int], monkeypatch: pytest.MonkeyPatch, damage: str
) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await room_with_a_checkpoint(settings, journal)
    file = settings.data_dir / FOLDER / room.id
    content = file.read_bytes()
    if damage == "cut off":
        file.write_bytes(content[:-100])
    elif damage == "changed":
        file.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
    elif damage == "of another room":
        other = await room_with_a_checkpoint(settings, journal)
        file.write_bytes((settings.data_dir / FOLDER / other.id).read_bytes())
    elif damage == "of another program":
        monkeypatch.setattr(checkpoint, "code_digest", lambda: "another")
    else:
        store_of(settings, journal)._files.write(
            room.id, checkpoint.pack(checkpoint.serialize(room, NotesOffset(1, "x")))
        )
    again_ = await again(room, settings, journal)
    assert replayed[-1] == room.steps_taken
    assert image(again_) == image(room)


@story
async def test_checkpoint_cannot_unpickle_arbitrary_functions(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await room_with_a_checkpoint(settings, journal)
    for function in (print, eval, pickle.loads, checkpoint.code_digest):
        with pytest.raises(pickle.UnpicklingError, match="does not belong in a checkpoint"):
            checkpoint._Reader(pickle.dumps(function), room).load()


@story
async def test_checkpoint_is_deleted_with_its_room(make_settings: MakeSettings) -> None:
    journal, settings = MemoryJournal(), make_settings()
    room = await room_with_a_checkpoint(settings, journal)
    assert [file.name for file in (settings.data_dir / FOLDER).iterdir()] == [room.id]
    await store_of(settings, journal).forget(room.id)
    assert not list((settings.data_dir / FOLDER).iterdir())
