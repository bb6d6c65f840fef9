"""The room limit: unwatched rooms are unloaded without losing work, and a lecture never stops."""

from __future__ import annotations

import asyncio
import tomllib
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.common.languages import ENGLISH
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.lab.live.room import Room
from app.lab.live.rooms import UNSAVED_IDLE_S, Rooms
from app.storage import JournalFull, MemoryJournal, SqliteJournal
from app.teaching.auth.login_throttle import LoginThrottle
from app.teaching.lectures import actions
from tests.app.class_server import ClassServer
from tests.app.classmates import LESSON, presenter, receive_part, row_of, student
from tests.app.persistence import opened, rooms_of, store_of
from tests.app.round_player import story
from tests.app.watching import ask

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings, Serve

COURSE_SETTINGS = Path(__file__).parents[4] / "docs" / "operators" / "examples" / "orbital-raft.toml"


async def unwatched(rooms, settings):
    room, viewer = await opened(rooms, settings)
    room.leave(viewer)
    return room


async def explore(session, member):
    seat, _ = await actions.explore(session, member, ENGLISH, anew=False, branch=None, position=None)
    return session.rooms.find(seat.room)


def lecture_server(settings):
    journal = MemoryJournal()
    return ClassServer(settings, journal, rooms_of(store_of(settings, journal)))


@pytest.mark.slow
@story
async def test_250_students_explore_three_times_with_default_settings(make_settings: MakeSettings) -> None:
    server = lecture_server(make_settings())
    session = await server.open()
    students = [(await server.lectures.join(session, f"Student {n}", "learner", None)).member for n in range(250)]
    for _ in range(3):
        source = await session.room()
        rooms = await asyncio.gather(*(explore(session, member) for member in students))
        viewers = [room.enter("control", member=member.id) for room, member in zip(rooms, students, strict=True)]
        head = actions.head_of(session)
        assert (head.exploring, head.refused, head.low_limits) == (250, 0, {})
        following = Room(source.session.timeline.scenario, server.settings, server.metrics)
        await actions.move(session, following)
        assert len(server.rooms) <= server.settings.max_rooms
        for room, viewer in zip(rooms, viewers, strict=True):
            room.leave(viewer)
    assert all(server.rooms.has(private.room) for member in students for private in member.rooms)


@pytest.mark.parametrize("values", [{}, tomllib.loads(COURSE_SETTINGS.read_text())], ids=["default", "course"])
def test_settings_fit_a_full_class_behind_one_address(values) -> None:
    settings = Settings(**values)
    # Allow a margin for presenters, projectors and second tabs.
    needed = settings.max_members * 1.25
    assert min(settings.max_rooms, settings.max_viewers, settings.max_connections, settings.max_openings) >= needed


def test_typos_of_a_full_class_do_not_lock_its_address_out() -> None:
    throttle = LoginThrottle(lambda: 0.0)
    for _ in range(Settings().max_members // 4):
        throttle.count("192.0.2.1")
    throttle.check("192.0.2.1")
    assert throttle.size == 1


def test_presenter_moves_on_when_every_room_is_watched(serve: Serve) -> None:
    owner = presenter(serve(max_rooms=2))
    ben = student(owner, "Ben")
    owner.enter()
    ben.enter(ben.explore())
    seat = owner.ask("POST", f"{owner.path}/room", {"lesson": LESSON, "scenario": "split-votes"})["seat"]
    owner.enter(seat)
    assert owner.whole()["lesson"]["scenario"] == "split-votes"


def test_presenters_room_loads_on_a_full_server(serve: Serve) -> None:
    served = serve(max_rooms=1)
    sandbox = served.open_room()
    served.join(sandbox).until("welcome")
    owner = presenter(served)
    rooms = served.context.rooms

    async def unload() -> None:
        rooms.close(rooms.find(owner.course["seat"]["room"]), "idle", "")

    served.run(unload())
    student(owner, "Ben").enter()
    assert len(rooms) == 2


@pytest.mark.slow
def test_dashboard_counts_refused_students_until_the_class_moves_on(serve: Serve) -> None:
    owner = presenter(serve(max_rooms=2), None, None)
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    dashboard = owner.watch()
    first = ada.explore()
    ben.enter(ben.explore())
    assert ada.served.join({"room": first["room"], "control": first["key"]}).receive()["code"] == "rooms_limit"
    assert receive_part(dashboard, "head", lambda head: head["refused"] == 1)["low_limits"] == {"max_rooms": 2}
    cy = student(owner, "Cy")
    for who in (ada, cy, cy):
        assert who.refused("POST", f"{who.path}/explore", {}) == (503, "rooms_limit")
    assert owner.whole()["head"]["refused"] == 2
    assert row_of(owner, ada)["seat"]["room"] == first["room"]
    owner.ask("POST", f"{owner.path}/room", {})
    assert owner.whole()["head"]["refused"] == 0


def test_roster_above_the_limits_is_reported_before_students_join(serve: Serve) -> None:
    owner = presenter(
        serve(max_members=3, max_rooms=4, max_viewers=2),
        students="name,email\nAda,a@example.edu\nBen,b@example.edu\nCy,c@example.edu\n",
    )
    assert owner.whole()["head"]["low_limits"] == {"max_members": 3, "max_viewers": 2}


def test_class_export_and_deletion_reach_unloaded_rooms_on_a_full_server(serve: Serve) -> None:
    owner = presenter(serve(max_rooms=2), None, None)
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    unloaded = ada.explore()["room"]
    ben.enter(ben.explore())
    rooms = owner.served.context.rooms
    assert not rooms.is_awake(unloaded)
    assert unloaded[:6].encode() in owner.client.get(f"{owner.path}/traces").content
    assert owner.client.post(f"{owner.path}/members/{ada.id}/forget", json={}).is_success
    assert not rooms.has(unloaded)


@story
async def test_progress_is_recorded_before_a_room_can_be_unloaded(make_settings: MakeSettings) -> None:
    server = lecture_server(make_settings(max_rooms=2))
    session = await server.open()
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    room = await explore(session, ben)
    viewer = room.enter("control", member=ben.id)
    await room.run(60_000_000, lambda _: False)
    await ask(room, viewer, type="intervene", request=1, directive="crash S1", branch="main", position=1)
    room.leave(viewer)
    server.rooms.check_space()
    assert not server.rooms.is_awake(room.id)
    assert ben.standing.forks == 1


@story
async def test_room_that_expects_its_first_viewer_is_unloaded_last(make_settings: MakeSettings) -> None:
    server = lecture_server(make_settings(max_rooms=3))
    session = await server.open()
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    new = await explore(session, ben)
    left = await unwatched(server.rooms, server.settings)
    server.rooms.check_space()
    assert (server.rooms.is_awake(new.id), server.rooms.is_awake(left.id)) == (True, False)


def test_room_reloaded_at_once_keeps_all_its_steps(make_settings: MakeSettings) -> None:
    async def check() -> None:
        rooms = rooms_of(store_of(settings, journal))
        room = await unwatched(rooms, settings)
        await room.run(60_000_000, lambda _: False)
        rooms.check_space()
        await rooms.wake(room.id, room.control)
        reloaded = rooms.find(room.id)
        assert reloaded is not room
        assert reloaded.branch.last_position == room.branch.last_position > 0
        rooms.close(room, "idle", "")
        assert rooms.find(room.id) is reloaded

    settings = make_settings(max_rooms=1)
    journal = SqliteJournal(settings.data_dir)
    try:
        asyncio.run(check())
    finally:
        journal.close()


@story
async def test_room_stays_loaded_while_it_is_written_or_cannot_be_saved(make_settings: MakeSettings) -> None:
    settings, journal = make_settings(max_rooms=1), MemoryJournal()
    rooms = rooms_of(store_of(settings, journal))
    room = await unwatched(rooms, settings)
    async with room.writing():
        with pytest.raises(RequestError, match="room limit"):
            rooms.check_space()
    journal.trouble = JournalFull("The disk is full.")
    with pytest.raises(RequestError, match="room limit"):
        rooms.check_space()


@story
async def test_unsaved_room_is_closed_only_after_a_long_idle_time(make_settings: MakeSettings) -> None:
    settings = make_settings(max_rooms=1)
    rooms = Rooms(settings, Metrics())
    room = await unwatched(rooms, settings)
    with pytest.raises(RequestError, match="room limit"):
        rooms.check_space()
    room.seen_at -= UNSAVED_IDLE_S + 1
    rooms.check_space()
    assert room.is_over
