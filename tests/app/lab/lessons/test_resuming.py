"""Resuming a lesson, either in its original room or by replaying its trace."""

from __future__ import annotations

import asyncio

import httpx
import pytest

from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.recording import header_of
from app.learning.lessons import load
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from tests.app.conftest import MakeSettings, Serve
from tests.app.lesson_rooms import choose, room_at_the_choice
from tests.app.line import NO_CERTIFICATES
from tests.app.round_player import story
from tests.app.watching import encoded
from tests.lessons.samples import KINDS


def test_room_lookup_requires_a_key(serve: Serve) -> None:
    served = serve(lessons_dir=KINDS)
    wish = {"lesson": "every-kind", "scenario": "a-number"}
    seat = httpx.post(f"{served.http}/api/rooms", json=wish, verify=NO_CERTIFICATES, timeout=120).json()
    there = httpx.get(
        f"{served.http}/api/rooms/{seat['room']}?key={seat['control']}", verify=NO_CERTIFICATES, timeout=120
    ).json()
    assert there == {"room": seat["room"], "role": "control", "title": "A number", "lesson": "every-kind/a-number"}
    assert (
        httpx.get(
            f"{served.http}/api/rooms/{seat['room']}?key={seat['watch']}", verify=NO_CERTIFICATES, timeout=120
        ).json()["role"]
        == "watch"
    )
    assert (
        httpx.get(f"{served.http}/api/rooms/{seat['room']}?key=wrong", verify=NO_CERTIFICATES, timeout=120).status_code
        == 403
    )
    assert (
        httpx.get(
            f"{served.http}/api/rooms/gone?key={seat['control']}", verify=NO_CERTIFICATES, timeout=120
        ).status_code
        == 404
    )


async def trace_of_a_lesson(make_settings: MakeSettings, lesson: str = "every-kind/a-design") -> str:
    room, learner = await room_at_the_choice(make_settings())
    await choose(room, learner, "pre-vote")
    assert room.guide is not None
    return write_trace(room.session, room.branch, header_of(room.id, lesson), room.guide.extras(room.branch))


@pytest.mark.slow
@story
async def test_resumed_trace_opens_as_a_lesson_rather_than_a_replay(make_settings: MakeSettings) -> None:
    text = await trace_of_a_lesson(make_settings)
    workers = Workers()
    room = await open_room(OpenRoomRequest(trace=text, resume=True), load(KINDS), make_settings(), Metrics(), workers)
    workers.close()
    welcome = encoded(room.welcome("control"))
    assert welcome["replay"] is None
    assert welcome["lesson"]["scenario"]["id"] == "a-design"
    assert room.guide is not None
    assert room.guide.held(room.branch) is None


@pytest.mark.slow
@pytest.mark.parametrize("lesson", ["every-kind/a-number", "every-kind/gone", ""])
@story
async def test_trace_cannot_be_resumed_if_its_lesson_changed(make_settings: MakeSettings, lesson: str) -> None:
    text = await trace_of_a_lesson(make_settings, lesson)
    workers = Workers()
    with pytest.raises(RequestError, match="The lesson has changed"):
        await open_room(OpenRoomRequest(trace=text, resume=True), load(KINDS), make_settings(), Metrics(), workers)
    workers.close()


def test_a_lesson_that_names_no_edition_uses_edition_2(make_settings: MakeSettings) -> None:
    async def edition_of(**wanted) -> int:
        workers = Workers()
        room = await open_room(OpenRoomRequest(**wanted), load(KINDS), make_settings(), Metrics(), workers)
        workers.close()
        return read_trace(write_trace(room.session, room.branch, header_of(room.id, ""))).scenario.edition

    assert asyncio.run(edition_of(lesson="every-kind")) == 2
    assert asyncio.run(edition_of()) == asyncio.run(edition_of(script="cluster S1")) == 3
